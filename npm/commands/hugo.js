// `recraft-lab hugo` prepares a Hugo site for code blocks with the language `recraft`.
//
// Hugo cannot start a program. So this command draws each block before the build, and a render hook looks for the drawing.
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { blocksIn, plainText } from "../blocks.js";
import { drawer, filesIn, placed, writeFilms, writeIfChanged } from "../draw.js";
import { attributesOf } from "../fence.js";
import { LAB, updateLab } from "../hugo/lab-folder.js";
import { drawingName, readOptions } from "../hugo/options.js";
import { hasOtherFiles, isHugoSite, simulatorOfCopy } from "./copy.js";
import { fail, warn } from "./messages.js";

const DRAWINGS = "assets/recraft";
const DRAWING = /^[0-9a-f]{16}\.json$/;
/** Old and new versions of Hugo look here. */
const HOOK = "layouts/_default/_markup/render-codeblock-recraft.html";
/** Since version 0.146, Hugo also looks here. */
const NEWER_HOOK = "layouts/_markup/render-codeblock-recraft.html";

/** The hook with a first line that shows whether its author has changed it later. @param {string} template */
const signed = (template) => {
  const sum = createHash("sha256").update(template).digest("hex").slice(0, 16);
  return `{{- /* Written by \`recraft-lab hugo\`, which replaces this file unless you change it. Checksum: ${sum} */ -}}\n${template}`;
};

/** @param {string} file */
const isAuthors = (file) => {
  const text = plainText(readFileSync(file, "utf8"));
  return text !== signed(text.slice(text.indexOf("\n") + 1));
};

const writeHook = () => {
  const existing = [NEWER_HOOK, HOOK].find(existsSync);
  if (existing && isAuthors(existing)) {
    warn(`${existing} is your own file, so it stays as it is. To get the hook for films, delete it and run this command again`);
    return;
  }
  const template = readFileSync(new URL("../hugo/render-codeblock-recraft.html", import.meta.url), "utf8");
  writeIfChanged(existing ?? HOOK, signed(plainText(template)));
};

/**
 * @typedef {object} Drawing What the hook reads for one block.
 * @property {string} lab The fingerprint of the lab that has drawn it.
 * @property {import("../drawing/drawer.mjs").Warning[]} warnings
 * @property {Record<string, { html: string, files: string[] }>} figures By their language.
 */

/** @param {string} name @returns {Drawing | undefined} */
const readDrawing = (name) => {
  try {
    return JSON.parse(readFileSync(join(DRAWINGS, name), "utf8"));
  } catch {
    // The block is new, or a merge of two branches has broken the file. Then the block is drawn again.
    return undefined;
  }
};

/** @param {Drawing | undefined} drawing */
const filmsOf = (drawing) => Object.values(drawing?.figures ?? {}).flatMap(({ files }) => files.map((file) => basename(file)));

/**
 * Draws a block in each language of the lab, because only Hugo knows the language of a page. Keeps a drawing that is still right.
 * @param {string} name @param {Record<string, string>} attributes @returns {Drawing}
 */
const drawInAllLanguages = (name, attributes) => {
  const hasSimulator = simulatorOfCopy(LAB) !== false;
  // Without a simulator, the same block can have more warnings.
  const lab = drawer().fingerprint() + (hasSimulator ? "" : "-films");
  const earlier = readDrawing(name);
  if (earlier?.lab === lab && earlier.warnings.length === 0 && filmsOf(earlier).every((file) => existsSync(join(DRAWINGS, file)))) return earlier;
  /** @type {Drawing} */
  const drawing = { lab, warnings: [], figures: {} };
  for (const lang of drawer().languages) {
    const { html, files, warnings } = drawer().draw(attributes, { address: "", lang, hasSimulator });
    writeFilms(DRAWINGS, files);
    drawing.figures[lang] = { html, files: Object.keys(files) };
    // The other languages have the same warnings in other words.
    if (drawing.warnings.length === 0) drawing.warnings = warnings;
  }
  writeIfChanged(join(DRAWINGS, name), `${JSON.stringify(drawing, null, 2)}\n`);
  return drawing;
};

/** Draws the blocks of a page, and returns the names of their drawings. @param {string} file */
const drawPage = (file) => {
  const names = [];
  for (const { info, code, line } of blocksIn(readFileSync(file, "utf8"))) {
    const { options, mistake } = readOptions(info);
    if (mistake) warn(`${file}:${line}: ${mistake}`);
    if (options.text && options.text !== "false") continue;
    if (/\{\{[<%]/.test(code)) warn(`${file}:${line}: a block with a shortcode gets no film. Write its text instead`);
    const name = `${drawingName(options, code)}.json`;
    const written = Object.entries(options).filter(([option]) => option !== "text");
    const { warnings } = drawInAllLanguages(name, attributesOf(written, code));
    for (const warning of warnings) warn(placed(warning, file, line));
    names.push(name);
  }
  return names;
};

/** These drawings, and the films that they name. @param {string[]} drawings */
const withFilms = (drawings) => new Set([...drawings, ...drawings.map(readDrawing).flatMap(filmsOf)]);

/** @param {string[]} named The folders with the pages. */
export const hugo = (named) => {
  if (!isHugoSite(".")) fail("this folder has no hugo.toml. Run the command in the folder of your Hugo site");
  const folders = named.length > 0 ? named : ["content"];
  for (const folder of folders) {
    const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory();
    if (!isFolder) fail(`there is no folder ${folder}. Name the folders with your pages, such as: recraft-lab hugo docs blog`);
  }
  if (hasOtherFiles(LAB)) fail(`${LAB} contains other files, but the lab needs this folder. Move them to another one`);

  updateLab();
  writeHook();
  // The author can have other files in the folder. Only those that a drawing names are ours.
  const earlierDrawings = readdirSync(DRAWINGS).filter((name) => DRAWING.test(name) && readDrawing(name)?.figures);
  const earlier = withFilms(earlierDrawings);
  const pages = folders.flatMap((folder) => filesIn(folder).map((path) => join(folder, path))).filter((file) => /\.(md|markdown|mdown)$/i.test(file));
  const drawings = pages.flatMap(drawPage);
  const used = withFilms(drawings);
  for (const name of earlier) {
    if (!used.has(name)) rmSync(join(DRAWINGS, name), { force: true });
  }
  const removed = earlierDrawings.filter((name) => !used.has(name)).length;
  if (removed > 0) console.log(`Drawings removed, because no page in ${folders.join(", ")} has their block: ${removed}.`);
  console.log(`The lab is in ${LAB}. Blocks drawn into ${DRAWINGS}: ${drawings.length}. Run this command again when you add or change a block.`);
};
