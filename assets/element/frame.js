// Makes the frame of the lab, and its URL, from the attributes of an element.
//
// The frame is a child of the element, in a slot of its shadow root. Inside the shadow root, the labs of a page could not find each other to share
// one compiled program. The frame has styles of its own, so that the style sheets of the page do not change it.
import { flag, FLAGS, OPTIONS } from "./attributes.js";
import { scenarioInside } from "./content.js";
import { partsOf } from "./link.js";
import { hasCaptions, hasOwnRun, hasRun } from "./run.js";
import { siteSimulator } from "./simulator.js";

const SCRIPT_URL = /** @type {HTMLScriptElement} */ (globalThis.document?.currentScript)?.src || "";
/** The npm package has the page inside. It stores the functions that open the page under this symbol: see npm/own-page.js. */
const PACKED = Symbol.for("recraft-lab page");
export const DEFAULT_TITLE = "ReCraft Lab";
export const FROM_DISK =
  "The lab is a file on your disk, and browsers do not start it from there. Open your page through a local web server, or set src to the URL of a hosted lab.";

/** @param {HTMLElement} element */
const isSandboxed = (element) => flag(element, "sandbox") !== null;

/** Where the author or the site says that the lab is. @param {HTMLElement} element */
const labLocation = (element) => element.getAttribute("src") || siteSimulator() || SCRIPT_URL || ".";

/** The URL of the lab's page for frames, or `null` if its location is not a valid URL. @param {HTMLElement} element */
export const labUrl = (element) => {
  try {
    return new URL("embed.html", new URL(labLocation(element), document.baseURI));
  } catch {
    return null;
  }
};

/** What the author and the page's scripts are told if `labUrl` is `null`. @param {HTMLElement} element */
export const invalidUrlError = (element) => {
  const message = `“${labLocation(element)}” is not a valid URL. Set src to the URL of a hosted lab, or remove it.`;
  return Object.assign(new Error(message), { code: "frame" });
};

/** The frame's URL with the element's options. It requires a valid `labUrl`. @param {HTMLElement} element */
export const frameUrl = (element) => {
  const url = labUrl(element);
  const query = url.searchParams;
  const link = partsOf(element.getAttribute("link"));
  for (const [name, value] of link.options) query.set(name, value);
  for (const name of OPTIONS) {
    const value = FLAGS.includes(name) ? flag(element, name) : element.getAttribute(name);
    if (value !== null) query.set(name, value || "1");
  }
  // The lab has the buttons of the film.
  if (element.hasAttribute("film") && !element.hasAttribute("controls")) query.set("controls", "few");
  if (!element.hasAttribute("size")) query.set("size", "medium");
  if (element.hasAttribute("scenario")) query.set("scenario", element.getAttribute("scenario"));
  if (hasOwnRun(element) || !hasRun(element)) query.set("code", hasCaptions(element) ? "captions" : "1");
  // A page from the disk has no origin that a frame could check.
  if (window.origin !== "null") query.set("allow-origin", window.origin);
  // The same options give the same URL, whatever their order.
  query.sort();
  url.hash = link.hash;
  return url;
};

/** Everything that the author has written about the lab, as one string. If it changes, the lab starts again. @param {HTMLElement} element */
export const settingsOf = (element) => {
  const written = ["code", "href", "trace", "at", "film"].map((name) => element.getAttribute(name));
  const url = labUrl(element) ? frameUrl(element) : labLocation(element);
  return JSON.stringify([url, flag(element, "sandbox"), ...written, scenarioInside(element)?.textContent]);
};

/** Makes a frame that does not load anything yet. @param {HTMLElement} element @param {URL} url @param {string} height */
export const makeFrame = (element, url, height) => {
  const frame = document.createElement("iframe");
  frame.slot = "frame";
  frame.title = element.getAttribute("title") || DEFAULT_TITLE;
  frame.loading = "lazy";
  frame.allow = "fullscreen; clipboard-write";
  if (isSandboxed(element)) frame.setAttribute("sandbox", flag(element, "sandbox") || "allow-scripts allow-popups allow-popups-to-escape-sandbox");
  const styles = {
    all: "initial",
    display: "block",
    width: "100%",
    height,
    border: "1px solid rgb(127 127 127 / 35%)",
    "border-radius": "8px",
    "box-sizing": "border-box",
    "color-scheme": "light dark",
  };
  for (const [name, value] of Object.entries(styles)) frame.style.setProperty(name, value, "important");
  // Some hosts redirect to another URL, and drop the options. The name of a frame stays.
  frame.name = `${url.search}&embed=1`;
  return frame;
};

/** The page inside the npm package, if this figure uses it. @param {HTMLElement} element */
export const packedPage = (element) => {
  if (element.hasAttribute("src")) return undefined;
  // A sandboxed frame can load separate files only from a host that sends CORS headers.
  if (siteSimulator() && !isSandboxed(element)) return undefined;
  return globalThis[PACKED];
};
