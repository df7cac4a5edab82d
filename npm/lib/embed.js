// What both Markdown plugins do: make the embed of a block or a link, and copy the files that it loads (docs/npm.md).

import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { capture } from "./command.js";

/**
 * @typedef {object} Options
 * @property {string} [publicDir] The folder whose files the site serves as they are.
 * @property {string} [base] The path under which the site is served.
 * @property {string} [site] The URL of a hosted Faultline, to use instead of a copy.
 * @property {"en" | "zh"} [lang] The language of embeds and pictures.
 * @property {boolean} [keepCode] Whether a block's code stays above its embed.
 */
/** @typedef {{ type: "element", tagName: string, properties: Record<string, string>, children: Element[] }} Element A hast element. */
/** @typedef {{ path?: string, source: string }} Document The Markdown that is being rendered, and the file that it is from. */

/** Not `faultline`, which may hold the site archive. */
const FOLDER = "faultline-embed";
const MARKER = "generated.txt";
const SITE = fileURLToPath(new URL("../site/", import.meta.url));

/** @param {string} path */
const textOf = (path) => (existsSync(path) ? readFileSync(path, "utf8") : undefined);

/**
 * @param {string} tagName
 * @param {Record<string, string>} properties
 * @param {Element[]} children
 * @returns {Element}
 */
const element = (tagName, properties, ...children) => ({ type: "element", tagName, properties, children });

/** @param {string} publicDir */
function copySite(publicDir) {
  const folder = join(publicDir, FOLDER);
  // The index names the other files by their hashes.
  if (textOf(join(folder, "index.html")) === textOf(join(SITE, "index.html"))) return;
  if (existsSync(folder) && !existsSync(join(folder, MARKER))) {
    throw new Error(`faultline: ${folder} was not made by this plugin. Move it away, or set the option publicDir.`);
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, MARKER), "The Faultline plugin replaces this folder when it is updated.\n");
  cpSync(SITE, folder, { recursive: true, filter: (path) => path !== join(SITE, "index.html") });
  // Last, so that an interrupted copy is repeated.
  cpSync(join(SITE, "index.html"), join(folder, "index.html"));
}

/**
 * How many lines of its file precede the source: generators remove the front matter.
 * @param {Document} document
 */
function linesBefore({ path, source }) {
  const [file, body] = [(path && textOf(path)?.replaceAll("\r\n", "\n")) || "", source.replaceAll("\r\n", "\n")];
  const linesUpTo = (/** @type {string} */ text) => text.slice(0, Math.max(text.indexOf(body.trim()), 0)).split("\n").length;
  return Math.max(linesUpTo(file) - linesUpTo(body), 0);
}

/** @param {string} text */
const unescaped = (text) => text.replace(/&(lt|gt|quot|#39|apos|amp);/g, (_, name) => ({ lt: "<", gt: ">", quot: '"', amp: "&" })[/** @type {"lt"} */ (name)] ?? "'");

/**
 * A link with this key, unless it has it already or there is no value.
 * @param {string} link
 * @param {string} key
 * @param {string | undefined} value
 */
const withDefault = (link, key, value) => (value && !new RegExp(`[?&]${key}=`).test(link) ? link.replace(/\?|$/, `?${key}=${value}&`).replace(/&$/, "") : link);

/**
 * Whether a fence's info string may mark a design. The command line reads the rest of it.
 * @param {string} info
 */
export function isDesign(info) {
  const [language, ...words] = info.toLowerCase().split(/[\s{}]+/);
  return ["python", "py"].includes(language) && words.some((word) => word.split("?")[0] === "faultline");
}

export class Embedder {
  #root;
  #lang;

  /** @param {Options} options */
  constructor({ publicDir = "public", base = "/", site, lang }) {
    if (lang && !["en", "zh"].includes(lang)) throw new Error(`faultline: the option lang is "en" or "zh", not ${JSON.stringify(lang)}.`);
    // Now, because a generator may copy its public folder before it renders a page.
    if (!site) copySite(publicDir);
    this.#root = `${(site ?? `${base.replace(/\/$/, "")}/${FOLDER}`).replace(/\/$/, "")}/`;
    this.#lang = lang;
  }

  /** The URL of the script that defines the element. */
  get script() {
    return `${this.#root}fault-line.js`;
  }

  /**
   * Throws if the block does not compile, or is marked `fails` and has no counterexample.
   * @param {{ info: string, code: string, line: number }} block `line` is that of its opening fence.
   * @param {Document} document
   */
  ofBlock({ info, code, line }, document) {
    const name = /\.(mdx?|markdown)$/i.test(document.path ?? "") ? `${document.path}` : "document.md";
    const fence = "~".repeat(3 + Math.max(0, ...(code.match(/~+/g) ?? []).map((run) => run.length)));
    const text = `${"\n".repeat(linesBefore(document) + line - 1)}${fence}${info}\n${code.replace(/\n$/, "")}\n${fence}\n`;
    const embed = this.#of(name, new Map([[name, text]]));
    if (typeof embed === "string") throw new Error(embed.trim());
    return embed;
  }

  /**
   * The embed of a link to a run, or nothing for any other URL.
   * @param {string} url
   */
  ofLink(url) {
    if (!/#1\/[\w-]/.test(url)) return undefined;
    const embed = this.#of(url);
    if (typeof embed !== "string") return embed;
    console.warn(`${url} stays a link. ${embed.trim()}`);
    return undefined;
  }

  /**
   * The element, or the reason why the run cannot be drawn.
   * @param {string} design A URL, or the name of one of the `files`.
   * @param {Map<string, string>} [files]
   */
  #of(design, files) {
    const linked = capture(["link", design], files);
    if (linked.code !== 0) return linked.errors;
    const link = linked.output.trim();
    // A program may have a parameter of that name, which takes precedence.
    const isTaken = capture(["link", withDefault(link, "picture", "steps")]).code !== 0;
    const isSandbox = /^[^?]*-sandbox(\?|$)/.test(link);
    const shown = withDefault(withDefault(link, "picture", isTaken || isSandbox ? undefined : "steps"), "lang", this.#lang);
    const { code, output: picture, errors } = capture(["export", shown, "--as", "svg"]);
    if (code !== 0) return errors;
    const [, width = "", height = ""] = /width="(\d+)" height="(\d+)"/.exec(picture) ?? [];
    const alt = unescaped(/<title>([^<]*)/.exec(picture)?.[1] ?? "");
    // Inside the page, the picture survives a generator's cache of rendered pages.
    const src = `data:image/svg+xml;base64,${Buffer.from(picture).toString("base64")}`;
    const href = `${this.#root}index.html#${shown}`;
    // With a target, a generator's router leaves the link alone.
    const fallback = element("a", { href, target: "_self" }, element("img", { src, width, height, alt, style: "max-width:100%;height:auto" }));
    return element("fault-line", { src: href, theme: "host" }, fallback);
  }
}
