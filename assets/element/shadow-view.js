// The shadow root of the element: the places of the frame, the film and the placeholder, the start button, and the messages to the reader.
import { make } from "./film-parts.js";

const ELEMENT_STYLES = `
  :host { display: block; position: relative; min-height: 120px; contain: content; }
  :host(:not([size="fill"])) { margin-block: 1em; }
  :host([film]:not([size="fill"])) { height: auto !important; overflow: visible !important; }
  :host([hidden]) { display: none !important; }
  slot[name="frame"] { display: block; }
  .before { position: absolute; inset: 0; overflow: hidden; pointer-events: none; }
  .before.gone { display: none; }
  .picture { position: absolute; inset: 48px 0 auto; width: 100%; object-fit: contain; }
  .problem:empty { display: none; }
  .problem { margin: 0; padding: 0.75em 1em; border: 1px solid currentcolor; border-radius: 8px; white-space: pre-wrap; overflow-wrap: anywhere; }
  slot[name="frame"][hidden] { display: none; }
  .start { position: absolute; inset-block-end: 12px; inset-inline-start: 12px; min-height: 40px; padding: 0 16px; border: 0; border-radius: 8px; background: #1d2433; color: #fff; font: 600 15px system-ui, sans-serif; cursor: pointer; }
  .start[hidden], .waits:empty, .before.gone ~ .waits { display: none; }
  .waits { margin: 0; line-height: 40px; cursor: auto; }
  .before.alone { position: static; }
  @media print { .start, .film, .hint, slot[name="frame"].replaced, :host([film]) slot[name="frame"] { display: none !important; } .before, .before.gone { display: block; position: static; } }`;

/** All elements of a page share it. @type {CSSStyleSheet | undefined} */
let elementSheet;

export class ShadowView {
  #root;
  /** The texts of the element itself. The frame sends them in its language. */
  #words = { start: "Start the lab", loading: "Loading…", problem: "This figure cannot be shown." };
  #frameSlot = make("slot", "");
  /** Shows what the author has put inside. If there is nothing, it can show the first picture of the scenario. */
  #contentSlot = make("slot", "");
  /** It is visible until the lab has loaded, and in print. */
  #placeholder = make("div", "before", this.#contentSlot);
  #startButton = make("button", "start");
  #problem = make("p", "problem");
  /** Mistakes of the author that do not keep the lab from showing its run. */
  #warnings = make("p", "problem");
  /** Says that a press in a deck waits for the lab, as long as the frame cannot say so. */
  #waiting = make("p", "start waits");

  /** @param {HTMLElement} element @param {() => void} onStart The reader has pressed the start button. */
  constructor(element, onStart) {
    if (!elementSheet) {
      elementSheet = new CSSStyleSheet();
      elementSheet.replaceSync(ELEMENT_STYLES);
    }
    this.#root = element.attachShadow({ mode: "open" });
    this.#root.adoptedStyleSheets = [elementSheet];
    this.#frameSlot.name = "frame";
    this.#problem.setAttribute("role", "alert");
    this.#warnings.setAttribute("role", "status");
    this.#waiting.role = "status";
    this.#startButton.hidden = true;
    this.#startButton.addEventListener("click", () => {
      this.#startButton.textContent = this.#words.loading;
      onStart();
    });
    this.#root.append(this.#frameSlot, this.#placeholder, this.#startButton, this.#problem, this.#warnings, this.#waiting);
  }

  /** @param {Record<string, unknown>} words */
  setWords(words) {
    for (const name of Object.keys(this.#words)) this.#words[name] = String(words[name]);
    this.#startButton.textContent = `▶ ${this.#words.start}`;
  }

  /** Keeps room for the frame or the film. An empty string releases it. @param {string} height */
  reserveHeight(height) {
    this.#frameSlot.style.minHeight = height;
  }

  /** @param {boolean} isShown */
  toggleStartButton(isShown) {
    this.#startButton.hidden = !isShown;
  }

  /** @param {boolean} isWaiting */
  toggleWaiting(isWaiting) {
    this.#waiting.textContent = isWaiting ? this.#words.loading : "";
  }

  /** @param {boolean} hasPicture */
  replaceFrameInPrint(hasPicture) {
    this.#frameSlot.classList.toggle("replaced", hasPicture);
  }

  /** Gives the placeholder the first picture of a scenario. @param {string} url @param {number} height */
  showPicture(url, height) {
    this.#contentSlot.replaceChildren(Object.assign(make("img", "picture"), { alt: "", height, src: url }));
  }

  /** Shows a film instead of the placeholder. @param {import("./film-player.js").FilmPlayer} player */
  showFilm(player) {
    this.#root.adoptedStyleSheets = [elementSheet, ...player.sheets];
    this.#placeholder.after(player.element);
    this.#placeholder.className = "before gone";
  }

  /** Shows the frame instead of the placeholder. @param {HTMLIFrameElement} [frame] */
  showFrame(frame) {
    this.#placeholder.className = "before gone";
    if (this.#root.activeElement === this.#startButton) frame?.focus();
    this.#startButton.hidden = true;
    frame?.style.removeProperty("visibility");
    frame?.style.removeProperty("opacity");
  }

  /**
   * Shows a problem instead of the frame. The placeholder stays. Returns whether the text is new.
   * @param {string} message @param {string} [text] Replaces the whole text, including the message.
   */
  showProblem(message, text = `${this.#words.problem}\n${message}`) {
    this.#frameSlot.hidden = true;
    this.#startButton.hidden = true;
    this.#placeholder.className = "before alone";
    if (this.#problem.textContent === text) return false;
    this.#problem.textContent = text;
    return true;
  }

  clearProblem() {
    this.#frameSlot.hidden = false;
    this.#problem.textContent = "";
  }

  /** @param {string} message */
  addWarning(message) {
    this.#warnings.append(`${message}\n`);
  }

  clearWarnings() {
    this.#warnings.replaceChildren();
  }

  /** Shows the placeholder again, without the picture and the warnings of the last run. */
  reset() {
    this.#contentSlot.replaceChildren();
    this.clearWarnings();
    this.#placeholder.className = "before";
  }
}
