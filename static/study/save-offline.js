// *Save for offline* on the interview path: every stop and flashcard in this language, and the app that plays their figures.

import { site } from "../chapter/page.js";
import { requestPersistence } from "../editor/persistence.js";
import { canKeep, keep, version } from "../offline.js";
import { say } from "./controls.js";
import { find } from "./page.js";

/** So many files are downloaded at a time. */
const BATCH = 12;

const button = find("#save-offline", HTMLButtonElement);
const status = find("#offline-status");
const { files = "", megabytes } = button.dataset;
const addresses = files.split(" ").map((file) => new URL(file.replace(/index\.html$/, ""), site).href);

/** Whether this version of the site is saved, or an earlier one. */
async function saved() {
  const names = (await caches.keys()).filter((name) => name.startsWith(`faultline ${site} `));
  const hasAll = async (/** @type {string} */ name, /** @type {string[]} */ wanted) => {
    const kept = new Set((await (await caches.open(name)).keys()).map(({ url }) => url));
    return wanted.every((address) => kept.has(address));
  };
  const pages = addresses.filter((address) => address.endsWith("/"));
  for (const name of names.reverse()) {
    const isCurrent = name.endsWith(` ${version}`);
    if (await hasAll(name, isCurrent ? addresses : pages)) return isCurrent ? "current" : "earlier";
  }
  return undefined;
}

async function show() {
  const copy = await saved();
  const action = copy ? say("Update the offline copy", "更新离线内容") : say("Save for offline", "离线保存");
  button.textContent = say(`${action} (${megabytes} MB)`, `${action}（${megabytes} MB）`);
  button.hidden = copy === "current";
  button.disabled = false;
  status.textContent = copy === "current" ? say("✓ All questions and flashcards are saved for offline use.", "✓ 全部题目和闪卡都已保存，可以离线使用。") : "";
}

async function save() {
  button.disabled = true;
  status.textContent = "";
  requestPersistence();
  for (let done = 0; done < addresses.length; done += BATCH) {
    const percent = Math.round((100 * done) / addresses.length);
    button.textContent = say(`Saving… ${percent}%`, `正在保存… ${percent}%`);
    if (!(await keep(addresses.slice(done, done + BATCH)))) break;
  }

  await show();
  status.textContent ||= say(
    "Not everything could be saved. Check your connection and free storage, then reload this page and try again.",
    "没能全部保存。请检查网络和存储空间，刷新本页后再试。",
  );
}

if (canKeep) {
  button.onclick = save;
  navigator.serviceWorker.ready.then(show);
}
