// What every plugin does: make the embed of a block or a link (docs/guide/npm.md).

import { capture } from "./command.js";
import { unescaped } from "./html.js";
import { FOLDER, textOf } from "./site.js";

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

/** What the command line says of a document whose fence it does not take for marked. */
const UNMARKED = "faultline: there is no design in ";

/**
 * @param {string} tagName
 * @param {Record<string, string>} properties
 * @param {Element[]} children
 * @returns {Element}
 */
const element = (tagName, properties, ...children) => ({ type: "element", tagName, properties, children });

/**
 * How many lines of its file precede the source: generators remove the front matter.
 * @param {Document} document
 */
function linesBefore({ path, source }) {
  const [file, body] = [(path && textOf(path)?.replaceAll("\r\n", "\n")) || "", source.replaceAll("\r\n", "\n")];
  const linesUpTo = (/** @type {string} */ text) => text.slice(0, Math.max(text.indexOf(body.trim()), 0)).split("\n").length;
  return Math.max(linesUpTo(file) - linesUpTo(body), 0);
}

/**
 * A link with this key, unless it has it already or there is no value.
 * @param {string} link
 * @param {string} key
 * @param {string | undefined} value
 */
const withDefault = (link, key, value) => (value && !new RegExp(`[?&]${key}=`).test(link) ? link.replace(/\?|$/, `?${key}=${value}&`).replace(/&$/, "") : link);

export class Embedder {
  #root;
  #page;
  #lang;
  #keepsCode;

  /**
   * @param {Options} options
   * @param {string} page The app's name in its folder. The development servers of Astro and VitePress have no page for the folder itself.
   */
  constructor({ base = "/", site, lang, keepCode }, page = "index.html") {
    if (lang && !["en", "zh"].includes(lang)) throw new Error(`faultline: the option lang is "en" or "zh", not ${JSON.stringify(lang)}.`);
    this.#root = `${(site ?? `${base.replace(/\/$/, "")}/${FOLDER}`).replace(/\/$/, "")}/`;
    this.#page = this.#root + page;
    this.#lang = lang;
    this.#keepsCode = keepCode !== false;
  }

  /**
   * Whether a marked block's code stays above its embed. A figure's edits are not for the reader.
   * @param {string} info
   */
  keepsCode(info) {
    return this.#keepsCode && !/^[\s{.]*toml\b/i.test(info);
  }

  /** The URL of the script that defines the element. */
  get script() {
    return `${this.#root}fault-line.js`;
  }

  /**
   * The embed of a marked block, or nothing for any other. The command line decides which it is, as it does for `explore`.
   * Throws if the block does not compile, has an edit that does not apply, or is marked `fails` and has no counterexample.
   * @param {{ info: string, code: string, line: number }} block `line` is that of its opening fence.
   * @param {Document} document
   */
  ofBlock({ info, code, line }, document) {
    if (!/faultline/i.test(info)) return undefined;

    const name = /\.(mdx?|markdown)$/i.test(document.path ?? "") ? `${document.path}` : "document.md";
    const fence = "~".repeat(3 + Math.max(0, ...(code.match(/~+/g) ?? []).map((run) => run.length)));
    const text = `${"\n".repeat(linesBefore(document) + line - 1)}${fence}${info}\n${code.replace(/\n$/, "")}\n${fence}\n`;

    const embed = this.#of(name, new Map([[name, text]]));
    if (typeof embed !== "string") return embed;
    if (embed.startsWith(UNMARKED)) return undefined;
    throw new Error(embed.trim());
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
    const isLive = /^[^?]*-sandbox(\?|$)|[?&]figure\.(hide=|controls=|edits=3\.)/.test(link);
    const isSql = link.startsWith("1/sql?");
    const shown = withDefault(withDefault(link, "picture", isTaken || isLive || isSql ? undefined : "steps"), "lang", this.#lang);
    const { code, output: picture, errors } = capture(["export", shown, "--as", "svg"]);
    if (code !== 0) return errors;
    const [, width = "", height = ""] = /width="(\d+)" height="(\d+)"/.exec(picture) ?? [];
    const alt = unescaped(/<title>([^<]*)/.exec(picture)?.[1] ?? "");
    // Inside the page, the picture survives a generator's cache of rendered pages.
    const src = `data:image/svg+xml;base64,${Buffer.from(picture).toString("base64")}`;
    const href = `${this.#page}#${shown}`;
    // With a target, a generator's router leaves the link alone.
    const fallback = element("a", { href, target: "_self" }, element("img", { src, width, height, alt, style: "max-width:100%;height:auto" }));
    return element("fault-line", { src: href, theme: "host" }, fallback);
  }
}
