// The Astro integration, for both of its Markdown processors.

import { fileURLToPath } from "node:url";
import { Embedder } from "./embed.js";
import { embedOf, nodeWithScript } from "./mdast.js";
import remarkFaultline from "./remark.js";
import { copySite } from "./site.js";

/** @import { Options } from "./embed.js" */
/** @import { Node } from "./mdast.js" */
/**
 * The parts of Astro and Sätteri that are used here.
 * @typedef {{ name: string, options: Record<string, unknown[]> }} Processor
 * @typedef {{ base: string, publicDir: URL, markdown: { processor?: Processor } }} Config
 * @typedef {{ source: string, fileURL?: URL, insertAfter(node: Node, added: Node): void, replaceNode(node: Node, added: Node): void }} Context
 */

/** @param {Options} options */
function satteriFaultline(options) {
  const embedder = new Embedder(options);

  /**
   * @param {Node} node
   * @param {Context} context
   */
  function visit(node, context) {
    const embed = embedOf(embedder, node, { path: context.fileURL && fileURLToPath(context.fileURL), source: context.source });
    if (!embed) return;

    const added = nodeWithScript(embed, embedder.script);
    if (node.type === "code" && embedder.keepsCode(node.lang ?? "")) context.insertAfter(node, added);
    else context.replaceNode(node, added);
  }

  // Astro discards its cached posts when its configuration changes as JSON, so that includes these options.
  return { name: `faultline ${JSON.stringify(options)}`, options: { position: true }, code: visit, paragraph: visit };
}

/** @param {Options} [given] */
export default function astroFaultline(given = {}) {
  /** @param {{ config: Config }} astro */
  function setUp({ config }) {
    const options = { base: config.base.replace(/^\/?/, "/"), publicDir: fileURLToPath(config.publicDir), ...given };

    const { processor } = config.markdown;
    if (processor?.name === "satteri") processor.options.mdastPlugins.push(satteriFaultline(options));
    else if (processor?.name === "unified") processor.options.remarkPlugins.push([remarkFaultline, options]);
    else throw new Error("faultline: faultline/astro needs Astro 7 with the satteri or unified processor. In an older Astro, add faultline/remark to markdown.remarkPlugins.");

    copySite(options);
  }

  return { name: "faultline", hooks: { "astro:config:setup": setUp } };
}
