// Keeps the pages that were opened or saved, so that they work offline. Online, the newest page is always fetched.
//
// Each version of the site has its own cache, which takes only what the host has served while it had that version. A page gets its
// files from no other cache, so versions never mix. A cache is deleted once later ones have all its pages and runs.
// static/offline.js says what to keep.
"use strict";

const scope = registration.scope;
const begins = `faultline ${scope} `;
/** A file with a content hash in its name is the same in every version. */
const isHashed = (address) => /-[0-9a-f]{16}/.test(address.slice(scope.length));
const isPage = (address) => address.endsWith("/");
/** An address as it is kept. No file or page depends on its query, and a host may strip a folder's slash. */
const plain = (address) => address.replace(/[?#].*/, "").replace(/\/index\.html$/, "/").replace(/\/[^/.]+$/, "$&/");
/** The app is one page, so an entry with a title records that a version has shown a run such as `#1/raft`. */
const runs = `${scope}opened/`;
const runOf = (address) => {
  const route = plain(address) === scope && /#([^?]+)/.exec(address)?.[1];
  return route && route !== "1/" ? runs + encodeURIComponent(route) : "";
};
/** So long a response may take to begin to come before the kept one is used, in milliseconds. */
const patience = 4000;

addEventListener("install", (event) => event.waitUntil(skipWaiting()));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));

/** The names of the caches, the latest first. */
const versions = async () => (await caches.keys()).filter((name) => name.startsWith(begins)).reverse();
const match = (address, cacheName) => caches.match(address, { cacheName, ignoreVary: true });

/** The name of the cache for a page's version. */
const versionOf = async (page) => begins + /name="faultline-version" content="(\w+)/.exec(await page.clone().text())?.[1];
const download = (address, cache) => fetch(address, { cache }).catch(() => undefined);
/** Whether the host has this version now, which a script or an image does not say. */
const isDeployed = async (name) => name === begins + (await (await download(`${scope}version.txt`, "no-cache"))?.text());

addEventListener("message", (event) => {
  const { version, addresses, shown, title, asksIfOffline } = event.data;
  if (!version) return;
  if (asksIfOffline) return event.ports[0].postMessage(Boolean(served.get(event.source.id)?.isOffline));
  if (shown) return event.waitUntil(keepRun(runOf(shown), title, version).catch(() => {}));
  const own = [...new Set(addresses.map(plain))].filter((address) => address.startsWith(scope));
  // Storage may be full.
  event.waitUntil(keepAll(own, version).catch(() => false).then((isKept) => event.ports[0].postMessage(isKept)));
});

async function keepRun(run, title, version) {
  const markup = `<title>${title.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</title>`;
  if (run) await (await caches.open(begins + version)).put(run, new Response(markup));
}

/** A page is kept only after its files. Resolves to whether all are kept that the host has. */
async function keepAll(addresses, version) {
  const name = begins + version;
  const cache = await caches.open(name);
  const isLatest = (await versions())[0] === name;

  /** An address with what is kept of it, and with its response if that is worth downloading. */
  const fetched = async (address) => {
    const kept = await match(address, name);
    // A deployment that leaves the version alone can still change a text or an image.
    if (kept && (isHashed(address) || !isLatest)) return { address, kept };
    // The browser's cache may have a file of any earlier version, unless this one has been downloaded since.
    const mode = kept || isHashed(address) ? "force-cache" : "no-cache";
    return { address, kept, response: (isHashed(address) && (await match(address))) || (await copyOf(address, mode)) };
  };
  const store = async ({ address, kept, response }, isOfVersion) => {
    if (!response?.ok || !isOfVersion) return Boolean(kept) || [403, 404].includes(response?.status);
    await cache.put(address, response);
    return true;
  };

  const files = await Promise.all(addresses.filter((address) => !isPage(address)).map(fetched));
  const isCurrent = files.some(({ address, response }) => response?.ok && !isHashed(address)) && (await isDeployed(name));
  const areFilesKept = await Promise.all(files.map((file) => store(file, isCurrent || isHashed(file.address))));
  if (!areFilesKept.every(Boolean)) return false;

  const pages = await Promise.all(addresses.filter(isPage).map(fetched));
  const arePagesKept = await Promise.all(pages.map(async (page) => store(page, page.response && (await versionOf(page.response)) === name)));
  return arePagesKept.every(Boolean);
}

/** A complete download, in a new response: a navigation refuses one that has been redirected, if only to strip a slash. */
async function copyOf(address, mode) {
  const response = await download(address, mode);
  if (!response || (response.redirected && plain(response.url) !== address)) return undefined;
  return response.blob().then((body) => new Response(body, response)).catch(() => undefined);
}

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(scope)) return;
  if (request.mode === "navigate") {
    event.respondWith(page(event));
    if (request.destination === "document") event.waitUntil(forget(event.resultingClientId));
  } else if (!isPage(plain(request.url))) event.respondWith(file(event));
});

/** The version that has an address, preferably together with the run or the page which asks for it. */
async function versionWith(address, ...askers) {
  const names = await versions();
  const preferred = [];
  for (const asker of askers.filter(Boolean)) {
    const hasAsker = await Promise.all(names.map((name) => match(asker, name)));
    preferred.push(...names.filter((_, index) => hasAsker[index]));
  }
  for (const name of [...preferred, ...names]) {
    if (await match(address, name)) return name;
  }
  return undefined;
}

