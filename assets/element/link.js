// Reads the attribute `link`: a link from the lab, or a part of one. src/app/embedding/query_link.rs follows the same rules for `load`.

/** What a link can begin with after its #. */
const KINDS = /^(r|scenario|log|logs|lecture|work)=/;
/** The options of a link that name its run. */
const NAMES = ["lesson", "practice", "scenario", "lecture", "rules", "preset", "seed", "chance", "load"];
/** The options that say where in the run a link leads, and how it plays from there. */
const PLACE = ["step", "us", "given", "you", "layout", "play", "speed"];

/**
 * The scenario that a query names. A figure has no rulebook and no homework, so it shows the run of the last rule, or the story of the first chapter.
 * @param {URLSearchParams} query
 */
const scenarioOf = (query) => {
  const name = query.get("scenario") ?? query.get("story");
  if (name !== null || query.has("lesson") || query.has("practice")) return name;
  const rule = query.get("rules")?.split(",").at(-1);
  if (rule) return /^with(out)?-/.test(rule) ? rule : `without-${rule}`;
  const chapters = query.get("chapters")?.match(/\d+/g);
  return chapters ? `chapter-${Math.min(...chapters.map(Number))}` : null;
};

/**
 * What the frame gets of a link: some of its options, and its run unless they name one.
 * @type {(link: string | null) => { options: [string, string][], hash: string }}
 */
export const partsOf = (link) => {
  if (!link) return { options: [], hash: "" };
  const [address, run] = /[#?]/.test(link) ? link.trim().split(/#(.*)/s) : ["", link];
  const query = new URLSearchParams(address.split("?")[1]);
  const scenario = scenarioOf(query);
  if (scenario !== null) query.set("scenario", scenario);
  const isNamed = NAMES.some((name) => query.has(name)) && (!run || query.get("run") === "0");
  const kept = isNamed ? [...NAMES, "edition", ...PLACE] : PLACE;
  const options = [...query].filter(([name]) => kept.includes(name));
  if (isNamed) return { options, hash: "" };
  return { options, hash: KINDS.test(run) ? run : "r=" + (run ?? "") };
};

/** Removes the run and the place in it from the URL of a frame. @param {URL} url */
export const removeRun = (url) => {
  for (const name of [...NAMES, "step", "us", "given", "you", "play"]) url.searchParams.delete(name);
  url.hash = "";
};
