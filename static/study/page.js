// What the pages of the course and of the interview path share. crates/site writes them.

import { store } from "../chapter/memory.js";
import { isFramed } from "../chapter/page.js";
import { ask } from "../chapter/worker.js";
import { language } from "../editor/reference.js";

/** @typedef {import("../editor/reference.js").Text} Text */
/** @typedef {HTMLElement & { load(link: string): void, step(number: number): void }} Run */

/** Request::Course in crates/worker. */
const COURSE_HEADER = Uint8Array.of(4);

/** The page's language, as the worker names it. */
export const workerLanguage = language() === "zh" ? "SimplifiedChinese" : "English";

/**
 * An element that the page is known to have.
 * @template {HTMLElement} [T=HTMLElement]
 * @param {string} selector
 * @param {new () => T} [type]
 * @returns {T}
 */
export function find(selector, type) {
  const found = document.querySelector(selector);
  if (!(found instanceof (type ?? HTMLElement))) throw new Error(`The page has no ${selector}.`);
  return /** @type {T} */ (found);
}

/** @param {string} selector */
export const findAll = (selector) => [...document.querySelectorAll(selector)].filter((found) => found instanceof HTMLElement);

/**
 * Has the worker execute an order of crates/course/src/live.rs. If it cannot, the outcome is `failed` with a `headline`.
 * @param {object} order
 * @param {(report: { progress: { percent: number, sentence: Text } }) => void} [onProgress]
 * @returns {Promise<any>}
 */
export const compute = (order, onProgress) => ask(order, onProgress, COURSE_HEADER);

const otherLanguage = find(".bar [hreflang]", HTMLAnchorElement);
otherLanguage.onclick = () => {
  store("language", otherLanguage.hreflang);
  otherLanguage.hash = location.hash;
};
if (isFramed) {
  document.addEventListener("click", ({ target }) => {
    if (target instanceof Element) target.closest("a:not([href^='#'])")?.setAttribute("target", "_blank");
  });
}
