// A visitor's story: watch, break, undo, change, share; with the pointer and by keys alone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { actions, address, apply, copiedLink, follow, laboratory, narration, offered, press, question, section, step } from "./lib/laboratory.mjs";
import { clock, playEvents } from "./lib/live.mjs";
import { browser, site } from "./lib/stage.mjs";
import { fastForward, idle } from "./lib/wait.mjs";

const granted = { permissions: ["clipboard-read", "clipboard-write"] };

test("a scenario rests on its decisive event; Play replays it from the start and ends there", async () => {
  const visit = await laboratory(browser, site, "1/2pc-coordinator-dies", { reducedMotion: "no-preference" });
  const { page } = visit;
  await page.locator("#play[aria-label=Play]").waitFor();
  const [decisive, sentence] = [await step(page), await narration(page)];
  assert.ok(decisive > 1, `it opens on event ${decisive}`);
  await page.locator("#play").click();
  await page.locator("#play[aria-label=Pause]").waitFor();
  assert.ok((await step(page)) < decisive);
  await fastForward(page);
  await page.locator("#play:not([aria-label=Pause])").waitFor();
  assert.deepEqual([await step(page), await narration(page)], [decisive, sentence]);
  visit.assertQuiet();
  await visit.close();
});

test("the step bar and the buttons go from key step to key step", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-pause");
  const { page } = visit;
  await page.locator(".step-bar button").nth(1).click();
  await page.locator(".step-bar small", { hasText: "Key event 2/" }).waitFor();
  await page.getByRole("button", { name: "Next step" }).click();
  await page.locator(".step-bar button:nth-child(3)[aria-current=step]").waitFor();
  await page.getByRole("button", { name: "Previous step" }).click();
  await page.locator(".step-bar button:nth-child(2)[aria-current=step]").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("settings and the legend open beside the picture, on one screen", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-pause");
  const { page } = visit;
  for (const [button, content] of [["#line-settings", ".parameters"], ["#open-legend", ".legend-marks"]]) {
    await page.locator(button).click();
    await page.locator(`#drawer:focus ${content}`).waitFor();
    const [flow, drawer, row] = await Promise.all(["#flow", "#drawer", ".actions"].map((part) => page.locator(part).boundingBox()));
    assert.ok(flow.x + flow.width <= drawer.x && flow.height >= 550 && row.y + row.height <= 900, JSON.stringify({ flow, drawer, row }));
    await page.keyboard.press("Escape");
    await page.locator(`${button}[aria-expanded=false]:focus`).waitFor();
  }
  visit.assertQuiet();
  await visit.close();
});

test("a fault's chip removes it, and Undo brings it back", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-pause");
  const { page } = visit;
  await page.locator(".fault-chip button").click();
  await page.locator(".verdict-line.is-held").waitFor();
  assert.equal(await page.locator(".fault-chip, .fixes-run").count(), 0);
  await page.locator("#undo").click();
  await page.locator(".verdict-line.is-violated").waitFor();
  await page.locator(".fixes-run").first().waitFor();
  assert.equal(await page.locator(".button.fix").count(), 0, "only a search makes a fix green");
  visit.assertQuiet();
  await visit.close();
});

test("the front page's sandbox plays by itself, and stands still when it is paused", async () => {
  const visit = await laboratory(browser, site, "", { reducedMotion: "no-preference" });
  const { page } = visit;
  await fastForward(page);
  await playEvents(page, 2);
  await page.locator("#play[aria-label=Pause]").click();
  await page.locator("#play[aria-label=Play]").waitFor();
  const paused = await clock(page);
  await idle(page);
  assert.equal(await clock(page), paused);
  visit.assertQuiet();
  await visit.close();
});

