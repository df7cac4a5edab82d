// A program is an ordinary protocol: faults, searches, exports, presenting and embeds work with it.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { axe } from "./lib/axe.mjs";
import { chunkFiles } from "./lib/chunks.mjs";
import { faultline } from "./lib/command.mjs";
import { address, apply, copied, press, question, section, share, unfold } from "./lib/laboratory.mjs";
import { edit, editor, exampleLink, text } from "./lib/program.mjs";
import { answered, concluded, found, visiting } from "./lib/search.mjs";

const desk = { viewport: { width: 1440, height: 900 }, permissions: ["clipboard-read", "clipboard-write"] };
const charged = await exampleLink("pay.py?drop=bank:charge-reply:api");

/** The second client starts late, so only an interleaving without time makes the two increments overlap. */
const counter = `"""Is an increment lost?"""
class Client(Node):
    def main(self):
        store.ping() if self.number == 2 else None
        store.ping() if self.number == 2 else None
        store.write(store.read() + 1)
class Store(Node):
    value = 0
    writes = 0
    def ping(self):
        if self.value > 5:
            return "large"
    def read(self):
        return self.value
    def write(self, value):
        self.value, self.writes = value, self.writes + 1
clients, store = many(Client, 2), Store()
@always
def counts():
    return store.value == store.writes
`;

async function advancedSearch(page, source, mode) {
  await edit(page, () => source);
  await question(page).filter({ hasText: /"""(.*)"""/.exec(source)[1] }).waitFor();
  await section(page, "explore");
  await page.locator(`input[value=${mode}]`).check();
  await page.locator("#explore-start").click();
}

