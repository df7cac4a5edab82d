// How long the default search takes in the page. The times are printed; what is asserted is that it ends as it does natively.

import { test } from "node:test";
import assert from "node:assert/strict";
import { varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";
import { exampleLink } from "../lib/program.mjs";
import { concluded, visiting } from "../lib/search.mjs";

// Each uses its whole budget. The consensus protocols have the most expensive steps.
const scenarios = ["redis-lock-flush-all", "raft", "multi-paxos-slow-clock", "partitioned-register-slow-clock"];
// Correct programs, whose searches include the model checker.
const programs = [
  "cache.py?set-nx=on",
  "oversell.py?for-update=on",
  "pay.py?send-key=on",
  "lock.py?fencing=on",
  "outbox.py?outbox=on",
  "consumer.py?inbox=on",
  "failover.py?confirm=on",
  "quorum.py?overlap=on",
  "paxos.py?majority=on",
  "commit.py",
];

for (const scenario of varied([...scenarios, ...programs])) {
  test(`the default search in the page: ${scenario}`, async (context) => {
    const link = programs.includes(scenario) ? await exampleLink(scenario) : `1/${scenario}?faults=none&t=0ms`;
    const native = JSON.parse((await faultline("explore", link, "--json", "--keep-going")).output);
    await visiting(link, async (page) => {
      const begun = Date.now();
      await page.locator("#default-search").click();
      await concluded(page);
      context.diagnostic(`${native.runs} runs, ${((Date.now() - begun) / 1000).toFixed(1)} s`);
      const shown = await page.locator("#result .verdict-table td").allTextContents();
      // The page lists the violated properties first.
      const isViolated = ({ verdict }) => verdict === "violated";
      const details = [...native.verdicts.filter(isViolated), ...native.verdicts.filter((row) => !isViolated(row))].map(({ detail }) => detail.en);
      assert.deepEqual(shown.map((cell, row) => cell.slice(0, details[row].length)), details);
    });
  });
}
