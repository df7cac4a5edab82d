// What was used works without a network, under any path, and the rest says that it is missing; a new version takes over whole.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { cp, mkdir, mkdtemp, readFile, readdir, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { launch, open, started } from "./lib/browser.mjs";
import { cachedFiles, protocolFiles } from "./lib/chunks.mjs";
import { follow, question } from "./lib/laboratory.mjs";
import { watchUntilStop } from "./lib/live.mjs";
import { dist, filesIn, serve } from "./lib/server.mjs";
import { frames, idle, until } from "./lib/wait.mjs";

let browser;
before(async () => {
  browser = await launch();
});
after(() => browser?.close());

async function visiting(site, options = {}) {
  const visit = await open(browser, site.url, { serviceWorkers: "allow", reducedMotion: "reduce", ...options });
  await started(visit.page);
  return visit;
}

/** Resolves once something that is asked of the page is so. */
const untilInPage = (page, what, holds, argument) => until(page, what, () => page.evaluate(holds, argument).catch(() => false));

/** Copies the app without the static pages, which are most of the site. */
const copyApp = (folder) => cp(dist, folder, { recursive: true, filter: (path) => !["s", "learn", "manual"].includes(relative(dist, path)) });

/** Resolves once the service worker has the page and all that it has fetched. */
const kept = (page) =>
  untilInPage(page, "the page is kept", async () => {
    const { active, scope } = (await navigator.serviceWorker.getRegistration()) ?? {};
    if (active?.state !== "activated" || !navigator.serviceWorker.controller) return false;
    const version = document.querySelector("meta[name=faultline-version]").content;
    const files = performance.getEntriesByType("resource").map(({ name }) => name).filter((name) => !name.split("#")[0].endsWith("/"));
    const wanted = [...files, location.origin + location.pathname];
    return (await Promise.all(wanted.map((file) => caches.match(file, { cacheName: `faultline ${scope} ${version}` })))).every(Boolean);
  });

const versions = (page) => page.evaluate(() => caches.keys());
const module = (page) => page.locator("link[rel=modulepreload]").evaluate(({ href }) => href);
const uncaught = ({ complaints }) => complaints.filter((complaint) => complaint.startsWith("Uncaught"));

for (const under of ["/", "/talks/lab/"]) {
  test(`under ${under} what was used works without a network: another scenario and a search`, async () => {
    const site = await serve({ under });
    try {
      const visit = await visiting(site);
      const { page } = visit;
      await follow(page, "1/3pc-all-yes");
      await question(page).filter({ hasText: /third round/ }).waitFor();
      await follow(page, "1/2pc?mistake=prepared-timeout-commit&t=0ms&view=explore");
      await page.locator("#explore-start").click();
      await page.locator(".trial").waitFor();
      await follow(page, "1/");
      await page.locator("#topics").waitFor();
      await kept(page);
      assert.deepEqual((await versions(page)).map((name) => name.startsWith(`faultline ${site.url} `)), [true]);
      site.down = true;
      const asked = site.requests.length;
      await page.reload();
      await started(page);
      await follow(page, "1/3pc-all-yes?t=0ms");
      await question(page).filter({ hasText: /third round/ }).waitFor();
      assert.match(await page.title(), /third round/);
      await follow(page, "1/2pc?mistake=prepared-timeout-commit&t=0ms&view=explore");
      await page.locator("#explore-start").click();
      await page.locator(".trial").waitFor();
      assert.equal(site.requests.length, asked, "something was answered");
      assert.deepEqual(uncaught(visit), []);
      await visit.close();
    } finally {
      await site.close();
    }
  });
}

