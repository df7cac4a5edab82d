#!/usr/bin/env node
import { run } from "../lib/command.js";

/** As for a search that stops at a limit: nothing was checked. */
const CRASHED = 3;

try {
  process.exitCode = run(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof Error) || !["RuntimeError", "RangeError"].includes(error.name)) throw error;
  console.error(`faultline: stopped (${error.message}). WebAssembly has at most 4 GB of memory: set a lower limit, or use the native command line.`);
  process.exitCode = CRASHED;
}
