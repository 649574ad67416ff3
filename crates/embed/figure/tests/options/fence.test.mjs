// Tests npm/fence.js with the examples for all readers. src/options.rs explains them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { URL } from "node:url";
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
