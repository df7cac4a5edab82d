// Chromium loses track of a composition once it spans lines, as dictation may, and then repeats or overwrites text.

import * as cm from "../vendor/codemirror.js";

/** When such a composition ends, this makes its result replace exactly what was selected when it began. */
export function repairComposition() {
  /** @type {cm.EditorView["state"] | undefined} */
  let start;
  let latest = "";
  let hadLines = false;

  return cm.EditorView.domEventObservers({
    compositionstart({ data }, { state }) {
      // An input method that reopens a word replaces more than the selection.
      start = data && state.selection.main.empty ? undefined : state;
      latest = "";
      hadLines = false;
    },
    compositionupdate({ data }) {
      hadLines ||= data.includes("\n");
      latest = data;
    },
    compositionend({ data }, view) {
      // After an interruption, `data` may be only a part of what was composed.
      const intended = hadLines && data === latest && start?.update(start.replaceSelection(data)).state;
      start = undefined;
      if (!intended || intended.doc.eq(view.state.doc)) return;

      const changes = { from: 0, to: view.state.doc.length, insert: intended.doc };
      view.dispatch({ changes, selection: intended.selection, userEvent: "input.type.compose", scrollIntoView: true });
    },
  });
}
