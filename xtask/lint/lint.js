// Runs ESLint on every JavaScript file that is not exempt, and type-checks those that are not tests.

import { ESLint } from "eslint";
import { basename, join, relative, sep } from "node:path";
import ts from "typescript";

const here = import.meta.dirname;
const root = join(here, "../..");

/** @param {string} file */
const segments = (file) => relative(root, file).split(sep);
/** @param {string} file */
const isTest = (file) => segments(file).includes("tests");
/** @param {string} file */
const runsInNode = (file) => ["xtask", "npm"].includes(segments(file)[0]);

/**
 * Uses the compiler's API because the `tsc` command would also report errors in exempt files that these files import.
 * @param {string[]} files
 * @param {{ lib: string[], types: string[] }} environment
 */
function typeErrors(files, environment) {
  if (files.length === 0) return [];
  const { config, error } = ts.readConfigFile(join(here, "tsconfig.json"), ts.sys.readFile);
  if (error) return [error];
  const { options, errors } = ts.convertCompilerOptionsFromJson({ ...config.compilerOptions, ...environment }, here);
  const host = ts.createCompilerHost(options);
  // A minified bundle has no types. Its entry module has the same exports, with the packages' types.
  host.resolveModuleNameLiterals = (names, importer) =>
    names.map(({ text }) => {
      const name = text.includes("/vendor/") ? join(here, basename(text)) : text;
      return ts.resolveModuleName(name, importer, options, host);
    });
  const program = ts.createProgram(files, options, host);
  const found = files.flatMap((file) => ts.getPreEmitDiagnostics(program, program.getSourceFile(file)));
  return [...errors, ...found];
}

const eslint = new ESLint({ cwd: root, overrideConfigFile: join(here, "eslint.config.js") });
const results = await eslint.lintFiles(".");
const formatter = await eslint.loadFormatter();
process.stdout.write(await formatter.format(results));
const lintProblems = results.flatMap((result) => result.messages).length;

const sources = results.map((result) => result.filePath).filter((file) => !isTest(file));
const browserSources = sources.filter((file) => !runsInNode(file));
const diagnostics = ts.sortAndDeduplicateDiagnostics([
  ...typeErrors(sources.filter(runsInNode), { lib: ["es2023"], types: ["node"] }),
  ...typeErrors(browserSources, { lib: ["es2023", "dom", "dom.iterable", "dom.asynciterable"], types: [] }),
]);
process.stdout.write(
  ts.formatDiagnostics(diagnostics, {
    getCurrentDirectory: () => root,
    getCanonicalFileName: (name) => name,
    getNewLine: () => "\n",
  }),
);

console.log(`ESLint: ${lintProblems} problems in ${results.length} files`);
console.log(`tsc: ${diagnostics.length} errors in ${sources.length} files`);
process.exitCode = lintProblems + diagnostics.length > 0 ? 1 : 0;
