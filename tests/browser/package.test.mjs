// The npm package, installed from its tarball: its command line beside the native one, the GitHub Action, and the stubs.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { faultline } from "./lib/command.mjs";
import { execute, payments, project, repository, tarball } from "./lib/package.mjs";
import { dist } from "./lib/server.mjs";

const inRepository = (path) => readFile(join(repository, path), "utf8");
const broken = payments.replace(" fails=charged-once", "");
const own = await project("command", {
  "docs/payments.md": payments,
  "docs/设计 2.md": Buffer.from(`\uFEFF${broken.replaceAll("\n", "\r\n")}`, "utf16le"),
  "docs/orders.sql": await inRepository("tests/programs/documents/orders.sql"),
  "typo.py": "class A(Node):\n    x = missing\n",
  "answers/starter.py": (await faultline("exercises", "charge-once")).output,
  "history.edn": await inRepository("tests/histories/lost-write.edn"),
  "schedules.jsonl": await inRepository("tests/vectors/isolation/named.jsonl"),
});
const native = (words, input) => execute(process.env.FAULTLINE_COMMAND ?? join(repository, "target/release/faultline"), words, { cwd: own.folder, input });

/** What depends on the machine. */
const MEASURED = /"(seconds|\w+_per_second|\w*memory_bytes)":[^,}]+|^(time|memory) .*\n| time="[^"]*"/gm;
const comparable = ({ code, output, complaint }) => ({ code, output: output.replace(MEASURED, ""), complaint });

const commands = [
  ["--version"], ["--help"], ["help", "explore"], ["completions", "bash"], ["list", "锁过期"], ["list", "--json"], ["describe", "raft"], ["next", "1/2pc?t=1ms"],
  ["run", "2pc-coordinator-dies"], ["run", "1/raft?seed=7&crash=s1@1s&until=10s", "--json"], ["run", "database-gap-locks-deadlock"],
  ["compare", "2pc-coordinator-dies", "3pc"], ["sample", "redis-lock-pause", "--seeds", "20", "--json"],
  ["explore", "redis-lock-pause?faults=none"], ["explore", "3pc", "--faults", "crash:c=1", "--json"], ["explore", "docs", "--json"],
  ["check", "3pc", "--faults", "crash=1", "--threads", "1"], ["model", "two-phase", "--set", "rms=4", "--threads", "1", "--json"],
  ["sweep", "1/own", "--vary", "latency=1ms,2ms"], ["mutate", "1/own"], ["linearizable", "history.edn"], ["schedule", "schedules.jsonl"],
  ["shop"], ["exercises", "--lang", "zh"], ["grade", "charge-once", "answers"], ["pick", "--help"], ["link", "docs/payments.md"], ["source", "1/own"],
  ["explore", "docs/orders.sql?isolation=serializable"], ["sweep", "1/sql?example=lost-update", "--vary", "engine"], ["export", "docs/orders.sql", "--as", "svg"],
  ["export", "raft", "--as", "svg"], ["explore", "typo.py"], ["explore", "absent.md"], ["linearizable", "docs"], ["run", "1/2pc?crash=c@12"], ["explode"],
];

test("its commands print what the native ones print, and exit alike", async () => {
  const codes = [];
  for (const words of commands) {
    const expected = await native(words);
    assert.deepEqual(comparable(await own.faultline(words)), comparable(expected), words.join(" "));
    codes.push(expected.code);
  }
  assert.equal(codes.indexOf(2), commands.length - 5, "only the last five are meant to be invalid");
  assert.ok(codes.includes(1));
  const history = await inRepository("tests/histories/lost-write.edn");
  assert.deepEqual(comparable(await own.faultline(["linearizable", "-"], history)), comparable(await native(["linearizable", "-"], history)));
});

