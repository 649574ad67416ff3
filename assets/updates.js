// Registers the service worker (assets/offline.js), and finds out when the site has a newer build than this page. The program makes the offer
// (src/features/update.rs).
const WORKER = "./offline.js";
/** The worker that has served this page. Without one, the page has come from the site. */
const SERVED_BY = navigator.serviceWorker.controller;
/** The worker with the build of this page. @type {ServiceWorker | undefined} */
let ownWorker;
let isOffered = false;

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

/** Asks the site for its worker, and returns the latest one that the browser has. @returns {Promise<ServiceWorker | undefined>} */
const findLatestWorker = async () => {
  const registration = await navigator.serviceWorker.getRegistration();
  // Without a network, the build of an earlier visit can still be waiting.
  await registration?.update().catch(() => {});
  return registration?.installing ?? registration?.waiting ?? registration?.active;
};

/** Whether another tab has updated the lab. */
const isReplaced = () => navigator.serviceWorker.controller !== SERVED_BY;

const isOutdated = async () => {
  if (isReplaced()) return true;
  const latest = await findLatestWorker();
  if (!latest || latest === ownWorker) return false;
  // If the build cannot be stored, it is offered all the same: accepting tries again, and reports a failure.
  await reaches(latest, "installed");
  return true;
};

/** Makes the next load of this page show the latest build. It fails if that build cannot be stored, and then the stored lab stays as it is. */
const prepareUpdate = async () => {
  const latest = await findLatestWorker();
  if (latest && latest !== ownWorker && (await reaches(latest, "installed"))) {
    latest.postMessage("take over");
    if (await reaches(latest, "activated")) return;
  }
  if (!isReplaced()) throw new Error("the latest build cannot be stored");
};

/** Offers an update if there is one. An installed app can stay open for weeks, so this looks again whenever the reader returns. */
const lookForUpdate = async () => {
  if (isOffered || document.hidden || !(await isOutdated())) return;
  isOffered = true;
  globalThis.recraftPrepareUpdate = prepareUpdate;
  dispatchEvent(new Event("recraft-outdated"));
};

const watchForUpdates = () => {
  document.addEventListener("visibilitychange", lookForUpdate);
  navigator.serviceWorker.addEventListener("controllerchange", lookForUpdate);
};

/** Stores the lab for use without a network, and watches for newer builds. It fails if the browser allows no service worker. @param {string} language */
export const keepUpToDate = async (language) => {
  const registration = await navigator.serviceWorker.register(WORKER);
  if (SERVED_BY?.scriptURL === new URL(WORKER, document.baseURI).href) {
    ownWorker = SERVED_BY;
    watchForUpdates();
    await lookForUpdate();
  } else if (!SERVED_BY) {
    // This page has come from the site, so it is the latest build.
    ownWorker = registration.installing ?? (await findLatestWorker());
    if (ownWorker && (await reaches(ownWorker, "installed"))) watchForUpdates();
  }
  const { active, waiting, installing } = await navigator.serviceWorker.ready;
  for (const worker of [active, waiting, installing]) worker?.postMessage({ language });
};
