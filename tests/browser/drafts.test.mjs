// No work is lost: drafts, answers, figure edits and talks across pastes, links, reloads and tabs.
// crates/state/src/drafts/tests.rs and playground/tests.rs run many more random sessions without a browser.

import { test } from "node:test";
import assert from "node:assert/strict";
import { started } from "./lib/browser.mjs";
import { answer, paste as pasteAnswer, studying } from "./lib/course.mjs";
import { editor as figureEditor, write } from "./lib/figure.mjs";
import { address, follow, question, unfold } from "./lib/laboratory.mjs";
import { edit, editor, exampleLink, text } from "./lib/program.mjs";
import { visiting } from "./lib/search.mjs";
import { updates } from "./lib/sql.mjs";
import { site } from "./lib/stage.mjs";
import { idle, until } from "./lib/wait.mjs";

const titled = (page, hasText) => question(page).filter({ hasText }).waitFor();
const shows = (page, expected) => until(page, `the editor shows ${expected}`, async () => (await text(page)) === expected);

/** Designs have the same first line, and differ only in their number. */
const design = (number) => `"""\nDesign ${number}\n"""\n\nclass Client(Node):\n    def main(self):\n        pass\n\nclient = Client()\n`;

async function reload(page) {
  await idle(page);
  await page.reload();
  await started(page);
}

/** Pastes over the whole text, or cuts it. */
async function paste(page, pasted) {
  await editor(page).press("ControlOrMeta+a");
  await editor(page).evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    element.dispatchEvent(new ClipboardEvent(pasted ? "paste" : "cut", { clipboardData, bubbles: true, cancelable: true }));
  }, pasted);
}

async function replaceAll(page, pasted) {
  await paste(page, pasted);
  await shows(page, pasted);
}

/** The texts in a backup. */
async function backedUp(page) {
  const backup = await page.evaluate(async (url) => (await import(url)).exported(), `${site.url}study/backup.js`);
  return Object.values(JSON.parse(backup).drafts).map((draft) => draft.text);
}

/** The text that each draft in a list opens. */
async function listed(page, list, read = text) {
  const texts = [];
  for (const value of await page.locator(`${list} option`).evaluateAll((all) => all.map((it) => it.value))) {
    if (!/^\d+$/.test(value)) continue;
    await page.locator(list).selectOption(value);
    await idle(page);
    texts.push(await read(page));
  }
  return texts;
}

for (const [link, list, texts] of [
  ["1/own", "#programs", [design(1), design(2), '"""\nUnrelated']],
  ["1/sql", ".sql-documents select", [updates([3, 2, 1]), updates([3, 2, 2]), updates([1])]],
]) {
  test(`${link}: what a paste or a cut replaces is listed after a reload`, () =>
    visiting(link, async (page) => {
      for (const pasted of [...texts, ""]) await replaceAll(page, pasted);
      await reload(page);
      await editor(page).waitFor();
      assert.deepEqual((await listed(page, list)).sort(), texts.toSorted());

      const deleted = await text(page);
      page.once("dialog", (dialog) => dialog.accept());
      await page.locator(list).selectOption("delete");
      await idle(page);
      assert.deepEqual((await backedUp(page)).sort(), texts.filter((it) => it !== deleted).sort());
    }));
}

test("a link opens its own text, and a reload the text with an error that replaced it", () =>
  visiting("1/own", async (page) => {
    await replaceAll(page, design(1));
    await titled(page, "Design 1");
    await idle(page);
    const link = await page.evaluate(() => location.hash);
    await replaceAll(page, "class Broken(");
    await reload(page);
    await shows(page, "class Broken(");

    await follow(page, link);
    await shows(page, design(1));
    await reload(page);
    await shows(page, design(1));
    assert.deepEqual((await backedUp(page)).sort(), [design(1), "class Broken("]);
  }));

test("the header reopens the draft that was edited last, with its switches", () =>
  visiting("1/own", async (page) => {
    await edit(page, (source) => source.replace(/""".*"""/, '"""Older"""'));
    await titled(page, "Older");
    await replaceAll(page, design(1));
    await titled(page, "Design 1");
    await page.locator("#programs").selectOption(await page.locator("#programs option", { hasText: "Older" }).getAttribute("value"));
    await page.getByRole("checkbox", { name: "SEND_KEY" }).check();
    await address(page, /send-key=on/);
    const own = await text(page);

    async function followHeader() {
      await page.locator(".bar a[href='#1/own']:visible").first().click();
    }
    async function comeBack() {
      await page.goto(`${site.url}course/`);
      await page.goto(`${site.url}#1/own`);
    }
    for (const open of [followHeader, comeBack]) {
      await open();
      await address(page, /send-key=on/);
      await idle(page);
      assert.equal(await text(page), own);
      assert.ok(await page.getByRole("checkbox", { name: "SEND_KEY" }).isChecked());
    }
  }));

