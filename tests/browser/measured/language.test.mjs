// The language in the browser: its model checking speed, and the time from an edit to the picture.
// Times are printed, not asserted.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { repeated } from "../lib/benchmark.mjs";
import { question } from "../lib/laboratory.mjs";
import { editor, exampleLink } from "../lib/program.mjs";
import { percentile } from "../lib/record.mjs";
import { visiting } from "../lib/search.mjs";
import { idle } from "../lib/wait.mjs";
import { inWorker } from "../lib/worker.mjs";

const desk = { viewport: { width: 1440, height: 900 } };

function spread(times) {
  const sorted = [...times].sort((a, b) => a - b);
  return `median ${percentile(sorted, 0.5).toFixed(0)} ms, slowest of ${sorted.length} ${sorted.at(-1).toFixed(0)} ms`;
}

test("the worker finds the 8,832 states of TwoPhase written in the language", async (context) => {
  const source = await readFile(new URL("../../../crates/program/src/specification/two_phase.py", import.meta.url), "utf8");
  await visiting("1/own", async (page) => {
    const times = [];
    for (let turn = 0; turn < repeated(5); turn += 1) {
      const [distinct, , micros] = (await inWorker(page, `program 5\n${source}`)).split(" ").map(Number);
      assert.equal(distinct, 8_832);
      times.push(micros / 1_000);
    }
    context.diagnostic(spread(times));
  });
});

/** Resolves `window.shown` to the time from the next key press to the end of the frame that shows the new run's picture. */
function watch() {
  const old = document.querySelector("#flow svg.paper");
  window.shown = new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error("No new picture was drawn.")), 120_000);
    const look = (start) => {
      const picture = document.querySelector("#flow svg.paper[data-written]");
      if (picture && picture !== old) setTimeout(() => resolve(performance.now() - start));
      else requestAnimationFrame(() => look(start));
    };
    addEventListener("keydown", ({ timeStamp }) => look(timeStamp), { once: true, capture: true });
  });
}

for (const file of ["pay.py", "commit.py", "paxos.py"].slice(0, repeated(3))) {
  test(`from a key press in ${file} to the new picture`, async (context) => {
    await visiting(await exampleLink(file), async (page) => {
      await editor(page).click();
      for (const key of ["ControlOrMeta+Home", "ArrowRight", "ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
      const times = [];
      while (times.length < repeated(20)) {
        await idle(page);
        await page.evaluate(watch);
        await page.keyboard.press("x");
        times.push(await page.evaluate(() => window.shown));
        assert.match(await question(page).innerText(), new RegExp(`^x{${times.length}}[A-Z]`));
      }
      context.diagnostic(spread(times));
    }, desk);
  });
}
