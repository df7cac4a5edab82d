// Embeds in mdast, the Markdown syntax tree of remark, Astro and Docusaurus.

/** @import { Document, Element, Embedder } from "./embed.js" */
/**
 * The parts of a node that are used here.
 * @typedef {object} Node
 * @property {string} type
 * @property {Node[]} [children]
 * @property {string} [value]
 * @property {string} [url]
 * @property {string | null} [lang]
 * @property {string | null} [meta]
 * @property {{ start: { line: number } }} [position]
 * @property {object} [data]
 */

/**
 * The embed of a marked block, or of a paragraph that is only a link to a run.
 * @param {Embedder} embedder
 * @param {Node} node
 * @param {Document} document
 */
export function embedOf(embedder, node, document) {
  if (node.type === "code") {
    const info = `${node.lang ?? ""} ${node.meta ?? ""}`;
    return embedder.ofBlock({ info, code: node.value ?? "", line: node.position?.start.line ?? 1 }, document);
  }

  const [link, ...others] = node.children ?? [];
  return node.type === "paragraph" && link?.type === "link" && others.length === 0 ? embedder.ofLink(link.url ?? "") : undefined;
}

/**
 * A node that becomes a `div` with these hast elements, without the raw HTML that many pipelines drop.
 * @param {object[]} hChildren
 * @returns {Node}
 */
export const container = (...hChildren) => ({ type: "faultline", children: [], data: { hName: "div", hProperties: { className: ["faultline"] }, hChildren } });

/**
 * @param {Element} embed
 * @param {string} src The URL of the script that defines it.
 */
export const nodeWithScript = (embed, src) => container(embed, { type: "element", tagName: "script", properties: { src, defer: true }, children: [] });

/**
 * A remark transformer that adds the embeds.
 * @param {Embedder} embedder
 * @param {(embed: Element) => Node[]} nodesOf
 */
export function transformer(embedder, nodesOf) {
  /**
   * What takes a node's place.
   * @param {Node} node
   * @param {Document} document
   * @returns {Node[]}
   */
  function transformed(node, document) {
    const embed = embedOf(embedder, node, document);
    if (embed) return node.type === "code" && embedder.keepsCode(node.lang ?? "") ? [node, ...nodesOf(embed)] : nodesOf(embed);

    node.children &&= node.children.flatMap((child) => transformed(child, document));
    return [node];
  }

  return (/** @type {Node} */ tree, /** @type {{ path?: string, value?: unknown }} */ file) => {
    transformed(tree, { path: file.path, source: String(file.value ?? "") });
  };
}
