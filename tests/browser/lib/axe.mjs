// axe, without the work whose results no test reads.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { AxeBuilder } from "@axe-core/playwright";
import { idle } from "./wait.mjs";

/** @typedef {import("playwright-core").Page} Page */

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/**
 * Describes only violations. Legacy mode runs in the page itself, where the default loads axe again in a second page.
 * @param {Page} page
 */
export const axe = (page) => new AxeBuilder({ page, axeSource }).setLegacyMode().options({ resultTypes: ["violations"] });

/**
 * Switches a light page to the dark theme, and returns axe with the rules that depend on colours.
 * @param {Page} page
 */
export async function axeInDark(page) {
  const textColour = () => page.evaluate(() => getComputedStyle(document.body).color);
  const light = await textColour();
  await page.emulateMedia({ colorScheme: "dark" });
  await idle(page);
  assert.notEqual(await textColour(), light, "the theme did not change");
  return axe(page).withRules(["color-contrast", "link-in-text-block"]);
}
