// The shape of an embedded timeline in a blog's column and on a phone: its orientation, its height, its poster and its verdict.

import { test } from "node:test";
import assert from "node:assert/strict";
import { open } from "./lib/browser.mjs";
import { copied, laboratory, share } from "./lib/laboratory.mjs";
import { post, snippet } from "./lib/post.mjs";
import { browser, site } from "./lib/stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const lock = "1/redis-lock-pause?picture=timeline";
const own = "1/own?drop=bank:charge-reply:api&picture=timeline";
/** The blog's padding on both sides. */
const PADDING = 40;

/**
 * Opens a post whose column has this width.
 * @param {string} body
 * @param {number} width
 * @param {(page: Page) => Promise<void>} use
 */
async function posted(body, width, use) {
  const blog = await post(site, body);
  const viewport = { width: width + PADDING, height: 1000 };
  const visit = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "reduce", viewport, warm: site.url });
  try {
    await use(visit.page);
    visit.assertQuiet();
  } finally {
    await visit.close();
    await blog.close();
  }
}

/**
 * What the reader sees of the embed, once its picture is drawn and as tall as `least`.
 * @param {Page} page
 * @param {number} least
 */
async function shape(page, least) {
  await page.frameLocator("iframe").locator("#flow svg[data-written]").waitFor();
  const seen = await page.frames()[1].waitForFunction((least) => {
    const [flow, paper] = [document.querySelector("#flow"), document.querySelector("#flow svg[data-written]")];
    if (!flow || !paper || flow.clientHeight < least || Math.abs(paper.clientHeight - flow.clientHeight) > 1) return false;
    const texts = [...document.querySelectorAll(".verdict-row, .verdict-row :is(button, span, small), .question")];
    const isCut = texts.some((it) => it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 1);
    return { isHorizontal: paper.classList.contains("right"), picture: flow.clientHeight, height: innerHeight, isCut };
  }, least);
  return (await seen.jsonValue()) || assert.fail("no picture");
}

/** @param {Page} page */
const poster = (page) => page.frameLocator("iframe").locator("[data-poster] #flow g.note").waitFor();

for (const [link, width] of /** @type {const} */ ([[lock, 680], [lock, 380], [own, 600], [own, 380]])) {
  test(`at ${width} px the poster of ${link} has the fault and the violation, and keeps its shape when played`, () =>
    posted(snippet(site, link), width, async (page) => {
      const frame = page.frameLocator("iframe");
      await poster(page);
      const before = await shape(page, width >= 600 ? 410 : 440);
      assert.deepEqual([before.isHorizontal, before.isCut], [width >= 600, false]);
      await frame.locator("#flow text.label.fault").first().waitFor();
      assert.equal(await page.locator("iframe").evaluate((it) => getComputedStyle(it).opacity), "1");
      assert.equal(await frame.locator("#play").isVisible(), false);
      await page.getByRole("button", { name: /^Play/ }).click();
      await frame.locator("#play[aria-label=Pause]").waitFor();
      await frame.locator("#flow g.note").waitFor({ state: "detached" });
      assert.deepEqual(await shape(page, 0), before);
    }));
}

test("a run with more lanes is taller, unless the height attribute or the host's style sheet decides", async () => {
  /** @type {number[]} */
  const heights = [];
  for (const [link, least] of /** @type {const} */ ([["1/leader-follower?followers=1&picture=timeline", 300], ["1/2pc?participants=8&picture=timeline", 550]])) {
    await posted(snippet(site, link), 680, async (page) => void heights.push((await shape(page, least)).height));
  }
  assert.ok(heights[1] > heights[0] + 100, String(heights));
  await posted(snippet(site, lock, 'height="360"') + snippet(site, lock, 'class="step"'), 680, async (page) => {
    await page.waitForFunction(() => document.querySelectorAll('fault-line[style*="--run-height"]').length === 2);
    assert.deepEqual(await page.locator("fault-line").evaluateAll((all) => all.map((it) => it.clientHeight)), [360, 400]);
  });
});

test("the host hears nothing of the poster, and the run plays from where its link says", () =>
  posted(snippet(site, `${lock}&t=2ms`), 680, async (page) => {
    await poster(page);
    const first = await page.locator("fault-line").evaluate((run) => new Promise((resolve) => {
      run.addEventListener("step", (event) => resolve(/** @type {CustomEvent} */ (event).detail.t));
      run.shadowRoot?.querySelector("button")?.click();
    }));
    assert.equal(first, "2ms");
  }));

for (const format of ["embed", "frame"]) {
  test(`the share dialog's ${format} snippet fits an own program in a column and on a phone`, async () => {
    const author = await laboratory(browser, site, own, { permissions: ["clipboard-read", "clipboard-write"] });
    await share(author.page, format);
    const html = (await copied(author.page)).replace(/<script.*<\/script>/, "");
    await author.close();
    await posted(html, 680, async (page) => {
      const column = await shape(page, 410);
      assert.deepEqual([column.isHorizontal, column.isCut], [true, false]);
      await page.setViewportSize({ width: 380 + PADDING, height: 1000 });
      await page.frameLocator("iframe").locator("#flow svg.downwards").waitFor();
      assert.equal((await shape(page, 440)).isCut, false);
    });
  });
}
