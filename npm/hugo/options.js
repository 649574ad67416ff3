// Hugo reads the options of a block itself, and only in braces: ```recraft {size=medium step=1 title="A crash"}
// The command must read them in the same way, so that the render hook finds its drawing.
import { createHash } from "node:crypto";
import { trimmedLines } from "../fence.js";

const OPTION = /^[\s,]*([A-Za-z_:][\w:.-]*)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|([-+]?\d+(?:\.\d+)?)|([A-Za-z_:][\w:.-]*))(?=[\s,]|$)/;
const ESCAPED = { '"': '"', "/": "/", "\\": "\\", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t" };
const EXAMPLE = '```recraft {size=medium at="300ms" autoplay=true}';

/**
 * The options of a block as Hugo gives them to the hook, and what the author must correct in them.
 * @param {string} info What stands after the fence. @returns {{ options: Record<string, string>, mistake?: string }}
 */
export const readOptions = (info) => {
  const [, outside, inside = ""] = /^recraft([^{]*)(?:\{(.*)\})?/.exec(info);
  /** @type {Record<string, string>} */
  const options = {};
  let rest = inside;
  for (let found = OPTION.exec(rest); found; found = OPTION.exec(rest)) {
    const [whole, name, quoted, number, word] = found;
    let value = word;
    if (quoted !== undefined) value = quoted.replace(/\\(.)/g, (both, sign) => ESCAPED[sign] ?? both);
    if (number !== undefined) value = String(Number(number));
    options[name.toLowerCase()] = value;
    rest = rest.slice(whole.length);
  }
  if (/[^\s,]/.test(rest))
    return { options, mistake: `the options cannot be read from “${rest.trim()}” on. Write each one with a value, as in ${EXAMPLE}` };
  if (outside.trim()) return { options, mistake: `Hugo ignores options without braces. Write them as in ${EXAMPLE}` };
  return { options };
};

/** The name of the drawing of a block. render-codeblock-recraft.html calculates the same. @param {Record<string, string>} options @param {string} code */
export const drawingName = (options, code) => {
  const lines = Object.keys(options)
    .sort()
    .map((name) => `${name}=${options[name]}\n`);
  const text = `${lines.join("")}\n${trimmedLines(code)}`;
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
};
