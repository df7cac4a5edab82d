// The editor's mode for SQL: highlighting of single tokens, and Ctrl+Enter to submit the form around the editor.

import * as cm from "../vendor/codemirror.js";

const KEYWORDS = `add alter and as asc auto_increment begin between by cascade case check commit conflict constraint create default delete
  desc do duplicate else end for foreign from ignore in index insert into is isolation key level like limit lock locked mode not
  nothing nowait offset on or order primary references replace returning rollback select set share skip start table then
  transaction unique update values when where`.split(/\s+/);

/** Each class of editor/style.js with its pattern. A quoted name has no colour, but hides the keywords in it. */
const TOKENS = Object.entries({
  directive: /--[ \t]*(?:session|assert)\b.*/,
  comment: /--.*|#.*|\/\*[^]*?(?:\*\/|$)/,
  string: /'(?:[^'\\\n]|\\.)*'/,
  quoted: /`[^`\n]*`|"[^"\n]*"/,
  definition: /@\w+/,
  constant: /\b(?:\d+|null|true|false)\b/,
  keyword: new RegExp(`\\b(?:${KEYWORDS.join("|")})\\b`),
});
const TOKEN = new RegExp(TOKENS.map(([, { source }]) => `(${source})`).join("|"), "gi");
const MARKS = TOKENS.map(([name]) => cm.Decoration.mark({ class: name }));
/** Every edit scans the text again. A longer one is too long to be checked anyway. */
const HIGHLIGHTED_MAX = 65_536;

const highlighting = cm.EditorView.decorations.compute(["doc"], ({ doc }) => {
  const tokens = [...doc.sliceString(0, HIGHLIGHTED_MAX).matchAll(TOKEN)];
  return cm.Decoration.set(tokens.map((token) => MARKS[token.slice(1).findIndex(Boolean)].range(token.index, token.index + token[0].length)));
});

export const SQL_HINT = { en: "Ctrl+Enter checks. Esc, then Tab, leaves the editor.", zh: "Ctrl+Enter 检查；先按 Esc 再按 Tab 可离开编辑器。" };

/** @param {HTMLFormElement | null} form */
export function sqlMode(form) {
  const run = () => {
    form?.requestSubmit();
    return true;
  };
  return [highlighting, cm.keymap.of(["Ctrl-Enter", "Meta-Enter"].map((key) => ({ key, run })))];
}
