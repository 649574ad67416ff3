// Draws the films of a page, after Docusaurus has compiled it. The page only gets some more lines, which tell its code blocks of the films.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { blocksIn } from "../blocks.js";
import { drawBlock, FILMS } from "../draw.js";
import { figure, figureKey } from "../fence.js";

const DRAWN = fileURLToPath(new URL("./drawn.js", import.meta.url));

/** @this {any} The bundler's context. @param {string} compiled */
export default function addFilms(compiled) {
  if (!compiled.includes("language-recraft")) return compiled;
  const { address, lang, hasSimulator, isServer } = this.getOptions();
  const warn = (message) => {
    // Each build must repeat the warning until the author corrects the block.
    this.cacheable(false);
    // A page is compiled twice: for the browser, and for the server that writes its HTML. Docusaurus would print a bundler's warning as JSON.
    if (!isServer) console.warn(`[WARNING] recraft-lab: ${message}`);
  };
  const lines = [compiled, `import { drawn as recraftDrawn } from ${JSON.stringify(DRAWN)};`];
  for (const { info, code } of blocksIn(readFileSync(this.resourcePath, "utf8"))) {
    const attributes = figure(info, code);
    if (!attributes) continue;
    const { html, files } = drawBlock(attributes, { address, lang, hasSimulator, file: this.resourcePath, warn });
    if (!isServer) {
      for (const [name, svg] of Object.entries(files)) this.emitFile(`${FILMS}/${name}`, svg);
    }
    lines.push(`recraftDrawn.set(${JSON.stringify(figureKey(attributes))}, ${JSON.stringify(html)});`);
  }
  return lines.join("\n");
}
