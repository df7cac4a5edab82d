// The four verdicts on the page, with the assumptions and what lies beyond them.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { address } from "./lib/laboratory.mjs";
import { exampleLink } from "./lib/program.mjs";
import { concluded, rows, visiting } from "./lib/search.mjs";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
const verdicts = (page) => page.locator(".verdict-table tr").evaluateAll((rows) => rows.map((row) => row.dataset.verdict));

test("a fixed design is verified, as on the command line", async () => {
  const link = await exampleLink("cache.py?set-nx=on");
  const native = JSON.parse((await faultline("explore", link, "--json")).output);
  await visiting(link, async (page) => {
    await page.locator("#default-search").click();
    assert.match(await concluded(page), /^Verified /);
    assert.deepEqual(await verdicts(page), ["verified", "verified", "verified"]);
    assert.deepEqual(await page.locator(".verdict-table td").allInnerTexts(), native.verdicts.map(({ detail }) => detail.en));
    assert.match(await page.locator(".assumed").first().innerText(), /^Assumes any number of faults/);
    assert.equal(await page.locator("#search-longer").count(), 0);
  });
});

test("Paxos has no violation inside its assumptions, and offers a longer search and what lies beyond them", async () => {
  await visiting("1/paxos", async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    assert.ok(!(await verdicts(page)).includes("violated"));
    assert.ok(await page.locator("#search-longer").isVisible());
    assert.deepEqual((await axe(page).include("#result").analyze()).violations.map(({ id }) => id), []);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await page.locator(".beyond a").first().click();
    await page.locator(".trial .added li").first().waitFor();
    await page.locator(".opening .verdict-line:is(.is-violated, .is-unmet)").waitFor({ state: "attached" });
  }, phone);
});

test("an edited assumption is searched, survives a reload, and moves the violation beyond the assumptions", async () => {
  await visiting(await exampleLink("pay.py"), async (page) => {
    await page.locator("#default-search").click();
    await rows(page, "violated").first().waitFor();
    await page.getByText("Edit the assumptions").click();
    await page.locator("#assume-max-pause").fill("soon");
    await page.locator("#assume-max-pause").press("Enter");
    await page.locator("#result [role=alert]", { hasText: "Enter a duration" }).waitFor();
    await page.locator("#assume-faults").selectOption("0");
    await address(page, /assume\.faults=0/);
    await page.reload();
    assert.match(await concluded(page), /^Verified /);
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

test("the verdicts are copied as Markdown whose links open the design and its counterexample", async () => {
  await visiting(await exampleLink("oversell.py"), async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    await page.locator("#copy-verdicts").click();
    await page.getByText("Copied the verdicts").first().waitFor({ state: "attached" });
    const markdown = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(markdown, /^### \[.+\]\(http.+view=search.+\)\n\n\| Property \| Verdict \|[^]+\nAssumes [^]+Not modelled/);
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
