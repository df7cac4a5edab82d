// How the GitHub Action gets the package. package.test.mjs checks its reports.

import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { after, test } from "node:test";
import { execute, payments, repository, tarball } from "./lib/package.mjs";

const folder = await mkdtemp(join(tmpdir(), "faultline action "));
const summary = join(folder, "summary.md");
const certificate = join(folder, "cert.pem");
await writeFile(join(folder, "payments.md"), payments);
// The action must not depend on what a version of npm agrees to install.
await writeFile(join(folder, "npm"), "#!/bin/sh\nexit 1\n", { mode: 0o755 });

const SELF_SIGN = "req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=test -addext subjectAltName=IP:127.0.0.1";
await execute("openssl", SELF_SIGN.split(" "), { cwd: folder });
const identity = { key: await readFile(join(folder, "key.pem")), cert: await readFile(certificate) };
const server = createServer(identity, async ({ url }, response) => {
  // GitHub redirects the download of a release's file.
  if (url === "/faultline.tgz") response.writeHead(302, { location: "/asset" }).end();
  else if (url === "/asset") response.end(await readFile(tarball));
  else response.writeHead(url === "/login" ? 200 : 404).end("<!DOCTYPE html>");
});
await once(server.listen(0, "127.0.0.1").unref(), "listening");
const origin = `https://127.0.0.1:${server.address().port}`;

after(async () => {
  server.close();
  await rm(folder, { recursive: true });
});

/** @param {string} source the input `package` */
function action(source) {
  const inputs = { PACKAGE: source, PATHS: "payments.md", BASE: "", REQUIRE_COMPLETE: "true", JUNIT: "" };
  const runner = { RUNNER_TEMP: folder, GITHUB_STEP_SUMMARY: summary, PATH: folder + delimiter + process.env.PATH };
  const env = { ...inputs, ...runner, CURL_CA_BUNDLE: certificate, no_proxy: "127.0.0.1" };
  return execute("bash", [join(repository, "action/explore.sh")], { cwd: folder, env });
}

test("the action downloads the package from a URL, without npm", async () => {
  const { code, complaint } = await action(`${origin}/faultline.tgz`);
  assert.equal(code, 0, complaint);
  assert.match(await readFile(summary, "utf8"), /2 designs/);
});

test("a wrong package fails the step with an annotation", async () => {
  for (const [source, reason] of [
    [`${origin}/absent.tgz`, "could not be downloaded"],
    [`${origin}/login`, "is not Faultline's npm tarball"],
    ["payments.md", "is not Faultline's npm tarball"],
    ["faultline", "must be the path or the https URL"],
  ]) {
    const { code, output } = await action(source);
    assert.equal(code, 2, source);
    assert.ok(output.startsWith(`::error title=Faultline::The input package ${reason}`), output);
  }
});
