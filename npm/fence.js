// A fenced block with the language `recraft` becomes a figure, as it does in mdBook: ```recraft size=small at=300ms
const OPTIONS = ["size", "controls", "theme", "layout", "start", "autoplay", "speed", "play", "at", "title", "lang"];

/**
 * The attributes of the figure for a fenced block, or `null` if it is another block. With the option `text`, it stays text.
 * @param {string | null | undefined} info What stands after the fence. @param {string} code @returns {Record<string, string> | null}
 */
export const figure = (info, code) => {
  const [language, ...options] = (info ?? "").trim().split(/\s+/);
  if (language !== "recraft" || options.includes("text")) return null;
  const pairs = options.map((option) => option.split(/=(.*)/s));
  const wrong = pairs.find(([name]) => !OPTIONS.includes(name));
  if (wrong) throw new Error(`\`\`\`recraft has no option “${wrong[0]}”. The options are ${OPTIONS.join(", ")} and text`);
  return { size: "small", ...Object.fromEntries(pairs.map(([name, value = ""]) => [name, value])), code };
};
