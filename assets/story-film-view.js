// The page of a story, as its film shows it. It has the elements, classes and ids of the program's page (src/app/header.rs and
// src/features/lessons/card.rs), so the same style sheets lay it out. A browser test compares the pixels of the two.
import { make, signOf, targetButton, wordsOf } from "./element/film-parts.js";
import { colourRules, fittingTransform, iconOf, movingPicture, restingPicture, svgElement } from "./element/film-picture.js";

/** @import { Film, Stop } from "./element/film-file.js" */
/** @typedef {(text: string, values?: Record<string, unknown>) => string} Translator */

const PRESENT_ICON = "M2.6 6V2.6H6M10 2.6h3.4V6M13.4 10v3.4H10M6 13.4H2.6V10";
const CLOSE_ICON = "M4 4l8 8M12 4l-8 8";
const SEARCH_ICON = "M7 2.6a4.4 4.4 0 1 0 0 8.8 4.4 4.4 0 0 0 0-8.8zM10.2 10.2l3.4 3.4";
const HELP_ICON = "M8 1.4a6.6 6.6 0 1 0 0 13.2A6.6 6.6 0 0 0 8 1.4zM6.2 6.4a1.8 1.8 0 1 1 2.8 1.5c-.6.4-1 .7-1 1.4M8 11.4v.1";
const SHARE_ICON = "M8 10V2.4M5 5.2 8 2.2l3 3M4.6 7.4H3v6.2h10V7.4h-1.6";

/** @param {string} id @param {string} classes @param {(Node | string)[]} children */
const pageButton = (id, classes, ...children) => Object.assign(make("button", `button ${classes}`, ...children), { id });

/** @param {string} id @param {string} classes @param {string} icon @param {string} label */
const iconButton = (id, classes, icon, label) => {
  const button = pageButton(id, classes, iconOf({ icon, filled: false }));
  button.ariaLabel = button.title = label;
  return button;
};

const brand = () => {
  const mark = svgElement("svg", { viewBox: "0 0 24 24", "aria-hidden": "true", class: "mark" }, [
    svgElement("path", { d: "M12 7c0 5-5.4 4.4-5.4 9M12 7c0 5 5.4 4.4 5.4 9", fill: "none", stroke: "var(--line-2)", "stroke-width": 2 }),
    svgElement("circle", { cx: 12, cy: 5.6, r: 3.4, fill: "oklch(0.74 0.15 70)" }),
    svgElement("circle", { cx: 6.4, cy: 17.6, r: 3.4, fill: "oklch(0.68 0.13 250)" }),
    svgElement("circle", { cx: 17.6, cy: 17.6, r: 3.4, fill: "oklch(0.7 0.13 160)" }),
  ]);
  return make("h1", "brand", mark, make("span", "brand-name", "ReCraft Lab"));
};

/** @param {Stop} stop */
const captionText = ({ says, isLong }) => make("p", isLong ? "caption-text long" : "caption-text", ...says.map(wordsOf));

/** @param {Stop} stop */
const instructionOf = ({ yourMove }) => (yourMove?.how ? [make("p", "how", signOf(yourMove.how), make("span", "", yourMove.how.text))] : []);

export class StoryView {
  element;
  next = pageButton("lesson-next", "way");
  #film;
  #t;
  #back;
  #card;
  #bar = make("div", "bar");
  #count = make("span", "count");
  #area = make("div", "stage-area");
  #stage = make("div", "stage");
  #outline = make("ul", "hidden-visually");
  #status = make("div", "");
  #rows = make("div", "rows-1-2");
  #says = make("div", "says");
  #act = make("div", "act");

