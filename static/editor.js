// The playground's editor: <faultline-editor data-marks="…" data-label="…"><textarea></textarea></faultline-editor>.
//
// The textarea is the source of truth and the fallback. The editor writes to it and dispatches `input`; the page writes
// to it and dispatches `change`. Each line of `data-marks` is `<kind> <line> <column> <length> <label…>`.
// As in a plain textarea, the `inputType` of an `input` says if a paste or a cut has replaced text.
// A read-only textarea gives a viewer. With `data-first-line`, the text is the end of a program, and lines are numbered as there.
// With `data-language="sql"`, the text is SQL.

import * as cm from "./vendor/codemirror.js";
import { assistance } from "./editor/assistance.js";
import { repairComposition } from "./editor/composition.js";
import "./editor/help.js";
import { decorate, marksField, readMarks, setMarks, wrapIndentation } from "./editor/marks.js";
import { requestPersistence } from "./editor/persistence.js";
import { element, language } from "./editor/reference.js";
import { SQL_HINT, sqlMode } from "./editor/sql.js";
import { sheet } from "./editor/style.js";

/** Marks follow the text during typing. After this pause they return to where `data-marks` puts them. */
const SETTLE_MS = 1000;
const COMPOSITION_POLL_MS = 50;

/** @type {{ text: string, en: string, zh: string, run?: (view: cm.EditorView) => boolean }[]} */
const KEYS = [
  { text: "⇥", en: "Indent", zh: "增加缩进", run: cm.indentMore },
  { text: "⇤", en: "Dedent", zh: "减少缩进", run: cm.indentLess },
  { text: "↶", en: "Undo", zh: "撤销", run: cm.undo },
  { text: "(", en: "Left parenthesis", zh: "左圆括号" },
  { text: ")", en: "Right parenthesis", zh: "右圆括号" },
  { text: "[", en: "Left bracket", zh: "左方括号" },
  { text: "]", en: "Right bracket", zh: "右方括号" },
  { text: ".", en: "Full stop", zh: "英文句点" },
  { text: ",", en: "Comma", zh: "英文逗号" },
  { text: ":", en: "Colon", zh: "冒号" },
  { text: '"', en: "Quotation mark", zh: "双引号" },
  { text: "=", en: "Equals sign", zh: "等号" },
  { text: "_", en: "Underscore", zh: "下划线" },
];

const HINT = { en: "Ctrl+Space completes. Esc, then Tab, leaves the editor.", zh: "Ctrl+Space 补全；先按 Esc 再按 Tab 可离开编辑器。" };

const { tags } = cm;
const highlighter = cm.tagHighlighter([
  { tag: [tags.keyword, tags.meta], class: "keyword" },
  { tag: [tags.string, tags.escape], class: "string" },
  { tag: [tags.number, tags.bool, tags.null], class: "constant" },
  { tag: [tags.className, tags.function(tags.variableName)], class: "definition" },
  { tag: tags.comment, class: "comment" },
]);

const naming = new cm.Compartment();
const numbering = new cm.Compartment();
const assisting = new cm.Compartment();
const extensions = [
  cm.syntaxHighlighting(highlighter),
  cm.highlightSpecialChars(),
  numbering.of(cm.lineNumbers()),
  marksField,
];
const wrapping = [cm.EditorView.lineWrapping, wrapIndentation];
const viewing = [cm.EditorView.editable.of(false), cm.EditorView.contentAttributes.of({ "aria-readonly": "true" })];
const editing = [
  cm.history(),
  cm.indentUnit.of("    "),
  cm.indentOnInput(),
  cm.bracketMatching(),
  assisting.of([]),
  cm.EditorView.domEventHandlers({
    // The browser would carry the colour of replaced or split text over in a style attribute, which the CSP forbids.
    beforeinput({ inputType, data }, view) {
      if (inputType !== "insertText" || data === null) return false;
      // A lone line break is a phone's Enter, which CodeMirror indents.
      const hasLines = data.length > 1 && /[\r\n]/.test(data);
      if (view.state.selection.main.empty && !hasLines) return false;
      view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
      return true;
    },
  }),
  cm.keymap.of([
    // The default binding uses Escape to collapse a selection, and the next Tab would then stay in the editor.
    { key: "Escape", run: cm.temporarilySetTabFocusMode },
    { key: "Tab", run: cm.acceptCompletion },
    cm.indentWithTab,
    ...cm.defaultKeymap,
    ...cm.historyKeymap,
  ]),
];

/**
 * Centres a line that is out of view. CodeMirror's own `scrollIntoView` would also scroll the page.
 * @param {cm.EditorView} view
 * @param {number} position
 */
