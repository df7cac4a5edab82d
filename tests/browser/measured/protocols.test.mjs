// Model checking of real protocols in the worker. As a benchmark, it runs in turns with benches/protocols.rs, or with the
// executable of it that FAULTLINE_NATIVE names. Times are printed, not asserted.

import { test } from "node:test";
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { repeated } from "../lib/benchmark.mjs";
import { visiting } from "../lib/search.mjs";
import { inWorker } from "../lib/worker.mjs";

/** As in benches/protocols.rs: link, timer rule, faults and property. */
const workloads = [
  ["1/raft", "patient", "", ""],
  ["1/paxos", "patient", "crash=1,drop=1", ""],
  ["1/2pc", "patient", "crash=1,restart=1,drop=1", ""],
  ["1/cache-beside-database?strategy=delete-twice&writers=2&cached=off", "any", "", "cache-agrees"],
];
const turns = repeated(5);
// A new worker starts with unoptimised code, which dominates a short search.
const states = turns > 1 ? 300_000 : 2_000;

/** The number of transitions and the microseconds. */
function natively(workload) {
  const [program, ...words] = process.env.FAULTLINE_NATIVE ? [process.env.FAULTLINE_NATIVE] : ["cargo", "bench", "-q", "--bench", "protocols", "--"];
  const options = { encoding: "utf8", cwd: new URL("../../..", import.meta.url) };
  return execFileSync(program, [...words, String(workload), String(states)], options).split(" ").map(Number);
}

for (const [index, workload] of workloads.entries()) {
  test(`the worker model checks ${workload[0]}`, async (context) => {
    await visiting("1/2pc", async (page) => {
      const fastest = { browser: Infinity, native: Infinity };
      for (let turn = 0; turn < turns; turn += 1) {
        const [distinct, transitions, micros] = (await inWorker(page, `protocol ${states}\n${workload.join("\n")}`)).split(" ").map(Number);
        assert.equal(distinct, states);
        fastest.browser = Math.min(fastest.browser, micros);
        if (turns === 1) return;
        const [nativeTransitions, nativeMicros] = natively(index);
        assert.equal(transitions, nativeTransitions);
        fastest.native = Math.min(fastest.native, nativeMicros);
      }
      context.diagnostic(`${Math.round((states * 1e6) / fastest.browser)} states/s, ${Math.round((100 * fastest.native) / fastest.browser)} % of the native speed`);
    });
  });
}
