// The playground: editing a program, its drafts and files, and programs from other people's links.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { axe } from "./lib/axe.mjs";
import { started } from "./lib/browser.mjs";
import { faultline } from "./lib/command.mjs";
import { address, follow, question } from "./lib/laboratory.mjs";
import { edit, editor, text } from "./lib/program.mjs";
import { found, visiting } from "./lib/search.mjs";

const desk = { viewport: { width: 1440, height: 900 } };
const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

const titled = (page, hasText) => question(page).filter({ hasText }).waitFor();
const drafts = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("faultline.draft.")));
const fits = (page) => page.evaluate(() => document.documentElement.scrollWidth <= innerWidth);
const upload = (page, name, buffer) => page.locator("#open-program").setInputFiles({ name, mimeType: "text/x-python", buffer });

/** Replaces the docstring, and waits for the run and its address. */
async function retitle(page, title) {
  const before = await address(page, /code=/);
  await edit(page, (source) => source.replace(/""".*"""/, `"""${title}"""`));
  await titled(page, title);
  await page.waitForFunction((old) => decodeURIComponent(location.hash) !== old, before);
}

test("the bar leads to the first example, with the program beside its run", async () => {
  await visiting("", async (page) => {
    await page.locator(".bar a", { hasText: "Check your own" }).click();
    await editor(page).waitFor();
    assert.equal(await page.locator("#programs").inputValue(), "pay.py");
    const [pane, stage] = await Promise.all([".program-pane", ".stage"].map((it) => page.locator(it).boundingBox()));
    assert.ok(pane.x + pane.width <= stage.x);
    assert.ok(await fits(page));
    assert.ok(await page.locator(".program-note").isHidden());
    assert.deepEqual(await drafts(page), []);
    const { violations } = await axe(page).include(".program-pane").analyze();
    assert.deepEqual(violations.map(({ id }) => id), []);
  }, desk);
});

