// The Hexo plugin. It reads a post's text, because Hexo highlights fenced blocks before any Markdown renderer sees them.

import { createReadStream, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { Embedder } from "./embed.js";
import { fences } from "./fences.js";
import { htmlWithScript, unescaped } from "./html.js";
import { FOLDER, SITE } from "./site.js";

/**
 * The parts of Hexo that are used here.
 * @typedef {{ content: string, full_source?: string }} Post
 * @typedef {{ source: string, raw?: string, content?: string }} StoredPost
 * @typedef {{ toArray(): StoredPost[], update(query: object, changes: object): Promise<unknown> }} Model
 * @typedef {{ register(name: string, filter: (post: Post) => unknown, priority: number): void }} Filters
 * @typedef {object} Hexo
 * @property {{ root: string }} config
 * @property {string} base_dir
 * @property {string} source_dir
 * @property {{ process(): Promise<unknown> }} source
 * @property {(name: string) => Model} model
 * @property {{ filter: Filters, generator: { register(name: string, routes: () => object[]): void } }} extend
 */

/** Hexo's own filters, which highlight blocks, cut excerpts, render posts and save the cache, follow at 10. */
const PRIORITY = 9;
/** Hexo would show these words as the block's caption. */
const MARK = /\s+faultline(\?\S*)?(\s+fails(=\S*)?)?(?!\S)/;
const MAY_EMBED = /faultline|#1\//i;
const LONE_LINK = /<p><a href="([^"]*)"[^>]*>(?:(?!<\/a>).)*<\/a><\/p>/g;

/**
 * @param {Embedder} embedder
 * @param {Post} post In Markdown.
 */
function embedBlocks(embedder, post) {
  const document = { path: post.full_source, source: post.content };
  const lines = post.content.split(/\r?\n/);

  // From the end, so that the indices stay valid.
  for (const { first, last, prefix, margin, info, code } of fences(lines).reverse()) {
    const embed = embedder.ofBlock({ info, code, line: first + 1 }, document);
    if (!embed) continue;

    // Hexo hides this tag's content from the renderer and from Nunjucks.
    const html = `<hexoPostRenderCodeBlock>${htmlWithScript(embed, embedder.script)}</hexoPostRenderCodeBlock>`;

    if (embedder.keepsCode(info)) {
      lines[first] = lines[first].replace(MARK, "");
      lines.splice(last + 1, 0, margin + html);
    } else {
      lines.splice(first, last - first + 1, prefix + html);
    }
  }
  post.content = lines.join("\n");
}

/**
 * @param {Embedder} embedder
 * @param {Post} post In HTML.
 */
function embedLinks(embedder, post) {
  post.content = post.content.replace(LONE_LINK, (paragraph, url) => {
    const embed = embedder.ofLink(unescaped(url));
    return embed ? htmlWithScript(embed, embedder.script) : paragraph;
  });
}

/** The files that an embed loads. Hexo would render a copy in `source/` as pages. */
function routes() {
  const files = readdirSync(SITE, { recursive: true, encoding: "utf8" }).filter((file) => statSync(join(SITE, file)).isFile());
  return files.map((file) => ({ path: `${FOLDER}/${file}`, data: () => createReadStream(join(SITE, file)) }));
}

/**
 * Hexo renders a post again only if its file has changed, but an embed also depends on this plugin and its options. So the
 * rendered posts that may have one are marked as changed. Resolves to whether there are any.
 * @param {Hexo} hexo
 */
async function expirePosts(hexo) {
  const posts = ["Post", "Page"].flatMap((name) => hexo.model(name).toArray());
  const expired = posts.filter(({ raw, content }) => content && MAY_EMBED.test(raw ?? ""));
  for (const { source } of expired) {
    const file = join(hexo.source_dir, source).slice(hexo.base_dir.length).replaceAll("\\", "/");
    await hexo.model("Cache").update({ _id: file }, { hash: "", modified: 0 });
  }
  return expired.length > 0;
}

/**
 * @param {Hexo} hexo
 * @param {import("./embed.js").Options} [options]
 */
export default function hexoFaultline(hexo, options = {}) {
  const embedder = new Embedder({ base: hexo.config.root, ...options });

  hexo.extend.filter.register("before_post_render", (post) => embedBlocks(embedder, post), PRIORITY);
  hexo.extend.filter.register("after_post_render", (post) => embedLinks(embedder, post), PRIORITY);
  if (!options.site) hexo.extend.generator.register("faultline", routes);

  // At the start for a cache from before the plugin was added, and at the end in case it is removed.
  let isFirstBuild = true;
  async function refresh() {
    if (isFirstBuild && (await expirePosts(hexo))) await hexo.source.process();
    isFirstBuild = false;
  }
  hexo.extend.filter.register("before_generate", refresh, PRIORITY);
  hexo.extend.filter.register("before_exit", () => expirePosts(hexo), PRIORITY);
}

// What `require` returns: Hexo's scripts are CommonJS.
export { hexoFaultline as "module.exports" };
