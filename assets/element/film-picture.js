// Turns the reels of a film into pictures.
import { ANIMATIONS } from "./film-file.js";

/** @import { Colour, Film, Shape, Sign } from "./film-file.js" */

/** @param {string} tag @param {Record<string, string | number>} attributes @param {(Node | string)[]} children */
export const svgElement = (tag, attributes, children = []) => {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
};

const ROUND_LINES = { "aria-hidden": "true", "stroke-linecap": "round", "stroke-linejoin": "round" };

/** @param {Shape} shape @returns {SVGElement} */
const movingShape = ({ tag, attributes, text, children }) => svgElement(tag, attributes, [...children.map(movingShape), text]);

/**
 * A shape as it is when all its animations have ended, or nothing if it is hidden then. Browsers start the time of a picture only after the whole
 * page has loaded. So a picture that was only set to its end could show its beginning.
 * @param {Shape} shape @returns {SVGElement[]}
 */
const restingShape = ({ tag, attributes, text, children }) => {
  if (ANIMATIONS.includes(tag)) return [];
  const last = { ...attributes };
  for (const child of children) {
    const { attributeName, values, type, to, dur } = child.attributes;
    const value = values?.split(";").at(-1);
    if (child.tag === "animate") last[attributeName] = value;
    if (child.tag === "animateTransform") last.transform = `${type}(${value})`;
    if (child.tag === "set" && !dur) last[attributeName] = to;
  }
  if (last.display === "none") return [];
  return [svgElement(tag, last, [...children.flatMap(restingShape), text])];
};

/** @param {Film} film @param {SVGElement[]} shapes */
const pictureOf = ({ width, height, fonts }, shapes) =>
  svgElement("svg", { width, height, fill: "none", "font-family": fonts, ...ROUND_LINES }, shapes);

/** The way to a stop. It plays as soon as it is in the page. Each reel needs a new <svg>, which has its own time. @param {Film} film @param {number} place */
export const movingPicture = (film, place) => pictureOf(film, [movingShape(film.reels[place])]);

/** The picture at a stop. @param {Film} film @param {number} place */
export const restingPicture = (film, place) => pictureOf(film, restingShape(film.reels[place]));

/**
 * The transform that centres the picture in a box, and shrinks it if it does not fit. assets/embed.js does the same.
 * @param {Film} film @param {Element} box
 */
export const fittingTransform = ({ width, height }, { clientWidth, clientHeight }) => {
  const scale = Math.min(1, clientWidth / width, clientHeight / height);
  const left = Math.round((clientWidth - scale * width) / 2);
  const top = Math.round((clientHeight - scale * height) / 2);
  return `translate(${left}px, ${top}px) scale(${scale})`;
};

/** @param {Pick<Sign, "icon" | "filled">} sign */
export const iconOf = ({ icon, filled }) => {
  const look = { viewBox: "0 0 16 16", fill: filled ? "currentColor" : "none", stroke: "currentColor", ...ROUND_LINES };
  return svgElement("svg", look, [svgElement("path", { d: icon })]);
};

/** @param {Colour} colour */
export const cssColour = ([light, dark]) => {
  if (![light, dark].every((value) => /^#[\da-f]{6}$/.test(value))) throw new Error("it contains a wrong colour");
  return `light-dark(${light}, ${dark})`;
};

/** The style sheet with the colours of the pictures. @param {Film} film */
export const colourRules = ({ ground, colours }) => {
  const rule = ([name, colour]) => {
    if (!/^[fs]\d+$/.test(name)) throw new Error("it contains a wrong colour");
    return `.${name} { ${name.startsWith("f") ? "fill" : "stroke"}: ${cssColour(colour)}; }`;
  };
  return `.stage { background: ${cssColour(ground)}; } ${Object.entries(colours).map(rule).join(" ")}`;
};
