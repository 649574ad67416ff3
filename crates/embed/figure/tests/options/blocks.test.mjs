// Tests how the npm package finds blocks in a Markdown file, and how it reads their options for Hugo.
import assert from "node:assert/strict";
import { test } from "node:test";
import { blocksIn } from "../../../../../npm/blocks.js";
import { drawingName, readOptions } from "../../../../../npm/hugo/options.js";

/** In these texts, ' stands for a backtick. @param {string} text */
const blocks = (text) => blocksIn(text.replaceAll("'", "`"));

test("a block has its options, its text and its line, also in a file from Windows", () => {
  const found = blocks("\uFEFF'''recraft step=1\r\na\r\n\r\nb\r\n'''\r\n\r\n~~~~ recraft\r\nc\r\n~~~~~\r\n");
  assert.deepEqual(found, [
    { info: "recraft step=1", code: "a\n\nb\n", line: 1 },
    { info: "recraft", code: "c\n", line: 7 },
  ]);
});

for (const [where, text] of Object.entries({
  "in a list": "1. Item\n\n   '''recraft\n   a\n     b\n   '''\nafter",
  "at the start of an item": "- '''recraft\n  a\n    b\n  '''\nafter",
  "in a quotation": "> '''recraft\n> a\n>   b\n> '''\n> after",
  "that ends with its quotation": "> '''recraft\n> a\n>   b\n\nafter",
  "that ends with the file": "'''recraft\na\n  b\n",
  "after a comment": "<!--\n'''\n-->\n<!-- more -->\n'''recraft\na\n  b\n'''",
  "after indented code with a lone fence": "    '''\n\n'''recraft\na\n  b\n'''",
  "after an item whose fence is not closed": "- '''\n  x\n\n'''recraft\na\n  b\n'''",
  "after code in a line": "'''x''' is code\n\n'''recraft\na\n  b\n'''",
})) {
  test(`a block ${where} is found`, () => {
    const codes = blocks(text).map(({ code }) => code);
    assert.deepEqual(codes, ["a\n  b\n"]);
  });
}

test("examples, comments and other languages are no blocks", () => {
  assert.deepEqual(blocks("''''text\n'''recraft\na\n'''\n'''recraft\n''''\n<!--\n'''recraft\n'''\n-->\n'''recraft-lab\n'''"), []);
});

test("options for Hugo are in braces", () => {
  const read = readOptions('recraft {Size=medium, step=01 title="A \\"crash\\" {x}" autoplay=true}');
  assert.deepEqual(read, { options: { size: "medium", step: "1", title: 'A "crash" {x}', autoplay: "true" } });
  assert.deepEqual(readOptions("recraft{scenario=watch-a-split}"), { options: { scenario: "watch-a-split" } });
  assert.deepEqual(readOptions("recraft"), { options: {} });
});

test("options that Hugo does not read are mistakes", () => {
  assert.match(readOptions("recraft size=medium").mistake, /without braces/);
  assert.deepEqual(readOptions("recraft size=medium").options, {});
  assert.match(readOptions("recraft {size=small at=300ms}").mistake, /“at=300ms”/);
  assert.match(readOptions("recraft {autoplay}").mistake, /“autoplay”/);
});

test("the name of a drawing depends on the options and the text, but not on their order or on spaces around lines", () => {
  const name = drawingName({ size: "small", step: "1" }, "a\nb\n");
  assert.equal(drawingName({ step: "1", size: "small" }, "  a \r\n\tb"), name);
  assert.notEqual(drawingName({ size: "small", step: "2" }, "a\nb\n"), name);
  assert.notEqual(drawingName({ size: "small", step: "1" }, "a b\n"), name);
});
