// The class of <recraft-lab>: its life cycle, its methods and its events. It decides when the film and the frame begin and end.
import { flag, mistakes, WATCHED } from "./attributes.js";
import { hasPicture, releasePage, watchContent } from "./content.js";
import { DeckSteps } from "./deck.js";
import { FigureFilm } from "./figure-film.js";
import { allowsFilm } from "./film-wish.js";
import { errorOf, FrameConnection } from "./frame-connection.js";
import { DEFAULT_TITLE, frameUrl, FROM_DISK, invalidUrlError, labUrl, makeFrame, packedPage, settingsOf } from "./frame.js";
import { heightOfFilm, heightOfLab, heightOfStage } from "./heights.js";
import { chosenTheme, keepKeysInPage, settled, watchTheme } from "./host-page.js";
import { RunLoader } from "./run-loader.js";
import { hasCaptions, hasOwnCaptions, hasOwnRun, hasRun, noRunError } from "./run.js";
import { ShadowView } from "./shadow-view.js";
import { hasSimulator, noSimulatorError, noSimulatorText } from "./simulator.js";

/** @import { FrameListener, Problem } from "./frame-connection.js" */

/** How long a script of the page can take to say what the lab shows. */
const EMPTY_MS = 1_000;

/** Makes a promise, together with the function that resolves it. */
const deferred = () => {
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  return { promise, resolve };
};

/** A server has no `HTMLElement`, and never uses the class. */
const BaseElement = /** @type {typeof HTMLElement} */ (globalThis.HTMLElement ?? Object);

export class RecraftLab extends BaseElement {
  static observedAttributes = WATCHED;

