// The SQL page: errors, drafts, files, indexes, sharing, embeds and accessibility.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe, axeInDark } from "./lib/axe.mjs";
import { open } from "./lib/browser.mjs";
import { address, follow } from "./lib/laboratory.mjs";
import { post, snippet } from "./lib/post.mjs";
import { visiting } from "./lib/search.mjs";
import { answer, check, paste, press, recorded, text, updates } from "./lib/sql.mjs";
import { browser, site } from "./lib/stage.mjs";

/** @typedef {import("playwright-core").Page} Page */

const DEADLOCK = updates([3, 2, 1]);

/** @type {(link: string, story: (page: Page) => Promise<void>, options?: object) => Promise<void>} */
const visit = visiting;

test("the front page and its search lead to the page", () =>
  visit("", async (page) => {
    assert.equal(await page.locator(".tool-list:visible").getByRole("link", { name: "Check SQL" }).getAttribute("href"), "#1/sql");
    await page.locator("#search").fill("deadlock");
    await page.locator(".onward[href='#1/sql']").click();
    assert.match(await answer(page), /^Yes/);
    assert.equal(await page.locator(".sections [aria-current]").innerText(), "Check SQL");
  }));

test("an error marks its line and leaves no verdict, and a broken link says so", () =>
  visit("1/sql", async (page) => {
    await paste(page, DEADLOCK.replace("id = 2", "id = ?"));
    await page.locator("#check-sql").click();
    assert.match(await answer(page), /^Line 6: /);
    assert.match(await page.locator(".cm-line.line-error").innerText(), /id = \?/);
    assert.equal(await page.locator(".sql-verdicts").count(), 0);

    await follow(page, "1/sql?code=eNoL");
    await page.locator(".sql-errors", { hasText: "cut off" }).waitFor();
  }));

test("a draft survives a reload and an example, is in the backup, and is not offered as a program", () =>
  visit("1/sql", async (page) => {
    await paste(page, DEADLOCK);
    await address(page, /code=/);
    await page.reload();
    assert.match(await answer(page), /^Yes/);
    assert.equal(await text(page), DEADLOCK);

    await page.getByLabel("Examples and drafts").selectOption("write-skew");
    await follow(page, "1/own");
    assert.doesNotMatch(await page.locator("#programs").innerText(), /CREATE TABLE/);
    const backup = await page.evaluate(async (url) => (await import(url)).exported(), `${site.url}study/backup.js`);
    assert.deepEqual(Object.values(JSON.parse(backup).drafts).map((draft) => draft.text), [DEADLOCK]);

    await follow(page, "1/sql");
    await answer(page);
    assert.equal(await text(page), DEADLOCK);
  }));

test("pasting over a draft keeps it, and a level chosen for an example does not fix the engine", () =>
  visit("1/sql", async (page) => {
    await press(page, "Read committed");
    await paste(page, DEADLOCK);
    await paste(page, "-- Another\nCREATE TABLE t (id serial PRIMARY KEY);\n-- session A\nDELETE FROM t RETURNING id::text;");
    await page.locator("#check-sql").click();
    await answer(page);
    assert.equal(await page.locator("optgroup[label='Your drafts'] option").count(), 2);
    assert.equal(await page.getByLabel("Engine").inputValue(), "postgresql");
  }));

test("a level that breaks a property shows its violation", () =>
  visit("1/sql?example=write-skew&engine=postgresql&isolation=serializable", async (page) => {
    assert.match(await answer(page), /^No: no interleaving deadlocks/);
    await press(page, "Repeatable read");
    await page.locator("#sql-answer h2.is-violated").waitFor();
  }));

test("a program's exported script reopens its run", () =>
  visit("1/sql", async (page) => {
    const buffer = Buffer.from(`-- ${site.url}#1/database-locks\nBEGIN;\n`);
    await page.locator("input[type=file]").setInputFiles({ name: "run.sql", mimeType: "text/plain", buffer });
    await address(page, /1\/database-locks/);
  }));

test("the engine of a file or of pasted SQL is detected, unless the user has chosen one", () =>
  visit("1/sql", async (page) => {
    const engine = () => answer(page).then(() => page.getByLabel("Engine").inputValue());
    await paste(page, DEADLOCK.replace("(1, 9)", "(1, 9::integer)"));
    await page.locator("#check-sql").click();
    assert.equal(await engine(), "postgresql");

    const buffer = Buffer.from(DEADLOCK.replaceAll("stock", "`goods`"));
    await page.locator("input[type=file]").setInputFiles({ name: "goods.sql", mimeType: "text/plain", buffer });
    await page.locator(".sql-steps", { hasText: "goods" }).waitFor();
    assert.equal(await engine(), "mysql");

    await page.getByLabel("Engine").selectOption("postgresql");
    await paste(page, updates([1, 2, 3]));
    await page.locator("#check-sql").click();
    assert.equal(await engine(), "postgresql");
  }));