function reveal(view, position) {
  const scroller = view.scrollDOM;
  view.requestMeasure({
    key: reveal,
    read() {
      const block = view.lineBlockAt(Math.min(position, view.state.doc.length));
      const top = block.top + view.documentPadding.top;
      const room = scroller.clientHeight - block.height;
      return top >= scroller.scrollTop && top <= scroller.scrollTop + room ? null : top - Math.max(room, 0) / 2;
    },
    write(top) {
      // After the measurement, which would otherwise restore its own scroll anchor.
      if (top !== null) queueMicrotask(() => (scroller.scrollTop = top));
    },
  });
}

/**
 * Tab indents only once the user has begun to edit. Someone who is tabbing through the page moves on.
 * @param {cm.EditorView} view
 */
function passTabThrough(view) {
  const content = view.contentDOM;
  let isArriving = true;
  const begin = () => {
    if (isArriving) view.setTabFocusMode(false);
    isArriving = false;
  };
  content.addEventListener("keydown", ({ key }) => ["Tab", "Shift", "Escape"].includes(key) || begin(), { capture: true });
  content.addEventListener("pointerdown", begin);
  content.addEventListener("blur", () => {
    isArriving = true;
    view.setTabFocusMode(true);
  });
  view.setTabFocusMode(true);
}

/**
 * The row of keys that on-screen keyboards hide or lack.
 * @param {cm.EditorView} view
 */
function keyRow(view) {
  const row = Object.assign(document.createElement("div"), { className: "keys" });
  // The focus stays in the text, so the on-screen keyboard stays open.
  row.addEventListener("mousedown", (event) => event.preventDefault());
  for (const { text, run } of KEYS) {
    const button = Object.assign(document.createElement("button"), { type: "button", textContent: text });
    button.addEventListener("click", () => {
      if (run) run(view);
      else view.dispatch(view.state.replaceSelection(text), { userEvent: "input.type", scrollIntoView: true });
      view.focus();
    });
    row.append(button);
  }
  return row;
}

/** @param {{ transactions: readonly ReturnType<cm.EditorView["state"]["update"]>[] }} update */
function inputTypeOf({ transactions }) {
  let inputType = "";
  for (const transaction of transactions) {
    if (transaction.startState.selection.main.empty && !transaction.isUserEvent("delete.cut")) continue;
    transaction.changes.iterChanges((from, to, _from, _to, inserted) => {
      // A phone's keyboard pastes by typing.
      const isPaste = transaction.isUserEvent("input.paste") || (transaction.isUserEvent("input") && inserted.lines > 1);
      if (from < to && isPaste) inputType = "insertFromPaste";
      if (from < to && transaction.isUserEvent("delete.cut")) inputType = "deleteByCut";
    });
  }
  return inputType;
}

class Editor extends HTMLElement {
  static observedAttributes = ["data-marks", "data-label", "data-first-line"];

  /** @type {cm.EditorView | undefined} */
  #view;
  #timer = 0;
  /** How many lines of the program precede the text, as the gutter has it. */
  #skipped = 0;
  // The page may add the textarea after it has connected this element, and may switch its language at any time.
  #observer = new MutationObserver(() => (this.#view ? this.#label() : this.#mount()));

  constructor() {
    super();
    this.addEventListener("change", () => this.#load());
    this.addEventListener("input", requestPersistence);
  }

  connectedCallback() {
    this.#observer.observe(this, { childList: true });
    this.#observer.observe(document.documentElement, { attributeFilter: ["lang"] });
    this.#mount();
  }

  disconnectedCallback() {
    this.#observer.disconnect();
    clearTimeout(this.#timer);
    this.#view?.destroy();
    this.#view = undefined;
    this.#skipped = 0;
    this.shadowRoot?.replaceChildren();
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    if (name === "data-label") this.#label();
    else this.#mark({ scroll: true });
  }

  focus() {
    this.#view?.focus();
  }

  get #textarea() {
    return this.querySelector("textarea");
  }

  get #isSql() {
    return this.dataset.language === "sql";
  }

