// The editor's style sheet.

/** The widest indentation that a wrapped line follows, in characters. */
export const INDENT_MAX = 20;

// An adopted sheet, because the page's CSP forbids <style>. `:host` outranks the rules of CodeMirror's base theme.
export const sheet = new CSSStyleSheet();
sheet.replaceSync(`
:host { display: flex; flex-direction: column; height: 100%; min-height: 0; min-width: 0; }
:host { --code: ui-monospace, "SF Mono", Menlo, Consolas, "Noto Sans Mono CJK SC", monospace; }
:host .cm-editor { flex: 1; min-height: 0; background: var(--surface); color: var(--ink); font-size: .8125rem; }
:host .cm-editor.cm-focused { outline: none; }
:host .cm-focused::after {
  content: ""; position: absolute; inset: 0; border: 2px solid var(--request); border-radius: 2px; pointer-events: none;
}
:host .cm-editor .cm-scroller {
  flex: 1; min-height: 0; overflow: auto; line-height: 1.45; font-variant-ligatures: none; text-autospace: no-autospace;
  font-family: var(--code);
}
:host .cm-editor .cm-content { padding: 6px 0; caret-color: var(--ink); }
:host .cm-editor .cm-line { display: flow-root; padding: 0 6px 0 4px; }
:host .cm-editor .cm-gutters { border: 0; background: none; color: var(--muted); }
:host .cm-editor .cm-lineNumbers .cm-gutterElement { min-width: 36px; padding: 0 8px; }
:host .cm-editor .cm-specialChar { color: var(--violation); }
:host .cm-editor.cm-focused .cm-matchingBracket { background: none; outline: 1px solid var(--rule); }
:host .cm-editor.cm-focused .cm-nonmatchingBracket { background: none; outline: 1px dashed var(--violation); }

/* Some ink is mixed in to keep AA contrast on tinted lines. */
.keyword { color: color-mix(in srgb, var(--decision) 80%, var(--ink)); }
.directive { font-weight: 700; }
.string, .directive { color: color-mix(in srgb, var(--hold) 90%, var(--ink)); }
.constant { color: var(--wait); }
.definition { color: var(--request); }
.comment, .line-unreached, .line-unreached :not(.badge) { color: var(--muted); }

.line-notice { background: var(--panel); --edge: var(--muted); }
.line-ran { background: color-mix(in srgb, var(--request-tint) 55%, var(--surface)); }
.line-latest { background: var(--request-tint); --edge: var(--request); }
.line-failed, .line-error { background: var(--violation-tint); --edge: var(--violation); }
.cm-gutterElement:is(.line-latest, .line-failed, .line-error, .line-warning, .line-notice) { box-shadow: inset 3px 0 var(--edge); }
.underline { text-decoration-line: underline; text-decoration-style: wavy; text-decoration-color: var(--violation); text-decoration-skip-ink: none; text-underline-offset: 1px; }

.badge {
  float: right; box-sizing: border-box; max-width: calc(100% - 8px); margin: 1px 0 1px 8px; padding: 0 8px;
  border-radius: .75em; font: 600 .85em/1.45 system-ui, sans-serif; white-space: normal; user-select: none;
  background: var(--panel); color: var(--muted); text-indent: 0;
}
.badge.ran { background: var(--request-tint); color: var(--request); }
.badge.latest { background: var(--request); color: var(--surface); }
.badge.waiting { background: var(--wait-tint); color: var(--wait); }
.badge.failed { background: var(--violation); color: var(--surface); }

.line-warning { background: var(--wait-tint); --edge: var(--wait); }
.underline.warning { text-decoration-color: var(--wait); }
.message {
  padding: 2px 8px 4px; border-left: 3px solid var(--edge); font: .8125rem/1.4 system-ui, sans-serif; white-space: normal;
  overflow-wrap: anywhere;
}

:host .cm-editor .cm-tooltip {
  max-width: min(30rem, 92vw); border: 1px solid var(--outline); border-radius: 6px; background: var(--surface); color: var(--ink);
  box-shadow: var(--lift);
}
:host .cm-editor .cm-tooltip-autocomplete > ul { max-width: min(24rem, 90vw); font-family: var(--code); }
:host .cm-editor .cm-tooltip-autocomplete > ul > li { padding: 2px 8px; }
:host .cm-editor .cm-tooltip-autocomplete > ul > li[aria-selected] { background: var(--request); color: var(--surface); }
:host .cm-editor .cm-completionDetail { margin: 0; font-style: normal; }
:host .cm-editor .cm-completionInfo { padding: 0; }
.help-card { padding: 4px 8px; font: .8125rem/1.4 system-ui, sans-serif; white-space: normal; }
.help-card code { font-family: var(--code); }
.signature { color: var(--request); }
.hint { flex: none; padding: 0 8px; border-top: 1px solid var(--hair); color: var(--muted); font-size: .75rem; line-height: 1.375rem; }

.keys { display: none; flex: none; overflow-x: auto; border-top: 1px solid var(--hair); background: var(--panel); }
.keys button {
  flex: 1 0 24px; height: 44px; padding: 0; border: 0; background: none; color: var(--ink); touch-action: manipulation;
  font: 1.125rem ui-monospace, "SF Mono", Menlo, Consolas, monospace;
}
.keys button:active { background: var(--hair); }
.keys button:focus-visible { outline: 2px solid var(--request); outline-offset: -2px; }

/* iOS zooms in on a focused field with type smaller than 16 px. */
@media (pointer: coarse) {
  :host .cm-editor { font-size: max(16px, 1rem); }
  .keys { display: flex; }
  .hint { display: none; }
  :host .cm-editor .cm-tooltip-autocomplete > ul > li { padding-block: 8px; }
}
:host .cm-editor:has([aria-readonly]) { font-size: .75rem; }
/* A wrapped line must not look dedented. */
:host .cm-editor .cm-line { padding-left: calc(4px + var(--hang, 0px)); text-indent: calc(-1 * var(--hang, 0px)); }
${Array.from({ length: INDENT_MAX + 1 }, (_, width) => `.indent-${width} { --hang: ${width + 2}ch; }`).join("\n")}
@media (forced-colors: active) { .badge, .cm-line:is(.line-latest, .line-failed, .line-error) { outline: 1px solid; } }
`);
