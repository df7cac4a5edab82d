// The backup's format (docs/guide/course.md#backup): a JSON object with `"faultline-progress": 1` and these sections, which map IDs to records.
// - `exercises`, `puzzles`, `cards`: as in progress.js.
// - `read`: empty records. The ID is `stop/<id>` for a stop that was opened, or `read/<id>` for a chapter that was read.
// - `guesses`: `option`, the index of the guess in the chapter's file, from 0, and `at`, its time in milliseconds.
// - `drafts`: the `text` of a program, SQL, a history or a talk, and `code`: the first line of its record (crates/state/src/drafts).

import { readWords, restoreRead } from "../chapter/memory.js";
import { withStorage } from "../chapter/page.js";
import { KINDS, VERSION, guessIn, guessRecord, ids, mergeGuess, mergeRecord, recall, storedIds } from "./progress.js";

/**
 * @typedef {object} Section
 * @property {() => [string, unknown][]} entries
 * @property {(id: string, value: any) => boolean} add Returns whether the browser now has the record.
 */

const FORMAT = "faultline-progress";
/** As in src/ui/playground/drafts.rs. */
const DRAFT_PREFIX = "faultline.draft.";

/** @returns {[string, { code: string, text: string }][]} */
const drafts = () =>
  storedIds(DRAFT_PREFIX).map((id) => {
    const [code, ...lines] = (withStorage((storage) => storage.getItem(DRAFT_PREFIX + id)) ?? "").split("\n");
    return [id, { code, text: lines.join("\n") }];
  });

/** A draft whose text, faults or figure have changed since the backup stays beside the restored one. @type {Section["add"]} */
function addDraft(id, draft) {
  if (!/^\d{1,15}$/.test(id) || typeof draft?.text !== "string" || typeof draft.code !== "string") return false;
  const own = new Map(drafts());
  const settings = (/** @type {string} */ code) => code.replace(/^earlier /, "");
  if ([...own.values()].some(({ code, text }) => text === draft.text && settings(code) === settings(draft.code))) return true;

  let edited = Number(id);
  while (own.has(`${edited}`)) edited += 1;
  return withStorage((storage) => (storage.setItem(DRAFT_PREFIX + edited, `${draft.code}\n${draft.text}`), true)) ?? false;
}

/**
 * @param {import("./progress.js").Kind} kind
 * @returns {Section}
 */
const records = (kind) => ({
  entries: () => ids(kind).map((id) => [id, recall(kind, id)]),
  add: (id, value) => mergeRecord(kind, id, value),
});

/** @type {Record<string, Section>} */
const SECTIONS = {
  ...Object.fromEntries(KINDS.map((kind) => [kind, records(kind)])),
  guesses: {
    entries: () => storedIds("faultline.chapter.").filter((id) => guessIn(id) >= 0).map((id) => [id, guessRecord(id)]),
    add: mergeGuess,
  },
  read: { entries: () => readWords().map((word) => [word, {}]), add: restoreRead },
  drafts: { entries: drafts, add: addDraft },
};

export function exported() {
  const sections = Object.entries(SECTIONS).map(([name, { entries }]) => [name, Object.fromEntries(entries())]);
  return JSON.stringify({ [FORMAT]: VERSION, ...Object.fromEntries(sections) });
}

/**
 * Merges a backup into what this browser has.
 * @param {string} text
 * @returns {{ version?: unknown, records: number, stored: number }} A text that is not a backup has no version.
 */
export function merge(text) {
  const result = { version: undefined, records: 0, stored: 0 };
  let parsed;
  try {
    parsed = JSON.parse(text.trim());
  } catch {
    return result;
  }
  result.version = parsed?.[FORMAT];
  if (result.version !== VERSION) return result;

  for (const [name, { add }] of Object.entries(SECTIONS)) {
    for (const [id, value] of Object.entries(typeof parsed[name] === "object" ? (parsed[name] ?? {}) : {})) {
      result.records += 1;
      result.stored += Number(add(id, value));
    }
  }
  return result;
}
