// What a search and the language download, and what happens if one of the worker's chunks cannot be loaded.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { cachedFiles, chunkFiles } from "./lib/chunks.mjs";
import { laboratory } from "./lib/laboratory.mjs";
import { answered, concluded } from "./lib/search.mjs";
import { brotli, dist, serve } from "./lib/server.mjs";
import { answer } from "./lib/sql.mjs";
import { browser } from "./lib/stage.mjs";
import { until } from "./lib/wait.mjs";

const BROTLI_KB_MAX = 848;
/** A program's default search also needs the abstraction. */
const PROGRAM_KB_MAX = 1005;
/** The playground's first example needs PostgreSQL's engine. */
const DATABASE_KB_MAX = 1085;
/** SQL needs its parser, the readers of logs and an engine. */
const SQL_KB_MAX = 1513;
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

/** Runs in the page: records when the default search shows its result. */
function noteConclusion() {
  new MutationObserver(() => {
    if (document.querySelector("#result[aria-busy=false] .outcome")) window.concludedAt ??= Date.now();
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ["aria-busy"] });
}

// The front page's protocol, the largest one in Rust, a link that names no scenario, the largest program and a user's own.
const SEARCHES = [
  ["1/redis-lock-calm", "default"],
  ["1/3pc-all-yes", "default"],
  ["1/raft", "default"],
  ["1/seata-at-dirty-write", "default", PROGRAM_KB_MAX],
  ["1/own", "default", DATABASE_KB_MAX],
  ["1/seata-at?t=0ms&view=explore", "faults"],
  ["1/seata-at?mistake=no-global-lock&t=0ms&view=explore", "orders"],
];

for (const [link, kind, most = BROTLI_KB_MAX] of SEARCHES) {
  test(`the first search (${kind}) in ${link} downloads at most ${most} KB for the worker`, (context) =>
    onOwnSite(link, async (visit, site) => {
      await visit.page.evaluate(noteConclusion);
      assert.doesNotMatch(await search(visit.page, kind), /without a result/);
      visit.assertQuiet();

      // The page goes on to search the possible fixes, which may load further chunks before this test looks.
      const end = await visit.page.evaluate(() => window.concludedAt ?? Infinity);
      const paths = site.requests.filter(({ at }) => at <= end).map(({ path }) => path);
      assert.ok(paths.some(isChunk), "the search ran in the worker");
      const without = site.requests.map(({ path }) => path).filter((path) => !isOfWorker(path) || !paths.includes(path));
      const { brotli } = await site.weigh({ without });
      context.diagnostic(`${link}: ${brotli} bytes`);
      assert.ok(brotli <= most * 1000, `${brotli} bytes in ${paths.filter(isOfWorker).join(" ")}`);
    }));
}

test(`the first answer on the SQL page downloads at most ${SQL_KB_MAX} KB for the worker`, (context) =>
  onOwnSite("1/sql", async ({ page }, site) => {
    assert.match(await answer(page), /^Yes/);
    const paths = site.requests.map(({ path }) => path);
    const { brotli } = await site.weigh({ without: paths.filter((path) => !isOfWorker(path)) });
    context.diagnostic(`1/sql: ${brotli} bytes`);
    // The language's chunk has the same number in the page and in the worker.
    const language = /_\d+\.wasm$/.exec(chunkFiles().get("language"))[0];
    assert.deepEqual(paths.filter((path) => isOfWorker(path) && path.endsWith(language)), []);
    assert.ok(brotli <= SQL_KB_MAX * 1000, `${brotli} bytes in ${paths.filter(isOfWorker).join(" ")}`);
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

test("the language's chunk is within its budget", async (context) => {
  const { length } = await brotli(await readFile(join(dist, chunkFiles().get("language"))));
  context.diagnostic(`${length} bytes Brotli`);
  assert.ok(length <= 229_000, `${length} bytes`);
});