test("a scenario's page that was opened once works offline, and another protocol says that it is missing", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, `${site.url}s/2pc-coordinator-dies/`, { serviceWorkers: "allow", reducedMotion: "reduce" });
    const { page } = visit;
    await started(page);
    await kept(page);
    const cached = await cachedFiles(page);
    assert.deepEqual([...protocolFiles()].filter(([, file]) => cached.includes(`/${file}`)).map(([name]) => name), ["2pc"]);
    assert.deepEqual(cached.filter((path) => path.includes("worker")), []);

    site.down = true;
    await page.reload();
    await started(page);
    await question(page).filter({ hasText: /coordinator/ }).waitFor();
    assert.equal(await page.locator("#unavailable").count(), 0);
    await follow(page, "1/3pc-all-yes");
    await page.locator("#unavailable", { hasText: /is not saved for offline use.*Saved pages/ }).waitFor();
    site.down = false;
    await page.getByRole("button", { name: "Retry" }).click();
    await question(page).filter({ hasText: /third round/ }).waitFor();
    assert.deepEqual(uncaught(visit), []);
    await visit.close();
  } finally {
    await site.close();
  }
});

test("a frame keeps nothing", async () => {
  const frame = (site) => `<!doctype html><title>A post</title><link rel="icon" href="data:,"><iframe name="run" width="720" height="480" src="${site}#1/2pc-coordinator-dies?embed=1"></iframe>`;
  const site = await serve({ files: { "/post.html": frame("/") }, policy: null });
  try {
    const visit = await open(browser, `${site.url}post.html`, { serviceWorkers: "allow", reducedMotion: "reduce" });
    await visit.page.frameLocator("iframe").locator("#flow").waitFor();
    await idle(visit.page.frame("run"));
    assert.equal(await visit.page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
    assert.deepEqual(await versions(visit.page), []);
    visit.assertQuiet();
    await visit.close();
  } finally {
    await site.close();
  }
});

/** The same page as if it were of another version: every name that bears the module's hash bears another. */
async function renewed(folder) {
  const names = await readdir(folder);
  const [, hash] = names.map((name) => /^page-([0-9a-f]+)\.js$/.exec(name)).find(Boolean);
  const other = [...hash].reverse().join("");
  const version = await readFile(join(folder, "version.txt"), "utf8");
  const redeployed = (text) => text.replaceAll(hash, other).replaceAll(version, other);
  for (const page of (await filesIn(folder)).filter((file) => /(index\.html|version\.txt)$/.test(file))) {
    await writeFile(join(folder, page), redeployed(await readFile(join(folder, page), "utf8")));
  }
  for (const name of names.filter((name) => name.includes(hash))) await rename(join(folder, name), join(folder, redeployed(name)));
  return other;
}

test("a new version takes over at once and whole, and the old one is kept while an open page or a run still needs it", async () => {
  const folder = await mkdtemp(join(tmpdir(), "offline-"));
  await copyApp(folder);
  const site = await serve({ root: folder });
  try {
    const visit = await visiting(site);
    const old = visit.page;
    await follow(old, "1/2pc-all-yes");
    await old.locator(".suggestions").waitFor();
    await kept(old);
    const before = new URL(await module(old)).pathname;
    const hash = await renewed(folder);

    const page = await visit.context.newPage();
    await page.goto(site.url);
    await started(page);
    assert.ok((await module(page)).includes(hash), "the visitor has a network, and an old page");
    await follow(page, "1/3pc-all-yes");
    await question(page).filter({ hasText: /third round/ }).waitFor();
    await kept(page);
    assert.ok((await cachedFiles(page)).includes(before), "the open page may still want a part");
    site.down = true;
    await page.reload();
    await started(page);
    assert.ok((await module(page)).includes(hash), "half of one version, half of another");
    await question(page).filter({ hasText: /third round/ }).waitFor();

    await old.close();
    site.down = false;
    await page.reload();
    await started(page);
    await idle(page);

    // Only the old version has shown this run.
    site.down = true;
    await page.goto(`${site.url}saved/`);
    await page.locator('a[href$="#1/2pc-all-yes"]', { hasText: "three databases" }).click();
    await page.locator(".suggestions").waitFor();
    assert.equal(new URL(await module(page)).pathname, before);

    site.down = false;
    await page.reload();
    await page.locator(".suggestions").waitFor();
    await kept(page);
    await until(page, "the new version has the run", async () => (await cachedFiles(page)).filter((path) => path.endsWith("2pc-all-yes")).length === 2);
    await page.reload();
    await started(page);
    // Opening a cache while it is deleted would create it again.
    await until(page, "what nobody needs is forgotten", async () => (await versions(page)).length === 1);
    assert.ok(!(await cachedFiles(page)).includes(before));
    assert.ok((await cachedFiles(page)).includes(new URL(await module(page)).pathname));
    assert.deepEqual(uncaught(visit), []);
    await visit.close();
  } finally {
    await site.close();
    await rm(folder, { recursive: true });
  }
});

test("an index of another version is not kept, and the caches of earlier service workers are deleted", async () => {
  const folder = await mkdtemp(join(tmpdir(), "offline-"));
  await copyApp(folder);
  const site = await serve({ root: folder });
  try {
    const visit = await open(browser, "about:blank", { origins: [site.origin], serviceWorkers: "allow", reducedMotion: "reduce" });
    const { page } = visit;
    await page.goto(`${site.url}sw.js`);
    await page.evaluate((name) => caches.open(name), `faultline ${site.url} used`);
    // As if the site were renewed between the page and the service worker's request for the index.
    const index = await readFile(join(folder, "index.html"), "utf8");
    await page.route(site.url, (route) => route.fulfill({ contentType: "text/html", body: index }), { times: 1 });
    await writeFile(join(folder, "index.html"), index.replace(/(faultline-version" content=")\w+/, "$1another"));
    await page.goto(site.url);
    await until(page, "the service worker has asked for the index", () => site.requests.some(({ path }) => path === "/"));
    await idle(page);
    assert.ok(!(await cachedFiles(page)).includes("/"));

    await writeFile(join(folder, "index.html"), index);
    await page.reload();
    await kept(page);
    await page.reload();
    await until(page, "one cache is left", async () => (await versions(page)).length === 1);
    await visit.close();
  } finally {
    await site.close();
    await rm(folder, { recursive: true });
  }
});

const phone = { serviceWorkers: "allow", reducedMotion: "no-preference", picture: null, viewport: { width: 390, height: 760 } };

/** Plays a stop's second try to its result, and looks at its images. */
async function useStop(page) {
  await page.locator("h1[data-stop]").waitFor();
  await page.evaluate(() => Promise.all([...document.images].map((image) => Object.assign(image, { loading: "eager" }).decode())));
  if ((await page.locator("fault-line").count()) === 0) return;

  await page.frameLocator("fault-line iframe").locator("#try-1").click();
  const frame = page.frames()[1];
  await frame.locator("#try-1[aria-current]").waitFor();
  for (;;) {
    await watchUntilStop(frame);
    if (await frame.locator(".is-result").count()) return;
    await frame.locator("#proceed").dispatchEvent("click");
    await frames(frame);
  }
}

/** Resolves once the page and the app in its frame are kept. */
async function keptWithFigure(page) {
  await kept(page);
  await until(page, "the figure is kept", async () => (await cachedFiles(page)).includes("/"));
}

test("every kind of page works offline once it was opened, wherever the reader first arrived, and any other lists them", async () => {
  const paths = ["interview/tcc/zh/", "learn/2pc/", "interview/#cards", "course/", "manual/sql/", "manual/examples/consistent-hashing/"];
  const site = await serve();
  try {
    const visit = await open(browser, "about:blank", { ...phone, origins: [site.origin] });
    const { page } = visit;
    for (const path of paths) {
      await page.goto(site.url + path);
      await (path === paths[0] ? keptWithFigure(page) : kept(page));
      if (path.includes("examples")) await page.frameLocator("fault-line iframe >> nth=0").locator("#composed").waitFor();
      await idle(page);
    }

    site.down = true;
    visit.complaints.length = 0;
    await page.goto(site.url + paths[0]);
    await useStop(page);
    for (const path of paths.slice(1)) {
      assert.equal((await page.goto(site.url + path)).status(), 200, path);
      if (path.endsWith("#cards")) await page.locator("#reveal").click();
      if (path.includes("examples")) await page.frameLocator("fault-line iframe >> nth=0").locator("#composed").waitFor();
    }
    assert.deepEqual(uncaught(visit), []);

    await page.goto(`${site.url}interview/raft/`);
    await page.getByRole("heading", { name: "This page is not saved for offline use" }).waitFor();
    assert.equal(await page.locator("li a").count(), paths.length + 1);
    await page.getByRole("link", { name: /TCC/ }).click();
    await page.locator("h1[data-stop=tcc]").waitFor();
    await visit.close();
  } finally {
    await site.close();
  }
});

test("Save for offline states its size and stores the whole path, which outlives a deployment", async () => {
  const folder = await mkdtemp(join(tmpdir(), "offline-"));
  await copyApp(folder);
  const site = await serve({ root: folder });
  try {
    const visit = await open(browser, `${site.url}interview/zh/`, phone);
    const { page } = visit;
    const save = page.locator("#save-offline");
    const [, stated] = /离线保存（(\d+) MB）/.exec(await save.filter({ hasText: "MB" }).innerText());
    await save.click();
    await page.locator("#offline-status", { hasText: "都已保存" }).waitFor();
    const sizes = await Promise.all((await cachedFiles(page)).map(async (path) => (await readFile(join(folder, path.replace(/\/$/, "/index.html")))).length));
    const megabytes = sizes.reduce((sum, size) => sum + size) / 1e6;
    assert.ok(Math.abs(megabytes - stated) <= 1, `${megabytes} MB, stated as ${stated}`);
    const stops = await page.locator("a.stop").evaluateAll((all) => all.map(({ href }) => href));
    assert.ok(stops.length > 30);

    // The reader sees the new version's front page and list, and gets on a train.
    await renewed(folder);
    await page.goto(site.url);
    await started(page);
    await kept(page);
    await page.goto(`${site.url}interview/zh/`);
    await save.filter({ hasText: "更新离线内容" }).waitFor();
    await kept(page);

    site.down = true;
    for (const stop of stops) {
      await page.goto(stop);
      await useStop(page);
    }
    await page.goto(`${site.url}interview/zh/#cards`);
    await page.locator("#reveal").click();
    assert.deepEqual(uncaught(visit), []);

    site.down = false;
    await page.goto(`${site.url}interview/zh/#path`);
    await page.reload();
    await save.click();
    await page.locator("#offline-status", { hasText: "都已保存" }).waitFor();
    await page.reload();
    await until(page, "the earlier version is deleted", async () => (await versions(page)).length === 1);
    await visit.close();
  } finally {
    await site.close();
    await rm(folder, { recursive: true });
  }
});

/** A host with the real offline scripts and two small pages, whose text and script each show their version. */
async function smallSite(context, options) {
  const folder = await mkdtemp(join(tmpdir(), "offline-"));
  for (const name of ["sw.js", "offline.js"]) await cp(join(dist, name), join(folder, name));
  const [restoring] = /<script id="restore-address">.*?<\/script>/.exec(await readFile(join(dist, "index.html"), "utf8"));
  await mkdir(join(folder, "stop"));
  async function deploy(version) {
    const page = (up, more) => `<!doctype html>${restoring}<meta name="faultline-version" content="${version}"><title>A page</title>
      <script src="${up}offline.js" type="module"></script><p>page ${version}</p>${more}`;
    await writeFile(join(folder, "index.html"), page("./", ""));
    await writeFile(join(folder, "stop/index.html"), page("../", '<script src="../stop.js"></script>'));
    await writeFile(join(folder, "stop.js"), `document.querySelector("p").append(", script ${version}");`);
    await writeFile(join(folder, "later.js"), `export default "${version}";`);
    await writeFile(join(folder, "version.txt"), version);
  }
  await deploy("one");

  const site = await serve({ root: folder, under: "/lab/", ...options });
  const visit = await open(browser, site.url, { serviceWorkers: "allow" });
  context.after(() => Promise.all([visit.close(), site.close(), rm(folder, { recursive: true })]));
  const { page } = visit;
  const save = (...files) => page.evaluate(async (addresses) => (await import("/lab/offline.js")).keep(addresses), files.map((file) => site.url + file));
  const read = async (path) => {
    await page.goto(site.url + path);
    return page.locator("p").innerText();
  };
  return { site, page, deploy, save, read };
}

const STOP = ["offline.js", "stop.js", "stop/"];

test("an update saves no script from the browser's cache beside a new page", async (context) => {
  const { site, page, deploy, save, read } = await smallSite(context, { cache: true });
  assert.ok(await save(...STOP));
  await deploy("two");
  await page.reload();
  assert.ok(await save(...STOP));

  site.down = true;
  // Without the browser's own cache, only the saved copy can respond.
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  assert.equal(await read("stop/"), "page two, script two");
});

test("a page that was open during a deployment saves no new script beside its old pages", async (context) => {
  const { site, deploy, save, read } = await smallSite(context);
  assert.ok(await save(...STOP));
  await deploy("two");
  assert.equal(await save(...STOP, "later.js"), false);

  site.down = true;
  assert.equal(await read("stop/"), "page one, script one");
});

test("a saved page gets no file of another version, from a cache or from the host", async (context) => {
  const { site, page, deploy, save, read } = await smallSite(context);
  const later = () => page.evaluate(() => import("/lab/later.js").then((module) => module.default, () => "missing"));
  assert.ok(await save(...STOP));
  await deploy("two");
  await page.reload();
  assert.ok(await save("later.js"));

  site.down = true;
  assert.equal(await read("stop/"), "page one, script one");
  site.down = false;
  assert.equal(await later(), "missing");
});

test("the saved copy beats a host that fails, but not one that has removed the page", async (context) => {
  const { site, page, save, read } = await smallSite(context);
  assert.ok(await save(...STOP));
  for (site.failure of [500, 502, 503, 429]) {
    assert.equal(await read("stop/"), "page one, script one", `${site.failure}`);
    await page.goto(`${site.url}other/`);
    await page.getByRole("heading", { name: "This page is not saved for offline use" }).waitFor();
  }

  site.failure = 404;
  assert.equal((await page.goto(`${site.url}stop/`)).status(), 404);
});

test("a host that strips slashes is saved too, and opens with or without them", async (context) => {
  const { site, save, read } = await smallSite(context, { stripsSlashes: true });
  assert.ok(await save(...STOP, ""));
  assert.equal(await read("stop/"), "page one, script one");

  site.down = true;
  for (const path of ["stop/", "stop"]) assert.equal(await read(path), "page one, script one", path);
  assert.equal(await read(""), "page one");
});

test("offline, a saved stop's buttons say which of their pages are not saved", async (context) => {
  const site = await serve();
  const visit = await open(browser, `${site.url}interview/`, phone);
  context.after(() => Promise.all([visit.close(), site.close()]));
  const { page } = visit;
  await kept(page);
  await page.goto(`${site.url}interview/tcc/`);
  await kept(page);
  assert.equal(await page.locator("[data-unsaved]").count(), 0);

  site.down = true;
  await page.reload();
  await page.locator("#next[data-unsaved]").waitFor();
  await page.getByRole("link", { name: "Read the chapter (not saved)" }).waitFor();
  assert.equal(await page.getByRole("link", { name: /flashcards/ }).getAttribute("data-unsaved"), null);
});
