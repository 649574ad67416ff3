// The attributes of the element, and what can be wrong in them. docs/embedding.md says what they mean.

export const OPTIONS = ["controls", "size", "start", "autoplay", "preset", "seed", "speed", "play", "load", "lesson", "lang", "layout", "step"];
// These attributes are on without a value. `false` turns them off, because frameworks such as React write it.
export const FLAGS = ["autoplay", "play", "sandbox"];
export const WATCHED = ["src", "scenario", "code", "href", "trace", "at", "link", "film", "theme", "sandbox", "title", ...OPTIONS];
/** The values of the attributes that the element reads itself. The frame explains wrong values of the others. */
const VALUES = {
  size: ["small", "medium", "large", "fill"],
  theme: ["light", "dark", "system", "contrast", "auto"],
  start: ["view", "press"],
  keys: ["page"],
};
/** The attributes that name a run. */
export const RUNS = ["scenario", "lesson", "preset", "seed", "load", "link", "code", "href", "trace"];
/** Attributes that any element can have, and those of frameworks, such as data-v-7 or @click. */
export const COMMON = /^(id|class|style|hidden|dir|role|slot|part|is|nonce|tabindex|keys|(data|aria)-.*|on.*|.*[^a-z-].*)$/;

/** The value of a flag. It is `null` if the flag is off, and an empty string if the flag has no value. */
export const flag = (element, name) => {
  const value = element.getAttribute(name);
  if (value === "false" || value === "0") return null;
  return value === "true" || value === "1" || value === name ? "" : value;
};

/** A time as scenarios write it, such as 640ms or 1.5s, in milliseconds. A plain number is milliseconds. @param {string | null} text */
export const milliseconds = (text) => {
  const [, number, unit = "ms"] = /^\s*(\d+(?:\.\d+)?)\s*(us|ms|s|min)?\s*$/.exec(text ?? "") ?? [];
  return number === undefined ? undefined : Number(number) * { us: 0.001, ms: 1, s: 1000, min: 60_000 }[unit];
};

/** A sentence with the word that differs from a wrong one by one typing mistake, if there is one. @type {(wrong: string, words: string[]) => string} */
export const suggestion = (wrong, words) => {
  const shortened = (word) => [word, ...Array.from(word, (_, place) => word.slice(0, place) + word.slice(place + 1))];
  const forms = shortened(wrong.slice(0, 40).toLowerCase());
  const meant = words.find((word) => word !== wrong && shortened(word).some((form) => form.length > 2 && forms.includes(form)));
  return meant ? ` Did you mean “${meant}”?` : "";
};

/** What is wrong in the attributes of an element. @param {HTMLElement} element */
export const mistakes = (element) => {
  // A page can have attributes of its own. A code block names its unknown options in data-unknown.
  const mistyped = element.getAttributeNames().filter((name) => !WATCHED.includes(name) && !COMMON.test(name) && suggestion(name, WATCHED));
  const unknown = [...mistyped, ...(element.dataset.unknown?.split(" ") ?? [])];
  const found = unknown.map((name) => `There is no option “${name}”.${suggestion(name, [...WATCHED, "animate", "text"]) || " Remove it."}`);
  for (const [name, values] of Object.entries(VALUES)) {
    const value = element.getAttribute(name);
    if (value && !values.includes(value))
      found.push(`${name} cannot be “${value}”.${suggestion(value, values) || ` Write one of ${values.join(", ")}.`}`);
  }
  const at = element.getAttribute("at");
  if (at && milliseconds(at) === undefined) found.push(`at cannot be “${at}”. Write a time such as 300ms, 1.5s or 1min.`);
  return found;
};
