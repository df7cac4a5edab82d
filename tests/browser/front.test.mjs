// The front page as a stranger meets it: what this is, a running sandbox, and the way to what one came for, by a finger alone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { open, started } from "./lib/browser.mjs";
import { address, laboratory, openGroups, question } from "./lib/laboratory.mjs";
import { choose, node, pointAt, tool } from "./lib/live.mjs";
import { browser, site } from "./lib/stage.mjs";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true, locale: "zh-CN", deviceScaleFactor: 1 };
const desk = { viewport: { width: 1440, height: 900 } };

/** The button that unfolds the runs of a subject. */
const runsOf = (page, name) => page.locator("li", { has: page.locator(".name", { hasText: new RegExp(`^${name}$`) }) }).locator(".unfold");
/** The runs that are unfolded below it. */
const below = (page) => page.locator(".contents ol ul a");

/** Clicks an entry of the header that opens below another. */
async function menuEntry(page, parent, name) {
  await page.locator(".sections a", { hasText: parent }).hover();
  await page.locator(".sections a", { hasText: name }).click();
}

/** Whether an element stands in the window as it is. */
const isInSight = (locator) =>
  locator.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
  });

for (const [sought, name, shown] of [
  ["why a Redis lock can fail", "Redis 锁", /两个客户端都以为自己持锁/],
  ["空回滚", "TCC", /悬挂：回滚之后又生效/],
  ["a database that stays in doubt", "2PC", /有数据库阻塞，等不到决定/],
  ["the keys that move when a server is added", "一致性哈希", /约四分之一/],
]) {
  test(`a stranger on a phone finds ${sought} by a finger alone`, async () => {
    const visit = await laboratory(browser, site, "", phone);
    const { page } = visit;
    await openGroups(page);
    await runsOf(page, name).tap();
    const run = below(page).first();
    const asked = await run.innerText();
    await run.tap();
    await question(page).filter({ hasText: asked }).waitFor();
    await page.locator(".verdict-line").tap();
    await page.waitForFunction((shown) => new RegExp(shown).test(document.querySelector("main").innerText), shown.source);
    visit.assertQuiet();
    await visit.close();
  });
}

test("the first screen says what this is, plays a guided demo, and has one main button", async () => {
  const tall = { ...phone, viewport: { width: 390, height: 664 } };
  for (const options of [tall, { ...tall, locale: "en" }, desk, { ...desk, locale: "zh-CN" }]) {
    const visit = await open(browser, site.url, { reducedMotion: "no-preference", ...options });
    const { page } = visit;
    await started(page);
    await page.locator("#flow svg.paper[data-written]").waitFor();
    for (const part of ["h1", ".live-guide p", "#flow", "#proceed"]) assert.ok(await isInSight(page.locator(part)), part);
    assert.match(await page.locator("h1").innerText(), /^(See how distributed systems break|看懂分布式系统)/);
    assert.match(await page.locator("#play").getAttribute("aria-label"), /^(Pause|暂停)$/);
    const filled = await page.locator("button, a").evaluateAll((all) => all.filter((element) => element.matches(".first, .suggested") && element.checkVisibility()).length);
    assert.equal(filled, 1);
    assert.equal(await page.locator(".ways li").count(), 3);
    assert.match(await page.locator(".ways a").first().innerText(), /^Learn the fundamentals|面试/);
    assert.doesNotMatch(await page.locator(".bar, .hero, .ways").allInnerTexts().then(String), /interview/i);
    await page.locator(".ways a").first().click();
    await page.locator(".stop#splitting").waitFor();
    visit.assertQuiet();
    await visit.close();
  }
});

