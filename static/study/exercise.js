// An exercise: its texts, the reader's answer, and links to both.

import { isFramed, language } from "../chapter/page.js";
import { element, sentence } from "../editor/reference.js";
import { copy, onFile, say } from "./controls.js";
import { mark, textArea, write } from "./editors.js";
import { grade, noteEdit } from "./grading.js";
import { dismissNotices, modelAtOpening, modelOfAnswer, openNotices, showNotices } from "./notices.js";
import { compute, find, workerLanguage } from "./page.js";
import { modelOf, recall, remember, replacing, withModels } from "./progress.js";
import { followEdits } from "./versions.js";

/**
 * `Shown` in crates/course/src/live.rs.
 * @typedef {Record<"key" | "title" | "brief" | "starter" | "solution" | "explanation" | "file", string>
 *   & Record<"allowed" | "given" | "hints", string[]> & { clock: boolean, model: number }} Exercise
 */

/** The worker names the real limit, which is lower. */
const FILE_BYTES_MAX = 1024 * 1024;

const builtIn = find("#workspace").dataset.exercise;
const answer = textArea("answer-code");

/** @param {string} text */
const withCode = (text) => sentence({ [language]: text });

/** @param {string} text */
function complain(text) {
  Object.assign(find("#problem"), { textContent: text, hidden: !text });
}

/** @param {{ file?: string, answer?: string, model?: number }} shared */
async function fragmentOf(shared) {
  const outcome = await compute({ share: shared });
  if (outcome.failed) complain(outcome.headline[language]);
  return /** @type {string | undefined} */ (outcome.fragment);
}

/** @param {Exercise} exercise */
function showTask({ allowed, clock, given, solution, explanation }) {
  const names = allowed.map((name) => `\`${name}\``).join(say(", ", "、"));
  const rules = [
    names ? say(`Of the given code, you may use only ${names}.`, `题目提供的对象中，你的答案只能使用 ${names}。`) : say("Your class calls no other node.", "你的类不需要调用其他节点。"),
    clock ? "" : say(" You cannot read the clock with `now()`.", "不能用 `now()` 读取时钟。"),
  ];
  find("#allowed").append(...withCode(rules.join("")));
  // The reference then shows these components first, and leaves out the others.
  const components = ["Database", "Redis", "Queue"].filter((name) => given[0].includes(`${name}(`));
  find("faultline-help").dataset.components = components.join(" ");

  const workloads = find("#workload", HTMLSelectElement);
  workloads.append(...given.map((_, at) => new Option(say(`Workload ${at + 1} of ${given.length}`, `测试用例 ${at + 1} / ${given.length}`))));
  workloads.onchange = () => write("given-code", given[workloads.selectedIndex].trimEnd());
  workloads.oninput = () => mark("");
  write("given-code", given[0].trimEnd());

  find("#explanation").append(...withCode(explanation));
  write("solution-code", solution.trimEnd());
  find("#reference").ontoggle = () => (find("faultline-help").dataset.page ??= "reference");
}

/** @param {Exercise} exercise */
function offerHints({ key, hints }) {
  const button = find("#hint");
  function show() {
    const shown = hints.slice(0, recall("exercises", key).hints);
    find("#hints").append(...shown.slice(find("#hints").children.length).map((hint) => element("li", "", ...withCode(hint))));
    button.textContent = say(`Show hint ${shown.length + 1} of ${hints.length}`, `查看提示 ${shown.length + 1} / ${hints.length}`);
    button.hidden = shown.length === hints.length;
  }
  button.onclick = () => {
    remember("exercises", key, { hints: recall("exercises", key).hints + 1 });
    show();
  };
  show();
}

/**
 * Keeps the reader's answer. Returns what shows the answer of a link, which is stored only once the reader edits it.
 * @param {Exercise} exercise
 * @param {string} link The fragment of the exercise alone; empty for a built-in one.
 */
