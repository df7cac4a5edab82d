// Chromium, and pages whose every complaint is heard.

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import assert from "node:assert/strict";
import { chromium } from "playwright-core";
import { isBenchmark } from "./benchmark.mjs";
import { instantRenders } from "./clock.mjs";
import { isFirefox, launchFirefox } from "./firefox.mjs";
import { freshProfile, reusedProfile } from "./profiles.mjs";
import { TIMEOUT_MS, trackWork } from "./wait.mjs";

/** The browser that `cargo xtask test` found, or the first on the PATH. */
function program() {
  if (process.env.FAULTLINE_CHROMIUM) return process.env.FAULTLINE_CHROMIUM;
  const names = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];
  const folders = (process.env.PATH ?? "").split(delimiter);
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).find((path) => existsSync(path));
  if (!found) throw new Error("There is no Chromium. Install it, or set FAULTLINE_CHROMIUM to its program.");
  return found;
}

/** Starts Chromium or Firefox; one per test file is enough. Close it in `after`. */
export function launch({ args = [], reducedMotion } = {}) {
  if (isFirefox) return launchFirefox(reducedMotion);
  return chromium.launch({
    executablePath: program(),
    args: [
      "--headless=new",
      "--no-sandbox",
      "--disable-gpu",
      "--disable-software-rasterizer",
      // A new page joins the renderer that its profile already has (profiles.mjs).
      "--process-per-site",
      "--disable-dev-shm-usage",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      // A page of a test is closed before it would repay the optimising compiler, except in its hottest functions.
      ...(isBenchmark ? [] : ["--js-flags=--wasm-tiering-budget=200000000"]),
      // Nothing outside this machine has a name here, so that a stray request fails instead of leaving.
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
      ...args,
    ],
  });
}

function choosePicture(picture) {
  try {
    if (self === top && !localStorage.getItem("faultline.picture")) localStorage.setItem("faultline.picture", picture);
  } catch {
    // This page has no storage.
  }
}

/**
 * Opens a page in a fresh profile and listens to it from its first request.
 *
 * Options are those of Playwright's `browser.newContext` (viewport, locale, colorScheme, reducedMotion, …), and
 * `origins`: every origin that a request may go to, beside the page's own. Without `serviceWorkers: "allow"` the page is
 * not kept for times without a network, so that tests see every request and may stand in for its answer.
 * `picture` is the one that the visitor has chosen before. Most tests are about the timeline; null is a new visitor.
 * With `warm`, the URL of a site that may be cached, the profile is one that earlier visits to that site have warmed up.
 *
 * Returns `page`, `context`, `complaints` (console errors and warnings, uncaught errors, failed and foreign requests),
 * `requests` (the address of each), `assertQuiet()`, and `close()`, which fails if there are `misses`: calls into a chunk
 * that was not loaded.
 */
export async function open(browser, url, { origins = [], clock = instantRenders, warm, picture = "timeline", ...options } = {}) {
  const usual = { viewport: { width: 1440, height: 900 }, locale: "en", serviceWorkers: "block" };
  async function create(settings) {
    const context = await browser.newContext(settings);
    context.setDefaultTimeout(TIMEOUT_MS);
    await context.addInitScript(trackWork);
    if (!isBenchmark) await context.addInitScript(clock);
    return context;
  }
  const isReused = warm && !isBenchmark && clock === instantRenders && options.serviceWorkers !== "allow";
  const { context, page, release } = await (isReused ? reusedProfile : freshProfile)(create, { ...usual, ...options }, warm);
  if (picture) await page.addInitScript(choosePicture, picture);
  const listeners = [];
  const listen = (event, listener) => listeners.push([event, listener]) && context.on(event, listener);
  const complaints = [];
  const requests = [];
  const allowed = new Set([new URL(url).origin, ...origins]);

  listen("request", (request) => {
    const address = request.url();
    requests.push(address);
    if (/^(data|blob):/.test(address)) return;
    if (!allowed.has(new URL(address).origin)) complaints.push(`A request left the origin: ${address}`);
  });
  listen("requestfailed", (request) => {
    // Leaving a page ends what it was still loading; that is nobody's mistake.
    const reason = request.failure()?.errorText;
    if (!["net::ERR_ABORTED", "NS_BINDING_ABORTED"].includes(reason)) complaints.push(`A request failed (${reason}): ${request.url()}`);
  });
  listen("response", (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()} for ${response.url()}`);
  });
  listen("console", (message) => {
    // The driver's own notice that it keeps service workers away, as it was told to.
    if (message.text() === "Service Worker registration blocked by Playwright") return;
    if (["error", "warning"].includes(message.type())) complaints.push(`${message.type()}: ${message.text()}`);
  });
  const misses = [];
  listen("weberror", (error) => {
    complaints.push(`Uncaught: ${error.error().stack ?? error.error()}`);
    if (error.error().name === "MissingPart") misses.push(`${error.error().message} at ${error.page()?.url().slice(0, 200)}`);
  });

  await page.goto(url);
  return {
    page,
    context,
    complaints,
    requests,
    misses,
    assertQuiet() {
      assert.deepEqual(complaints, [], "the page complained");
    },
    async close() {
      for (const [event, listener] of listeners) context.off(event, listener);
      await release();
      // The page recovers by starting again, which few tests would notice.
      assert.deepEqual(misses, [], "the page called a chunk too early; target/chunks/page/entries.txt names the slots");
    },
  };
}

/** Resolves once the page has drawn something beside the first frame that stood there: Rust runs. Throws at once if the page says that it cannot. */
export async function started(page) {
  const said = await page.waitForFunction(() => {
    const failure = document.getElementById("failure");
    if (failure) return { failure: failure.textContent };
    return document.body.querySelector(":scope > :not(noscript, script, .first-frame, #loading, #unavailable)") && {};
  });
  const { failure } = await said.jsonValue();
  if (failure) throw new Error(`The page did not start. It says: ${failure}`);
}

/** Waits until the run on the page plays, or rests if that is wanted; gives when that was, by the page's clock. */
export async function playing(page, wanted, timeout) {
  const when = await page.waitForFunction(
    (wanted) => /Pause|暂停/.test(["ariaLabel", "textContent"].map((name) => document.querySelector("#play")?.[name])) === wanted && performance.now(),
    wanted,
    { timeout, polling: 100 },
  );
  return when.jsonValue();
}