test("a topic's card and its chapter lead to a sandbox's first try", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  const firstTry = page.locator(".sandbox #try-0[aria-current]");
  await page.getByRole("link", { name: "Play: 2PC", exact: true }).click();
  await firstTry.waitFor();
  await address(page, /^#1\/2pc-sandbox/);
  await page.goto(`${site.url}learn/redis-lock/`);
  await page.getByRole("link", { name: "Open the sandbox" }).first().click();
  await firstTry.waitFor();
  await address(page, /^#1\/redis-lock-sandbox/);
  visit.assertQuiet();
  await visit.close();
});

test("the playground is one click from the front page and from a run, whose bar stays on one line", async () => {
  for (const options of [desk, phone, { ...phone, locale: "en", viewport: { width: 390, height: 844 } }]) {
    const visit = await laboratory(browser, site, "", options);
    const { page } = visit;
    await page.locator('.tool-list a[href="#1/own"]').waitFor();
    await page.goto(`${site.url}#1/raft-sandbox`);
    const link = page.locator('.bar a[href="#1/own"]:visible');
    await link.waitFor();
    assert.ok((await page.locator(".bar").boundingBox()).height < 60);
    await link.click();
    await address(page, /^#1\/own/);
    visit.assertQuiet();
    await visit.close();
  }
});

test("a search shows the chapter with its answer above the scenarios", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  await page.locator("#search").fill("重复消费");
  const card = page.locator(".contents > div > :first-child.to-chapter");
  assert.match(await card.getAttribute("href"), /learn\/consumer-offsets\/zh\/#answer$/);
  assert.equal(await card.locator("b mark").innerText(), "重复消费");
  assert.match(await card.locator(".short-answer").innerText(), /幂等/);
  await page.locator("#search").fill("聚簇索引 原理");
  await page.locator(".contents .none", { hasText: "没有专门讲“聚簇索引”的场景" }).waitFor();
  assert.equal(await page.locator(".contents :is(.to-chapter, .entry)").count(), 0);
  await page.locator(".family").first().waitFor();
  await page.locator("#search").fill("系统为什么要拆分成多个服务");
  await page.locator('.contents > div > :first-child[href$="interview/splitting/zh/"]').waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("the first keystroke of a search does not wait for the index", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await page.locator("#scenarios").waitFor();
  const tasks = await page.locator("#search").evaluate(async (field) => {
    Object.assign(field, { value: "redis" }).dispatchEvent(new InputEvent("input", { bubbles: true }));
    let count = 0;
    for (; !document.querySelector(".entry"); count += 1) await new Promise((resolve) => setTimeout(resolve));
    return count;
  });
  assert.ok(tasks > 10, `only ${tasks} other tasks ran meanwhile`);
  await visit.close();
});

test("fencing, a pause, Undo and Start over all stay on the front page", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await page.locator("#leave-try").click();
  const paused = page.locator(`.front ${node("c1", "Paused")}`);
  await tool(page, "Fencing token").click();
  await choose(page, /^on/i);
  await tool(page, "Fencing token").locator("b", { hasText: /^on/i }).waitFor();
  for (const back of ["#live-undo", "#start-over"]) {
    await tool(page, "Pause the holder").click();
    await paused.waitFor();
    await page.locator(back).click();
    await page.locator(`.front ${node("c1", "Holder")}`).waitFor();
  }
  visit.assertQuiet();
  await visit.close();
});

test("every topic has a picture and a question", async () => {
  for (const locale of ["en", "zh-CN"]) {
    const visit = await laboratory(browser, site, "", { ...desk, locale });
    const { page } = visit;
    const cards = await page.locator(".subject").evaluateAll((all) =>
      all.map((card) => [card.querySelector(".asks").textContent, getComputedStyle(card.querySelector(".drawing"), "::before").maskImage]));
    assert.ok(cards.length > 12);
    for (const [asks, picture] of cards) assert.ok(/[?？]$/.test(asks) && picture.startsWith("url("), asks);
    await visit.close();
  }
});

test("links lead to a family and to the topics, from the front page and from another", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await page.locator(".jump a").last().click();
  assert.ok(await isInSight(page.locator(".family").last()));
  await menuEntry(page, "Check your own", "Check a history");
  await page.locator("#own-history").waitFor();
  await menuEntry(page, "Learn", "Topics");
  await page.locator("#topics:focus").waitFor();
  assert.ok(await isInSight(page.locator(".contents h2")));
  visit.assertQuiet();
  await visit.close();
});

test("the keyboard reaches every entry of the header", async () => {
  const visit = await laboratory(browser, site, "", desk);
  const { page } = visit;
  await page.locator(".bar .mark").focus();
  for (const name of await page.locator(".sections a").allTextContents()) {
    await page.keyboard.press("Tab");
    assert.equal(await page.evaluate(() => document.activeElement.textContent), name);
  }
  await visit.close();
});

test("the second way in opens the incidents on a phone", async () => {
  const visit = await laboratory(browser, site, "", phone);
  await visit.page.locator(".ways a").nth(1).tap();
  await visit.page.locator("#incidents .subject", { hasText: "GitHub" }).waitFor();
  assert.ok(await isInSight(visit.page.locator("#incidents h3")));
  await visit.close();
});

test("a history is chosen and checked from the front page's tools", async () => {
  const visit = await laboratory(browser, site, "");
  await visit.page.locator(".tool-list").getByRole("link", { name: "Check a history" }).click();
  await visit.page.getByLabel("Choose a file").setInputFiles(fileURLToPath(new URL("../histories/lost-write.edn", import.meta.url)));
  await visit.page.locator(".judged-history").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("a dropped file goes to the history checker, even if its fields are unknown", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await page.locator("#scenarios").waitFor();
  await page.locator(".tool-list").evaluate((zone) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['{"who":1,"did":"put"}\n'], "log.jsonl"));
    zone.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
  });
  await page.locator("#own-history").waitFor();
  assert.doesNotMatch(await page.locator("body").innerText(), /recompress/);
  visit.assertQuiet();
  await visit.close();
});

