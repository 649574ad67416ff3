// What the commands and the plugins for sites share: they draw blocks, say what is wrong in them, and write the films.
import { Buffer } from "node:buffer";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { blocksIn } from "./blocks.js";
import { Drawer } from "./drawing/drawer.mjs";
import { figure, figureKey, withoutTabTitle } from "./fence.js";

/** @import { Attributes, Figure, Warning } from "./drawing/drawer.mjs" */

/** The folder of the built page. */
export const PAGE = join(dirname(fileURLToPath(import.meta.url)), "page");
/** The element without the simulator, as a bundler imports it. */
export const ELEMENT = join(PAGE, "../recraft-lab.js").replaceAll("\\", "/");
/** The folder of the films in a built site. */
export const FILMS = "recraft-films";

/** @type {Drawer | undefined} */
let shared;

/** One drawer for the whole build, so that the program loads only once. */
export const drawer = () => (shared ??= new Drawer(PAGE));

/**
 * A warning with its place, in the form that editors can open.
 * @param {Warning} warning @param {string} file @param {number} fence The line before the scenario, or 0 if the whole file is the scenario.
 */
export const placed = ({ line, column, text }, file, fence) => {
  if (line > 0) return `${file}:${fence + line}:${column}: ${text}`;
  if (fence > 0) return `${file}:${fence}: ${text}`;
  return `${file}: ${text}`;
};

/**
 * The warnings of a block, with their places. Tools count lines without the front matter, or not at all. So this looks for the block in its file.
 * @param {Warning[]} warnings @param {Attributes} attributes @param {string | undefined} file
 */
const placedInMarkdown = (warnings, attributes, file) => {
  const name = file ? relative(".", file) : "Markdown";
  const blocks = file && existsSync(file) ? blocksIn(readFileSync(file, "utf8")) : [];
  const block = blocks.find(({ info, code }) => figureKey(figure(withoutTabTitle(info), code) ?? {}) === figureKey(attributes));
  if (block) return warnings.map((warning) => placed(warning, name, block.line));
  // The page includes the block from another file.
  return warnings.map(({ line, text }) => `${name}, ${line > 0 ? `line ${line}` : "options"} of a recraft block: ${text}`);
};

/** @typedef {{ file: string, region: string }} Import A file with a scenario. If `region` is not empty, the page shows only that part. */

/** @param {Warning} warning @param {Import} imported */
const placedInImport = (warning, { file, region }) => {
  if (region) return `${relative(".", file)}, line ${warning.line} of the region ${region}: ${warning.text}`;
  return placed(warning, relative(".", file), 0);
};

/**
 * Draws a block of a page, and reports what is wrong in it.
 * @param {Attributes} attributes
 * @param {{ address: string, lang?: string, hasSimulator?: boolean, file?: string, imported?: Import, warn: (message: string) => void }} page
 * @returns {Figure}
 */
export const drawBlock = (attributes, { file, imported, warn, ...site }) => {
  const drawn = drawer().draw(attributes, site);
  if (drawn.warnings.length > 0) {
    const inPage = placedInMarkdown(drawn.warnings, attributes, file);
    // The options of an import are in the page.
    drawn.warnings.forEach((warning, index) => warn(imported && warning.line > 0 ? placedInImport(warning, imported) : inPage[index]));
  }
  return drawn;
};

/** @param {string} file @param {string | Buffer} content */
export const hasContent = (file, content) => existsSync(file) && readFileSync(file).equals(Buffer.from(content));

/** Writes a file, unless it already has this content. A server that watches the file would build the site again. @param {string} file @param {string | Buffer} content */
export const writeIfChanged = (file, content) => {
  if (hasContent(file, content)) return;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
};

/** @param {string} folder @param {Figure["files"]} files */
export const writeFilms = (folder, files) => {
  for (const [name, svg] of Object.entries(files)) writeIfChanged(join(folder, name), svg);
};

/** The paths of all files in a folder and below it, from this folder on. @param {string} folder */
export const filesIn = (folder) => {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return paths.filter((path) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile()).sort();
};

/** The names of the films that the pages and scripts of a built site use, wide and narrow. @param {string} site */
export const filmsUsedIn = (site) => {
  /** @type {Set<string>} */
  const names = new Set();
  for (const path of filesIn(site).filter((path) => /\.(html|m?js)$/.test(path))) {
    for (const [, hash] of readFileSync(join(site, path), "utf8").matchAll(new RegExp(`${FILMS}/([0-9a-f]+)\\.svg`, "g"))) {
      names.add(`${hash}.svg`).add(`${hash}.narrow.svg`);
    }
  }
  return [...names];
};

/**
 * Serves films in the development server of Vite.
 * @param {(name: string) => string | undefined} find
 * @returns {(request: import("node:http").IncomingMessage, response: import("node:http").ServerResponse, next: () => void) => void}
 */
export const serveFilms = (find) => (request, response, next) => {
  const name = new RegExp(`/${FILMS}/([0-9a-f]+(?:\\.narrow)?\\.svg)$`).exec(request.url)?.[1];
  const svg = name && find(name);
  if (!svg) return next();
  response.writeHead(200, { "content-type": "image/svg+xml" }).end(svg);
};
