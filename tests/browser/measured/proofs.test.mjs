// How long a bare search takes in the page to prove an example's invariant, and to end.
// The times are printed; the verdicts are asserted.

import { test } from "node:test";
import assert from "node:assert/strict";
import { repeated, varied } from "../lib/benchmark.mjs";
import { exampleLink } from "../lib/program.mjs";
import { concluded, rows, visiting } from "../lib/search.mjs";

/** Each fixed example, with the title of its invariant. */
const EXAMPLES = [
  ["paxos.py?majority=on", "At most one value is chosen"],
  ["commit.py", "No two shards decide differently"],
  ["lock.py?fencing=on", "No acknowledged increment is lost"],
  ["pay.py?send-key=on", "The card is charged at most once"],
];

for (const [example, invariant] of varied(EXAMPLES)) {
  test(`a proof for any number of faults in the page: ${example}`, async (context) => {
    const link = await exampleLink(example);
    for (let turn = 0; turn < repeated(3); turn += 1) {
      await visiting(link, async (page) => {
        await page.locator("#default-search").waitFor();
        const begun = performance.now();
        await page.locator("#default-search").click();
        await page.locator("#result .outcome", { hasText: /verified for any number of faults/i }).waitFor();
        const proved = (performance.now() - begun) / 1000;
        await concluded(page);
        const seconds = (performance.now() - begun) / 1000;

        const details = await rows(page, "verified").filter({ hasText: invariant }).locator("td").allInnerTexts();
        assert.equal(details.length, 1, `“${invariant}” is not verified`);
        assert.match(details[0], /^verified for any number of faults/);
        context.diagnostic(`proved after ${proved.toFixed(1)} s, ended after ${seconds.toFixed(1)} s: ${details[0]}`);
      });
    }
  });
}
