// The course's exercises: grading, links, embeds and progress.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { axe, axeInDark } from "./lib/axe.mjs";
import { open } from "./lib/browser.mjs";
import { answer, graded, partOf, paste, phone, studying } from "./lib/course.mjs";
import { serve } from "./lib/server.mjs";
import { browser, site } from "./lib/stage.mjs";
import { until } from "./lib/wait.mjs";

const SOLUTION = "class Api(Node):\n    def pay(self, order, amount):\n        key = order\n        bank.charge(key, amount)\n";
const upload = (name, text, encoding = "utf8") => ({ name, mimeType: "text/plain", buffer: Buffer.from(text, encoding) });

/** From an exercise. Unlike a hover, the focus keeps the menu open if the page scrolls. */
async function returnToCourse(page) {
  await page.locator("#answer-code .cm-content").waitFor();
  await page.locator(".bar").getByRole("link", { name: "Learn" }).focus();
  await page.locator(".bar").getByRole("link", { name: "Course" }).click();
}

async function copyable(page, id) {
  await page.locator(`#${id} summary`).click();
  const field = page.locator(`#${id} textarea`);
  await until(page, "the text is there", () => field.inputValue());
  return field.inputValue();
}

test("from the front page, a starter fails on its own lines, and a correct answer passes and is remembered", async () => {
  await studying("", async (page) => {
    await page.locator(".tool-list a[href$='course/']:visible").click();
    await page.getByRole("link", { name: "Charge each order once" }).click();
    assert.match(await graded(page), /Failed: “No order is charged twice.*\n+Faults: Drop/);
    const run = page.frameLocator("#run iframe");
    await run.locator(".is-violated").first().waitFor();
    const [, line] = /Result: line (\d+) is false/.exec(await page.locator("#details").innerText());
    await page.locator("#given-code .cm-gutterElement.line-failed", { hasText: line }).waitFor();
    await run.getByRole("button", { name: /Previous step|Step back/ }).click();
    await page.locator("#answer-code .line-latest", { hasText: "bank.charge(unique(), amount)" }).waitFor();

    await page.locator("#hint").click();
    assert.deepEqual([await page.locator("#hints li").count(), await page.locator("#explanation").isVisible()], [1, false]);
    await paste(page, SOLUTION.replace("key = order", "key = ORDERS"));
    await page.locator("#result[data-stale*=changed]").waitFor();
    assert.equal(await page.locator("#result .headline").isVisible(), false, "the verdict has gone");
    assert.match(await graded(page), /cannot run yet/);
    await page.locator("#answer-code .message", { hasText: "“ORDERS” belongs to the given code" }).waitFor();

    await paste(page, SOLUTION);
    assert.match(await graded(page), /Passed\n+Verified: [^]*The reference solution takes 4 messages[^]*Details: /);
    await page.locator("#details summary").click();
    assert.match(await page.locator("#details").innerText(), /Workload 1: verified[^]*Assumes up to 2 faults/);
    await page.locator("#explanation").waitFor();
    await page.reload();
    assert.deepEqual([await answer(page), await page.locator("#hints li").count()], [SOLUTION, 1]);
    await page.locator("#chapter").click();
    await page.locator("footer .following", { hasText: "Charge each order once" }).getByRole("link").click();
    await returnToCourse(page);
    await page.locator("[data-exercise=charge-once] .held").waitFor();
    assert.match(await page.locator("#continue").getAttribute("href"), /deduplicate-withdrawals/);
  });
});

test("grading can be stopped, and works again afterwards", async () => {
  await studying("course/paxos-proposer/", async (page) => {
    const starter = await answer(page);
    await paste(page, await partOf("paxos-proposer", "solution"));
    await page.locator("#grade").click();
    await page.locator("#result progress[value]").waitFor();
    await page.getByRole("button", { name: "Stop" }).click();
    await page.getByText("Stopped before a result").waitFor();
    await paste(page, starter.replace("class ", "klass "));
    assert.match(await graded(page), /cannot run yet/);
  });
});

test("a shared answer opens beside the reader's own, which a reset or an edit does not lose", async () => {
  await studying("course/charge-once/", async (page) => {
    const starter = await answer(page);
    await paste(page, SOLUTION);
    const link = await copyable(page, "share-answer");
    await paste(page, "# mine\n");
    await page.goto(link);
    await page.locator("#from-link").waitFor();
    assert.equal(await answer(page), SOLUTION);
    await paste(page, "# edited\n");
    await page.locator("#reset").click();
    assert.equal(await answer(page), starter);
    for (const earlier of ["# edited\n", "# mine\n"]) {
      await page.locator("#earlier").click();
      assert.equal(await answer(page), earlier);
    }
    await page.goto(link.slice(0, -9));
    await page.locator("#problem", { hasText: "The answer in this link is truncated" }).waitFor();
    assert.equal(await answer(page), "# mine\n");
  });
});

