// The files that an embed loads, and their copy in a blog's public folder.

import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const SITE = fileURLToPath(new URL("../site/", import.meta.url));
/** Not `faultline`, which may hold the site archive. */
export const FOLDER = "faultline-embed";
const MARKER = "generated.txt";

/** @param {string} path */
export const textOf = (path) => (existsSync(path) ? readFileSync(path, "utf8") : undefined);

/**
 * Call it before any page is rendered: a generator may copy its public folder first, or take all pages from a cache.
 * @param {import("./embed.js").Options} options
 */
export function copySite({ publicDir = "public", site }) {
  if (site) return;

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