test("with full storage, a replaced text stays listed, and the browser asks before it leaves", () =>
  visiting("1/own", async (page) => {
    await replaceAll(page, design(1));
    await idle(page);
    await page.evaluate(() => {
      for (let size = 1 << 22; size >= 1; size >>= 1) {
        try {
          localStorage.setItem("filler", (localStorage.getItem("filler") ?? "") + "x".repeat(size));
        } catch {
          // A smaller piece may fit.
        }
      }
    });
    await replaceAll(page, design(2));
    await page.getByRole("alert").getByText("could not store").waitFor();
    await page.locator("#programs").selectOption("lock.py");
    assert.deepEqual((await listed(page, "#programs")).sort(), [design(1), design(2)]);
    assert.ok(await page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true }))));
  }));

test("a seeded session of typing, pasting, cutting, links and reloads loses nothing", async () => {
  const link = await exampleLink("lock.py");
  let seed = 7;
  const random = (count) => (seed = (seed * 48271) % 2147483647) % count;

  await visiting(link, async (page) => {
    await editor(page).waitFor();
    const example = await text(page);
    const links = [[link, example]];
    const required = new Set();
    const steps = {
      async type(number) {
        const before = await text(page);
        await editor(page).press("ControlOrMeta+End");
        await page.keyboard.type(`#${number}`);
        await shows(page, `${before}#${number}`);
        required.delete(before);
        required.add(await text(page));
      },
      async paste(number) {
        await steps.replace(design(number));
        await titled(page, `Design ${number}`);
        await idle(page);
        links.push([await page.evaluate(() => location.hash), design(number)]);
      },
      pasteError: (number) => steps.replace(`${design(number)}(`),
      cut: () => steps.replace(""),
      async link() {
        const [to, own] = links[random(links.length)];
        await idle(page);
        await follow(page, to);
        await shows(page, own);
      },
      async reload() {
        const before = await text(page);
        await reload(page);
        await editor(page).waitFor();
        if (before) await shows(page, before);
      },
      async replace(pasted) {
        const texts = [await text(page), pasted];
        await replaceAll(page, pasted);
        for (const kept of texts.filter((it) => it && it !== example)) required.add(kept);
      },
    };

    const taken = [];
    for (let number = 0; number < 18; number += 1) {
      taken.push(["type", "paste", "pasteError", "cut", "link", "reload"][random(6)]);
      await steps[taken.at(-1)](number);
      assert.deepEqual(new Set(await backedUp(page)), required, taken.join(" "));
    }
    assert.equal(new Set(taken).size, 6, "the session takes every kind of step");
  });
});

