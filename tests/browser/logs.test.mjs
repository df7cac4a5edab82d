// Servers' logs and what clients were told: a history is next to the messages and whole logs are below them. Both follow the
// playhead, and fit on a phone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { laboratory, press } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

/** Opens a link and hands over the page once the view is drawn; afterwards nothing may have been complained of. */
async function visiting(link, view, options, story) {
  const visit = await laboratory(browser, site, view === ".logs" ? `${link}&view=events` : link, options);
  try {
    await visit.page.locator(`${view} svg`).first().waitFor({ state: "visible" });
    await story(visit.page);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

/** What readers of the screen are told. */
const told = (page, view) => page.locator(`${view} svg`).first().getAttribute("aria-label");

/** Words that lie on each other, and those that leave the window. */
const badly = (page, view) =>
  page.locator(`${view} svg text`).evaluateAll((texts) => {
    const boxes = texts
      .map((text) => ({ words: text.textContent, box: text.getBoundingClientRect() }))
      .filter(({ words, box }) => words.trim() && box.width > 0);
    const outside = boxes.filter(({ box }) => box.left < -1 || box.right > innerWidth + 1).map(({ words }) => `${words} leaves the window`);
    const over = (one, other) =>
      Math.min(one.right, other.right) - Math.max(one.left, other.left) > 2 && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 6;
    const crossing = boxes.flatMap((one, place) =>
      boxes.slice(place + 1).filter((other) => over(one.box, other.box)).map((other) => `${one.words} lies on ${other.words}`),
    );
    return [...outside, ...crossing];
  });

test("figure 8 is played in the servers' logs, entry by entry", async () => {
  await visiting("1/raft-figure-8?t=0ms", ".logs", {}, async (page) => {
    const seen = new Set();
    await page.locator("#flow").focus();
    for (let step = 0; step < 60; step += 1) {
      await page.keyboard.press("ArrowRight");
      seen.add(await told(page, ".logs"));
    }
    assert.ok(seen.size > 5, [...seen].join("\n"));
    await press(page, "End");
    assert.match(await told(page, ".logs"), /Server 5/, "who leads in the end");
  });
});

for (const [link, view] of [
  ["1/raft-figure-8?t=430ms", ".logs"],
  ["1/raft-leader-cut-off?t=2s", ".logs"],
  ["1/multi-paxos-hole?t=1s", ".logs"],
].concat([["1/raft-stale-read?t=3s", ".told-by-clients"]])) {
  for (const [name, options] of [
    ["a phone", { viewport: { width: 360, height: 740 }, hasTouch: true, locale: "zh-CN" }],
    ["a desk", { viewport: { width: 1440, height: 900 }, colorScheme: "dark" }],
  ]) {
    test(`${link} reads well on ${name}`, async () => {
      await visiting(link, view, options, async (page) => {
        assert.deepEqual(await badly(page, view), []);
        const { violations } = await axe(page).include(view).analyze();
        assert.deepEqual(violations.map((violation) => `${violation.id}: ${violation.nodes[0].html}`), []);
      });
    });
  }
}
