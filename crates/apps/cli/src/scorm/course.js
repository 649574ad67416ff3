// The page around the lab in a SCORM 1.2 package. It reports to the learning platform what the student has finished, and how well.

/**
 * What the student has reached in a lesson or task. `score` is from 0 to 100, and `place` is where the lab continues.
 * @typedef {{ done: boolean, score: number, place: string }} Reached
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

const links = [...document.querySelectorAll("nav a")];
/** @type {Reached[]} */
let reached = links.map(() => ({ done: false, score: 0, place: "" }));

// SCORM 1.2 has 4,096 characters for this. So each lesson has a few: `100e` is finished with all points, `50p3` is at its third step.
const write = (all) => all.map(({ done, score, place }) => score + (done ? "e" : place && `p${place}`)).join(",");
const read = (text) => {
  if (text.includes("=")) return readNames(text);
  return text.split(",").map((one) => {
    const [, score, end, place] = /^(\d{1,3})(e?)(?:p(\d+))?$/.exec(one) ?? [];
    return { done: end === "e", score: Math.min(100, Number(score ?? 0)), place: place ?? "" };
  });
};
// The first version of this page wrote names: `NAME=end;NAME=3`.
const readNames = (text) => {
  const places = new Map(text.split(";").map((pair) => /** @type {[string, string]} */ (pair.split("=", 2))));
  return links.map((link) => {
    const place = places.get(link.dataset.name) ?? places.get(link.dataset.title.replace(/[=;]/g, " ")) ?? "";
    return place === "end" ? { done: true, score: 100, place: "" } : { done: false, score: 0, place };
  });
};

const percent = () => {
  if (links[0].dataset.points === undefined) return Math.round(reached.reduce((sum, { score }) => sum + score, 0) / links.length);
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

const began = Date.now();
// The platform's score never falls, for example after another device has reported more.
let best = 0;
// The key of the browser's copy, for platforms that give nothing back. Each module and each student has one.
let copy = "";
const report = () => {
  const done = show();
  if (!api) return;
  best = Math.max(best, percent());
  const two = (number) => String(Math.floor(number)).padStart(2, "0");
  const seconds = (Date.now() - began) / 1000;
  set("cmi.core.score.min", 0);
  set("cmi.core.score.max", 100);
  set("cmi.core.score.raw", best);
  set("cmi.core.lesson_status", done ? "completed" : "incomplete");
  // With `suspend`, the platform keeps the data for the next visit.
  set("cmi.core.exit", done ? "" : "suspend");
  set("cmi.core.session_time", `${two(seconds / 3600).padStart(4, "0")}:${two((seconds / 60) % 60)}:${two(seconds % 60)}`);
  localStorage.setItem(copy, write(reached));
  const kept = set("cmi.suspend_data", write(reached));
  const saved = String(api.LMSCommit("")) !== "false";
  tell(kept && saved ? "" : "The learning platform did not save your progress. Keep this page open, and tell your teacher.");
};

const alert = /** @type {HTMLElement} */ (document.querySelector("[role=alert]"));
const tell = (text) => {
  alert.hidden = text === "";
  alert.textContent = text;
};

// The lab keeps the places in its lessons here, as `NAME=PLACE;NAME=end`.
const PLACES = "recraft-lessons";
const placesOfLab = () =>
  new Map((localStorage.getItem(PLACES) ?? "").split(";").map((pair) => /** @type {[string, string]} */ (pair.split("=", 2))));

const note = (place, change) => {
  const before = reached[place];
  const next = { ...before, ...change, done: before.done || change.done === true, score: Math.max(before.score, change.score ?? 0) };
  if (write([next]) === write([before])) return;
  reached[place] = next;
  report();
};

const frame = document.querySelector("iframe");
let chosen = 0;
/** @type {string | undefined} The title of the scenario in the frame. The student can open another one there. */
let title;
const hear = (/** @type {CustomEvent<import("../../../../../assets/recraft-lab").Result>} */ { detail }) => {
  const named = links.findIndex((link) => link.dataset.name && link.dataset.name === detail.name);
  title ??= detail.title;
  const place = detail.name ? named : links[chosen].dataset.name || title !== detail.title ? -1 : chosen;
  if (place >= 0) note(place, { done: detail.completed, score: Math.round(100 * detail.score) });
};
// Each page in the frame has a new window, which must be found before the lab starts there.
setInterval(() => {
  const view = /** @type {any} */ (frame.contentWindow);
  if (view.isHeard) return;
  view.isHeard = true;
  view.addEventListener("recraft-result", hear);
}, 50);
addEventListener("storage", ({ storageArea }) => {
  // The lab keeps its run in the storage of the tab. That says nothing about the progress.
  if (storageArea !== localStorage) return;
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
  const kept = read(get("cmi.suspend_data") || (localStorage.getItem(copy) ?? ""));
  reached = reached.map((none, place) => kept[place] ?? none);
  // The lab asks nobody for a name that the platform knows.
  if (student) localStorage.setItem("recraft-student", `${student}\n${get("cmi.core.student_name")}`);
  // The platform's copy counts, because several students can use one browser. Without one, the browser's copy stays.
  if (get("cmi.suspend_data")) {
    const places = links.map((link, place) => [link.dataset.name, reached[place].done ? "end" : reached[place].place]);
    const known = places.filter(([name, place]) => name && place);
    localStorage.setItem(PLACES, known.map((pair) => pair.join("=")).join(";"));
  }
  let open = true;
  addEventListener("pagehide", () => {
    if (!open) return;
    open = false;
    report();
    api.LMSFinish("");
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
  // A new part after `#` alone would not load the lab again.
  frame.src = "about:blank";
  setTimeout(() => (frame.src = links[place].href));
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
