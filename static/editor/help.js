// <faultline-help data-page="tutorial|reference|backup">: the help beside the playground's editor.

import { element, fetched, language, reference, sentence } from "./reference.js";

const WORDS = {
  open: { en: "Open in the editor", zh: "在编辑器中打开" },
  failed: { en: "This panel could not be loaded. Check your connection.", zh: "加载失败，请检查网络连接。" },
};

async function referencePage() {
  const sections = (await reference()).map(({ id, title, note, entries }) => {
    const rows = entries.flatMap((entry) => [element("dt", "", element("code", "", entry.code)), element("dd", "", ...sentence(entry))]);
    const heading = Object.assign(element("h3", "", title[language()]), { id: `reference-${id}` });
    return element("section", "", heading, ...(note ? [element("p", "", ...sentence(note))] : []), element("dl", "", ...rows));
  });
  return element("div", "", ...sections);
}

/**
 * Replaces the editor's text, as pasting would.
 * @param {string} text
 */
function open(text) {
  const area = document.querySelector("faultline-editor textarea");
  if (!(area instanceof HTMLTextAreaElement)) return;
  area.value = text;
  area.dispatchEvent(new Event("change", { bubbles: true }));
  area.dispatchEvent(new InputEvent("input", { bubbles: true, inputType: "insertFromPaste" }));
  // On a narrow screen, this panel covers the editor.
  const tab = document.getElementById("show-program");
  if (tab?.offsetParent) tab.click();
}

async function tutorialPage() {
  const file = language() === "zh" ? "../playground.zh.txt" : "../playground.txt";
  const markup = await (await fetched(file)).text();
  // The file is the site's own, so its markup is trusted.
  const page = Object.assign(element("div", ""), { innerHTML: markup });
  page.querySelector("h1")?.remove();
  page.querySelector("p + p")?.remove();
  // The rest of the manual is not part of the site.
  for (const link of page.querySelectorAll("a")) link.replaceWith(...link.childNodes);
  for (const block of page.querySelectorAll("pre, table")) block.setAttribute("tabindex", "0");
  for (const code of page.querySelectorAll("code.language-python")) {
    const text = code.textContent ?? "";
    const button = element("button", "button first", WORDS.open[language()]);
    button.addEventListener("click", () => open(text));
    if (text.startsWith('"""')) code.parentElement?.before(element("p", "", button));
  }
  return page;
}

/** @param {HTMLElement} panel It dispatches `change` after an import. */
async function backupPage(panel) {
  const { backupForm } = await import("../study/backup-form.js");
  return backupForm(() => panel.dispatchEvent(new Event("change", { bubbles: true })));
}

/** @type {Record<string, (panel: HTMLElement) => Promise<HTMLElement>>} */
const PAGES = { tutorial: tutorialPage, reference: referencePage, backup: backupPage };

class Help extends HTMLElement {
  static observedAttributes = ["data-page"];

  #observer = new MutationObserver(() => this.#show());
  #requests = 0;

  connectedCallback() {
    this.#observer.observe(document.documentElement, { attributeFilter: ["lang"] });
    this.focus({ preventScroll: true });
  }

  disconnectedCallback() {
    this.#observer.disconnect();
  }

  attributeChangedCallback() {
    void this.#show();
  }

  async #show() {
    const request = ++this.#requests;
    const loading = PAGES[this.dataset.page ?? "reference"](this);
    const page = await loading.catch(() => element("p", "warning", WORDS.failed[language()]));
    if (request !== this.#requests) return;
    this.replaceChildren(page);
    this.scrollTop = 0;
  }
}

if (!customElements.get("faultline-help")) customElements.define("faultline-help", Help);
