// Takes the solutions of tasks out of a page before Docusaurus compiles it. The page's script contains the whole text of each code block.
import { blocksIn, plainText } from "../blocks.js";
import { figure } from "../fence.js";

/** Docusaurus removes these fences before it reads a page. */
const MDX_CODE_BLOCK = /^(`{3,})mdx-code-block\n([^]*?\n)\1$/gm;

/** @param {string} code */
const countLines = (code) => code.split("\n").length - 1;

/** @param {string} markdown */
export default function withoutSolutions(markdown) {
  const lines = plainText(markdown).split("\n");
  const unwrapped = plainText(markdown).replace(MDX_CODE_BLOCK, "\n$2");
  for (const { info, code, line } of blocksIn(unwrapped)) {
    const kept = figure(info, code)?.code ?? code;
    // The lines become empty, so that errors in the rest of the page keep their line numbers.
    for (let index = line + countLines(kept); index < line + countLines(code); index++) lines[index] = /^[\s>]*/.exec(lines[index])[0];
  }
  return lines.join("\n");
}