  /** What the author had written when the figure began. It is `null` before that, and after its end. @type {string | null} */
  #settings = null;
  /** Stops watching the content and the theme. @type {AbortController | null} */
  #undo = null;
  /** @type {FrameConnection | null} */
  #connection = null;
  /** The connection whose program a press in a deck has started. @type {FrameConnection | null} */
  #startedByDeck = null;
  #nextRequestId = 1;
  /** Why the lab cannot show its run. @type {Error | null} */
  #error = null;
  #ready = deferred();
  /** Whether all listeners of the page have received `recraft-ready` from the film. */
  #isReadyAnnounced = false;
  #view = new ShadowView(this, () => this.#request({ type: "play" }).catch(() => {}));
  #run = new RunLoader(this, {
    connection: () => this.#connection,
    send: (message) => this.#send(message),
    showsFilm: () => this.#showsFilm,
    filmEdition: () => this.#film.edition,
    showFrame: () => this.#showFrame(),
    onChange: () => this.#deck.update(),
    onFailure: (problem) => this.#fail(problem),
  });
  #film = new FigureFilm(this, this.#view, {
    connection: () => this.#connection,
    send: (message) => this.#send(message),
    loadRun: () => this.#run.load(),
    openFrame: () => this.#openFrame(),
    showFrame: () => this.#showFrame(),
    closeFrame: (problem) => this.#closeFrame(problem),
    onReady: () => this.#announceFilm(),
    onChange: () => this.#deck.update(),
  });
  #deck = new DeckSteps(this, {
    progress: () => this.#progress(),
    goTo: async (to) => (this.#showsFilm ? this.#film.goTo(to) : this.#send({ type: "position", to })),
    wait: (isWaiting) => this.#waitInDeck(isWaiting),
  });

  connectedCallback() {
    this.#deck.connect();
    if (this.#hasBegun) {
      this.#resumeAfterMove();
      return;
    }
    // From now on, the height in the element's own style no longer counts. But the film may begin only when the whole page is read.
    if (this.hasAttribute("film")) this.#view.reserveHeight(`${heightOfFilm(this)}px`);
    // The browser adds the content of the element only while it reads the page.
    if (document.readyState !== "loading") this.#arrive();
    else document.addEventListener("DOMContentLoaded", () => this.#arrive(), { once: true });
  }

  /** With this method, moveBefore() moves the element without a restart. */
  connectedMoveCallback() {}

  disconnectedCallback() {
    this.#deck.disconnect();
    // A page that moves the element connects it again at once.
    queueMicrotask(() => {
      if (!this.isConnected) this.#end();
    });
  }

  attributeChangedCallback(name, before, after) {
    if (!this.#hasBegun || before === after) return;
    if (name === "theme") {
      this.#followTheme();
      if (this.#showsFilm && !allowsFilm(this)) this.#film.loadProgram();
    } else if (name === "title") {
      if (this.#connection) this.#connection.frame.title = after || DEFAULT_TITLE;
      this.#film.setTitle(after);
    } else {
      this.#restartIfChanged();
    }
  }

  /** Resolves when the lab has started: the reader has looked at it or pressed it, or the page has sent a request. */
  get ready() {
    if (!hasSimulator(this)) return Promise.reject(noSimulatorError());
    if (!labUrl(this)) return Promise.reject(invalidUrlError(this));
    this.#film.awaitProgram();
    return this.#ready.promise;
  }

  /** A page that listens to the lab needs its program. */
  addEventListener(type, listener, options) {
    super.addEventListener(type, listener, options);
    if (type === "recraft-ready") this.#isReadyAnnounced = false;
    if (String(type).startsWith("recraft-")) this.#film.awaitProgram();
  }

  /**
   * Sends a request of the message API. Returns the state after it, or fails with an error that has a `code`. If the author's run cannot be
   * shown, the page can only load another one.
   */
  async ask(message) {
    if (!hasSimulator(this)) throw noSimulatorError();
    if (!labUrl(this)) throw invalidUrlError(this);
    if (message.type !== "state") this.#deck.leaveToScript();
    return this.#request(message);
  }

  load(what) {
    return this.ask({ type: "load", ...what });
  }
  play(speed) {
    return this.ask({ type: "play", speed });
  }
  pause() {
    return this.ask({ type: "pause" });
  }
  setSpeed(speed) {
    return this.ask({ type: "speed", speed });
  }
  seek(ms) {
    return this.ask({ type: "seek", ms });
  }
  step(to) {
    return this.ask({ type: "step", to });
  }
  command(line) {
    return this.ask({ type: "command", line });
  }
  until(condition) {
    return this.ask({ type: "until", line: condition });
  }
  state() {
    return this.ask({ type: "state" });
  }
  events(level = "milestones") {
    this.#run.eventLevel = level;
    return this.ask({ type: "events", level });
  }

  get #hasBegun() {
    return this.#settings !== null;
  }

  get #showsFilm() {
    return this.#film.state === "shown";
  }

  #arrive() {
    if (!this.isConnected || this.#hasBegun) return;
    releasePage(this);
    // npm/fence.js says why a code block writes this value twice.
    if (this.getAttribute("controls") === "" && this.dataset.controls) this.setAttribute("controls", this.dataset.controls);
    this.#begin();
  }

  /** Starts again where the figure was, because the browser reloads a frame that the page has moved. */
  #resumeAfterMove() {
    const isSameFigure = this.#settings === settingsOf(this);
    const point = this.#run.presentPoint;
    const { step } = this.#film;
    this.#end();
    if (isSameFigure) {
      if (step === undefined) this.#run.resumePoint = point;
      this.#film.resumeStep = step;
    }
    this.#begin();
  }

  /** Starts again if the author asks for something else now. Several changes at a time mean one new frame. */
  #restartIfChanged() {
    queueMicrotask(() => {
      if (!this.isConnected || !this.#hasBegun || this.#settings === settingsOf(this)) return;
      this.#end();
      this.#begin();
    });
  }

  #begin() {
    this.#settings = settingsOf(this);
    this.#undo = new AbortController();
    const { signal } = this.#undo;
    watchContent(this, signal, () => this.#restartIfChanged());
    watchTheme(signal, () => this.#followTheme());
    this.#deck.update();
    if (!hasRun(this) && !this.#run.resumePoint) {
      const timer = setTimeout(() => {
        if (!this.#connection) this.#fail(noRunError(this));
      }, EMPTY_MS);
      signal.addEventListener("abort", () => clearTimeout(timer));
      return;
    }
    for (const message of mistakes(this)) this.#warn({ code: "field", message });
    // A listener of the page can have moved the element, which has then begun again.
    if (signal.aborted) return;
    if (allowsFilm(this) && !this.#run.resumePoint) {
      this.#film.begin();
    } else {
      this.#film.end();
      this.#openFrame();
    }
  }

  #end() {
    this.#undo?.abort();
    this.#closeFrame({ message: "The lab was removed from the page." });
    this.#film.end();
    this.#film.resumeStep = undefined;
    this.#run.resumePoint = null;
    this.#isReadyAnnounced = false;
    this.#clearError();
    this.#view.reset();
    this.#settings = null;
    // A page that still waits for the old frame now waits for the next one.
    const next = deferred();
    this.#ready.resolve(next.promise);
    this.#ready = next;
  }

  #openFrame() {
    if (!hasSimulator(this)) {
      this.#fail(noSimulatorError(), noSimulatorText(this.closest("[lang]")?.getAttribute("lang") ?? "en"));
      return;
    }
    if (!labUrl(this)) {
      this.#fail(invalidUrlError(this));
      return;
    }
    const theme = chosenTheme(this);
    const url = this.#urlToOpen(theme);
    if (url.protocol === "file:") {
      this.#fail({ code: "frame", message: FROM_DISK });
      return;
    }
    const height = this.#frameHeight();
    const connection = this.#connect(makeFrame(this, url, height), url, theme);
    const packed = packedPage(this);
    this.#connection = connection;
    connection.open(packed);
    if (packed) {
      this.#view.reserveHeight(height);
      this.#showFirstPicture(packed, theme);
    }
    if (this.#showsFilm) {
      this.#film.handOverTo(connection).catch((error) => {
        if (connection === this.#connection) this.#fail(error);
      });
      return;
    }
    if (this.#hasPoster()) connection.frame.style.setProperty("visibility", "hidden", "important");
    else if (this.#keepsPlaceholder()) connection.frame.style.setProperty("opacity", "0", "important");
    // A figure that was running before its move does not wait for the reader again.
    if (this.#run.resumePoint) this.#run.load().catch(() => {});
    else if (this.#run.isNeeded) this.#loadRunWhenReady(connection).catch(() => {});
  }

  /** @param {FrameConnection} connection */
  async #loadRunWhenReady(connection) {
    await this.#ready.promise;
    if (connection === this.#connection) await this.#run.load();
  }

  /** The frame's URL, including the options that can change without a restart. @param {string} theme */
  #urlToOpen(theme) {
    const url = frameUrl(this);
    const query = url.searchParams;
    const language = /** @type {HTMLElement | null} */ (this.closest("[lang]"))?.lang;
    if (this.#showsFilm) {
      this.#film.addUrlOptions(query);
    } else if (language && hasOwnCaptions(this)) {
      // The buttons appear beside the author's words, which the lab does not translate.
      query.set("lang", language);
    }
    this.#run.adjustUrl(url);
    if (theme !== "auto") query.set("theme", theme);
    return url;
  }

  #frameHeight() {
    if (this.getAttribute("size") === "fill") return "100%";
    return `${this.#film.state === "none" ? heightOfLab(this) : heightOfFilm(this)}px`;
  }

  /** Listens to a new frame, and to the page on its behalf. @param {HTMLIFrameElement} frame @param {URL} url @param {string} theme */
  #connect(frame, url, theme) {
    /** @type {FrameListener} */
    const listener = {
      onVisible: () => settled(this).then(() => this.#connection?.openPackedPage()),
      onContact: () => {
        this.#clearError();
        if (!this.#keepsPlaceholder()) this.#showFrame();
      },
      onChange: () => this.#deck.update(),
      onMessage: (message) => this.#handle(message),
      onFailure: (problem) => this.#fail(problem),
    };
    const connection = new FrameConnection(this, { frame, url, theme }, listener);
    const { signal } = connection;
    // In a deck, the frame says when it does not need the keys. But it cannot say anything before it has loaded.
    keepKeysInPage(frame, signal, () => this.getAttribute("keys") === "page" || (this.#deck.isActive && !connection.hasContact));
    // In print, the author's picture replaces the lab, if there is one.
    addEventListener("beforeprint", () => this.#view.replaceFrameInPrint(this.#hasPicture()), { signal });
    return connection;
  }

  /** Removes the frame. The requests that wait for it fail with this problem. @param {Problem} problem */
  #closeFrame(problem) {
    this.#connection?.close(problem);
    this.#connection = null;
    this.#run.forgetFrame();
    this.#film.forgetFrame();
  }

  /** Shows the first moment of a library scenario. The page of the npm package would draw it, but has not loaded yet. */
  async #showFirstPicture(packed, theme) {
    const connection = this.#connection;
    const height = heightOfStage(this);
    const url = await packed.picture(this.getAttribute("scenario") ?? this.getAttribute("preset"), theme);
    if (!url || connection !== this.#connection) return;
    connection.frame.name += `&picture=${encodeURIComponent(url)}`;
    this.#view.showPicture(url, height);
  }

  #showFrame() {
    // A film stays until the lab has come to its caption.
    if (!this.#showsFilm) this.#view.showFrame(this.#connection?.frame);
  }

  #hasPicture() {
    return hasPicture(this, this.#connection?.frame);
  }

  /** Whether the author's picture stays until the reader starts the run. */
  #hasPoster() {
    return !this.#showsFilm && this.getAttribute("start") === "press" && (hasOwnRun(this) || this.hasAttribute("link")) && this.#hasPicture();
  }

  /** Whether the author's picture stays until the lab shows its run. */
  #keepsPlaceholder() {
    return this.#hasPicture() && (this.getAttribute("start") !== "press" || this.#hasPoster());
  }

  #followTheme() {
    if (!this.#connection && !this.#showsFilm) return;
    const theme = chosenTheme(this);
    this.#film.setTheme(theme);
    this.#connection?.setTheme(theme);
  }

  /** Acts on a message from the frame. The connection has checked its sender. */
  #handle(message) {
    if (message.type === "words") {
      this.#view.setWords(message);
      this.#view.toggleStartButton(this.#hasPoster());
    } else if (message.type === "ready") {
      this.#ready.resolve();
      if (!hasOwnRun(this) && !this.#error) this.#showFrame();
      if (!this.#isReadyAnnounced) this.#emit("ready", {});
      this.#film.noteProgramStart();
    } else if (message.type === "error") {
      if (message.shown) this.#warn(message.error);
      else this.#fail(message.error);
    } else if (message.type === "pressed") {
      this.#deck.takeKeysBack(this.#connection.frame);
    } else if (message.type === "clock") {
      this.#emit("clock", message.clock);
    } else if (message.type === "events") {
      for (const event of message.events) this.#emit("event", event);
    }
  }

  #emit(name, detail) {
    this.dispatchEvent(new CustomEvent(`recraft-${name}`, { detail }));
  }

  /** Fires `recraft-ready` for a film. The element cannot know of listeners that were added before its script ran, and they can call it now. */
  #announceFilm() {
    if (this.#isReadyAnnounced) return;
    this.#isReadyAnnounced = true;
    this.#emit("ready", {});
  }

  /** Sends a request of the page or the reader, once the lab has replaced the film and loaded its run. */
  async #request(message) {
    if (document.readyState === "loading") {
      await new Promise((done) => document.addEventListener("DOMContentLoaded", done, { once: true }));
    }
    if (this.#showsFilm) {
      // The response has the state at the caption that the reader sees.
      await this.#film.skipToLab();
    } else if (this.#film.state === "loading") {
      this.#film.end();
      this.#openFrame();
    }
    if (this.#hasBegun && !this.#connection && !hasRun(this)) {
      // An element without a run of its own shows the run that the page loads.
      if (message.type !== "load") throw noRunError(this);
      this.#clearError();
      this.#openFrame();
    }
    // A frame that has nothing to show can only load another run.
    if (this.#error && (!this.#connection?.hasContact || !["load", "events"].includes(message.type))) throw this.#error;
    const loading = this.#connection ? this.#run.load() : null;
    if (message.type === "load") {
      await loading?.catch(() => {});
      this.#view.clearWarnings();
    } else {
      await loading;
    }
    const state = await this.#send(message);
    if (message.type === "load") {
      this.#run.noteReplacement(message);
      this.#clearError();
    }
    return state;
  }

  /** Sends a request as soon as the frame has loaded its page. */
  async #send(message) {
    if (!this.#connection) throw new Error("The lab is not in the page, or was removed from it.");
    await this.#connection.loadPage();
    if (!this.#connection?.frame.contentWindow) throw new Error("The lab was removed from the page.");
    return this.#connection.request(message, this.#nextRequestId++);
  }

  /** @returns {import("./deck.js").Progress} */
  #progress() {
    if (this.#showsFilm) return this.#film.progress;
    const none = { source: null, position: 0, lastPosition: 0 };
    if (this.#error || this.#connection?.hasFailed) return none;
    const moment = this.#connection?.moment;
    const isLoading = !moment || moment.position === null || (this.hasAttribute("at") && !this.#run.isLoaded);
    const playsByItself = !hasOwnRun(this) && flag(this, "play") !== null;
    if (isLoading) return { ...none, needsMore: hasCaptions(this) && !playsByItself && flag(this, "autoplay") === null };
    // A lab of an earlier version has no positions.
    return { ...none, ...moment, source: this.#connection };
  }

  /** @param {boolean} isWaiting */
  #waitInDeck(isWaiting) {
    this.#view.toggleWaiting(isWaiting);
    // Each response updates the deck, so the program is asked only once.
    if (!isWaiting || (this.#connection && this.#connection === this.#startedByDeck)) return;
    if (this.#showsFilm) this.#film.loadProgram();
    else if (this.#connection) this.#send({ type: "state" }).catch(() => {});
    this.#startedByDeck = this.#connection;
  }

  /** Shows what is wrong instead of another run. @param {Problem} problem @param {string} [text] Replaces the usual text for the reader. */
  #fail(problem, text) {
    if (!this.#hasBegun) return;
    this.#deck.update();
    if (this.#showsFilm) {
      // The film still works, and the reader can try again.
      this.#film.showFailure();
      this.#report(problem);
      this.#closeFrame(problem);
      return;
    }
    this.#error = errorOf(problem);
    // The frame reports an error twice: as an event, and in its response.
    const isNew = this.#view.showProblem(problem.message, text);
    if (isNew) this.#report(problem);
  }

  #clearError() {
    if (!this.#error) return;
    this.#error = null;
    this.#view.clearProblem();
    this.#showFrame();
  }

  /** Says below the lab what its author must correct. @param {Problem} problem */
  #warn(problem) {
    this.#view.addWarning(problem.message);
    this.#report(problem);
  }

  /** Tells the author, in the console and in the page's own script. @param {Problem} problem */
  #report({ code, message }) {
    console.error("recraft-lab:", message, this);
    this.#emit("error", { code, message });
  }
}

// These attributes have the same names as methods. React and Vue set a property instead of an attribute if there is one with its name.
for (const name of ["play", "load", "step"]) {
  const method = RecraftLab.prototype[name];
  Object.defineProperty(RecraftLab.prototype, name, {
    configurable: true,
    get: () => method,
    set(value) {
      if (value === false || value === null || value === undefined) this.removeAttribute(name);
      else this.setAttribute(name, value === true ? "" : value);
    },
  });
}