  #mount() {
    const textarea = this.#textarea;
    if (!textarea || this.#view) return;
    // Read these first: the shadow root hides the textarea, which then loses the focus.
    const focused = document.activeElement === textarea;
    const { value, readOnly, selectionStart, selectionEnd } = textarea;
    const root = this.shadowRoot ?? this.#attach();
    const view = new cm.EditorView({
      doc: value,
      selection: focused ? { anchor: selectionStart, head: selectionEnd } : undefined,
      extensions: [
        this.#isSql ? sqlMode(textarea.form) : cm.pythonLanguage,
        extensions,
        wrapping,
        readOnly ? viewing : [editing, repairComposition()],
        naming.of([]),
        cm.EditorView.updateListener.of((it) => it.docChanged && this.#store(inputTypeOf(it))),
      ],
      parent: root,
      root,
    });
    this.#view = view;
    if (!readOnly) {
      if (!this.#isSql) root.append(keyRow(view));
      root.append(element("div", "hint"));
      passTabThrough(view);
      // Editing works without it, as when the reference cannot be loaded.
      if (!this.#isSql) assistance().then((loaded) => view.dispatch({ effects: assisting.reconfigure(loaded) }), () => {});
    }
    if (focused) {
      view.focus();
      reveal(view, selectionEnd);
    }
    this.#label();
    this.#mark({ scroll: true });
  }

  #attach() {
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    // Outside the shadow root these events don't appear to come from a text field, so typing would trigger shortcuts.
    for (const type of ["input", "keydown"]) root.addEventListener(type, (event) => event.stopPropagation());
    return root;
  }

  /**
   * Copies the document to the textarea, once no IME composition is in progress.
   * @param {string} inputType
   */
  #store(inputType) {
    const [view, textarea] = [this.#view, this.#textarea];
    if (!view || !textarea) return;
    clearTimeout(this.#timer);
    if (view.compositionStarted) {
      // Polled, because on Android CodeMirror uses an EditContext and the DOM gets no `compositionend`.
      this.#timer = setTimeout(() => this.#store(inputType), COMPOSITION_POLL_MS);
      return;
    }
    this.#timer = setTimeout(() => this.#mark({ scroll: false }), SETTLE_MS);
    const text = view.state.doc.toString();
    if (text === textarea.value) return;
    textarea.value = text;
    textarea.dispatchEvent(new InputEvent("input", { bubbles: true, inputType }));
  }

  /** Takes the textarea's text as one undoable change. Only the part that differs is replaced, to keep the cursor. */
  #load() {
    const [view, text] = [this.#view, this.#textarea?.value];
    if (!view || text === undefined) return;
    const old = view.state.doc.toString();
    if (text === old) return;
    const [before, after] = [[...old], [...text]];
    const shorter = Math.min(before.length, after.length);
    let [head, tail] = [0, 0];
    while (head < shorter && before[head] === after[head]) head++;
    while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
    const from = before.slice(0, head).join("").length;
    const kept = before.slice(before.length - tail).join("").length;
    const changes = view.state.changes({ from, to: old.length - kept, insert: text.slice(from, text.length - kept) });
    const selection = { anchor: changes.mapPos(view.state.selection.main.head) };
    // CodeMirror leaves the browser's selection alone while unfocused, and it would spread over the new text.
    if (!view.hasFocus && !view.state.selection.main.empty) getSelection()?.removeAllRanges();
    view.dispatch({ changes, selection, annotations: cm.isolateHistory.of("full") });
    this.#mark({ scroll: true });
  }

  /** @param {{ scroll: boolean }} options */
  #mark({ scroll }) {
    const view = this.#view;
    // Redrawing a line would interrupt the IME. `#store` applies the marks afterwards.
    if (!view || view.composing) return;
    const skipped = Number(this.dataset.firstLine ?? 1) - 1;
    const marks = readMarks(this.dataset.marks ?? "", view.state.doc, skipped);
    if (skipped !== this.#skipped) {
      this.#skipped = skipped;
      view.dispatch({ effects: numbering.reconfigure(cm.lineNumbers({ formatNumber: (number) => `${number + skipped}` })) });
    }
    view.dispatch({ effects: setMarks.of(decorate(marks)) });
    const [target] = ["error", "failed", "latest"].flatMap((wanted) => marks.filter(({ kind }) => kind === wanted));
    if (scroll && target && !this.shadowRoot?.activeElement) reveal(view, target.line.from);
  }

  #label() {
    const attributes = cm.EditorView.contentAttributes.of({ "aria-label": this.dataset.label ?? "", tabindex: "0" });
    this.#view?.dispatch({ effects: naming.reconfigure(attributes) });
    this.shadowRoot?.querySelectorAll("button").forEach((button, at) => (button.ariaLabel = KEYS[at][language()]));
    this.shadowRoot?.querySelector(".hint")?.replaceChildren((this.#isSql ? SQL_HINT : HINT)[language()]);
  }
}

if (!customElements.get("faultline-editor")) customElements.define("faultline-editor", Editor);
