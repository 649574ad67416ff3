// The film of an element, from its download until the lab takes its place.
//
// With the attribute `film`, the element first shows a film, which was drawn when the site was built. It adds the frame only when the reader or the
// page needs the program. The lab then starts behind the film, goes to the film's caption, and takes over. A film can outlive a frame that fails.
import { watchFilm } from "./film-loader.js";
import { FilmPlayer } from "./film-player.js";
import { isFilmOf } from "./film-wish.js";
import { timeoutError, withTimeout } from "./frame-connection.js";
import { BORDERS, heightOfFilm } from "./heights.js";
import { chosenTheme } from "./host-page.js";
import { inlineCode } from "./run.js";
import { hasSimulator } from "./simulator.js";

/** @import { FrameConnection, Problem } from "./frame-connection.js" */
/**
 * What a film needs of its element.
 * @typedef {object} FilmOwner
 * @property {() => FrameConnection | null} connection
 * @property {(message: object) => Promise<any>} send
 * @property {() => Promise<void>} loadRun
 * @property {() => void} openFrame
 * @property {() => void} showFrame
 * @property {(problem: Problem) => void} closeFrame
 * @property {() => void} onReady The film is shown, and does not need the program yet.
 * @property {() => void} onChange
 */

/** How long the program behind a film can load before the reader may try again. */
const STALL_MS = 60_000;

export class FigureFilm {
  /** The caption at which the film continues after the page has moved the element. @type {number | undefined} */
  resumeStep;
  #element;
  #view;
  #owner;
  /** Stops the downloads. It is `null` in the state `none`. @type {AbortController | null} */
  #undo = null;
  /** @type {FilmPlayer | null} */
  #player = null;
  /** Whether a script of the page waits for the program, so that the program must load without a press. */
  #isProgramAwaited = false;
  /** The download of the program. If it is `stalled`, it continues until the reader tries again. */
  #download = /** @type {"lazy" | "requested" | "stalled"} */ ("lazy");
  #stallTimer = 0;
  /** Resolves when the lab has taken the place of the film. @type {Promise<void> | null} */
  #handover = null;
  #resumeHandover = () => {};

  /** @param {HTMLElement} element @param {import("./shadow-view.js").ShadowView} view @param {FilmOwner} owner */
  constructor(element, view, owner) {
    this.#element = element;
    this.#view = view;
    this.#owner = owner;
  }

  /** @returns {"none" | "loading" | "shown"} */
  get state() {
    if (this.#player) return "shown";
    return this.#undo ? "loading" : "none";
  }

  /** The caption that the film shows, or will show. */
  get step() {
    return this.#player?.stop.step ?? this.resumeStep;
  }

  /** The edition of the protocol in which the film was drawn. The lab must play the same one. */
  get edition() {
    return this.#player?.film.edition;
  }

  get progress() {
    return this.#player.progress;
  }

  /** @param {number} position */
  goTo(position) {
    this.#player.goTo(position);
  }

  /** Loads the film when the reader comes near, and shows it. */
  begin() {
    this.#undo = new AbortController();
    this.#view.reserveHeight(`${heightOfFilm(this.#element)}px`);
    watchFilm(this.#element, {
      signal: this.#undo.signal,
      // A lab that is loading already has the size of the film.
      isWanted: () => !this.#owner.connection(),
      onFilm: (film) => this.#show(film),
      onFailure: (why) => this.#fallBackToLab(why),
    });
  }

  end() {
    this.#undo?.abort();
    this.#player?.element.remove();
    this.#undo = null;
    this.#player = null;
    this.#view.reserveHeight("");
  }

