// Takes the solutions of tasks out of a page before Docusaurus compiles it. The page's script contains the whole text of each code block.
import { blocksIn, plainText } from "../blocks.js";
import { figure } from "../fence.js";

/** @param {string} code */
const countLines = (code) => code.split("\n").length - 1;

/** @param {string} markdown */
export default function withoutSolutions(markdown) {
  const lines = plainText(markdown).split("\n");
  for (const { info, code, line } of blocksIn(markdown)) {
    const kept = figure(info, code)?.code ?? code;
    // The lines become empty, so that errors in the rest of the page keep their line numbers.
    for (let index = line + countLines(kept); index < line + countLines(code); index++) lines[index] = /^[\s>]*/.exec(lines[index])[0];
  }
  return lines.join("\n");
}
