// The default search and the parameter sweep, used by pressing only the obvious buttons.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { address, press, question, section } from "./lib/laboratory.mjs";
import { concluded, found, openDetails, rows, visiting } from "./lib/search.mjs";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
const violations = async (page, area) => (await axe(page).include(area).analyze()).violations.map(({ id }) => id);

/** For each row of the sweep, the cells in which this kind of fault is enough for a violation. */
async function swept(page, kind) {
  await page.locator(".swept table[aria-busy=false]").waitFor();
  const marks = (rows, cause) =>
    rows.map((row) => [...row.querySelectorAll("td")].map((cell) => (cell.querySelector("small")?.textContent === cause ? "x" : ".")).join(""));
  return page.locator(".swept tbody tr").evaluateAll(marks, kind);
}

test("after the run has ended the search still covers all of it, and says what the command line says", async () => {
  const link = "1/idempotent-request?strategy=charge-first";
  const { verdicts } = JSON.parse((await faultline("explore", link, "--json", "--keep-going")).output);
  await visiting(link, async (page) => {
    await press(page, "End");
    await page.locator("#default-search").click();
    const trial = await found(page);
    assert.equal(await trial.locator(".added li:not(.threshold)").count(), 1);
    await concluded(page);
    const shown = await page.locator("#result .verdict-table tr").evaluateAll((all) => all.map((row) => row.dataset.verdict));
    assert.deepEqual(shown.sort(), verdicts.map(({ verdict }) => verdict).sort());

    await page.locator("#leave-found").click();
    await page.locator("#other-searches").click();
    await page.locator("#search-from-playhead").click();
    await page.locator("#result p", { hasText: /^Faults are added only after/ }).waitFor({ state: "attached" });
    assert.match(await concluded(page), /^No violation found/);
  });
});

test("a liveness property is searched too", async () => {
  await visiting("1/cache-beside-database?t=0us", async (page) => {
    await page.locator("#default-search").click();
    assert.match(await (await found(page)).locator(".why").innerText(), /cached/);
  });
});

test("a run that violates a property says so first", async () => {
  await visiting("1/cache-beside-database-late-fill", async (page) => {
    await page.locator("#default-search").click();
    assert.match(await rows(page, "violated").first().innerText(), /converges[^]*violated without an added fault/);
  });
});

test("semi-sync without a fallback: no loss is found, and other timeouts are offered", async () => {
  await visiting("1/leader-follower-semi-sync?unconfirmed=wait", async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    await openDetails(page);
    assert.match(await rows(page, "no-violation-found").first().innerText(), /A failover loses no acknowledged write/);
    assert.ok(await page.locator(".coverage table").first().isHidden());
    await page.locator(".coverage summary").click();
    assert.match(await page.locator(".coverage").innerText(), /partitions[^]*Time range[^]*Not covered/);
    assert.deepEqual(await violations(page, "#result"), []);
    await page.locator("#sweep-next").click();
    await page.locator(".swept table").waitFor();
  }, phone);
});

test("semi-sync: no client timeout is safe, and a crash is enough if it exceeds the semi-sync timeout", async () => {
  await visiting("1/leader-follower-semi-sync?view=explore", async (page) => {
    await page.locator("#sweep").click();
    assert.deepEqual(await swept(page, "crash"), ["xx..", "xxx.", "xxx.", "xxxx"]);
    assert.equal(await page.locator(".swept .violated").count(), 16);
    assert.deepEqual(await violations(page, "#explore"), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await page.locator(".swept .violated a").last().click();
    await address(page, /timeout=20s/);
    await page.locator(".opening .glyph.violated").first().waitFor();
  }, phone);
});

test("an idempotency key in Redis: the words lead to the design, and the search to a double charge", async () => {
  await visiting("", async (page) => {
    await page.locator("#search").fill("idempotency key redis");
    await page.locator("a.entry", { hasText: "The idempotency key is in Redis, and the response is lost" }).click();
    await question(page).filter({ hasText: "the response is lost" }).waitFor();
    await page.locator("#default-search").click();
    await found(page);
    assert.match(await page.locator(".verdict-line").innerText(), /The customer was charged twice/);
  });
});

test("three layers with three tries each: the stall stays with the database, and the site does not recover", async () => {
  await visiting("1/service-chain-outage-stays", async (page) => {
    await section(page, "parameters");
    await page.locator("#parameter-depth").fill("3");
    await page.locator("#parameter-depth").press("Enter");
    assert.doesNotMatch(await address(page, /depth=3/), /do=c@/);
    await page.locator(".figures-asked", { hasText: "732" }).waitFor();
    assert.equal(await page.locator(".verdict-line .holds").count(), 0);
    assert.equal(await page.locator(".warning", { hasText: "never triggered" }).count(), 0);
  });
});

test("two more services multiply the retries", async () => {
  await visiting("1/service-chain-nine-calls", async (page) => {
    await page.getByRole("button", { name: "Make it five services" }).click();
    await page.locator(".figures-asked", { hasText: "243" }).waitFor();
    await page.locator(".verdict-line .violated").waitFor();
  });
});

test("a sweep takes our own values, and names one that it cannot read", async () => {
  await visiting("1/redis-lock-pause?view=explore", async (page) => {
    await page.locator("#sweep").click();
    assert.deepEqual(await swept(page, "pause"), ["....", "x...", "xxx.", "xxx."]);
    const leases = page.locator(".axes input").first();
    await leases.fill("10s, soon");
    await leases.press("Enter");
    await page.locator(".axes [role=status]", { hasText: "soon" }).waitFor();
    await leases.fill("10s, 50s");
    await leases.press("Enter");
    await page.locator(".swept th", { hasText: "50s" }).waitFor();
    assert.deepEqual(await swept(page, "pause"), ["..", "x.", "x.", "xx"]);
  });
});
