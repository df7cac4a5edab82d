// The course's front page: what the reader has done, and its export and import.

import { element } from "../editor/reference.js";
import { find, findAll, onFile, say } from "./page.js";
import { VERSION, exported, ids, merge, recall } from "./progress.js";

const FILE_NAME = "faultline-progress.json";
/** Browsers store about this much for a site. */
const FILE_MB_MAX = 5;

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

/**
 * Imports a file, and says what came of it.
 * @param {File} file
 */
async function imported(file) {
  const { name } = file;
  if (file.size > FILE_MB_MAX * 1024 * 1024) {
    return say(`“${name}” is larger than ${FILE_MB_MAX} MB. Choose a file that was exported here.`, `“${name}”超过了 ${FILE_MB_MAX} MB。请选择从这里导出的文件。`);
  }
  const { version, records, stored } = merge(await file.text().catch(() => ""));
  if (typeof version !== "number") {
    return say(
      `“${name}” is not a whole progress file in UTF-8. Choose the ${FILE_NAME} that was exported here. Nothing was changed.`,
      `“${name}”不是完整的 UTF-8 进度文件。请选择从这里导出的 ${FILE_NAME}。现有进度没有改动。`,
    );
  }
  if (version !== VERSION) {
    return say(
      `“${name}” has version ${version}, and this site reads version ${VERSION}. Import it on a newer site. Nothing was changed.`,
      `“${name}”的版本是 ${version}，而本站只能读取版本 ${VERSION}。请在更新的站点上导入。现有进度没有改动。`,
    );
  }
  if (stored < records) {
    return say(`The browser stored only ${stored} of ${records} records. Keep the file.`, `${records} 条记录中，浏览器只保存了 ${stored} 条。请保留这个文件。`);
  }
  return say(`Records imported: ${records}. Your other progress is kept.`, `已导入 ${records} 条记录，原有的进度仍然保留。`);
}

find("#export").onclick = () => {
  const href = URL.createObjectURL(new Blob([exported()], { type: "application/json" }));
  Object.assign(document.createElement("a"), { href, download: FILE_NAME }).click();
};
onFile(find("#import", HTMLInputElement), async (file) => {
  find("#transfer").textContent = await imported(file);
  show();
});
// The page may come back from the browser's history after an exercise.
addEventListener("pageshow", show);
show();
