// The course's front page: what the reader has done, and its backup.

import { element } from "../editor/reference.js";
import { backupForm } from "./backup-form.js";
import { say } from "./controls.js";
import { find, findAll } from "./page.js";
import { ids, recall } from "./progress.js";

/**
 * Marks the link to a puzzle or an exercise, and returns whether that is done.
 * @param {HTMLElement} link
 */
function mark(link) {
  const { puzzle, exercise = "" } = link.dataset;
  const [{ faults }, { passed, answer }] = [recall("puzzles", puzzle ?? ""), recall("exercises", exercise)];
  const isDone = faults !== undefined || passed;
  const solved = say(`${faults} ${faults === 1 ? "fault" : "faults"}`, `${faults} 个故障`);
  const started = answer === undefined ? "" : say("started", "未完成");
  const textContent = passed ? say("passed", "已通过") : isDone ? solved : started;
  Object.assign(link.lastElementChild ?? {}, { className: isDone ? "held" : "", textContent });
  return isDone;
}

function listExercisesFromLinks() {
  const list = find("#from-links ol");
  const items = ids("exercises").flatMap((id) => {
    const { title, link } = recall("exercises", id);
    if (!link) return [];
    const anchor = element("a", "", element("span", ""), element("span", "", title ?? ""), element("small", ""));
    anchor.setAttribute("href", `${list.dataset.page}#${link}`);
    anchor.dataset.exercise = id;
    mark(anchor);
    return [element("li", "", anchor)];
  });
  list.replaceChildren(...items);
  find("#from-links").hidden = items.length === 0;
}

function show() {
  const lessons = findAll(".tracks > :not(#from-links) a");
  const done = lessons.map(mark);
  const count = done.filter(Boolean).length;
  const next = lessons.find((_, at) => at > done.lastIndexOf(true)) ?? lessons[done.indexOf(false)];
  const button = find("#continue");
  button.hidden = !next;
  if (count > 0 && next) {
    button.setAttribute("href", next.getAttribute("href") ?? "");
    button.textContent = button.dataset.continue ?? "";
  }
  find("#tally").textContent = count > 0 ? say(`${count} of ${lessons.length} done`, `已完成 ${count} / ${lessons.length}`) : "";
  listExercisesFromLinks();
}

find("#backup").append(backupForm(show));
// The page may come back from the browser's history after an exercise.
addEventListener("pageshow", show);
show();