  /** @param {string} theme */
  setTheme(theme) {
    if (this.#player) this.#player.element.style.colorScheme = theme === "auto" ? "light dark" : theme;
  }

  /** @param {string | null} title */
  setTitle(title) {
    if (this.#player) this.#player.element.ariaLabel = title || this.#player.film.title;
  }

  /** Adds the options with which the lab looks like the film. @param {URLSearchParams} query */
  addUrlOptions(query) {
    const { film, stageHeight } = this.#player;
    query.set("lang", film.language);
    query.set("edition", String(film.edition));
    query.set("film", [film.width, film.height, stageHeight, heightOfFilm(this.#element) - BORDERS].join("-"));
  }

  /** Lets the program load as in a figure without a film, because a script of the page needs it. */
  awaitProgram() {
    this.#isProgramAwaited = true;
    if (this.#player && !this.#owner.connection() && hasSimulator(this.#element)) this.#owner.openFrame();
  }

  /** Loads the program behind the film at once. */
  async loadProgram() {
    // The film can still be fading after the lab has taken over.
    if (!this.#player || !hasSimulator(this.#element)) return;
    const { connection, openFrame, closeFrame } = this.#owner;
    if (this.#download === "stalled") closeFrame(timeoutError());
    this.#player.say("loading");
    if (!connection()) openFrame();
    // The frame is not there if its URL is wrong.
    if (!connection()) return;
    if (this.#download === "lazy") {
      this.#download = "requested";
      this.#stallTimer = setTimeout(() => {
        this.#download = "stalled";
        this.showFailure();
      }, STALL_MS);
    }
    try {
      await connection().loadPage();
      // Any request starts the program.
      connection()?.post({ type: "state" });
    } catch {
      // The frame was removed in the meantime.
    }
  }

  /** Ends the reel that plays, loads the program, and waits until the lab shows the film's caption. */
  skipToLab() {
    this.#player.skip();
    this.loadProgram();
    return withTimeout(this.#handover);
  }

  /** Hides a new frame behind the film until its lab can take over. @param {FrameConnection} connection */
  handOverTo({ frame, signal }) {
    frame.inert = true;
    frame.style.setProperty("opacity", "0", "important");
    this.#handover = this.#handOver(signal);
    return this.#handover;
  }

  /** Call this when the program has started. */
  noteProgramStart() {
    this.#resumeHandover();
  }

  /** Tells the reader that the program did not load. They can try again. */
  showFailure() {
    this.#player?.say("failed");
  }

  /** Call this when the frame has been removed. */
  forgetFrame() {
    clearTimeout(this.#stallTimer);
    this.#download = "lazy";
    this.#handover = null;
  }

  /** @param {import("./film-file.js").Film} film */
  #show(film) {
    const element = this.#element;
    const previous = this.#player;
    const player = this.#makePlayer(film);
    this.#player = player;
    this.resumeStep = undefined;
    this.setTitle(element.title);
    this.setTheme(chosenTheme(element));
    this.#view.showFilm(player);
    if (previous) player.replace(previous);
    const needsProgram = player.stop.needsProgram === "here" && element.getAttribute("start") !== "press";
    if (hasSimulator(element) && (this.#isProgramAwaited || needsProgram)) {
      if (needsProgram) player.say("loading");
      this.#owner.openFrame();
    } else {
      this.#owner.onReady();
    }
  }

  /** Makes the player, or fails if the film does not match the element. @param {import("./film-file.js").Film} film */
  #makePlayer(film) {
    const element = this.#element;
    if (!isFilmOf(film, element, inlineCode(element) ?? "")) throw new Error("it was drawn of another scenario, or with other options");
    const step = this.step ?? Number(element.getAttribute("step") ?? film.firstStep);
    if (!film.stops.some((stop) => stop.step === step)) throw new Error(`it has no step ${step}`);
    const onNeed = hasSimulator(element) ? () => this.loadProgram() : null;
    const player = new FilmPlayer(film, { step, onNeed, onChange: this.#owner.onChange });
    player.element.style.height = `${heightOfFilm(element)}px`;
    // With the focus, a button would take the keys of the page. A click that a key has made has no `detail`.
    player.element.addEventListener("click", ({ detail }) => {
      if (detail > 0 && element.getAttribute("keys") === "page") /** @type {HTMLElement} */ (element.shadowRoot.activeElement)?.blur();
    });
    return player;
  }

  /** @param {string} why */
  #fallBackToLab(why) {
    // The film of the other width still works.
    if (this.#player) return;
    const element = this.#element;
    const instead = hasSimulator(element) ? "The simulator loads instead." : "Draw it again.";
    console.warn(`recraft-lab: The film ${element.getAttribute("film")} is not shown, because ${why}. ${instead}`, element);
    this.end();
    this.#owner.openFrame();
    this.#owner.onChange();
  }

  /** Brings the lab to the caption of the film, and shows it in its place. The reader can use the film until then. @param {AbortSignal} signal */
  async #handOver(signal) {
    const player = this.#player;
    const { loadRun, send } = this.#owner;
    // On a slow connection, the program takes longer to start than a request would wait.
    await new Promise((resolve, reject) => {
      this.#resumeHandover = () => resolve(undefined);
      signal.addEventListener("abort", () => reject(signal.reason), { once: true });
    });
    await loadRun();
    let stop, state;
    do {
      await player.whenStill();
      stop = player.stop;
      state = await send({ type: "step", to: stop.step });
    } while (player.isMoving || stop !== player.stop);
    if (player !== this.#player) return;
    const isSameRun = state.hash === stop.hash;
    if (!isSameRun) {
      // The lab must not seem to continue the film, so it shows its own run from the beginning.
      console.warn("recraft-lab: The film is from another version of the lab. Draw it again.", this.#element);
      await send({ type: "step", to: player.film.stops[0].step });
      if (player !== this.#player) return;
    }
    this.#fadeToLab();
    if (isSameRun && player.wantsNext) await send({ type: "step", to: "caption" });
  }

  #fadeToLab() {
    const player = this.#player;
    const { frame } = this.#owner.connection();
    const hasFocus = player.element.matches(":focus-within");
    this.#player = null;
    this.#undo.abort();
    this.#undo = null;
    frame.inert = false;
    this.#owner.showFrame();
    if (hasFocus) frame.focus();
    player.leave();
    this.#owner.onChange();
  }
}
