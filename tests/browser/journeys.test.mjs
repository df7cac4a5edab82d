// One test of each user journey: on the development server if FAULTLINE_SITE names it, and otherwise on the release site.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { launch, open, started } from "./lib/browser.mjs";
import { faultline } from "./lib/command.mjs";
import { follow, narration, press, question, share } from "./lib/laboratory.mjs";
import { serve } from "./lib/server.mjs";

const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true, locale: "zh-CN" };
// The development build is not optimised, and it shares the machine with the native tests.
const timeout = 120_000;

let browser, server;
let site = process.env.FAULTLINE_SITE;
before(async () => {
  browser = await launch({ reducedMotion: "reduce" });
  if (site) return;
  server = await serve();
  site = server.url;
});
after(async () => {
  await browser?.close();
  await server?.close();
});

/** Runs `use` on a page of the site, which must log no error and make no failing request. */
async function visiting(path, use, options = {}) {
  const visit = await open(browser, "about:blank", { origins: [new URL(site).origin], reducedMotion: "reduce", picture: null, ...options });
  try {
    visit.context.setDefaultTimeout(timeout);
    await visit.page.goto(site + path);
    await use(visit.page);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

test("the front page shows a run and leads to a chapter", () =>
  visiting("", async (page) => {
    await started(page);
    await page.locator("#flow svg.paper").first().waitFor();
    await page.locator("a[href*='learn/2pc/']").first().click();
    await page.locator("#calm .steps").waitFor();
  }));

test("the first scenario of every protocol plays to its end", async () => {
  const scenarios = JSON.parse((await faultline("list", "--json")).output);
  const firsts = scenarios.filter(({ protocol }, place) => protocol !== scenarios[place - 1]?.protocol);
  assert.ok(firsts.length >= 45, `only ${firsts.length} protocols`);
  await visiting(`#1/${firsts.at(-1).id}`, async (page) => {
    await started(page);
    for (const scenario of firsts) {
      await follow(page, `1/${scenario.id}`);
      await question(page).filter({ hasText: scenario.question.en }).waitFor();
      await press(page, "End");
      assert.notEqual(await narration(page), "", scenario.id);
    }
  });
});

test("a run opens in Chinese on a phone", () =>
  visiting("#1/redis-lock-pause", async (page) => {
    await started(page);
    assert.match(await question(page).innerText(), /\p{Script=Han}/u);
  }, phone));

test("a search finds a counterexample in the worker", () =>
  visiting("#1/idempotent-request?strategy=charge-first&t=0ms", async (page) => {
    await page.locator("#default-search").click();
    assert.match(await page.locator(".trial .added").innerText(), /crash/i);
    assert.ok(page.workers().length > 0);
  }));

test("a run is exported", () =>
  visiting("#1/2pc-coordinator-dies", async (page) => {
    await share(page, "mermaid");
    assert.match(await page.locator("dialog.sharing .preview").innerText(), /sequenceDiagram/);
  }));

test("a comparison is measured", () =>
  visiting("#1/compare/leaders", async (page) => {
    await page.locator("table.compared tbody a").first().waitFor();
    assert.match(await page.locator("table.compared tbody a").first().getAttribute("href"), /#1\//);
  }));

test("the shop simulates its first design", () =>
  visiting("#1/shop", async (page) => {
    await page.locator(".shop[aria-busy=false] > .narration").waitFor();
    assert.ok((await page.locator(".techniques button").count()) >= 6);
  }));

test("the history checker finds a violation", () =>
  visiting("#1/history", async (page) => {
    const buffer = await readFile(new URL("../histories/lost-write.edn", import.meta.url));
    await page.locator("input[type=file]").setInputFiles({ name: "history.edn", mimeType: "text/plain", buffer });
    await page.locator("#own-history > [role=status]", { hasText: "Not linearizable." }).waitFor();
    assert.match(await page.locator(".told-first").innerText(), /p1 read 1 after p0 had read 2/);
  }));

test("a talk opens on its first scene", () =>
  visiting("#1/talk?scene=2pc-coordinator-dies&scene=3pc-all-yes", async (page) => {
    assert.match(await page.locator(".presenting h1").innerText(), /coordinator died/);
  }));

for (const [path, options, heading] of [["learn/redis-lock/", {}, /You lock with Redis/], ["learn/2pc/zh/", phone, /\p{Script=Han}/u]]) {
  test(`the chapter ${path} embeds its run and runs its search`, () =>
    visiting(path, async (page) => {
      assert.match(await page.locator("h1").innerText(), heading);
      await page.frameLocator("#calm fault-line >> iframe").locator("svg.paper").first().waitFor();
      await page.locator("#search button").first().click();
      await page.locator("#search .verdict-lines li").first().waitFor();
    }, options));
}

test("the interview path leads to the course, which grades a starter", () =>
  visiting("interview/", async (page) => {
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await page.locator("[data-exercise=deduplicate-withdrawals]").click();
    await page.locator("#grade").click();
    await page.locator("#result .headline.broken").waitFor();
  }));

test("the manual leads from its first page to the tour", () =>
  visiting("manual/", async (page) => {
    await page.locator("main a[href$='manual/tour/']").first().click();
    await page.getByRole("heading", { level: 1, name: /tour/i }).waitFor();
  }));

test("a scenario's own page hands over to the app", () =>
  visiting("s/3pc-all-yes/", async (page) => {
    await started(page);
    assert.match(await question(page).innerText(), /third round/);
  }));

test("the playground opens on a running example, with its editor", () =>
  visiting("#1/own", async (page) => {
    await page.locator("faultline-editor .cm-content").waitFor();
    assert.match(await question(page).innerText(), /charge the card twice/);
  }));
