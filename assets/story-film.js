// Plays the first captions of a story while the program loads (crates/embed/film/src/page.rs draws them). The film covers the page, and the program
// starts behind it. The URL names the story and the reader's step, so Back, Forward and a reload work.
import { fetchFilm } from "./element/film-file.js";
import { pointOutSigns, wantsNoMotion } from "./element/film-parts.js";
import { StoryView } from "./story-film-view.js";

/** @import { Film } from "./element/film-file.js" */
/** @import { Translator } from "./story-film-view.js" */
/**
 * @typedef {object} Settings
 * @property {Translator} t
 * @property {boolean} usesLetters Whether the keys N, R and B work.
 * @property {boolean} coversFirstScreen Whether the page was opened at the first screen, and not by a link to the story.
 */

// Each button is known by a selector that finds it in the film and in the program's page.
const NEXT = "#lesson-next";
const BACK = "#lesson-back";
const TARGET = ".target";
/** @type {Record<string, string>} */
const BUTTONS_OF_KEYS = { n: NEXT, r: NEXT, enter: NEXT, pagedown: NEXT, b: BACK, pageup: BACK };
/** A press on the main button so soon after it has appeared was meant for Start or Skip. See crates/lab/session/src/input/resolve.rs. */
const REACTION_MS = 500;
const GLIDE_MS = 500;

/** @param {Element} button */
const selectorOf = (button) => (button.id ? `#${button.id}` : TARGET);

/** The present size and position of the stage. @param {Element} stage @returns {Keyframe} */
const keyframeOf = (stage) => {
  const { width, height, transform } = getComputedStyle(stage);
  return { width, height, transform, position: "absolute", left: 0, transformOrigin: "0 0" };
};

const nextFrame = () => new Promise((done) => requestAnimationFrame(done));

/** Waits for at most a second, because a browser can ignore this request. The program then opens the story by its URL. */
const goBackInHistory = () =>
  new Promise((done) => {
    addEventListener("popstate", done, { once: true });
    setTimeout(done, 1000);
    history.back();
  });

/**
 * Of files whose names end like "1280x720", the one that was drawn for the most similar window.
 * @param {string[]} files
 */
const nearestToWindow = (files) => {
  /** @param {string} file */
  const distance = (file) => {
    const [width, height] = file.split(".").at(-1).split("x").map(Number);
    // The height counts more, because it decides how large the nodes are.
    return Math.hypot(Math.log(width / innerWidth), 2 * Math.log(height / innerHeight));
  };
  return files.toSorted((one, other) => distance(one) - distance(other))[0];
};

export class StoryFilm {
  #film;
  #view;
  #settings;
  /** The element into which the program renders. */
  #app = document.getElementById("app");
  /** The shown stop. While a reel plays, this is the stop before it. */
  #index = 0;
  /** The timer that ends the reel, if one plays. @type {number | null} */
  #reelTimer = null;
  #appearedAt = -Infinity;
  /** The button whose press waits for the program. */
  #waitingPress = "";
  /** Why the program cannot start. */
  #failure = "";
  /** Whether the program is starting. It opens at the shown step, so the film must stay there. */
  isFrozen = false;

  /** @param {string[]} files The names of the story's films, without their ending. @param {Settings} settings */
  static async load(files, settings) {
    return new StoryFilm(await fetchFilm(`films/${nearestToWindow(files)}.svg`), settings);
  }

  /** @param {Film} film @param {Settings} settings */
  constructor(film, settings) {
    this.#film = film;
    this.#settings = settings;
    this.#view = new StoryView(film, settings.t);
    this.#view.element.addEventListener("click", (event) => this.#click(event));
  }

