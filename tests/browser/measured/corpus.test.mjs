// How many held-out programs of tests/programs/corpus the page refutes, and how soon. It prints no names, so that nobody
// tunes the search on them. It asserts only that none is verified.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";
import { visiting } from "../lib/search.mjs";

const SECONDS_MAX = 10;
const folder = fileURLToPath(new URL("../../programs/corpus/held-out/", import.meta.url));
const witnesses = readFileSync(`${folder}witnesses.txt`, "utf8").trim().split("\n");
const files = varied(witnesses.map((line) => line.split(" ")[0]));

/** A page script that returns the first property's verdict, once it is violated or the search has ended. */
function headlineVerdict() {
  const verdict = document.querySelector("#result tr[data-position='0']")?.dataset.verdict;
  return (verdict === "violated" || document.querySelector("#result[aria-busy=false]")) && verdict;
}

test("the default search on the held-out programs", async (context) => {
  const times = [];
  for (const file of files) {
    const link = (await faultline("link", folder + file)).output.trim();
    await visiting(link, async (page) => {
      await page.locator("#default-search").waitFor();
      const begun = performance.now();
      await page.locator("#default-search").click();
      const verdict = await (await page.waitForFunction(headlineVerdict)).jsonValue();

      assert.notEqual(verdict, "verified", file);
      if (verdict === "violated") times.push((performance.now() - begun) / 1000);
    });
  }

  times.sort((one, other) => one - other);
  const soon = times.filter((seconds) => seconds <= SECONDS_MAX).length;
  context.diagnostic(`${times.length} of ${files.length} refuted, ${soon} within ${SECONDS_MAX} s`);
  context.diagnostic(`median ${times[times.length >> 1]?.toFixed(1)} s, slowest ${times.at(-1)?.toFixed(1)} s`);
});
