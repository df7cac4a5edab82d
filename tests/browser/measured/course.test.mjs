// How long grading takes in the page, from pressing Grade to the verdict. The times are printed; the grades are asserted.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";
import { answer, graded, partOf, paste, studying } from "../lib/course.mjs";

const exercises = JSON.parse((await faultline("exercises", "--json")).output);

/** The tempting wrong answers that run. */
function wrongAnswers(id) {
  const file = readFileSync(new URL(`../../../crates/course/answers/${id}.py`, import.meta.url), "utf8");
  return file.split("# Expected: ").slice(1).filter((part) => !/^(pass|rejected)\n/.test(part)).map((part) => part.slice(part.indexOf("\n") + 1));
}

test("the time to a counterexample, and to a pass", async (context) => {
  const times = { Failed: [], Passed: [] };
  for (const { id } of varied(exercises)) {
    const solution = await partOf(id, "solution");
    await studying(`course/${id}/`, async (page) => {
      for (const text of [await answer(page), ...wrongAnswers(id), solution]) {
        const grade = text === solution ? "Passed" : "Failed";
        await paste(page, text);
        const begun = performance.now();
        assert.match(await graded(page), new RegExp(`^${grade}`), id);
        times[grade].push({ id, seconds: (performance.now() - begun) / 1000 });
      }
    });
  }
  for (const [grade, all] of Object.entries(times)) {
    all.sort((one, other) => other.seconds - one.seconds);
    const slowest = all.slice(0, 8).map(({ id, seconds }) => `${id} ${seconds.toFixed(1)} s`);
    context.diagnostic(`${grade}: ${all.length} answers, median ${all[all.length >> 1].seconds.toFixed(1)} s; slowest: ${slowest.join(", ")}`);
  }
});
