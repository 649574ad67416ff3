// The height of a figure before the lab reports one. With the right height from the beginning, the page does not jump.
import { NARROW } from "./film-file.js";
import { hasCaptions } from "./run.js";

/** The stage, the rows above and below it, and the captions. styles/embed.css has the same heights. */
const STAGES = { small: 220, medium: 340, large: 500 };
const ROWS = { wide: 113, narrow: 161 };
const CAPTIONS = 80;
/** The border is one pixel wide on each side. */
export const BORDERS = 2;

/** @param {HTMLElement} element @returns {number} */
export const heightOfStage = (element) => STAGES[element.getAttribute("size")] ?? STAGES.medium;

/** A film has the same height on every page: see crates/embed/film/src/shape.rs. @param {HTMLElement} element */
export const heightOfFilm = (element) => heightOfStage(element) + ROWS.wide + CAPTIONS + BORDERS;

/** @param {HTMLElement} element */
export const heightOfLab = (element) => {
  const rows = element.clientWidth - BORDERS < NARROW ? ROWS.narrow : ROWS.wide;
  const captions = hasCaptions(element) ? CAPTIONS : 0;
  return heightOfStage(element) + rows + captions + BORDERS;
};
