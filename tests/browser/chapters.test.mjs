// The chapters: documents that teach a subject by runs, for whoever comes with a mouse, with a finger, or without scripts.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { axe, axeInDark } from "./lib/axe.mjs";
import { launch, open } from "./lib/browser.mjs";
import { laboratory, openGroups } from "./lib/laboratory.mjs";
import { dist, serve } from "./lib/server.mjs";

let browser, site, ids;
before(async () => {
  [browser, site, ids] = await Promise.all([launch(), serve({ under: "/talks/lab/", cache: true }), readdir(join(dist, "learn"))]);
  assert.ok(ids.length >= 13, `only ${ids.length} chapters`);
});
after(async () => {
  await browser?.close();
  await site?.close();
});

const chapter = (id, options) => open(browser, `${site.url}learn/${id}/`, { warm: site.url, ...options });
const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };

/** The words of the step that a run is at. */
const here = (page, stage) => page.locator(`#${stage} .steps:not([inert]) [aria-current=step]`).innerText();
const frame = (page, stage) => page.frameLocator(`#${stage} fault-line >> iframe`);
/** Waits until the run of a stage is drawn up to the step that the chapter is at. */
async function drawn(page, stage) {
  const step = await page.locator(`#${stage} fault-line`).getAttribute("data-step");
  await frame(page, stage).locator(`.sequence[data-event="${step - 1}"] .sequence-stage`).waitFor();
}
const tears = (page, stage) => frame(page, stage).locator(".sequence li:not(.to-come)", { hasText: "✗" });
/** Taps through the steps of a stage; gives all that was said. */
async function readThrough(page, stage) {
  const said = [await here(page, stage)];
  while (!(await page.locator(`#${stage}.ended`).count())) {
    await page.locator(`#${stage} [data-next]`).tap();
    said.push(await here(page, stage));
  }
  return said.join(" ");
}
const headline = (page, stage, hasText) => page.locator(`#${stage} .headline`, { hasText }).waitFor();

test("every chapter has its steps and pictures in its own language, and leads nowhere that is not", async () => {
  for (const path of ids.flatMap((id) => [`learn/${id}/`, `learn/${id}/zh/`])) {
    const html = await readFile(join(dist, path, "index.html"), "utf8");
    const main = /<main[^]*<\/main>/.exec(html)[0];
    const steps = main.match(/<ol class="steps"[^]*?<\/ol>/g).join("").match(/<li\b/g);
    assert.ok(steps.length >= 8, path);
    assert.equal(main.match(/<img /g).length, 4, `${path}: a picture for each stage`);
    assert.equal(/\p{Script=Han}/u.test(main.replace(/<[^>]*>/g, "")), path.endsWith("zh/"), `${path} is in the other language`);
    for (const [, to] of html.matchAll(/<(?:a|img|link)\b[^>]* (?:href|src)="([^"]*)"/g)) {
      assert.ok(site.has(new URL(to, site.url + path)), `${path} leads to ${to}`);
    }
  }
});

// All chapters have one template and one style sheet, which decide what is visible.
test("without scripts a chapter says all of it", async () => {
  const visit = await open(browser, `${site.url}learn/${ids[0]}/`, { javaScriptEnabled: false });
  const { page } = visit;
  for (const [place, id] of ids.filter((_, place) => place % 8 === 0).entries()) {
    await page.goto(`${site.url}learn/${id}/${place % 2 ? "zh/" : ""}`);
    assert.ok((await page.locator(".steps li:visible").count()) >= 8, id);
    assert.equal(await page.locator("img:visible").count(), 4, `${id}: a picture for each stage`);
  }
  await visit.close();
});

