// Lets a deck of reveal.js step through a figure.
//
// The steps are fragments of the slide, and this file reads no keys. So the deck decides what a press means, with its own settings. Its arrows,
// a swipe and the speaker view work, too.
import { arrangeFragments, hideFragmentsAfter, isShown, stepsOfFigures } from "./deck-fragments.js";

/**
 * How far a figure is. The positions of a film and of the program differ, so `source` says which of them counts. It is `null` while neither is
 * there. `needsMore` says that steps after the last position may follow, when more has loaded.
 * @typedef {{ source: object | null, position: number, lastPosition: number, needsMore?: boolean }} Progress
 */
/**
 * What a deck needs of its figure. `wait` says whether a press waits for something that has to load.
 * @typedef {{ progress: () => Progress, goTo: (position: number) => Promise<unknown>, wait: (isWaiting: boolean) => void }} Figure
 */

/** In print and in the scroll view, each fragment would become a page or a stretch to scroll through. */
const OTHER_VIEWS = ".print-pdf, .reveal-print, .reveal-scroll, .loading-scroll-mode";

export class DeckSteps {
  #element;
  #figure;
  #steps = { holder: document.createElement("span"), behind: 0, ahead: 0, unlisted: 0 };
  /** Ends the listeners. @type {AbortController | undefined} */
  #undo;
  /** @type {Element | null} */
  #deck = null;
  /** @type {object | null} */
  #source = null;
  /** The position at which the figure began. A press back from there leaves the slide. */
  #first = 0;
  /** How many steps the figure has taken since then. */
  #taken = 0;
  /** How many the deck has asked for. It is `null` when the figure has followed. @type {number | null} */
  #wanted = null;
  #isAsking = false;
  #isScripted = false;

  /** @param {HTMLElement} element @param {Figure} figure */
  constructor(element, figure) {
    this.#element = element;
    this.#figure = figure;
    // The element has no slot with this name, so the fragments take no room.
    this.#steps.holder.slot = "steps";
  }

  /** Whether the figure is in a deck, and the author has not chosen another way to control it. */
  get isActive() {
    if (!this.#deck?.matches(".ready") || this.#isScripted || this.#element.getAttribute("keys") === "page") return false;
    // The script in npm/README.md takes each fragment of its deck for one of its own.
    if (this.#deck.querySelector(".fragment[data-until]")) return false;
    return !this.#deck.closest(OTHER_VIEWS) && !/print-pdf|view=print/.test(location.search);
  }

  /** Call this when the element has come to a place in the page. */
  connect() {
    this.#undo?.abort();
    this.#deck = this.#element.closest(".reveal .slides section")?.closest(".reveal") ?? null;
    // A copy of a slide has the fragments of the element that was copied.
    this.#element.querySelector(":scope > [slot=steps]")?.remove();
    if (!this.#deck) return;
    this.#undo = new AbortController();
    const { signal } = this.#undo;
    stepsOfFigures.set(this.#element, this.#steps);
    // reveal.js shows or hides all fragments of the slides that it leaves. It updates its arrows right after these events.
    for (const type of ["ready", "slidechanged"]) this.#deck.addEventListener(type, () => this.#arrange(), { signal });
    for (const type of ["fragmentshown", "fragmenthidden"]) this.#deck.addEventListener(type, (event) => this.#hearPress(event), { signal });
    // With the focus, a button would take the keys of the deck. A click that a key has made has no `detail`.
    const { shadowRoot } = this.#element;
    shadowRoot.addEventListener("click", (event) => /** @type {MouseEvent} */ (event).detail > 0 && this.takeKeysBack(shadowRoot.activeElement), {
      signal,
    });
    this.update();
  }

  disconnect() {
    this.#undo?.abort();
    this.#deck = null;
  }

  /** A script of the page controls the figure. The deck must not move it a second time. */
  leaveToScript() {
    this.#isScripted = true;
    this.update();
  }

  /** Gives the keyboard back to the deck after a click in the figure. @param {Element | null} focused */
  takeKeysBack(focused) {
    if (!this.isActive) return;
    /** @type {HTMLElement | null} */ (focused)?.blur();
    // Of several decks on a page, the one that was pressed last gets the keys. It cannot see a press in a frame.
    this.#deck.dispatchEvent(new PointerEvent("pointerdown", { bubbles: true }));
  }

  /** Call this when the figure may have changed. It waits a moment, so that the element and the author's scripts can finish first. */
  update() {
    if (this.#deck) queueMicrotask(() => this.#follow());
  }

  /** @param {Event & { fragments?: Element[] }} event */
  #hearPress({ fragments }) {
    const { holder, unlisted } = this.#steps;
    if (fragments?.some((fragment) => fragment.parentNode === holder)) this.#wanted = unlisted + [...holder.children].filter(isShown).length;
    if (this.#element.closest("section.present")) this.update();
  }

  /** Moves the figure to the step that the deck has asked for. */
  #follow() {
    if (!this.#deck || this.#isAsking) return;
    const before = this.#taken;
    const { known, needsMore } = this.#read();
    if (this.#wanted !== null) {
      const reachable = Math.min(this.#wanted, known);
      if (reachable !== this.#taken) this.#ask(reachable);
      else if (this.#wanted === reachable || !needsMore) this.#wanted = null;
      this.#figure.wait(needsMore && this.#wanted > known);
      this.#arrange();
    } else {
      this.#arrange();
      if (this.#taken !== before) this.#announce(this.#taken > before ? "fragmentshown" : "fragmenthidden");
    }
  }

  /** @param {number} step */
  async #ask(step) {
    const wanted = this.#wanted;
    this.#isAsking = true;
    // The element reports a figure that fails.
    await this.#figure.goTo(this.#first + step).catch(() => {});
    this.#isAsking = false;
    this.#read();
    // A figure that cannot get there must not be asked for ever.
    if (this.#taken !== step && this.#wanted === wanted) this.#wanted = this.#taken;
    this.#follow();
  }

  /** Learns how far the figure is. Returns how many steps it is known to have. */
  #read() {
    if (!this.isActive) {
      this.#source = null;
      this.#taken = 0;
      return { known: 0, needsMore: false };
    }
    const { source, position, lastPosition, needsMore = false } = this.#figure.progress();
    // The program goes on where the film was.
    if (source !== this.#source) this.#first = position - (source ? this.#taken : 0);
    this.#source = source;
    this.#first = Math.min(this.#first, position);
    this.#taken = position - this.#first;
    return { known: lastPosition - this.#first, needsMore };
  }

  #arrange() {
    const { known, needsMore } = this.#read();
    // One press can wait for what is loading. The next one goes on in the deck, so that a figure never holds it up.
    const all = known + Number(needsMore);
    this.#steps.behind = Math.min(this.#wanted ?? this.#taken, all);
    this.#steps.ahead = all - this.#steps.behind;
    const slide = this.#element.closest("section");
    if (all > 0 && !this.#steps.holder.parentNode) {
      this.#element.append(this.#steps.holder);
      // After a reload, the deck has counted its place in the address without these steps. It would skip the figure.
      if (slide?.matches(".present")) hideFragmentsAfter(slide, this.#steps);
    }
    if (slide) arrangeFragments(slide);
  }

  /** Tells the deck's plugins that the reader has moved the figure with its own buttons. The speaker view then follows. @param {string} type */
  #announce(type) {
    const { holder } = this.#steps;
    if (!holder.firstChild || !this.#element.closest("section").matches(".present")) return;
    this.#deck.dispatchEvent(Object.assign(new Event(type, { bubbles: true }), { fragment: holder, fragments: [holder] }));
  }
}
