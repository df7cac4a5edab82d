// Patterns are relative to the repository root, which lint.js passes to ESLint as its working directory.

import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import { readFileSync } from "node:fs";

const exempt = readFileSync(new URL("exempt.txt", import.meta.url), "utf8")
  .split(/\r?\n/)
  .filter((line) => line !== "" && !line.startsWith("#"));

export default defineConfig(
  globalIgnores(["target/", "dist/", "dist.staging/", ".tools/", "static/vendor/", "tests/browser/generators/projects/", "**/node_modules/", ...exempt]),
  js.configs.recommended,
  { linterOptions: { reportUnusedDisableDirectives: "error" } },
  // Tools and the npm package run in Node, and everything else in the browser. Browser tests run in Node and send functions to the page.
  { ignores: ["xtask/**", "npm/**"], languageOptions: { globals: globals.browser } },
  { files: ["xtask/**", "npm/**", "**/tests/**"], languageOptions: { globals: globals.nodeBuiltin } },
);
