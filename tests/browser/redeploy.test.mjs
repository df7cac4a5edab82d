// Pages from before a deployment, whose files are gone, without the offline cache. offline.test.mjs has the case with it.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { open, started } from "./lib/browser.mjs";
import { FRONT, chunkFiles } from "./lib/chunks.mjs";
import { answer, graded, paste } from "./lib/course.mjs";
import { question } from "./lib/laboratory.mjs";
import { edit, editor, text } from "./lib/program.mjs";
import { dist, serve } from "./lib/server.mjs";
import { browser } from "./lib/stage.mjs";
import { idle } from "./lib/wait.mjs";

const OLD_HASH = "0123456789abcdef";
const WORKER = /(?<=worker-)[0-9a-f]+/;
const MODULE = /(?<=page-)[0-9a-f]+(?=_bg)/;
const STYLES = /(?<=\/run-)[0-9a-f]+/;

/**
 * Opens `path` while the page in `folder` is an old one, in which `hash` names a deleted file. That lasts for `staleLoads` loads.
 * `act` also gets what counts the loads.
 */
async function outdated({ path, folder = path.split("#")[0], hash, staleLoads = 1, hasModule = true }, act) {
  const html = await readFile(join(dist, folder, "index.html"), "utf8");
  // The front page has started before the deployment.
  const files = {};
  if (hash === MODULE && hasModule) {
    for (const file of [`page-${MODULE.exec(html)}_bg.wasm`, ...FRONT.map((name) => chunkFiles().get(name))]) {
      files[`/${file.replace(MODULE.exec(html), OLD_HASH)}`] = await readFile(join(dist, file));
    }
  }
  const site = await serve({ files });
  const visit = await open(browser, "about:blank", { reducedMotion: "reduce" });

  let loads = 0;
  await visit.page.route(site.url + folder, (route) => {
    const isStale = route.request().isNavigationRequest() && ++loads <= staleLoads;
    return isStale ? route.fulfill({ contentType: "text/html", body: html.replace(hash, OLD_HASH) }) : route.continue();
  });
  try {
    await visit.page.goto(site.url + path, { waitUntil: "commit" });
    await act(visit.page, () => loads);
  } finally {
    await visit.close();
    await site.close();
  }
}

test("an exercise is graded by the new worker, without a reload", () =>
  outdated({ path: "course/charge-once/", hash: WORKER }, async (page, loads) => {
    const solution = "class Api(Node):\n    def pay(self, order, amount):\n        bank.charge(order, amount)\n";
    await paste(page, solution);
    assert.match(await graded(page), /Passed/);
    assert.deepEqual([await answer(page), loads()], [solution, 1]);
  }));

test("a chapter's task is checked by the new worker, without a reload", () =>
  outdated({ path: "learn/redis-lock/", hash: WORKER }, async (page, loads) => {
    await page.waitForLoadState();
    await page.locator("#task [data-give-up]").click();
    await page.locator("#task .headline.held").waitFor();
    assert.equal(loads(), 1);
  }));

for (const [what, hash] of [["chunks", MODULE], ["style sheets", STYLES]]) {
  test(`the app reloads once if its ${what} are gone, and keeps its link`, () =>
    outdated({ path: "", hash }, async (page, loads) => {
      await page.waitForLoadState();
      await started(page);
      await Promise.all([page.waitForEvent("load"), page.evaluate(() => (location.hash = "1/3pc-all-yes?t=1ms"))]);
      await question(page).filter({ hasText: /third round/ }).waitFor();
      await idle(page);
      assert.deepEqual([loads(), await page.locator("#failure, #updated").count()], [2, 0]);
    }));
}

test("an embedded run reloads, and still follows its page", () =>
  outdated({ path: "course/charge-twice/", folder: "", hash: MODULE }, async (page, loads) => {
    await page.waitForLoadState();
    await page.locator("#give-up").dispatchEvent("click");
    await page.frameLocator("fault-line iframe").locator(".is-violated").first().waitFor();
    assert.equal(loads(), 2);
  }));

test("a cache that keeps serving the old page causes no reload loop", () =>
  outdated({ path: "", hash: MODULE, hasModule: false, staleLoads: Infinity }, async (page, loads) => {
    await page.locator("#updated").waitFor();
    await idle(page);
    assert.deepEqual([loads(), await page.locator("#failure").count()], [2, 0]);
  }));

test("after typing, the app only offers to reload", () =>
  outdated({ path: "", hash: MODULE }, async (page, loads) => {
    await page.waitForLoadState();
    await started(page);
    await page.locator("body").dispatchEvent("input");
    await page.locator("#share").click();
    await page.locator("#updated").waitFor();
    assert.equal(loads(), 1);
  }));

test("without its worker the playground offers a reload, which keeps the draft", () =>
  outdated({ path: "#1/own", hash: WORKER }, async (page) => {
    await edit(page, (source) => `${source}# mine\n`);
    await page.locator("#default-search").click();
    await Promise.all([page.waitForEvent("load"), page.locator("#updated button").click()]);
    await editor(page).waitFor();
    assert.match(await text(page), /# mine\n$/);
  }));
