// Loads the program and starts it. The build writes the script tag, with the names of the program's files (pattern_script in Trunk.toml). So
// the page needs no inline script, and its policy can forbid them.
const { js, wasm } = /** @type {HTMLScriptElement} */ (document.querySelector("script[data-wasm]")).dataset;
const address = (file) => new URL(file, document.baseURI).href;
// Some hosts answer embed.html?… with the address /embed, and drop the options. The name of the frame has them too, if the element has made it, and
// its own page knows which address it has asked for. The npm package makes the page a blob, whose address cannot have options at all.
const isNamed = window.name.startsWith("?") && (parent !== window || location.protocol === "blob:");
const asked =
  location.search || (isNamed ? window.name : new URL(/** @type {HTMLIFrameElement} */ (window.frameElement)?.src || location.href).search);
const options = new URLSearchParams(asked);
const embedded = /\/embed(\.html)?$/.test(location.pathname) || (options.get("embed") ?? "0") !== "0";
if (asked !== location.search && location.protocol !== "blob:") history.replaceState(null, "", asked + location.hash);

// The frame counts as loaded before the scripts below have arrived. The messages that the host sends until then are kept.
const early = [];
const keep = (event) => early.length < 64 && early.push(event);
if (embedded) addEventListener("message", keep);

const fetched = async (file) => {
  const response = await fetch(address(file)).catch(() => null);
  if (!response?.ok) throw new Error(`${address(file)} cannot be loaded`);
  return response;
};
const compileFile = async (file) => {
  try {
    return await WebAssembly.compileStreaming(fetched(file));
  } catch (error) {
    // A host that serves the file with another type than application/wasm.
    if (!(error instanceof TypeError)) throw error;
    return WebAssembly.compile(await (await fetched(file)).arrayBuffer());
  }
};
const compile = () => {
  performance.mark("recraft-compile");
  return compileFile(wasm);
};

// The programs that only some readers need have no hash in their names. So their URLs get the name of the page's program, which keeps out the files
// of another build: in the browser's cache, and in the service worker. The single file has them as data.
const ofThisBuild = (url) => (url.startsWith("data:") ? url : `${url}?${wasm.split("/").pop()}`);
const scriptOfOther = (name) => ofThisBuild(import.meta.resolve(address(`./${name}.js`)));
// After a failure, the next worker tries again.
/** @type {Map<string, Promise<WebAssembly.Module | void>>} */
const others = new Map();
const compileOther = (name) => {
  const forget = () => void others.delete(name);
  if (!others.has(name)) others.set(name, compileFile(ofThisBuild(`./${name}_bg.wasm`)).catch(forget));
  return others.get(name);
};

// Starts one of these programs on the page's own thread. A browser remembers a failed import, so the module comes first.
const startHere = async (name) => {
  const module = await compileOther(name);
  if (!module) throw new Error("no program");
  const program = await import(address(`./${name}.js`));
  await program.default({ module_or_path: module });
  return program;
};

// What runs in a worker. The page sends the compiled module, so nothing is compiled twice.
const WORKER = `addEventListener("message", async ({ data: [script, module] }) => {
  try {
    if (!module) throw new Error("no program");
    const program = await import(script);
    await program.default({ module_or_path: module });
  } catch (error) {
    // The page expects bytes. A string tells it that the program did not start.
    postMessage(String(error));
  }
}, { once: true });`;

// Starts the program when `compiled` (a module) and `ready` are there.
const start = async (compiled, ready) => {
  const [program, module] = await Promise.all([import(address(js)), compiled, ready]);
  // The program calls this to get a worker. Its script is a blob, because a page from the disk or in a sandbox may not start one from a file.
  const script = URL.createObjectURL(new Blob([WORKER], { type: "text/javascript" }));
  globalThis.recraftWorker = (name) => {
    const worker = new Worker(script);
    if (name) compileOther(name).then((program) => worker.postMessage([scriptOfOther(name), program]));
    else worker.postMessage([import.meta.resolve(address(js)), module]);
    return worker;
  };
  // The program calls this to read a log on a page that allows no workers.
  globalThis.recraftReadLog = async (request, words) => (await startHere("log_reader")).answer(request, words);
  // The program calls this when a lecture opens.
  globalThis.recraftMarkdown = async () => (await startHere("markdown")).parse;
  // The program calls this for the files of a class. A browser shows what was dropped only during the event.
  globalThis.recraftHandIns = async ({ dataTransfer, target }) => {
    const things = dataTransfer ? [...dataTransfer.items].map((item) => item.webkitGetAsEntry() ?? item.getAsFile()) : [...target.files];
    const unpacker = { wasm: address("./unpacker_bg.wasm"), script: scriptOfOther("unpacker") };
    return (await import(address("./hand-ins.js"))).unpack(things.filter(Boolean), unpacker, !dataTransfer && "table" in target.dataset);
  };
  await program.default({ module_or_path: module });
  // The program creates the page in the next task. Then it can receive messages.
  await new Promise((done) => setTimeout(done));
};

