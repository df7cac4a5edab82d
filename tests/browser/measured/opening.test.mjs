// How soon a scenario's page, the front page and a link show the first frame of a run: at fourfold slowdown, 1.6 Mbit/s
// and 150 ms to the host. Printed, not asserted: machines differ. What is asserted is that the frame is there before any
// of Rust's code has come.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { isBenchmark } from "../lib/benchmark.mjs";
import { open } from "../lib/browser.mjs";
import { slowDown } from "../lib/record.mjs";
import { serve } from "../lib/server.mjs";
import { browser } from "../lib/stage.mjs";

const goalMs = 1_000;
/** So many visits are printed: other work on the machine can only make one slower, so the quickest says most. */
const visits = 3;

// One server for all visits: it compresses the whole page before the first.
let site;
before(async () => {
  site = await serve({ compress: true });
});
after(() => site?.close());

const places = ["s/2pc-coordinator-dies/", "", "#1/2pc-coordinator-dies"];
const devices = [["a phone", 360, 740], ["a laptop", 1440, 900]];
for (const [path, [what, width, height]] of places.flatMap((path) => devices.map((device) => [path, device]))) {
  test(`on ${what} the first frame of ${path || "the front page"} is there before the module, and when is printed`, async (context) => {
    const painted = () =>
      performance.getEntriesByName("first-contentful-paint").length > 0 &&
      [...document.querySelectorAll(":is(.flow, .live-picture) svg.paper")].some((svg) => svg.getBoundingClientRect().width > 200);

    // The module is held back, so that the assertion does not depend on the speed of the machine.
    const held = await open(browser, "about:blank", { origins: [site.origin, "null"], viewport: { width, height } });
    await held.page.route("**/*.wasm", () => {});
    await held.page.goto(site.url + path, { waitUntil: "commit" });
    await held.page.waitForFunction(painted);
    assert.equal(await held.page.locator("[data-written]").count(), 0);
    await held.close();
    if (!isBenchmark) return;

    const seen = [];
    for (let number = 0; number < visits; number += 1) {
      const visit = await open(browser, "about:blank", { origins: [site.origin, "null"], viewport: { width, height } });
      const control = await visit.context.newCDPSession(visit.page);
      await control.send("Network.emulateNetworkConditions", { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 100_000 });
      await slowDown(control, 4);
      await visit.page.goto(site.url + path, { waitUntil: "commit" });
      await visit.page.waitForFunction(painted);
      seen.push(await visit.page.evaluate(() => Math.round(performance.getEntriesByName("first-contentful-paint")[0].startTime)));
      await visit.close();
    }
    context.diagnostic(`first frame after ${seen.join(", ")} ms; the goal: ${goalMs} ms`);
  });
}
