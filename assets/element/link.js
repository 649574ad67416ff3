// Reads the attribute `link`: a link from the lab, or a part of one.

/** What a link can begin with after its #: a run, a scenario with captions, or a log. */
const KINDS = /^(r|scenario|log)=/;
/** The options of a link that name its run, and those that say where in the run it leads. */
const NAMES = ["lesson", "practice", "scenario"];
const PLACE = ["step", "us", "given", "you", "layout"];

/**
 * What the frame gets of a link: some of its options, and its run unless they name one.
 * @type {(link: string | null) => { options: [string, string][], hash: string }}
 */
export const partsOf = (link) => {
  if (!link) return { options: [], hash: "" };
  const [address, run] = /[#?]/.test(link) ? link.split(/#(.*)/s) : ["", link];
  const query = new URLSearchParams(address.split("?")[1]);
  const isNamed = NAMES.some((name) => query.has(name)) && (!run || query.get("run") === "0");
  const kept = isNamed ? [...NAMES, "seed", "edition", ...PLACE] : PLACE;
  const options = [...query].filter(([name]) => kept.includes(name));
  if (isNamed) return { options, hash: "" };
  return { options, hash: KINDS.test(run) ? run : "r=" + (run ?? "") };
};
