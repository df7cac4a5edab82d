// What a search finds opens in place of the visitor's run: played as any run is, compared, kept or left.

import { test } from "node:test";
import assert from "node:assert/strict";
import { actions, address, section } from "./lib/laboratory.mjs";
import { found, visiting } from "./lib/search.mjs";
import { idle } from "./lib/wait.mjs";

const broken = "1/2pc?mistake=prepared-timeout-commit&t=0ms";
const faults = (page) => page.locator(".faults .fault .notation:not(#new-fault)");
const isViolated = (page) => page.locator(".opening .glyph.violated").waitFor();

test("a counterexample opens at its violation with its faults, and can be compared with the run that was searched", async () => {
  await visiting(`${broken}&view=explore`, async (page) => {
    const before = await address(page, /mistake/);
    await page.locator("#explore-start").click();
    const trial = await found(page);
    await isViolated(page);
    assert.ok((await trial.locator(".why").innerText()).length > 10, "why, in a sentence");
    const added = await trial.locator(".added li").count();
    assert.ok(added > 0, "the new faults in words");
    assert.equal(await page.evaluate(() => document.activeElement.id), "found-run");
    assert.match(await page.locator("#speech").innerText(), /is violated/);
    assert.equal(await page.locator(".flow svg.paper").count(), 1);
    await page.locator("#compare-found").click();
    await page.locator("#flow .pair li").first().waitFor();
    await section(page, "faults");
    await faults(page).first().waitFor();
    assert.equal(await faults(page).count(), added, "each is a line that can be edited");
    assert.equal(await page.locator(".faults .fault .muted", { hasText: "+" }).count(), added + 1, "and marked as new");
    assert.ok(Number(await page.locator("#scrubber").inputValue()) > 0, "the pen stands where it breaks");
    assert.equal(await address(page, /mistake/), before, "a run that is only looked at is no page");
  });
});

test("Escape goes back to the run as it was left; opening it again and keeping it makes it the visitor's", async () => {
  await visiting(`${broken}&view=explore`, async (page) => {
    await page.locator("#explore-start").click();
    await found(page);
    // It closes a dialog first.
    await page.keyboard.press("?");
    await page.locator("dialog[open]").waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog[open]").waitFor({ state: "detached" });
    assert.equal(await page.locator(".trial").count(), 1);
    await page.keyboard.press("Escape");
    await page.locator(".trial").waitFor({ state: "detached" });
    assert.equal(await page.locator(".flow svg.paper").count(), 1);
    assert.equal(await page.locator("#scrubber").inputValue(), "0");
    assert.equal(await page.locator(".opening .glyph.violated").count(), 0);

    // The answer still stands there.
    await page.locator("#explore-answer").getByRole("link", { name: "Show the counterexample" }).click();
    await found(page);
    await page.locator("#keep-found").click();
    await page.locator(".trial").waitFor({ state: "detached" });
    await isViolated(page);
    await address(page, /(crash|drop)=/);
    await page.locator("#flow").focus();
    await page.keyboard.press("u");
    assert.equal(await page.locator(".opening .glyph.violated").count(), 0, "undoing leads back");
    await page.keyboard.press("r");
    await isViolated(page);
    await page.goBack();
    await page.locator("#explore-start").waitFor();
    assert.equal(await page.locator(".opening .glyph.violated").count(), 0);
  });
});

test("editing a counterexample's faults keeps it, and undo leads back through it", async () => {
  await visiting(`${broken}&view=explore`, async (page) => {
    await page.locator("#explore-start").click();
    await found(page);
    await section(page, "faults");
    await page.getByRole("button", { name: /^Remove 1$/ }).click();
    await page.locator(".trial").waitFor({ state: "detached" });
    assert.equal(await page.locator(".opening .glyph.violated").count(), 0, "no fault can be left out");
    await page.locator("#undo").click();
    await isViolated(page);
    await page.locator("#undo").click();
    await faults(page).first().waitFor({ state: "detached" });
  });
});

test("an edit during a search ends it, and no counterexample replaces the edited run", async () => {
  await visiting(`${broken}&view=explore`, async (page) => {
    await actions(page);
    // The search has no time to end between the two.
    await page.evaluate(() => {
      document.querySelector("#explore-start").click();
      document.querySelector(".to-break button.row").click();
    });
    await page.locator("#explore-stop:disabled").waitFor();
    await idle(page);
    assert.deepEqual([await page.locator("#explore-answer").innerText(), await page.locator(".trial").count()], ["", 0]);
  });
});

test("the gallery: one press shows the shortest way in which a mistake breaks", async () => {
  for (const [locale, name] of [["en", "Back to your run"], ["zh-CN", "回到你的运行"]]) {
    await visiting("1/2pc-all-yes?t=0ms&view=explore", async (page) => {
      await page.locator("#explore-mistake-prepared-timeout-commit").click();
      const trial = await found(page);
      assert.ok((await trial.locator(".added li").count()) > 1, "the mistake and the faults that bring it out");
      await page.getByRole("button", { name }).click();
      await section(page, "explore");
      await page.locator(".gallery .found .why").waitFor();
    }, { locale });
  }
});

test("what a mistake of consensus breaks is found from the untouched start, and shown", async (context) => {
  await visiting("1/raft?t=0ms&view=explore", async (page) => {
    for (const mistake of ["votes-twice", "length-only", "cuts-always"]) {
      const begun = Date.now();
      await page.locator(`#explore-mistake-${mistake}`).click();
      const trial = await found(page);
      context.diagnostic(`${mistake}: ${((Date.now() - begun) / 1000).toFixed(1)} s`);
      await isViolated(page);
      assert.ok(await trial.isVisible());
      await page.locator("#leave-found").click();
      await page.locator(".trial").waitFor({ state: "detached" });
    }
  });
});

test("a mistake that needs no fault opens like any other, and is said to be enough", async () => {
  for (const [link, name] of [["redis-lock", "plain DEL"], ["zookeeper-lock", "Watch target: first znode"]]) {
    await visiting(`1/${link}?t=0ms&view=explore`, async (page) => {
      await page.locator(".gallery li", { hasText: name }).getByRole("button").click();
      const trial = await found(page);
      await isViolated(page);
      assert.ok((await trial.locator(".added").innerText()).includes(name));
      assert.match(await page.locator("#speech").innerText(), /is violated/);
      await page.locator("#leave-found").click();
      assert.match(await page.locator(".gallery .outcome").innerText(), /^Counterexample found:.* is violated\. The mistake alone is enough\.$/);
    });
  }
});

test("on a phone, both runs can be compared and nothing scrolls sideways", async () => {
  await visiting(`${broken}&view=explore`, async (page) => {
    await page.locator("#explore-start").click();
    await found(page);
    await page.locator("#compare-found").click();
    await page.locator("#flow .pair li").first().waitFor();
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= 360, `the page is ${wide} px wide`);
    await page.locator("#leave-found").click();
    await page.locator(".trial").waitFor({ state: "detached" });
  }, { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });
});
