// The service worker of the lab: it keeps the page for use without a network. The build (xtask/src/offline.rs) puts two constants before this text:
// FILES, a list of paths with their hashes, and VERSION, which is a hash of this list.
//
// Each build has its own cache, and a stored page never gets files of two builds. The browser installs the worker of a newer build beside the old
// one. It takes over when no page of the old build is open, or when the reader accepts the offer of assets/updates.js. Other tabs may then still run
// the old build, so each cache notes the tabs that it has served, and stays until they are closed. Workbox would replace their files.

const OURS = `recraft-lab ${registration.scope} `;
const CACHE = OURS + VERSION;
const place = (path) => new URL(path, registration.scope).href;
/** The stored file for each URL. Many hosts also serve a page without its `.html`. */
const KEPT = new Map([[place(""), place("index.html")]]);
for (const [path] of FILES) {
  KEPT.set(place(path), place(path));
  KEPT.set(place(path.replace(/\.html$/, "")), place(path));
}
/** The program and the texts have their hash in their names, so these names mean the same in all builds. */
const NAMED_BY_HASH = /\/(recraft-lab|words\/[\w-]+)-\w+\.(js|wasm|txt)$/;
/** A cache has an empty entry for each of its tabs: this URL, followed by the id of the tab. */
const TAB = place("tab/");
/** The name of the page's program, which contains its hash. */
const [PROGRAM] = FILES.find(([path]) => /^recraft-lab-.*\.wasm$/.test(path));

/** Whether a host may edit this file, for example to add a script. @param {string} path */
const isEditable = (path) => path.endsWith(".html");

/**
 * Stores a file. While a site is being updated, the file can be of another build, and then this fails. The hash shows that. An edited page has
 * another hash, but still names the program of its build.
 * @param {Cache} cache @param {[path: string, hash: string]} file
 */
const keep = async (cache, [path, hash]) => {
  const response = await fetch(place(path), { cache: "no-cache", integrity: isEditable(path) ? "" : hash });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  if (isEditable(path) && !(await response.clone().text()).includes(PROGRAM)) throw new Error(`${path} belongs to another build`);
  // Browsers do not accept a redirected response for a page, so this makes a new one.
  await cache.put(place(path), new Response(response.body, { headers: response.headers }));
};

/** The language of a file. All readers need the files that are no translation, so these count as English. @param {string} path */
const languageOf = (path) => /(?:^|\/)words\/([\w-]+?)(?:-lessons)?-\w+\.txt$/.exec(path)?.[1] ?? "en";

/** Stores those files of English and of these languages that the cache lacks. @param {string[]} languages */
const keepMissing = async (languages) => {
  const cache = await caches.open(CACHE);
  const files = FILES.filter(([path]) => ["en", ...languages].includes(languageOf(path)));
  const keepIfMissing = async (file) => {
    if (!(await cache.match(place(file[0])))) await keep(cache, file);
  };
  await Promise.all(files.map(keepIfMissing));
};

const cachesOfAllBuilds = async () => (await caches.keys()).filter((name) => name.startsWith(OURS));

/** The languages that earlier builds have stored. */
const keptLanguages = async () => {
  const requests = await Promise.all((await cachesOfAllBuilds()).map(async (name) => (await caches.open(name)).keys()));
  return requests.flat().map(({ url }) => languageOf(url));
};

/** Stores the pages again. An edit does not change this script, so nothing else would bring it to a returning visitor. */
const renewPages = async () => {
  const cache = await caches.open(CACHE);
  await Promise.all(FILES.filter(([path]) => isEditable(path)).map((file) => keep(cache, file)));
};

/** Deletes the entries of closed tabs, and the caches of other builds that have no tab left. */
const forgetClosedTabs = async () => {
  for (const name of await cachesOfAllBuilds()) {
    const cache = await caches.open(name);
    let hasOpenTab = false;
    for (const { url } of await cache.keys()) {
      if (!url.startsWith(TAB)) continue;
      if (await clients.get(url.slice(TAB.length))) hasOpenTab = true;
      else await cache.delete(url);
    }
    if (name !== CACHE && !hasOpenTab) await caches.delete(name);
  }
};

/**
 * The name of the cache with the build that has sent a request. A Web Worker is no tab, so it names its page's program after the `?`.
 * @param {FetchEvent} event
 */
const cacheOf = async ({ request, clientId }) => {
  if (request.mode === "navigate") return CACHE;
  const others = (await cachesOfAllBuilds()).filter((name) => name !== CACHE);
  const program = new URL(request.url).search.slice(1);
  for (const cacheName of others) {
    if (await caches.match(TAB + clientId, { cacheName })) return cacheName;
    if (program !== PROGRAM && (await caches.match(registration.scope + program, { cacheName }))) return cacheName;
  }
  return CACHE;
};

/** @param {string} id */
const noteTab = async (id) => (await caches.open(CACHE)).put(TAB + id, new Response());

addEventListener("install", (event) => event.waitUntil(keptLanguages().then(keepMissing)));

addEventListener("message", (event) => {
  if (event.data === "take over") {
    event.waitUntil(skipWaiting());
    return;
  }
  // Each visit names its language, so readers fetch only the translations that they use.
  const tasks = [keepMissing([event.data?.language])];
  const isLatestBuild = !registration.installing && !registration.waiting;
  if (isLatestBuild) tasks.push(renewPages(), forgetClosedTabs());
  // After a failure, the next visit tries again.
  event.waitUntil(Promise.allSettled(tasks));
});

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(registration.scope)) return;
  // The part after ? tells the page what to show. The file is the same.
  const { origin, pathname } = new URL(request.url);
  const url = origin + pathname;
  /** @param {Response | undefined} stored */
  const orFromNetwork = (stored) => stored ?? fetch(request);
  if (NAMED_BY_HASH.test(pathname)) {
    event.respondWith(caches.match(url).then(orFromNetwork));
  } else if (KEPT.has(url)) {
    if (request.mode === "navigate") event.waitUntil(noteTab(event.resultingClientId));
    const stored = cacheOf(event).then((cacheName) => caches.match(KEPT.get(url), { cacheName }));
    event.respondWith(stored.then(orFromNetwork));
  }
});
