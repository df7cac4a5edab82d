// The page's side of static/editor.js.

import { find } from "./page.js";

// The text areas work until the editor has loaded, and if it never does.
import("../editor.js").catch(() => {});

/** @param {string} id */
export const textArea = (id) => find(`#${id} textarea`, HTMLTextAreaElement);

/**
 * @param {string} id
 * @param {string} text
 */
export function write(id, text) {
  const area = textArea(id);
  area.value = text;
  area.dispatchEvent(new Event("change", { bubbles: true }));
}

/**
 * Each editor shows the marks on its own lines of the program.
 * @param {string} marks
 */
export function mark(marks) {
  for (const id of ["answer-code", "given-code"]) find(`#${id}`).dataset.marks = marks;
}
