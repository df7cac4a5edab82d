// The markdown-it plugin, for VitePress and other generators that use markdown-it.

import { resolve } from "node:path";
import { Embedder, isDesign } from "./embed.js";

/**
 * The parts of markdown-it that are used here.
 * @typedef {{ type: string, info: string, content: string, map: number[] | null, meta: any, children: Token[] | null,
 *   hidden: boolean, attrGet(name: string): string | null }} Token
 * @typedef {{ src: string, env: any, tokens: Token[], Token: new (type: string, tag: string, nesting: 0) => Token }} State
 * @typedef {{ core: { ruler: { push(name: string, rule: (state: State) => void): void } },
 *   renderer: { rules: Record<string, ((tokens: any[], index: number, ...more: any[]) => string) | undefined> } }} MarkdownIt
 */

/**
 * Braces are escaped too, because some generators read the HTML as a template.
 * @param {string} text
 */
const escaped = (text) => text.replace(/[&<>"{}]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/**
 * @param {import("./embed.js").Element} element
 * @returns {string}
 */
function html({ tagName, properties, children }) {
  const attributes = Object.entries(properties).map(([name, value]) => ` ${name}="${escaped(value)}"`);
  return `<${tagName}${attributes.join("")}>${tagName === "img" ? "" : `${children.map(html).join("")}</${tagName}>`}`;
}

/**
 * The URL of the link that is all of the paragraph whose content is at this index.
 * @param {Token[]} tokens
 * @param {number} index
 */
function loneLink(tokens, index) {
  const [opening, parts] = [tokens[index - 1], (tokens[index].children ?? []).filter(({ type, content }) => type !== "text" || content)];
  const isAlone = parts[0]?.type === "link_open" && parts.findIndex(({ type }) => type === "link_close") === parts.length - 1;
  return opening?.type === "paragraph_open" && isAlone ? parts[0].attrGet("href") : null;
}

/**
 * @param {MarkdownIt} md
 * @param {import("./embed.js").Options} [options]
 */
export default function markdownItFaultline(md, options = {}) {
  /** @type {{ srcDir: string, site: { base: string } } | undefined} */
  const vitePress = Reflect.get(globalThis, "VITEPRESS_CONFIG");
  const embedder = new Embedder({ ...(vitePress && { publicDir: resolve(vitePress.srcDir, "public"), base: vitePress.site.base }), ...options });
  const src = escaped(embedder.script);

  // VitePress compiles a page as a Vue template, which has no scripts and would take the element for a component.
  md.renderer.rules.faultline = (tokens, index) =>
    vitePress
      ? `<div class="faultline"><div v-pre>${html(tokens[index].meta)}</div><component is="script" src="${src}" defer></component></div>\n`
      : `<div class="faultline">${html(tokens[index].meta)}<script src="${src}" defer></script></div>\n`;

  md.core.ruler.push("faultline", (state) => {
    const document = { path: state.env?.path ?? state.env?.page?.inputPath, source: state.src };
    const tokenOf = (/** @type {import("./embed.js").Element} */ embed) => Object.assign(new state.Token("faultline", "", 0), { meta: embed });
    state.tokens = state.tokens.flatMap((token, index, tokens) => {
      const { type, info, content, map } = token;
      if (type === "fence" && isDesign(info.trim())) {
        const embed = tokenOf(embedder.ofBlock({ info: info.trim(), code: content, line: (map?.[0] ?? 0) + 1 }, document));
        return options.keepCode === false ? [embed] : [token, embed];
      }
      const embed = type === "inline" && embedder.ofLink(loneLink(tokens, index) ?? "");
      if (!embed) return [token];
      tokens[index - 1].hidden = tokens[index + 1].hidden = true;
      return [tokenOf(embed)];
    });
  });
}
