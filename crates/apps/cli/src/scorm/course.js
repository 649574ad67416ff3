// The page around the lab in a SCORM 1.2 package. It reports to the learning platform what the student has finished, and how well.

/**
 * What the student has reached in a lesson or task. `score` is from 0 to 100, and `place` is where the lab continues.
 * `marks` has a letter for each point: `r` for a right first answer or a solved task, `w` for a wrong one, and `o` while it is open.
 * It is empty until the lab has reported anything, and in what earlier modules have stored.
 * @typedef {{ done: boolean, score: number, place: string, marks: string }} Reached
 */

// The platform offers its interface in a window above this one, or above the window that opened this one.
const find = (start) => {
  for (let view = start, up = 0; view && up < 32; up++) {
    try {
      if (view.API) return view.API;
    } catch {
      return undefined; // This window belongs to another site.
    }
    if (view.parent === view) return undefined;
    view = view.parent;
  }
  return undefined;
};
const api = find(window.parent) ?? (window.opener ? find(window.opener) : undefined);
const get = (name) => String(api?.LMSGetValue(name) ?? "");
const set = (name, value) => String(api.LMSSetValue(name, String(value))) !== "false";

const links = /** @type {HTMLAnchorElement[]} */ ([...document.querySelectorAll("nav a")]);
/** @type {Reached[]} */
let reached = links.map(() => ({ done: false, score: 0, place: "", marks: "" }));

/** The percentage of these marks that are right. @param {string} marks */
const shareOf = (marks) => (marks ? (100 * marks.replace(/[^r]/g, "").length) / marks.length : 0);
/** The score that these marks give. @param {string} marks */
const scoreOf = (marks) => Math.round(shareOf(marks));

// SCORM 1.2 has 4,096 characters for this. So each lesson has a few: `100e` is finished with all points, and `p3rwo` is at its third
// step, with one right and one wrong answer. The score is left out if the marks give it.
/** @param {Reached} one */
const writeOne = ({ done, score, place, marks }) => (marks && score === scoreOf(marks) ? "" : score) + (done ? "e" : place && `p${place}`) + marks;
/** @param {string} text @returns {Reached} */
const readOne = (text) => {
  const [, score, end, place = "", marks = ""] = /^(\d{0,3})(e?)(?:p(\d+))?([rwo]*)$/.exec(text) ?? [];
  return { done: end === "e", score: score ? Math.min(100, Number(score)) : scoreOf(marks), place, marks };
};

// Each part begins with its id, because a teacher can add, move or change lessons. Earlier modules wrote no `#` and no ids.
/** @param {Reached[]} all */
const write = (all) => {
  let text = `#${all.map((one, place) => links[place].dataset.id + writeOne(one)).join(",")}`;
  for (const part of ofOtherLessons) if (text.length + part.length < 4096) text += `,${part}`;
  return text;
};
/** @type {string[]} The stored parts of lessons that this module lacks. The teacher can bring them back. */
let ofOtherLessons = [];
// Whether the teacher has put a new lesson in the place of one that the student had.
let isChanged = false;
/** What is stored for each lesson, if anything. @param {string} text @returns {(Reached | undefined)[]} */
const read = (text) => {
  if (text.includes("=")) return readNames(text);
  if (!text.startsWith("#")) return text.split(",").map(readOne);
  const parts = text.slice(1).split(",");
  return links.map(({ dataset: { id } }) => {
    const index = parts.findIndex((part) => part.startsWith(id));
    return index < 0 ? undefined : readOne(parts.splice(index, 1)[0].slice(id.length));
  });
};
// The first version of this page wrote names: `NAME=end;NAME=3`.
const readNames = (text) => {
  const places = new Map(text.split(";").map((pair) => /** @type {[string, string]} */ (pair.split("=", 2))));
  return links.map((link) => {
    const place = places.get(link.dataset.name) ?? places.get(link.dataset.title.replace(/[=;]/g, " ")) ?? "";
    return place === "end" ? { done: true, score: 100, place: "", marks: "" } : { done: false, score: 0, place, marks: "" };
  });
};

/** The score before it was rounded, unless an earlier module has stored it without marks. @param {Reached} one */
const exactScore = ({ score, marks }) => (score === scoreOf(marks) ? shareOf(marks) : score);

