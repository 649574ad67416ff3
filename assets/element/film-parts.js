// The HTML that both players of films need: that of a figure, and that of a story on the lab's own page.
import { cssColour, iconOf } from "./film-picture.js";

/** @import { Sign, Target, Words } from "./film-file.js" */

/** @type {<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, className: string, ...children: (Node | string)[]) => HTMLElementTagNameMap[Tag]} */
export const make = (tag, className, ...children) => {
  const element = document.createElement(tag);
  if (className) element.className = className;
  element.append(...children);
  return element;
};

export const wantsNoMotion = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** @param {Words} words */
export const wordsOf = ({ text, bold, code, named, whole, tint, hue }) => {
  /** @type {HTMLElement | string} */
  let shown = text;
  if (named !== undefined) {
    shown = make("span", `named ${named}`, text);
    if (whole) shown.classList.add("whole");
    if (tint) shown.style.setProperty("--tint", cssColour(tint));
    if (hue) shown.style.setProperty("--hue", cssColour(hue));
  }
  if (code) shown = make("code", "", shown);
  return bold ? make("strong", "", shown) : shown;
};

/** @param {Pick<Sign, "icon" | "filled">} sign */
export const signOf = (sign) => make("span", "sign", iconOf(sign));

/** The button over a thing on the stage. @param {Target} target */
export const targetButton = ({ sign, area }) => {
  const button = make("button", area.round ? "target round" : "target", signOf(sign));
  button.ariaLabel = button.title = sign.text;
  const place = { left: area.x, top: area.y, "--wide": area.width, "--high": area.height };
  for (const [name, pixels] of Object.entries(place)) button.style.setProperty(name, `${Number(pixels)}px`);
  return button;
};

/** Shows a reader who has missed the targets where they are. @param {Element} stage */
export const pointOutSigns = (stage) => {
  if (wantsNoMotion()) return;
  for (const sign of stage.querySelectorAll(".sign")) sign.animate({ scale: [1, 1.4, 1] }, { duration: 450, iterations: 2 });
};
