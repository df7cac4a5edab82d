// The command line, in this process.

import { readFileSync } from "node:fs";
import * as wasm from "./faultline.js";
import { redirected } from "./host.js";

let isLoaded = false;

/**
 * Runs one command, and returns its exit code.
 * @param {string[]} words
 */
export function run(words) {
  if (!isLoaded) wasm.initSync({ module: readFileSync(new URL("faultline_bg.wasm", import.meta.url)) });
  isLoaded = true;
  return wasm.run(words);
}

/**
 * Runs one command, and returns what it has printed.
 * @param {string[]} words
 * @param {Map<string, string>} files Texts that it reads in place of the files with these names.
 */
export const capture = (words, files = new Map()) => redirected(files, () => run(words));
