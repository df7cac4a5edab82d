// Catalogue programs: the source beside the run, editing a copy, the gallery of incidents, and the way to each topic's answer.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { address, openGroups, press } from "./lib/laboratory.mjs";
import { found, visiting } from "./lib/search.mjs";

const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const violation = (page) => page.locator(".verdict-line .glyph.violated");
const violations = async (page) => (await axe(page).analyze()).violations.map(({ id }) => id);

test("the source is beside the run and follows the playhead, and a copy keeps the run", () =>
  visiting("1/twilio-2013-outage", async (page) => {
    await page.locator(".source-pane .cm-line.line-failed").first().waitFor();
    const [stage, pane] = await Promise.all([".stage", ".source-pane"].map((part) => page.locator(part).boundingBox()));
    assert.ok(pane.x >= stage.x + stage.width && pane.y === stage.y);
    assert.equal(await page.locator(".cm-content").getAttribute("contenteditable"), "false");
    assert.deepEqual(await violations(page), []);
    await press(page, "Home");
    await page.locator(".cm-line.line-failed").first().waitFor({ state: "detached" });

    await page.locator("#edit-copy").click();
    await address(page, /^#1\/own\?.*code=/);
    await page.locator(".playground .cm-content[contenteditable=true]").waitFor();
    const copy = await page.locator("#program-text").inputValue();
    assert.ok(copy.startsWith((await faultline("source", "twilio-2013")).output) && copy.endsWith("# labels: twilio-2013\n"));
    await violation(page).waitFor();
    assert.ok(await page.locator(".program-note").isHidden(), "the copy is the user's own draft");
    await page.goBack();
    await page.locator("#edit-copy").waitFor();
  }));

test("the gallery leads to an incident with its source, its fix and its limits", () =>
  visiting("", async (page) => {
    const family = page.locator(".app:not(.first-frame) .family", { hasText: "Real incidents" });
    await family.locator(".open-family").tap();
    const cards = family.locator(".subject");
    await cards.nth(7).waitFor();
    await cards.filter({ hasText: "GitHub 2018" }).tap();
    await violation(page).waitFor();
    const incident = page.locator(".incident");
    assert.match(await incident.getByRole("link").getAttribute("href"), /^https:\/\/github\.blog\//);
    await incident.locator("summary").tap();
    await incident.locator("li").first().waitFor();
    await incident.getByRole("checkbox").tap();
    await violation(page).waitFor({ state: "detached" });
    await page.locator(".cm-content").waitFor();
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.deepEqual(await violations(page), []);
  }, { ...phone, colorScheme: "dark" }));

test("the default search finds an incident's failure from a run without faults", () =>
  visiting("1/github-2018-outage?faults=none", async (page) => {
    assert.equal(await violation(page).count(), 0);
    await page.locator("#default-search").click();
    await found(page);
    await violation(page).waitFor();
  }));

test("on a phone, two taps lead from the front page to each topic's answer", () =>
  visiting("", async (page) => {
    const front = page.url();
    // The answers are text, so the frames of the pictures need not start the app.
    await page.addInitScript(() => self !== top && stop());
    for (const [chapter, term] of [
      ["message-loss", /min\.insync\.replicas/],
      ["consumer-offsets", /max\.poll\.interval\.ms/],
      ["seata-at", /全局锁/],
      ["redis-sentinel", /客观下线/],
      ["rate-limiting", /令牌桶/],
      ["circuit-breaker", /半开/],
      ["service-registry", /自我保护/],
      ["zab", /zxid/],
    ]) {
      await openGroups(page);
      await page.locator(`.app:not(.first-frame) .subject[href*="learn/${chapter}/"]`).tap();
      await page.locator('a[href="#answer"]:visible').first().tap();
      assert.match(await page.locator("#answer").innerText(), term);
      await page.goto(front);
    }
  }, { ...phone, locale: "zh-CN" }));
