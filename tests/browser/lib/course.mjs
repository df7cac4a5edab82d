// What a learner does on the pages of the course.

import { open } from "./browser.mjs";
import { faultline } from "./command.mjs";
import { browser, site } from "./stage.mjs";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Target */

export const phone = { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true };

/**
 * Runs `act` on a page of the site in an empty profile, and asserts that the page did not complain.
 * @param {string} path
 * @param {(page: import("playwright-core").Page, complaints: string[]) => Promise<unknown>} act
 */
export async function studying(path, act, options = {}) {
  const visit = await open(browser, site.url + path, { reducedMotion: "reduce", warm: site.url, picture: null, ...options });
  try {
    await act(visit.page, visit.complaints);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

/**
 * @param {string} exercise
 * @param {"starter" | "solution" | "file" | "link"} part
 */
export const partOf = async (exercise, part) => (await faultline("exercises", exercise, "--show", part)).output;

/** @param {Target} page */
export const answer = (page) => page.locator("#answer-code textarea").inputValue();

/**
 * Replaces the answer, as pasting would.
 * @param {Target} page
 * @param {string} text
 */
export async function paste(page, text) {
  const content = page.locator("#answer-code .cm-content");
  await content.press("ControlOrMeta+a");
  await content.evaluate((element, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

/**
 * Presses Grade, and gives the text of the result.
 * @param {Target} page
 */
export async function graded(page) {
  await page.locator("#grade").click();
  await page.locator("#result .headline:is(.held, .broken, .unrefuted)").waitFor();
  return page.locator("#result").innerText();
}
