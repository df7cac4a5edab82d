// The reader's progress in this browser (docs/guide/course.md#progress). A frame stores nothing.

import * as chapters from "../chapter/memory.js";
import { withStorage } from "../chapter/page.js";
import { requestPersistence } from "../editor/persistence.js";

/**
 * @typedef {object} Records
 * @property {{ answer?: string, earlier: string[], models?: number[], passed: boolean, hints: number, title?: string, link?: string }} exercises
 *   `earlier` has the answers that a reset, a link, an import, another tab or an edit (versions.js) has replaced.
 *   `models` has the version of the language that each of them, and then `answer`, was written for; 1 if it is missing.
 *   Only an exercise from a link has the last two, and its ID is a hash of its file.
 * @property {{ faults?: number }} puzzles The fewest with which the reader has solved it.
 * @property {{ known?: boolean, at?: number }} cards The latest result, and its time in milliseconds.
 */
/** @typedef {keyof Records} Kind */

export const VERSION = 1;
/** Each record has a key of its own, so that two tabs do not overwrite each other. */
const PREFIX = `faultline.course.${VERSION}.`;
/** @type {Kind[]} */
export const KINDS = ["exercises", "puzzles", "cards"];

/** @param {unknown} value */
const text = (value) => (typeof value === "string" ? value : undefined);
/** @param {any} value */
const count = (value) => (Number.isSafeInteger(value) && value >= 0 ? Number(value) : undefined);

/** The valid part of whatever was stored or imported. @type {{ [K in Kind]: (value: any) => Records[K] }} */
const VALID = {
  exercises: (value) => ({
    answer: text(value?.answer),
    earlier: Array.isArray(value?.earlier) ? value.earlier.filter(text) : [],
    models: Array.isArray(value?.models) ? value.models.map((/** @type {unknown} */ model) => count(model) ?? 1) : undefined,
    passed: value?.passed === true,
    hints: count(value?.hints) ?? 0,
    title: text(value?.title),
    link: text(value?.link),
  }),
  puzzles: (value) => ({ faults: count(value?.faults) }),
  cards: (value) => ({ known: typeof value?.known === "boolean" ? value.known : undefined, at: count(value?.at) }),
};

/**
 * A result without a time is older than any with one. If neither has one, the backup's is the older.
 * @param {{ at?: number }} imported
 * @param {{ at?: number }} own
 */
const isLater = (imported, own) => (imported.at ?? 0) > (own.at ?? 0);

/** Neither record loses anything. @type {{ [K in Kind]: (own: Records[K], imported: Records[K]) => Records[K] }} */
const MERGED = {
  exercises: (own, imported) => ({
    ...withModels(replacing({ ...own, earlier: [...own.earlier, ...imported.earlier] }, imported.answer ?? own.answer), (answer) =>
      Math.max(modelOf(own, answer) ?? 1, modelOf(imported, answer) ?? 1),
    ),
    passed: own.passed || imported.passed,
    hints: Math.max(own.hints, imported.hints),
    title: own.title ?? imported.title,
    link: own.link ?? imported.link,
  }),
  puzzles: (own, imported) => ({ faults: Math.min(own.faults ?? Infinity, imported.faults ?? Infinity) }),
  cards: (own, imported) => (own.known === undefined || (imported.known !== undefined && isLater(imported, own)) ? imported : own),
};

/** What could not be stored still holds until the page is left. @type {Map<string, string>} */
const unsaved = new Map();

/**
 * @template {Kind} K
 * @param {K} kind
 * @param {string} id
 * @returns {Records[K]}
 */
export function recall(kind, id) {
  const key = `${PREFIX}${kind}.${id}`;
  const stored = unsaved.get(key);
  return VALID[kind](stored ? JSON.parse(stored) : withStorage((storage) => JSON.parse(storage.getItem(key) ?? "null")));
}

/**
 * Changes some fields of a record. Returns whether the browser has stored it.
 * @template {Kind} K
 * @param {K} kind
 * @param {string} id
 * @param {Partial<Records[K]>} changes
 */
export function remember(kind, id, changes) {
  const [key, record] = [`${PREFIX}${kind}.${id}`, JSON.stringify({ ...recall(kind, id), ...changes })];
  const isStored = withStorage((storage) => (storage.setItem(key, record), true)) ?? false;
  if (isStored) unsaved.delete(key);
  else unsaved.set(key, record);
  requestPersistence();
  return isStored;
}

/**
 * Merges a record from a backup into the reader's own. Returns whether the browser has stored it.
 * @template {Kind} K
 * @param {K} kind
 * @param {string} id
 * @param {unknown} value
 */
export const mergeRecord = (kind, id, value) => remember(kind, id, MERGED[kind](recall(kind, id), VALID[kind](value)));

/**
 * The rest of each storage key that has this prefix.
 * @param {string} prefix
 */
export function storedIds(prefix) {
  const keys = new Set([...(withStorage(Object.keys) ?? []), ...unsaved.keys()]);
  return [...keys].filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)).sort();
}

/**
 * The IDs that have a record.
 * @param {Kind} kind
 */
export const ids = (kind) => storedIds(`${PREFIX}${kind}.`);

/**
 * The record with another answer. The one that it had becomes the last of the earlier ones.
 * @param {Records["exercises"]} record
 * @param {string | undefined} answer
 */
export function replacing(record, answer) {
  const earlier = [...record.earlier.filter((it) => it !== record.answer), ...(record.answer ? [record.answer] : [])];
  return { ...record, answer, earlier: [...new Set(earlier)].filter((it) => it !== answer) };
}

/** @param {Records["exercises"]} record */
const answersOf = ({ earlier, answer }) => (answer === undefined ? earlier : [...earlier, answer]);

/**
 * The version of the language that an answer was written for, if the record has that answer.
 * @param {Records["exercises"]} record
 * @param {string} answer
 */
export function modelOf(record, answer) {
  const index = answersOf(record).lastIndexOf(answer);
  return index < 0 ? undefined : (record.models?.[index] ?? 1);
}

/**
 * The record with the version of each of its answers.
 * @param {Records["exercises"]} record
 * @param {(answer: string) => number} model
 */
export function withModels(record, model) {
  const models = answersOf(record).map(model);
  return { ...record, models: models.some((it) => it > 1) ? models : undefined };
}

/**
 * The option that the reader has guessed in a chapter, or -1.
 * @param {string} chapter
 */
export const guessIn = (chapter) => Number(chapters.recall("option", chapter) ?? -1);

/**
 * The guess in a chapter, with its time if that is known.
 * @param {string} chapter
 */
export const guessRecord = (chapter) => ({ option: guessIn(chapter), at: Number(chapters.recall("guessed", chapter)) || undefined });

/**
 * Merges a guess from a backup into the reader's own. Returns whether the browser has the later one.
 * @param {string} chapter
 * @param {any} value
 */
export function mergeGuess(chapter, value) {
  const option = count(value?.option);
  const at = count(value?.at);
  if (option === undefined) return false;
  if (guessIn(chapter) >= 0 && !isLater({ at }, guessRecord(chapter))) return true;

  chapters.rememberGuess(option, chapter, at ?? 0);
  return guessIn(chapter) === option;
}
