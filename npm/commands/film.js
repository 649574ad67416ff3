// `recraft-lab film FILE` draws a scenario, and prints the element for a page. `recraft film` does the same without Node.
import { readFileSync, statSync } from "node:fs";
import { isAbsolute, sep } from "node:path";
import process from "node:process";
import { plainText } from "../blocks.js";
import { drawer, placed, writeFilms } from "../draw.js";
import { EARLY_END, endsEarly, servedLanguage } from "../drawing/drawer.mjs";
import { fail, warn } from "./messages.js";

/** The text of a file. Windows PowerShell writes UTF-16. @param {string} file */
const readText = (file) => {
  const bytes = readFileSync(file);
  const isUtf16 = bytes[0] === 0xff && bytes[1] === 0xfe;
  try {
    return plainText(new TextDecoder(isUtf16 ? "utf-16le" : "utf-8", { fatal: true }).decode(bytes));
  } catch {
    return fail(`${file} is not a text in UTF-8. Save it in this encoding`);
  }
};

/** The attribute that says what to show. @param {string} name A file, or a scenario of the library. @returns {Record<string, string>} */
const source = (name) => {
  if (statSync(name, { throwIfNoEntry: false })?.isFile()) return { code: readText(name) };
  if (/[./\\]/.test(name)) fail(`there is no file ${name}. Check its name`);
  return { scenario: name };
};

/** @param {string | undefined} name @param {Record<string, string>} options All but `folder` and `address` are attributes of the element. */
export const film = (name, { folder = "films", address, ...attributes }) => {
  if (!name) fail("name a scenario, such as: recraft-lab film crash.scenario");
  if (isAbsolute(folder) && address === undefined) fail(`a page cannot know the path ${folder}. Add its URL, such as --address /films/`);
  const { languages } = drawer();
  const asksForEnglish = /^en($|[-_])/i.test(attributes.lang || "en");
  if (!asksForEnglish && servedLanguage(attributes.lang, languages) === "en") {
    warn(`the lab does not have the language ${attributes.lang}, so the buttons are in English. It has ${languages.join(", ")}`);
  }
  const defaultUrl = folder.split(sep).join("/").split("/").map(encodeURIComponent).join("/");
  const { html, files, warnings, note } = drawer().draw({ ...attributes, ...source(name) }, { address: address ?? defaultUrl });
  if (warnings.length > 0) {
    for (const warning of warnings) warn(placed(warning, name, 0));
    process.exitCode = 1;
    return;
  }
  writeFilms(folder, files);
  if (note) warn(`${name}: ${note}`);
  if (endsEarly(files)) warn(`${name}: ${EARLY_END}. Readers need the simulator to continue`);
  console.log(html);
};
