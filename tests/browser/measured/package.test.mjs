// The npm package: the time from its install to a first verdict, and its searches beside the native ones on one thread.
// The times are printed; what is asserted is that both find the same.

import { test } from "node:test";
import assert from "node:assert/strict";
import { repeated, varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";
import { payments, project } from "../lib/package.mjs";

const searches = [
  ["explore", "database-isolation-lost-update?faults=none", "--keep-going"],
  ["explore", "1/own?send-key=on"],
  ["explore", "1/raft"],
  ["explore", "1/2pc?participants=2", "--faults", "crash=1,restart=1,drop=1"],
  ["model", "two-phase", "--set", "rms=8", "--threads", "1"],
];
const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];

test("the first verdict after an install, and the speed of searches", async (context) => {
  const begun = performance.now();
  const own = await project("measured", { "design.md": payments });
  assert.equal((await own.faultline(["explore", "design.md"])).code, 0);
  context.diagnostic(`from npm install to the verdicts: ${((performance.now() - begun) / 1000).toFixed(1)} s`);

  for (const words of varied(searches)) {
    const seconds = [[], []];
    for (let turn = 0; turn < repeated(3); turn += 1) {
      const results = [await faultline(...words, "--json"), await own.faultline([...words, "--json"])].map(({ output }) => JSON.parse(output));
      assert.deepEqual(results[1].properties, results[0].properties);
      results.forEach((result, at) => seconds[at].push(result.seconds));
    }
    const [native, packaged] = seconds.map(median);
    context.diagnostic(`${words.join(" ")}: ${native.toFixed(2)} s natively, ${packaged.toFixed(2)} s in Node.js: ${Math.round((100 * native) / packaged)}% of the speed`);
  }
});
