// A puzzle: each change that the reader makes to the run is checked.

import { onceSeen, reveal } from "../chapter/page.js";
import { tell } from "../chapter/worker.js";
import { say } from "./controls.js";
import { compute, find } from "./page.js";
import { recall, remember } from "./progress.js";

const { id = "", link: start = "", fewest, steps } = find("#puzzle").dataset;
const run = /** @type {import("./page.js").Run} */ (find("fault-line"));
const status = find(".judging");
const explanation = find("#explanation", HTMLDetailsElement);
let latest = "";
/** What the reader does with the given solution is not their own. */
let isGivenAway = false;

/** @param {string} link */
async function check(link) {
  latest = link;
  const outcome = await compute({ attempt: { link, fewest: Number(fewest) } });
  if (latest !== link) return;
  tell(status, outcome, outcome.solved ? "held" : "");
  // On a phone the result and its advice are below the run.
  if (document.activeElement === run) reveal(status);
  if (!outcome.solved) return;
  Object.assign(explanation, { hidden: false, open: true });
  if (isGivenAway) return;
  remember("puzzles", id, { faults: Math.min(outcome.solved, recall("puzzles", id).faults ?? Infinity) });
}

/**
 * @param {string} link
 * @param {boolean} isSolution
 */
function open(link, isSolution) {
  isGivenAway = isSolution;
  run.load(link);
  if (!isSolution) run.step(Number(steps));
  reveal(run);
  // A frame that has this run already reports no edit.
  void check(link);
}

run.addEventListener("edit", (event) => check(/** @type {CustomEvent} */ (event).detail.link));
find("#again").onclick = () => open(start, false);
find("#give-up").onclick = () => open(find("#give-up").dataset.link ?? "", true);
onceSeen(run, () => run.step(Number(steps)));
const { faults: best } = recall("puzzles", id);
const solved = say(`You have solved this with ${best} ${best === 1 ? "fault" : "faults"}.`, `你已经用 ${best} 个故障完成过这道挑战。`);
Object.assign(find("#best"), { hidden: best === undefined, textContent: solved });
explanation.hidden = best === undefined;
void check(start);
