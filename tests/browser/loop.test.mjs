// Find, fix, search again: for every example and for one scenario of every protocol, on a laptop and on a phone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { faultline } from "./lib/command.mjs";
import { address, section } from "./lib/laboratory.mjs";
import { exampleLink } from "./lib/program.mjs";
import { concluded, rows, visiting } from "./lib/search.mjs";

const laptop = { viewport: { width: 1366, height: 768 } };
const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, locale: "zh-CN" };

const examples = readdirSync(new URL("../../crates/program/src/examples/", import.meta.url));
const catalogue = JSON.parse((await faultline("list", "--json")).output);
const isViolated = ({ expected }) => Object.values(expected).includes("violated");
const scenarios = [...new Set(catalogue.map(({ protocol }) => protocol))].map(
  (protocol) => catalogue.find((scenario) => scenario.protocol === protocol && isViolated(scenario)).id,
);

/** The search must find each scenario's faults again, except where that takes long or needs a fault beyond the assumptions. */
const KEEP_THEIR_FAULTS = /^(mq-transaction|redlock|redis-sentinel|zab|cloudflare)-/;

/** The faults in a link. */
const faultsOf = (link) => link.match(/\b(crash|power|restart|pause|partition|oneway|drop|twice|delay|slow|jump|rate|do)=[^&]+/g) ?? [];

/** Whether all of an element can be seen without scrolling the page or the panel. */
const isInView = (locator) =>
  locator.evaluate((element) => {
    const box = element.getBoundingClientRect();
    const limit = element.closest(".result-body")?.getBoundingClientRect().bottom ?? innerHeight;
    return scrollY === 0 && box.top >= 0 && box.bottom <= Math.min(limit, innerHeight) + 1 && box.right <= innerWidth;
  });

/** Applies the offered fix, or else changes the seed, and returns whether it was a fix. */
async function changeDesign(page) {
  const fix = page.locator("#next-fix:visible, #fix-counterexample:visible");
  if ((await fix.count()) > 0) {
    await fix.click();
    return true;
  }
  await section(page, "parameters");
  await page.locator("#parameter-seed").fill("4321");
  await page.locator("#parameter-seed").press("Enter");
  await page.locator("#close-drawer").click();
  return false;
}

/** Goes round the loop once, and returns whether a fix was offered. */
async function loop(page, index) {
  const fullHeight = (await page.locator("#flow").boundingBox()).height;
  await page.locator("#default-search").click();
  const design = await address(page, /view=search/);
  const violation = rows(page, "violated").first();
  await violation.waitFor();
  assert.ok(await isInView(violation), "the violation is above the fold");

  const faults = faultsOf(await violation.locator("a").getAttribute("href"));
  await violation.locator("a").click();
  await page.locator(".trial .why").waitFor();
  await page.locator(".verdict-line:is(.is-violated, .is-unmet)").waitFor({ state: "attached" });
  assert.ok(await isInView(page.locator(".stage")));
  assert.ok((await page.locator("#flow").boundingBox()).height >= 0.75 * fullHeight, "the counterexample has the picture's height");

  const added = faults.slice(faults.length - (await page.locator(".trial .added button").count()));
  const isFixed = await changeDesign(page);
  await page.waitForFunction((old) => decodeURIComponent(location.hash) !== old && /view=search/.test(location.hash), design);
  const changed = await address(page, /view=search/);
  assert.deepEqual(faultsOf(changed).filter((fault) => added.includes(fault)), [], "the counterexample's faults are gone");

  // Reloading is the same for every protocol, and tests/catalogue/links.rs covers their links.
  if (index % 5 === 0) await page.reload();
  await page.locator("#result .verdict-table").first().waitFor({ state: "attached" });
  assert.equal(await address(page, /view=search/), changed);
  return isFixed;
}

for (const [index, file] of examples.entries()) {
  test(`the loop in ${file}`, async () => {
    // Two-phase commit is correct as long as its coordinator restarts.
    await visiting(await exampleLink(file === "commit.py" ? `${file}?assume.stops=1` : file), async (page) => {
      if (await page.locator("#show-run").isVisible()) await page.locator("#show-run").click();
      assert.equal(await loop(page, index), file !== "commit.py", "every example with a fix offers it");
    }, index % 3 ? laptop : phone);
  });
}

for (const [index, id] of scenarios.entries()) {
  const link = KEEP_THEIR_FAULTS.test(id) ? `1/${id}` : `1/${id}?faults=none`;
  test(`the loop in ${id}`, () => visiting(link, (page) => loop(page, index), index % 3 ? laptop : phone));
}

/** The next fix, once its check has ended with this status. That can take several whole searches. */
async function checkedFix(page, status) {
  const fix = page.locator(`#next-fix[data-status=${status}]`);
  await fix.waitFor({ timeout: 360_000 });
  return fix;
}

test("a fix that causes another violation is partial, and the green one after it survives the search", () =>
  visiting("1/kafka-consumer-commit-before?view=search", async (page) => {
    const partial = await checkedFix(page, "partial");
    assert.match(await partial.innerText(), /^Partial fix: Commit after processing/);
    assert.equal(await page.locator("#next-fix.fix").count(), 0);
    await partial.click();

    const green = await checkedFix(page, "survives");
    assert.match(await green.innerText(), /^Make processing idempotent/);
    assert.equal(await page.locator("#next-fix.fix").count(), 1);
    await green.click();
    await page.locator("#result[aria-busy=true]").waitFor();
    await concluded(page);
    assert.equal(await rows(page, "violated").filter({ hasText: /skipped|twice/ }).count(), 0);
  }, laptop));

test("without a worker, a fix is not checked, and can still be applied", () =>
  visiting("1/database-gap-locks-deadlock", async (page) => {
    await page.addInitScript(() => delete window.Worker);
    await page.reload();
    await page.locator("#default-search").click();
    await (await checkedFix(page, "not-checked")).click();
    await address(page, /index=unique-only/);
  }, laptop));

for (const [name, screen] of Object.entries({ laptop, phone })) {
  test(`on a ${name}, the short verdict is above the fold, and the fix survives the counterexample's fault`, async () => {
    await visiting("1/own", async (page) => {
      await page.locator("#default-search").click();
      await page.locator("#next-fix").click();
      await page.locator(".verdict-line.is-held").waitFor();
      if (screen === phone) await page.locator("#show-result").click();
      await concluded(page);
      assert.ok(await isInView(page.locator(".result-details > summary")));
      assert.equal(await rows(page, "violated").filter({ hasText: /at most once|最多/ }).count(), 0);
      assert.equal(await page.getByText(/never triggered|未触发/).count(), 0);
      assert.equal(await page.locator(".fault-chip").count(), 1);
      assert.ok(await page.getByRole("checkbox", { name: "SEND_KEY", includeHidden: true }).isChecked());
    }, screen);
  });
}
