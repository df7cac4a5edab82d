// Asking whether a run can still go wrong: what is covered is said, the search can be stopped, and the worker is not
// fetched before somebody asks. What is found is `found.test.mjs`'s.

import { test } from "node:test";
import assert from "node:assert/strict";
import { laboratory, press, section } from "./lib/laboratory.mjs";
import { answered, visiting } from "./lib/search.mjs";
import { browser, site } from "./lib/stage.mjs";

const asksForWorker = (request) => /worker/.test(new URL(request).pathname);

test("a correct protocol, asked from the start: nothing breaks, and what was covered is said", async () => {
  await visiting("1/2pc-all-yes?t=0ms", async (page, visit) => {
    await section(page, "explore");
    await page.locator("#explore-start").waitFor();
    assert.deepEqual(visit.requests.filter(asksForWorker), [], "the worker was fetched before it was needed");
    await page.locator("input[value=start]").check();
    await page.locator("#explore-start").click();
    const said = await answered(page);
    assert.match(said, /No violation in [\d,]+ runs with at most 2 crashes or dropped messages( in the first [\d.]+ \w+)?, each (simulated for [\d.]+ \w+|run to completion); not a proof beyond that; not searched: restarts/);
    assert.ok(visit.requests.some(asksForWorker), "the worker searched");
    assert.equal(await page.locator("#speech").innerText(), said);
    assert.ok(await page.locator("#explore-more").isVisible(), "one fault more is offered");

    await page.locator("input[value=restart]").check();
    await page.locator("#explore-answer .outcome").waitFor({ state: "detached" });
  });
});

test("a search has a worker for each core but one, and finds what a single one finds", async () => {
  const outcomes = [];
  for (const cores of [2, 4]) {
    await visiting("1/", async (page) => {
      await page.addInitScript((count) => Object.defineProperty(navigator, "hardwareConcurrency", { get: () => count }), cores);
      await page.goto(`${site.url}?again#1/2pc?t=0ms&view=explore`);
      await page.locator("#explore-start").click();
      const said = await answered(page);
      assert.equal(page.workers().length, cores - 1);
      outcomes.push(said.replace(/ [\d,]+ runs?/g, ""));
    });
  }
  assert.equal(outcomes[0], outcomes[1]);
});

test("a search is stopped at once, and another can follow", async () => {
  await visiting("1/2pc-all-yes?t=0ms&view=explore", async (page) => {
    for (const kind of ["restart", "delay", "twice", "partition", "pause"]) await page.locator(`input[value=${kind}]`).check();
    await page.locator("#explore-number").selectOption({ label: "5 faults in total" });
    await page.locator("#explore-start").click();
    await page.locator("#explore-answer .figures").waitFor();
    await page.locator("#explore-stop").click();
    assert.match(await answered(page), /^Incomplete: stopped after/);
    await page.locator("#explore-number").selectOption({ label: "1 fault" });
    for (const kind of ["restart", "delay", "twice", "partition", "pause"]) await page.locator(`input[value=${kind}]`).uncheck();
    await page.locator("#explore-start").click();
    await page.waitForFunction(() => /No violation/.test(document.querySelector("#explore-answer")?.textContent));
  });
});

test("the advanced search offers what the scenario is about, also where the run has none of it any more", async () => {
  await visiting("1/redis-lock-late-but-first?t=0ms&view=explore", async (page) => {
    await page.locator("#explore-start").click();
    assert.match(await answered(page), /with at most 1 crash, dropped message or pause|Counterexample found:/);
    assert.deepEqual(await page.locator("input[name=kind]:checked").evaluateAll((all) => all.map(({ value }) => value)), ["crash", "drop", "pause"]);
  });
});

test("that a run is broken already is said while what else breaks is looked for", async () => {
  await visiting("1/redis-lock-pause?t=0ms&view=explore", async (page) => {
    await page.locator("input[value=pause]").check();
    await page.locator("#explore-number").selectOption({ label: "2 faults in total" });
    await page.locator("#explore-start").click();
    await page.locator("#explore-answer .outcome.broken", { hasText: "Your run already violates" }).waitFor();
    await page.locator("#explore-stop").click();
    assert.match(await answered(page), /^Your run already violates .*\. Incomplete: stopped after/);
  });
});

test("by keys alone: the advanced search after the playhead names its time range, and offers one fault more", async () => {
  await visiting("1/2pc-all-yes?t=0ms&view=explore", async (page) => {
    await press(page, "End");
    await page.locator("input[value=here]").check();
    await page.locator("#explore-start").focus();
    await page.keyboard.press("Enter");
    assert.match(await answered(page), /dropped messages between [\d.]+\sms and/);
    await page.locator("#explore-answer").focus();
    await page.keyboard.press("Tab");
    assert.equal(await page.evaluate(() => document.activeElement.id), "explore-more");
    await page.keyboard.press("Enter");
    await page.waitForFunction(() => /at most 3 crashes/.test(document.querySelector("#explore-answer .outcome")?.textContent ?? ""));
  });
});

test("where no worker can be had the page searches itself, each way", async () => {
  const visit = await laboratory(browser, site, "1/");
  try {
    const { page } = visit;
    await page.addInitScript(() => delete window.Worker);
    await page.goto(`${site.url}?again#1/2pc?participants=1&t=0ms&view=explore`);
    await page.locator("#explore-number").selectOption({ label: "1 fault" });
    for (const way of ["faults", "orders"]) {
      await page.locator(`input[value=${way}]`).check();
      await page.locator("#explore-start").click();
      assert.match(await answered(page), /No violation/, way);
    }
    await page.locator("input[value=seeds]").check();
    await page.locator("#explore-seeds").selectOption({ label: "100 seeds" });
    await page.locator("#explore-start").click();
    assert.match(await answered(page), /100 seeds: no violation/);
    assert.deepEqual(visit.requests.filter(asksForWorker), []);
  } finally {
    await visit.close();
  }
});

test("a frame shows none of it, and neither does a run that may not be broken", async () => {
  for (const link of ["1/2pc-all-yes?embed=1&t=0ms", "1/2pc-all-yes?readonly=1&t=0ms&view=explore"]) {
    await visiting(link, async (page) => {
      assert.equal(await page.locator("#default-search, #open-explore, .explore").count(), 0, link);
    });
  }
});
