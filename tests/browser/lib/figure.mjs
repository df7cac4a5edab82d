// What an author does in the figure editor.

/** Opens the editor. */
export async function editor(page) {
  await page.locator("#edit-figure").click();
  await page.locator("#figure-title").waitFor();
  await page.waitForFunction(() => getComputedStyle(document.querySelector(".figure-field")).display === "grid");
}

/** Replaces a field's text, and confirms it. */
export async function write(page, field, text) {
  await page.locator(field).fill(text);
  await page.locator(field).press("Enter");
}

export async function rename(page, column, name) {
  await page.locator(".figure-column").nth(column).click();
  await write(page, "#figure-text", name);
  await page.locator(".figure-column").nth(column).and(page.getByLabel(name)).waitFor();
}

/** The rows of the editor's figure whose sentence has this text. */
export const rowsWith = (page, text) => page.locator(".figure-row").and(page.getByLabel(text));

/** Opens the form of a row. */
export async function row(page, button) {
  await button.click();
  await button.and(page.locator("[aria-expanded=true]")).waitFor();
}

/** Presses a button that copies, and gives the text. */
export async function copy(page, button) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await page.locator(button).click();
  await page.locator(".figure-outputs [role=status]", { hasText: "Copied" }).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}
