// The stage: a run shown a sentence a press, by the keys that clickers send or by a finger; and talks of several runs.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { open, started } from "./lib/browser.mjs";
import { address, laboratory, narration, press, question, unfold } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

const granted = { permissions: ["clipboard-read", "clipboard-write"] };
const dies = "1/2pc-coordinator-dies";
const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

/** What stands on the stage, once it is something else than before. */
async function told(page, before = "") {
  const sentence = await page.waitForFunction((before) => {
    const now = document.querySelector(".presenting h1")?.textContent;
    return now && now !== before && now;
  }, before);
  return sentence.jsonValue();
}

/** Presses a key for every sentence until `over`, and gives them. */
async function sentences(page, key, over) {
  const all = [await told(page)];
  while (!(await over())) {
    await page.keyboard.press(key);
    all.push(await told(page, all.at(-1)));
    assert.ok(all.length < 60, "it never ends");
  }
  return all;
}

async function fullscreen(page, wanted) {
  await page.waitForFunction((wanted) => Boolean(document.fullscreenElement) === wanted, wanted);
  // `fullscreenchange` fires in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

test("f opens with the question; each press tells one thing; leaving returns to the same instant", async () => {
  const visit = await laboratory(browser, site, dies);
  const { page } = visit;
  const asked = await question(page).innerText();
  await press(page, "Home", "ArrowRight", "ArrowRight", "ArrowRight");
  const stood = await narration(page);
  await page.keyboard.press("f");
  assert.equal(await told(page), asked);
  await fullscreen(page, true);
  assert.equal(await page.locator(".bar, .transport").count(), 0, "nothing stands around it");
  // Whoever leaves at the question finds the run as it was.
  await page.keyboard.press("Escape");
  await page.locator(".presenting").waitFor({ state: "detached" });
  assert.equal(await narration(page), stood);
  await page.waitForFunction(() => document.activeElement?.id === "flow");
  await fullscreen(page, false);

  await page.keyboard.press("f");
  await fullscreen(page, true);
  await told(page);
  const all = [asked];
  for (const key of ["PageDown", " ", "ArrowRight"]) {
    await page.keyboard.press(key);
    all.push(await told(page, all.at(-1)));
  }
  for (const [key, expected] of [["PageUp", all[2]], ["ArrowLeft", all[1]], ["PageUp", asked], ["PageDown", all[1]]]) {
    await page.keyboard.press(key);
    await page.locator(".presenting h1", { hasText: expected }).waitFor();
  }
  for (const key of ["b", "."]) {
    await page.keyboard.press(key);
    await page.locator(".presenting.blank").waitFor();
    // Going on brings back what was there.
    await page.keyboard.press(key === "b" ? "b" : "PageDown");
    await page.locator(".presenting:not(.blank)").waitFor();
    assert.equal(await told(page), all[1]);
  }
  await page.keyboard.press("Escape");
  await page.locator(".presenting").waitFor({ state: "detached" });
  assert.equal(await narration(page), all[1]);
  await fullscreen(page, false);
  visit.assertQuiet();
  await visit.close();
});

test("the last row can read it: words of the picture are some 3 % of the screen's height", async () => {
  const visit = await laboratory(browser, site, dies, { viewport: { width: 1920, height: 1080 } });
  const { page } = visit;
  await page.locator("#full-screen").click();
  await told(page);
  for (let beat = 0; beat < 3; beat += 1) await page.keyboard.press("PageDown");
  await page.waitForFunction(() => {
    const svg = document.querySelector(".presenting .paper");
    if (!svg) return false;
    const size = 13 * (svg.getBoundingClientRect().width / svg.viewBox.baseVal.width);
    return size > innerHeight * 0.025 && size < innerHeight * 0.035;
  });
  const fits = await page.evaluate(() => {
    const holder = document.querySelector(".presenting .renderer");
    return holder.scrollHeight <= holder.clientHeight + 1 && document.documentElement.scrollWidth <= innerWidth;
  });
  assert.equal(fits, true, "all lanes are in sight");
  const { violations } = await axe(page).analyze();
  assert.deepEqual(violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)]), []);
  visit.assertQuiet();
  await visit.close();
});

