// Text that reaches the editor without key presses: from a phone keyboard's clipboard, an input method or a spell checker.

import { test } from "node:test";
import assert from "node:assert/strict";
import { phone, studying } from "./lib/course.mjs";
import { frames } from "./lib/wait.mjs";

/** Long enough that the editor draws only a part of it. */
const PROGRAM = Array.from({ length: 60 }, (_, index) => `def f${index}():\n    return ${index}\n`).join("\n");

const EDITORS = [
  ["the playground", "#1/own", "#program-editor"],
  ["an exercise", "course/charge-once/", "#answer-code"],
];

// On Android, CodeMirror takes input from an EditContext instead of the DOM.
const ANDROID = "Mozilla/5.0 (Linux; Android 14; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0.0.0 Mobile Safari/537.36";
const DEVICES = [
  ["a phone", phone],
  ["Android", { ...phone, userAgent: ANDROID }],
];

/** The keys that make a selection, and the text that it leaves before and after it. */
const PLACES = [
  [["ControlOrMeta+End"], PROGRAM, ""],
  [["ControlOrMeta+Home"], "", PROGRAM],
  [["ControlOrMeta+End", "ArrowLeft"], PROGRAM.slice(0, -1), "\n"],
  [["ControlOrMeta+End", "ArrowLeft", "ArrowLeft"], PROGRAM.slice(0, -2), "9\n"],
  [["ControlOrMeta+End", "Shift+ArrowLeft", "Shift+ArrowLeft"], PROGRAM.slice(0, -2), ""],
];

/** The stages of a composition, if there is one, and the text that is committed. */
const INPUTS = [
  [[], "# a\n# b"],
  [[], "\r\n\r\n    # 甲😀\r\n"],
  [["n", "ni", "ni h"], "你好"],
  [["d", "dz"], "# 地址\n# 电话"],
  [["# a", "# a\n# b"], "# a\n# b\n# c"],
];

/** Gives the editor's text once it is the expected one, or has had the time to become so. */
async function settled(page, area, expected) {
  for (let frame = 0; frame < 60 && (await area.inputValue()) !== expected; frame += 1) await frames(page, 1);
  await frames(page);
  return area.inputValue();
}

async function prepare(page, id, keys) {
  const area = page.locator(`${id} textarea`);
  await page.locator(`${id} .cm-content`).focus();
  await area.evaluate((area, value) => Object.assign(area, { value }).dispatchEvent(new Event("change", { bubbles: true })), PROGRAM);
  for (const key of keys) await page.keyboard.press(key);
  await frames(page);
  return area;
}

for (const [name, path, id] of EDITORS) {
  for (const [device, options] of DEVICES) {
    test(`in ${name} on ${device}, inserted and composed text changes only the selection`, () =>
      studying(path, async (page, complaints) => {
        const session = await page.context().newCDPSession(page);
        for (const [keys, before, after] of PLACES) {
          for (const [stages, committed] of INPUTS) {
            const area = await prepare(page, id, keys);
            for (const text of stages) await session.send("Input.imeSetComposition", { text, selectionStart: text.length, selectionEnd: text.length });
            await page.keyboard.insertText(committed);
            // It shows where the cursor is.
            await page.keyboard.insertText("!");
            const expected = `${before}${committed.replaceAll("\r", "")}!${after}`;
            assert.equal(await settled(page, area, expected), expected, JSON.stringify([keys, committed]));
          }
        }
        // A composition cannot be intercepted, so Chromium tries to copy colours into a style attribute. The CSP blocks that.
        complaints.splice(0, Infinity, ...complaints.filter((complaint) => !complaint.includes("inline style")));
      }, options));
  }
}

test("a replacement that the browser makes in the DOM, as a spell checker does, changes nothing else", () =>
  studying("course/charge-once/", async (page) => {
    for (const replacement of ["60", "60\n# a\n# b"]) {
      const area = await prepare(page, "#answer-code", ["ControlOrMeta+End", "ArrowLeft"]);
      await page.locator("#answer-code .constant").last().evaluate((word, text) => {
        const [first, ...others] = text.split("\n");
        word.firstChild.data = first;
        word.closest(".cm-line").after(...others.map((textContent) => Object.assign(document.createElement("div"), { textContent })));
        word.dispatchEvent(new InputEvent("input", { inputType: "insertReplacementText", bubbles: true }));
      }, replacement);
      const expected = PROGRAM.replace("return 59", `return ${replacement}`);
      assert.equal(await settled(page, area, expected), expected);
    }
  }, phone));

test("the symbol row fits a phone, and has the punctuation that Chinese keyboards type full-width", () =>
  studying("course/charge-once/zh/", async (page) => {
    const area = await prepare(page, "#answer-code", ["ControlOrMeta+End"]);
    const row = page.locator("#answer-code .keys");
    const symbols = '.,:()[]"';
    for (const symbol of symbols) await row.getByText(symbol, { exact: true }).tap();
    assert.equal(await area.inputValue(), PROGRAM + symbols);
    assert.ok(await row.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
  }, phone));
