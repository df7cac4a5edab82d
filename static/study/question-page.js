// A stop of the interview path counts as read once it is opened. The last try of its sandbox leads to the next question.

import { noteStop } from "../chapter/memory.js";
import { find, findAll } from "./page.js";

/** The sandbox's row of playback controls, which is below its main button. */
const CONTROLS_PX = 44;

/**
 * A try plays only while its picture, its sentence and its main button are all in view. Until then, a button leads there.
 * @param {HTMLElement} sandbox
 */
function leadTo(sandbox) {
  const lead = find("#to-sandbox");
  const show = () => (lead.hidden = sandbox.getBoundingClientRect().bottom - CONTROLS_PX <= innerHeight);
  for (const type of ["scroll", "resize"]) addEventListener(type, show);
  show();
  find("#to-sandbox button").onclick = () => sandbox.scrollIntoView({ block: "end" });
}

noteStop(find("[data-stop]").dataset.stop ?? "");
addEventListener("next", () => find("#next").click());
findAll("fault-line").forEach(leadTo);