  get #isShown() {
    return this.#view.element.isConnected;
  }

  /** Shows the film if the URL asks for one of its steps, and hides it otherwise. Back and Forward repeat this. */
  followUrl = () => {
    addEventListener("popstate", this.followUrl);
    const options = new URLSearchParams(location.search);
    const index = Number(options.get("step") ?? 1) - 1;
    const namesStory = options.has("scenario") || options.has("story");
    // The reader has reloaded the story and gone back, so this document has no first screen.
    if (!namesStory && !this.#settings.coversFirstScreen) return location.reload();
    this.#waitFor("");
    if (!namesStory || location.hash || !this.#film.stops[index]) return this.#hide();
    this.#app.inert = true;
    this.#app.after(this.#view.element);
    this.#arrive(index);
    this.#view.next.focus({ preventScroll: true });
    addEventListener("keydown", this.#pressKey, { capture: true });
  };

  /** Shows the film after a press on Start, which has changed the URL. */
  enter() {
    this.#appearedAt = performance.now();
    this.followUrl();
  }

  /** Tells the reader that the program will not come. @param {string} why */
  fail(why) {
    this.#failure = why;
    this.#view.showNotice(why);
  }

  /** Lets the reel play to its end. After that, the program can start, and gets the next press. */
  async freeze() {
    while (this.#reelTimer !== null) await nextFrame();
    this.isFrozen = true;
    removeEventListener("popstate", this.followUrl);
    if (!this.#isShown) return;
    this.#view.sizePictureIn(this.#app);
    this.#app.style.setProperty("--film-rows-height", `${this.#view.rowsHeight}px`);
    if (!this.#settings.coversFirstScreen) return;
    // The program begins at the first screen and repeats the press on Start (src/app/start.rs). So it knows both entries of the history.
    document.documentElement.dataset.filmPlace = String(this.#index);
    await goBackInHistory();
  }

  /** Uncovers the program's page when it has drawn its picture, and passes on the focus and the waiting press. */
  async handOver() {
    if (!this.#isShown) return;
    const { element } = this.#view;
    while (!("ready" in document.documentElement.dataset)) await nextFrame();
    // The program draws in the first frame after it is ready.
    await nextFrame();
    await nextFrame();
    // A click would be lost if its button disappeared under the finger.
    while (element.querySelector("button:active")) await nextFrame();
    const focused = element.contains(document.activeElement) ? selectorOf(document.activeElement) : NEXT;
    this.#hide();
    this.#releaseSizeLater();
    this.#findInApp(focused)?.focus({ preventScroll: true });
    if (this.#waitingPress) this.#findInApp(this.#waitingPress)?.click();
  }

  /** The program keeps the sizes of the film until the reader leaves this caption, or the stage changes its size. */
  #releaseSizeLater() {
    const area = this.#findInApp(".stage-area");
    const layout = () => `${location.search} ${area?.clientWidth}x${area?.clientHeight}`;
    const layoutAtStart = layout();
    const check = () => {
      const isAtCaption = this.#findInApp(`#lesson[data-place="${this.#index}"][data-moving="false"][data-left="false"]`);
      if (isAtCaption && layout() === layoutAtStart) return;
      changes.disconnect();
      removeEventListener("resize", check);
      this.#releaseSize();
    };
    const changes = new MutationObserver(check);
    changes.observe(this.#app, { subtree: true, childList: true, attributeFilter: ["class", "data-place"] });
    addEventListener("resize", check);
    check();
  }

  /** Lets the stage glide from the size of the film's picture to its own. */
  #releaseSize() {
    const stage = this.#findInApp(".stage");
    const before = stage && keyframeOf(stage);
    delete this.#app.dataset.film;
    if (stage && !wantsNoMotion()) stage.animate([before, keyframeOf(stage)], { duration: GLIDE_MS, easing: "ease-in-out" });
  }

  /** @param {string} selector @returns {HTMLElement | null} */
  #findInApp(selector) {
    return this.#app.querySelector(selector);
  }

  #hide() {
    this.#stopReel();
    this.#view.element.remove();
    this.#app.inert = false;
    removeEventListener("keydown", this.#pressKey, { capture: true });
  }

  /** @param {MouseEvent} event */
  #click({ target, detail }) {
    // After the first click of a double click, the button under the pointer has another meaning.
    if (detail === 2) return;
    if (!(target instanceof Element)) return;
    const button = target.closest("button");
    const stage = target.closest(".stage-area");
    if (button) this.#press(selectorOf(button));
    else if (stage) pointOutSigns(stage);
  }

  /** @param {KeyboardEvent} event */
  #pressKey = (event) => {
    // The program behind the film must not act on the same key.
    event.stopImmediatePropagation();
    const button = BUTTONS_OF_KEYS[event.key.toLowerCase()];
    if (!button || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Enter" && event.target instanceof HTMLButtonElement) return;
    if (event.key.length === 1 && !this.#settings.usesLetters) return;
    event.preventDefault();
    this.#press(button);
  };

  /** @param {string} button */
  #press(button) {
    if (button === NEXT && performance.now() - this.#appearedAt < REACTION_MS) return;
    const goesOn = button === NEXT || button === TARGET;
    if (this.isFrozen) this.#waitingPress = button;
    else if (button === BACK) this.#goBack();
    else if (goesOn && !this.#film.stops[this.#index].needsProgram) this.#goOn();
    else this.#waitFor(button);
  }

  /** Keeps a press for the program. An empty text cancels it. @param {string} button */
  #waitFor(button) {
    this.#waitingPress = button;
    const loading = button ? this.#film.words.loading : "";
    this.#view.showNotice(this.#failure || loading);
  }

  #goBack() {
    this.#waitFor("");
    if (this.#reelTimer !== null) this.#arrive(this.#index);
    else if (this.#index > 0) this.#arrive(this.#index - 1);
  }

  /** Plays the reel to the next stop. A second press skips it. */
  #goOn() {
    this.#waitFor("");
    const next = this.#index + 1;
    if (this.#reelTimer !== null || wantsNoMotion()) return this.#arrive(next);
    this.#view.showReel(next);
    this.#reelTimer = setTimeout(() => {
      this.#appearedAt = performance.now();
      this.#arrive(next);
    }, this.#film.stops[next].reelMs);
  }

  /** @param {number} index */
  #arrive(index) {
    this.#stopReel();
    this.#index = index;
    this.#view.showStop(index);
    const options = new URLSearchParams(location.search);
    if (index === 0) options.delete("step");
    else options.set("step", String(index + 1));
    history.replaceState(history.state, "", `?${options}`);
  }

  #stopReel() {
    clearTimeout(this.#reelTimer);
    this.#reelTimer = null;
  }
}