test("a teacher's file becomes a link, whose text stays text", async () => {
  const title = "<img src=x onerror=alert(1)> 题";
  const file = (await partOf("charge-once", "file")).replace("Charge each order once", title).replaceAll("\n", "\r\n");
  await studying("course/own/", async (page) => {
    await page.locator("#choose input").setInputFiles(upload("bad.toml", file.replace("class = ", "klass = ")));
    await page.locator("#problem", { hasText: "line 10: unknown field `klass`" }).waitFor();
    await page.locator("#choose input").setInputFiles(upload("mine.toml", `\uFEFF${file}`, "utf16le"));
    await page.locator("h1", { hasText: title }).waitFor();
    await paste(page, SOLUTION);
    assert.match(await graded(page), /Passed/);
    await returnToCourse(page);
    await page.locator("#from-links a:has(.held)", { hasText: title }).click();
    await page.locator("h1", { hasText: title }).waitFor();
    assert.deepEqual([await answer(page), await page.locator("img").count()], [SOLUTION, 0]);

    await page.goto(site.url + (await partOf("sell-stock", "link")).trim());
    await page.locator("h1", { hasText: "Sell" }).waitFor();
  });
});

/** As version 1 exports it. It must import in every later version. */
const VERSION_1 = `{
  "faultline-progress": 1,
  "exercises": { "charge-once": { "answer": "# imported", "earlier": ["# first try"], "passed": true, "hints": 1 } },
  "puzzles": { "charge-twice": { "faults": 2 } },
  "cards": { "cap.a-question": { "known": false } }
}`;

test("progress is merged from a file and exported again, and a bad file changes nothing", async () => {
  await studying("course/", async (page) => {
    // As version 1 stores it.
    await page.evaluate(() => localStorage.setItem("faultline.course.1.exercises.charge-once", '{"answer":"# local","earlier":[],"passed":false,"hints":2}'));
    for (const [text, message] of [
      [VERSION_1.slice(0, -9), "is not a whole backup"],
      ["[]", "is not a whole backup"],
      [VERSION_1.replace(": 1,", ": 2,"), "has version 2"],
      [`\uFEFF${VERSION_1}`, "Records imported: 3"],
    ]) {
      assert.equal(await page.locator("#tally").innerText(), "");
      await page.locator("#import").setInputFiles(upload("progress.json", text));
      await page.locator("#transfer", { hasText: message }).waitFor();
    }
    await page.locator("#tally", { hasText: "2 of 36 done" }).waitFor();
    const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#export").click()]);
    const merged = { answer: "# imported", earlier: ["# first try", "# local"], passed: true, hints: 2 };
    assert.deepEqual(JSON.parse(await readFile(await download.path(), "utf8")), { ...JSON.parse(VERSION_1), exercises: { "charge-once": merged }, guesses: {}, read: {}, drafts: {} });
  });
});

test("an embedded exercise grades in another site's post, and stores nothing", async () => {
  let snippet;
  await studying("course/charge-once/", async (page) => (snippet = await copyable(page, "embed")));
  const blog = await serve({ host: "localhost", policy: null, files: { "/post.html": `<!doctype html><link rel="icon" href="data:,">${snippet}` } });
  const visit = await open(browser, `${blog.url}post.html`, { origins: [site.origin] });
  const frame = await (await visit.page.locator("iframe").elementHandle()).contentFrame();
  await paste(frame, SOLUTION);
  assert.match(await graded(frame), /Passed/);
  const stored = await frame.evaluate(() => {
    try {
      return localStorage.length;
    } catch {
      // The full Chromium denies storage to another site's frame; its headless shell does not.
      return 0;
    }
  });
  assert.deepEqual([await frame.locator("#unsaved").isVisible(), stored], [true, 0]);
  visit.assertQuiet();
  await visit.close();
  await blog.close();
});

test("on a phone in Chinese, nothing scrolls sideways, a failure is in Chinese and in view, and axe finds nothing", async () => {
  await studying("course/zh/", async (page) => {
    for (const path of ["course/zh/", "course/oversell/zh/", "interview/zh/", "interview/zh/#cards", "interview/one-shop/zh/", "interview/which-scheme/zh/", "course/charge-once/zh/"]) {
      await page.goto(site.url + path);
      if (path.includes("charge")) {
        assert.match(await graded(page), /未通过：测试用例 1 中“订单不会被重复扣款/);
        await page.frameLocator("#run iframe").getByText("订单不会被重复扣款").first().waitFor();
        const { y } = await page.locator("#result .headline").boundingBox();
        assert.ok(y >= 0 && y < phone.viewport.height / 2, `the result is at ${y}`);
      }
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 390), path);
      assert.deepEqual((await axe(page).exclude("fault-line").analyze()).violations.map(({ id, nodes }) => `${id} ${nodes[0].target}`), [], path);
    }
    assert.deepEqual((await (await axeInDark(page)).exclude("fault-line").analyze()).violations, []);
  }, { ...phone, locale: "zh-CN" });
});
