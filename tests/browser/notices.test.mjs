// A stored program or answer whose meaning has changed says so on its lines, and one that is written today does not.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateSync } from "node:zlib";
import { answer, paste, studying } from "./lib/course.mjs";
import { address } from "./lib/laboratory.mjs";
import { edit } from "./lib/program.mjs";
import { idle, until } from "./lib/wait.mjs";

const PROGRAM = `class App(Node):
    def main(self):
        db.scan("jobs")
app, db = App(), Database(jobs={})
`;
const ANSWER = `class Api(Node):
    def pay(self, order, amount):
        self.charge(order, amount, wait=False)
    def charge(self, order, amount):
        bank.charge(order, amount)
`;
const ANSWER_KEY = "faultline.course.1.exercises.charge-once";

const packed = (text) => `${deflateSync(text).toString("base64url")}z`;
const noticed = (page) => page.locator(".cm-line.line-notice");
const hasText = (page, text) => until(page, "the editor has the text", async () => (await page.locator("#program-text").inputValue()) === text);

async function typeAtStart(page, text) {
  await page.locator(".cm-content").first().press("ControlOrMeta+Home");
  await page.keyboard.insertText(text);
}

async function assertNoNotice(page) {
  await page.locator(".cm-line").first().waitFor();
  await idle(page);
  assert.equal(await noticed(page).count(), 0);
}

test("an old link's notice follows its line into a draft, until it is dismissed", () =>
  studying(`#1/own?model=1&code=${packed(PROGRAM)}`, async (page) => {
    await page.locator(".message.line-notice", { hasText: 'order_by="id"' }).waitFor();
    await typeAtStart(page, "# Moved\n");
    await page.locator(".program-notice", { hasText: "line 4" }).waitFor();
    assert.match(await noticed(page).innerText(), /db\.scan/);

    await idle(page);
    await page.reload();
    await page.locator("#dismiss-notices").click();
    await noticed(page).waitFor({ state: "detached" });
    await page.reload();
    await hasText(page, `# Moved\n${PROGRAM}`);
    await assertNoNotice(page);
  }));

test("a draft of the first release has the notice, and a new one has none", () =>
  studying("course/", async (page) => {
    await page.evaluate((record) => localStorage.setItem("faultline.draft.1", record), `${packed(PROGRAM)}\n${PROGRAM}`);
    await page.goto(new URL("../#1/own", page.url()).href);
    await noticed(page).waitFor();

    await page.locator("#programs").selectOption({ label: "New program" });
    await page.locator(".cm-content").press("ControlOrMeta+a");
    await page.keyboard.insertText(`# New\n${PROGRAM}`);
    await idle(page);
    await page.reload();
    await hasText(page, `# New\n${PROGRAM}`);
    await assertNoNotice(page);
  }));

for (const [kind, refused, line] of [
  ["no longer compiles", `${PROGRAM}class Other(Node):\n    def __str__(self): pass\n`, "__str__"],
  ["stops at an input error", PROGRAM.replace("db.scan", "with db.transaction() as tx:\n            db.scan"), "db.scan"],
]) {
  test(`an old link that ${kind} opens whole, with the error on its line`, () =>
    studying(`#1/own?model=1&code=${packed(refused)}`, async (page) => {
      await page.locator(".cm-line.line-error", { hasText: line }).waitFor();
      await noticed(page).waitFor();
      await hasText(page, refused);
    }));
}

const SCHEDULE = `"""Our schedule"""
class Producer(Node):
    @action
    def enqueue(self):
        redis.zadd("schedule", "job", 100)
producer, redis = Producer(), Redis()
`;
const scheduleLink = (program) => `#1/own?do=producer@8ms:enqueue&figure.hide=redis&model=1&code=${packed(program)}`;

test("an old link whose upgrade is mechanical runs with its faults", () =>
  studying(scheduleLink(SCHEDULE), async (page) => {
    await hasText(page, SCHEDULE.replace('"job", 100', '{"job": 100}'));
    await page.locator("h1", { hasText: "Our schedule" }).waitFor();
    await address(page, /do=producer@8ms:enqueue/);
  }));

test("an old link that needs a correction shows no run, and keeps its faults and its figure through a reload", () => {
  const refused = `${SCHEDULE.replace("zadd", "hset")}class Other(Node):\n    def __str__(self): pass\n`;
  return studying(scheduleLink(refused), async (page) => {
    await page.locator(".no-run").waitFor();
    assert.doesNotMatch(await page.locator("main:not(.first-frame *)").innerText(), /Holds in this run|SEND_KEY/);
    assert.equal(await page.locator("#share, #edit-figure").count(), 0);

    await typeAtStart(page, "# Moved\n");
    await idle(page);
    await page.reload();
    await hasText(page, `# Moved\n${refused}`);
    await edit(page, (source) => source.replace("__str__", "describe"));
    await page.locator("h1", { hasText: "Our schedule" }).waitFor();
    await address(page, /do=producer@8ms:enqueue.*model=3&figure.hide=redis/);
  });
});

test("an old answer has the notice until it is dismissed, and keeps it as an earlier answer", () =>
  studying("course/charge-once/", async (page) => {
    await page.evaluate(([key, answer]) => localStorage.setItem(key, JSON.stringify({ answer })), [ANSWER_KEY, ANSWER]);
    await page.reload();
    await page.locator("#changed", { hasText: "line 3" }).waitFor();
    await typeAtStart(page, "# Moved\n");
    await page.reload();
    await page.locator("#changed", { hasText: "line 4" }).waitFor();
    assert.match(await noticed(page).innerText(), /wait=False/);

    await page.locator("#reset").click();
    await paste(page, `# New\n${ANSWER}`);
    await page.reload();
    await assertNoNotice(page);

    await page.locator("#earlier").click();
    assert.equal(await answer(page), `# Moved\n${ANSWER}`);
    await page.locator("#changed button").click();
    await page.reload();
    await assertNoNotice(page);
  }));

test("a shared answer has it only if its link is old", () =>
  studying(`course/charge-once/#1?answer=${packed(ANSWER)}`, async (page) => {
    await page.locator("#changed button").click();
    await page.locator("#share-answer summary").click();
    const field = page.locator("#share-answer textarea");
    await until(page, "the link is written", () => field.inputValue());

    const link = await field.inputValue();
    await page.goto(new URL("../", page.url()).href);
    await page.goto(link);
    await page.locator("#from-link").waitFor();
    await assertNoNotice(page);
  }));
