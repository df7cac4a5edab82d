// What a visitor does on the page, in the words of the tests.

import assert from "node:assert/strict";
import { open, started } from "./browser.mjs";
import { loadInputHandlers } from "./chunks.mjs";

/** Opens a link (what stands after the `#`) in an empty profile, still, so that nothing plays by itself. */
/** Opens every group of the front page's topics, which a phone lists closed. */
export async function openGroups(page) {
  const closed = page.locator(".app:not(.first-frame) .contents .open-family[aria-expanded=false]");
  await page.locator(".app:not(.first-frame) .family").first().waitFor();
  await closed.evaluateAll((buttons) => buttons.forEach((button) => button.click()));
  await closed.first().waitFor({ state: "detached" });
}

export async function laboratory(browser, site, link = "", options = {}) {
  const visit = await open(browser, `${site.url}#${link}`, { reducedMotion: "reduce", warm: site.cache && site.url, ...options });
  await started(visit.page);
  await loadInputHandlers(visit.page);
  return visit;
}

/** Goes to another link without leaving the page. */
export async function follow(page, link) {
  await page.evaluate((to) => (location.hash = to), link);
}

/** The question of the scenario on the screen. */
export const question = (page) => page.locator("h1.question");

/** The sentence at the pen. */
export const narration = (page) => page.locator(".narration").innerText();

/** What stands after the `#`, once the page has written it. */
export async function address(page, pattern) {
  await page.waitForFunction((source) => new RegExp(source).test(decodeURIComponent(location.hash)), pattern.source);
  return decodeURIComponent(await page.evaluate(() => location.hash));
}

/** Gives the flow the focus and presses keys there: "End", "Shift+ArrowRight". */
export async function press(page, ...keys) {
  await page.locator("#flow").focus();
  for (const key of keys) await page.keyboard.press(key);
}

/** The names of the verbs in the open popover. */
export const verbs = (page) => page.locator("[role=menuitem]").allInnerTexts();

/** Opens the popover on what is selected and applies the first verb whose name matches. It opens "More faults" if none does. */
export async function apply(page, name) {
  await page.locator("#flow").focus();
  await page.keyboard.press("Enter");
  await page.locator(".popover").waitFor();
  const item = page.locator("[role=menuitem]", { hasText: name }).first();
  if ((await item.count()) === 0) await page.locator("[role=menuitem]").last().click();
  assert.ok((await item.count()) > 0, `no verb ${name} among ${await verbs(page)}`);
  await item.click();
  await page.locator(".popover").waitFor({ state: "detached" });
}

/** Opens the list of all actions, unless it is open. */
export async function actions(page) {
  if ((await page.locator("#break-it").getAttribute("aria-expanded")) === "true") return;
  await page.locator("#break-it").click();
  await page.locator("#drawer:focus .choices").waitFor();
}

/** The faults that the list of all actions offers at the playhead. */
export const offered = (page) => page.locator(".to-break button.row:not(.muted)");

/** The number of the step at the pen, as readers of the screen are told it: the hand takes it along at once. */
export const step = (page) =>
  page.locator("#scrubber").evaluate((scrubber) => Number(/step ([\d,]+)/.exec(scrubber.ariaValueText)[1].replaceAll(",", "")));

/** The buttons that open sections: Settings, and the folded lines under the run. */
const lines = { faults: "settings", parameters: "settings", events: "all-events", charts: "all-events", modelled: "checked" };

/** Opens a section, if it is closed. */
export async function section(page, key) {
  if (!lines[key]) {
    if (!(await page.locator(`#section.asked:has(.${key})`).isVisible())) {
      await actions(page);
      await page.locator(`#open-${key}`).click();
    }
    return;
  }
  const button = page.locator(`#line-${lines[key]}`);
  if ((await button.getAttribute("aria-expanded")) !== "true") await button.click();
  const way = page.locator(`.ways-to-see #open-${key}`);
  if ((await way.count()) > 0 && (await way.getAttribute("aria-pressed")) !== "true") await way.click();
}

/** The lines of the panel that hold more than one form, by the forms that are not their first. */
const lineOf = { frame: "embed", animation: "gif", png: "picture", json: "shiviz" };

/** Opens the panel in which the run is handed to others, unless it is open. */
export async function panel(page) {
  if ((await page.locator("dialog.sharing").count()) === 0) await page.locator("#share").click();
  await page.locator("dialog.sharing .sent[aria-busy=false]").waitFor();
}

/** Unfolds the panel's other forms. */
export async function unfold(page) {
  await panel(page);
  const others = page.locator("dialog.sharing details.others");
  if (!(await others.evaluate((details) => details.open))) await others.locator("> summary").click();
}

/** Opens the panel at the line of a form, with its choices, and waits until that form is made. */
export async function share(page, form) {
  await unfold(page);
  const line = page.locator(`#open-${lineOf[form] ?? form}`);
  if ((await line.getAttribute("aria-expanded")) !== "true") await line.click();
  const kind = page.locator(`dialog.sharing input[value=${form}]`);
  if ((await kind.count()) > 0) await kind.check();
  await page.locator("#copy-form:enabled, #save-form").first().waitFor();
  await page.locator("dialog.sharing .preview[aria-busy=false]").waitFor();
}

/** What is said of the form that is open in the panel. */
export const said = (page, hasText) => page.locator("dialog.sharing .form .acts [role=status]", { hasText });

/** Presses Copy at the open form, and gives what was copied. */
export async function copied(page) {
  await page.locator("#copy-form:enabled").click();
  await said(page, /Copied|已复制/).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Copies the link in the open panel, and gives it. */
export async function copiedLink(page) {
  await page.locator("#copy").click();
  await page.locator("dialog.sharing > [role=status]", { hasText: /Copied|已复制/ }).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}