test("a phone's front page has at most four screens until a group is opened", async () => {
  for (const locale of ["en", "zh-CN"]) {
    const visit = await laboratory(browser, site, "", { ...phone, locale, viewport: { width: 390, height: 664 } });
    const { page } = visit;
    await page.locator("#scenarios").waitFor();
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    assert.ok(height <= 4 * 664, `${height} px`);

    await page.locator("#open-family-1").tap();
    assert.equal(await page.locator(".subject:visible").count(), 5);
    await visit.close();
  }
});

test("Back returns to the query and its results, from a scenario and from a chapter", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  await page.locator("#search").fill("加权随机");
  for (const [result, opened] of [[".entry", "#scrubber"], [".to-chapter:not(.question-found)", "#answer"]]) {
    await page.locator(result).first().tap();
    await page.locator(".front").waitFor({ state: "detached" });
    await page.locator(opened).waitFor();
    await page.goBack();
    await page.locator(".entry").first().waitFor();
    assert.equal(await page.locator("#search").inputValue(), "加权随机");
  }
  await visit.close();
});

test("the app, a chapter and the manual have the same header", async () => {
  const visit = await laboratory(browser, site, "", desk);
  const { page } = visit;
  const headers = [];
  for (const [path, ready] of [["#1/2pc-all-yes", "#scrubber"], ["learn/2pc/", "#calm"], ["manual/", ".manual"]]) {
    await page.goto(site.url + path);
    await page.locator(ready).waitFor();
    assert.equal(await page.locator(".bar .sections > *").count(), 4);
    headers.push(await page.locator(".bar :is(.mark, .sections a)").allTextContents());
  }
  assert.equal(headers[0].length, 11);
  assert.deepEqual(headers.slice(1), [headers[0], headers[0]]);

  await page.locator(".theme-switch").click();
  await menuEntry(page, "Learn", "Topics");
  await page.locator(":root[data-theme=light] #topics").waitFor();
  await visit.close();
});

for (const [name, act, result] of [
  ["a press on a try", (page) => page.getByRole("button", { name: "Fix it" }).click(), "#try-2[aria-current]"],
  ["a press on the main button", (page) => page.getByRole("button", { name: "Break it →" }).click(), "#try-1[aria-current]"],
  ["a press on a node", (page) => pointAt(page.locator(".sight:visible").getByText("Storage", { exact: true })), ".live-menu"],
  ["unfolding a topic", (page) => page.getByRole("button", { name: "Scenarios: Saga" }).click(), ".family ul a[href*=saga]"],
  ["a search", (page) => page.getByRole("searchbox").fill("heuristic"), "a.entry"],
]) {
  test(`${name} before the app has loaded takes effect afterwards`, async () => {
    const visit = await open(browser, "about:blank", { origins: [site.origin, "null"], reducedMotion: "no-preference" });
    const { page } = visit;
    let release;
    const released = new Promise((resolve) => { release = resolve; });
    await page.route("**/*.wasm", (route) => released.then(() => route.continue()));
    await page.goto(site.url, { waitUntil: "domcontentloaded" });
    await act(page);
    assert.equal(await page.locator("#flow").count(), 0);
    release();
    await page.locator(result).first().waitFor();
    visit.assertQuiet();
    await visit.close();
  });
}

