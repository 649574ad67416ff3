// Tests npm/fence.js with the examples for all readers. src/options.rs explains them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { URL } from "node:url";
import withoutSolutions from "../../../../../npm/docusaurus/without-solutions.js";
import { figure } from "../../../../../npm/fence.js";

/** @type {{ why: string, info: string, attributes?: Record<string, string | true>, unknown?: string[] }[]} */
const examples = JSON.parse(readFileSync(new URL("examples.json", import.meta.url), "utf8"));
const code = "cluster 3";

for (const { why, info, attributes, unknown } of examples) {
  test(why, () => {
    const read = figure(info, code);
    if (unknown) {
      assert.equal(read["data-unknown"], unknown.join(" "));
    } else if (attributes) {
      const written = Object.entries(attributes).map(([name, value]) => [name, String(value)]);
      assert.deepEqual(read, { size: "small", ...Object.fromEntries(written), code });
    } else {
      assert.equal(read, null);
    }
  });
}

/** @type {{ why: string, kept: string, secret: string }[]} */
const solutions = JSON.parse(readFileSync(new URL("solutions.json", import.meta.url), "utf8"));

for (const { why, kept, secret } of solutions) {
  test(`a figure has no solution: ${why}`, () => assert.equal(figure("recraft", kept + secret).code, kept));
}

test("Docusaurus compiles a page without the solutions of its figures", () => {
  /** @param {string} info @param {string} solution */
  const quoted = (info, solution) => `> ~~~${info}\n> task "Stop n1"\n${solution}> ~~~\n\n`;
  const solution = "> solution\n> crash n1\n";
  const page = quoted("recraft", solution) + quoted("recraft text", solution) + quoted("sh", solution);
  assert.equal(withoutSolutions(page), quoted("recraft", "> \n> \n") + quoted("recraft text", solution) + quoted("sh", solution));
});

test("Docusaurus reads the content of an mdx-code-block as Markdown", () => {
  /** @param {string} solution */
  const page = (solution) => `~~~~mdx-code-block\n~~~recraft\ntask "Stop n1"\n${solution}~~~\n~~~~\n`.replaceAll("~", "`");
  assert.equal(withoutSolutions(page("solution\ncrash n1\n")), page("\n\n"));
});

test("the hook for Hugo has the pattern of fence.js", () => {
  /** @param {string} file */
  const read = (file) => readFileSync(new URL(`../../../../../npm/${file}`, import.meta.url), "utf8");
  const [, pattern, flags] = /const SOLUTION =\s+\/(.*)\/g(\w+);/.exec(read("fence.js"));
  assert.ok(read("hugo/render-codeblock-recraft.html").includes(`replaceRE \`(?${flags})${pattern}\` "$1" $.Inner`));
});
