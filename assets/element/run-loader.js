// Brings a new frame to the run and the moment that its element asks for.
import { flag, milliseconds } from "./attributes.js";
import { SCENARIO } from "./content.js";
import { wantsNoMotion } from "./film-parts.js";
import { errorOf } from "./frame-connection.js";
import { frameUrl } from "./frame.js";
import { partsOf, removeRun } from "./link.js";
import { hasCaptions, hasOwnRun, inlineCode } from "./run.js";

/** @import { FrameConnection, Problem } from "./frame-connection.js" */
/**
 * What the loader needs of its element.
 * @typedef {object} RunOwner
 * @property {() => FrameConnection | null} connection
 * @property {(message: object) => Promise<any>} send
 * @property {() => boolean} showsFilm
 * @property {() => number | undefined} filmEdition
 * @property {() => void} showFrame
 * @property {() => void} onChange
 * @property {(problem: Problem) => void} onFailure
 */

/**
 * Where a figure continues after the page has moved it.
 * @typedef {object} ResumePoint
 * @property {object | null} request Loads its run. It is `null` if the attributes name that run.
 * @property {number | undefined} ms A memento needs no time.
 * @property {boolean} isPlaying
 * @property {boolean} awaitsView Whether it will play as soon as it is in view.
 */

/** What Markdown tools leave in a text that they have taken for Markdown. */
const MARKUP = /<\/?(p|br|em|strong|code|a|ul|ol|li|h\d)\b[^>]*>|&(quot|amp|lt|gt|#\d+);/;

/** @param {string} url */
const fetchText = async (url) => {
  const { href } = new URL(url, document.baseURI);
  const response = await fetch(href).catch(() => null);
  if (!response?.ok) throw errorOf({ code: "file", message: `The file ${href} cannot be loaded.` });
  return response.text();
};

/** @param {HTMLElement} element */
const readCode = async (element) => inlineCode(element) ?? fetchText(element.getAttribute("href"));

/** Fails if the text is no longer what its author has written. @param {string} [code] */
const checkMarkup = (code) => {
  if (!MARKUP.test(code) || !SCENARIO.test(code)) return;
  const [found] = MARKUP.exec(code);
  const message = `A Markdown tool has changed this scenario: it contains “${found}”. Write an empty line between <recraft-lab> and <script>, and no spaces before them.`;
  throw errorOf({ code: "scenario", message });
};

export class RunLoader {
  /** Which events the page wants. Each new frame has to be told. @type {string | null} */
  eventLevel = null;
  /** Where the next frame begins, if not where the attributes say. @type {ResumePoint | null} */
  resumePoint = null;
  #element;
  #owner;
  /** @type {Promise<void> | null} */
  #loading = null;
  #isLoaded = false;
  /** The request with which the page has replaced the author's run. @type {object | null} */
  #replacement = null;

  /** @param {HTMLElement} element @param {RunOwner} owner */
  constructor(element, owner) {
    this.#element = element;
    this.#owner = owner;
  }

  /** Whether the frame needs more than its URL. */
  get isNeeded() {
    return hasOwnRun(this.#element) || this.#element.hasAttribute("at") || Boolean(this.resumePoint || this.eventLevel);
  }

  get isLoaded() {
    return this.#isLoaded;
  }

  /** Where the figure is now. It is `null` if its run has not loaded yet. @returns {ResumePoint | null} */
  get presentPoint() {
    const { moment, memento, awaitsView } = this.#owner.connection() ?? {};
    // A frame whose run is still loading, or has failed to load, can report another run.
    const awaitsRun = (this.isNeeded || this.#loading !== null) && !this.#isLoaded && !this.#replacement;
    if (awaitsRun || !moment) return this.resumePoint;
    // A step would have stopped by itself.
    const isPlaying = moment.playing && !moment.stepping;
    if (memento) return { request: { type: "load", memento }, ms: undefined, isPlaying, awaitsView };
    if (moment.position === null) return null;
    return { request: this.#replacement ?? this.resumePoint?.request ?? null, ms: moment.ms, isPlaying, awaitsView };
  }

  /** Call this when the lab has carried out a `load` request of the page. @param {object} request */
  noteReplacement(request) {
    this.#replacement = request;
  }

  /** Removes the options that would lead a moved figure away from where it was. @param {URL} url */
  adjustUrl(url) {
    if (!this.resumePoint) return;
    const query = url.searchParams;
    query.delete("step");
    if (!this.resumePoint.isPlaying && !this.resumePoint.awaitsView) query.delete("autoplay");
    if (this.resumePoint.request) {
      removeRun(url);
      query.set("code", hasCaptions(this.#element) ? "captions" : "1");
    }
  }

  /** Loads the run, once for each frame. The requests of the page must wait for it. */
  load() {
    const connection = this.#owner.connection();
    this.#loading ??= this.#sendRun().then(
      () => {
        this.#isLoaded = true;
        this.#owner.onChange();
      },
      (error) => {
        if (connection === this.#owner.connection()) this.#owner.onFailure(error);
        throw error;
      },
    );
    return this.#loading;
  }

  /** Call this when the frame has been removed. */
  forgetFrame() {
    this.#loading = null;
    this.#isLoaded = false;
    this.#replacement = null;
  }

  async #sendRun() {
    const subscribe = async () => {
      if (this.eventLevel) await this.#owner.send({ type: "events", level: this.eventLevel });
    };
    // The page has already got the events that lead to a resume point.
    const resumes = Boolean(this.resumePoint);
    if (!resumes) await subscribe();
    await this.#openRun();
    if (resumes) await subscribe();
  }

  async #openRun() {
    const element = this.#element;
    const { send, showsFilm, filmEdition, showFrame } = this.#owner;
    const connection = this.#owner.connection();
    const point = this.resumePoint;
    const playsOn = point?.isPlaying;
    // A run with captions begins at the first one, and a log at its first broken rule, unless a moment is given.
    const ms = point ? point.ms : milliseconds(element.getAttribute("at"));
    if (point?.request) {
      await send({ ...point.request, ms, play: playsOn });
      showFrame();
    } else if (hasOwnRun(element)) {
      const autoplays = flag(element, "autoplay") !== null && !wantsNoMotion();
      const run = {};
      if (element.hasAttribute("trace")) run.trace = await fetchText(element.getAttribute("trace"));
      else run.code = (await readCode(element)).trim();
      // If the author has asked for another run meanwhile, the new frame must not get this one.
      connection?.signal.throwIfAborted();
      // A film proves that the text is the one that its author has written.
      if (!showsFilm()) checkMarkup(run.code);
      await send({ type: "load", ...run, edition: filmEdition(), ms, play: playsOn ?? (autoplays || flag(element, "play") !== null) });
      showFrame();
    } else {
      const link = element.getAttribute("link");
      // The run is in the URL of the frame. Only a link is also sent as a request, because its response comes when the run has loaded.
      const play = frameUrl(element).searchParams.get("play") === "1";
      if (partsOf(link).hash.startsWith("r=")) await send({ type: "load", link, play });
      if (ms !== undefined) await send({ type: "seek", ms });
      if (playsOn) await send({ type: "play" });
    }
  }
}
