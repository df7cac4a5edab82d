// Finds fenced blocks in Markdown that has not been parsed.

/** Indentation and the markers of quotes and lists, the fence, and the info string. */
const OPENING = /^((?:[\s>]|[-*+]\s|\d+[.)]\s)*)(`{3,}(?!.*`)|~{3,})(.*)$/;

/**
 * @typedef {object} Fence
 * @property {number} first The index of its opening line.
 * @property {number} last The index of its closing line, or of its last one if it is not closed.
 * @property {string} prefix What precedes the opening fence on its line.
 * @property {string} margin What keeps a further line in the same quotes and list items.
 * @property {string} info
 * @property {string} code
 */

/**
 * The block that opens on this line, if one does.
 * @param {string[]} lines
 * @param {number} first
 * @returns {Fence | undefined}
 */
function fenceAt(lines, first) {
  const [, prefix, fence, info] = OPENING.exec(lines[first]) ?? [];
  if (!fence) return undefined;

  const margin = prefix.replace(/[^\s>]/g, " ");
  const continuation = new RegExp(`^${margin.replace(/\s+/g, (spaces) => `\\s{0,${spaces.length}}`)}`);
  const closing = new RegExp(`^ {0,3}${fence}+\\s*$`);

  let last = first;
  let code = "";
  while (last + 1 < lines.length && continuation.test(lines[last + 1])) {
    last += 1;
    const line = lines[last].replace(continuation, "");
    if (closing.test(line)) break;
    code += `${line}\n`;
  }
  return { first, last, prefix, margin, info, code };
}

/**
 * The blocks that are neither in another block nor in a comment.
 * @param {string[]} lines
 */
export function fences(lines) {
  const found = [];
  let isInComment = false;
  for (let index = 0; index < lines.length; index += 1) {
    if (isInComment || /^[\s>]*<!--/.test(lines[index])) {
      isInComment = !lines[index].includes("-->");
      continue;
    }

    const fence = fenceAt(lines, index);
    if (!fence) continue;
    found.push(fence);
    index = fence.last;
  }
  return found;
}
