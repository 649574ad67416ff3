// Tells what kind of run an element asks for.
import { COMMON, RUNS, suggestion, WATCHED } from "./attributes.js";
import { scenarioInside } from "./content.js";
import { partsOf } from "./link.js";

/** The lines of a scenario that are shown as captions. */
const SAYS = /^[^#"\n]*\b((say|ask|your move)\s*["“]|you are\b)/im;

/** Whether the author has named or written a run. @param {HTMLElement} element */
export const hasRun = (element) => RUNS.some((name) => element.hasAttribute(name)) || scenarioInside(element) !== null;

/** Whether the author has written a scenario (in an attribute, a file or the element), or has a log to show. @param {HTMLElement} element */
export const hasOwnRun = (element) => ["code", "href", "trace"].some((name) => element.hasAttribute(name)) || scenarioInside(element) !== null;

/** The text of the scenario, if it is in the page. @param {HTMLElement} element @returns {string | undefined} */
export const inlineCode = (element) => element.getAttribute("code") ?? scenarioInside(element)?.textContent;

/** Whether the run probably has captions. A file has not loaded yet, but most files have them. @param {HTMLElement} element */
export const hasCaptions = (element) => {
  const controls = element.getAttribute("controls");
  if (controls !== null && !/\b(all|few|caption)\b/.test(controls)) return false;
  const code = inlineCode(element);
  if (code !== undefined) return SAYS.test(code);
  const isLinked = /\b(scenario|story|lesson|practice|rules|chapters)=/.test(element.getAttribute("link"));
  return ["href", "scenario", "lesson"].some((name) => element.hasAttribute(name)) || isLinked;
};

/** Whether the captions are the author's own words. @param {HTMLElement} element */
export const hasOwnCaptions = (element) => {
  if (partsOf(element.getAttribute("link")).hash.startsWith("scenario=")) return true;
  return hasOwnRun(element) && !element.hasAttribute("trace") && hasCaptions(element);
};

/** The error for an element without a run. @param {HTMLElement} element */
export const noRunError = (element) => {
  const unknown = element.getAttributeNames().find((name) => !WATCHED.includes(name) && !COMMON.test(name));
  const first = unknown ? `It has no attribute “${unknown}”.${suggestion(unknown, WATCHED)}` : "It does not say what to show.";
  const message = `${first} Write scenario="merge", preset="five" or a scenario of your own into <recraft-lab>.`;
  return Object.assign(new Error(message), { code: "field" });
};
