// The element's connection to one frame: loads its page, sends requests, checks its messages, and notices if it stays silent.
import { BORDERS } from "./heights.js";

/** @typedef {{ code?: string, message: string }} Problem */
/**
 * @typedef {object} FrameListener
 * @property {() => void} onVisible The reader sees the figure for the first time.
 * @property {() => void} onContact The frame has sent its first message, so it is a lab.
 * @property {() => void} onChange The progress may have changed.
 * @property {(message: any) => void} onMessage Gets the messages that the connection does not handle itself.
 * @property {(problem: Problem) => void} onFailure
 */

const API_VERSION = 1;
/** How long a request can take. */
const TIMEOUT_MS = 30_000;
/** How long a frame that has loaded can be silent. */
const SILENCE_MS = 10_000;
const HEIGHT_MIN = 120;
const HEIGHT_MAX = 4_000;

export const timeoutError = () => new Error("The lab does not respond.");

/** Copies a problem into an error for the page's scripts. @param {Problem} [problem] */
export const errorOf = (problem) => Object.assign(new Error(problem?.message), { code: problem?.code });

/** Fails if the work takes longer than a request may. The work continues, because a reader can wait longer. @param {Promise<void>} work */
export const withTimeout = (work) => {
  let timer;
  const late = new Promise((_, reject) => (timer = setTimeout(() => reject(timeoutError()), TIMEOUT_MS)));
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
};

export class FrameConnection {
  frame;
  #element;
  #url;
  #theme;
  #listener;
  #undo = new AbortController();
  /** The page of the npm package, until the frame gets it. */
  #packedPage = null;
  /** Whether the frame has fired `load`. Its first message can come before or after that. */
  #hasLoaded = false;
  /** The frame is `silent` until its first message. If its program has `failed` to load, the frame itself says why. */
  #state = /** @type {"silent" | "connected" | "failed"} */ ("silent");
  #silenceTimer = 0;
  /** The requests that have no response yet, by their ID. */
  #pending = new Map();
  #moment = null;
  /** @type {string | null} */
  #memento = null;
  /** Whether the lab is paused only until it is in view. Its reader has not paused it. */
  awaitsView;