const percent = () => {
  if (!document.querySelector("[data-weighted]")) return Math.round(reached.reduce((sum, one) => sum + exactScore(one), 0) / links.length);
  let won = 0;
  let possible = 0;
  links.forEach((link, place) => {
    const points = Number(link.dataset.points);
    won += Math.round((reached[place].score * points) / 100);
    possible += points;
  });
  return Math.round((100 * won) / possible);
};
const show = () => {
  links.forEach((link, place) => (link.querySelector("span").textContent = reached[place].done ? "✓" : ""));
  const done = reached.filter((one) => one.done).length;
  document.querySelector("output").textContent = `${done} / ${links.length}`;
  return done === links.length;
};

// The browser's storage can be full or blocked. The platform's copy is enough then.
/** @param {string} key */
const stored = (key) => {
  try {
    return localStorage.getItem(key) ?? "";
  } catch {
    return "";
  }
};
/** @param {"localStorage" | "sessionStorage"} storage @param {string} key @param {string} text */
const store = (storage, key, text) => {
  try {
    // If the new text has no room, the old one must not stay. It can be that of another student.
    window[storage].removeItem(key);
    window[storage].setItem(key, text);
  } catch {
    // The lab tells the student.
  }
};

const began = Date.now();
// The platform's score never falls, for example after another device has reported more.
let best = 0;
// The key of the browser's copy, for platforms that give nothing back. Each module and each student has one.
let copy = "";
// What the platform has taken last from this tab.
let reported = "";

/** Adds what the student has reached in another tab. @param {Reached} own @param {Reached | undefined} other @returns {Reached} */
const withOtherTab = (own, other) => {
  if (!other) return own;
  const marks = [...(own.marks || other.marks)].map((mark, question) => (mark === "o" ? (other.marks[question] ?? mark) : mark)).join("");
  return { ...own, done: own.done || other.done, score: Math.max(own.score, marks ? scoreOf(marks) : other.score), marks };
};

const report = () => {
  const others = api ? read(stored(copy)) : [];
  reached = reached.map((own, place) => withOtherTab(own, others[place]));
  const done = show();
  if (!api) return;
  const two = (number) => String(Math.floor(number)).padStart(2, "0");
  const seconds = (Date.now() - began) / 1000;
  set("cmi.core.session_time", `${two(seconds / 3600).padStart(4, "0")}:${two((seconds / 60) % 60)}:${two(seconds % 60)}`);
  const data = write(reached);
  let isKept = true;
  // A forgotten tab on another computer must not overwrite later results when it closes.
  if (data !== reported) {
    best = Math.max(best, percent());
    set("cmi.core.score.min", 0);
    set("cmi.core.score.max", 100);
    set("cmi.core.score.raw", best);
    set("cmi.core.lesson_status", done ? "completed" : "incomplete");
    // With `suspend`, the platform keeps the data for the next visit.
    set("cmi.core.exit", done ? "" : "suspend");
    store("localStorage", copy, data);
    isKept = set("cmi.suspend_data", data);
  }
  const isSaved = String(api.LMSCommit("")) !== "false" && isKept;
  if (isSaved) reported = data;
  store("localStorage", `${copy} unsaved`, isSaved ? "" : "yes");
  tell(isSaved ? "" : "The learning platform did not save your progress. Keep this page open, and tell your teacher.");
};

const alert = /** @type {HTMLElement} */ (document.querySelector("[role=alert]"));
const tell = (text) => {
  alert.hidden = text === "";
  alert.textContent = text;
};

// The lab keeps the places in its lessons here, as `NAME=PLACE;NAME=end`.
const PLACES = "recraft-lessons";
const placesOfLab = () =>
  new Map(
    stored(PLACES)
      .split(";")
      .map((pair) => /** @type {[string, string]} */ (pair.split("=", 2))),
  );

/** @param {number} place @param {Partial<Reached>} change */
const note = (place, change) => {
  const before = reached[place];
  const next = { ...before, ...change, done: before.done || change.done === true, score: Math.max(before.score, change.score ?? 0) };
  if (writeOne(next) === writeOne(before)) return;
  reached[place] = next;
  report();
};

/** @typedef {import("../../../../../assets/recraft-lab").Result} Result */

const status = /** @type {HTMLElement} */ (document.querySelector("[role=status]"));
/**
 * Adds a result of the lab. An answer from another browser stays, because it came first.
 * @param {number} place @param {Result} result
 */
