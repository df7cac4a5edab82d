// Exports and imports the backup, in the course, the interview path and the playground. In-app browsers may ignore a
// download, so it also goes as text.

import { requestPersistence } from "../editor/persistence.js";
import { element } from "../editor/reference.js";
import { exported, merge } from "./backup.js";
import { copy, onFile, say } from "./controls.js";
import { VERSION } from "./progress.js";

const FILE_NAME = "faultline-progress.json";
/** Browsers store about 5 million characters for a site, and UTF-8 takes up to 3 bytes for each. */
const MB_MAX = 16;

/**
 * Imports a file or pasted text, and says what came of it.
 * @param {Blob} source
 */
async function imported(source) {
  const name = source instanceof File ? `“${source.name}”` : say("The text", "这段文本");
  if (source.size > MB_MAX * 1024 * 1024) {
    return say(`${name} is larger than ${MB_MAX} MB. Use a backup that was exported here.`, `${name}超过了 ${MB_MAX} MB。请使用从这里导出的备份。`);
  }

  const { version, records, stored } = merge(await source.text().catch(() => ""));
  if (typeof version !== "number") {
    return say(
      `${name} is not a whole backup. Choose the exported ${FILE_NAME} (UTF-8), or paste all of the text from { to }. Nothing was changed.`,
      `${name}不是完整的备份。请选择导出的 ${FILE_NAME}（UTF-8），或粘贴从 { 到 } 的全部文本。现有进度没有改动。`,
    );
  }
  if (version !== VERSION) {
    return say(
      `${name} has version ${version}, and this site reads version ${VERSION}. Import it on a newer site. Nothing was changed.`,
      `${name}的版本是 ${version}，而本站只能读取版本 ${VERSION}。请在更新的站点上导入。现有进度没有改动。`,
    );
  }
  if (stored < records) {
    return say(
      `Only ${stored} of ${records} records were stored: storage is full or blocked, or the others are damaged. Keep the backup.`,
      `${records} 条记录只保存了 ${stored} 条：存储已满或被禁用，或者其余记录已损坏。请保留这份备份。`,
    );
  }
  return say(`Records imported: ${records}. Your other progress and drafts are kept.`, `已导入 ${records} 条记录，原有的进度和草稿仍然保留。`);
}

function download() {
  const href = URL.createObjectURL(new Blob([exported()], { type: "application/json" }));
  Object.assign(document.createElement("a"), { href, download: FILE_NAME }).click();
}

/**
 * @param {string} id
 * @param {string} label
 * @param {() => unknown} onclick
 */
const button = (id, label, onclick) => Object.assign(element("button", "button", label), { id, onclick });

/** @param {() => unknown} onImport */
export function backupForm(onImport) {
  const status = Object.assign(element("p", ""), { id: "transfer" });
  status.setAttribute("role", "status");
  const field = Object.assign(document.createElement("textarea"), { id: "backup-text", className: "field notation", spellcheck: false });
  field.placeholder = say("Paste a backup here", "在这里粘贴备份文本");
  field.setAttribute("aria-label", say("Backup as text", "备份文本"));
  const chooser = Object.assign(document.createElement("input"), { id: "import", className: "unseen", type: "file", accept: ".json,.txt" });

  /** @param {string} text */
  function report(text) {
    status.textContent = text;
    status.scrollIntoView({ block: "nearest" });
  }
  /** @param {Blob} source */
  async function restore(source) {
    const outcome = await imported(source);
    requestPersistence();
    onImport();
    report(outcome);
  }
  async function copyText() {
    field.value = exported();
    const isCopied = await copy(field);
    report(isCopied ? say("Copied. Paste it somewhere safe.", "已复制，请粘贴到备忘录等地方保存。") : say("Copy the selected text.", "请手动复制选中的文本。"));
  }
  onFile(chooser, restore);

  const warning = say(
    "Your progress, answers and drafts are stored only in this browser, which may clear them: Safari can do so after a week without a visit. " +
      "Back them up as a file or as text, which also moves them to another device.",
    "你的进度、答案和草稿只保存在这个浏览器里，可能被浏览器清除，例如 Safari 在一周没有访问后就可能清除。请备份为文件或文本，换设备时也可以用它恢复。",
  );
  const asFile = [button("export", say("Export a file", "导出文件"), download), element("label", "button", chooser, say("Import a file", "导入文件"))];
  const asText = [
    button("export-text", say("Copy as text", "复制为文本"), copyText),
    button("import-text", say("Import the text", "导入文本"), () => restore(new Blob([field.value]))),
  ];
  return element("div", "backup", element("p", "", warning), element("p", "tools", ...asFile), field, element("p", "tools", ...asText), status);
}
