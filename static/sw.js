// Caches the files that the app has used, so that they work offline. Online, the newest page is always fetched. Frames never
// register this (boot.js).
"use strict";

const scope = registration.scope;
const begins = `faultline ${scope} `;
const own = `${begins}used`;
/** The content hash in a file's name, if it has one: such a file is the same in every version. */
const hashOf = (address) => /-[0-9a-f]{16}/.exec(address.slice(scope.length))?.[0];
/** Pages are not files of the app. */
const isFile = (address) => address.startsWith(scope) && !new URL(address).pathname.endsWith("/");
/** So long a page may take to begin to come before the kept one is shown, in milliseconds. */
const patience = 4000;

addEventListener("install", (event) => event.waitUntil(skipWaiting()));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));

// A page reports the files that it has used, because some bypass this worker: those from before it took control, and blocking
// requests. Its first report also names its module.
addEventListener("message", (event) => {
  const { files, module } = event.data;
  const used = files.filter(isFile);
  event.waitUntil(Promise.allSettled(used.map(keep)).then(() => module && keepIndex(module, used, event.source.url)).catch(() => {}));
});

/** The responses that are being written to the cache, by their addresses. */
const writing = new Map();

/** Caches a file that a page has fetched, from the HTTP cache if that has it. */
async function keep(address) {
  await writing.get(address);
  const cache = await caches.open(own);
  if (await cache.match(address, { ignoreVary: true })) return;
  const earlier = hashOf(address) && (await caches.match(address, { ignoreVary: true }));
  const response = earlier || (await fetch(address, { cache: "force-cache" }));
  if (response.ok) await cache.put(address, response);
}

/** Caches the index that names this module, after the files that it starts with: offline, versions must not mix. */
async function keepIndex(module, used, visited) {
  const fitting = async (mode) => {
    const response = await fetch(scope, { cache: mode });
    return response.ok && !response.redirected && (await response.clone().text()).includes(hashOf(module)) && response;
  };
  const index = (await fitting("force-cache")) || (await fitting("no-cache"));
  if (!index) return;
  const html = await index.clone().text();
  const cache = await caches.open(own);

  // Offline, the index stands in for a scenario's page, which has other style sheets.
  const linked = visited.startsWith(`${scope}s/`) ? html : html.replace(/<template[^]*<\/template>/, "");
  const needed = [module, ...Array.from(linked.matchAll(/(?:href|src)="\.\/([^"]+\.(?:css|js))"/g), ([, file]) => scope + file)];
  await Promise.all(needed.map(keep));
  if ((await Promise.all(needed.map((file) => cache.match(file, { ignoreVary: true })))).includes(undefined)) return;

  const before = await (await cache.match(scope))?.text();
  await cache.put(scope, index);
  if (before && before !== html) await remove(cache, (address) => isFile(address) && !hashOf(address) && !used.includes(address));
}

async function remove(cache, isObsolete) {
  const obsolete = (await cache.keys()).filter(({ url }) => isObsolete(url));
  await Promise.all(obsolete.map((request) => cache.delete(request, { ignoreVary: true })));
}

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(scope)) return;
  if (request.mode === "navigate") {
    event.respondWith(page(request));
    event.waitUntil(forget(event.resultingClientId));
  } else if (isFile(request.url)) event.respondWith(file(event));
});

/** A file from the cache, else from the network; one that versions may differ in, the other way round. */
async function file(event) {
  const { url, cache } = event.request;
  const download = async () => {
    const response = await fetch(url, { cache });
    if (!response.ok) return response;
    const copy = response.clone();
    // Storage may be full.
    const written = caches.open(own).then((kept) => kept.put(url, copy)).catch(() => {});
    writing.set(url, written);
    event.waitUntil(written.then(() => writing.delete(url)));
    return response;
  };
  if (hashOf(url)) return (await caches.match(url, { ignoreVary: true })) ?? download();
  return download().catch(async () => (await caches.match(url, { cacheName: own, ignoreVary: true })) ?? Response.error());
}

/** A page from the network; where there is none, what stands for it here. */
async function page(request) {
  const instead = await stands(new URL(request.url));
  if (!instead) return fetch(request);
  const late = new Promise((resolve) => setTimeout(resolve, patience, instead));
  return Promise.race([fetch(request).catch(() => instead), late]);
}

/** The kept page; for a scenario's own page, that with its link; nothing for any other address. */
async function stands({ origin, pathname, hash }) {
  const place = /^(?:s\/([\w-]+)\/(zh\/)?)?(?:index\.html)?$/.exec((origin + pathname).slice(scope.length));
  const index = place && (await caches.match(scope, { cacheName: own }));
  if (!index) return undefined;
  const [, scenario, chinese] = place;
  return scenario ? Response.redirect(scope + (hash || `#1/${scenario}?lang=${chinese ? "zh" : "en"}`)) : index;
}

/** Deletes the files of earlier versions, once no page is open that may still want one. */
async function forget(coming) {
  // Until the new page has reported, the index is the previous one, and the new page's files would look obsolete.
  const cache = await caches.open(own);
  const earlier = new Set((await cache.keys()).map(({ url }) => url));
  // The new page may take long to come. This resolves when it has.
  await clients.get(coming);
  // By then the page is gone in whose place the new one came.
  await new Promise((resolve) => setTimeout(resolve, 2000));
  const open = await clients.matchAll({ type: "window", includeUncontrolled: true });
  const html = await (await cache.match(scope))?.text();
  if (!html || open.some(({ id }) => id !== coming)) return;
  await remove(cache, (address) => earlier.has(address) && hashOf(address) && !html.includes(hashOf(address)));
  const names = await caches.keys();
  await Promise.all(names.filter((name) => name.startsWith(begins) && name !== own).map((name) => caches.delete(name)));
}
