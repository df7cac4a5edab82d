// How long a bare search takes in the page to prove a design's invariants, and to end.
// The times are printed; the verdicts are asserted.

import { test } from "node:test";
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { repeated, varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";
import { partOf } from "../lib/course.mjs";
import { exampleLink } from "../lib/program.mjs";
import { concluded, rows, visiting } from "../lib/search.mjs";

/** Each fixed example, with the title of its invariant. */
const EXAMPLES = [
  ["paxos.py?majority=on", "At most one value is chosen"],
  ["commit.py", "No two shards decide differently"],
  ["pay.py?send-key=on", "The card is charged at most once"],
];

const PROVISIONAL = /is verified/;
const PROVED = /^verified/;

/**
 * Returns the seconds until the page first reports the proof, and until the search ends.
 * @param {import("playwright-core").Page} page
 */
async function search(page) {
  await page.locator("#default-search").waitFor();
  const begun = performance.now();
  await page.locator("#default-search").click();

  const proof = page.locator("#result .provisional", { hasText: PROVISIONAL });
  await proof.or(page.locator("#result[aria-busy=false] .outcome")).waitFor();
  const proved = (performance.now() - begun) / 1000;
  await concluded(page);
  return { proved, ended: (performance.now() - begun) / 1000 };
}

/**
 * The link of an exercise's solution, with its first workload.
 * @param {string} id
 */
async function solutionLink(id) {
  const folder = mkdtempSync(join(tmpdir(), "faultline-proofs-"));
  try {
    const file = join(folder, "solution.py");
    writeFileSync(file, `${await partOf(id, "solution")}\n${await partOf(id, "given")}`);
    return (await faultline("link", file)).output.trim();
  } finally {
    rmSync(folder, { recursive: true });
  }
}

for (const [example, invariant] of varied(EXAMPLES)) {
  test(`a proof in the page: ${example}`, async (context) => {
    const link = await exampleLink(example);
    for (let turn = 0; turn < repeated(3); turn += 1) {
      await visiting(link, async (page) => {
        const { proved, ended } = await search(page);
        const details = await rows(page, "verified").filter({ hasText: invariant }).locator("td").allTextContents();
        assert.equal(details.length, 1, `“${invariant}” is not verified`);
        assert.match(details[0], PROVED);
        context.diagnostic(`proved after ${proved.toFixed(1)} s, ended after ${ended.toFixed(1)} s: ${details[0]}`);
      });
    }
  });
}

for (const { id } of varied(JSON.parse((await faultline("exercises", "--json")).output))) {
  test(`the invariants of the solution to ${id}`, async (context) => {
    const invariants = (await partOf(id, "given")).match(/^@always/gm)?.length ?? 0;
    await visiting(await solutionLink(id), async (page) => {
      const { proved, ended } = await search(page);
      assert.equal(await rows(page, "violated").count(), 0);

      const count = await rows(page, "verified").filter({ hasText: /verified.*states/, hasNotText: "run-time error" }).count();
      context.diagnostic(`${count} of ${invariants} proved after ${proved.toFixed(1)} s, ended after ${ended.toFixed(1)} s`);
    });
  });
}
