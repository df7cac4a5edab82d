// Grades the answer in the editor, and shows the result: for a failure, its run and the lines that each step has run.

import { address, scrollToTopOf } from "../chapter/page.js";
import { cancel, tell } from "../chapter/worker.js";
import { element, sentence } from "../editor/reference.js";
import { say } from "./controls.js";
import { mark, textArea } from "./editors.js";
import { compute, find, workerLanguage } from "./page.js";

/** @typedef {{ link: string, workload: number, given_line: number, step: number, marks: Record<number, string> }} Counterexample */
/** @typedef {Record<string, string>} Sentence */

const SIGNS = { passed: "held", failed: "broken", rejected: "broken", undecided: "unrefuted" };
const STOPPED = { en: "Stopped before a result", zh: "已停止，还没有结果" };

const [button, result, bar] = [find("#grade"), find("#result"), find("#result progress", HTMLProgressElement)];
const solution = find("#solution", HTMLDetailsElement);
const label = button.textContent;
/** The answer that the result is about. */
let graded = "";
/** @type {"idle" | "grading" | "stopping"} */
let phase = "idle";

const isCurrent = () => textArea("answer-code").value === graded;

/** Sets a result aside once the answer has changed, because its line numbers and its verdict may no longer hold. */
export function noteEdit() {
  result.dataset.stale = isCurrent() ? "" : say("You have changed your answer since. Grade it again.", "答案已经修改，请重新判题。");
  if (!isCurrent()) mark("");
  // The given code follows the answer in one program, after a blank line.
  find("#given-code").dataset.firstLine = `${textArea("answer-code").value.trimEnd().split("\n").length + 2}`;
}

/** @param {Counterexample} counterexample */
function showRun({ link, workload, given_line: givenLine, step, marks }) {
  const workloads = find("#workload", HTMLSelectElement);
  workloads.selectedIndex = workload - 1;
  workloads.dispatchEvent(new Event("change"));
  find("#given-code").dataset.firstLine = `${givenLine}`;

  const run = /** @type {import("./page.js").Run} */ (document.createElement("fault-line"));
  run.setAttribute("src", `${address(link)}&readonly=1&picture=steps`);
  run.setAttribute("theme", "host");
  run.addEventListener("step", (event) => isCurrent() && mark(marks[/** @type {CustomEvent} */ (event).detail.number] ?? ""));
  const advice = say("Step through the run with ‹ and ›. The code highlights the lines that each step runs.", "用 ‹ 和 › 单步查看这次运行，代码中会标出每一步执行的行。");
  find("#run").replaceChildren(element("p", "small muted", advice), run);
  run.step(step);
  if (isCurrent()) mark(marks[step] ?? "");
}

/** @param {Sentence[]} sentences */
const items = (sentences) => sentences.map((text) => element("li", "", ...sentence(text)));

/**
 * @param {Sentence} label
 * @param {Sentence[]} sentences
 */
function collapsed(label, sentences) {
  const details = element("details", "", element("summary", "", ...sentence(label)), element("ul", "", ...items(sentences)));
  return element("li", "more", details);
}

/** @param {string} file */
async function outcomeOf(file) {
  [phase, button.textContent, bar.hidden] = ["grading", button.dataset.stop ?? "", false];
  bar.removeAttribute("value");
  const outcome = await compute({ grade: { file, answer: graded, language: workerLanguage } }, ({ progress }) => {
    // The order may not have begun when the reader pressed Stop.
    if (phase === "stopping") return cancel();
    bar.value = progress.percent;
    tell(result, { headline: progress.sentence });
  });
  const isStopped = outcome.failed && /** @type {string} */ (phase) === "stopping";
  [phase, button.textContent, bar.hidden] = ["idle", label, true];
  return isStopped ? { headline: STOPPED } : outcome;
}

/**
 * Grades the answer, or stops the grading that is in progress. Returns whether the answer has passed.
 * @param {string} file The exercise.
 */
export async function grade(file) {
  if (phase !== "idle") {
    phase = "stopping";
    cancel();
    return false;
  }
  graded = textArea("answer-code").value;
  for (const id of ["#run", "#details"]) find(id).replaceChildren();
  if (result.contains(solution)) find("#help").append(Object.assign(solution, { open: false }));
  mark("");
  noteEdit();
  tell(result);
  result.hidden = false;
  if (result.getBoundingClientRect().top < 0) scrollToTopOf(result);

  const outcome = await outcomeOf(file);
  /** @type {{ grade: keyof SIGNS, details?: Sentence[], more?: [Sentence, Sentence[]], errors?: string, run?: Counterexample }} */
  const { grade: name, details = [], more, errors = "", run } = outcome;
  tell(result, outcome, SIGNS[name]);
  find("#details").replaceChildren(...items(details), ...(more ? [collapsed(...more)] : []));
  if (isCurrent()) mark(errors);
  if (run) showRun(run);
  if (name === "passed") result.append(Object.assign(solution, { open: true }));
  // On a phone the result is below the editor, which has the marks for errors.
  if (!errors && (run || result.getBoundingClientRect().top > innerHeight / 2)) scrollToTopOf(result);
  return name === "passed";
}
