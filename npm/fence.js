// A fenced block with the language `recraft` becomes a figure: ```recraft size=small at=300ms title="A crash"
// recraft_mkdocs.py and crates/embed/figure/src/options.rs read the same options. The examples in crates/embed/figure/tests/options test all three.
const ATTRIBUTES = [
  "scenario",
  "size",
  "controls",
  "theme",
  "layout",
  "start",
  "autoplay",
  "speed",
  "play",
  "at",
  "step",
  "title",
  "lang",
  "keys",
  "sandbox",
];
const FOR_PICTURES = ["animate", "from", "to"];
const CONTROLS = ["title", "caption", "play", "step", "timeline", "speed", "clock", "tools", "none"];
const NAMES = [...ATTRIBUTES, ...FOR_PICTURES, "text"];
const FLAGS = ["autoplay", "play", "sandbox"];
const OPTION = /([^\s,][^\s,=]*)(?:=(?:"([^"]*)"|'([^']*)'|([^\s,]*)))?/g;
/** A challenge, from `your move` and `allow` to `end`, or else the line `solution` with the comments above it and the rest of the text. */
const SOLUTION =
  /(^[^\n#"“„«「]*your\s+move[^\n]*\n(?:[^\w#]|#[^\n]*\n)*allow\b.*?^[^\w\n#]*end\b)|^(?:[^\w\n#]*#[^\n]*\n(?:[^\w\n#]*\n)*)*[^\w\n#]*solution\b.*/gims;

/**
 * A scenario without the solution of its task, which must not be in a published page.
 * recraft_mkdocs.py, the hook for Hugo and crates/lab/scenario/src/task/solution.rs do the same.
 * @param {string} code
 */
export const withoutSolution = (code) => code.replace(SOLUTION, "$1");

/** Whether a word after a comma still belongs to the value of an option. @param {string} name @param {string} word */
const continuesValue = (name, word) => {
  if (name === "controls") return CONTROLS.includes(word);
  return name === "title" && !NAMES.includes(word.split("=")[0]);
};

/** The names and values in a text. Spaces and commas separate them. @param {string} info @returns {[string, string][]} */
const readOptions = (info) => {
  /** @type {[string, string][]} */
  const options = [];
  // Where the last value ends, if it has no quotation marks.
  let end = null;
  for (const match of info.matchAll(OPTION)) {
    const [word, name, double, single, plain] = match;
    const last = options.at(-1);
    if (end !== null && info.slice(end, match.index) === "," && continuesValue(last[0], word)) {
      last[1] += `,${word}`;
      end = match.index + word.length;
    } else {
      options.push([name, double ?? single ?? plain ?? ""]);
      end = plain === undefined ? null : match.index + word.length;
    }
  }
  return options;
};

/** The attributes of the figure for a block with these options. @param {string[][]} options @param {string} code @returns {Record<string, string>} */
export const attributesOf = (options, code) => {
  const names = options.map(([name]) => name);
  const unknown = names.filter((name) => !NAMES.includes(name)).join(" ");
  return {
    size: "small",
    ...Object.fromEntries(options.filter(([name]) => ATTRIBUTES.includes(name))),
    ...(unknown && { "data-unknown": unknown }),
    ...((code.trim() || !names.includes("scenario")) && { code: withoutSolution(code) }),
  };
};

/**
 * The attributes of the figure for a fenced block, or `null` if it is another block. With the option `text`, it stays text.
 * @param {string | null | undefined} info What stands after the fence. @param {string} code @returns {Record<string, string> | null}
 */
export const figure = (info, code) => {
  const [language, ...written] = readOptions(info ?? "");
  if (language?.[0] !== "recraft" || written.some(([name]) => name === "text")) return null;
  // Astro drops `autoplay` if it has no value.
  const options = written.map(([name, value]) => [name, value === "" && FLAGS.includes(name) ? "true" : value]);
  return attributesOf(options, code);
};

/** The text after a fence without `[Title]`, which names a tab in VitePress. Brackets in a value stay. @param {string} info */
export const withoutTabTitle = (info) => info.replace(/(=(?:"[^"]*"|'[^']*'|\S*))|\[.*\]/g, (_, value) => value ?? " ");

/** A scenario without the spaces around its lines. Markdown tools differ in how many of them they keep. @param {string} code */
export const trimmedLines = (code) => code.replace(/[ \t\r]*\n[ \t\r]*/g, "\n").replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, "");

/** A text that is the same for the same figure, whichever tool has read its block. @param {Record<string, string>} attributes */
export const figureKey = ({ code = "", ...options }) => JSON.stringify([options, trimmedLines(code)]);

/** An element of HTML, or a text, as a node in the tree of a Markdown text. @param {import("./drawing/drawer.mjs").Content} content @returns {object} */
const markdownNode = (content) => {
  if (typeof content === "string") return { type: "text", value: content };
  return { type: "recraftLab", children: content.children.map(markdownNode), data: { hName: content.tag, hProperties: content.attributes } };
};

/** @typedef {(attributes: Record<string, string>) => Pick<import("./drawing/drawer.mjs").Figure, "attributes" | "children">} Draw */

/**
 * What replaces a code block in the tree of a Markdown text, if the block is a figure. Without `draw`, the figure has no film.
 * @param {{ lang?: string | null, meta?: string | null, value: string }} block @param {Draw} [draw]
 */
export const figureNode = ({ lang, meta, value }, draw) => {
  const written = figure(`${lang} ${meta ?? ""}`, value);
  if (!written) return undefined;
  const { attributes, children } = draw ? draw(written) : { attributes: written, children: [] };
  // In MDX, Astro takes `controls` for the flag of a video, and drops its value.
  const repeated = attributes.controls ? { "data-controls": attributes.controls } : {};
  return markdownNode({ tag: "recraft-lab", attributes: { ...attributes, ...repeated }, children });
};

/** Replaces all blocks in the tree of a Markdown text (mdast) that are figures. @param {any} node @param {Draw} [draw] */
export const replaceBlocks = (node, draw) => {
  for (const child of node.children ?? []) {
    const replacement = child.type === "code" && figureNode(child, draw);
    if (replacement) Object.assign(child, replacement, { value: undefined });
    else replaceBlocks(child, draw);
  }
};
