// A fenced block with the language `recraft` becomes a figure: ```recraft size=small at=300ms title="A crash"
// recraft_mkdocs.py and crates/figure/src/options.rs read the same options. The examples in crates/figure/tests/options test all three.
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

/**
 * The attributes of the figure for a fenced block, or `null` if it is another block. With the option `text`, it stays text.
 * @param {string | null | undefined} info What stands after the fence. @param {string} code @returns {Record<string, string> | null}
 */
export const figure = (info, code) => {
  const [language, ...written] = readOptions(info ?? "");
  // Astro drops `autoplay` if it has no value.
  const options = written.map(([name, value]) => [name, value === "" && FLAGS.includes(name) ? "true" : value]);
  const names = options.map(([name]) => name);
  if (language?.[0] !== "recraft" || names.includes("text")) return null;
  const unknown = names.filter((name) => !NAMES.includes(name)).join(" ");
  return {
    size: "small",
    ...Object.fromEntries(options.filter(([name]) => ATTRIBUTES.includes(name))),
    ...(unknown && { "data-unknown": unknown }),
    ...((code.trim() || !names.includes("scenario")) && { code }),
  };
};

/**
 * What replaces a code block in the tree of a Markdown text, if the block is a figure.
 * @param {{ lang?: string | null, meta?: string | null, value: string }} block
 */
export const figureNode = ({ lang, meta, value }) => {
  const hProperties = figure(`${lang} ${meta ?? ""}`, value);
  // In MDX, Astro takes `controls` for the flag of a video, and drops its value.
  if (hProperties?.controls) hProperties["data-controls"] = hProperties.controls;
  return hProperties ? { type: "recraftLab", children: [], data: { hName: "recraft-lab", hProperties } } : undefined;
};