test("it has no install script or dependency, names what it leaves out, and ends quietly when its reader does", async () => {
  const { version, scripts, dependencies } = JSON.parse(await readFile(join(own.folder, "node_modules/faultline/package.json"), "utf8"));
  assert.deepEqual([`faultline ${version}\n`, scripts, dependencies], [(await native(["--version"])).output, undefined, undefined]);
  for (const words of [["export", "2pc", "--as", "png"], ["pages", "docs"]]) {
    const { code, complaint } = await own.faultline(words);
    assert.ok(code === 2 && complaint.includes("native command line"), complaint);
  }
  const piped = await execute("bash", ["-o", "pipefail", "-c", "node_modules/.bin/faultline list --json | head -c 1"], { cwd: own.folder });
  assert.deepEqual(piped, { code: 0, output: "[", complaint: "" });
});

test("the action annotates the failing line, and writes a summary and a JUnit report", async () => {
  const [summary, junit] = ["summary.md", "junit.xml"].map((name) => join(own.folder, name));
  const inputs = { PACKAGE: tarball, PATHS: "docs/payments.md\n docs/设计 2.md\n", BASE: "https://example.org/lab", REQUIRE_COMPLETE: "true", JUNIT: junit };
  const env = { ...inputs, RUNNER_TEMP: join(own.folder, "runner"), GITHUB_STEP_SUMMARY: summary, npm_config_offline: "true", npm_config_cache: join(own.folder, ".npm") };
  const { code, output, complaint } = await execute("bash", [join(repository, "action/explore.sh")], { cwd: own.folder, env });
  assert.equal(code, 1, complaint);
  assert.deepEqual(output.match(/^::.*?::/gm), ["::error file=docs/设计 2.md,line=35,title=Faultline::"]);
  assert.match(await readFile(summary, "utf8"), /4 designs: 1 violated, 1 failing as expected, 2 without[^]*\[Counterexample\]\(<https:\/\/example.org\/lab\/#1\/own\?/);
  assert.match(await readFile(junit, "utf8"), /<testsuite name="faultline" tests="4" failures="1" errors="0">/);
  const action = await inRepository("action/action.yml");
  for (const name of Object.keys(inputs)) assert.match(action, new RegExp(` ${name}: .*inputs\\.${name.toLowerCase().replace("_", "-")} `));
});

test("with the documented configuration, Pyright knows every name of the examples, and their signatures", async () => {
  const [, configuration] = /```json\n(\{\s+"stubPath"[^]*?)```/.exec(await inRepository("docs/guide/npm.md"));
  await own.write("pyrightconfig.json", configuration);
  const examples = await readdir(join(repository, "crates/program/src/examples"));
  for (const name of examples) await own.write(`designs/${name}`, `from faultline import *\n${await inRepository(`crates/program/src/examples/${name}`)}`);
  await own.write("designs/probe.py", "from faultline import *\nwith Database().transaction() as tx:\n    reveal_type(tx.scan)\nslep(1)\n");
  const report = async (...words) => JSON.parse((await own.tool("pyright", "--outputjson", ...words)).output);
  const { generalDiagnostics: found, summary } = await report("designs");
  assert.equal(summary.filesAnalyzed, examples.length + 1);
  assert.deepEqual(found.map(({ message }) => message.replace(/, for_update.*/, "")), ['Type of "tx.scan" is "(table: Any, where: Any = ...', '"slep" is not defined']);

  await own.write("strict/faultline.pyi", await readFile(join(own.folder, "node_modules/faultline/stubs/faultline.pyi")));
  await own.write("strict/pyrightconfig.json", '{ "typeCheckingMode": "standard", "pythonVersion": "3.11" }');
  assert.deepEqual((await report("--project", "strict")).generalDiagnostics, []);
});

test("the package and the site have the same plain-text reference, with every entry of the editor's", async () => {
  const text = await readFile(join(own.folder, "node_modules/faultline/llms.txt"), "utf8");
  assert.equal(text, await readFile(join(dist, "llms.txt"), "utf8"));
  const entries = JSON.parse(await inRepository("static/editor/reference.json")).flatMap((section) => section.entries);
  assert.deepEqual(entries.filter(({ code }) => !text.includes(code)), []);
  assert.doesNotMatch(text, /\]\(\w[\w-]*\.md|<!--/);
});
