// Projects that have installed the packed npm package.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { delimiter, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { TIMEOUT_MS } from "./wait.mjs";

export const repository = fileURLToPath(new URL("../../../", import.meta.url));
export const tarball = resolve(repository, process.env.CARGO_TARGET_DIR ?? "target", "faultline.tgz");
/** Projects are inside this folder, so that they find the generators that it has installed. */
const generators = fileURLToPath(new URL("../generators/", import.meta.url));
/** The programs that the release tier installs for the generators: a newer Node.js, Hugo and MkDocs. */
const programs = join(repository, ".tools/generators/bin");
/** No telemetry, update checks or colours. */
const QUIET = { ASTRO_TELEMETRY_DISABLED: "1", ASTRO_DISABLE_UPDATE_CHECK: "true", NO_UPDATE_NOTIFIER: "1", npm_config_update_notifier: "false", NO_COLOR: "1" };

export const payments = await readFile(join(repository, "tests/programs/documents/payments.md"), "utf8");

/** Markup and template syntax, which must stay text. */
export const TITLE = "<img src=x onerror=alert(1)> {{ 6 * 7 }} & 'twice'?";
/** Two blocks and a link that become embeds, and two links that do not. */
export const post = `${payments.replace("Does a retry charge the order twice?", TITLE)}
<https://example.org/faultline/#1/2pc?seed=7&crash=c@12ms>

A link [in a sentence](https://example.org/faultline/#1/2pc) stays, as does one to something else:

[other](https://example.org/#1/nothing-of-ours)
`;
/** The post's first program, which charges twice unless `send-key` is on. */
export const program = post.split(/^```.*\n/m)[1];
export const block = (/** @type {string} */ info) => `\`\`\`${info}\n${program}\`\`\`\n`;

/**
 * Runs a program, and gives its exit code and what it has printed.
 * @param {string} program
 * @param {string[]} words
 * @param {{ cwd: string, input?: string, env?: object }} options
 * @returns {Promise<{ code: number, output: string, complaint: string }>}
 */
export function execute(program, words, { cwd, input = "", env }) {
  return new Promise((resolve, reject) => {
    const options = { cwd, env: { ...process.env, ...QUIET, ...env }, maxBuffer: 1 << 28 };
    const child = execFile(program, words, options, (error, output, complaint) => {
      if (error && typeof error.code !== "number") reject(error);
      else resolve({ code: error?.code ?? 0, output, complaint });
    });
    // A command that fails early does not read its input.
    child.stdin.on("error", () => {}).end(input);
  });
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/**
 * Starts a generator's own server, and resolves once it has the page `/blog/`.
 * @param {string[]} command `PORT` stands for a free port.
 * @param {{ cwd: string, env: object }} options
 */
async function preview(command, { cwd, env }) {
  const port = await freePort();
  const [program, ...words] = command.map((word) => word.replace("PORT", port));
  const child = spawn(program, words, { cwd, env: { ...process.env, ...QUIET, ...env } });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => (output += data));
  const exited = once(child, "exit");
  const close = () => child.kill() && exited;

  const url = `http://127.0.0.1:${port}/blog/`;
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await fetch(url, { headers: { Accept: "text/html" } }).then(({ ok }) => ok, () => false))) {
    if (child.exitCode === null && Date.now() < deadline) continue;
    await close();
    assert.fail(`${command.join(" ")} serves nothing: ${output}`);
  }
  return { url, close };
}

/**
 * A new folder with these files, into which npm has installed the tarball without a network.
 * @param {string} name
 * @param {Record<string, string | Buffer>} files
 */
export async function project(name, files) {
  assert.ok(existsSync(tarball), "There is no npm package. Run `cargo xtask package` first.");
  const folder = join(generators, "projects", name);
  await rm(folder, { recursive: true, force: true });
  const write = async (/** @type {string} */ path, /** @type {string | Buffer} */ content) => {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  };
  for (const [path, content] of Object.entries({ "package.json": '{ "private": true, "type": "module" }', ...files })) await write(path, content);
  const installed = await execute("npm", ["install", "--offline", "--no-audit", "--no-fund", "--cache", ".npm", tarball], { cwd: folder });
  assert.equal(installed.code, 0, installed.complaint);

  const PATH = [join(generators, "node_modules/.bin"), programs, process.env.PATH].join(delimiter);
  return {
    folder,
    write,
    faultline: (/** @type {string[]} */ words, input = "") => execute(join(folder, "node_modules/.bin/faultline"), words, { cwd: folder, input }),
    tool: (/** @type {string} */ name, /** @type {string[]} */ ...words) => execute(name, words, { cwd: folder, env: { PATH } }),
    preview: (/** @type {string[]} */ command) => preview(command, { cwd: folder, env: { PATH } }),
  };
}
