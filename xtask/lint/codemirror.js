// The entry module of static/vendor/codemirror.js: the parts of CodeMirror that static/editor.js and static/editor use.
//
// @codemirror/view 6.44.3 drops a line break outside the viewport when input adds several lines to the DOM. Run
// tests/browser/editor-input.test.mjs before upgrading it.

export { acceptCompletion, autocompletion } from "@codemirror/autocomplete";
export {
  defaultKeymap,
  history,
  historyKeymap,
  indentLess,
  indentMore,
  indentWithTab,
  isolateHistory,
  temporarilySetTabFocusMode,
  undo,
} from "@codemirror/commands";
export { pythonLanguage } from "@codemirror/lang-python";
export { bracketMatching, indentOnInput, indentUnit, syntaxHighlighting, syntaxTree } from "@codemirror/language";
export { Compartment, RangeSet, StateEffect, StateField } from "@codemirror/state";
export {
  Decoration,
  EditorView,
  GutterMarker,
  WidgetType,
  gutterLineClass,
  highlightSpecialChars,
  hoverTooltip,
  keymap,
  lineNumbers,
  showTooltip,
} from "@codemirror/view";
export { tagHighlighter, tags } from "@lezer/highlight";
