// Steps through a film: its stage, its card with the caption, and the buttons Back and Next. It knows nothing about the lab's program. It only
// says when the reader needs it.
import { make, pointOutSigns, signOf, targetButton, wantsNoMotion, wordsOf } from "./film-parts.js";
import { colourRules, fittingTransform, movingPicture, restingPicture } from "./film-picture.js";
import { FILM_STYLES } from "./film-styles.js";
import { noSimulatorText } from "./simulator.js";

/** @import { Film, Stop, Target } from "./film-file.js" */

/** The icon of a target that has been pressed, while others are still open. */
const DONE = { icon: "M3.4 8.4l3 3 6.2-6.6", filled: false };
/** After the press that ends a move, another one within this many milliseconds is the second half of a double click. */
const DOUBLE_PRESS_MS = 400;
const FADE_MS = 200;
/** How long the hint stays after the lab has taken over. */
const HINT_MS = 5_000;

/** @param {number} ms */
const pause = (ms) => new Promise((done) => setTimeout(done, ms));

/** @param {string} rules */
const sheetOf = (rules) => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  return sheet;
};

/** All films of a page share it. @type {CSSStyleSheet | undefined} */
let filmSheet;

/** @param {Stop} stop @param {Film} film */
const captionOf = ({ title, says, learned }, { words }) => {
  /** @type {HTMLElement[]} */
  const parts = [make("p", "", ...says.map(wordsOf))];
  if (title) parts.unshift(make("p", "title", title));
  if (learned) {
    const items = learned.map((what) => make("li", "", ...what.map(wordsOf)));
    parts.push(make("strong", "", words.learned), make("ul", "learned", ...items));
  }
  return parts;
};

/** The instruction of a move, and the buttons for presses that have no place on the stage. @param {Stop} stop @param {HTMLElement[]} buttons */
const howOf = ({ yourMove }, buttons) => {
  const rows = yourMove?.how ? [make("div", "how", signOf(yourMove.how), make("span", "", yourMove.how.text))] : [];
  return buttons.length > 0 ? [...rows, make("div", "how", ...buttons)] : rows;
};

export class FilmPlayer {
  /** The whole player. It fills the box that contains it. */
  element;
  /** The shadow root around the element must adopt these. */
  sheets;
  film;
  /** The number of the shown stop. While a reel plays, it is that of the stop behind. */
  #place = 0;
  /** The number of the stop at which the figure starts again. */
  #start;
  /** `null` unless a reel plays. @type {{ timer: number, arrived: (() => void)[] } | null} */
  #way = null;
  #pressedAt = -Infinity;
  #wantsChange = false;
  #wantsNext = false;
  #isLoading = false;
  #hasFailed = false;
  #stageHeight;
  #onNeed;
  #onChange;
  #stage = make("div", "stage");
  #view = make("div", "view");
  #status = make("p", "status");
  #outline = make("ul", "unseen");
  #says = make("div", "says");
  #how = make("div", "");
  #meanwhile = make("p", "meanwhile");
  #back = make("button", "back");
  #count = make("span", "count");
  #next = make("button", "next");

