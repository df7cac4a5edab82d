// Which versions of an answer are kept. The rule is that of the app's drafts, in crates/state/src/drafts/document.rs.

const DELETED_MAX = 40;

/**
 * The size of an edit in characters, from its first difference to its last, without white space.
 * @param {string} before
 * @param {string} after
 */
function changeBetween(before, after) {
  const old = [...before.replace(/\s/g, "")];
  const now = [...after.replace(/\s/g, "")];
  const shorter = Math.min(old.length, now.length);
  let start = 0;
  while (start < shorter && old[start] === now[start]) start++;
  let unchanged = start;
  while (unchanged < shorter && old.at(start - unchanged - 1) === now.at(start - unchanged - 1)) unchanged++;
  return { removed: old.length - unchanged, inserted: now.length - unchanged, unchanged };
}

/**
 * Follows the edits of a text. The result takes each edit, and returns the version to keep, if there is one.
 * @param {string} text
 */
export function followEdits(text) {
  /** The text before the latest deletions in a row, unless it has been kept. @type {string | undefined} */
  let undeleted = text;
  let deleted = 0;

  return (/** @type {string} */ edited, /** @type {string} */ inputType) => {
    const { removed, inserted, unchanged } = changeBetween(text, edited);
    deleted += removed;

    let kept;
    if (inputType === "insertFromPaste" || inputType === "deleteByCut" || removed > Math.max(unchanged, 1)) kept = text;
    else if (deleted > DELETED_MAX) kept = undeleted;
    if (kept !== undefined) undeleted = undefined;

    if (inserted > 0) {
      undeleted = edited;
      deleted = 0;
    }
    text = edited;
    return kept;
  };
}
