// Draws the figures of one page for recraft_mkdocs.py, in a copy of the lab. Reads JSON from its input, and prints the figures as JSON.
import process from "node:process";
import { json } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { Drawer } from "./drawer.mjs";

const { blocks, ...site } = /** @type {{ blocks: Record<string, string>[], address: string, lang: string, hasSimulator: boolean }} */ (
  await json(process.stdin)
);
const drawer = new Drawer(fileURLToPath(new URL("..", import.meta.url)));
console.log(JSON.stringify(blocks.map((attributes) => drawer.draw(attributes, site))));
