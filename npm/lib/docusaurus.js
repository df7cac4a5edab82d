// The Docusaurus plugin.

import { Embedder } from "./embed.js";
import { container, transformer } from "./mdast.js";
import { copySite } from "./site.js";

/**
 * @param {string} name
 * @param {Record<string, string | null>} attributes
 * @param {import("./mdast.js").Node[]} children
 */
const jsx = (name, attributes, ...children) => ({
  type: "mdxJsxFlowElement",
  name,
  attributes: Object.entries(attributes).map(([name, value]) => ({ type: "mdxJsxAttribute", name, value })),
  children,
});

/**
 * Returns a remark plugin.
 * @param {import("./embed.js").Options} [options]
 */
export default function docusaurusFaultline(options = {}) {
  // `docusaurus serve` redirects `index.html` to its folder, but loses the site's base path.
  const embedder = new Embedder(options, "");
  copySite({ publicDir: "static", ...options });

  /** @param {import("./embed.js").Element} embed */
  function nodesOf(embed) {
    // Otherwise Docusaurus takes the picture's link for a route, and reports it as broken.
    const link = embed.children[0].properties;
    link.href = link.href.replace(/^\//, "pathname:///");

    // React does not run a script that it renders after a navigation, but `Head` does.
    return [container(embed), jsx("Head", {}, jsx("script", { src: embedder.script, defer: null }))];
  }

  return () => transformer(embedder, nodesOf);
}