const add = (place, { kind, completed, score, answers }) => {
  const points = Number(links[place].dataset.points);
  if (points === 0) return note(place, { done: completed, score: Math.round(100 * score) });
  const before = reached[place];
  // An earlier module has stored no answers. If its lesson is finished, all answers from now on are second ones.
  const isClosed = before.done && before.marks === "" && kind === "lesson" && answers.length > 0;
  const marks = [...before.marks.padEnd(points, "o").slice(0, points)];
  let isRepeat = isClosed;
  answers.slice(0, points).forEach((isRight, question) => {
    const mark = isRight === null ? "o" : isRight ? "r" : "w";
    if (marks[question] === "o") marks[question] = mark;
    else if (marks[question] !== mark) isRepeat = true;
  });
  if (isRepeat) status.textContent = "You have answered questions of this part before. Only your first answers count.";
  if (isClosed) return;
  // A task follows the questions of its lesson.
  if (kind === "task" && completed) marks[points - 1] = "r";
  note(place, { done: completed, score: scoreOf(marks.join("")), marks: marks.join("") });
};

let frame = document.querySelector("iframe");
let chosen = 0;
/** @type {string | undefined} The title of the scenario in the frame. The student can open another one there. */
let title;
const hear = (/** @type {CustomEvent<Result>} */ { detail }) => {
  const named = links.findIndex((link) => link.dataset.name && link.dataset.name === detail.name);
  title ??= detail.title;
  const place = detail.name ? named : links[chosen].dataset.name || title !== detail.title ? -1 : chosen;
  if (place >= 0) add(place, detail);
};
// Each page in the frame has a new window, which must be found before the lab starts there.
setInterval(() => {
  const view = /** @type {any} */ (frame.contentWindow);
  if (view.isHeard) return;
  view.isHeard = true;
  view.addEventListener("recraft-result", hear);
}, 50);
addEventListener("storage", ({ key }) => {
  if (key !== PLACES) return;
  const places = placesOfLab();
  links.forEach((link, place) => {
    const at = places.get(link.dataset.name);
    if (at && at !== "end") note(place, { place: at });
  });
});

if (api) {
  api.LMSInitialize("");
  best = Math.min(100, Number.parseInt(get("cmi.core.score.raw"), 10) || 0);
  const student = get("cmi.core.student_id");
  copy = `recraft-module ${location.pathname} ${student}`;
  const data = get("cmi.suspend_data") || stored(copy);
  const kept = read(data);
  if (data.startsWith("#")) {
    const parts = data.slice(1).split(",");
    ofOtherLessons = parts.filter((part) => !links.some((link) => part.startsWith(link.dataset.id)));
    isChanged = kept.includes(undefined) && ofOtherLessons.length > 0;
    // The platform's score can be that of other lessons.
    if (kept.includes(undefined) || ofOtherLessons.length > 0) best = 0;
  }
  reached = reached.map((none, place) => kept[place] ?? none);
  // An earlier module has not stored which answers were right, and a new browser does not know them. So these questions come again.
  if (!stored(copy)) reached = reached.map((one) => (one.marks === "" && one.score > 0 ? { ...one, place: "" } : one));
  // The platform's data count. The copy can be that of a deleted attempt, unless the platform has failed to save it.
  if (!stored(`${copy} unsaved`)) store("localStorage", copy, write(reached));
  // The lab asks nobody for a name that the platform knows.
  store("sessionStorage", "recraft-student", student && `${student}\n${get("cmi.core.student_name")}`);
  // The places of this student count, because several can use one browser.
  const places = placesOfLab();
  links.forEach((link, place) => places.set(link.dataset.name, reached[place].done ? "end" : reached[place].place));
  const known = [...places].filter(([name, place]) => name && place);
  store("localStorage", PLACES, known.map((pair) => pair.join("=")).join(";"));
  let open = true;
  addEventListener("pagehide", () => {
    if (!open) return;
    open = false;
    report();
    api.LMSFinish("");
    // The next lab in this tab may not be a module.
    store("sessionStorage", "recraft-student", "");
  });
} else {
  tell("No learning platform was found, so your results are not reported. Open this module on the platform.");
}
report();

const choose = (place) => {
  for (const link of links) link.removeAttribute("aria-current");
  links[place].setAttribute("aria-current", "page");
  chosen = place;
  title = undefined;
  status.textContent = "";
  // In the same frame, a new part after `#` alone would not load the lab again.
  const next = /** @type {HTMLIFrameElement} */ (frame.cloneNode());
  next.src = links[place].href;
  frame.replaceWith(next);
  frame = next;
};
links.forEach((link, place) => {
  link.addEventListener("click", (event) => {
    event.preventDefault();
    choose(place);
  });
});
choose(
  Math.max(
    0,
    reached.findIndex((one) => !one.done),
  ),
);
if (isChanged) status.textContent = "Your teacher has changed this module, so some parts begin again.";