  /** @param {Film} film @param {Translator} t */
  constructor(film, t) {
    this.#film = film;
    this.#t = t;
    this.#outline.ariaLabel = film.words.outline;
    this.#status.role = "status";
    this.#area.append(this.#stage, this.#outline, this.#status);

    Object.assign(this.#says, { id: "film-says", ariaLive: "polite", ariaAtomic: "true" });
    this.#act.ariaLive = "polite";
    // Invisible copies of all captions keep the card as high as the longest one.
    const copies = film.stops.map((stop) => make("div", "copy", make("div", "says", captionText(stop)), make("div", "act", ...instructionOf(stop))));
    this.#rows.append(make("div", "shown", this.#says, this.#act), ...copies);
    this.#back = pageButton("lesson-back", "quiet", film.words.back);
    // Screen readers do not announce the first text of a new live region.
    this.next.setAttribute("aria-describedby", this.#says.id);
    this.#card = make("section", "lesson", this.#rows, make("div", "ways", make("div", "small-ways", this.#back), this.next));
    this.#card.ariaLabel = t("Scenario");

    const main = make("main", "main", make("div", "work", this.#area, this.#card));
    const colours = make("style", "", `.story-film { ${colourRules(film)} }`);
    this.element = make(
      "div",
      "story-film",
      colours,
      make("div", "app standalone whole-page telling on-script captioned reading", this.#header(), main),
    );
    new ResizeObserver(() => this.sizePictureIn(this.element)).observe(this.#area);
  }

  /** The height of the captions, without the buttons below them. */
  get rowsHeight() {
    return this.#rows.getBoundingClientRect().height;
  }

  /** Gives the stage inside an element the size and the position of the film's picture. @param {HTMLElement} element */
  sizePictureIn(element) {
    element.dataset.film = "";
    element.style.setProperty("--film-picture-width", `${this.#film.width}px`);
    element.style.setProperty("--film-picture-height", `${this.#film.height}px`);
    element.style.setProperty("--film-fit", fittingTransform(this.#film, this.#area));
  }

  /** @param {number} index */
  showStop(index) {
    const t = this.#t;
    const { stops, pages, words } = this.#film;
    const stop = stops[index];
    const targets = make("div", "targets", ...(stop.yourMove?.targets ?? []).map(targetButton));
    if (stop.yourMove) Object.assign(targets, { role: "group", ariaLabel: words.yourMove });
    this.#replaceStage(restingPicture(this.#film, index), targets);
    this.#outline.replaceChildren(...stop.outline.map((line) => make("li", "", line)));
    this.#bar.style.cssText = `--page: ${stop.step}; --pages: ${pages}`;
    this.#count.textContent = t("{number} of {count}", { number: stop.step, count: pages });
    this.#says.replaceChildren(captionText(stop));
    this.#act.replaceChildren(...instructionOf(stop));
    if (index === 0 && document.activeElement === this.#back) this.next.focus();
    this.#back.disabled = index === 0;
    this.next.textContent = stop.next;
    this.next.classList.toggle("primary", !stop.yourMove);
    this.element.dataset.step = String(stop.step);
  }

  /** Plays the reel that leads to a stop. @param {number} index */
  showReel(index) {
    this.#replaceStage(movingPicture(this.#film, index));
    this.#act.replaceChildren();
    this.#back.disabled = false;
    this.next.textContent = this.#film.words.skip;
    this.next.classList.add("primary");
  }

  /** Shows a notice over the stage. An empty text removes it. @param {string} text */
  showNotice(text) {
    this.#status.replaceChildren(text && make("div", "notice", make("p", "", text)));
  }

  /** If a target disappears, the focus goes to the main button. @param {Element[]} children */
  #replaceStage(...children) {
    if (this.#stage.contains(document.activeElement)) this.next.focus({ preventScroll: true });
    this.#stage.replaceChildren(...children);
  }

  #header() {
    const t = this.#t;
    const present = iconButton("present", "quiet icon", PRESENT_ICON, t("Presenter view"));
    const close = iconButton("lesson-close", "quiet icon close", CLOSE_ICON, t("Close the captions"));
    const heading = make("div", "lesson-head", make("h2", "", this.#film.title), this.#bar, this.#count, present, close);
    const doors = [pageButton("lessons-button", "quiet door", t("Learn")), pageButton("sandbox-button", "quiet door", t("Sandbox"))];
    const icons = [
      iconButton("search-button", "quiet icon search-button", SEARCH_ICON, t("Search")),
      iconButton("help-button", "quiet icon", HELP_ICON, t("Help: symbols, terms and shortcuts")),
      iconButton("share-button", "quiet icon", SHARE_ICON, t("Share")),
    ];
    return make("header", "header", brand(), make("nav", "doors", ...doors), heading, make("span", "gap"), make("div", "header-icons", ...icons));
  }
}
