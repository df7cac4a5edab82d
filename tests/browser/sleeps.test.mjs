// Browser tests wait for a condition, never for a time. lib/wait.mjs has the means.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";

/** A timer may only yield to other tasks, or reject at a deadline. */
const SLEEP = /waitForTimeout|timers\/promises|Atomics\.wait|\bdelay: |setTimeout\((?!.*reject\().*,\s*(?!0\b)[\w.]+\s*[,)*]/;

test("a sleep is recognised", () => {
  for (const line of ["page.waitForTimeout(5)", "setTimeout(resolve, 1_000)", "setTimeout(() => done(), ms)"]) assert.match(line, SLEEP);
});

test("no test, and nothing that it uses, sleeps", () => {
  const files = ["", "lib/", "measured/"]
    .flatMap((folder) => readdirSync(new URL(`./${folder}`, import.meta.url)).map((name) => folder + name))
    .filter((file) => file.endsWith(".mjs") && file !== "sleeps.test.mjs");
  assert.ok(files.length > 50, `only ${files.length} files`);
  const sleeps = files.flatMap((file) =>
    readFileSync(new URL(file, import.meta.url), "utf8")
      .split("\n")
      .flatMap((line, index) => (SLEEP.test(line) ? [`${file}:${index + 1}`] : [])),
  );
  assert.deepEqual(sleeps, []);
});