function keepAnswer(exercise, link) {
  const { key, title, starter, file } = exercise;
  const fromLink = find("#from-link");
  const record = () => recall("exercises", key);
  /** The editor's text before its latest edit. */
  let shown = "";
  let versionToKeep = followEdits(shown);
  /** @param {Partial<import("./progress.js").Records["exercises"]>} changes */
  function save(changes) {
    const stored = record();
    const model = (/** @type {string} */ text) => (text === answer.value ? modelOfAnswer(exercise) : (modelOf(stored, text) ?? modelAtOpening()));
    find("#unsaved").hidden = remember("exercises", key, withModels({ ...stored, ...changes, ...(link && { title, link }) }, model));
    find("#stored").hidden = !find("#unsaved").hidden;
    find("#earlier").hidden = record().earlier.length === 0;
  }
  /**
   * @param {string} text
   * @param {number} model The version of the language that it was written for, unless it is stored with another.
   */
  function show(text, model = exercise.model) {
    write("answer-code", text);
    openNotices(exercise, text === starter ? exercise.model : (modelOf(record(), text) ?? model));
    shown = text;
    versionToKeep = followEdits(text);
    noteEdit();
  }
  function leaveLink() {
    if (!fromLink.hidden) history.replaceState(null, "", link ? `#${link}` : location.pathname + location.search);
    fromLink.hidden = true;
  }
  function showOwn() {
    leaveLink();
    show(record().answer ?? starter);
  }

  answer.oninput = (event) => {
    const stored = record();
    const kept = versionToKeep(answer.value, event instanceof InputEvent ? event.inputType : "");
    // The stored answer is another text if the editor shows a link's, or if another tab has changed it.
    const other = stored.answer === shown ? undefined : stored.answer;
    const own = fromLink.hidden && kept !== starter ? kept : undefined;
    const earlier = [...stored.earlier, other ?? "", own ?? ""].filter((text) => text.trim());
    save({ answer: answer.value, earlier: [...new Set(earlier.reverse())].reverse() });
    shown = answer.value;
    leaveLink();
    noteEdit();
    showNotices();
  };
  find("#changed button").onclick = () => {
    dismissNotices();
    if (fromLink.hidden) save({});
  };
  addEventListener("beforeunload", (event) => {
    // A frame never stores anything, and must not hold up its host.
    if (!isFramed && !find("#unsaved").hidden) event.preventDefault();
  });
  find("#own-answer").onclick = showOwn;
  find("#reset").onclick = () => {
    save(replacing(record(), undefined));
    showOwn();
  };
  find("#earlier").onclick = () => {
    const { answer: current, earlier } = record();
    save({ answer: earlier.at(-1), earlier: [...(current ? [current] : []), ...earlier.slice(0, -1)] });
    showOwn();
  };
  async function gradeAnswer() {
    const isOwn = fromLink.hidden;
    if ((await grade(file)) && isOwn) save({ passed: true });
  }
  Object.assign(find("#grade"), { onclick: gradeAnswer, disabled: false });

  show(record().answer ?? starter);
  find("#earlier").hidden = record().earlier.length === 0;
  find("#passed").hidden = !record().passed;
  return (/** @type {string} */ shared, /** @type {number | undefined} */ model) => {
    fromLink.hidden = false;
    show(shared, model);
  };
}

/**
 * Fills the field of a `<details>` whenever it is opened. It closes when the answer changes.
 * @param {string} id
 * @param {() => Promise<string | undefined>} text
 */
function offerCopy(id, text) {
  const [details, field, button] = [find(`#${id}`, HTMLDetailsElement), find(`#${id} textarea`, HTMLTextAreaElement), find(`#${id} button`)];
  const label = button.textContent;
  details.ontoggle = async () => {
    [field.value, button.textContent] = ["", label];
    if (details.open) field.value = (await text()) ?? "";
  };
  for (const type of ["input", "change"]) answer.addEventListener(type, () => (details.open = false));
  field.onfocus = () => field.select();
  button.onclick = async () => {
    if (await copy(field)) button.textContent = button.dataset.copied ?? "";
  };
}

/**
 * @param {Exercise} exercise
 * @param {string} link As for `keepAnswer`.
 */
function begin(exercise, link) {
  const page = new URL("./", location.href).href;
  showTask(exercise);
  offerHints(exercise);
  offerCopy("share-answer", async () => {
    const fragment = await fragmentOf({ file: link ? exercise.file : undefined, answer: answer.value, model: modelOfAnswer(exercise) });
    return fragment && `${page}#${fragment}`;
  });
  offerCopy("embed", async () => {
    const frame = { title: document.title, width: "100%", height: 900, loading: "lazy", src: link ? `${page}#${link}` : page };
    return Object.assign(document.createElement("iframe"), frame).outerHTML;
  });
  find("#workspace").hidden = find("footer").hidden = false;
  if (isFramed) find(".whole-chapter a").setAttribute("href", location.href);
  return keepAnswer(exercise, link);
}

/** @param {string} [file] The page's own exercise. */
async function openLink(file) {
  const outcome = await compute({ open: { link: location.hash, file, language: workerLanguage } });
  if (outcome.failed) complain(outcome.headline[language]);
  return /** @type {{ exercise?: Exercise, answer?: string, model?: number }} */ (outcome);
}

/** @param {File} chosen */
async function openFile(chosen) {
  // Unlike `File.text`, this follows a byte-order mark.
  const reader = new FileReader();
  reader.readAsText(chosen.slice(0, FILE_BYTES_MAX));
  await new Promise((resolve) => (reader.onloadend = resolve));
  const file = String(reader.result ?? "");
  const { exercise } = await openLink(file);
  const fragment = exercise && (await fragmentOf({ file }));
  if (fragment) location.hash = fragment;
}

async function openOwn() {
  onFile(find("#choose input", HTMLInputElement), openFile);
  const { exercise, answer: shared, model } = location.hash ? await openLink() : {};
  const link = exercise && (await fragmentOf({ file: exercise.file }));
  if (!exercise || !link) return;
  find("#choose").hidden = true;
  find("h1").textContent = exercise.title;
  document.title = `${exercise.title} · Faultline`;
  find("#brief").replaceChildren(...withCode(exercise.brief));
  const showShared = begin(exercise, link);
  if (typeof shared === "string") showShared(shared, model);
}

/** @param {Exercise} exercise */
async function openBuiltIn(exercise) {
  const showShared = begin(exercise, "");
  // Without a link this only loads the grader, while the reader is reading.
  const { answer: shared, model } = await openLink(exercise.file);
  if (typeof shared === "string") showShared(shared, model);
}

addEventListener("hashchange", () => location.reload());
await (builtIn ? openBuiltIn(JSON.parse(builtIn)) : openOwn());
