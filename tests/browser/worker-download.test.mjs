// Searches load the worker's chunks, and go on if one cannot be loaded.

import { test } from "node:test";
import assert from "node:assert/strict";
import { cachedFiles } from "./lib/chunks.mjs";
import { laboratory } from "./lib/laboratory.mjs";
import { answered, concluded } from "./lib/search.mjs";
import { serve } from "./lib/server.mjs";
import { answer } from "./lib/sql.mjs";
import { browser } from "./lib/stage.mjs";
import { until } from "./lib/wait.mjs";

const isOfWorker = (path) => path.startsWith("/worker-");
const isChunk = (path) => /worker_\d+\.wasm$/.test(path);

/** Opens a link on a server of its own, which logs the requests of this visit only. */
async function onOwnSite(link, story, options = {}) {
  const site = await serve();
  const visit = await laboratory(browser, site, link, options);
  try {
    await story(visit, site);
  } finally {
    await visit.close();
    await site.close();
  }
}

/** Runs the default search, or one of this kind with a single fault, and returns its result. */
async function search(page, kind = "default") {
  if (kind === "default") {
    await page.locator("#default-search").click();
    return concluded(page);
  }
  await page.locator("#explore-number").selectOption({ label: "1 fault" });
  await page.locator(`input[value=${kind}]`).check();
  await page.locator("#explore-start").click();
  return answered(page);
}

// The front page's protocol, the largest one in Rust, a link that names no scenario, the largest program and a user's own.
const SEARCHES = [
  ["1/redis-lock-calm", "default"],
  ["1/3pc-all-yes", "default"],
  ["1/raft", "default"],
  ["1/seata-at-dirty-write", "default"],
  ["1/own", "default"],
  ["1/seata-at?t=0ms&view=explore", "faults"],
  ["1/seata-at?mistake=no-global-lock&t=0ms&view=explore", "orders"],
];

for (const [link, kind] of SEARCHES) {
  test(`the first search (${kind}) in ${link} runs in the worker`, () =>
    onOwnSite(link, async (visit, site) => {
      assert.doesNotMatch(await search(visit.page, kind), /without a result/);
      visit.assertQuiet();
      assert.ok(site.requests.some(({ path }) => isChunk(path)));
    }));
}

test("the first answer on the SQL page does not load the language", () =>
  onOwnSite("1/sql", async ({ page }, site) => {
    assert.match(await answer(page), /^Yes/);
    const paths = site.requests.map(({ path }) => path);
    // It is the first of the worker's parts in xtask/wasm/parts.txt.
    const language = "_0.wasm";
    assert.deepEqual(paths.filter((path) => isOfWorker(path) && path.endsWith(language)), []);
  }));

test("if a chunk of the worker cannot be loaded, the page searches on the main thread", () =>
  onOwnSite("1/idempotent-request?strategy=charge-first", async ({ page, context, requests }) => {
    await context.route((url) => isChunk(url.pathname), (route) => route.abort());
    assert.match(await search(page), /^Counterexample found/);
    assert.match(await page.locator(".verdict-line").innerText(), /charged twice/);
    assert.ok(requests.some(isChunk));
  }));

test("offline, the worker gets the chunks that it has used from the service worker", () =>
  onOwnSite("1/idempotent-request?strategy=charge-first", async ({ page, complaints }, site) => {
    await search(page);
    await until(page, "what was used is cached", async () => {
      const cached = await cachedFiles(page);
      return cached.includes("/") && site.requests.every(({ path }) => !isOfWorker(path) || cached.includes(path));
    });
    site.down = true;
    await page.goto("about:blank");
    await page.goto(`${site.url}#1/idempotent-request?strategy=charge-first`);
    assert.match(await search(page), /^Counterexample found/);
    assert.match(await page.locator(".verdict-line").innerText(), /charged twice/);
    assert.equal(page.workers().length, 1, "the page did not fall back to the main thread");
    assert.deepEqual(complaints.filter((complaint) => /worker/.test(complaint)), []);
  }, { serviceWorkers: "allow" }));
