// Every step of every chapter on a small phone: the caption, its button and the picture share the screen.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { launch, open } from "./lib/browser.mjs";
import { dist, serve } from "./lib/server.mjs";

/** What the browser's own bars leave of a 390×844 screen. */
const viewport = { width: 390, height: 664 };
/** Room for the nodes' cards and a few messages. */
const PICTURE_MIN = 320;

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof serve>>} */
let site;
before(async () => {
  // The chapter sizes its pictures, so the app in their frames can be an empty page.
  [browser, site] = await Promise.all([launch(), serve({ cache: true, files: { "/": "" } })]);
});
after(async () => {
  await browser?.close();
  await site?.close();
});

/**
 * Runs in the page. Goes through every step, and gives their number and what was out of view.
 * @param {number} pictureMin
 */
function walk(pictureMin) {
  /** @type {string[]} */
  const problems = [];
  let visited = 0;
  const all = (/** @type {string} */ selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

  /** Whether all of it is on the screen, and nothing covers it. */
  function isInView(/** @type {HTMLElement} */ element) {
    const { top, bottom, left, right } = element.getBoundingClientRect();
    const isOnTop = (/** @type {number} */ y) => element.contains(document.elementFromPoint((left + right) / 2, y));
    return left >= 0 && right <= innerWidth && isOnTop(top + 1) && isOnTop(bottom - 1);
  }

  function check(/** @type {string} */ stage, needsPicture = true) {
    const [caption] = all(`${stage} .steps:not([inert]) > [aria-current]`);
    const [[button], [picture]] = [all(`${stage} [data-next]`), all(`${stage} fault-line`)];
    const complain = (/** @type {string} */ what) => problems.push(`${stage} “${caption.textContent}”: ${what}`);
    if (!isInView(caption)) complain("the caption is hidden");
    if (!isInView(button)) complain("the button is hidden");
    if (!needsPicture) return;
    if (!isInView(picture)) complain("the picture is hidden");
    if (picture.offsetHeight < pictureMin) complain(`the picture is ${picture.offsetHeight} px tall`);
    visited++;
  }

  /** Scrolls as a reader does who stops as soon as the element is on the screen. */
  const approach = (/** @type {HTMLElement} */ element) => element.scrollIntoView({ block: "end" });

  /** Taps back to the first step, and then on to the last. */
  function stepThrough(/** @type {string} */ stage) {
    const [[back], [next]] = [all(`${stage} [data-back]`), all(`${stage} [data-next]`)];
    while (!back.matches(":disabled")) back.click();
    check(stage);
    while (all(`${stage}.ended`).length === 0) {
      next.click();
      check(stage);
    }
  }

  // Half of the first picture is on the screen, and the first tap brings the rest.
  scrollBy(0, all("#calm")[0].getBoundingClientRect().top - innerHeight / 2);
  check("#calm", false);
  all("#calm [data-next]")[0].click();
  stepThrough("#calm");
  for (const option of [...all("#guess .options button").slice(0, 1), ...all("#cure .options button")]) {
    approach(option);
    option.click();
    stepThrough(`#${option.closest("section")?.id}`);
  }
  return { problems, unvisited: all(".steps > li").length - visited };
}

/** Runs in the page. Gives the clipped links of the contents, and the titles that wrap between two Chinese characters. */
function brokenHeadings() {
  const clipped = [...document.querySelectorAll(".chapter-contents a")].filter(
    (link) => link.getBoundingClientRect().right > innerWidth,
  );
  const split = [...document.querySelectorAll("h1, h2")].filter(({ firstChild: text }) => {
    const pairs = [...(text?.textContent ?? "").matchAll(/(?=\p{Script=Han}{2})/gu)];
    return pairs.some(({ index }) => {
      const range = new Range();
      range.setStart(/** @type {Node} */ (text), index);
      range.setEnd(/** @type {Node} */ (text), index + 2);
      return new Set([...range.getClientRects()].map(({ top }) => top)).size > 1;
    });
  });
  return [...clipped, ...split].map(({ textContent }) => `“${textContent}” is clipped or split`);
}

for (const [language, folder] of [["English", ""], ["Chinese", "zh/"]]) {
  test(`every ${language} caption is on the screen with its button and its picture`, async () => {
    const ids = await readdir(join(dist, "learn"));
    assert.ok(ids.length >= 13, `only ${ids.length} chapters`);
    const visit = await open(browser, site.url, { viewport, isMobile: true, hasTouch: true });
    const { page } = visit;
    const problems = [];
    for (const id of ids) {
      await page.goto(`${site.url}learn/${id}/${folder}`);
      const walked = await page.evaluate(walk, PICTURE_MIN);
      assert.equal(walked.unvisited, 0, id);
      problems.push(...[...walked.problems, ...(await page.evaluate(brokenHeadings))].map((problem) => `${id}: ${problem}`));
    }
    assert.deepEqual(problems, []);
    await visit.close();
  });
}
