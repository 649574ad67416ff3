// The service worker of a lab that must not be stored, such as one on a port that other projects use later. It replaces the worker that an
// earlier lab has left at this URL, deletes that worker's files, and then unregisters itself.

/** @type {{ registration: ServiceWorkerRegistration, skipWaiting: () => Promise<void>, addEventListener: (type: string, listener: (event: { waitUntil: (work: Promise<void>) => void }) => void) => void }} */
const worker = /** @type {any} */ (globalThis);

const removeStoredLab = async () => {
  // assets/offline.js gives its caches these names.
  const ours = (await caches.keys()).filter((name) => name.startsWith(`recraft-lab ${worker.registration.scope} `));
  await Promise.all(ours.map((name) => caches.delete(name)));
  await worker.registration.unregister();
};

worker.addEventListener("install", () => worker.skipWaiting());
worker.addEventListener("activate", (event) => event.waitUntil(removeStoredLab()));
// Chromium takes the removal back if an open lab registers this script again. The lab then sends a message.
worker.addEventListener("message", (event) => event.waitUntil(removeStoredLab()));
