// Whole comparisons: measured in the page as on the command line, each number with its run, to link and to embed.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { address, laboratory, question } from "./lib/laboratory.mjs";
import { visiting } from "./lib/search.mjs";
import { browser, site } from "./lib/stage.mjs";

/** Waits until everything is measured. */
async function measured(page) {
  await page.locator(".measuring", { hasText: "Measured in your browser" }).waitFor();
}

/** The lines of the command line's tables. */
async function natively(id) {
  const { output } = await faultline("compare", id, "--seeds", "40", "--json");
  return output.trim().split("\n").map((line) => JSON.parse(line));
}

/** Opens a comparison, and leaves it to `use` once it shows what the command line measures. */
async function compared(context, id, use = () => {}, options = {}) {
  const rows = await natively(id);
  await visiting(`1/compare/${id}`, async (page) => {
    const begun = Date.now();
    await measured(page);
    context.diagnostic(`${rows.length} lines, 40 seeds each: ${((Date.now() - begun) / 1000).toFixed(1)} s`);
    const shown = page.locator("table.compared tbody tr:not(.one-run)");
    assert.equal(await shown.count(), rows.length);
    const links = await shown.evaluateAll((lines) =>
      lines.map((line) => [...line.querySelectorAll("td.number a")].map((link) => decodeURIComponent(link.hash.slice(1)))),
    );
    const costs = rows.map(({ figures }) => figures.map((figure) => figure?.link).filter(Boolean));
    assert.deepEqual(links.map((line) => line.filter((link) => link.includes("seed="))), costs);
    assert.ok((await page.locator(".lines li, a.timeline").count()) >= rows.length, "and as pictures");
    await use(page);
  }, options);
}

const phone = (width) => ({ viewport: { width, height: 740 }, isMobile: true, hasTouch: true });

// Measuring is slow, and the same code for every comparison. The tests below compare three more: transactions, cap and stores.
for (const id of ["sessions", "locks"]) {
  test(`the page measures what the command line measures: ${id}`, (context) => compared(context, id));
}

test("stores: the way back from a run leads to a measured table", (context) =>
  compared(context, "stores", async (page) => {
    await page.locator("table.compared td.number a").first().click();
    await page.locator("#flow").waitFor();
    await page.goBack();
    await measured(page);
  }));

test("the table of cache recipes is searched in the page as on the command line, and a finger opens what was found", async () => {
  const cells = (await natively("cache-recipes")).filter((line) => "breaks" in line);
  const visit = await laboratory(browser, site, "1/compare/cache-recipes", phone(360));
  const { page } = visit;
  await page.locator(".searched[aria-busy=false]").waitFor();
  const shown = await page.locator(".searched td").evaluateAll((all) => all.map((cell) => cell.querySelector("a")?.getAttribute("href").slice(1) ?? null));
  assert.deepEqual(shown, cells.map(({ link }) => link));
  assert.ok(shown.includes(null));
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await page.locator(".searched").getByRole("link", { name: /^yes, for (59|60|1)/ }).first().tap();
  await page.locator("#flow").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("transactions: on a phone the rows are stacked, each figure is labelled and in view, and opens the run that it comes from", (context) =>
  compared(context, "transactions", async (page) => {
    const cells = await page.locator("table.compared td").evaluateAll((all) =>
      all.map((cell) => ({ label: getComputedStyle(cell, "::before").content, right: cell.firstElementChild.getBoundingClientRect().right })),
    );
    assert.deepEqual(cells.filter(({ label, right }) => !/\w{5}/.test(label) || right > 320), []);
    assert.match(cells[0].label, /median of runs/);
    assert.ok(await page.locator(".comparison .scroll").evaluateAll((all) => all.every((table) => table.scrollWidth <= table.clientWidth)));

    const link = page.locator("table.compared td.number a").first();
    const [number, to] = [await link.innerText(), await link.evaluate(({ hash }) => decodeURIComponent(hash.slice(1)))];
    await link.click();
    await page.locator("#flow").waitFor();
    const { output } = await faultline("sample", to, "--seeds", "1", "--json");
    const { costs } = JSON.parse(output);
    const median = costs.find(({ measure }) => measure === "messages").quantiles.median;
    assert.equal(Number(number), median);
  }, phone(320)));

test("a comparison speaks both languages, stands in a frame, and says it where there is none of that name", async () => {
  await visiting("1/compare/stores?lang=zh&embed=1", async (page) => {
    await page.locator("h1.question", { hasText: /\p{Script=Han}/u }).waitFor();
    await page.locator(".measuring", { hasText: "在你的浏览器中实测" }).waitFor();
    assert.equal(await page.locator("header.bar").count(), 0);
    assert.equal(await page.locator(".passed").count(), 0);
  });
  await visiting("1/compare/sandwiches", async (page) => {
    await page.locator(".trouble", { hasText: "transactions, locks, balancing, hashing, sessions" }).waitFor();
    assert.equal(await page.locator("#mend").inputValue(), "1/compare/sandwiches");
  });
});

test("the table of contents leads to a comparison", async () => {
  const visit = await laboratory(browser, site, "");
  const { page } = visit;
  await page.getByRole("button", { name: "Scenarios: Redis or ZooKeeper?" }).click();
  await page.locator(".contents a[href*='compare/locks']").click();
  await question(page).filter({ hasText: "Redis or ZooKeeper" }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("cap: on a phone the partition table shows who waits and what is lost, and a finger opens that run", (context) =>
  compared(context, "cap", async (page) => {
    const run = (way) => page.getByRole("link", { name: `Open this run: ${way}`, exact: true });
    const marks = async (way) => Promise.all([".failed", ".lost"].map(async (mark) => (await run(way).locator(mark).count()) > 0));
    assert.deepEqual(await marks("Quorum with write-back"), [true, false]);
    assert.deepEqual(await marks("Multi-leader, last write wins"), [false, true]);
    assert.deepEqual(await marks("Multi-leader, keep siblings"), [false, false]);
    assert.ok(await page.locator(".timed").evaluate((table) => table.getBoundingClientRect().right <= innerWidth));
    assert.deepEqual((await axe(page).analyze()).violations.map(({ id }) => id), []);
    await run("Multi-leader, last write wins").tap();
    await address(page, /partitioned-register\?.*strategy=last-write/);
    await page.locator(".verdict-line").waitFor();
  }, phone(360)));
