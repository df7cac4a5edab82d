// The course's puzzles, on a phone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { phone, studying } from "./lib/course.mjs";
import { idle } from "./lib/wait.mjs";

/** Taps the last arrow or call with this label, and gives the run's frame with the open menu. */
async function tapLabel(page, label) {
  const run = page.frameLocator("fault-line iframe");
  await page.locator("fault-line iframe:not([inert])").scrollIntoViewIfNeeded();
  const text = run.locator("#flow svg text", { hasText: label }).last();
  await text.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await text.boundingBox();
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await run.locator(".popover").waitFor();
  return run;
}

/** A button below the run, once the frame has its height. A press while the frame grows would land in the frame. */
async function belowRun(page, id) {
  await page.locator("fault-line").scrollIntoViewIfNeeded();
  await page.locator("fault-line iframe:not([inert])").waitFor();
  await idle(page.frames()[1]);
  await idle(page);
  return page.locator(id);
}

const headline = (page, hasText) => page.locator(".judging .headline", { hasText });

test("a puzzle is solved by taps alone, and the course remembers it", async () => {
  await studying("course/overwrite-document/", async (page) => {
    await headline(page, "Without faults, the property holds").waitFor();
    assert.equal(await page.locator("#explanation").isVisible(), false);
    await (await tapLabel(page, "save([1])")).getByRole("menuitem", { name: "Delay by 4 ms" }).tap();
    await headline(page, "With 1 fault, the property still holds").waitFor();
    await (await belowRun(page, "#again")).tap();
    await headline(page, "Without faults").waitFor();
    await (await tapLabel(page, "save([1])")).getByRole("menuitem", { name: /Delay by \d+ s/ }).tap();
    await headline(page, "Solved with 1 fault, the fewest possible").waitFor();
    await page.getByText("fencing token").waitFor();
    await page.locator(".bar").getByRole("link", { name: "Course" }).tap();
    await page.locator("[data-puzzle=overwrite-document] .held", { hasText: "1 fault" }).waitFor();
  }, phone);
});

test("the given solution solves a puzzle, but not for the reader", async () => {
  await studying("course/lose-quorum-write/zh/", async (page) => {
    await (await belowRun(page, "#give-up")).tap();
    await headline(page, "用了 2 个故障，已是最少").waitFor();
    await page.frameLocator("fault-line iframe").locator(".is-violated").first().waitFor();
    assert.equal(await page.evaluate(() => localStorage.length), 0);
  }, phone);
});

test("the ruler does not repeat the playhead's time", async () => {
  await studying("course/charge-twice/", async (page) => {
    await (await belowRun(page, "#give-up")).click();
    const run = page.frameLocator("fault-line iframe");
    await run.locator("#flow svg text", { hasText: "Line 30 is false" }).waitFor();
    await idle(page.frames()[1]);
    assert.equal(await run.locator("#flow svg text").getByText("3 s", { exact: true }).count(), 1);
  });
});

test("the fault menu describes a fault without giving its verdict away, and a crash without a restart gets advice", async () => {
  await studying("course/charge-twice/", async (page) => {
    const run = await tapLabel(page, /^charge$/);
    await run.locator(".said", { hasText: "Crash api" }).waitFor();
    await run.getByLabel("Duration").selectOption("1 s");
    await run.locator(".said", { hasText: "Restart api" }).waitFor();
    assert.equal(await run.locator(".said p").count(), 1, "this fault solves the puzzle, which the menu must not say");
    await run.getByLabel("Duration").selectOption("forever");
    await run.getByRole("menuitem", { name: "Crash", exact: true }).tap();
    await page.getByText("api stays down").waitFor();
    await idle(page.frames()[1]);
    const { y, height } = await page.getByText("api stays down").boundingBox();
    assert.ok(y >= 0 && y + height <= 664, `the advice is at ${y}`);
  }, { ...phone, viewport: { width: 390, height: 664 } });
});

test("on the narrowest phone, the menu's common faults and then every card are in view", async () => {
  await studying("course/credit-twice/", async (page) => {
    const run = await tapLabel(page, /^put$/);
    const items = ["Crash, restart after 1 s", "Crash", "Pause for 10 s", "Isolate (partition)", "More faults…"];
    assert.deepEqual(await run.getByRole("menuitem").allInnerTexts(), items);
    await run.locator(".when select").selectOption({ label: "just before it receives “add response” from PostgreSQL" });
    await run.locator(".said", { hasText: "Crash Consumer just before it receives" }).waitFor();
    await run.getByRole("menuitem", { name: "Crash, restart" }).tap();
    await run.locator("#restore").waitFor();
    const overflow = (parts) => parts.filter((part) => part.getBoundingClientRect().right > innerWidth).length;
    assert.equal(await run.locator("#flow, #flow .head, .embed-tools > *").evaluateAll(overflow), 0);
  }, { ...phone, viewport: { width: 320, height: 640 } });
});

test("a tap on an idle stretch of a lifeline injects the fault before the node's next event", async () => {
  await studying("course/lose-quorum-write/", async (page) => {
    const run = page.frameLocator("fault-line iframe");
    await page.locator("fault-line iframe:not([inert])").scrollIntoViewIfNeeded();
    for (const lane of [1, 2]) {
      const card = await run.locator("#flow .head").nth(lane).boundingBox();
      const gap = await run.locator("#flow svg text", { hasText: /^\+(30|29) s$/ }).boundingBox();
      await page.touchscreen.tap(card.x + card.width / 2, gap.y + gap.height);
      await run.getByRole("menuitem", { name: "Crash, restart" }).tap();
      await headline(page, lane === 1 ? "With 1 fault" : "Solved with 2 faults").waitFor();
    }
  }, phone);
});
