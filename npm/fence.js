// A fenced block with the language `recraft` becomes a figure: ```recraft size=small at=300ms title="A crash"
// recraft_mkdocs.py and crates/figure/src/options.rs read the same options.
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
const OPTION = /([^\s,=]+)(?:=(?:"([^"]*)"|'([^']*)'|(\S*)))?/g;

/**
 * The attributes of the figure for a fenced block, or `null` if it is another block. With the option `text`, it stays text.
 * @param {string | null | undefined} info What stands after the fence. @param {string} code @returns {Record<string, string> | null}
 */
export const figure = (info, code) => {
  // Astro drops `autoplay` if it has no value.
  const [language, ...options] = [...(info ?? "").matchAll(OPTION)].map(([, name, ...values]) => [name, values.join("") || "true"]);
  const names = options.map(([name]) => name);
  if (language?.[0] !== "recraft" || names.includes("text")) return null;
  const unknown = names.filter((name) => !ATTRIBUTES.includes(name) && !FOR_PICTURES.includes(name)).join(" ");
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
