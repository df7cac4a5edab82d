// What the page says beside the verdict about a run that was changed.

import { test } from "node:test";
import assert from "node:assert/strict";
import { press, question, section } from "./lib/laboratory.mjs";
import { visiting } from "./lib/search.mjs";

test("a change says what it has fixed, and what is still broken", () =>
  visiting("1/redis-lock-pause", async (page) => {
    await page.getByRole("button", { name: /fenc/i }).first().click();
    await page.locator(".variation", { hasText: /^Write with fencing tokens: .+ \(still failing: / }).waitFor();
    await page.locator(".verdict-line .holds").waitFor();
    await page.locator(".verdict-also .violated").waitFor();
  }));

test("a fault that never strikes is named beside the verdict", () =>
  visiting("1/2pc?crash=c@after:commit.7:p1", async (page) => {
    await page.locator(".warning", { hasText: /never triggered: the event it waits for/ }).waitFor();
    assert.equal(await page.locator(".opening .glyph.holds").count(), 0);
  }));

test("the headline covers the whole run, and leads to the other failures", () =>
  visiting("1/redis-lock-pause?t=0ms", async (page) => {
    await page.locator(".answer").waitFor();
    await page.locator(".verdict-line.upcoming", { hasText: "Coming at" }).click();
    await page.locator(".verdict-line:not(.upcoming)", { hasText: "Violation at" }).waitFor();
    await page.locator(".verdict-more").click();
    await page.locator("#verdicts:focus").waitFor();
  }));

test("the question and its answer stay when a setting changes", () =>
  visiting("1/service-chain-nine-calls?view=parameters", async (page) => {
    const asked = await question(page).innerText();
    await page.locator("#parameter-depth").fill("4");
    await page.locator("#parameter-depth").press("Enter");
    await page.locator(".variation", { hasText: /4|four/ }).waitFor();
    assert.equal(await question(page).innerText(), asked);
    await page.locator(".verdict-line .violated").waitFor();
    assert.match(await page.locator("#drawer .run-details").innerText(), /→ 4[^]*Answer before the change/);
  }));

test("a setting without effect is disabled, and a choice that is refused or undone is reset", () =>
  visiting("1/idempotent-request?on-timeout=query-retry&view=parameters", async (page) => {
    const way = page.locator("#parameter-strategy");
    assert.ok(await page.locator("#parameter-lease").isDisabled());
    await way.selectOption("memory");
    await page.locator(".notice").waitFor();
    assert.equal(await way.inputValue(), "transaction");
    await way.selectOption("lease");
    await page.locator("#parameter-lease:enabled").waitFor();
    assert.equal(await way.inputValue(), "lease");
    await press(page, "u");
    await page.locator("#parameter-lease:disabled").waitFor();
    assert.equal(await way.inputValue(), "transaction");
  }));

test("a click on a message's label opens its fault menu", () =>
  visiting("1/2pc-all-yes?t=6ms", async (page) => {
    const { x, y, width, height } = await page.locator("#flow text.label.request", { hasText: "prepare" }).first().boundingBox();
    for (const share of [0.1, 0.9]) {
      await page.mouse.click(x + width * share, y + height / 2);
      await page.locator(".popover [role=menuitem]:focus", { hasText: "Drop" }).waitFor();
      await page.keyboard.press("Escape");
    }
  }));

test("events are copied where there is no clipboard, as on plain HTTP", () =>
  visiting("1/2pc-all-yes", async (page) => {
    await page.evaluate(() => {
      Object.defineProperty(navigator, "clipboard", { value: undefined });
      addEventListener("copy", () => (window.copied = document.activeElement.value));
    });
    await section(page, "events");
    await page.getByRole("button", { name: "Copy as text" }).click();
    await page.locator("#speech", { hasText: "rows copied" }).waitFor();
    await page.waitForFunction(() => /prepare/.test(window.copied));
  }));
