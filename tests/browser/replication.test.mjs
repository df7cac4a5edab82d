// Several copies of one value, as visitors meet them.

import { test } from "node:test";
import assert from "node:assert/strict";
import { address, laboratory, section } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };

test("a finger slides R up to N, and the stale read is gone", async () => {
  const visit = await laboratory(browser, site, "1/quorum-store-stale-read", phone);
  const { page } = visit;
  await page.locator(".verdict-line", { hasText: "A read missed" }).waitFor();
  await section(page, "parameters");
  const slider = page.locator("#parameter-r + input[type=range]");
  const { width, height } = await slider.boundingBox();
  // The third of six values.
  await slider.tap({ position: { x: 0.41 * width, y: height / 2 } });
  await address(page, /[?&]r=3/);
  assert.equal(await page.locator("#parameter-r").inputValue(), "3");
  await page.locator(".variation", { hasText: /(3|three)[^:]*: / }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("the measured share of fresh reads stands beside the published one", async () => {
  const visit = await laboratory(browser, site, "1/quorum-store-how-stale");
  const figures = visit.page.locator(".figures-asked li");
  await figures.first().waitFor();
  const [measured, published] = (await figures.allInnerTexts()).map((line) => Number(line.split(": ")[1]));
  assert.equal(published, 0.439);
  assert.ok(Math.abs(measured - published) < 0.1, `${measured}`);
  visit.assertQuiet();
  await visit.close();
});

test("the history names the read that went back", async () => {
  const visit = await laboratory(browser, site, "1/partitioned-register-new-then-old");
  await visit.page.getByText("Client 2 read nil after it had read 1").first().waitFor();
  visit.assertQuiet();
  await visit.close();
});