  /** @param {HTMLElement} element @param {{ frame: HTMLIFrameElement, url: URL, theme: string }} settings @param {FrameListener} listener */
  constructor(element, { frame, url, theme }, listener) {
    this.frame = frame;
    this.#element = element;
    this.#url = url;
    this.awaitsView = url.searchParams.get("autoplay") === "1";
    this.#theme = theme;
    this.#listener = listener;
    const { signal } = this;
    addEventListener("message", (event) => this.#receive(event), { signal });
    frame.addEventListener("load", () => this.#noteLoad(), { signal });
    this.#watchVisibility();
  }

  /** Aborts when the connection closes, with the reason as an error. */
  get signal() {
    return this.#undo.signal;
  }

  /** Whether the frame has sent a message, and so is a lab. */
  get hasContact() {
    return this.#state !== "silent";
  }

  get hasFailed() {
    return this.#state === "failed";
  }

  /** The moment that the lab shows. It is `null` until the lab reports one. */
  get moment() {
    return this.#moment;
  }

  /** The run that the lab shows, in a form that another frame can load. It is `null` for a log or an experiment, and until the run has loaded. */
  get memento() {
    return this.#memento;
  }

  /** Adds the frame to the element. The page of the npm package is large, so its frame waits for `openPackedPage`. */
  open(packedPage) {
    // A copy of the page can contain the frame of the element that was copied.
    for (const copy of this.#element.querySelectorAll(":scope > iframe[slot=frame]")) copy.remove();
    if (packedPage) {
      this.#packedPage = packedPage;
    } else {
      this.frame.src = this.#url.href;
      this.#element.append(this.frame);
    }
  }

  /** Adds the frame if it still waits for the page of the npm package. */
  openPackedPage() {
    const page = this.#packedPage;
    if (!page) return;
    this.#packedPage = null;
    this.#element.append(this.frame);
    page.open(this.frame, this.#url.hash).catch(({ message }) => this.#listener.onFailure({ code: "frame", message }));
  }

  /** Removes the frame. Everything that waits for it fails with this problem. @param {Problem} problem */
  close(problem) {
    const error = errorOf(problem);
    this.#undo.abort(error);
    this.frame.remove();
    clearTimeout(this.#silenceTimer);
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
  }

  /** Makes the frame load its page now, and waits for it. Earlier messages would be lost. @returns {Promise<void> | undefined} */
  loadPage() {
    this.frame.loading = "eager";
    this.openPackedPage();
    if (this.#hasLoaded) return;
    const { signal } = this;
    return new Promise((resolve, reject) => {
      this.frame.addEventListener("load", () => {
        if (this.#hasLoaded) resolve();
      });
      signal.addEventListener("abort", () => reject(signal.reason), { once: true });
    });
  }

  /** Sends a message without waiting for a response. */
  post(message) {
    const target = this.frame.hasAttribute("sandbox") ? "*" : this.#url.origin;
    this.frame.contentWindow.postMessage({ recraft: API_VERSION, ...message }, target);
  }

  /** Sends a request, and returns the state after it. @param {object} message @param {number} id */
  request(message, id) {
    const response = new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }));
    this.post({ ...message, id });
    const timer = setTimeout(() => {
      this.#pending.get(id)?.reject(timeoutError());
      this.#pending.delete(id);
    }, TIMEOUT_MS);
    return response.finally(() => clearTimeout(timer));
  }

  /** @param {string} theme */
  setTheme(theme) {
    if (theme === this.#theme) return;
    this.#theme = theme;
    if (this.hasContact) this.post({ type: "theme", theme });
  }

  #watchVisibility() {
    const observer = new IntersectionObserver(([{ isIntersecting }]) => {
      if (!isIntersecting || this.signal.aborted) return;
      observer.disconnect();
      this.#listener.onVisible();
      // Firefox does not fire `load` for a blocked frame.
      if (!this.#hasLoaded) this.#expectMessage(TIMEOUT_MS);
    });
    observer.observe(this.#element);
    this.signal.addEventListener("abort", () => observer.disconnect());
  }

  #noteLoad() {
    // Without a URL, a frame loads an empty page.
    if (!this.frame.src) return;
    this.#hasLoaded = true;
    // The event also comes for a page that does not exist.
    this.#expectMessage(SILENCE_MS);
  }

  /** Reports a failure if the frame is still silent after this time. @param {number} ms */
  #expectMessage(ms) {
    clearTimeout(this.#silenceTimer);
    if (!this.hasContact) this.#silenceTimer = setTimeout(() => this.#reportSilence(), ms);
  }

  #reportSilence() {
    const { origin, pathname, protocol } = new URL(this.frame.src || document.baseURI);
    const message =
      protocol === "blob:"
        ? "The browser does not start the lab. The Content-Security-Policy of your page must have blob: in frame-src, and data: in script-src."
        : `There is no answer from ${origin}${pathname}. Check whether this URL opens in the browser, and whether the Content-Security-Policy of your page has it in frame-src.`;
    this.#listener.onFailure({ code: "frame", message });
  }

  /** @param {MessageEvent} event */
  #receive({ source, origin, data }) {
    if (source !== this.frame.contentWindow || !data || data.recraft !== API_VERSION) return;
    // The origin of a sandboxed frame is `null`.
    if (origin !== this.#url.origin && !(origin === "null" && this.frame.hasAttribute("sandbox"))) return;
    if (!this.hasContact) this.#greet();
    this.#listener.onChange();
    if (data.type === "answer") this.#settle(data);
    else if (data.type === "height") this.#resize(data.height);
    else if (data.type === "moment") this.#moment = data.moment;
    else if (data.type === "memento") this.#memento = data.memento;
    else if (data.type === "autoplay") this.awaitsView = data.isWaiting;
    else if (data.type === "failed") this.#state = "failed";
    else this.#listener.onMessage(data);
  }

  #greet() {
    this.#state = "connected";
    clearTimeout(this.#silenceTimer);
    this.#listener.onContact();
    // The theme can have changed since the frame got its URL.
    this.post({ type: "theme", theme: this.#theme });
  }

  /** Ends the request that this response belongs to. */
  #settle({ id, ok, state, error }) {
    const request = this.#pending.get(id);
    this.#pending.delete(id);
    if (ok) {
      this.#moment = state;
      request?.resolve(state);
    } else {
      request?.reject(errorOf(error));
    }
  }

  #resize(wanted) {
    const height = Math.min(Math.max(Number(wanted) || 0, HEIGHT_MIN), HEIGHT_MAX);
    this.frame.style.setProperty("height", `${height + BORDERS}px`, "important");
  }
}