test("a log shows its cycle, and with its schema becomes sessions to edit", () =>
  visit("1/sql", async (page) => {
    const log = await recorded("mysql-8.4-lock-order.log");
    const reproduction = () => answer(page).then(() => page.locator("#sql-reproduction").innerText());

    await answer(page);
    assert.match(await check(page, log.slice(0, 900)), /cut off/);
    assert.equal(await text(page), log.slice(0, 900));

    assert.match(await check(page, log), /^Yes: in this log/);
    assert.match(await reproduction(), /^Not reproduced: there is no schema/);
    assert.match(await page.locator(".sql-cause [role=img]").getAttribute("aria-label") ?? "", /T1 waits .* account\.PRIMARY.*rolled back/);
    assert.doesNotMatch(await page.locator("#sql-answer").innerText(), /verified/i);
    assert.deepEqual((await axe(page).analyze()).violations, []);

    await check(page, log + (await recorded("lock-order.sql")));
    assert.match(await reproduction(), /^Reproduced: .* stand-in/);
    await press(page, "Edit the drafted sessions");
    await page.getByRole("button", { name: "Edit the drafted sessions" }).waitFor({ state: "detached" });
    await answer(page);
    assert.match(await text(page), /LATEST DETECTED DEADLOCK[^]*-- session T1[^]*-- stand-in/);
    assert.match(await page.locator("#sql-advice").innerText(), /^Not confirmed/);

    await check(page, (await text(page)).replaceAll("-- stand-in", "--"));
    assert.match(await reproduction(), /your sessions/);
    assert.match(await page.locator("#sql-advice").innerText(), /SELECT 1 FROM account WHERE id = 1 FOR UPDATE/);
  }));

test("a deadlock names its cause, and the level that it offers has none", () =>
  visit("1/sql?example=gap-lock", async (page) => {
    await answer(page);
    assert.match(await page.locator("#sql-cause").innerText(), /gap lock/);
    await press(page, "Try it");
    assert.match(await answer(page), /^No/);
    assert.equal(await page.getByLabel("Isolation level").inputValue(), "read-committed");
  }));

test("the address keeps the date on which the clock was read, and a draft does not", () =>
  visit("1/sql", async (page) => {
    const sql = "CREATE TABLE coupon (id INT PRIMARY KEY, expires DATETIME);\nINSERT INTO coupon VALUES (1, '2010-01-01');\n-- session A\nDELETE FROM coupon WHERE expires < NOW();";
    const date = () => answer(page).then(() => page.locator("#sql-date").innerText());
    await check(page, sql);
    const link = await address(page, /date=/);
    const today = /date=([\d-]+)/.exec(link)?.[1] ?? "";
    assert.ok(Math.abs(Date.parse(today) - Date.now()) < 2 * 86_400_000, today);

    await follow(page, link.replace(today, "2001-02-03"));
    await page.locator("#sql-date", { hasText: "2001-02-03" }).waitFor();
    await page.getByLabel("Isolation level").selectOption("serializable");
    assert.match(await date(), /2001-02-03/);
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /date=/);

    await press(page, "Use today's date");
    assert.doesNotMatch(await date(), /2001-02-03/);
  }));

test("a counterexample says what it needs, and a link that rules this out can be widened", () =>
  visit("1/sql", async (page) => {
    const sessions = ["A", "B", "C"].map((name) => `-- session ${name}\nBEGIN;\nINSERT INTO signup VALUES (1);\nCOMMIT;`);
    assert.match(await check(page, ["CREATE TABLE signup (id INT PRIMARY KEY) ENGINE=InnoDB;", ...sessions].join("\n")), /^Yes.*rolls back/);

    await follow(page, `${await address(page, /code=/)}&rollback=none`);
    await press(page, "Check all interleavings and properties");
    assert.match(await answer(page), /^Yes.*rolls back/);
  }));

test("a single transaction that deadlocks with itself still lists its locks", () =>
  visit("1/sql", async (page) => {
    const sql = "CREATE TABLE t (id INT PRIMARY KEY) ENGINE=InnoDB;\n-- session A\nBEGIN;\nDELETE FROM t WHERE id = 1;\nINSERT INTO t VALUES (1);\nCOMMIT;";
    assert.match(await check(page, sql), /^Yes/);
    assert.match(await page.locator("#sql-lock-summary").innerText(), /lock/);
  }));

