// The scroll position after following a link, and after going back.

import { test } from "node:test";
import assert from "node:assert/strict";
import { laboratory } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

test("a scenario opens at its top, and going back restores the position in the contents", async () => {
  const visit = await laboratory(browser, site);
  const { page } = visit;
  await page.locator(".chapters button").first().click();

  // Playwright scrolls again if the link moves, so only the click itself knows the position.
  await page.evaluate(() => addEventListener("click", () => (window.clickedAt = scrollY), true));
  await page.locator("a.entry").nth(12).click();
  const left = await page.evaluate(() => window.clickedAt);
  assert.ok(left > 200, `the contents were scrolled by ${left} px`);

  await page.locator("a.entry").first().waitFor({ state: "detached" });
  assert.equal(await page.evaluate(() => scrollY), 0);
  // The scenario's page is too short to be scrolled as far.
  const shorter = await page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
  assert.ok(shorter < left - 200, `it can be scrolled by ${shorter} px`);

  await page.goBack();
  await page.waitForFunction((left) => Math.abs(scrollY - left) < 200, left);
  visit.assertQuiet();
  await visit.close();
});