test("play, step, step back, jump and scrub move the pen", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=0ms");
  const { page } = visit;
  await press(page, "Home");
  const first = await narration(page);
  await press(page, "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight");
  const sixth = await narration(page);
  assert.notEqual(sixth, first);
  await press(page, "ArrowLeft", "ArrowRight");
  assert.equal(await narration(page), sixth);
  await press(page, "End");
  const last = await narration(page);
  assert.notEqual(last, sixth);
  const scrubber = page.locator("#scrubber");
  const box = await scrubber.boundingBox();
  await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  const middle = Number(await scrubber.inputValue());
  assert.ok(middle > 0 && middle < Number(await scrubber.getAttribute("max")), `scrubbed to ${middle}`);
  await page.locator("#play").click();
  await page.waitForFunction((middle) => Number(document.querySelector("#scrubber").value) > middle, middle);
  visit.assertQuiet();
  await visit.close();
});

/** How every property stands at the pen. */
async function checked(page) {
  await section(page, "modelled");
  return page.locator(".verdict-list").innerText();
}

test("a crash by pointing blocks the databases, and the link replays it elsewhere", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms", granted);
  const { page } = visit;
  // The pen stands at the coordinator's receipt of the order; walk to where it has collected every vote.
  await press(page, ...Array(9).fill("ArrowRight"));
  await press(page, "ArrowUp", "ArrowUp", "ArrowUp", "ArrowUp", "ArrowDown");
  await apply(page, /^Crash/);
  const link = await address(page, /crash=c@/);
  assert.match(link, /^#1\/2pc/);
  await section(page, "faults");
  assert.equal(await page.locator(".faults .fault .notation").first().inputValue().then((text) => text.startsWith("crash=c@")), true);
  await press(page, "End");
  const standing = await checked(page);
  assert.match(standing, /(doubt|answer)[^]*not met by the end/i);
  await page.locator("#share").click();
  const shared = await copiedLink(page);
  assert.match(shared, /digest=[0-9a-f]{8}/);
  assert.ok(shared.length < 2_000);
  visit.assertQuiet();
  await visit.close();

  const colleague = await laboratory(browser, site, shared.split("#")[1]);
  assert.equal(await colleague.page.locator(".warning").count(), 0, "the link replays to another end");
  await press(colleague.page, "End");
  assert.equal(await checked(colleague.page), standing);
  colleague.assertQuiet();
  await colleague.close();
});

test("undo takes an edit back and redo makes it again", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms");
  const { page } = visit;
  await press(page, "ArrowRight");
  await actions(page);
  const name = await offered(page).first().innerText();
  await offered(page).first().click();
  await address(page, /crash|drop|partition|power|pause/);
  // What was chosen stays in its row, with the way back beside it.
  await actions(page);
  const done = page.locator(".row.done", { hasText: name });
  await done.getByRole("button", { name: "Undo" }).click();
  await address(page, /2pc-all-yes(\?t=[^&]*)?$/);
  await done.waitFor({ state: "detached" });
  await offered(page).first().click();
  await address(page, /crash|drop|partition|power|pause/);
  await press(page, "u");
  await address(page, /2pc-all-yes(\?t=[^&]*)?$/);
  await press(page, "r");
  await address(page, /crash|drop|partition|power|pause/);
  visit.assertQuiet();
  await visit.close();
});

test("parameters change the run, and what is no value is refused in place", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms");
  const { page } = visit;
  await section(page, "parameters");
  const field = page.locator("#parameter-participants");
  await field.fill("99");
  await field.press("Enter");
  await page.locator(".parameters .wrong", { hasText: /\S/ }).first().waitFor();
  await field.fill("5");
  await field.press("Enter");
  await address(page, /participants=5/);
  await page.locator("#flow").getByText("p5").first().waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("a fault can be typed, and a wrong one says what is wrong", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms&view=faults");
  const { page } = visit;
  await page.locator("#new-fault").fill("crash=zz@1ms");
  await page.locator("#new-fault").press("Enter");
  await page.locator("#new-fault-problem", { hasText: "zz" }).waitFor();
  await page.locator("#new-fault").fill("crash=p2@3ms");
  await page.locator("#new-fault").press("Enter");
  await address(page, /crash=p2@3ms/);
  visit.assertQuiet();
  await visit.close();
});

