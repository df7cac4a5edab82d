// The language reference. Completion, hover help, the reference panel and docs/reference/language.md all come from reference.json.

/** @typedef {{ en: string, zh: string }} Text */
/**
 * `name` is the word that it explains. That is a member of the class `of`, a keyword argument if it has `option`, and
 * otherwise a global name. With `words`, the code is a list of names of that type.
 * @typedef {Text & { code: string, name?: string, of?: string, option?: string, words?: string }} Entry
 */
/** @typedef {{ id: string, title: Text, note?: Text, entries: Entry[] }} Section */

export const language = () => (document.documentElement.lang.startsWith("zh") ? "zh" : "en");

/** @param {string} name A path from this folder. */
export async function fetched(name) {
  const response = await fetch(new URL(name, import.meta.url));
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  return response;
}

/** @type {Promise<Section[]> | undefined} */
let loading;

export function reference() {
  loading ??= fetched("reference.json").then((response) => response.json());
  // The next use tries again.
  loading.catch(() => (loading = undefined));
  return loading;
}

/**
 * An element whose strings are text, never markup.
 * @param {string} tag
 * @param {string} className
 * @param {(Node | string)[]} children
 */
export function element(tag, className, ...children) {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...children);
  return created;
}

/**
 * A sentence of the reference, with its code spans.
 * @param {Partial<Text>} text
 */
export const sentence = (text) =>
  (text[language()] ?? "")
    .replaceAll("**", "")
    .split("`")
    .map((piece, index) => (index % 2 ? element("code", "", piece) : piece));
