// A phone in Chinese, as most learners hold it: real taps, pinyin, and what one reads and presses in sight.

import { test } from "node:test";
import assert from "node:assert/strict";
import { open, started } from "./lib/browser.mjs";
import { actions, address, follow, laboratory, offered } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";
import { frames, idle } from "./lib/wait.mjs";

const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, locale: "zh-CN", deviceScaleFactor: 1 };

/** Whether an element can be pressed where it stands: in the window, and nothing over it. */
const isInSight = (locator) =>
  locator.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    if (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight) return false;
    return element.contains(document.elementFromPoint((left + right) / 2, (top + bottom) / 2));
  });

/** Types pinyin letter by letter, as an input method does, and takes the characters that it stands for. */
async function pinyin(page, letters, characters) {
  const session = await page.context().newCDPSession(page);
  for (let end = 1; end <= letters.length; end += 1) {
    await session.send("Input.imeSetComposition", { text: letters.slice(0, end), selectionStart: end, selectionEnd: end });
  }
  await session.send("Input.insertText", { text: characters });
}

/** Lets the page render between two keys. */
async function typeByFrames(page, text) {
  for (const letter of text) {
    await page.keyboard.type(letter);
    await frames(page);
  }
}

test("the search field takes what is typed, key by key, whatever is found", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  const field = page.locator("#search");
  await field.tap();
  await field.evaluate((element) => (element.dataset.first = "yes"));
  await typeByFrames(page, "redis lock");
  assert.equal(await field.inputValue(), "redis lock");
  await page.keyboard.press("ControlOrMeta+a");
  await typeByFrames(page, "zzz");
  await page.locator(".contents .none").waitFor();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Backspace");
  await page.locator(".family").nth(3).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.dataset.first), "yes", "it is another field, or lost the focus");
  visit.assertQuiet();
  await visit.close();
});

test("the search field moves to the top, and the results say why they are listed", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  const field = page.locator("#search");
  await field.tap();
  await page.keyboard.type("cloudflare");
  await page.locator("a.entry .reason mark", { hasText: "Cloudflare" }).first().waitFor();
  await field.fill("PBFT");
  await page.locator(".contents .none", { hasText: "没有专门讲“PBFT”的场景。最接近的是" }).waitFor();
  assert.equal(await page.locator(".contents a.entry").count(), 1);
  const { y } = await field.boundingBox();
  assert.ok(y >= 0 && y < 40, `the field is at ${y}`);
  visit.assertQuiet();
  await visit.close();
});

test("pinyin becomes characters in the search field, and they are found", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  await page.locator("#search").tap();
  await pinyin(page, "xietiaozhe", "协调者");
  assert.equal(await page.locator("#search").inputValue(), "协调者");
  await page.locator("a.entry", { hasText: "协调者" }).first().waitFor();
  await page.keyboard.type("宕机");
  assert.equal(await page.locator("#search").inputValue(), "协调者宕机");
  visit.assertQuiet();
  await visit.close();
});

test("a tap on the picture opens what can be done there, and does none of it", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=3ms", phone);
  const { page } = visit;
  await page.locator("#flow svg.paper[data-written]").waitFor();
  const { x, y, width, height } = await page.locator("#flow").boundingBox();
  for (const [across, along] of [[0.45, 0.5], [0.6, 0.7], [0.8, 0.85], [0.3, 0.9]]) {
    await page.touchscreen.tap(x + width * across, y + height * along);
    // The click of the tap comes last; whatever it did would be seen by then.
    await idle(page);
    assert.doesNotMatch(await page.evaluate(() => location.hash), /drop|crash|delay|pause/, "something was done unasked");
    if ((await page.locator(".popover").count()) === 0) continue;
    await page.locator(".veil").tap({ position: { x: 10, y: 60 } });
    await page.locator(".popover").waitFor({ state: "detached" });
  }
  // On a lifeline, at the pen.
  const lane = await page.locator("#flow .head").nth(1).boundingBox();
  await page.touchscreen.tap(lane.x + lane.width / 2, y + height * 0.6);
  const verb = page.locator(".popover [role=menuitem]", { hasText: /^宕机$/ });
  await verb.tap();
  await address(page, /crash=c/);
  visit.assertQuiet();
  await visit.close();
});

test("a tap on a node's card opens its state and its faults, and moves nothing", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=3ms", phone);
  const { page } = visit;
  await page.locator("#flow svg.paper[data-written]").waitFor();
  const said = await page.locator(".narration").innerText();
  const name = await page.locator("#flow .head").nth(1).boundingBox();
  await page.touchscreen.tap(name.x + name.width / 2, name.y + name.height / 2);
  await page.locator(".popover [role=menuitem]", { hasText: /^宕机$/ }).waitFor();
  assert.match(await page.locator(".popover h2").innerText(), /^协调者/);
  assert.equal(await page.locator(".narration").innerText(), said);
  visit.assertQuiet();
  await visit.close();
});

