// The four verdicts on the page, with the assumptions and what lies beyond them.

import { test } from "node:test";
import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { faultline } from "./lib/command.mjs";
import { address } from "./lib/laboratory.mjs";
import { concluded, openDetails, rows, verdicts, visiting } from "./lib/search.mjs";

// Its proof leaves nothing out, so the search ends at once. One with a database takes minutes on the development site.
const DESIGN = fileURLToPath(new URL("../programs/designs/one-http-call.py", import.meta.url));

test("an edited assumption is searched, survives a reload, and moves the violation beyond the assumptions", async () => {
  await visiting((await faultline("link", DESIGN)).output.trim(), async (page) => {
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
    assert.match(await page.locator(".beyond").innerText(), /is violated with 1 fault/);
  });
});

test("a cancelled search passes nothing", async () => {
  await visiting("1/paxos?view=search", async (page) => {
    await page.waitForFunction(() => document.querySelector("#result progress")?.value > 0);
    await page.locator("#search-stop").click();
    assert.match(await concluded(page), /not checked$/);
    assert.deepEqual([...new Set(await verdicts(page))], ["not-checked"]);
    assert.ok(await page.locator("#search-again").isVisible());
  });
});