test("a counterexample marks the failed line, and typing drops its fault, keeps the focus and searches again", async () => {
  await visiting("1/own", async (page) => {
    await page.locator("#default-search").click();
    await found(page);
    assert.match(await page.locator("faultline-editor").getAttribute("data-marks"), /^failed \d+ /m);
    await editor(page).click();
    await page.keyboard.press("ControlOrMeta+End");
    await page.keyboard.type("# why");
    await page.locator(".trial").waitFor({ state: "detached" });
    await page.keyboard.type("?");
    assert.match(await text(page), /# why\?$/);
    assert.equal(await page.locator("dialog[open]").count(), 0);
    assert.doesNotMatch(await address(page, /code=/), /(drop|delay|crash|pause)=/);
    await found(page);
    await page.keyboard.type("!");
    assert.match(await text(page), /# why\?!$/);
    await page.getByRole("checkbox", { name: "SEND_KEY" }).check();
    await page.locator(".opening .glyph.violated").waitFor({ state: "detached" });
  }, desk);
});

test("an intermediate text loses no fault", async () => {
  await visiting("1/own?drop=bank:charge-reply:api", async (page) => {
    await editor(page).waitFor();
    const source = await text(page);
    await edit(page, () => source.replace(/\b(client|api|bank|db)\b/g, "$1x"));
    await page.locator(".fault-chip").waitFor({ state: "detached" });
    await edit(page, () => source);
    await page.locator(".fault-chip").waitFor();
    assert.equal(await page.locator(".fault-chip").count(), 1);
  }, desk);
});

test("an error keeps the last good run, survives a reload, and is fixed with one press", async () => {
  await visiting("1/own", async (page) => {
    await retitle(page, "Mine");
    const good = await text(page);
    await edit(page, (source) => source.replace("bank.charge(", "bank.chrage("));
    assert.match(await page.locator(".program-error span").innerText(), /^\d+:\d+ /);
    assert.match(await page.locator("faultline-editor").getAttribute("data-marks"), /^error [\d ]+ Bank has no method .*\n$/);
    await page.reload();
    await started(page);
    await page.locator(".is-stale h1", { hasText: "Mine" }).waitFor();
    await page.locator("#fix-program").click();
    await page.locator(".is-stale").waitFor({ state: "detached" });
    assert.equal(await text(page), good);
    assert.equal((await drafts(page)).length, 1);
  }, desk);
});

test("an example replaces a draft with an undo, and the bare address continues the newest draft", async () => {
  await visiting("1/own", async (page) => {
    await retitle(page, "First");
    await page.locator("#programs").selectOption("lock.py");
    await page.locator("#undo-program").click();
    await titled(page, "First");
    await page.locator("#programs").selectOption("lock.py");
    await retitle(page, "Second");
    assert.equal((await drafts(page)).length, 2);
    await follow(page, "1/");
    await page.locator(".bar a", { hasText: "Check your own" }).click();
    await titled(page, "Second");
    await edit(page, () => "");
    await page.locator("#programs option", { hasText: "Empty draft" }).waitFor({ state: "attached" });
    assert.equal((await drafts(page)).length, 2);
  }, desk);
});

test("a saved file opens again from UTF-16 with CRLF, and a large file is refused", async () => {
  await visiting("1/own", async (page) => {
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#save-program").click()]);
    assert.equal(download.suggestedFilename(), "pay.py");
    const saved = await readFile(await download.path(), "utf8");
    assert.equal(saved, await text(page));
    const changed = saved.replace(/""".*"""/, '"""重复扣款"""');
    await upload(page, "mine.py", Buffer.from(`\uFEFF${changed.replaceAll("\n", "\r\n")}`, "utf16le"));
    await titled(page, "重复扣款");
    await upload(page, "large.py", Buffer.alloc(64 * 1024 + 1, "#"));
    await page.locator(".notice", { hasText: "64 KB" }).waitFor();
    assert.equal(await text(page), changed);
  }, desk);
});

test("someone else's program is labelled and shown as text, and only an editable link has an editor", async () => {
  const markup = "<img src=x> Sign in";
  let link;
  await visiting("1/own", async (page) => {
    await retitle(page, markup);
    link = (await address(page, /code=/)).slice(1);
  }, desk);
  for (const [option, editors] of [["", 1], ["embed=1&", 0], ["readonly=1&", 0]]) {
    await visiting(link.replace("?", `?${option}`), async (page) => {
      await titled(page, markup);
      await page.locator(".program-note", { hasText: "the link's author" }).waitFor();
      assert.equal(await page.locator("faultline-editor").count(), editors);
      assert.equal(await page.locator(".program-listing", { hasText: markup }).count(), 1 - editors);
      assert.equal(await page.locator("img[src=x]").count(), 0);
      assert.deepEqual(await drafts(page), []);
    }, desk);
  }
});

test("a phone reaches the playground from the front page, and has tabs", async () => {
  await visiting("", async (page) => {
    await page.locator(".app:not(.first-frame) .tool-list a").first().click();
    await editor(page).waitFor();
    assert.ok(await page.locator("#flow").isHidden());
    await page.locator("#show-run").click();
    await page.locator(".program-pane").waitFor({ state: "hidden" });
    await page.locator("#flow").waitFor();
    assert.ok(await fits(page));
  }, phone);
});

test("every example has its native digest in the browser", async () => {
  const folder = new URL("../../crates/program/src/examples/", import.meta.url);
  await visiting("1/own", async (page) => {
    for (const name of await readdir(folder)) {
      const file = fileURLToPath(new URL(name, folder));
      const [link, run] = await Promise.all([faultline("link", file), faultline("run", file, "--json")]);
      const digest = JSON.parse(run.output.trim().split("\n").at(-1)).digest.slice(0, 8);
      await follow(page, link.output.trim().replace("?", `?digest=${digest}&`));
      await titled(page, /"""(.*)"""/.exec(await readFile(file, "utf8"))[1]);
      assert.equal(await page.locator(".opening .warning").count(), 0, name);
    }
  }, desk);
});

test("markup in a field, a message and a property stays text in the picture", async () => {
  const markup = "<image href=x>";
  await visiting("1/own", async (page) => {
    await edit(page, (source) => source.replaceAll("30", `"${markup}"`).replace(/"""The card.*"""/, `"""${markup}"""`));
    await page.locator("#flow text", { hasText: "<image" }).first().waitFor();
    assert.equal(await page.locator("image").count(), 0);
  }, desk);
});