test("question, answer, verdict, picture and controls share one screen", async () => {
  for (const locale of ["zh-CN", "en"]) {
    const visit = await laboratory(browser, site, "1/redis-lock-pause", { ...phone, locale, viewport: { width: 390, height: 800 } });
    const { page } = visit;
    await page.locator(".fixes-run").first().waitFor();
    for (const part of [".question", ".answer-box", ".verdict-line", "#flow", ".caption", "#scrubber", "#play", "#default-search", "#open-legend"]) {
      assert.ok(await isInSight(page.locator(part)), `${locale}: ${part}`);
    }
    const { height } = await page.locator("#flow").boundingBox();
    assert.ok(height >= 360, `${locale}: the picture is ${height} px high`);
    assert.ok(await page.locator(".answer-box").evaluate((box) => box.querySelector(".answer").getBoundingClientRect().bottom <= box.getBoundingClientRect().bottom));
    visit.assertQuiet();
    await visit.close();
  }
});

test("the actions open under the picture; a chosen fault can be undone, and the run plays on", async () => {
  const visit = await open(browser, `${site.url}#1/2pc-all-yes?t=3ms`, { ...phone, reducedMotion: "no-preference" });
  const { page } = visit;
  await started(page);
  const said = await page.locator(".narration").innerText();
  await actions(page);
  const faults = offered(page);
  for (const button of await faults.all()) assert.ok(await isInSight(button), await button.innerText());
  const names = await faults.allInnerTexts();
  assert.ok(names.length >= 2 && new Set(names).size === names.length, `${names}`);
  const [flow, drawer] = await Promise.all(["#flow", "#drawer"].map((part) => page.locator(part).boundingBox()));
  assert.ok(flow.y + flow.height <= drawer.y + 1, `the actions at ${drawer.y} cover the picture down to ${flow.y + flow.height}`);
  await faults.first().tap();
  await page.locator("#drawer").waitFor({ state: "detached" });
  assert.equal(await page.locator("#undo").getAttribute("title"), names[0]);
  assert.equal(await page.locator(".notice").count(), 0);
  await page.waitForFunction((said) => document.querySelector(".narration").innerText !== said, said);
  visit.assertQuiet();
  await visit.close();
});

test("closing the actions does nothing else", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=3ms", phone);
  const { page } = visit;
  const link = await address(page, /t=2.5ms/);
  for (const part of ["#close-drawer", "#break-it"]) {
    await actions(page);
    await page.locator(part).tap();
    await page.locator("#drawer").waitFor({ state: "detached" });
    // The click of the tap comes last.
    await idle(page);
    assert.equal(await page.locator(".popover, .folded [aria-expanded=true]").count(), 0, part);
    assert.equal(await page.evaluate(() => location.hash), link, part);
  }
  visit.assertQuiet();
  await visit.close();
});

test("a ring is in sight with its legend and the messages", async () => {
  const visit = await laboratory(browser, site, "1/load-balancer-ring-gains-a-provider", phone);
  const { page } = visit;
  await page.locator('[data-panel="ring"] text').first().waitFor();
  const bottom = (selector) => page.locator(selector).evaluateAll((all) => Math.max(...all.map((one) => one.getBoundingClientRect().bottom)));
  assert.ok((await bottom('[data-panel="ring"] text, #flow .head')) < (await bottom("#flow")));
  visit.assertQuiet();
  await visit.close();
});

test("a violation rests with its fault in view, which is named above the lanes once it has scrolled away", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-pause", { ...phone, viewport: { width: 360, height: 740 } });
  const recap = visit.page.locator("#flow .recap text", { hasText: "此前：停顿 40 s（客户端 1）" });
  for (const part of ["g.note", ".words text.fault"]) await visit.page.locator(`#flow ${part}`).waitFor();
  assert.equal(await recap.count(), 0);
  await visit.page.locator("#flow").press("End");
  await recap.waitFor();
  await visit.page.locator("#flow").press("Home");
  await recap.waitFor({ state: "detached" });
  visit.assertQuiet();
  await visit.close();
});

test("whoever switches drawing on by touch is told what to draw", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=3ms", phone);
  const { page } = visit;
  await page.locator("#break-it").tap();
  await page.locator("#break").tap();
  await page.locator(".notice", { hasText: "拖动" }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("a crash lasts as long as was chosen", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes?t=3ms", phone);
  const { page } = visit;
  await page.locator("#flow").focus();
  await page.keyboard.press("Enter");
  await page.locator(".popover .choice select").last().selectOption({ index: 1 });
  await page.locator(".popover [role=menuitem]", { hasText: /^宕机$/ }).tap();
  const link = await address(page, /crash=/);
  assert.match(link, /restart=/);
  visit.assertQuiet();
  await visit.close();
});

test("a time is taken as the page writes it, and what is none is explained beside its field, in Chinese", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-pause?view=parameters", phone);
  const { page } = visit;
  const field = page.locator("#parameter-lease");
  await field.fill("60 s");
  await field.press("Enter");
  await address(page, /lease=60s/);
  await field.fill("很久");
  await field.press("Enter");
  const wrong = page.locator(".parameter .wrong");
  await wrong.waitFor();
  assert.doesNotMatch(await wrong.innerText(), /lease/);
  assert.match(await wrong.innerText(), /时间/);
  assert.ok(await isInSight(wrong), "the reason is out of sight");
  visit.assertQuiet();
  await visit.close();
});