test("nothing scrolls sideways from 360 to 1920 px, with whatever unfolded", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await runsOf(page, "Redis lock").click();
  await page.locator(".all-of").click();
  await page.locator(".runs .thumbnail").first().waitFor();
  for (const width of [360, 600, 719, 720, 1000, 1199, 1200, 1920]) {
    await page.setViewportSize({ width, height: 900 });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${width} px`);
  }
  visit.assertQuiet();
  await visit.close();
});

test("of all runs those of one protocol are unfolded, and only their pictures are made", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  const chapters = page.locator(".chapters button");
  await page.locator("#open-scenarios").tap();
  await chapters.first().waitFor();
  assert.equal(await page.locator(".entry, .thumbnail").count(), 0);
  const all = Number(/\d+/.exec(await page.locator(".all h2").innerText())[0]);
  const counts = (await chapters.locator("span").allInnerTexts()).map(Number);
  assert.equal(counts.reduce((sum, count) => sum + count), all);
  for (const place of [0, 3]) {
    await chapters.nth(place).tap();
    await page.waitForFunction((count) => document.querySelectorAll(".entry").length === count, counts[place]);
    assert.equal(await page.locator(".chapters [aria-expanded=true]").count(), 1);
    await page.waitForFunction((count) => document.querySelectorAll(".entry .thumbnail").length === count, counts[place]);
    assert.ok((await page.locator(".entry .ends").allInnerTexts()).every((text) => text.trim()));
  }
  await chapters.nth(3).tap();
  await page.locator(".entry").first().waitFor({ state: "detached" });
  visit.assertQuiet();
  await visit.close();
});

test("all runs of a subject are one tap from it", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  await openGroups(page);
  await runsOf(page, "TCC").tap();
  await page.locator(".all-of").tap();
  await page.locator(".entry").first().waitFor();
  await page.waitForFunction(() => document.activeElement.id === "all-tcc");
  assert.ok(await isInSight(page.locator("#all-tcc")));
  assert.ok(await isInSight(page.locator(".entry").first()));
  visit.assertQuiet();
  await visit.close();
});

test("whoever comes back goes on where they were, and finds unfolded what was", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  await openGroups(page);
  await runsOf(page, "2PC").tap();
  await below(page).first().tap();
  await address(page, /2pc-coordinator-dies/);
  await page.goBack();
  await below(page).first().waitFor();
  assert.match(await page.locator("#go-on").innerText(), /接着读：2PC/);
  await runsOf(page, "Redis 锁").tap();
  await below(page).nth(1).tap();
  await address(page, /redis-lock-/);
  await page.goto(site.url);
  const on = page.locator("#go-on", { hasText: "接着读：Redis 锁" });
  await on.waitFor();
  await openGroups(page);
  assert.equal(await page.locator("li.here .name").innerText(), "Redis 锁");
  assert.equal(await page.locator("li.read .name").allInnerTexts().then(String), "2PC");
  await on.tap();
  await page.waitForURL(/learn\/redis-lock\/zh\//);
  // The chapter is resumed even after another subject's scenario.
  await page.goto(`${site.url}#1/2pc-all-yes`);
  await page.waitForFunction(() => localStorage.getItem("faultline.opened").endsWith("2pc-all-yes"));
  await page.goto(site.url);
  assert.match(await on.getAttribute("href"), /learn\/redis-lock\/zh\/#continue$/);
  visit.assertQuiet();
  await visit.close();
});

test("a browser that keeps nothing has the same page, and whoever follows a link sees the run alone", async () => {
  const visit = await laboratory(browser, site, "1/redis-lock-pause", phone);
  const { page } = visit;
  assert.equal(await page.locator("#go-on, .contents, .subject").count(), 0);
  await page.addInitScript(() => Object.defineProperty(window, "localStorage", { get() { throw new DOMException("no", "SecurityError"); } }));
  await page.goto(site.url);
  await openGroups(page);
  await runsOf(page, "Saga").tap();
  await below(page).first().tap();
  await question(page).filter({ hasNotText: "看懂分布式系统" }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("by keys alone: from the field through the subjects to a run", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await page.locator("#search").focus();
  for (let stop = 0; stop < 4; stop++) await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.querySelector(".name").textContent), "3PC");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.ariaLabel), "Play: 3PC");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await below(page).first().waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.ariaExpanded), "true");
  await page.keyboard.press("Tab");
  const asked = await page.evaluate(() => document.activeElement.textContent);
  await page.keyboard.press("Enter");
  await question(page).filter({ hasText: asked }).waitFor();
  visit.assertQuiet();
  await visit.close();
});
