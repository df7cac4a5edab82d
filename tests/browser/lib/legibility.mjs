// Every sandbox that has tries, at rest and at each stop of each try, in the browser's own fonts.

import assert from "node:assert/strict";
import { test } from "node:test";
import { inLive, watchUntilStop, sandboxLinks } from "./live.mjs";
import { browser, site } from "./stage.mjs";
import { frames } from "./wait.mjs";

/** Runs in the page. Returns the texts that are too small, cut or covered, and the buttons that are out of view. */
function flaws() {
  document.getAnimations().forEach((animation) => animation.finish());
  const view = document.querySelector(".live-view");
  const boxOf = (element) => element.getBoundingClientRect();
  // A text's box includes its line spacing, which grows with the picture.
  const zoom = Math.max(1, view.querySelector("#flow text").getScreenCTM().a);
  const share = (one, other) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 &&
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 5 * zoom;

  const frame = boxOf(view.querySelector("#flow"));
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  const texts = [...view.querySelectorAll("#flow text")].filter(isShown).map((text) => [text, boxOf(text)]);
  const isFlawed = ([text, box]) =>
    parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a < 11.95 ||
    text.textContent.includes("…") ||
    box.left < frame.left - 1 ||
    box.right > frame.right + 1 ||
    texts.some(([other, own]) => other !== text && share(box, own));

  const words = view.querySelectorAll(".live-guide > [role=status], .live-tries, :is(.live-tries, .live-guide, .live-tools) :is(a, button, b, span)");
  const isCut = (element) => element.scrollWidth > element.clientWidth + 1 || element.scrollHeight > element.clientHeight + 3;
  const title = document.querySelector(".sandbox h1");
  const breaksInside = ({ 0: word, index }) => {
    const range = new Range();
    range.setStart(title.firstChild, index);
    range.setEnd(title.firstChild, index + word.length);
    return range.getClientRects().length > 1;
  };
  const mainButtons = view.querySelectorAll(innerWidth > innerHeight ? "#flow, a, button" : "#flow, #proceed, #tool-0");
  return [
    ...texts.filter(isFlawed).map(([text]) => text),
    ...([...title.textContent.matchAll(/[A-Za-z]+/g)].some(breaksInside) ? [title] : []),
    ...[...words].filter((element) => isShown(element) && isCut(element)),
    ...[...mainButtons].filter((button) => isShown(button) && boxOf(button).bottom + scrollY > innerHeight + 4),
  ].map((element) => element.textContent || element.id);
}

/** Runs in the page. */
async function open(link) {
  const title = () => document.querySelector(".sandbox h1")?.textContent;
  const previous = title();
  location.hash = link;
  while ([previous, undefined].includes(title())) await new Promise(requestAnimationFrame);
}

/** Calls `look` at rest and at every stop. Returns the number of tries. */
async function follow(page, look) {
  const count = await page.locator(".live-tries button").count();
  if (count > 0) await look();

  for (let index = 0; index < count; index += 1) {
    await page.locator(`#try-${index}`).dispatchEvent("click");
    for (let isOver = false; !isOver; ) {
      await frames(page);
      await watchUntilStop(page);
      await look();
      isOver = (await page.locator(".live-guide.is-result").count()) > 0;
      if (!isOver) await page.locator("#proceed").dispatchEvent("click");
    }
  }
  return count;
}

/** Declares the tests of one screen. */
export function testEveryTry(screen) {
  for (const locale of ["en", "zh"]) {
    test(`every try is legible at ${screen.viewport.width} × ${screen.viewport.height} in ${locale}`, async () => {
      const problems = new Set();
      let tries = 0;

      const playAll = async (page) => {
        for (const link of await sandboxLinks(page)) {
          await page.evaluate(open, `#${link}`);
          await page.locator(".live-transport select").selectOption({ label: "4×" });
          tries += await follow(page, async () => (await page.evaluate(flaws)).forEach((text) => problems.add(`${link}: ${text}`)));
        }
      };
      await inLive(browser, site, "", playAll, { ...screen, locale });

      assert.ok(tries >= 80, `only ${tries} tries were played`);
      assert.deepEqual([...problems], []);
    });
  }
}
