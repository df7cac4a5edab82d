// The markdown-it plugin, which VitePress uses too.

import { resolve } from "node:path";
import { Embedder } from "./embed.js";
import { escaped, html, htmlWithScript } from "./html.js";
import { copySite } from "./site.js";

/**
 * The parts of markdown-it that are used here.
 * @typedef {{ type: string, info: string, content: string, map: number[] | null, meta: any, children: Token[] | null,
 *   hidden: boolean, attrGet(name: string): string | null }} Token
 * @typedef {{ src: string, env: any, tokens: Token[], Token: new (type: string, tag: string, nesting: 0) => Token }} State
 * @typedef {(state: State) => void} Rule
 * @typedef {{ core: { ruler: { push(name: string, rule: Rule): void, after(other: string, name: string, rule: Rule): void } },
 *   renderer: { rules: Record<string, ((tokens: any[], index: number, ...more: any[]) => string) | undefined> } }} MarkdownIt
 */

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
 * @param {State} state
 * @param {import("./embed.js").Element} embed
 */
const tokenOf = (state, embed) => Object.assign(new state.Token("faultline", "", 0), { meta: embed });

/**
 * @param {Embedder} embedder
 * @param {State} state
 */
function embedBlocks(embedder, state) {
  const document = { path: state.env?.path ?? state.env?.page?.inputPath, source: state.src };
  /** Every child of a VitePress code group is a tab, so the group's embeds follow it. @type {Token[] | undefined} */
  let afterGroup;

  state.tokens = state.tokens.flatMap((token) => {
    const { type, info, content, map } = token;
    if (type === "container_code-group_open") afterGroup = [];
    if (type === "container_code-group_close") {
      const embeds = afterGroup ?? [];
      afterGroup = undefined;
      return [token, ...embeds];
    }

    const embed = type === "fence" && embedder.ofBlock({ info, code: content, line: (map?.[0] ?? 0) + 1 }, document);
    if (!embed) return [token];

    const added = tokenOf(state, embed);
    if (!afterGroup) return embedder.keepsCode(info) ? [token, added] : [added];
    afterGroup.push(added);
    return [token];
  });
}

/**
 * @param {Embedder} embedder
 * @param {State} state
 */
function embedLinks(embedder, state) {
  state.tokens = state.tokens.map((token, index, tokens) => {
    const embed = token.type === "inline" && embedder.ofLink(loneLink(tokens, index) ?? "");
    if (!embed) return token;

    tokens[index - 1].hidden = tokens[index + 1].hidden = true;
    return tokenOf(state, embed);
  });
}

/**
 * @param {MarkdownIt} md
 * @param {import("./embed.js").Options} [given]
 */
export default function markdownItFaultline(md, given = {}) {
  /** @type {{ srcDir: string, site: { base: string } } | undefined} */
  const vitePress = Reflect.get(globalThis, "VITEPRESS_CONFIG");
  const options = { ...(vitePress && { publicDir: resolve(vitePress.srcDir, "public"), base: vitePress.site.base }), ...given };
  const embedder = new Embedder(options);
  copySite(options);

  // VitePress compiles a page as a Vue template, which has no scripts and would take the element for a component.
  md.renderer.rules.faultline = (tokens, index) =>
    vitePress
      ? `<div class="faultline"><div v-pre>${html(tokens[index].meta)}</div><component is="script" src="${escaped(embedder.script)}" defer></component></div>\n`
      : `${htmlWithScript(tokens[index].meta, embedder.script)}\n`;

  // Before markdown-it-attrs removes the braces from an info string.
  md.core.ruler.after("block", "faultline-blocks", (state) => embedBlocks(embedder, state));
  md.core.ruler.push("faultline-links", (state) => embedLinks(embedder, state));
}
