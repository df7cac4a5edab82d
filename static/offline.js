// Has the service worker (sw.js) keep this page for offline use, with all that it, its frames and its workers use. Some of
// that bypasses the service worker: requests from before it took control, and blocking ones.

/** A page names the app's module only on a release site. Its hash stands for the site's version. */
const module = document.querySelector("meta[name=faultline-module]")?.getAttribute("content") ?? "";
export const version = /-[0-9a-f]{16}/.exec(module)?.[0];

export const canKeep = self === top && Boolean(version) && "serviceWorker" in navigator;

/**
 * Resolves to whether all these files and pages are kept.
 * @param {string[]} addresses
 * @returns {Promise<boolean>}
 */
export async function keep(addresses) {
  const { active } = await navigator.serviceWorker.ready;
  const { port1, port2 } = new MessageChannel();
  active?.postMessage({ version, addresses }, [port2]);
  return new Promise((resolve) => (port1.onmessage = ({ data }) => resolve(data)));
}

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
  const { active } = await navigator.serviceWorker.ready;
  if (!document.querySelector("#unavailable")) active?.postMessage({ version, shown: location.href, title: document.title });
}

async function keepPage() {
  const channel = new BroadcastChannel("faultline-used");
  const figureLoaded = new Promise((resolve) => addEventListener("ready", resolve));
  channel.onmessage = ({ data }) => note(data);
  new PerformanceObserver((list) => note(filesOf(list.getEntries()))).observe({ type: "resource", buffered: true });
  // An updated service worker has heard nothing yet.
  navigator.serviceWorker.addEventListener("controllerchange", () => keep([...used]));
  await navigator.serviceWorker.register(new URL("sw.js", import.meta.url));

  // A copy that works must not give way to one whose figure has not loaded.
  const page = location.origin + location.pathname;
  if (document.querySelector("fault-line") && (await caches.match(page))) await figureLoaded;
  await keep([...filesOf(performance.getEntriesByType("resource")), ...images(), import.meta.url]);
  note([page]);

  // The app changes its address without an event, but every run has its own title.
  new MutationObserver(noteRun).observe(document.querySelector("title") ?? document.head, { childList: true });
  await noteRun();
}

// Storage may be blocked, and the page works without it.
if (canKeep) keepPage().catch(() => {});
