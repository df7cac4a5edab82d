// A page that has no size, such as an embed in a closed tab of a post.

import { test } from "node:test";
import assert from "node:assert/strict";
import { faultline } from "./lib/command.mjs";
import { follow } from "./lib/laboratory.mjs";
import { visiting } from "./lib/search.mjs";
import { idle } from "./lib/wait.mjs";

test("runs that are opened while the page is hidden are drawn once it is shown", async () => {
  const scenarios = JSON.parse((await faultline("list", "--json")).output).filter(({ protocol }) => protocol === "2pc");
  await visiting("1/2pc?orders=20&until=100s", async (page) => {
    await page.locator("#flow svg").first().waitFor();
    await page.evaluate(() => (document.body.style.display = "none"));
    for (const { id, question } of scenarios.slice(0, 12)) {
      await follow(page, `1/${id}`);
      await page.waitForFunction((asked) => document.querySelector("h1.question")?.textContent === asked, question.en);
    }
    await follow(page, "1/redis-lock-pause");
    await idle(page);
    await page.evaluate(() => (document.body.style.display = ""));
    await page.locator("#flow text", { hasText: "Redis" }).first().waitFor();
    assert.doesNotMatch(await page.locator("#flow").textContent(), /Coordinator/);
  });
});
