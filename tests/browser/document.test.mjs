// A run's page is a document: the whole figure from its first step, one outcome and few controls.

import assert from "node:assert/strict";
import { test } from "node:test";
import { follow, laboratory, press } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";
import { flaws } from "./lib/steps.mjs";
import { idle } from "./lib/wait.mjs";

const CONTROLS_MAX = 20;
const laptop = { viewport: { width: 1366, height: 768 } };
/** A short and a long figure, a fix, a pair, a program of the catalogue and charts. */
const SAMPLE = [
  "redis-lock-pause",
  "raft-figure-8",
  "redis-lock-pause?fencing=on",
  "raft-leader-cut-off?step-down=off&picture=pair",
  "kafka-consumer-commit-before",
  "service-chain-outage-stays",
];

async function visiting(link, options, use) {
  const visit = await laboratory(browser, site, link, { picture: null, ...options });
  try {
    await visit.page.locator(".document .sequence svg").first().waitFor();
    await idle(visit.page);
    await use(visit.page);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

async function show(page, link) {
  await page.evaluate(() => scrollTo(0, 0));
  await follow(page, `1/${link}`);
  await idle(page);
  await page.locator(".document .sequence svg").first().waitFor();
}

/** Runs in the page: the names of the controls in the window, outside the figure. */
function controls() {
  const all = document.querySelectorAll("a[href], button, summary, input, select");
  const isShown = (control) => {
    const box = control.getBoundingClientRect();
    const top = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
    return control.contains(top) && !control.closest("#flow");
  };
  return [...all].filter(isShown).map((control) => control.ariaLabel ?? control.textContent);
}

/** Runs in the page: whether the figure is cut off by its box or by the window's width. */
function clipping() {
  const figure = document.querySelector(".sequence");
  const [box, contents] = [figure, figure.firstElementChild].map((element) => element.getBoundingClientRect());
  const flow = document.querySelector("#flow").getBoundingClientRect();
  return {
    isCut: contents.top < box.top - 1 || contents.bottom > Math.min(box.bottom, flow.bottom) + 1,
    isTooWide: document.documentElement.scrollWidth > innerWidth || contents.right > flow.right + 1,
    scrolled: scrollY,
  };
}

const isInWindow = (locator) =>
  locator.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top >= 0 && bottom <= innerHeight;
  });

test("a figure of eight rows is whole on a laptop, with the title, the outcome and the main action", () =>
  visiting("1/redis-lock-pause", laptop, async (page) => {
    // The second is the catalogue's tallest figure of eight rows.
    for (const id of ["redis-lock-pause", "redlock-clock-jump"]) {
      await show(page, id);
      assert.equal(await page.locator(".sequence li").count(), 8);
      for (const selector of ["h1", ".sequence li:first-child", ".sequence li:last-child", ".suggestions .first"]) {
        assert.ok(await isInWindow(page.locator(selector)), `${id}: ${selector}`);
      }
      assert.equal(await page.locator(".verdict-line, #scrubber").count(), 0);
      assert.equal(await page.getByText(/^Step \d+ of \d+$|^Event \d+ of/).count(), 1);
    }
  }));

for (const [width, height] of [[360, 640], [390, 664], [680, 768], [1366, 768], [1920, 1080]]) {
  for (const locale of ["en", "zh-CN"]) {
    test(`at ${width} × ${height} in ${locale}, the figure is whole among at most ${CONTROLS_MAX} controls`, () =>
      visiting(`1/${SAMPLE[0]}`, { viewport: { width, height }, locale, hasTouch: width < 600 }, async (page) => {
        for (const link of SAMPLE) {
          await show(page, link);
          assert.deepEqual(await page.evaluate(clipping), { isCut: false, isTooWide: false, scrolled: 0 }, link);
          assert.deepEqual(await page.evaluate(flaws), [], link);
          const names = await page.evaluate(controls);
          assert.ok(names.length > 8 && names.length <= CONTROLS_MAX, `${link}: ${names.join(", ")}`);
        }
      }));
  }
}

test("the page follows the playhead, and a link to a late step opens with that step in view", () =>
  visiting("1/raft-figure-8?t=100s", { viewport: { width: 390, height: 664 } }, async (page) => {
    const current = page.locator("#current-step");
    await idle(page);
    assert.ok((await page.evaluate(() => scrollY)) > 0);
    assert.ok(await isInWindow(current));

    await press(page, "Home", "ArrowDown");
    await idle(page);
    assert.ok(await isInWindow(current));
    await press(page, "End");
    await idle(page);
    assert.ok(await isInWindow(current));
    assert.ok(await isInWindow(page.locator("#play")));
  }));

test("only a change that matters to the reader has a sentence, and its settings are in the details", () =>
  visiting("1/redis-lock-pause?seed=2", laptop, async (page) => {
    assert.equal(await page.locator(".variation").count(), 0);
    await show(page, "redis-lock-pause?fencing=on");
    assert.doesNotMatch(await page.locator(".variation").innerText(), /→|=/);
    await page.locator("#line-settings").click();
    await page.locator(".run-details", { hasText: "Fencing token: off → on" }).waitFor();
  }));

test("the menu has the site's pages and the theme", () =>
  visiting("1/redis-lock-pause", laptop, async (page) => {
    await page.locator(".site-menu summary").click();
    await page.keyboard.press("Escape");
    await page.locator(".site-menu:not([open])").waitFor();
    await page.locator(".site-menu summary").click();
    await page.locator("#theme").click();
    await page.locator(":root[data-theme=light]").waitFor();
    await page.getByRole("link", { name: "Check SQL" }).click();
    await page.locator(".site-menu").waitFor({ state: "detached" });
  }));

test("a sandbox's fix leads with what it has saved", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-sandbox", { picture: null });
  await visit.page.locator("#try-2").click();
  await visit.page.locator(".live-guide.is-waiting #proceed").click();
  await visit.page.locator(".live-status.is-held", { hasText: /never overwritten.*Still: Two lock holders/ }).waitFor();
  await visit.close();
});