test("a pass does not hide another property's violation", () =>
  visit("1/sql?example=write-skew&engine=mysql&isolation=serializable", async (page) => {
    assert.match(await answer(page), /^Yes/);
    await press(page, "Read committed");
    assert.match(await answer(page), /^No: no interleaving deadlocks/);
    assert.ok(await page.locator("#sql-caveats .is-violated").first().isVisible());
  }));

test("a long check shows its progress, and can be stopped", () =>
  visit("1/sql", async (page) => {
    const session = `BEGIN;\n${"UPDATE t SET v = v + 1;\n".repeat(20)}COMMIT;`;
    const sessions = [1, 2, 3, 4, 5, 6].map((name) => `-- session ${name}\n${session}`);
    await answer(page);
    await paste(page, ["CREATE TABLE t (id INT PRIMARY KEY, v INT);", "INSERT INTO t VALUES (1, 0), (2, 0), (3, 0);", ...sessions].join("\n"));
    await page.locator("#check-sql").click();
    await page.locator("#sql-progress", { hasText: /\d states/ }).waitFor();
    await press(page, "Stop");
    await page.getByText("This version has not been checked.").waitFor();
  }));

test("a single session shows its locks, for the index that the user chooses", () =>
  visit("1/sql?example=which-locks", async (page) => {
    const modes = () => answer(page).then(() => page.locator("#sql-lock-table td:nth-child(4)").allInnerTexts());
    assert.deepEqual((await modes()).sort(), ["X", "X,GAP", "X,REC_NOT_GAP"]);
    assert.match(await page.locator("h1").innerText(), /^Which locks/);

    // A table scan locks all three rows and the end of the index.
    await page.locator(".sql-assumptions summary", { hasText: "Details" }).click();
    const index = page.getByLabel("Index for line 13");
    await index.selectOption(await index.locator("option:not(:checked)").first().getAttribute("value"));
    assert.deepEqual(await modes(), ["X", "X", "X", "X"]);
    await address(page, /index\.13=/);
  }));

test("the script, the image and the link can be copied", () =>
  visit("1/sql?example=lock-order", async (page) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
    const sentence = await answer(page);
    await press(page, "Copy image");
    await page.locator(".notice", { hasText: "Copied" }).waitFor();
    assert.deepEqual(await page.evaluate(async () => (await navigator.clipboard.read())[0].types), ["image/png"]);

    await press(page, "Replay on my server");
    await press(page, /^Copy: Script/);
    assert.match(await clipboard(), /CREATE TABLE.*UPDATE/s);

    await press(page, /^Share/);
    await press(page, /^Copy: Link/);
    await page.goto(`${await clipboard()}&utm_source=chat`);
    await page.reload();
    assert.equal(await answer(page), sentence);
  }));

test("the element shows the answer without being played, at its full height", async () => {
  const blog = await post(site, snippet(site, "1/sql?example=gap-lock"));
  const { page, close, assertQuiet } = await open(browser, blog.url, { origins: [site.origin] });
  try {
    const frame = page.frameLocator("fault-line iframe");
    assert.match(await answer(frame), /^Yes/);
    await frame.getByRole("button", { name: "Read committed" }).click();
    assert.match(await answer(frame), /^No/);
    await page.frames()[1].waitForFunction(() => document.documentElement.scrollHeight <= innerHeight + 2);
    assert.equal(await frame.locator("faultline-editor").count(), 0);
    assertQuiet();
  } finally {
    await close();
    await blog.close();
  }
});

for (const [width, locale] of [[1366, "en"], [320, "zh-CN"]]) {
  test(`every example is answered and fits ${width} px (${locale}), and axe finds nothing in either theme`, () =>
    visit("1/sql", async (page) => {
      await answer(page);
      for (const example of (await page.locator(".sql-documents optgroup option").all()).reverse()) {
        await page.locator(".sql-documents select").selectOption(await example.getAttribute("value"));
        const sentence = await answer(page);
        assert.equal(await page.locator(".sql-steps [aria-current]").count(), 1, sentence);
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), sentence);
      }
      assert.deepEqual((await axe(page).analyze()).violations, []);
      assert.deepEqual((await (await axeInDark(page)).analyze()).violations, []);
    }, { viewport: { width, height: 740 }, locale }));
}