test("a talk is collected from run to run, put in order, and handed on as one link", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  const { page } = visit;
  const add = async () => {
    await unfold(page);
    await page.locator("#open-talk").click();
    await page.locator("#add-run").click();
  };
  await add();
  await page.keyboard.press("Escape");
  await page.evaluate(() => (location.hash = "1/3pc-all-yes"));
  await address(page, /3pc-all-yes/);
  await page.locator("h1.question").waitFor();
  await add();
  const names = () => page.locator(".sharing ol .name").allInnerTexts();
  const [first, second] = await names();
  assert.notEqual(first, second);
  await page.getByRole("button", { name: `Earlier: ${second}` }).click();
  assert.deepEqual(await names(), [second, first]);
  await page.locator("#add-link").pressSequentially("1/2pc?seed=7&crash=c@12ms");
  await page.keyboard.press("Enter");
  await page.locator(".sharing ol li").nth(2).waitFor();
  await page.getByRole("button", { name: /^Remove/ }).last().click();
  await page.locator("#add-link").fill("no link at all");
  await page.keyboard.press("Enter");
  await page.locator(".sharing [role=alert]").waitFor();
  assert.deepEqual(await names(), [second, first]);
  await page.locator("#copy-talk").click();
  await page.locator(".sharing .talk [role=status]", { hasText: "Copied" }).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(link, /#1[/]talk[?]scene=3pc-all-yes;.*&scene=2pc-coordinator-dies;/);
  await page.locator("#start-talk").click();
  assert.equal(await told(page), second);
  visit.assertQuiet();
  await visit.close();

  // Somebody else opens it.
  const audience = await open(browser, link, { reducedMotion: "reduce" });
  await started(audience.page);
  const next = audience.page.locator(".presenting .coming");
  assert.equal(await told(audience.page), second);
  assert.equal(await next.innerText(), "", "what comes next is not told before this is over");
  const told3pc = await sentences(audience.page, "PageDown", async () => (await next.innerText()) !== "");
  assert.ok(told3pc.length > 2);
  assert.equal(await next.innerText(), `Next: ${first}`);
  await audience.page.keyboard.press("PageDown");
  assert.equal(await told(audience.page, told3pc.at(-1)), first);
  await audience.page.keyboard.press("PageUp");
  assert.equal(await told(audience.page, first), told3pc.at(-1), "back to how the scene before ended");
  // The address stays that of the talk; whoever leaves is on the page of the run.
  assert.match(await audience.page.evaluate(() => location.hash), /^#1[/]talk/);
  await audience.page.keyboard.press("Escape");
  await question(audience.page).waitFor();
  await address(audience.page, /^#1[/]3pc-all-yes/);
  await audience.page.goBack();
  assert.equal(await told(audience.page), second);
  audience.assertQuiet();
  await audience.close();
});

test("a scene that cannot be shown says so, and the talk goes on", async () => {
  const visit = await laboratory(browser, site, "1/talk?scene=nobody-knows-it&scene=2pc-coordinator-dies");
  const { page } = visit;
  const first = await told(page);
  assert.match(first, /^Scene 1 cannot be shown: .*nobody-knows-it/);
  await page.keyboard.press("PageDown");
  assert.doesNotMatch(await told(page, first), /cannot be shown/);
  // A talk of nothing is a link to mend.
  await page.evaluate(() => (location.hash = "1/talk"));
  await page.locator(".trouble", { hasText: "no scenes" }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("a finger turns the pages on a phone that cannot give all of its screen", async () => {
  const talk = `1/talk?scene=2pc-coordinator-dies&lang=zh`;
  const visit = await open(browser, `${site.url}#${talk}`, { reducedMotion: "reduce", ...phone });
  const { page } = visit;
  await page.evaluate(() => Object.defineProperty(document, "fullscreenEnabled", { value: false }));
  await started(page);
  const asked = await told(page);
  const { width, height } = phone.viewport;
  await page.touchscreen.tap(width - 40, height / 2);
  const first = await told(page, asked);
  await page.touchscreen.tap(width - 40, height / 2);
  const second = await told(page, first);
  await page.touchscreen.tap(30, height / 2);
  assert.equal(await told(page, second), first);
  const stage = await page.locator(".presenting").boundingBox();
  assert.deepEqual([stage.x, stage.y, stage.width, stage.height], [0, 0, width, height]);
  await page.locator("#leave-stage").tap();
  await page.locator("#flow").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("a reload returns a talk to its scene", async () => {
  const visit = await open(browser, `${site.url}#1/talk?scene=2pc-all-yes&scene=3pc-all-yes`);
  const { page } = visit;
  await sentences(page, "ArrowRight", async () => /third round/.test(await told(page)));
  await address(page, /&slide=2$/);
  await page.reload();
  assert.match(await told(page), /third round/);
  await visit.close();
});

test("a slide of an untouched sandbox has nothing that the sandbox has played by itself", async () => {
  const visit = await laboratory(browser, site, "1/2pc-sandbox", { ...granted, picture: null, reducedMotion: "no-preference" });
  const { page } = visit;
  await page.locator(".live-guide.is-result").waitFor();
  await unfold(page);
  await page.locator("#open-talk").click();
  await page.locator("#add-run").click();
  const drafts = () => Object.values(localStorage).find((value) => value.includes("scene=2pc-sandbox"));
  assert.doesNotMatch(await (await page.waitForFunction(drafts)).jsonValue(), /place-order/);
  await visit.close();
});

test("a presentation whose style sheet fails says so, and can retry", async () => {
  const visit = await open(browser, "about:blank", { origins: [site.origin] });
  const { page } = visit;
  await page.route("**/presenting.css", (route) => route.fulfill({ status: 503 }), { times: 1 });
  await page.goto(`${site.url}#1/talk?scene=2pc-all-yes`);
  await page.locator("#unavailable").getByRole("button", { name: "Retry" }).click();
  await page.waitForFunction(() => document.querySelector("link[href$='presenting.css']").sheet?.cssRules.length > 0);
  await visit.close();
});
