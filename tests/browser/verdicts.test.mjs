// The four verdicts on the page, with the assumptions and what lies beyond them.

import { test } from "node:test";
import assert from "node:assert/strict";
import AxeBuilder from "@axe-core/playwright";
import { faultline } from "./lib/command.mjs";
import { address } from "./lib/laboratory.mjs";
import { exampleLink } from "./lib/program.mjs";
import { answered, visiting } from "./lib/search.mjs";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
const verdicts = (page) => page.locator(".verdict-table tr").evaluateAll((rows) => rows.map((row) => row.dataset.verdict));

test("a fixed design is verified, as on the command line", async () => {
  const link = await exampleLink("cache.py?set-nx=on");
  const native = JSON.parse((await faultline("explore", link, "--json")).output);
  await visiting(link, async (page) => {
    await page.locator("#default-search").click();
    assert.match(await answered(page), /^Verified: /);
    assert.deepEqual(await verdicts(page), ["verified", "verified", "verified"]);
    assert.deepEqual(await page.locator(".verdict-table td").allInnerTexts(), native.verdicts.map(({ detail }) => detail.en));
    assert.match(await page.locator(".assumed").first().innerText(), /^Assumes up to 2 faults/);
    assert.equal(await page.locator("#search-longer").count(), 0);
  });
});

test("Paxos has no violation inside its assumptions, and offers a longer search and what lies beyond them", async () => {
  await visiting("1/paxos", async (page) => {
    await page.locator("#default-search").click();
    await answered(page);
    assert.ok(!(await verdicts(page)).includes("violated"));
    assert.ok(await page.locator("#search-longer").isVisible());
    assert.deepEqual((await new AxeBuilder({ page }).include("#explore").analyze()).violations.map(({ id }) => id), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await page.locator(".beyond a").first().click();
    await page.locator("#keep-found").click();
    await address(page, /[?&](do|crash)=/);
  }, phone);
});
