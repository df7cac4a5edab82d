// Databases: the panel of locks, the SQL export and the table of isolation levels.

import { test } from "node:test";
import assert from "node:assert/strict";
import { faultline } from "./lib/command.mjs";
import { copied, press, share } from "./lib/laboratory.mjs";
import { visiting } from "./lib/search.mjs";
import { site } from "./lib/stage.mjs";

const deadlock = "1/database-gap-locks-deadlock";
const withoutLink = (script) => script.split("\n").slice(1);

test("a deadlock's cycle is drawn, and its script is that of the command line", () =>
  visiting(deadlock, async (page) => {
    const panel = page.locator("#flow [data-panel=tables]");
    await panel.locator(".awaits.deadlocked").first().waitFor({ state: "attached" });
    await press(page, "Home");
    await panel.locator(".awaits").first().waitFor({ state: "detached" });

    await share(page, "sql");
    const script = await copied(page);
    assert.match(script, /error 1213 \(deadlock\)/);
    assert.deepEqual(withoutLink(script), withoutLink((await faultline("export", deadlock, "--as", "sql")).output));
  }, { permissions: ["clipboard-read", "clipboard-write"] }));

test("each cell of the isolation levels' table is a run", () =>
  visiting(deadlock, async (page) => {
    await page.goto(`${site.url}learn/isolation-levels/`);
    await page.locator("#table").scrollIntoViewIfNeeded();
    await page.waitForFunction(() => !document.querySelector("#table td button:disabled"));
    const cells = page.locator("#table tr", { hasText: "Lost update" }).locator("td button");
    assert.deepEqual((await cells.allInnerTexts()).map((cell) => /occurs/.test(cell)), [true, false, false, true, true, true, false]);
    await cells.nth(1).click();
    await page.locator("#table .chosen a[href*='engine=postgresql']").first().waitFor();
  }));
