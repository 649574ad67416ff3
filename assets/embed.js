// The embedded page before its program has loaded. It shows a picture, and loads the program when the reader looks at the frame or clicks it.
// boot.js loads this script.
//
// All labs of the same build on a page share one compiled program. Each frame keeps it as a promise that other frames can find, and looks for
// theirs before it compiles its own. The browser allows this only between frames of the same origin.

export const embed = ({ t, options, words, compile, start, wasm, early }) => {
  const page = document.documentElement;
  const KEY = "recraft-lab " + wasm;
  const KEPT_MAX = 64;
  /** A lab starts when it has been in view for so many milliseconds. So it does not start while the reader scrolls past. */
  const LOOK_MS = 1000;
  const NARROW = 600;
  const one = (name, values) => (values.includes(options.get(name)) ? options.get(name) : values[0]);

  const size = one("size", ["fill", "small", "medium", "large"]);
  const theme = one("theme", ["auto", "light", "dark", "contrast"]);
  const starts = one("start", ["view", "press"]);
  const autoplay = one("autoplay", ["0", "1"]) === "1";
  page.dataset.size = size;
  if (theme !== "auto") page.dataset.theme = theme;
  // A scenario with captions is higher, also before it has started. The element says so if it has its text.
  const controls = options.get("controls");
  const isTold =
    ["scenario", "story", "lesson", "practice"].some((name) => options.has(name)) ||
    options.get("code") === "captions" ||
    /scenario=/.test(location.hash);
  if (isTold && (controls === null || /\b(all|few|caption)\b/.test(controls))) page.dataset.captions = "";

  // A lab that takes over from a film has its sizes, so that nothing moves. styles/embed.css uses them.
  const film = options.get("film")?.split("-").map(Number);
  if (film) {
    page.dataset.film = "";
    ["picture-width", "picture-height", "stage-height", "height"].forEach((name, place) =>
      page.style.setProperty(`--film-${name}`, `${film[place]}px`),
    );
  }
  // As in assets/element/film-picture.js, the picture is in the middle of the stage, and becomes smaller if it must.
  const fitPicture = ({ clientWidth, clientHeight }) => {
    const [width, height] = film;
    // A phone was turned, so the film's picture no longer suits the page.
    if (clientWidth > 0 && clientWidth < NARROW !== width < NARROW) delete page.dataset.film;
    const scale = Math.min(1, clientWidth / width, clientHeight / height);
    const left = Math.round((clientWidth - scale * width) / 2);
    const top = Math.round((clientHeight - scale * height) / 2);
    page.style.setProperty("--film-fit", `translate(${left}px, ${top}px) scale(${scale})`);
  };

  // The poster.
  const app = document.querySelector("#app");
  const poster = document.createElement("button");
  poster.className = "embed-poster";
  poster.type = "button";
  const sign = document.createElement("span");
  sign.className = "embed-sign";
  sign.textContent = t("Start the lab");
  sign.setAttribute("role", "status");
  const name = options.get("scenario") || options.get("story") || options.get("lesson") || options.get("preset") || "five";
  const picture = document.createElement("picture");
  const draw = () => {
    // There is no picture for a run that is in the link itself. The element of the npm package gives its own.
    const given = options.get("picture");
    const isOwnRun = /#(r|scenario|log)=/.test(location.hash) || options.has("code");
    if (!given && (isOwnRun || !document.body.dataset.posters?.split(" ").includes(name))) return;
    const address = (scheme) => given ?? `posters/${name}.${scheme}.svg`;
    const image = document.createElement("img");
    image.alt = "";
    image.addEventListener("error", () => picture.remove());
    const source = (media, scheme) => {
      const source = document.createElement("source");
      source.media = media;
      source.srcset = address(scheme);
      picture.append(source);
    };
    const chosen = page.dataset.theme;
    source("print", "light");
    if (!chosen) source("(prefers-color-scheme: dark)", "dark");
    image.src = address(chosen || "light");
    picture.append(image);
  };
  draw();
  // The reader can print the page before this lab was in view. Then this text is printed. On screen, the picture covers it.
  const printed = document.createElement("span");
  printed.className = "embed-printed";
  printed.textContent = t("This figure is interactive. Open this page in a browser to see it.");
  poster.append(printed, picture, sign);
  app.replaceChildren(poster);

  const allowed = options.get("allow-origin");
  const isOrigin = allowed === null || (URL.canParse(allowed) && new URL(allowed).origin === allowed);
  // The author wants to restrict access. So an invalid origin allows no page. The figure works all the same.
  const hosts = [parent, window.opener].filter((host) => isOrigin && host && host !== window);
  if (!isOrigin) console.error(`recraft-lab: allow-origin=${allowed} is not an origin. Write the scheme and the host, such as https://host.example`);
  const tell = (type, values) => hosts.forEach((host) => host.postMessage({ recraft: 1, type, ...values }, allowed ?? "*"));
  // The host's element shows its own button and message, in the language of this frame.
  tell("words", { start: t("Start the lab"), loading: t("Loading…"), problem: t("This figure cannot be shown.") });

  // A request of the host starts the program, and waits until it has loaded.
  const kept = [];
  const keep = (event) => {
    if (!hosts.includes(event.source) || !(event.data instanceof Object) || !("recraft" in event.data)) return;
    if (event.data.type === "theme") showTheme(event.data.theme);
    else load();
    if (kept.length < KEPT_MAX) kept.push(event);
  };
  addEventListener("message", keep);
  const showTheme = (theme) => {
    if (["light", "dark", "contrast"].includes(theme)) page.dataset.theme = theme;
    else delete page.dataset.theme;
  };

  // After a click, a deck of slides takes the keyboard back. A field needs it until the reader clicks elsewhere.
  const FIELDS = "input:not([type=checkbox], [type=radio], [type=range]), textarea, select, [contenteditable=true]";
  addEventListener("pointerup", () => setTimeout(() => document.activeElement?.matches(FIELDS) || tell("pressed")), { capture: true });

  // Hosts can give the frame the height of its content.
  let told = 0;
  const tellHeight = () => {
    const height = size === "fill" ? 0 : Math.ceil(app.getBoundingClientRect().height);
    if (height === told || height === 0) return;
    told = height;
    tell("height", { height });
  };
  new ResizeObserver(tellHeight).observe(app);

  const siblings = () => {
    const found = [];
    for (let place = 0; place < parent.length; place += 1) {
      try {
        if (parent[place] !== window && parent[place][KEY]) found.push(parent[place]);
      } catch {
        // This frame has another origin.
      }
    }
    return found;
  };

  // Another frame can be removed while it compiles. Then its program never arrives.
  const shared = (sibling) =>
    new Promise((resolve, reject) => {
      const watch = setInterval(() => sibling.closed && reject(new Error("the frame is gone")), 200);
      sibling[KEY].then(resolve, reject).finally(() => clearInterval(watch));
    });

  let loading;
  const load = (plays) => {
    loading ??= begin();
    // Like the reader's own press: a run with captions stops at the next one.
    if (plays)
      loading.then(
        (ready) => ready && page.querySelector("#outline[data-playing='false']") && /** @type {HTMLElement} */ (page.querySelector("#play"))?.click(),
      );
  };
  const ask = (message) => window.postMessage({ recraft: 1, ...message }, "*");

  const begin = async () => {
    sign.textContent = t("Loading…");
    try {
      const found = siblings()[0];
      window[KEY] = found ? shared(found).catch(compile) : compile();
      await start(window[KEY], words());
    } catch (error) {
      delete window[KEY];
      sign.textContent = t("The lab could not start: {error}. Reload the page. If that does not help, try a newer browser.", {
        error: error?.message ?? error,
      });
      tell("failed");
      // The film covers this text.
      if (film) tell("error", { error: { code: "frame", message: sign.textContent }, shown: false });
      return false;
    }
    if (film) new ResizeObserver(([{ target }]) => fitPicture(target)).observe(document.querySelector(".stage-area"));
    removeEventListener("message", keep);
    for (const event of kept.splice(0)) dispatchEvent(event);
    return true;
  };

  poster.addEventListener("click", () => load(true));

  // The page of the npm package has no address on the web. So links to the whole lab open this page again, and name the window after the options.
  const openAgain = (event) => {
    const link = event.target instanceof Element && event.target.closest("a[target]");
    if (!link) return;
    event.preventDefault();
    const { search, hash } = new URL(/** @type {HTMLAnchorElement} */ (link).href);
    window.open(location.href.split("#")[0] + hash, search);
  };
  if (location.protocol === "blob:") addEventListener("click", openAgain);

  // Plays while the lab is in view, unless the reader has paused it.
  let plays = !matchMedia("(prefers-reduced-motion: reduce)").matches;
  let wasSeen = false;
  const playWhile = (seen) => {
    // A lab that has loaded out of view is paused, but not by its reader.
    if (wasSeen && !seen) plays = /** @type {HTMLElement} */ (document.querySelector("#outline"))?.dataset.playing === "true";
    wasSeen = seen;
    tell("autoplay", { isWaiting: plays && !seen });
    if (plays) ask({ type: seen ? "play" : "pause" });
  };
  let looking;
  // The program loads as soon as the mouse is over the lab. A finger on it can also mean that the reader scrolls.
  if (starts === "view") poster.addEventListener("pointermove", ({ pointerType }) => pointerType === "mouse" && load());
  const watcher = new IntersectionObserver(
    (entries) => {
      const seen = entries.some((entry) => entry.isIntersecting);
      clearTimeout(looking);
      if (!loading && seen && autoplay) load();
      else if (!loading && seen && starts === "view") looking = setTimeout(load, LOOK_MS);
      if (autoplay && loading) loading.then((ready) => ready && playWhile(seen));
      if (!autoplay && loading) watcher.disconnect();
    },
    { threshold: 0.2 },
  );
  watcher.observe(page);
  // boot.js has kept the requests that came while this script was loading.
  for (const event of early) keep(event);
};
