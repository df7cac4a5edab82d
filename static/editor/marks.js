// What the editor draws on a line: the page's marks, and the indentation of its wrapped part.

import * as cm from "../vendor/codemirror.js";
import { element } from "./reference.js";
import { INDENT_MAX } from "./style.js";

/** @typedef {cm.EditorView["state"]["doc"]} Doc */

/** The kinds of mark, in the order of their labels. */
const KINDS = ["failed", "latest", "ran", "waiting", "unreached", "error", "warning", "notice"];

/**
 * Whether the label is a message below the line, and no badge.
 * @param {string} kind
 */
const isDiagnostic = (kind) => kind === "error" || kind === "warning" || kind === "notice";

class Badge extends cm.WidgetType {
  /**
   * @param {string} kind
   * @param {string} label
   */
  constructor(kind, label) {
    super();
    this.kind = kind;
    this.label = label;
  }

  /** @param {Badge} other */
  eq(other) {
    return this.kind === other.kind && this.label === other.label;
  }

  toDOM() {
    return isDiagnostic(this.kind) ? element("div", `message line-${this.kind}`, this.label) : element("span", `badge ${this.kind}`, this.label);
  }

  ignoreEvent() {
    return false;
  }
}

class GutterTint extends cm.GutterMarker {
  /** @param {string} kind */
  constructor(kind) {
    super();
    this.elementClass = `line-${kind}`;
  }
}

/**
 * Reads `data-marks`, and drops the marks that are malformed or outside the document.
 * @param {string} text
 * @param {Doc} doc
 * @param {number} skipped How many lines of the program precede the document.
 */
export function readMarks(text, doc, skipped) {
  return text.split("\n").flatMap((row) => {
    const [, kind = "", ...fields] = /^(\w+) (\d+) (\d+) (\d+)(?: (.*))?$/s.exec(row) ?? [];
    const [inProgram, column, length] = fields.map(Number);
    const number = inProgram - skipped;
    if (!KINDS.includes(kind) || number < 1 || number > doc.lines) return [];
    const line = doc.line(number);
    // Columns count code points, and CodeMirror counts UTF-16 units. An error may point just past the line's end.
    const points = [...line.text];
    if (column > points.length + 1) return [];
    /** @param {number} count */
    const offset = (count) => line.from + points.slice(0, count).join("").length;
    const start = column === 0 ? Math.max(line.text.search(/\S/), 0) : Math.max(Math.min(column, points.length) - 1, 0);
    const to = column === 0 ? line.to : offset(start + Math.max(length, 1));
    return [{ kind, line, from: offset(start), to, label: (fields[3] ?? "").trim() }];
  });
}

/** @param {ReturnType<typeof readMarks>} marks */
export function decorate(marks) {
  const text = [];
  const gutter = [];
  for (const [order, kind] of KINDS.entries()) {
    /** @type {Map<number, { end: number, labels: Set<string> }>} */
    const lines = new Map();
    for (const { line, from, to, label } of marks.filter((mark) => mark.kind === kind)) {
      const entry = lines.get(line.from) ?? { end: line.to, labels: new Set() };
      lines.set(line.from, entry);
      if (label) entry.labels.add(label);
      if (isDiagnostic(kind) && kind !== "notice" && from < to) text.push(cm.Decoration.mark({ class: `underline ${kind}` }).range(from, to));
    }
    for (const [start, { end, labels }] of lines) {
      text.push(cm.Decoration.line({ class: `line-${kind}` }).range(start));
      gutter.push(new GutterTint(kind).range(start));
      const widget = new Badge(kind, [...labels].join(" · "));
      if (labels.size > 0) text.push(cm.Decoration.widget({ widget, side: 1 + order, block: isDiagnostic(kind) }).range(end));
    }
  }
  return { text: cm.Decoration.set(text, true), gutter: cm.RangeSet.of(gutter, true) };
}

/** @type {ReturnType<typeof cm.StateEffect.define<ReturnType<typeof decorate>>>} */
export const setMarks = cm.StateEffect.define();
export const marksField = cm.StateField.define({
  create: () => decorate([]),
  update: ({ text, gutter }, { effects, changes }) =>
    effects.find((effect) => effect.is(setMarks))?.value ?? { text: text.map(changes), gutter: gutter.map(changes) },
  provide: (field) => [
    cm.EditorView.decorations.from(field, (marks) => marks.text),
    cm.gutterLineClass.from(field, (marks) => marks.gutter),
  ],
});

export const wrapIndentation = cm.EditorView.decorations.compute(["doc"], ({ doc }) => {
  const lines = Array.from({ length: doc.lines }, (_, index) => doc.line(index + 1));
  const width = (/** @type {string} */ text) => Math.min(text.replaceAll("\t", "    ").search(/\S|$/), INDENT_MAX);
  return cm.Decoration.set(lines.map(({ from, text }) => cm.Decoration.line({ class: `indent-${width(text)}` }).range(from)));
});