test("a diagram is one draft, whose figure survives other answers, another design and the same paste", () =>
  visiting("1/own", async (page) => {
    const diagram = "sequenceDiagram\n  Shop->>Bank: charge\n  Bank-->>Shop: paid\n";
    await paste(page, diagram);
    await page.locator("#step-twice").selectOption("1");
    await figureEditor(page);
    await write(page, "#figure-title", "Ours");
    await page.locator("#close-sharing").click();
    for (const step of ["", "1"]) await page.locator("#step-twice").selectOption(step);
    await titled(page, "Ours");
    assert.equal((await backedUp(page)).length, 1);

    await replaceAll(page, design(1));
    await titled(page, "Design 1");
    await address(page, /^#1\/own\?(picture=\w+&)?model=\d+&code=/);
    await page.locator("#undo-program").click();
    await titled(page, "Ours");

    // Another diagram has no answer, and undoing it brings this one's back.
    await page.locator("#step-twice").selectOption("1");
    await paste(page, "sequenceDiagram\n  Guest->>Hotel: book\n");
    await until(page, "the answer is gone", async () => (await page.locator("#step-twice").inputValue()) === "");
    await page.locator("#undo-program").click();
    await titled(page, "Ours");
    assert.equal(await page.locator("#step-twice").inputValue(), "1");

    await page.locator("#programs").selectOption({ label: "New program" });
    await paste(page, diagram);
    await titled(page, "Ours");
    await reload(page);
    assert.equal(await page.locator("#step-twice").inputValue(), "1");
    await page.locator("#show-diagram").click();
    await shows(page, diagram);
    assert.equal((await backedUp(page)).length, 3);
  }, { picture: null }));

test("a backup adds a draft that differs only in its figure, and keeps the later result of a flashcard and a guess", () =>
  studying("course/", async (page) => {
    const backup = (figure, at, result) => ({
      "faultline-progress": 1,
      drafts: { 5: { code: `1/own?figure.hide=${figure}`, text: design(1) } },
      cards: { "stop.tcc": { known: result, at } },
      guesses: { "2pc": { option: Number(result), at } },
    });
    const merged = await page.evaluate(async ([url, backups]) => {
      const { merge, exported } = await import(url);
      return backups.map((backup) => (merge(JSON.stringify(backup)), JSON.parse(exported())));
    }, [`${site.url}study/backup.js`, [backup("a", 20, true), backup("a", 10, false), backup("b", undefined, false), backup("a", 30, false)]]);
    const results = merged.map(({ drafts, cards, guesses }) => [Object.keys(drafts).length, cards["stop.tcc"].known, guesses["2pc"].option]);
    assert.deepEqual(results, [[1, true, 1], [1, true, 1], [2, true, 1], [2, false, 0]]);
  }));

test("the edits of a figure survive showing it unedited and a reload", () =>
  visiting("1/2pc-coordinator-dies", async (page) => {
    await figureEditor(page);
    await write(page, "#figure-title", "Ours");
    await page.locator("#close-sharing").click();
    await titled(page, "Ours");
    for (const showEdits of [() => page.locator("#unedited-figure").click(), () => reload(page)]) {
      await page.locator("#unedited-figure").click();
      await question(page).filter({ hasNotText: "Ours" }).waitFor();
      await showEdits();
      await titled(page, "Ours");
    }
  }, { picture: null }));

test("an unfinished talk survives a reload, a chapter and another talk's link", () =>
  visiting("1/2pc-coordinator-dies", async (page) => {
    const scenes = () => page.locator(".sharing ol .name").allInnerTexts();
    async function arrange(count) {
      await unfold(page);
      await page.locator("#open-talk").click();
      await until(page, `${count} scenes`, async () => (await scenes()).length === count);
    }
    async function add(count) {
      await arrange(count);
      await page.locator("#add-run").click();
      await page.locator(".sharing ol .name").nth(count).waitFor();
    }

    await add(0);
    await reload(page);
    await add(1);
    await page.goto(`${site.url}learn/2pc/`);
    await page.goto(`${site.url}#1/3pc-all-yes`);
    await started(page);
    await add(2);
    const own = await scenes();

    await follow(page, "1/talk?scene=2pc-all-yes");
    await page.locator("#leave-stage").click();
    await add(1);
    assert.deepEqual((await listed(page, ".talk select", scenes)).at(-1), own);
    assert.equal((await backedUp(page)).length, 2);
  }));

test("a typed history survives an example, a paste and a reload", () =>
  visiting("1/history/", async (page) => {
    const field = page.getByLabel("Paste a history");
    const [typed, pasted] = [1, 2].map((value) => `client,op,value,start,end\nalice,write,${value},10,20`);
    await field.fill(typed);
    await page.evaluate((pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", pasted);
      document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, pasted);
    await page.getByRole("button", { name: "Lost write" }).click();
    await reload(page);
    assert.equal(await field.inputValue(), pasted);
    assert.deepEqual(await listed(page, "#own-history header select", () => field.inputValue()), [pasted, typed]);
  }));

test("an answer survives a paste, a held Backspace and another tab", () =>
  studying("course/charge-once/", async (page) => {
    const long = `# ${"a".repeat(50)}`;
    await pasteAnswer(page, "# answer 1");
    await pasteAnswer(page, "# answer 2");
    const other = await page.context().newPage();
    await other.goto(page.url());
    await pasteAnswer(other, "# other tab");
    await other.close();

    await pasteAnswer(page, long);
    for (let count = 0; count < long.length; count += 1) await page.keyboard.press("Backspace");
    await page.reload();
    const earlier = [];
    for (let count = 0; count < 4; count += 1) {
      await page.locator("#earlier").click();
      earlier.push(await answer(page));
    }
    assert.deepEqual(earlier.sort(), [long, "# answer 1", "# answer 2", "# other tab"].sort());
  }));
