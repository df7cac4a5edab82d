// The remark plugin.

import { Embedder } from "./embed.js";
import { nodeWithScript, transformer } from "./mdast.js";
import { copySite } from "./site.js";

/** @param {import("./embed.js").Options} [options] */
export default function remarkFaultline(options = {}) {
  const embedder = new Embedder(options);
  copySite(options);
  return transformer(embedder, (embed) => [nodeWithScript(embed, embedder.script)]);
}