test("pointing at a call duplicates it", async () => {
  await visiting("1/own", async (page) => {
    await press(page, "End");
    const label = await page.locator("#flow text", { hasText: /^charge\(/ }).first().boundingBox();
    await page.mouse.click(label.x + label.width / 2, label.y + label.height / 2);
    await apply(page, /^Duplicate/);
    await address(page, /twice=api:charge:bank/);
  }, desk);
});

test("model checking finds a lost update that the timed run does not have", async () => {
  await visiting("1/own", async (page) => {
    await advancedSearch(page, counter, "orders");
    await found(page);
    assert.match(await page.locator("faultline-editor").getAttribute("data-marks"), /^failed 20 /m);
  }, desk);
});

for (const mode of ["orders", "faults"]) {
  test(`a search of ${mode} without a counterexample lists and marks the lines that no run reached`, async () => {
    await visiting("1/own", async (page) => {
      await advancedSearch(page, counter.replace("== store.writes", "<= store.writes"), mode);
      assert.match(await answered(page), /^No violation/);
      assert.deepEqual(await page.locator(".unreached-lines li").allInnerTexts(), ['12 return "large"']);
      assert.match(await page.locator("faultline-editor").getAttribute("data-marks"), /^unreached 12 /m);
    }, desk);
  });
}

test("a sweep tries every kind of fault, so a long lease does not pass a lock without fencing", async () => {
  await visiting(await exampleLink("lock.py?view=explore"), async (page) => {
    await page.locator("#sweep").click();
    await page.locator(".swept table").waitFor();
    for (const [axis, values] of ["10s, 60s", "1s, 30s"].entries()) {
      await page.locator(".axes input").nth(axis).fill(values);
      await page.keyboard.press("Enter");
      await page.locator(".swept th", { hasText: values.split(" ")[1] }).waitFor();
    }
    await page.locator(".swept table[aria-busy=false]").waitFor();
    const violated = await page.locator(".swept tbody td").evaluateAll((cells) => cells.map((cell) => cell.matches(".violated")));
    assert.deepEqual(violated, [true, true, true, true]);
    assert.match(await page.locator(".swept tbody td").last().innerText(), /duplicated message/);
  }, desk);
});

test("exports are those of the command line", async () => {
  await visiting(charged, async (page) => {
    await share(page, "mermaid");
    await page.locator("dialog.sharing .preview[aria-busy=false]").waitFor();
    const diagram = (text) => text.split("\n").filter((line) => !line.startsWith("%%"));
    assert.deepEqual(diagram(await copied(page)), diagram((await faultline("export", charged.replace("?", "?picture=timeline&"), "--as", "mermaid")).output));
    await share(page, "png");
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#save-form").click()]);
    assert.equal((await readFile(await download.path())).toString("latin1", 1, 4), "PNG");
  }, desk);
});

test("a talk carries the program, and presents its run up to the violation", async () => {
  let talk;
  await visiting(charged, async (page) => {
    await unfold(page);
    for (const button of ["#open-talk", "#add-run", "#copy-talk"]) await page.locator(button).click();
    await page.locator(".sharing .talk [role=status]", { hasText: "Copied" }).waitFor();
    talk = (await page.evaluate(() => navigator.clipboard.readText())).split("#")[1];
  }, desk);
  await visiting("", async (page) => {
    await page.evaluate((link) => (location.hash = link), talk);
    const sentence = page.locator(".presenting h1");
    await sentence.filter({ hasText: "charge the card twice" }).waitFor();
    for (let presses = 0; !(await sentence.innerText()).includes("api-1: 30, api-2: 30"); presses += 1) {
      assert.ok(presses < 30, "the violation is never shown");
      const before = await sentence.innerText();
      await page.keyboard.press("ArrowRight");
      await page.waitForFunction((old) => document.querySelector(".presenting h1").innerText !== old, before);
    }
    await page.locator(".presenting svg text", { hasText: "Violated" }).first().waitFor();
  }, desk);
});

test("an embed draws the program's fields and calls", async () => {
  await visiting(charged.replace("?", "?embed=1&"), async (page) => {
    for (const hasText of [/charges/, /^charge\(/]) await page.locator("#flow text", { hasText }).first().waitFor();
  }, desk);
});

test("a link without a program shows its run before the language has loaded", async () => {
  await visiting("", async (front, { context }) => {
    // A new tab, because the front page is still loading the chunk that is withheld here, and would wait for it.
    const page = await context.newPage();
    await page.route(`**/${chunkFiles().get("language")}`, () => {});
    await page.goto(`${front.url().split("#")[0]}#1/2pc?crash=c@12ms`);
    await page.locator("#flow [data-written]").waitFor();
    assert.match(await question(page).innerText(), /commit/i);
  }, desk);
});

test("a pasted Mermaid diagram becomes a program, a counterexample and a figure with three tries", async () => {
  const diagram = "sequenceDiagram\n  Shop->>Bank: charge $30\n  Bank-->>Shop: paid\n  destroy Bank\n";
  await visiting("1/own", async (page) => {
    await editor(page).click();
    await page.keyboard.press("ControlOrMeta+a");
    await editor(page).evaluate((content, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", pasted);
      content.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }, diagram);
    await page.locator(".program-diagram", { hasText: "models only the diagram" }).waitFor();
    assert.equal(await page.locator("#unconverted").innerText(), "Line 4 is not converted: destroy Bank");
    assert.match(await text(page), /def charge_30\(self\): {2}# label: charge \$30/);
    const { violations } = await axe(page).include(".program-pane").analyze();
    assert.deepEqual(violations.map(({ id }) => id), []);

    await page.locator("#step-twice").selectOption("1");
    await page.locator("#search-diagram").click();
    await found(page);
    await page.locator("#make-figure").click();
    await page.locator("#record-try").waitFor();
    for (const name of ["See it work", "Break it", "Fix it"]) await page.getByRole("button", { name }).first().waitFor();
    await address(page, /figure\.edits=3\./);
  }, desk);
});

test("a program that runs nothing or has no property is an input error, as on the command line", async () => {
  for (const [change, problem] of [
    [(source) => source.replace("def main", "def mian"), /^Input error: the program runs nothing/],
    [(source) => source.replaceAll(/^@(always|eventually)\n/gm, ""), /^Input error: the program has no @always or @eventually property/],
  ]) {
    await visiting(await exampleLink("pay.py"), async (page) => {
      const before = page.url();
      await edit(page, change);
      await page.waitForURL((url) => url.href !== before);
      await page.locator("#default-search").click();
      assert.match(await concluded(page), problem);
    });
  }
});
