// Whether the film of an element shows what the element asks for. A page can change the element after its film was drawn.
import { hasSimulator } from "./simulator.js";

/** @import { Film } from "./film-file.js" */

/** The attributes that only the program can follow, whatever their value. crates/embed/film/src/request.rs has the same rules. */
const FOR_PROGRAM = ["at", "lesson", "preset", "seed", "load", "link", "href", "trace"];

/** Whether a film can stand in for the lab in this element, for this reader. @param {HTMLElement} element */
export const allowsFilm = (element) => {
  const value = (name) => element.getAttribute(name);
  const isOn = (name) => ![null, "false", "0"].includes(value(name));
  if (!value("film") || isOn("autoplay") || isOn("play") || FOR_PROGRAM.some((name) => element.hasAttribute(name))) return false;
  if (![null, "few"].includes(value("controls")) || value("size") === "fill" || value("theme") === "contrast") return false;
  // A film has no colours with high contrast, but it is better than no figure.
  if (!hasSimulator(element)) return true;
  return !matchMedia("(prefers-contrast: more), (forced-colors: active)").matches;
};

/** Whether a film was drawn of this scenario, with these options. @param {Film} film @param {HTMLElement} element @param {string} code */
export const isFilmOf = (film, element, code) => {
  const options = ["scenario", "size", "layout", "lang"].map((name) => element.getAttribute(name) ?? "");
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode([code, ...options].join("|"))) {
    if (byte > 32) hash = Math.imul(hash ^ byte, 0x01000193);
  }
  return hash >>> 0 === film.fingerprint;
};
