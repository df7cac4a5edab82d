// What follows the end of a long search. The development site's worker would take a minute for each.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { exampleLink } from "./lib/program.mjs";
import { concluded, openDetails, verdicts, visiting } from "./lib/search.mjs";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

test("a fixed design is verified, as on the command line", async () => {
  const link = await exampleLink("cache.py?set-nx=on");
  const native = JSON.parse((await faultline("explore", link, "--json")).output);
  const printed = (await faultline("explore", link)).output;
  await visiting(link, async (page) => {
    await page.locator("#default-search").click();
    const brief = [await concluded(page), ...(await page.locator(".brief p").allInnerTexts())];
    assert.match(brief[0], /^Verified: /);
    assert.match(brief[1], /^The proof covers this workload with up to 2 faults, .*races inside SQL statements/);
    assert.ok(printed.startsWith(`✓ ${brief.join("\n")}\nAdd --verbose`), printed);
    assert.ok(await page.locator(".assumed").isHidden());

    await openDetails(page);
    assert.deepEqual(await verdicts(page), ["verified", "verified", "verified"]);
    assert.deepEqual(await page.locator(".verdict-table td").allInnerTexts(), native.verdicts.map(({ detail }) => detail.en));
    assert.match(await page.locator(".assumed").first().innerText(), /^Assumes up to 2 faults/);
    assert.equal(await page.locator("#search-longer").count(), 0);
  });
});

test("Paxos has no violation inside its assumptions, and offers a longer search and what lies beyond them", async () => {
  await visiting("1/paxos", async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    assert.ok(!(await verdicts(page)).includes("violated"));
    assert.ok(await page.locator("#search-longer").isVisible());
    await openDetails(page);
    assert.deepEqual((await axe(page).include("#result").analyze()).violations.map(({ id }) => id), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await page.locator(".beyond a").first().click();
    await page.locator(".trial .added li").first().waitFor();
    await page.locator(".opening .verdict-line:is(.is-violated, .is-unmet)").waitFor({ state: "attached" });
  }, phone);
});

test("the verdicts are copied as Markdown whose links open the design and its counterexample", async () => {
  await visiting(await exampleLink("oversell.py"), async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    await page.locator("#copy-verdicts").click();
    await page.getByText("Copied the verdicts").first().waitFor({ state: "attached" });
    const markdown = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(markdown, /^### \[.+\]\(http.+view=search.+\)\n\n\*\*✗ Counterexample found.+\n\n\| Property \| Verdict \|[^]+<details>[^]+\nAssumes [^]+Not modelled/);
    assert.match(markdown, /The first counterexample:\n[^]*\n1\. .+ to /);
    await page.goto(/^\| ✗ .+?\]\((http.+?)\)/m.exec(markdown)[1]);
    await page.locator("#result").waitFor({ state: "detached" });
    await page.locator(".verdict-line.is-violated").waitFor();
  }, { permissions: ["clipboard-read", "clipboard-write"] });
});

test("a counterexample can be shared with all the verdicts of its search", async () => {
  await visiting(await exampleLink("oversell.py"), async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    const sent = await verdicts(page);
    await page.locator("#share").click();
    await page.locator("#copy-search").click();
    await page.locator(".sharing > [role=status]", { hasText: "Copied" }).waitFor();

    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.goto("about:blank");
    await page.goto(link);
    await concluded(page);
    assert.deepEqual(await verdicts(page), sent);
  }, { permissions: ["clipboard-read", "clipboard-write"] });
});
