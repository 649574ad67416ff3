// Loads and checks the file of a film. crates/embed/film/src/file.rs describes its format.
//
// A film becomes a part of the author's page. So nothing of the file is put there as it is: only known tags and attributes are copied.

/** @typedef {[light: string, dark: string]} Colour */
/** @typedef {{ tag: string, attributes: Record<string, string>, text: string, children: Shape[] }} Shape */
/** @typedef {{ text: string, bold?: boolean, code?: boolean, named?: string, whole?: boolean, tint?: Colour, hue?: Colour }} Words */
/** @typedef {{ text: string, icon: string, filled: boolean }} Sign */
/** @typedef {{ sign: Sign, area: { x: number, y: number, width: number, height: number, round: boolean } | null }} Target */
/**
 * @typedef {{ step: number, hash: string, reelMs: number, meanwhile: string, title?: string, count?: string, says: Words[], learned?: Words[][],
 *   next: string, isLong?: boolean, isLast?: boolean, needsProgram?: "here" | "next", yourMove?: { how: Sign | null, targets: Target[] }, outline: string[] }} Stop
 */
/**
 * @typedef {{ fingerprint: number, edition: number, language: string, languageTag: string, direction: string, title: string, width: number, height: number,
 *   fonts: string, ground: Colour, colours: Record<string, Colour>, firstStep: number, startStep: number, pages?: number, stops: Stop[],
 *   reels: Shape[], words: Record<"back" | "skip" | "change" | "loading" | "failed" | "ready" | "learned" | "outline" | "yourMove", string> }} Film
 */

const FILM_VERSION = 1;
/** The edition of a film that does not name one: the last edition before films did. */
const UNRECORDED_EDITION = 7;
/** After this time, the figure stops waiting for its film. */
const FILM_PATIENCE_MS = 15_000;
/** Below this width of the stage, a figure has the layout for phones. */
export const NARROW = 600;
const SHAPES = ["g", "path", "circle", "text"];
export const ANIMATIONS = ["set", "animate", "animateTransform"];
/** What a shape can have, and what an animation can change. None of these can hold an address or a script. */
const LOOKS =
  /^(class|display|transform|d|c?[xy]|r|pathLength|font-(size|weight)|text-anchor|fill-opacity|stroke-(opacity|width|dasharray|dashoffset))$/;
const TIMING = /^(attributeName|type|values|keyTimes|to|begin|dur|fill)$/;

/** @param {Element} element @returns {Shape} */
const readShape = (element) => {
  const tag = element.localName;
  const isAnimation = ANIMATIONS.includes(tag);
  if (!isAnimation && !SHAPES.includes(tag)) throw new Error(`it contains <${tag}>`);
  const attributes = Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value]));
  for (const name of Object.keys(attributes)) {
    if (!(isAnimation ? TIMING : LOOKS).test(name)) throw new Error(`it contains the attribute ${name}`);
  }
  if (isAnimation && !LOOKS.test(attributes.attributeName)) throw new Error(`it changes the attribute ${attributes.attributeName}`);
  const text = [...element.childNodes].map((node) => (node instanceof Text ? node.data : "")).join("");
  return { tag, attributes, text, children: [...element.children].map(readShape) };
};

/** Unlike DOMParser, this is allowed on pages with Trusted Types. @param {string} address @returns {Promise<Document>} */
const fetchSvg = (address) =>
  new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open("GET", address);
    request.responseType = "document";
    request.overrideMimeType("image/svg+xml");
    request.timeout = FILM_PATIENCE_MS;
    request.onerror = request.ontimeout = () => reject(new Error("it cannot be loaded"));
    request.onload = () => {
      if (request.status !== 200) reject(new Error(`the server answers with ${request.status}`));
      else resolve(request.response);
    };
    request.send();
  });

/** @param {string} address @returns {Promise<Film>} */
export const fetchFilm = async (address) => {
  const file = await fetchSvg(address);
  const metadata = file?.querySelector("metadata");
  if (!metadata) throw new Error("it is no film");
  const film = JSON.parse(metadata.textContent);
  if (film.version !== FILM_VERSION) throw new Error("it is from a later version of the lab");
  film.edition ??= UNRECORDED_EDITION;
  film.reels = [...file.querySelectorAll("defs > g")].map(readShape);
  if (film.reels.length === 0 || film.reels.length !== film.stops.length) throw new Error("it is incomplete");
  return film;
};

/** Loads the film for a stage of this width. `address` is that of the wide one. @param {string} address @param {number} width */
export const loadFilm = (address, width) => fetchFilm(width < NARROW ? address.replace(/\.svg(?=$|[?#])/, ".narrow.svg") : address);
