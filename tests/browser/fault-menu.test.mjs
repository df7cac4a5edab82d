// The fault menu of a node and of an arrow.

import { test } from "node:test";
import assert from "node:assert/strict";
import { address, apply, laboratory, press } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

const byPointing = [
  ["Power loss", /power=/],
  ["Pause", /pause=/],
  ["Isolate (partition)", /partition=/],
  ["Block outbound messages", /oneway=/],
  ["Slow network", /slow=/],
  ["Clock jump: +30 s", /jump=.*\+30s/],
  ["Clock drift: 10% fast", /rate=.*\+100000/],
];
for (const [name, written] of byPointing) {
  test(`a node can be broken by pointing: ${name}`, async () => {
    const visit = await laboratory(browser, site, "1/2pc-all-yes?t=2ms");
    await press(visit.page, "ArrowRight", "ArrowDown", "ArrowUp");
    await apply(visit.page, name);
    await address(visit.page, written);
    visit.assertQuiet();
    await visit.close();
  });
}

const messages = [
  ["Drop", /drop=/],
  ["Delay by 4", /delay=/],
  ["Duplicate", /twice=/],
];
for (const [name, written] of messages) {
  test(`an arrow can be broken by clicking on it: ${name}`, async () => {
    const visit = await laboratory(browser, site, "1/2pc-all-yes?t=6ms");
    const { page } = visit;
    await clickDatagram(page);
    await page.locator(".popover").waitFor();
    const item = page.locator("[role=menuitem]", { hasText: name }).first();
    await item.hover();
    await page.locator(".popover .said", { hasText: /\S/ }).waitFor();
    await item.click();
    await address(page, written);
    visit.assertQuiet();
    await visit.close();
  });
}

test("the fault menu highlights one item, previews its verdicts, and unfolds the rarer faults", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=3ms");
  const { page } = visit;
  await press(page, "Enter");
  const item = (name) => page.getByRole("menuitem", { name, exact: true });
  await item("Crash").and(page.locator(":focus")).waitFor();
  await page.getByRole("menuitem", { name: /^Pause/ }).hover();
  await page.locator(".popover .said", { hasText: /^Pause.*(→|same)/ }).waitFor();
  const highlighted = (items) => items.filter((it) => getComputedStyle(it).backgroundColor !== "rgba(0, 0, 0, 0)").map((it) => it.innerText);
  assert.match((await page.getByRole("menuitem").evaluateAll(highlighted)).join(), /^Pause for [^,]+$/);
  assert.equal(await item("Power loss").count(), 0);
  await page.mouse.move(0, 0);
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await item("Power loss").and(page.locator(":focus")).waitFor();
  await page.keyboard.press("Enter");
  await address(page, /power=/);
  visit.assertQuiet();
  await visit.close();
});

/** Clicks an arrow between the coordinator's lifeline and the first database's: a datagram, which can be lost. */
async function clickDatagram(page) {
  const [coordinator, database] = await Promise.all([1, 2].map((lane) => page.locator("#flow .head").nth(lane).boundingBox()));
  const y = (coordinator.y + coordinator.height / 2 + database.y + database.height / 2) / 2;
  for (let x = 100; x < 600; x += 12) {
    await page.mouse.click(coordinator.x + coordinator.width + x, y);
    if ((await page.locator(".popover").count()) === 0) continue;
    if ((await page.locator("[role=menuitem]", { hasText: "Drop" }).count()) > 0) return;
    await page.keyboard.press("Escape");
  }
  assert.fail("no datagram was hit");
}
