// The wall time from source to proof: a bare `faultline explore`, and SPIN with its compilation. The times are printed; what
// is asserted is that both verify the design and refute its bug. A known miss is reported as a TODO.
//
// The Promela models abstract rejections, polling and restarts away, which the programs keep, so the state counts differ.

import { test } from "node:test";
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { repeated, varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";

/** @typedef {{ file: string, settings: string, macros: string[], miss?: string }} Design */

const FOLDER = fileURLToPath(new URL("../../../benches/spin/", import.meta.url));

/** @type {Design[]} */
const CORRECT = [
  { file: "paxos", settings: "rounds=1", macros: ["ROUNDS=1", "QUORUM=2"] },
  { file: "paxos", settings: "rounds=2", macros: ["ROUNDS=2", "QUORUM=2"] },
  { file: "commit", settings: "bug=off", macros: ["BUG=0"] },
  { file: "lease", settings: "tries=1", macros: ["STARTS=2", "FENCING=1"] },
  {
    file: "lease",
    settings: "tries=2",
    macros: ["STARTS=4", "FENCING=1"],
    miss: "Redis commands that outlive their connection give it too many states for the default budget",
  },
];

/** @type {Design[]} */
const BROKEN = [
  { file: "paxos", settings: "quorum=1", macros: ["ROUNDS=1", "QUORUM=1"] },
  { file: "commit", settings: "bug=on", macros: ["BUG=1"] },
  { file: "lease", settings: "fencing=off", macros: ["STARTS=4", "FENCING=0"] },
];

// Compilation dominates SPIN's time on a small model, and the search on a large one, so neither level is always faster.
const OPTIMISATIONS = ["-O0", "-O2"];

const skip = spawnSync("spin", ["-V"]).error ? "SPIN is not on the PATH; install the package `spin`" : false;

/** @param {number} begun */
const secondsSince = (begun) => (performance.now() - begun) / 1000;

/** @param {number[]} seconds */
const median = (seconds) => `${[...seconds].sort((one, other) => one - other)[seconds.length >> 1].toFixed(2)} s`;

/** @param {Design} design */
async function explore({ file, settings }) {
  const begun = performance.now();
  const { output } = await faultline("explore", `${FOLDER}${file}.py?${settings}`, "--json");
  return { seconds: secondsSince(begun), row: JSON.parse(output).verdicts[0] };
}

/**
 * Generates, compiles and runs SPIN's verifier.
 * @param {Design} design
 * @param {string} optimisation
 */
function spin({ file, macros }, optimisation) {
  const cwd = mkdtempSync(join(tmpdir(), "faultline-spin-"));
  try {
    copyFileSync(`${FOLDER}${file}.pml`, join(cwd, "model.pml"));

    const begun = performance.now();
    execFileSync("spin", [...macros.map((macro) => `-D${macro}`), "-a", "model.pml"], { cwd });
    execFileSync("cc", [optimisation, "-w", "-DSAFETY", "-DNOBOUNDCHECK", "-o", "pan", "pan.c"], { cwd });
    const compiling = secondsSince(begun);

    // Only assertions count: -E allows a process to block forever, and -n omits the list of unreached statements.
    const output = execFileSync(join(cwd, "pan"), ["-E", "-n"], { cwd, encoding: "utf8" });
    return { seconds: secondsSince(begun), compiling, output };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

for (const design of varied(CORRECT)) {
  test(`both verify ${design.file}.py?${design.settings}`, { skip, todo: design.miss }, async (context) => {
    const own = [];
    const peers = varied(OPTIMISATIONS).map((optimisation) => ({ optimisation, runs: [] }));
    for (let turn = 0; turn < repeated(3); turn += 1) {
      own.push(await explore(design));
      peers.forEach(({ optimisation, runs }) => runs.push(spin(design, optimisation)));
    }

    context.diagnostic(`Faultline: ${median(own.map((run) => run.seconds))}; ${own[0].row.detail.en}`);

    for (const { optimisation, runs } of peers) {
      for (const { output } of runs) {
        assert.match(output, /errors: 0\b/);
        assert.doesNotMatch(output, /Search not completed|depth too small|out of memory/);
      }

      const total = median(runs.map((run) => run.seconds));
      const compiling = median(runs.map((run) => run.compiling));
      const [, states] = runs[0].output.match(/(\S+) states, stored/);
      context.diagnostic(`SPIN with ${optimisation}: ${total}, including ${compiling} to compile; ${states} states`);
    }

    own.forEach(({ row }) => assert.match(row.detail.en, /^verified for any number of faults: /));
  });
}

for (const design of varied(BROKEN)) {
  test(`both refute ${design.file}.py?${design.settings}`, { skip }, async () => {
    assert.equal((await explore(design)).row.verdict, "violated");
    assert.match(spin(design, "-O0").output, /assertion violated/);
  });
}
