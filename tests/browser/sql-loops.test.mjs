// The SQL page's two loops: from a log to a fix that passes, and from a post to a verdict.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe, axeInDark } from "./lib/axe.mjs";
import { address } from "./lib/laboratory.mjs";
import { dropped } from "./lib/mouse.mjs";
import { visiting } from "./lib/search.mjs";
import { answer, check, levels, paste, press, recorded, text, updates } from "./lib/sql.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @type {(link: string, story: (page: Page) => Promise<void>, options?: object) => Promise<void>} */
const visit = visiting;

/** @type {(name: string, no: number) => string} */
const lockThenInsert = (name, no) => `-- session ${name}
BEGIN;
SELECT * FROM orders WHERE no = ${no} FOR UPDATE;
INSERT INTO orders (no) VALUES (${no});
COMMIT;
`;
const GAP = `${await recorded("gap.sql")}INSERT INTO orders (no) VALUES (10), (20);
${lockThenInsert("Alice", 13)}${lockThenInsert("Bob", 17)}${await recorded("mysql-8.4-gap.log")}`;

/** @type {(name: string, from: number, to: number) => string} */
const transfer = (name, from, to) => `-- session ${name}
BEGIN;
UPDATE account SET balance = balance - 10 WHERE id = ${from};
UPDATE account SET balance = balance + 10 WHERE id = ${to};
COMMIT;
`;
const TRANSFERS = `${await recorded("lock-order.sql")}INSERT INTO account VALUES (1, 100), (2, 100);
${transfer("Alice", 1, 2)}${transfer("Bob", 2, 1)}${await recorded("mysql-8.4-lock-order.log")}`;

/** The last update is the job's, but follows the shop's statements. */
const POST = `Why does this hang? We have this table:

CREATE TABLE stock (id INT PRIMARY KEY, units INT);
INSERT INTO stock VALUES (1, 9), (2, 9);

The nightly job runs:

BEGIN;
UPDATE stock SET units = units - 1 WHERE id = 2;

Meanwhile the shop runs:

BEGIN;
UPDATE stock SET units = units - 2 WHERE id = 1;
UPDATE stock SET units = units - 3 WHERE id = 2;

And then the job goes on with:

UPDATE stock SET units = units - 4 WHERE id = 1;

Thanks for any help!`;

/** @param {Page} page */
const headline = (page) => page.locator("#sql-answer h2").getAttribute("class");
/** @param {Page} page */
const level = (page) => page.getByLabel("Isolation level").inputValue();
/** @param {Page} page */
const sections = (page) =>
  page.locator(".sql-section").evaluateAll((all) => all.map((it) => [...it.querySelectorAll("li > span")].map((line) => Number(line.textContent))));

test("a reproduced log passes at the level that is offered, which the next text does not inherit", () =>
  visit("1/sql", async (page) => {
    assert.match(await check(page, GAP), /^Yes/);
    assert.match(await page.locator("#sql-reproduction").innerText(), /^Reproduced/);

    await press(page, "Try it");
    assert.match(await answer(page), /^No/);
    assert.equal(await headline(page), "is-verified");
    assert.equal(await level(page), "read-committed");
    assert.match(await page.locator("#sql-logged").innerText(), /wait for each other/);
    assert.doesNotMatch(await page.locator("#sql-answer").innerText(), /Not reproduced|Not confirmed|may be missing/);

    assert.match(await check(page, GAP.replace("Bob", "Bea")), /^Yes/);
    assert.equal(await level(page), "repeatable-read");

    await press(page, "Try it");
    await answer(page);
    await check(page, updates([3, 2, 1]));
    assert.equal(await level(page), "repeatable-read");
  }));

test("a reproduced log is fixed by the statements that are offered, and is still shown", () =>
  visit("1/sql", async (page) => {
    assert.match(await check(page, TRANSFERS), /^Yes/);
    assert.match(await page.locator("#sql-reproduction").innerText(), /^Reproduced/);

    const fix = await page.locator("#sql-advice pre").first().innerText();
    await press(page, "Try it");
    await page.locator("#sql-adopted").waitFor();
    assert.match(await answer(page), /^No/);
    assert.equal((await text(page)).trim(), TRANSFERS.replaceAll("BEGIN;", `BEGIN;\n${fix}`).trim());
    assert.equal(await headline(page), "is-verified");
    assert.match(await page.locator("#sql-reproduction.is-verified").innerText(), /^Fixed/);
    assert.match(await page.locator("#sql-logged").innerText(), /wait for each other/);
    assert.deepEqual((await axe(page).analyze()).violations, []);

    await press(page, "Restore my text");
    await page.locator("#sql-adopted").waitFor({ state: "detached" });
    assert.match(await answer(page), /^Yes/);
    assert.equal(await text(page), TRANSFERS);
  }));

test("every verdict goes when the text changes", () =>
  visit("1/sql", async (page) => {
    const verdicts = page.locator("#sql-answer :is(.is-verified, .is-violated):is(h2, .sql-verdicts *)");
    assert.match(await check(page, updates([1, 2, 3])), /^No/);
    assert.ok((await verdicts.count()) > 0);

    await paste(page, updates([3, 2, 1]));
    assert.equal(await verdicts.count(), 0);
    await press(page, "Check now");
    assert.match(await answer(page), /^Yes/);
  }));

