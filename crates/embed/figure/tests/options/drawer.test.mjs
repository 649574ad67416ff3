// Tests npm/drawing/drawer.mjs with a small program that can fail. crates/tools/e2e/sites/package.test.mjs tests it with the lab's program.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { Drawer, servedLanguage } from "../../../../../npm/drawing/drawer.mjs";

/** Its note says what it was given. After a trap, it never works again. */
const PROGRAM = `
  let table, isBroken;
  export const initSync = () => {};
  export const speak = (given) => (table = given);
  export const figure = (request, library) => {
    const { attributes, address } = JSON.parse(request);
    isBroken ||= attributes.code.includes("trap");
    if (isBroken) throw new WebAssembly.RuntimeError("unreachable");
    while (attributes.code === "for ever");
    return JSON.stringify({ note: [table, library, address].join("|") });
  };`;

const page = mkdtempSync(join(tmpdir(), "recraft-"));
after(() => rmSync(page, { recursive: true }));
mkdirSync(join(page, "words"));
const languages = {};
for (const lang of ["en", "es"]) {
  languages[lang] = { file: `./words/${lang}.txt`, lessons: `./words/${lang}-lessons.txt` };
  writeFileSync(join(page, languages[lang].file), `${lang} table\u001d${lang} scenarios, `);
  writeFileSync(join(page, languages[lang].lessons), `${lang} lessons`);
}
writeFileSync(join(page, "words/languages.json"), JSON.stringify(languages));
writeFileSync(join(page, "many_runs.js"), PROGRAM);
writeFileSync(join(page, "many_runs_bg.wasm"), "");

test("a code of a language gives the language of the lab, or English", () => {
  const served = (code) => servedLanguage(code, ["en", "es", "zh"]);
  assert.deepEqual(["es-MX", "ES", "zh_CN", "zh-Hans"].map(served), ["es", "es", "zh", "zh"]);
  assert.deepEqual(["zh-TW", "zh-Hant-HK", "de", "", undefined].map(served), ["en", "en", "en", "en", "en"]);
});

test("the language of the block comes before that of the page", () => {
  const drawer = new Drawer(page);
  assert.equal(drawer.draw({ code: "" }, { address: "/films", lang: "es-MX" }).note, "es table|es scenarios, es lessons|/films/");
  assert.equal(drawer.draw({ code: "", lang: "en" }, { address: "", lang: "es" }).note, "en table|en scenarios, en lessons|");
});

test("after a trap, the figure is a plain element with a warning, and the next figure has a new program", () => {
  const drawer = new Drawer(page);
  const { html, files, warnings } = drawer.draw({ code: 'trap\n"<&' }, { address: "" });
  assert.equal(html, '<recraft-lab code="trap&#10;&#34;&#60;&#38;"></recraft-lab>');
  assert.deepEqual(files, {});
  assert.match(warnings[0].text, /unreachable/);
  assert.match(drawer.draw({ code: "" }, { address: "" }).note, /^en table/);
});

test("a figure that takes too long does not stop the build", () => {
  const { warnings } = new Drawer(page, 0.5).draw({ code: "for ever" }, { address: "" });
  assert.match(warnings[0].text, /more than 0.5 s/);
});
