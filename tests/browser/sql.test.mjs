// The SQL page's main journey. sql-page.test.mjs has the rest.

import { test } from "node:test";
import assert from "node:assert/strict";
import { visiting } from "./lib/search.mjs";
import { answer, levels, paste, updates } from "./lib/sql.mjs";

test("the example deadlocks on a gap except at the weaker levels, and pasted SQL gets its own answer", () =>
  visiting("1/sql", async (page) => {
    assert.match(await answer(page), /^Yes.*gap \(10, 20\)/);
    assert.deepEqual(await levels(page), ["Read uncommitted: Verified", "Read committed: Verified", "Repeatable read: Violated", "Serializable: Violated"]);
    assert.match(await page.locator(".sql-steps [aria-current]").innerText(), /INSERT.*1213/s);
    assert.match(await page.locator(".cm-line.line-failed").innerText(), /^INSERT/);
    assert.equal(await page.locator(".sql-locks text", { hasText: "X gap" }).count(), 2);

    await page.getByRole("button", { name: "Read committed" }).click();
    assert.match(await answer(page), /^No/);

    await paste(page, updates([3, 2, 1]));
    await page.keyboard.press("Control+Enter");
    assert.match(await answer(page), /^Yes/);
    assert.deepEqual(await page.locator(".sql-sessions b").allInnerTexts(), ["Web", "Batch"]);
  }));
