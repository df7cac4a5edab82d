// The playground's editor: completion, help, errors and warnings, and mutation testing.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { question } from "./lib/laboratory.mjs";
import { edit, editor, exampleLink, text } from "./lib/program.mjs";
import { found, openDetails, visiting } from "./lib/search.mjs";

const desk = { viewport: { width: 1440, height: 900 } };
const titled = (page, hasText) => question(page).filter({ hasText }).waitFor();
const option = (page, hasText) => page.locator(".cm-tooltip-autocomplete li", { hasText }).first().waitFor();

test("nodes, methods, tables and keyword arguments are completed and explained", async () => {
  const loaded = (page) => page.locator(".cm-content[aria-autocomplete]").waitFor();
  await visiting("1/own", async (page) => {
    await loaded(page);
    await page.locator(".cm-line", { hasText: "db.get(" }).locator(".string").hover({ position: { x: -14, y: 6 }, force: true });
    await page.locator(".help-card", { hasText: "takes an exclusive lock" }).waitFor();
    await editor(page).click();
    await page.keyboard.press("ControlOrMeta+End");
    for (const [typed, offered] of [["ba", "bank"], ["nk.", "charge(key, amount)"], [' db.get("', "outbox"], ['outbox", 1, fo', "for_update="]]) {
      await page.keyboard.type(typed);
      await option(page, offered);
    }
    await page.locator(".help-card .signature", { hasText: "get(table, key, for_update=False," }).first().waitFor();
  }, desk);
});

test("all errors appear beside their lines, and a warning withdraws the pass", async () => {
  await visiting("1/own", async (page) => {
    const source = await text(page);
    await edit(page, () => source.replace("sleep(seconds(1))", "sleep(1)").replace("bank.charge(", "bank.chrage("));
    await page.locator(".message.line-error").nth(1).waitFor();
    await edit(page, () => source.replace("<= 1", '<= 1, "twice"').replace(/@eventually[^]*/, ""));
    await page.locator(".message.line-warning", { hasText: "always counts as true" }).waitFor();
    await edit(page, (broken) => broken.replace("def main", "def mian"));
    await page.locator(".message.line-warning", { hasText: "is named main" }).waitFor();
    await edit(page, () => source.replace("<= 1", ">= 0").replace(/@eventually[^]*/, ""));
    await page.locator(".message.line-warning", { hasText: "same result in every state" }).waitFor();
    await page.locator("#default-search").click();
    await page.locator("#result[aria-busy=false] h2:not([data-verdict=verified])").waitFor();
    await openDetails(page);
    await page.locator("tr[data-verdict=not-checked]", { hasText: "has a warning" }).waitFor();
  }, desk);
});

test("Tab passes through the editor until the user edits", async () => {
  await visiting("1/own", async (page) => {
    await editor(page).waitFor();
    const [source, hasFocus] = [await text(page), () => page.evaluate(() => document.activeElement.id === "program-editor")];
    await page.getByRole("checkbox", { name: "SEND_KEY" }).focus();
    await page.keyboard.press("Tab");
    assert.ok(await hasFocus());
    await page.keyboard.press("Tab");
    assert.deepEqual([await hasFocus(), await text(page)], [false, source]);
    await editor(page).click();
    await page.keyboard.press("Tab");
    assert.notEqual(await text(page), source);
  }, desk);
});

test("the Chinese page has Chinese examples, a tutorial whose program opens, and a reference", async () => {
  await visiting("1/own?lang=zh", async (page) => {
    await titled(page, "支付重试");
    await page.locator("#programs").selectOption("new.py");
    await titled(page, "已确认的写入");
    await page.locator("#show-reference").click();
    await page.locator("faultline-help dd", { hasText: "持久化字段" }).waitFor();
    await page.locator("#show-tutorial").click();
    await page.locator("faultline-help button").click();
    const { violations } = await axe(page).include(".program-help").analyze();
    assert.deepEqual(violations.map(({ id }) => id), []);
    await page.locator("#close-help").click();
    await titled(page, "已确认的订单");
  }, desk);
});

test("another program typed over a draft becomes a draft of its own", async () => {
  await visiting("1/own", async (page) => {
    await edit(page, (source) => source.replace(/""".*"""/, '"""Mine"""'));
    await titled(page, "Mine");
    await editor(page).click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.type("# Other");
    await page.locator("#programs option", { hasText: "Other" }).waitFor({ state: "attached" });
    assert.equal(await page.locator("#programs option", { hasText: "Mine" }).count(), 1);
    // The same if the old text is deleted first.
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.press("Delete");
    await page.locator("#programs option", { hasText: "Empty draft" }).waitFor({ state: "attached" });
    await page.keyboard.type("# Third");
    await page.locator("#programs option", { hasText: "Third" }).waitFor({ state: "attached" });
    assert.equal(await page.locator("#programs option", { hasText: /Mine|Other/ }).count(), 2);
  }, desk);
});

test("mutation testing links each needed safeguard to its counterexample", async () => {
  await visiting(await exampleLink("oversell.py?for-update=on"), async (page) => {
    await page.locator("#default-search").click();
    await page.locator("#mutate-next").click();
    await page.locator(".safeguards[aria-busy=false]").waitFor();
    const link = page.locator("[data-outcome=needed] a", { hasText: "without for_update" });
    assert.match(await link.getAttribute("href"), /^#1\/own\?.*code=/);
  }, desk);
});

test("a counterexample says how long its fault must last", async () => {
  await visiting(await exampleLink("lock.py"), async (page) => {
    await page.locator("#default-search").click();
    assert.match(await (await found(page)).locator(".threshold").innerText(), /^Threshold: any \w+ (over|of) \d/);
  }, desk);
});