// The program is large. It is fetched after the first text is visible, so that it does not delay that text.
const firstPaint = () =>
  new Promise((done) => {
    new PerformanceObserver(done).observe({ type: "paint", buffered: true });
    // A hidden page is never painted.
    setTimeout(done, document.hidden ? 0 : 1000);
  });

// Fails where the browser allows no service worker. In a sandboxed frame, even to look for it is an error.
const keepForLater = async (language) => {
  if (!navigator.serviceWorker || !location.protocol.startsWith("http")) return;
  const { keepUpToDate } = await import(address("./updates.js"));
  await keepUpToDate(language);
};

const show = (text, where) => {
  const place = document.querySelector(".placeholder-" + where);
  // The same text again would be painted again.
  if (place && place.textContent !== text) place.textContent = text;
};
/** @param {string} key */
const recall = (key) => {
  try {
    return localStorage.getItem(key);
  } catch {
    // The browser does not allow storage.
    return null;
  }
};
// The program decides what the page begins with (src/app/start.rs). This only chooses what stands there until then.
const wishes = [...options.keys()].filter((name) => !/^(lang|theme|utm_.*|.*clid)$/.test(name));
const asksOnlyFor = (...names) => !embedded && location.hash === "" && wishes.every((name) => names.includes(name));
const asksForNothing = asksOnlyFor();
const isFirstScreen = asksForNothing && recall("recraft-sandbox") === null;
document.querySelector(isFirstScreen ? ".placeholder[hidden]" : ".placeholder.first")?.remove();
document.querySelector(".placeholder")?.removeAttribute("hidden");
const posterName = () => {
  if (isFirstScreen) return innerWidth < innerHeight ? "first-tall" : "first-wide";
  if (asksForNothing) return "five";
  return options.get("scenario") ?? options.get("story");
};
const scheme = () => {
  const { theme } = document.documentElement.dataset;
  return theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches) ? "dark" : "light";
};
// The first moment of the run, until the program has started: of a linked scenario, or of the cluster with which the lab begins. The build names
// the pictures that there are.
const showFirstMoment = () => {
  const theme = options.get("theme") ?? recall("recraft-theme");
  if (theme) document.documentElement.dataset.theme = theme;
  const name = posterName();
  const stage = document.querySelector(".placeholder-stage");
  if (!stage || !document.body.dataset.posters?.split(" ").includes(name)) return undefined;
  const picture = new Image();
  picture.alt = "";
  picture.src = `posters/${name}.${scheme()}.svg`;
  stage.append(picture);
  return new Promise((done) => {
    picture.addEventListener("load", () => requestAnimationFrame(() => setTimeout(done)));
    // A hidden page is never painted.
    setTimeout(done, document.hidden ? 0 : 1000);
  });
};
// Whether the reader has pressed Start, and neither the film nor the program has taken this press yet.
let isStartPending = false;
/**
 * The files of a film. Films move while the program loads. A page that the service worker has stored starts too soon for them.
 * @param {string} name @param {string} language
 */