test("language and theme change everything at once and stay in the next visit", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms");
  const { page } = visit;
  await page.locator("#language").click();
  await question(page).filter({ hasText: /\p{Script=Han}/u }).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.lang), "zh-Hans");
  assert.match(await narration(page), /\p{Script=Han}/u);
  const ground = () => page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  const light = await ground();
  await page.locator("#theme").click();
  if ((await ground()) === light) await page.locator("#theme").click();
  assert.notEqual(await ground(), light);
  await page.reload();
  await question(page).filter({ hasText: /\p{Script=Han}/u }).waitFor();
  assert.notEqual(await ground(), light);
  visit.assertQuiet();
  await visit.close();
});

test("compare puts the same faults under the other protocol, with what each cost", async () => {
  const visit = await laboratory(browser, site, "1/2pc-coordinator-dies?view=compare");
  const { page } = visit;
  await section(page, "compare");
  const choice = page.locator("#section .choose select, #section .choose button").first();
  if ((await choice.evaluate((element) => element.tagName)) === "SELECT") await choice.selectOption({ index: 1 });
  else await choice.click();
  await page.locator("#section table", { hasText: /Messages/i }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("searching the contents by typing finds a scenario", async () => {
  const visit = await laboratory(browser, site);
  const { page } = visit;
  await page.locator("#search").fill("heuristic");
  const found = page.locator("a.entry").first();
  const asked = await found.locator(".asks").innerText();
  await found.click();
  await question(page).filter({ hasText: asked }).waitFor();
  await page.goBack();
  await page.locator("#search").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("while a followed link waits for its chunks, the run that is left does not write the address", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms");
  const { page } = visit;
  await page.evaluate(() => {
    const { load } = faultlineParts;
    const released = new Promise((release) => (window.release = release));
    faultlineParts.load = (...given) => released.then(() => load(...given));
  });
  await follow(page, "1/shop");
  await press(page, "ArrowRight");
  // The timer that writes the address has fired by then.
  await idle(page);
  assert.equal(await page.evaluate(() => location.hash), "#1/shop");
  await page.evaluate(() => window.release());
  await page.locator("#flow").waitFor({ state: "detached" });
  assert.equal((await page.locator("#speech").textContent()).trim(), "");
  visit.assertQuiet();
  await visit.close();
});

test("the whole story by keys alone: open, crash, verdict, share", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=1ms", granted);
  const { page } = visit;
  const reach = async (selector) => {
    for (let presses = 0; presses < 80; presses += 1) {
      if (await page.evaluate((wanted) => document.activeElement?.matches(wanted), selector)) return;
      await page.keyboard.press("Tab");
    }
    assert.fail(`Tab never reaches ${selector}`);
  };
  await reach("#flow");
  for (let step = 0; step < 6; step += 1) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  // The popover takes the focus: keys pressed before that are the flow's.
  await page.locator(".popover [role=menuitem]:focus").waitFor();
  for (let down = 0; down < 20; down += 1) {
    const name = await page.evaluate(() => document.activeElement?.innerText ?? "");
    if (/^Crash/.test(name)) break;
    await page.keyboard.press("ArrowDown");
  }
  await page.keyboard.press("Enter");
  await address(page, /crash=/);
  await page.keyboard.press("End");
  await page.keyboard.press("?");
  await page.locator("#help-title").waitFor();
  await page.keyboard.press("Escape");
  await page.locator("#help-title").waitFor({ state: "hidden" });
  await page.evaluate(() => document.activeElement?.blur());
  await reach("#share");
  await page.keyboard.press("Enter");
  // The panel puts the focus on what it copies.
  await page.locator("#copy:focus").waitFor();
  await page.keyboard.press("Enter");
  await page.locator("dialog.sharing [role=status]", { hasText: "Copied" }).waitFor();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /crash=.*digest=/);
  await page.keyboard.press("Escape");
  await page.locator("dialog.sharing").waitFor({ state: "detached" });
  assert.equal(await page.evaluate(() => document.activeElement?.id), "share");
  visit.assertQuiet();
  await visit.close();
});
