// Choosing what comes next: with a finger in Chinese, with keys in English. A choice decides how the run ends, is part of
// the link, and can be taken back.

import { test } from "node:test";
import assert from "node:assert/strict";
import { actions, address, laboratory } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

/** Two clients each believe that they hold the lock, and both their writes are under way. */
const TWO_WRITES = "1/redis-lock-pause?seed=18&retry=45s&pause=c1@before:write.1:r+31.807s&t=32.809s";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true, locale: "zh-CN", deviceScaleFactor: 1 };

/** The rows of the list, once it is known how each would end. */
async function rows(page) {
  await page.waitForFunction(() => {
    const all = document.querySelectorAll("#next .row");
    return all.length > 0 && [...all].every((row) => row.querySelector(".end").textContent);
  });
  return page.locator("#next .row").evaluateAll((all) => all.map((row) => ({ what: row.querySelector(".what").textContent, end: row.querySelector(".end").textContent })));
}

test("with a finger: the second write comes first, is taken back, and the run plays on", async () => {
  const visit = await laboratory(browser, site, TWO_WRITES, phone);
  const { page } = visit;
  await actions(page);
  await page.locator("#what-next").tap();
  const before = await rows(page);
  assert.match(before[0].what, /收到/);
  assert.ok((await page.locator(".paper circle.number").count()) >= 2, "what is under way leads to its number");
  for (const height of await page.locator("#next button").evaluateAll((all) => all.map((button) => button.getBoundingClientRect().height))) {
    assert.ok(height >= 44, `a target of ${height} px`);
  }
  const written = await page.evaluate(() => location.hash);
  await page.locator("#next .row").nth(1).tap();
  await page.locator("#take-back").waitFor();
  assert.equal(await page.locator("#next .chosen li").count(), 1);
  assert.match(await page.locator("#next .chosen li").innerText(), new RegExp(before[1].what.slice(0, 6)));
  await address(page, /first=/);
  await page.locator("#take-back").tap();
  await page.waitForFunction(() => !/first=/.test(location.hash));
  assert.deepEqual(await rows(page), before);
  assert.equal(await page.evaluate(() => location.hash), written);
  visit.assertQuiet();
  await visit.close();
});

test("with keys: a digit chooses, the link opens the same choice, Escape leads back", async () => {
  const visit = await laboratory(browser, site, TWO_WRITES);
  const { page } = visit;
  await actions(page);
  await page.locator("#what-next").focus();
  await page.keyboard.press("Enter");
  const before = await rows(page);
  assert.match(before[0].what, /receives “write”/);
  await page.keyboard.press("2");
  await page.locator("#take-back").waitFor();
  const chosen = await page.locator("#next .chosen").innerText();
  const link = await address(page, /first=/);
  await page.keyboard.press("Escape");
  await page.locator("#next").waitFor({ state: "detached" });
  assert.equal(await page.evaluate(() => document.activeElement.id), "flow");
  await actions(page);
  assert.ok(await page.locator("#what-next").isVisible());
  await visit.close();

  const again = await laboratory(browser, site, link.slice(1));
  await actions(again.page);
  await again.page.locator("#what-next").click();
  await again.page.locator("#take-back").waitFor();
  assert.equal(await again.page.locator("#next .chosen").innerText(), chosen);
  again.assertQuiet();
  await again.close();
});

test("who may only look is not asked", async () => {
  const visit = await laboratory(browser, site, `${TWO_WRITES}&readonly=1`);
  await actions(visit.page);
  assert.equal(await visit.page.locator("#what-next").count(), 0);
  await visit.close();
});
