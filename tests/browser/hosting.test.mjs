// What the README tells those who host the page: the policy as a header is the page's own, and the page lives under it.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { open, started } from "./lib/browser.mjs";
import { dist, serve } from "./lib/server.mjs";
import { browser } from "./lib/stage.mjs";
import { until } from "./lib/wait.mjs";

const spaced = (text) => text.replace(/\s+/g, " ").trim();

test("the documented header is the policy that the page carries, and changes nothing", async () => {
  const manual = await readFile(join(dist, "../docs/internals/building.md"), "utf8");
  const documented = spaced(/^Content-Security-Policy: ([^`]+)/m.exec(manual)[1]);
  const index = await readFile(join(dist, "index.html"), "utf8");
  assert.equal(documented, spaced(/http-equiv="Content-Security-Policy"\s+content="([^"]+)"/.exec(index)[1]));
  const page = await readFile(join(dist, "s/2pc-coordinator-dies/index.html"), "utf8");
  assert.ok(page.includes(documented), "a scenario's page carries another");
  const site = await serve({ under: "/any/where/", policy: documented });
  try {
    for (const path of ["", "s/2pc-coordinator-dies/", "s/2pc-coordinator-dies/zh/"]) {
      const visit = await open(browser, site.url + path, { serviceWorkers: "allow" });
      await started(visit.page);
      await visit.page.locator("#flow").waitFor();
      await until(visit.page, "the service worker is active", () =>
        visit.page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state === "activated"));
      visit.assertQuiet();
      await visit.close();
    }
    assert.ok(site.requests.every(({ path, status }) => path.startsWith("/any/where/") && status === 200));
  } finally {
    await site.close();
  }
});

for (const under of ["/", "/any/where/"]) {
  test(`under ${under} every kind of page works on a host that strips slashes`, async () => {
    const site = await serve({ under, stripsSlashes: true });
    const pages = [
      ["index.html#1/2pc-coordinator-dies", ".app:not(.first-frame) #flow"],
      ["s/2pc-coordinator-dies/zh/?utm_source=chat", ".app:not(.first-frame) #flow"],
      ["learn/2pc/", "html.with-scripts main"],
      ["interview/#cards", "#reveal"],
      ["course/", "html.with-scripts main"],
      ["manual/sql/", "html.with-scripts main"],
    ];
    try {
      for (const [path, shown] of pages) {
        const visit = await open(browser, site.url + path, { reducedMotion: "reduce" });
        const { page } = visit;
        await page.locator(shown).waitFor();
        assert.equal(new URL(page.url()).pathname, under + path.replace(/(index\.html)?[?#].*/, ""));
        assert.equal(await page.locator("header.bar").first().evaluate((bar) => getComputedStyle(bar).display), "flex", `${path} has no styles`);
        const links = await page.locator("header.bar a[href]").evaluateAll((all) => all.map(({ href }) => href));
        assert.deepEqual(links.filter((link) => !link.startsWith(site.url)), [], path);
        // The browser may preload files by the stripped address, which does no harm.
        assert.deepEqual(visit.complaints.filter((complaint) => /Uncaught|Content Security Policy/.test(complaint)), [], path);
        await visit.close();
      }
    } finally {
      await site.close();
    }
  });
}
