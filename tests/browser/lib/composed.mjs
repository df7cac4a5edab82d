// Composed figures that together use all that one can have, and a reader who tries everything in them.

import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { faultline } from "./command.mjs";
import { sandboxLinks } from "./live.mjs";
import { fastForward, frames } from "./wait.mjs";

const EVERY_PART = "figure.controls=tap,scrubber,narration,seed,reset,recover";
/** More than any figure's tries have steps. */
const STEPS_MAX = 24;

const read = (path) => readFile(new URL(`../../../${path}`, import.meta.url), "utf8");

/** The example of the reference, which has a zone, its own tries and a pair. */
async function authored() {
  const [block] = /```toml faultline\nrun = "1\/redis-lock-sandbox"[^]*?```/.exec(await read("docs/reference/figures.md"));
  const file = join(await mkdtemp(join(tmpdir(), "composed-")), "post.md");
  await writeFile(file, block);
  return (await faultline("link", file)).output.trim();
}

/**
 * Each sandbox with its controls and with its tries, and a scenario of each protocol with the controls that all have.
 * @param {import("playwright-core").Page} front the front page
 */
export async function composedLinks(front) {
  const sandboxes = await sandboxLinks(front);
  const scenarios = JSON.parse((await faultline("list", "--json")).output);
  const firsts = scenarios.filter(({ protocol }, place) => protocol !== scenarios[place - 1]?.protocol);
  return [
    await authored(),
    ...sandboxes.flatMap((link) => [`${link}?figure.hide=`, `${link}?figure.controls=tries,tap`]),
    ...firsts.map(({ id }) => `1/${id}?picture=live&${EVERY_PART}`),
  ];
}

/** @param {import("playwright-core").Frame} frame */
async function choose(frame) {
  await frames(frame, 2);
  for (const selector of [".live-menu button:enabled:not([aria-current])", ".live-backdrop"]) {
    await frame.evaluate((selector) => document.querySelector(selector)?.click(), selector);
    await frames(frame, 2);
  }
}

/**
 * Presses each control of a figure, taps its picture, and follows its tries.
 * @param {import("playwright-core").Frame} frame
 */
export async function useEverything(frame) {
  await frame.locator("#composed #flow [data-node]").first().waitFor();
  await fastForward(frame);

  for (let step = 0; step < STEPS_MAX && (await frame.locator("button#proceed").count()); step++) {
    await frames(frame, 20);
    await frame.evaluate(() => document.querySelector("button#proceed")?.click());
  }
  await frame.evaluate(() => document.getElementById("leave-try")?.click());

  const controls = frame.locator("#composed :is(.live-tools button, input, #play)");
  for (let place = 0; place < (await controls.count()); place++) {
    const control = controls.nth(place);
    const key = await control.evaluate((it) => !it.disabled && (it.matches("input") ? "End" : "Enter"));
    if (key) await control.press(key);
    await choose(frame);
    await frames(frame, 10);
  }

  const { x, y, width, height } = await frame.locator("#flow [data-node]").first().boundingBox();
  await frame.page().mouse.click(x + width / 2, y + height / 2);
  await choose(frame);
  await frames(frame, 30);
}
