// The remark plugin, for Astro and other generators that use remark.

import { Embedder, isDesign } from "./embed.js";

/**
 * The parts of an mdast node that are used here.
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

/** @param {import("./embed.js").Options} [options] */
export default function remarkFaultline(options = {}) {
  const embedder = new Embedder(options);

  /**
   * A node that becomes this element, without the raw HTML that many pipelines drop.
   * @param {import("./embed.js").Element} embed
   * @returns {Node}
   */
  function nodeOf(embed) {
    const script = { type: "element", tagName: "script", properties: { src: embedder.script, defer: true }, children: [] };
    return { type: "faultline", data: { hName: "div", hProperties: { className: ["faultline"] }, hChildren: [embed, script] } };
  }

  /**
   * What takes a node's place.
   * @param {Node} node
   * @param {import("./embed.js").Document} document
   * @returns {Node[]}
   */
  function transformed(node, document) {
    const [info, [link, ...others]] = [`${node.lang} ${node.meta ?? ""}`, node.children ?? []];
    if (node.type === "code" && isDesign(info)) {
      const embed = nodeOf(embedder.ofBlock({ info, code: node.value ?? "", line: node.position?.start.line ?? 1 }, document));
      return options.keepCode === false ? [embed] : [node, embed];
    }
    const embed = node.type === "paragraph" && link?.type === "link" && others.length === 0 && embedder.ofLink(link.url ?? "");
    if (embed) return [nodeOf(embed)];
    node.children &&= node.children.flatMap((child) => transformed(child, document));
    return [node];
  }

  return (/** @type {Node} */ tree, /** @type {{ path?: string, value?: unknown }} */ file) => {
    transformed(tree, { path: file.path, source: String(file.value ?? "") });
  };
}
