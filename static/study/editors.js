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

/** Those of the latest result, and the answer's notices. */
const marked = { result: "", notices: "" };

function showMarks() {
  find("#answer-code").dataset.marks = marked.notices + marked.result;
  find("#given-code").dataset.marks = marked.result;
}

/** @param {string} marks */
export function markNotices(marks) {
  marked.notices = marks;
  showMarks();
}

/**
 * Each editor shows the marks on its own lines of the program.
 * @param {string} marks
 */
export function mark(marks) {
  marked.result = marks;
  showMarks();
}