test("a deadlock that needs another index names it, and passes with the hint", () =>
  visit("1/sql", async (page) => {
    const sql = `CREATE TABLE t (id INT PRIMARY KEY, b INT, v INT, KEY by_b (b)) ENGINE=InnoDB;
INSERT INTO t VALUES (1, 2, 0), (2, 1, 0);
-- session A
UPDATE t SET v = 2 WHERE id IN (1, 2) AND b > 0;
-- session B
BEGIN; UPDATE t SET v = 1 WHERE id = 1; UPDATE t SET v = 1 WHERE id = 2; COMMIT;`;
    assert.match(await check(page, sql), /^Yes.*the index by_b for A's UPDATE/);
    assert.match(await page.locator("#sql-advice").innerText(), /FORCE INDEX \(PRIMARY\)/);
    assert.match(await check(page, sql.replace("t SET v = 2", "t FORCE INDEX (PRIMARY) SET v = 2")), /^No/);
    assert.equal(await headline(page), "is-verified");
  }));

test("a level that is tried on drafted sessions checks those sessions", () =>
  visit("1/sql", async (page) => {
    await check(page, (await recorded("gap.sql")) + (await recorded("mysql-8.4-gap.log")));
    await press(page, "Read committed");
    assert.match(await answer(page), /^Not checked.*stand-in/);
    assert.match(await text(page), /LATEST DETECTED DEADLOCK[^]*-- session T1/);
    assert.match(await page.locator("#sql-logged").innerText(), /wait for each other/);
  }));

test("a post is not checked until its reading is corrected and adopted, and can be got back", () =>
  visit("1/sql", async (page) => {
    assert.match(await check(page, POST), /^Not checked/);
    assert.equal(await page.locator("#sql-answer .is-verified").count(), 0);
    assert.deepEqual(new Set((await levels(page)).map((it) => it?.split(": ")[1])), new Set(["Not checked"]));
    assert.ok(await page.locator("#sql-guesses li").first().isVisible());
    assert.deepEqual(await sections(page), [[3, 4], [8, 9], [13, 14, 15, 19]]);
    assert.deepEqual((await axe(page).analyze()).violations, []);
    assert.deepEqual((await (await axeInDark(page)).analyze()).violations, []);

    // The list keeps the focus, although its statement moves.
    await page.getByLabel("Session of line 19").focus();
    await page.keyboard.press("ArrowDown");
    await page.locator("#sql-moved").waitFor();
    assert.deepEqual(await sections(page), [[3, 4], [8, 9], [13, 14, 15], [19]]);
    await page.keyboard.press("ArrowUp");
    await page.locator("#sql-moved").waitFor({ state: "detached" });
    await page.keyboard.press("ArrowUp");
    await page.locator("#sql-moved").waitFor();
    assert.deepEqual(await sections(page), [[3, 4], [8, 9, 19], [13, 14, 15]]);
    assert.equal(await page.locator(".sql-verdicts").count(), 0);

    await press(page, "Use this reading");
    assert.match(await answer(page), /^Yes/);
    assert.equal(await page.locator("#sql-proposal").count(), 0);
    assert.match(await text(page), /-- session .*\nBEGIN;\n.*id = 2;\n.*- 4 WHERE id = 1;\n/);

    assert.equal(await page.locator(".sql-documents option", { hasText: "Why does this hang?" }).count(), 1);
    await press(page, "Restore my text");
    assert.match(await answer(page), /^Not checked/);
    assert.equal(await text(page), POST);
  }, { viewport: { width: 390, height: 740 } }));

test("a violation in a post comes with its reading, and a guessed schema says so", () =>
  visit("1/sql", async (page) => {
    const withoutSetup = updates([3, 2, 1]).split("\n").slice(2).join("\n");
    assert.match(await check(page, withoutSetup), /^Yes/);
    assert.ok(await page.locator(".sql-steps").isVisible());
    assert.doesNotMatch(await page.locator(".sql-status").innerText(), /no violation/);
    assert.match(await page.locator("#sql-guesses").innerText(), /guessed/);
    await page.locator("#sql-proposal summary").click();
    assert.match(await page.locator("#sql-guessed-schema").innerText(), /^Guessed schema[^]*CREATE TABLE stock/);
  }));

test("an adopted schema is still a guess", () =>
  visit("1/sql", async (page) => {
    await check(page, updates([1, 2, 3]).split("\n").slice(2).join("\n"));
    await press(page, "Use this reading");
    assert.match(await answer(page), /^Not checked.*-- guessed/);
    assert.match(await check(page, (await text(page)).replace("-- guessed", "")), /^No:/);
  }));

test("only a counterexample is said to need a race", () =>
  visit("1/sql?example=two-indexes", async (page) => {
    assert.match(await answer(page), /^Yes/);
    assert.match(await page.locator(".sql-steps").innerText(), /needs a race inside a statement/);
    assert.match(await check(page, updates([1, 2, 3])), /^No/);
    assert.doesNotMatch(await page.locator(".sql-steps").innerText(), /needs a race/);
  }));

for (const name of ["mysql-8.4-gap.log", "postgresql-text-json.log", "postgresql-text-csv.log"]) {
  test(`${name} opens on the SQL page from any other`, () =>
    visit("1/2pc-coordinator-dies", async (page) => {
      await dropped(page, name, Buffer.from(await recorded(name)));
      await address(page, /1\/sql/);
      assert.match(await answer(page), /^Yes: in this log/);
    }));
}
