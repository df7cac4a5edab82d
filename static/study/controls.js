// Helpers for controls, which work on any page.

import { language } from "../editor/reference.js";

/**
 * @param {string} en
 * @param {string} zh
 */
export const say = (en, zh) => ({ en, zh })[language()];

/**
 * Calls `use` with each file that the reader chooses.
 * @param {HTMLInputElement} input
 * @param {(file: File) => unknown} use
 */
export function onFile(input, use) {
  input.onchange = () => {
    const file = input.files?.[0];
    // So that the same file can be chosen again once it has changed.
    input.value = "";
    if (file) use(file);
  };
}

/**
 * Copies a field's text, and returns whether the browser could. The text is at least selected.
 * @param {HTMLTextAreaElement} field
 */
export async function copy(field) {
  field.select();
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    return false;
  }
}