/** The network's response. It is rejected if the host is failing or overloaded. */
async function fromHost(request) {
  const response = await fetch(request);
  if (response.status >= 500 || response.status === 429) throw new Error(`${request.url}: ${response.status}`);
  // The browser remembers a redirect even without a network, and without its slash the front page is outside the scope.
  const mayLeaveScope = response.type === "opaqueredirect" && request.mode === "navigate" && plain(request.url) === scope;
  if (mayLeaveScope) await fromHost(new Request(scope.slice(0, -1), { method: "HEAD", redirect: "manual", cache: "no-store" }));
  return response;
}

/** The network's response, or else a kept one if that fails or is late. */
function preferNetwork(request, instead) {
  const late = new Promise((resolve) => setTimeout(resolve, patience, instead));
  return Promise.race([fromHost(request).catch(() => instead), late]);
}

/** By client: the version of each page that this worker has served, and whether it came from a cache. */
const served = new Map();
/** The pages that last came from a cache. Their frames do not wait for the network again. */
const shownOffline = new Set();

/** The version of a client that has outlived the worker which served it, or that none has served. */
async function likelyVersion(clientId) {
  const { url = "", frameType } = (await clients.get(clientId)) ?? {};
  return versionWith(plain(url), frameType === "nested" ? plain(await pageInView()) : runOf(url));
}

async function file({ request, clientId }) {
  const address = plain(request.url);
  if (isHashed(address)) return (await match(address)) ?? fetch(request);

  const { version = likelyVersion(clientId), isOffline } = served.get(clientId) ?? {};
  const name = await version;
  const instead = name && (await match(address, name));
  if (instead) return isOffline ? instead : preferNetwork(request, instead);
  return isOffline && !(await isDeployed(name)) ? Response.error() : fetch(request);
}

/** A host may forbid referrers. */
async function pageInView() {
  const open = await clients.matchAll({ type: "window" });
  return open.find(({ frameType, visibilityState }) => frameType !== "nested" && visibilityState === "visible")?.url ?? "";
}

async function page({ request, resultingClientId }) {
  const address = plain(request.url);
  if (address.startsWith(`${scope}saved/`)) return savedPages(address, 200);

  // The app serves the page that has embedded it or led to it.
  const asker = address === scope ? plain(request.referrer || (await pageInView())) : "";
  const name = await versionWith(address, request.destination === "document" && runOf(request.url), asker);
  const instead = name && (await match(address, name));
  let response = instead;
  if (!instead) response = await fromHost(request).catch(() => savedPages(address, 503));
  else if (request.destination !== "iframe" || !shownOffline.has(asker)) response = await preferNetwork(request, instead);

  const isOffline = response === instead;
  if (isOffline) shownOffline.add(address);
  else shownOffline.delete(address);
  if (isPage(address)) served.set(resultingClientId, { version: isOffline ? name : versionOf(response).catch(() => ""), isOffline });
  return response;
}

const isRun = (address) => address.startsWith(runs);
/** Runs count as pages. */
const pagesIn = async (name) => (await (await caches.open(name)).keys()).map(({ url }) => url).filter((it) => isPage(it) || isRun(it));

/** A page that lists the kept ones. With status 503 it stands for one that is not kept. */
async function savedPages(address, status) {
  const say = (english, chinese) => (address.endsWith("/zh/") ? chinese : english);
  const addresses = [...new Set((await Promise.all((await versions()).map(pagesIn))).flat())].sort();
  // The reader's language comes first, and a list before its pages.
  const rank = (saved) => (saved.endsWith("/zh/") === address.endsWith("/zh/") ? 0 : 100) + saved.split("/").length;
  addresses.sort((one, other) => rank(one) - rank(other));
  const items = await Promise.all(addresses.map(async (saved) => {
    // The title is markup already.
    const title = /<title>([^<]*)/.exec(await (await match(saved, await versionWith(saved))).text())?.[1].replace(/ · Faultline$/, "");
    const link = isRun(saved) ? `${scope}#${saved.slice(runs.length).replaceAll("%2F", "/")}` : saved;
    return `<li><a href="${link}">${title}</a></li>`;
  }));
  const heading = say("Saved pages", "已保存的页面");
  const title = status === 200 ? heading : say("This page is not saved for offline use", "这个页面没有保存，离线时无法打开");
  const retry = say('The site cannot be reached. <a href="">Try again</a>, or open a saved page:', '现在无法连接到网站。可以<a href="">重试</a>，或打开已保存的页面：');
  const html = `<!doctype html><html lang="${say("en", "zh-Hans")}"><meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark"><title>${title}</title>
    <style>body { max-width: 40rem; margin: auto; padding: 16px; font: 1rem/1.5 system-ui, sans-serif; } h1 { font-size: 1.375rem; } ul { padding: 0; list-style: none; } li a { display: block; padding-block: 10px; }</style>
    <main><h1>${title}</h1>${status === 200 ? "" : `<p>${retry}</p>`}<ul>${items.join("")}</ul></main></html>`;
  return new Response(html, { status, headers: { "Content-Type": "text/html" } });
}

/** Deletes the versions that no kept page needs, once no page is open that may still want one of their files. */
async function forget(coming) {
  // The new page may take long to come. This resolves when it has.
  await clients.get(coming);
  // By then the page is gone in whose place the new one came.
  await new Promise((resolve) => setTimeout(resolve, 2000));
  const open = await clients.matchAll({ type: "window", includeUncontrolled: true });
  if (open.some(({ id, frameType }) => id !== coming && frameType !== "nested")) return;

  // Reading a cache that another call has just deleted would create it again, as the latest.
  await navigator.locks.request(begins, async () => {
    const later = new Set();
    for (const [index, name] of (await versions()).entries()) {
      const pages = await pagesIn(name);
      if (index > 0 && pages.every((address) => later.has(address))) await caches.delete(name);
      pages.forEach((address) => later.add(address));
    }
  });
}
