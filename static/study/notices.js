// Notices on the lines of a stored answer whose meaning has changed. The rule is that of the playground, in
// crates/scenario/src/program/notices.rs.

import { language } from "../editor/reference.js";
import { say } from "./controls.js";
import { markNotices, textArea } from "./editors.js";
import { compute, find } from "./page.js";

/** @typedef {{ line: string, message: import("../editor/reference.js").Text }} Notice */

/** The version of the language that the editor's text had when it was opened. */
let openedModel = 0;
/** `undefined` until the worker has found them. @type {Notice[] | undefined} */
let notices = [];
let openings = 0;

/** Those that the answer still has, each with its line's number. */
const remaining = () =>
  textArea("answer-code")
    .value.split("\n")
    .flatMap((text, index) => (notices ?? []).filter(({ line }) => line === text.trim()).map(({ message }) => ({ number: index + 1, message })));

export function showNotices() {
  const shown = remaining();
  const numbers = [...new Set(shown.map(({ number }) => number))];
  const lines = numbers.join(say(", ", "、"));
  markNotices(shown.map(({ number, message }) => `notice ${number} 0 0 ${message[language()]}\n`).join(""));
  find("#changed").hidden = shown.length === 0;
  find("#changed span").textContent = say(
    `The language has changed since this answer was written (${numbers.length === 1 ? "line" : "lines"} ${lines}). `,
    `写下这份答案之后，语言的语义有变化（第 ${lines} 行）。`,
  );
}

/**
 * Finds the notices of the text that the editor has just opened.
 * @param {import("./exercise.js").Exercise} exercise
 * @param {number} model The version that the text was written for.
 */
export async function openNotices(exercise, model) {
  const opening = ++openings;
  openedModel = model;
  notices = model < exercise.model ? undefined : [];
  showNotices();
  if (notices) return;

  const outcome = await compute({ notices: { source: `${textArea("answer-code").value.trimEnd()}\n\n${exercise.given[0]}`, model } });
  if (opening !== openings || outcome.failed) return;
  notices = outcome.notices;
  showNotices();
}

export function dismissNotices() {
  notices = [];
  showNotices();
}

/**
 * The version to store or share the editor's text with.
 * @param {import("./exercise.js").Exercise} exercise
 */
export const modelOfAnswer = (exercise) => (notices && remaining().length === 0 ? exercise.model : openedModel);

/** The version of the editor's earlier texts. */
export const modelAtOpening = () => openedModel;