test("on a phone on its side, play is in sight", async () => {
  const visit = await laboratory(browser, site, "1/2pc-all-yes", { ...phone, viewport: { width: 844, height: 390 } });
  const { page } = visit;
  for (const link of ["1/2pc-all-yes", "1/redis-lock-pause"]) {
    await follow(page, link);
    await page.locator("#flow svg.paper[data-written]").waitFor();
    assert.ok(await isInSight(page.locator("#play")), link);
  }
  visit.assertQuiet();
  await visit.close();
});

test("on its side a phone shows question, picture, sentence and what is pressed, all at once", async () => {
  for (const locale of ["zh-CN", "en"]) {
    const visit = await laboratory(browser, site, "1/redis-lock-pause", { ...phone, locale, viewport: { width: 844, height: 390 } });
    const { page } = visit;
    await page.locator("#flow svg.paper[data-written]").waitFor();
    for (const part of [".question", ".verdict-line", "#flow", ".caption", "#play", "#break-it", "#scrubber"]) {
      assert.ok(await isInSight(page.locator(part)), `${locale}: ${part}`);
    }
    await actions(page);
    for (const button of await offered(page).all()) assert.ok(await isInSight(button), await button.innerText());
    const [flow, drawer] = await Promise.all(["#flow", "#drawer"].map((part) => page.locator(part).boundingBox()));
    assert.ok(drawer.x + drawer.width <= flow.x, "the faults cover the picture");
    visit.assertQuiet();
    await visit.close();
  }
});

test("with text of twice the size the run and its controls are in sight, and the bar is one row", async () => {
  for (const locale of ["zh-CN", "en"]) {
    for (const [width, height, hand] of [[1440, 900, {}], [390, 844, phone], [844, 390, phone]]) {
      const visit = await laboratory(browser, site, "1/redis-lock-pause", { ...hand, locale, viewport: { width, height } });
      const { page } = visit;
      const session = await page.context().newCDPSession(page);
      await session.send("Page.setFontSizes", { fontSizes: { standard: 32, fixed: 26 } });
      await page.reload();
      await page.locator("#flow svg.paper[data-written]").waitFor();
      const where = `${locale}, ${width} × ${height}`;
      assert.ok(await isInSight(page.locator("#play")), where);
      const [share, mark, flow] = await Promise.all(["#share", ".bar .mark", "#flow"].map((part) => page.locator(part).boundingBox()));
      assert.ok(share.y < mark.y + mark.height && share.x > mark.x + mark.width, `${where}: the bar has two rows`);
      if (width > 390) assert.ok(height - flow.y > 200, `${where}: only ${height - flow.y} px of the picture are in sight`);
      assert.ok((await page.locator("#theme svg").boundingBox()).height > 20, `${where}: signs stay small`);
      visit.assertQuiet();
      await visit.close();
    }
  }
});

test("text grows with the browser's, and nothing is cut off at twice the size", async () => {
  for (const [size, options] of [["phone", phone], ["laptop", { viewport: { width: 1440, height: 900 }, locale: "zh-CN" }]]) {
    const visit = await laboratory(browser, site, "1/2pc-coordinator-dies?t=0ms", options);
    const { page } = visit;
    const sizes = () => page.evaluate(() =>
      [".question", ".narration", "#default-search", "#flow text"].map((selector) => document.querySelector(selector).getBoundingClientRect().height));
    const before = await sizes();
    const session = await page.context().newCDPSession(page);
    await session.send("Page.setFontSizes", { fontSizes: { standard: 32, fixed: 26 } });
    await page.reload();
    await page.locator("#flow svg.paper[data-written]").waitFor();
    const after = await sizes();
    before.forEach((height, index) => assert.ok(after[index] > height * 1.2, `${size}: ${index} is ${after[index]} px high after ${height}`));
    const cut = await page.evaluate(() => {
      const told = [];
      if (document.documentElement.scrollWidth > innerWidth) told.push(`the page is ${document.documentElement.scrollWidth} px wide`);
      for (const element of document.querySelectorAll("button, a, .narration, .question, .answer, select")) {
        if (!element.checkVisibility({ visibilityProperty: true }) || element.closest(".unseen, .skip")) continue;
        const { left, right } = element.getBoundingClientRect();
        const what = element.innerText?.trim().slice(0, 40) || element.ariaLabel;
        if (left < -1 || right > innerWidth + 1) told.push(`“${what}” stands from ${left} to ${right}`);
        const style = getComputedStyle(element);
        if (style.overflow !== "visible" && (element.scrollHeight > element.clientHeight + 2 || element.scrollWidth > element.clientWidth + 2)) told.push(`“${what}” is cut off`);
      }
      return told;
    });
    assert.deepEqual(cut, [], size);
    visit.assertQuiet();
    await visit.close();
  }
});