const filesOfFilm = (name, language) => {
  if (window.origin !== "null" && navigator.serviceWorker?.controller) return [];
  return (document.body.dataset.films ?? "").split(" ").filter((file) => file.startsWith(`${name}.${language}.`));
};
// The cluster of the first screen. The program goes on from the moment that the visitor has reached (src/features/first_screen/mod.rs).
const playFirstScreen = (language) => {
  if (!isFirstScreen || filesOfFilm(posterName(), language).length === 0 || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  const film = new Image();
  film.alt = "";
  film.src = `films/${posterName()}.${language}.${scheme()}.svg`;
  film.addEventListener("load", () => {
    const stage = document.querySelector(".placeholder-stage");
    stage?.replaceChildren(film);
    if (stage) document.documentElement.dataset.filmBegan = String(performance.now());
  });
};
/** @typedef {import("./story-film.js").StoryFilm} StoryFilm */
const FIRST_CHAPTER = "chapter-1";
// The name of the history entries that this script makes. At an entry with an unknown name, the program opens its URL (src/page/browser_tab.rs).
const EARLY_ENTRY = "before-the-program";
const hasBegunCourse = /=[^0]/.test(recall("recraft-lessons") ?? "");
// The story whose first captions the reader can go through until the program is there, if there is one.
const storyOfFilm = () => {
  // After a reload, the program restores what the reader was doing.
  if (history.state !== null && history.state !== EARLY_ENTRY) return undefined;
  // Films have no colours for high contrast.
  if (document.documentElement.dataset.theme === "contrast") return undefined;
  if (matchMedia("(prefers-contrast: more), (forced-colors: active)").matches) return undefined;
  // In a frame, the history belongs to the page around it, such as a learning platform.
  if (isFirstScreen) return hasBegunCourse || parent !== window ? undefined : FIRST_CHAPTER;
  return asksOnlyFor("scenario", "story", "step") ? posterName() : undefined;
};
/** @param {string} language @returns {Promise<StoryFilm | undefined>} */
const loadStoryFilm = async (language) => {
  const story = storyOfFilm();
  const files = story ? filesOfFilm(story, language) : [];
  if (files.length === 0) return undefined;
  // On a fast connection, the film of a link would only flash.
  if (!isFirstScreen) await new Promise((done) => setTimeout(done, 300));
  const { StoryFilm } = await import(address("./story-film.js"));
  return StoryFilm.load(files, { t, usesLetters: recall("recraft-keys-off") === null, coversFirstScreen: isFirstScreen });
};
/** The film of the story, if it has arrived before the program. @type {StoryFilm | undefined} */
let storyFilm;
// The button that leads into the course.
const startButton = document.createElement("button");
startButton.className = "first-button";
const labelStartButton = () => {
  if (isStartPending) startButton.textContent = t("Starting…");
  else startButton.textContent = hasBegunCourse ? t("Continue") : t("Start");
};
const pressStart = () => {
  isStartPending = !storyFilm || storyFilm.isFrozen;
  labelStartButton();
  if (isStartPending) return;
  history.replaceState(EARLY_ENTRY, "");
  history.pushState(EARLY_ENTRY, "", `?${new URLSearchParams([["scenario", FIRST_CHAPTER], ...options])}`);
  storyFilm.enter();
};
startButton.addEventListener("click", pressStart);
/**
 * Offers the film until the program has loaded. The program can start when this ends.
 * @param {Promise<StoryFilm | undefined>} film @param {Promise<unknown>} program
 */
const playStory = async (film, program) => {
  storyFilm = await Promise.race([film, program.then(() => undefined)]);
  if (!storyFilm) return;
  if (isStartPending) pressStart();
  else storyFilm.followUrl();
  await program;
  await storyFilm.freeze();
};
/** @type {(text: string, values?: Record<string, unknown>) => string} */
let t = (text, values) => text.replace("{error}", () => String(values?.error));
try {
  const language = await import(address("./words.js"));
  t = language.t;
  if (embedded) {
    const { embed } = await import(address("./embed.js"));
    removeEventListener("message", keep);
    embed({ ...language, options, compile, start, wasm, early });
  } else {
    document.title = t("Raft simulator – ReCraft Lab");
    show(t("Watch, control, break and understand Raft and ReCraft: a whole cluster runs the real protocol in your browser."), "lead");
    show(t("Raft: five computers,"), "title");
    show(t("one apple."), "apple");
    show(t("They keep the same data, even when two of them crash. Could you be one of them?"), "words");
    show(t("Loading…"), "text");
    labelStartButton();
    document.querySelector(".first-ways")?.append(startButton);
    // The program must not delay the picture, either.
    const firstMoment = showFirstMoment();
    playFirstScreen(language.code());
    await Promise.all([firstMoment, firstPaint()]);
    // Without its film, a story waits for the program.
    const film = loadStoryFilm(language.code()).catch(() => undefined);
    const compiled = compile();
    const loaded = Promise.all([compiled, import(address(js)), language.words()]);
    await start(compiled, Promise.all([loaded, playStory(film, loaded)]));
    await storyFilm?.handOver();
    if (isStartPending) document.getElementById("start")?.click();
    // What is needed without a network is fetched when the reader no longer waits for anything.
    setTimeout(() => keepForLater(language.code()).catch(() => {}), 3000);
  }
} catch (error) {
  const why = t("The lab could not start: {error}. Reload the page. If that does not help, try a newer browser.", { error: error?.message ?? error });
  show(why, "text");
  storyFilm?.fail(why);
  throw error;
}
