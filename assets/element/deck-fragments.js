// Gives a slide of reveal.js one invisible fragment for each step of its figures.
//
// reveal.js reads the fragments from the page at each press, so it needs no call. It knows only one place in a slide: all fragments before it
// are visible, and all after it are hidden. But the mouse can move each figure by itself. So a figure before this place has only the steps behind
// it as fragments, and a figure after it has only the steps ahead.

/** @typedef {{ holder: HTMLElement, behind: number, ahead: number, unlisted: number }} Steps `unlisted` steps behind have no fragment. */
/** @typedef {{ fragments: Element[], behind: number, ahead: number, steps?: Steps }} Part A figure, or fragments that appear together. */

/** The steps of each figure in a deck. @type {WeakMap<Element, Steps>} */
export const stepsOfFigures = new WeakMap();

/** @param {Element} fragment */
export const isShown = (fragment) => fragment.classList.contains("visible");

/** The parts of a slide in their order. A figure follows the fragments that stand before it or contain it. @param {Element} slide */
const partsOfSlide = (slide) => {
  /** @type {(Part & { index: number })[]} */
  const parts = [];
  let highest = -1;
  for (const element of slide.querySelectorAll(".fragment:not(.disabled, recraft-lab > [slot=steps] > *), recraft-lab")) {
    if (element.matches(".fragment")) {
      const index = Number(element.getAttribute("data-fragment-index") ?? highest + 1);
      const behind = Number(isShown(element));
      const together = parts.find((part) => part.index === index);
      if (together) together.fragments.push(element);
      else parts.push({ index, fragments: [element], behind, ahead: 1 - behind });
      highest = Math.max(highest, index);
    }
    const steps = stepsOfFigures.get(element);
    if (steps) parts.push({ index: highest + 0.5, fragments: [...steps.holder.children], behind: steps.behind, ahead: steps.ahead, steps });
  }
  return parts.sort((one, other) => one.index - other.index);
};

/** Adds and removes the fragments of the figures on a slide, and numbers all its fragments again. @param {Element} slide */
export const arrangeFragments = (slide) => {
  const parts = partsOfSlide(slide);
  if (!parts.some(({ steps, fragments, behind, ahead }) => steps && fragments.length + behind + ahead > 0)) return;
  let present = parts.findLastIndex(({ fragments, behind }) => behind > 0 && fragments.some(isShown));
  while (present < 0 || (parts[present].ahead === 0 && present < parts.length - 1)) present += 1;
  /** @type {Element[][]} */
  const groups = [];
  for (const [place, { steps, fragments }] of parts.entries()) {
    if (!steps) {
      groups.push(fragments);
      continue;
    }
    const shown = place <= present ? steps.behind : 0;
    const hidden = place >= present ? steps.ahead : 0;
    steps.unlisted = steps.behind - shown;
    const own = Array.from({ length: shown + hidden }, (_, step) => {
      const fragment = fragments[step] ?? document.createElement("span");
      fragment.className = step < shown ? "fragment visible" : "fragment";
      return fragment;
    });
    steps.holder.replaceChildren(...own);
    groups.push(...own.map((fragment) => [fragment]));
  }
  const current = slide.matches(".present") ? groups.findLastIndex((group) => group.some(isShown)) : -1;
  for (const [index, group] of groups.entries()) {
    for (const fragment of group) {
      fragment.setAttribute("data-fragment-index", String(index));
      fragment.classList.toggle("current-fragment", index === current);
    }
  }
};

/** Hides the author's fragments that follow a figure. @param {Element} slide @param {Steps} steps */
export const hideFragmentsAfter = (slide, steps) => {
  const parts = partsOfSlide(slide);
  const later = parts.slice(parts.findIndex((part) => part.steps === steps) + 1);
  for (const part of later.filter((part) => !part.steps)) {
    for (const fragment of part.fragments) fragment.classList.remove("visible");
  }
};