test("steps lead the run, the run decides the guess, and the cure mends the tear", async () => {
  const visit = await chapter("redis-lock");
  const { page } = visit;
  await drawn(page, "calm");
  await page.locator("#calm [data-next]").focus();
  for (let step = 1; step < 5; step++) await page.keyboard.press("Enter");
  assert.match(await here(page, "calm"), /Client 2 retries, gets the lock/);
  await drawn(page, "calm");
  await page.getByRole("button", { name: "What can go wrong?" }).click();

  await drawn(page, "guess");
  assert.equal(await tears(page, "guess").count(), 0);
  await page.getByRole("button", { name: "The write succeeds and overwrites Client 2's data" }).click();
  assert.ok(await page.locator(".because").isHidden());
  for (let step = 2; step < 4; step++) await page.keyboard.press("Enter");
  await page.locator(".because", { hasText: "Correct." }).waitFor();
  await tears(page, "guess").waitFor();
  await page.getByRole("button", { name: "How do you fix it?" }).click();

  await drawn(page, "cure");
  assert.match(await here(page, "cure"), /rejects the write/);
  await frame(page, "cure").getByText(/token 2/).filter({ visible: true }).first().waitFor();
  const columns = () => frame(page, "cure").locator(".sequence-header text").allTextContents();
  const fixedColumns = await columns();
  assert.equal(await frame(page, "cure").locator(".pair").count(), 0);
  assert.match(await page.getByRole("link", { name: "Compare both runs side by side" }).getAttribute("href"), /picture=pair/);
  await page.locator("#cure [data-next]").click();
  assert.match(await here(page, "cure"), /data is intact/);
  await drawn(page, "cure");
  await page.getByRole("button", { name: "Without tokens" }).click();
  assert.match(await here(page, "cure"), /overwrites Client 2's data/);
  await drawn(page, "cure");
  await tears(page, "cure").waitFor();
  assert.deepEqual(await columns(), fixedColumns);
  await page.getByRole("button", { name: "With tokens" }).click();
  assert.match(await here(page, "cure"), /rejects the write/);
  await drawn(page, "cure");
  visit.assertQuiet();
  await visit.close();
});

// The stage that answers, and in each language the line of the front page, what is typed, and what must be understood.
for (const [stage, english, chinese] of [
  ["guess", ["Redis lock", "redis lock expires", /overwrites Client 2's data/], ["Redis 锁", "锁过期", /覆盖了客户端 2 的数据/]],
  ["guess", ["3PC", "3pc", /The databases are inconsistent/], ["3PC", "三阶段提交", /数据不一致/]],
  ["guess", ["TCC", "empty rollback", /empty rollback.*hanging Try/], ["TCC", "空回滚", /空回滚.*悬挂/]],
  ["calm", ["Consistent hashing", "consistent hashing", /a quarter of the keys/], ["一致性哈希", "一致性哈希", /四分之一/]],
  ["answer", ["Raft", "raft two leaders", /nothing that it writes is committed/], ["Raft", "raft 脑裂", /不会提交/]],
]) {
  test(`a stranger on a phone gets to the point of ${english[0]} by a finger, and finds it by typing`, async () => {
    for (const [locale, [name, typed, understood]] of [["en", english], ["zh-CN", chinese]]) {
      const visit = await laboratory(browser, site, "", { ...phone, locale });
      const { page } = visit;
      await openGroups(page);
      await page.locator(".app:not(.first-frame) .subject .name").getByText(name, { exact: true }).tap();
      await page.locator("#calm [aria-current]").waitFor();
      assert.equal(await page.locator("#calm .steps li:visible").count(), 1);
      if (stage === "guess") await page.locator("#guess .options button").first().tap();
      assert.match(await (stage === "answer" ? page.locator("#answer").innerText() : readThrough(page, stage)), understood);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "it scrolls sideways");
      visit.assertQuiet();
      const reached = page.url();
      await page.goto(site.url);
      await page.locator("#search").tap();
      await page.keyboard.type(typed);
      await page.waitForFunction((to) => document.querySelector(".contents a.to-chapter:not(.question-found)")?.href === `${to}#answer`, reached);
      await visit.close();
    }
  });
}

test("the ring starts with one point for each server, and moves the keys that its captions name", async () => {
  const visit = await chapter("consistent-hashing", phone);
  const { page } = visit;
  const ring = frame(page, "calm").locator("[data-panel=ring]");
  await drawn(page, "calm");
  await ring.getByText("84%").waitFor();
  assert.deepEqual([...new Set(await ring.getByText(/^P\d$/).allTextContents())].sort(), ["P1", "P2", "P3"]);
  for (const shown of ["3 servers", "84%", "4 of 12", "0 of 12"]) {
    await page.locator("#calm [data-next]").tap();
    await drawn(page, "calm");
    await ring.getByText(shown).waitFor();
  }
  visit.assertQuiet();
  await visit.close();
});

test("the search runs in the browser, draws what it tries, and shows what it finds", async () => {
  const visit = await chapter("redis-lock", phone);
  const { page } = visit;
  const ask = page.getByRole("button", { name: "Search for a counterexample" });
  await visit.context.route("**/worker_loader.js", (route) => route.abort(), { times: 1 });
  await ask.tap();
  await headline(page, "search", "check the connection");
  await ask.tap();
  await page.locator("#search progress[value]:visible").waitFor();
  await page.locator("#search .searching.done .coverage").waitFor();
  assert.equal(await page.locator("#search progress:visible").count(), 0);
  const verdicts = await page.locator("#search .verdict-lines li").allTextContents();
  assert.ok(verdicts.length >= 4 && verdicts.every((line) => /^[✗✓○!]\w/.test(line)), String(verdicts));
  assert.match(verdicts[0], /No stale write/);
  assert.match(await page.getByRole("link", { name: "Search for other faults" }).getAttribute("href"), /#1\/redis-lock.*&view=search$/);
  assert.match(await page.locator("#search .coverage").textContent(), /crashes.*pauses.*Not covered/);
  const links = await page.locator(".tried a:has(path)").evaluateAll((all) => all.map(({ href }) => href));
  assert.ok(new Set(links).size >= 20 && links.every((link) => /(crash|drop|delay|pause|partition|twice|do|power|oneway|slow|jump|rate)=/.test(link)), String(links));
  await page.getByRole("button", { name: "What about a failover?" }).tap();
  await headline(page, "search", "Found in run");
  await page.locator("#search fault-line").scrollIntoViewIfNeeded();
  await tears(page, "search").waitFor();
  await visit.close();
});

test("the run judges a task, the search solves it, and the solution is a link", async () => {
  const visit = await chapter("redis-lock", { permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = visit;
  await page.getByRole("button", { name: "Pause Client 1 for 40 s" }).click();
  await headline(page, "task", "Solved");
  await page.getByRole("button", { name: "Crash Client 1" }).click();
  await headline(page, "task", "Not yet");
  assert.ok(await page.locator(".judging a").isHidden());
  await page.getByRole("button", { name: "Find a solution for me" }).click();
  await headline(page, "task", "Solved");
  await tears(page, "task").waitFor();
  await page.getByRole("link", { name: "Share your solution" }).click();
  await page.getByText("Link copied").waitFor();
  const friend = await open(browser, await page.evaluate(() => navigator.clipboard.readText()));
  await friend.page.locator(".sequence li", { hasText: "✗" }).waitFor();
  visit.assertQuiet();
  await Promise.all([visit.close(), friend.close()]);
});

test("the top of a chapter leads to its sections, shares its link and opens the search", async () => {
  const visit = await chapter("tcc", { ...phone, permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = visit;
  const missing = (links) => links.map(({ hash }) => hash).filter((hash) => !document.querySelector(hash));
  assert.deepEqual(await page.locator(".chapter-contents a").evaluateAll(missing), []);
  await page.getByRole("link", { name: "Thirty-second answer" }).tap();
  await page.waitForFunction(() => document.querySelector("#answer").getBoundingClientRect().top < innerHeight / 2);

  await page.getByRole("button", { name: "Share", exact: true }).tap();
  await page.getByRole("button", { name: "Link copied" }).waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), `${site.url}learn/tcc/`);

  await page.getByRole("link", { name: "Search scenarios", exact: true }).tap();
  await page.locator("input#search:focus").waitFor();
  assert.equal(await page.evaluate(() => location.search), "");
  await visit.close();
});

test("on a phone the search's solution is scrolled into view", async () => {
  const visit = await chapter("tcc", phone);
  const { page } = visit;
  const button = page.locator("[data-give-up]");
  await button.evaluate((it) => it.scrollIntoView({ block: "center" }));
  const top = () => page.locator("#task fault-line").evaluate((run) => run.getBoundingClientRect().top);
  assert.ok((await top()) < -100, "the run starts above the screen");
  await button.tap();
  await headline(page, "task", "Solved");
  assert.ok(Math.abs(await top()) < 2, `the run is at ${await top()}`);
  await visit.close();
});

test("a task is solved by pointing at the run", async () => {
  const visit = await chapter("redis-lock");
  const { page } = visit;
  await page.locator("#task fault-line").scrollIntoViewIfNeeded();
  await page.waitForFunction(() => document.querySelector("#task fault-line").shown);
  // After the first row, Client 1 has the lock.
  await frame(page, "task").locator("#flow").press("ArrowDown");
  await frame(page, "task").getByRole("button", { name: "Inject a fault into Client 1" }).click();
  await frame(page, "task").locator(".popover", { hasText: "Holder" }).getByRole("menuitem", { name: "Pause" }).click();
  await headline(page, "task", "Solved");
  assert.match(await page.locator(".judging a").getAttribute("href"), /pause=c1/);
  visit.assertQuiet();
  await visit.close();
});

test("whoever comes back sees what was read, and goes on at the step where they were", async () => {
  const visit = await laboratory(browser, site, "", phone);
  const { page } = visit;
  await openGroups(page);
  await page.locator(".subject").first().tap();
  await page.locator("#answer").scrollIntoViewIfNeeded();
  await page.waitForFunction(() => localStorage.getItem("faultline.opened")?.includes("read/2pc"));
  await page.getByRole("link", { name: "Next chapter" }).tap();
  await page.waitForURL(/3pc/);
  await readThrough(page, "calm");
  await page.locator("#calm [data-next]").tap();
  await page.locator("#guess .options button").first().tap();
  await page.locator("#guess [data-next]").tap();
  const left = await here(page, "guess");
  await page.goto(site.url);
  const on = page.locator("#go-on", { hasText: "Continue: 3PC" });
  await on.waitFor();
  await openGroups(page);
  assert.deepEqual(await page.locator("li.read .name").allInnerTexts(), ["2PC"]);
  await on.tap();
  await page.waitForFunction(() => Math.abs(document.querySelector("#guess")?.getBoundingClientRect().top) < 2);
  assert.equal(await here(page, "guess"), left);
  await visit.close();
});

test("while a chapter asks for a guess, its picture shows nothing of the future", async () => {
  const visit = await chapter("redis-lock");
  await visit.page.locator("#guess").scrollIntoViewIfNeeded();
  await drawn(visit.page, "guess");
  const picture = frame(visit.page, "guess");
  assert.equal(await picture.locator("#flow .to-come, .answer, .verdict-line").count(), 0);
  assert.doesNotMatch(await picture.locator("#flow").textContent(), /overwritten/);
  visit.assertQuiet();
  await visit.close();
});

test("a post has a chapter whole or one stage of it, and that stores nothing", async () => {
  const author = await chapter("tcc");
  await author.page.getByText("Embed this chapter").click();
  const whole = await author.page.locator("#embed textarea").inputValue();
  await author.page.locator("#embed select").selectOption("guess");
  const stage = await author.page.locator("#embed textarea").inputValue();
  await author.close();

  const visit = await open(browser, `${site.url}fault-line.js`, { picture: null });
  const { page } = visit;
  await page.route("**/post", (route) => route.fulfill({ contentType: "text/html", body: stage + whole }));
  await page.goto(`${site.url}post`);
  const [one, all] = [0, 1].map((place) => page.locator("iframe").nth(place).contentFrame());
  await one.locator(".one-stage .options button").first().click();
  await drawn(one, "guess");
  assert.deepEqual([await one.locator("section").count(), await all.locator("section").count()], [1, 7]);
  assert.ok(await all.locator(".bar").isHidden());
  assert.deepEqual(await page.evaluate(() => [localStorage.length, scrollY]), [0, 0]);
  await visit.close();
});

test("axe finds nothing serious in a chapter", async () => {
  const visit = await chapter("tcc");
  for (const rules of [axe, axeInDark]) {
    const { violations } = await (await rules(visit.page)).exclude("fault-line").analyze();
    const serious = violations.filter(({ impact }) => ["serious", "critical"].includes(impact));
    assert.deepEqual(serious.map(({ id, nodes }) => `${id}: ${nodes[0].html}`), []);
  }
  await visit.close();
});
