// What a visitor does on the SQL page.

import { readFile } from "node:fs/promises";

/** @typedef {import("playwright-core").Page} Page */

/**
 * The sentence or the errors, once the check has ended.
 * @param {Pick<Page, "locator">} page
 */
export const answer = (page) => page.locator("#sql-answer[aria-busy=false]:not(.is-stale) :is(#sql-sentence, .sql-errors)").innerText();

/**
 * Replaces the editor's text.
 * @param {Page} page
 * @param {string} text
 */
export async function paste(page, text) {
  await page.locator(".cm-content").focus();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
  await page.locator("#sql-answer.is-stale").waitFor();
}

/**
 * Each level's name and verdict.
 * @param {Page} page
 */
export const levels = (page) => page.locator("#sql-levels button").evaluateAll((buttons) => buttons.map(({ ariaLabel }) => ariaLabel));

/**
 * Two sessions of five statements, which update the same rows.
 * @param {number[]} order The rows in the second session's order.
 */
export function updates(order) {
  /** @param {number[]} ids */
  const transaction = (ids) => ["BEGIN;", ...ids.map((id) => `UPDATE stock SET units = units - 1 WHERE id = ${id};`), "COMMIT;"];
  const setup = ["CREATE TABLE stock (id INT PRIMARY KEY, units INT);", "INSERT INTO stock VALUES (1, 9), (2, 9), (3, 9);"];
  return [...setup, "-- session Web", ...transaction([1, 2, 3]), "-- session Batch", ...transaction(order)].join("\n");
}

/**
 * Pastes a text and checks it.
 * @param {Page} page
 * @param {string} source
 */
export async function check(page, source) {
  await paste(page, source);
  await page.locator("#check-sql").click();
  return answer(page);
}

/** @param {Page} page */
export const text = (page) => page.locator("#program-text").inputValue();

/** @type {(page: Page, name: string | RegExp) => Promise<void>} */
export const press = (page, name) => page.getByRole("button", { name }).click();

/**
 * A log that a real server wrote, or its schema.
 * @param {string} name
 */
export const recorded = (name) => readFile(new URL(`../../sql/logs/${name}`, import.meta.url), "utf8");