  /**
   * @param {Film} film
   * @param {object} settings
   * @param {number} settings.step The caption to begin with. The film must have it.
   * @param {(() => void) | null} settings.onNeed The reader wants to change the run, or has come to a stop that needs the program. It is `null`
   *   if the site has no simulator.
   * @param {() => void} [settings.onChange] The progress may have changed.
   */
  constructor(film, { step, onNeed, onChange }) {
    this.film = film;
    this.#onNeed = onNeed;
    this.#onChange = onChange;
    this.#stageHeight = film.height;
    filmSheet ??= sheetOf(FILM_STYLES);
    this.sheets = [filmSheet, sheetOf(colourRules(film))];
    this.#stage.append(this.#view, this.#outline);
    this.#stage.addEventListener("click", (event) => this.#pressStage(event));
    this.#outline.ariaLabel = film.words.outline;
    this.#status.role = "status";
    this.element = make("div", "film", this.#stage, this.#status, this.#card());
    this.element.classList.toggle("no-simulator", !onNeed);
    Object.assign(this.element, { role: "group", ariaLabel: film.title, dir: film.direction });
    this.element.addEventListener("keydown", (event) => this.#pressKey(event));
    // The author's captions have the language of the page, which the lab may lack.
    for (const own of [this.#stage, this.#status, this.#how, this.#meanwhile, this.#back, this.#count]) own.lang = film.languageTag;
    new ResizeObserver(() => this.#fit()).observe(this.#stage);
    this.#start = film.stops.findIndex((stop) => stop.step === film.startStep);
    this.#show(film.stops.findIndex((stop) => stop.step === step));
  }

  /** The stop that is shown, or from which a reel has started. */
  get stop() {
    return this.film.stops[this.#place];
  }

  get isMoving() {
    return this.#way !== null;
  }

  /** The height that the card leaves for the picture. */
  get stageHeight() {
    this.#fit();
    return this.#stageHeight;
  }

  /** Whether the reader has pressed Next at this stop, from which only the program can go on. */
  get wantsNext() {
    return this.#wantsNext;
  }

  /** The stop at which the film is or arrives, and the last one that it reaches without the program. @returns {import("./deck.js").Progress} */
  get progress() {
    const { stops } = this.film;
    const position = this.#place + Number(this.isMoving);
    const needing = stops.findIndex((stop, place) => place >= position && stop.needsProgram);
    const needsMore = needing >= 0 && this.#onNeed !== null && !this.#hasFailed;
    return { source: this, position, lastPosition: needing < 0 ? stops.length - 1 : needing, needsMore };
  }

  /** Goes to a stop. The last step forward plays. @param {number} place */
  goTo(place) {
    if (place <= this.#place) return this.#arrive(place);
    this.#show(place - 1);
    this.#goOn();
  }

  /** Removes the player for the other width, and moves its focus to the same button here. @param {FilmPlayer} previous */
  replace(previous) {
    const { activeElement } = /** @type {ShadowRoot} */ (previous.element.getRootNode());
    if (previous.element.contains(activeElement)) {
      /** @param {Element} button */
      const label = (button) => button.ariaLabel ?? button.textContent;
      const same = [...this.element.querySelectorAll("button")].find((button) => label(button) === label(activeElement));
      (same ?? this.#next).focus({ preventScroll: true });
    }
    previous.element.remove();
  }

  /** Tells the reader how the program is doing. @param {"loading" | "failed"} what */
  say(what) {
    this.#status.textContent = this.film.words[what];
    this.#isLoading = what === "loading";
    this.#hasFailed = what === "failed";
    this.#markNext();
  }

  /** Fades into what is behind the film, and leaves the page. A reader who has asked to change the run then learns how. */
  async leave() {
    const duration = wantsNoMotion() ? 0 : FADE_MS;
    const hasHint = this.#wantsChange && !this.stop.yourMove && this.stop.needsProgram !== "here" && !this.#wantsNext;
    this.#status.textContent = hasHint ? this.film.words.ready : "";
    this.element.classList.add("leaving");
    const parts = [...this.element.children].filter((part) => part !== this.#status);
    for (const part of parts) Object.assign(part, { inert: true }).animate({ opacity: [1, 0] }, { duration, fill: "forwards" });
    await pause(duration);
    for (const part of parts) part.remove();
    this.element.classList.replace("film", "hint");
    if (hasHint) await pause(HINT_MS);
    this.element.remove();
  }

  /** Waits until no reel plays. @returns {Promise<void>} */
  whenStill() {
    return new Promise((resolve) => (this.#way ? this.#way.arrived.push(resolve) : resolve()));
  }

  /** Goes to the end of the reel that plays. */
  skip() {
    if (this.#way) this.#arrive(this.#place + 1);
  }

  #card() {
    const { words, stops } = this.film;
    this.#says.ariaLive = "polite";
    this.#says.ariaAtomic = this.#meanwhile.ariaHidden = "true";
    // Invisible copies of all captions keep the card as high as the longest one. So the picture does not move. Only the list at the end
    // takes room from the stage.
    const room = (stop) => {
      const buttons = (stop.yourMove?.targets ?? []).filter(({ area }) => !area).map(({ sign }) => make("button", "", sign.text));
      return make("div", "room", make("div", "says", ...captionOf(stop, this.film)), ...howOf(stop, buttons));
    };
    const rows = make(
      "div",
      "rows",
      make("div", "shown", this.#says, this.#how),
      this.#meanwhile,
      ...stops.filter(({ learned }) => !learned).map(room),
    );
    const change = make("button", "change", words.change);
    change.lang = this.film.languageTag;
    this.#back.textContent = words.back;
    onSingleClick(this.#back, () => this.#goBack());
    onSingleClick(this.#next, () => this.#goOn());
    change.addEventListener("click", () => this.#askForChange());
    const ways = make("div", "ways", this.#back, this.#count, this.#next);
    if (this.#onNeed) ways.append(change);
    const card = make("div", "card", rows, ways);
    card.style.minHeight = `min(100% - ${this.film.height}px, 100% - 160px)`;
    return card;
  }

  #fit() {
    const { clientHeight } = this.#stage;
    // A hidden figure has no size.
    if (clientHeight === 0) return;
    if (!this.stop.learned) this.#stageHeight = clientHeight;
    this.element.style.setProperty("--stage", `${clientHeight}px`);
    this.#view.style.transform = fittingTransform(this.film, this.#stage);
  }

  /** @param {number} place */
  #show(place) {
    const way = this.#way;
    clearTimeout(way?.timer);
    this.#way = null;
    this.#place = place;
    this.#wantsNext = false;
    const { stop } = this;
    const { onStage, inCard } = this.#targets();
    this.#view.replaceChildren(restingPicture(this.film, place), ...onStage);
    this.#outline.replaceChildren(...stop.outline.map((line) => make("li", "", line)));
    this.element.classList.remove("moving");
    this.element.dataset.place = String(place);
    this.#says.replaceChildren(...captionOf(stop, this.film));
    this.#how.replaceChildren(...howOf(stop, inCard));
    this.#back.ariaDisabled = String(place === 0);
    this.#count.textContent = stop.count ?? "";
    this.#next.textContent = stop.next;
    if (!this.#onNeed) this.#status.textContent = this.#isDeadEnd() ? noSimulatorText(this.film.language) : "";
    this.#markNext();
    // Until the reader has made their move, this is not the best thing to press.
    this.#next.classList.toggle("second", Boolean(stop.yourMove));
    for (const resolve of way?.arrived ?? []) resolve();
    this.#onChange?.();
  }

  /** Whether only the simulator could continue from this stop, and the site has none. */
  #isDeadEnd() {
    return !this.#onNeed && Boolean(this.stop.needsProgram);
  }

  /** The main button is hidden if it cannot do anything, and grey while all that it could do is under way. */
  #markNext() {
    const waits = this.stop.needsProgram === "here" || this.#wantsNext;
    this.#next.ariaDisabled = String(this.#isLoading && waits);
    if (this.#isDeadEnd() && this.#next.matches(":focus")) this.#back.focus({ preventScroll: true });
    this.#next.hidden = this.#isDeadEnd();
  }

  /** The reader comes to a stop. @param {number} place */
  #arrive(place) {
    this.#keepFocus();
    this.#show(place);
    if (this.stop.needsProgram === "here") this.#onNeed?.();
  }

  /** The buttons of a move. When all of them have been pressed, the film goes on. */
  #targets() {
    const targets = this.stop.yourMove?.targets ?? [];
    const open = new Set(targets);
    /** @param {Target} target */
    const buttonOf = (target) => {
      const { sign, area } = target;
      const button = area ? targetButton(target) : make("button", "", sign.text);
      onSingleClick(button, ({ timeStamp }) => {
        this.#pressedAt = timeStamp;
        open.delete(target);
        button.ariaDisabled = "true";
        if (area) button.replaceChildren(signOf(DONE));
        if (open.size === 0) this.#goOn();
      });
      return button;
    };
    const onStage = targets.filter(({ area }) => area).map(buttonOf);
    const inCard = targets.filter(({ area }) => !area).map(buttonOf);
    if (onStage.length === 0) return { onStage, inCard };
    const group = Object.assign(make("div", "", ...onStage), { role: "group", ariaLabel: this.film.words.yourMove });
    return { onStage: [group], inCard };
  }

  /** The buttons of a move disappear. The keyboard must not lose its place with them. */
  #keepFocus() {
    if (this.#view.matches(":focus-within") || this.#how.matches(":focus-within")) this.#next.focus({ preventScroll: true });
  }

  #goBack() {
    if (this.#way) this.#show(this.#place);
    else if (this.#place > 0) this.#arrive(this.#place - 1);
  }

  /** Plays the way to the next stop. A second press skips it. */
  #goOn() {
    if (this.stop.needsProgram) {
      this.#wantsNext = this.stop.needsProgram === "next";
      return this.#onNeed?.();
    }
    if (this.stop.isLast) return this.#arrive(this.#start);
    const to = this.#place + 1;
    if (this.#way || wantsNoMotion()) return this.#arrive(to);
    const { reelMs, meanwhile } = this.film.stops[to];
    this.#keepFocus();
    this.#way = { timer: setTimeout(() => this.#arrive(to), reelMs), arrived: [] };
    this.#view.replaceChildren(movingPicture(this.film, to));
    // A caption is only true at its own moment.
    this.element.classList.add("moving");
    this.#meanwhile.textContent = meanwhile;
    this.#back.ariaDisabled = "false";
    this.#next.textContent = this.film.words.skip;
    this.#next.classList.remove("second");
    this.#onChange?.();
  }

  #askForChange() {
    this.#wantsChange = true;
    this.#onNeed?.();
  }

  /** @param {MouseEvent} event */
  #pressStage({ timeStamp }) {
    if (timeStamp - this.#pressedAt < DOUBLE_PRESS_MS) return;
    if (!this.stop.yourMove || this.#way) return this.#askForChange();
    // The reader has missed a target. That is no reason to load the program.
    pointOutSigns(this.#view);
  }

  /** The same keys as in the lab. @param {KeyboardEvent} event */
  #pressKey(event) {
    const key = event.key.toLowerCase();
    if (event.ctrlKey || event.metaKey || event.altKey || !["n", "b"].includes(key)) return;
    // Sites and slides have their own meaning for these keys.
    event.stopPropagation();
    if (key === "n") this.#goOn();
    else this.#goBack();
  }
}

/**
 * Listens to clicks, except the second one of a double click: by then, the button has another meaning.
 * @param {HTMLElement} button
 * @param {(event: MouseEvent) => void} listener
 */
const onSingleClick = (button, listener) => {
  button.addEventListener("click", (event) => {
    if (event.detail !== 2) listener(event);
  });
};
