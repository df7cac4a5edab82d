// Has the service worker (sw.js) keep this page for offline use, with all that it, its frames and its workers use. Some of
// that bypasses the service worker: requests from before it took control.

/** Only a release site has one. */
export const version = document.querySelector("meta[name=faultline-version]")?.getAttribute("content");

export const canKeep = self === top && Boolean(version) && "serviceWorker" in navigator;

/** @type {Promise<ServiceWorkerRegistration> | undefined} */
let registered;

/** `serviceWorker.ready` never resolves on a front page whose slash the host has stripped: that was loaded outside the scope. */
async function activeWorker() {
  registered ??= navigator.serviceWorker.register(new URL("sw.js", import.meta.url));
  const registration = await registered;
  while (!registration.active) {
    await new Promise((resolve) => (registration.installing ?? registration.waiting)?.addEventListener("statechange", resolve, { once: true }));
  }
  return registration.active;
}

/**
 * False where the browser or an extension blocks service workers.
 * @param {object} message
 * @returns {Promise<boolean>}
 */
async function ask(message) {
  const worker = await activeWorker().catch(() => undefined);
  if (!worker) return false;

  const { port1, port2 } = new MessageChannel();
  worker.postMessage({ version, ...message }, [port2]);
  return new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
}

/**
 * Resolves to whether all these files and pages are kept, except any that the site does not have.
 * @param {string[]} addresses
 */
export const keep = (addresses) => ask({ addresses });

/** @type {Set<string>} */
const used = new Set();

/** @param {string[]} addresses */
function note(addresses) {
  const fresh = addresses.filter((address) => !used.has(address));
  for (const address of fresh) used.add(address);
  if (fresh.length > 0) keep(fresh);
}

/** Also those that are out of view, or for a screen of another width. */
function images() {
  const sources = [...document.querySelectorAll("img, picture > source")].map((it) => it.getAttribute("src") ?? it.getAttribute("srcset"));
  return sources.map((source) => new URL(source ?? "", location.href).href);
}

/**
 * Another page that this one has only fetched has not loaded its own files.
 * @param {PerformanceEntryList} entries
 */
const filesOf = (entries) => entries.map(({ name }) => name).filter((name) => !new URL(name).pathname.endsWith("/"));

/** Tells the service worker that this version has shown the run in the address, unless some of its code is missing. */
async function noteRun() {
  const worker = await activeWorker();
  if (!document.querySelector("#unavailable")) worker.postMessage({ version, shown: location.href, title: document.title });
}

async function keepPage() {
  const channel = new BroadcastChannel("faultline-used");
  const figureLoaded = new Promise((resolve) => addEventListener("ready", resolve));
  channel.onmessage = ({ data }) => note(data);
  new PerformanceObserver((list) => note(filesOf(list.getEntries()))).observe({ type: "resource", buffered: true });
  // An updated service worker has heard nothing yet.
  navigator.serviceWorker.addEventListener("controllerchange", () => keep([...used]));
  await activeWorker();

  // A copy that works must not give way to one whose figure has not loaded.
  const page = location.origin + location.pathname;
  if (document.querySelector("fault-line") && (await caches.match(page))) await figureLoaded;
  const files = [...filesOf(performance.getEntriesByType("resource")), ...images(), import.meta.url];
  if (!(await keep(files))) return;
  note([page]);

  // The app changes its address without an event, but every run has its own title.
  new MutationObserver(noteRun).observe(document.querySelector("title") ?? document.head, { childList: true });
  await noteRun();
}

/**
 * While the site cannot be reached, a button of a static page says if the page behind it is not saved.
 * @param {boolean} isOffline
 */
async function markUnsaved(isOffline) {
  const words = document.documentElement.lang.startsWith("zh") ? "（未离线保存）" : " (not saved)";
  for (const link of document.querySelectorAll("main.chapter a:is(.button, .stop)")) {
    if (!(link instanceof HTMLAnchorElement) || link.origin !== location.origin || !link.pathname.endsWith("/")) continue;
    const isUnsaved = isOffline && !(await caches.match(link.origin + link.pathname, { ignoreVary: true }));
    if (isUnsaved) link.dataset.unsaved = words;
    else delete link.dataset.unsaved;
  }
}

if (canKeep) {
  // Storage may be blocked, and the page works without it.
  keepPage().catch(() => {});
  ask({ asksIfOffline: true }).then(markUnsaved).catch(() => {});
  for (const type of ["online", "offline"]) addEventListener(type, () => markUnsaved(!navigator.onLine).catch(() => {}));
}
