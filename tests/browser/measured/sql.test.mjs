// How long it takes to verify SQL at all of an engine's levels: two sessions of five statements in the page, and three of
// eight on the command line. The times are printed, not asserted.

import { test } from "node:test";
import assert from "node:assert/strict";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { faultline } from "../lib/command.mjs";
import { visiting } from "../lib/search.mjs";
import { answer, levels, paste, updates } from "../lib/sql.mjs";

const LEDGER = `CREATE TABLE wallet (id INT PRIMARY KEY, owner INT UNIQUE, balance INT);
CREATE TABLE entry (id INT PRIMARY KEY AUTO_INCREMENT, wallet_id INT, amount INT, KEY (amount), FOREIGN KEY (wallet_id) REFERENCES wallet (id));
INSERT INTO wallet VALUES (1, 1, 100), (2, 2, 100);`;

/**
 * Five statements between BEGIN and COMMIT. Each index is a step, and each order of the inserts generates other keys.
 * @param {number} id
 */
const payments = (id) => `-- session ${id}
BEGIN;
SELECT balance FROM wallet WHERE owner = ${id};
INSERT INTO entry (wallet_id, amount) VALUES (${id}, 5);
UPDATE wallet SET balance = balance + 5 WHERE owner = ${id};
INSERT INTO entry (wallet_id, amount) VALUES (${id}, -1);
UPDATE wallet SET balance = balance - 1 WHERE owner = ${id};
COMMIT;`;

/** Sessions that never wait for each other have the most interleavings. */
const WORKLOADS = {
  "the same rows": updates([1, 2, 3]),
  "different rows": updates([4, 5, 6]).replace("(3, 9)", "(3, 9), (4, 9), (5, 9), (6, 9)"),
  "different rows, and insert into an indexed child table": [LEDGER, payments(1), payments(2)].join("\n"),
};

for (const [engine, count] of Object.entries({ mysql: 4, postgresql: 3 })) {
  for (const [rows, text] of Object.entries(WORKLOADS)) {
    test(`${engine}: two sessions that update ${rows}`, (context) =>
      visiting("1/sql", async (page) => {
        await answer(page);
        await paste(page, text);

        const begun = Date.now();
        await page.getByLabel("Engine").selectOption(engine);
        await answer(page);
        context.diagnostic(`${((Date.now() - begun) / 1000).toFixed(2)} s`);
        assert.equal((await levels(page)).filter((level) => level?.endsWith("Verified")).length, count);
      }));
  }
}

/**
 * Eight statements, of which one updates the row that all sessions share.
 * @param {number} id
 */
const mostlyIndependent = (id) => `-- session S${id}
BEGIN;
SELECT * FROM t WHERE id = ${70 + id};
${[5, 7, 9, 11, 13].map((k) => `UPDATE t SET v = v + 1 WHERE k = ${k + 12 * id};`).join("\n")}
UPDATE t SET v = v + 1 WHERE id = 100;
INSERT INTO t VALUES (${5000 + id}, ${900 + id}, 0);
COMMIT;`;

test("three sessions of eight statements on 120 rows", async (context) => {
  const rows = Array.from({ length: 120 }, (_, id) => `(${id}, ${id >> 1}, 0)`);
  const setup = `CREATE TABLE t (id INT PRIMARY KEY, k INT, v INT, KEY k (k));\nINSERT INTO t VALUES ${rows.join(", ")};`;
  const folder = await mkdtemp(join(tmpdir(), "faultline-"));
  context.after(() => rm(folder, { recursive: true }));
  const file = join(folder, "three-by-eight.sql");
  await writeFile(file, [setup, ...[0, 1, 2].map(mostlyIndependent)].join("\n"));

  const { code, output } = await faultline("explore", file, "--json", "--require-proof");
  const { seconds, peak_memory_bytes: bytes, states } = JSON.parse(output);
  context.diagnostic(`${seconds.toFixed(2)} s, ${Math.round(bytes / 1e6)} MB, ${states} states`);
  assert.equal(code, 0);
});
