// Registers the service worker (assets/offline.js), and finds out when the site has a newer build than this page. The program makes the offer
// (src/features/update.rs).
const WORKER = "./offline.js";
/** The worker that has served this page. Without one, the page has come from the site. */
const SERVED_BY = navigator.serviceWorker.controller;

/**
 * Waits until a worker has reached this state, or has failed. Returns whether it has reached it.
 * @param {ServiceWorker} worker @param {"installed" | "activated"} state
 * @returns {Promise<boolean>}
 */
const reaches = (worker, state) =>
  new Promise((resolve) => {
    const check = () => {
      if (worker.state === state || worker.state === "activated") resolve(true);
      else if (worker.state === "redundant") resolve(false);
    };
    worker.addEventListener("statechange", check);
    check();
  });

/** The worker of a newer build, if the site has one. @returns {Promise<ServiceWorker | undefined>} */
const findNewerWorker = async () => {
  const registration = await navigator.serviceWorker.getRegistration();
  // Without a network, the build of an earlier visit can still be waiting.
  await registration?.update().catch(() => {});
  return registration?.installing ?? registration?.waiting ?? undefined;
};

/** Whether another tab has updated the lab. */
const isReplaced = () => navigator.serviceWorker.controller !== SERVED_BY;

const isOutdated = async () => {
  if (SERVED_BY?.scriptURL !== new URL(WORKER, document.baseURI).href) return false;
  if (isReplaced()) return true;
  const newer = await findNewerWorker();
  if (!newer) return false;
  // If the build cannot be stored, it is offered all the same. Otherwise, the visitor would never get it.
  await reaches(newer, "installed");
  return true;
};

/** Makes the next load of this page show the latest build. It fails if that needs a network, and there is none. */
const prepareUpdate = async () => {
  const newer = await findNewerWorker();
  if (newer && (await reaches(newer, "installed"))) {
    newer.postMessage("take over");
    if (await reaches(newer, "activated")) return;
  }
  if (isReplaced()) return;
  // The build cannot be stored, so it must come from the site. This fails if the site does not answer.
  const response = await fetch(WORKER, { cache: "no-store" });
  if (!response.ok) throw new Error(`${WORKER}: ${response.status}`);
  await (await navigator.serviceWorker.getRegistration())?.unregister();
};

let isOffered = false;

/** Offers an update if there is one. An installed app can stay open for weeks, so this looks again whenever the reader returns. */
const lookForUpdate = async () => {
  if (isOffered || document.hidden || !(await isOutdated())) return;
  isOffered = true;
  globalThis.recraftPrepareUpdate = prepareUpdate;
  dispatchEvent(new Event("recraft-outdated"));
};

/** Stores the lab for use without a network, and watches for newer builds. It fails if the browser allows no service worker. @param {string} language */
export const keepUpToDate = async (language) => {
  await navigator.serviceWorker.register(WORKER);
  document.addEventListener("visibilitychange", lookForUpdate);
  navigator.serviceWorker.addEventListener("controllerchange", lookForUpdate);
  await lookForUpdate();
  const { active, waiting, installing } = await navigator.serviceWorker.ready;
  for (const worker of [active, waiting, installing]) worker?.postMessage({ language });
};
