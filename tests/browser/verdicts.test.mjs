// The four verdicts on the page, with the assumptions and what lies beyond them.

import { test } from "node:test";
import assert from "node:assert/strict";
import { faultline } from "./lib/command.mjs";
import { address } from "./lib/laboratory.mjs";
import { exampleLink } from "./lib/program.mjs";
import { concluded, openDetails, rows, verdicts, visiting } from "./lib/search.mjs";

test("a fixed design is verified, as on the command line", async () => {
  const link = await exampleLink("cache.py?set-nx=on");
  const native = JSON.parse((await faultline("explore", link, "--json")).output);
  const printed = (await faultline("explore", link)).output;
  await visiting(link, async (page) => {
    await page.locator("#default-search").click();
    const brief = [await concluded(page), ...(await page.locator(".brief p").allInnerTexts())];
    assert.match(brief[0], /^Verified: /);
    assert.ok(printed.startsWith(`✓ ${brief.join("\n")}\nAdd --verbose`), printed);
    assert.ok(await page.locator(".assumed").isHidden());

    await openDetails(page);
    assert.deepEqual(await verdicts(page), ["verified", "verified", "verified"]);
    assert.deepEqual(await page.locator(".verdict-table td").allInnerTexts(), native.verdicts.map(({ detail }) => detail.en));
    assert.match(await page.locator(".assumed").first().innerText(), /^Assumes any number of faults/);
    assert.equal(await page.locator("#search-longer").count(), 0);
  });
});

test("an edited assumption is searched, survives a reload, and moves the violation beyond the assumptions", async () => {
  await visiting(await exampleLink("pay.py"), async (page) => {
    await page.locator("#default-search").click();
    await rows(page, "violated").first().waitFor();
    await openDetails(page);
    await page.getByText("Edit the assumptions").click();
    await page.locator("#assume-max-pause").fill("soon");
    await page.locator("#assume-max-pause").press("Enter");
    await page.locator("#result [role=alert]", { hasText: "Enter a duration" }).waitFor();
    await page.locator("#assume-faults").selectOption("0");
    await address(page, /assume\.faults=0/);
    await page.reload();
    assert.match(await concluded(page), /^Verified: /);
    await openDetails(page);
    assert.equal(await page.locator(".assumed").innerText(), "Assumes no faults.");
    assert.match(await page.locator(".beyond").innerText(), /is violated if any fault occurs/);
  });
});

test("a cancelled search passes nothing", async () => {
  await visiting("1/raft?view=search", async (page) => {
    await page.waitForFunction(() => document.querySelector("#result progress")?.value > 0);
    await page.locator("#search-stop").click();
    assert.match(await concluded(page), /not checked$/);
    assert.deepEqual([...new Set(await verdicts(page))], ["not-checked"]);
    assert.ok(await page.locator("#search-again").isVisible());
  });
});
