// The blog set-ups of docs/guide/npm.md, as they are written there: built twice under a base path, and visited in a browser
// on a plain host, on one that strips slashes, and under the generator's own servers.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { launch, open } from "./lib/browser.mjs";
import { TITLE, block, post, project, repository } from "./lib/package.mjs";
import { serve } from "./lib/server.mjs";

const manual = await readFile(join(repository, "docs/guide/npm.md"), "utf8");
const INDEX = '<!doctype html><meta charset="utf-8"><a href="/blog/post/">Payments</a>';

/** A generator's section of the manual: its text, its blocks by language, and those that name their file. */
function documented(name) {
  const [, text] = new RegExp(`^### ${name} .+([^]*?)^##`, "m").exec(manual);
  const entries = (pattern) => Object.fromEntries([...text.matchAll(pattern)].map(([, key, code]) => [key, code]));
  return { text, blocks: entries(/^```(\w+)\n([^]*?)^```/gm), files: entries(/^```\w+\n(?:\/\/|#|<!--) (\S+).*\n([^]*?)^```/gm) };
}

/**
 * `nested` has two more blocks in the generator's own containers. `ignored` is deleted between the builds, as on a host that keeps
 * the generator's cache but starts from a clean checkout.
 */
const plugins = {
  Astro: {
    command: ["astro", "build"],
    previews: ["astro preview --host 127.0.0.1 --port PORT", "astro dev --host 127.0.0.1 --port PORT"],
    path: "src/posts/post.md",
    built: "dist",
    ignored: "public/faultline-embed",
    nested: `<details>\n\n${block("py faultline")}\n${block("python {2} faultline")}\n</details>\n`,
    files: {
      "src/content.config.js": `import { defineCollection } from "astro:content";
        import { glob } from "astro/loaders";
        export const collections = { posts: defineCollection({ loader: glob({ pattern: "*.md", base: "src/posts" }) }) };`,
      "src/Page.astro": `---\nimport { ClientRouter } from "astro:transitions";\n---
        <html><head><meta charset="utf-8" /><ClientRouter /></head><body><slot /></body></html>`,
      "src/pages/index.astro": '---\nimport Page from "../Page.astro";\n---\n<Page><a href="/blog/post/">Payments</a></Page>',
      "src/pages/post.astro": `---\nimport { getEntry, render } from "astro:content";
        import Page from "../Page.astro";
        const { Content } = await render(await getEntry("posts", "post"));\n---\n<Page><Content /></Page>`,
    },
  },
  Docusaurus: {
    command: ["docusaurus", "build"],
    previews: ["docusaurus serve --no-open --host 127.0.0.1 --port PORT", "docusaurus start --no-open --host 127.0.0.1 --port PORT"],
    path: "blog/post.md",
    built: "build",
    ignored: "static",
    // MDX has no links in angle brackets. The list of posts must show no embed, so that it loads no script.
    text: post.replace(/<(https:.*)>/, "$1").replace("# Payments", "{/* truncate */}"),
    nested: `import Tabs from "@theme/Tabs";\nimport TabItem from "@theme/TabItem";\n
<Tabs>\n  <TabItem value="a">\n${block('python title="a.py" faultline').replace(/^(?=.)/gm, "    ")}  </TabItem>\n</Tabs>\n
:::note\n${block("py faultline")}:::\n`,
    files: { "package.json": '{ "private": true, "browserslist": ["last 1 chrome version"] }' },
  },
  Hexo: {
    command: ["hexo", "generate"],
    previews: ["hexo server --ip 127.0.0.1 --port PORT"],
    path: "source/_posts/post.md",
    built: "public",
    nested: `{% blockquote %}\n${block("py faultline")}\n${block("python faultline mark:2")}{% endblockquote %}\n`,
    files: {
      "package.json": '{ "private": true, "hexo": { "version": "8" } }',
      "_config.yml": "url: https://example.com/blog\npermalink: :title/\ntheme: plain\n",
      // Hexo looks for plugins only in the blog's own node_modules.
      "scripts/renderer.js": 'for (const name of ["hexo-renderer-marked", "hexo-server"]) await hexo.loadPlugin(require.resolve(name));',
      "source/index.html": INDEX,
      "themes/plain/layout/post.njk": '<!doctype html><meta charset="utf-8">{{ page.content }}',
    },
  },
  VitePress: {
    command: ["vitepress", "build"],
    previews: ["vitepress preview --port PORT", "vitepress dev --host 127.0.0.1 --port PORT"],
    path: "post.md",
    built: ".vitepress/dist",
    address: "post.html",
    nested: `::: code-group\n${block("python:line-numbers [One] faultline")}${block("py{2} [Two] faultline")}:::\n`,
    files: { "index.md": "[Payments](post.md)\n" },
  },
};

const recipes = {
  Hugo: {
    command: ["hugo", "--minify"],
    previews: ["hugo server --renderToMemory --baseURL http://127.0.0.1/blog/ --port PORT"],
    path: "content/post.md",
    built: "public",
    files: {
      "hugo.toml": 'baseURL = "https://example.com/blog/"\n',
      "layouts/home.html": INDEX,
      "layouts/page.html": '<!doctype html><meta charset="utf-8">{{ .Content }}',
    },
  },
  MkDocs: {
    command: ["mkdocs", "build", "--strict", "--config-file", "offline.yml"],
    previews: ["mkdocs serve --config-file offline.yml --dev-addr 127.0.0.1:PORT"],
    withoutSlashes: "--no-directory-urls",
    path: "docs/post.md",
    built: "site",
    files: {
      // The default theme loads its highlighter from another host.
      "offline.yml": "INHERIT: mkdocs.yml\ntheme: { name: mkdocs, highlightjs: false }\n",
      "docs/index.md": "[Payments](post.md)\n",
    },
  },
};

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

async function succeed(blog, command) {
  const { code, output, complaint } = await blog.tool(...command);
  assert.equal(code, 0, output + complaint);
}

/** Plays the post's first embed, which is a counterexample. */
async function play(page) {
  const embed = page.locator("fault-line").first();
  await embed.scrollIntoViewIfNeeded();
  await embed.getByRole("button", { name: /^Play/ }).click();

  const run = embed.frameLocator("iframe");
  await run.locator(".is-violated").first().waitFor();
  await run.getByText(TITLE).first().waitFor();
}

/** Reads the post after a navigation, after a direct load and without JavaScript. */
async function read(blog, { built, address = "post/" }, { embeds, blocks, links, alt }) {
  const site = await serve({ root: join(blog.folder, built), under: "/blog/", policy: null });

  const visit = await open(browser, site.url, { reducedMotion: "reduce" });
  const { page } = visit;
  // Until its router has started, a link would load a new document.
  await page.waitForFunction(() => document.documentElement.dataset.hasHydrated !== "false");
  assert.equal(await page.locator("fault-line").count(), 0);
  await page.getByRole("link", { name: "Payments" }).first().click();
  await play(page);

  assert.equal(await page.locator("fault-line").count(), embeds);
  assert.equal(await page.locator("pre", { hasText: "class Bank" }).count(), blocks);
  assert.equal(await page.locator("a[href*='example.org']").count(), links);
  assert.equal(await page.locator(".vp-code-group fault-line, figcaption").count(), 0, "an embed is no tab, and a mark is no caption");

  await page.goto(site.url + address);
  await play(page);
  visit.assertQuiet();
  await visit.close();

  const scriptless = await browser.newPage({ javaScriptEnabled: false });
  await scriptless.goto(site.url + address);
  const pictures = await scriptless.locator("fault-line img").evaluateAll((all) => all.map((it) => ({ alt: it.alt, width: it.naturalWidth, href: it.parentNode.href })));
  assert.equal(pictures.filter(({ width, href }) => width > 0 && site.has(href)).length, embeds);
  assert.ok(pictures[0].alt.includes(alt), pictures[0].alt);
  await scriptless.close();
  await site.close();
}

/** Plays the post's embed on hosts that treat folders in their own ways, and follows its link to the full page. */
async function readElsewhere(blog, { command, withoutSlashes, built, previews, address = "post/" }) {
  if (withoutSlashes) await succeed(blog, [...command, withoutSlashes]);
  const stripping = () => serve({ root: join(blog.folder, built), under: "/blog/", policy: null, stripsSlashes: true });
  for (const start of [stripping, ...previews.map((line) => () => blog.preview(line.split(" ")))]) {
    const site = await start();
    const visit = await open(browser, "about:blank", { reducedMotion: "reduce" });
    try {
      await visit.page.goto(site.url + address);
      await play(visit.page);
      await visit.page.goto(await visit.page.locator("fault-line a").first().evaluate(({ href }) => href));
      await visit.page.locator(".app:not(.embedded)").getByText(TITLE).first().waitFor();
    } finally {
      await visit.close();
      await site.close();
    }
  }
}

for (const [name, generator] of Object.entries(plugins)) {
  test(`${name}: blocks and a link become embeds with pictures, and a wrong block fails the build on its line`, async () => {
    const { command, path, built, ignored, text = post, nested, files } = generator;
    const blog = await project(command[0], { ...documented(name).files, ...files, [path]: `${text}\n${nested}` });

    await succeed(blog, command);
    assert.ok(await readFile(join(blog.folder, built, "faultline-embed/fault-line.js")));
    if (ignored) await rm(join(blog.folder, ignored), { recursive: true });
    await succeed(blog, command);
    await read(blog, generator, { embeds: 5, blocks: 4, links: 2, alt: TITLE });
    await readElsewhere(blog, generator);

    await blog.write(path, text.replace("=on", "=on fails"));
    const { code, output, complaint } = await blog.tool(...command);
    assert.ok(code !== 0 && (output + complaint).includes("post.md:40: the block is marked `fails`"), output + complaint);
  });
}

for (const [name, generator] of Object.entries(recipes)) {
  test(`${name}: the recipe embeds the counterexample of a marked block`, async () => {
    const { command, path, files } = generator;
    const recipe = documented(name);
    const [, correct, failing] = /Mark a block as `(.+?)` or `(.+?)`/.exec(recipe.text);
    const text = `---\ntitle: Payments\n---\n\n${block(failing)}\n${block(correct)}\n`;
    const blog = await project(command[0], { ...recipe.files, ...files, [path]: text });

    const { output, complaint } = await blog.faultline(["link", path]);
    const links = output.trim().split("\n");
    assert.equal(links.length, 2, complaint);
    const withLink = (code) => code.replace("1/2pc-coordinator-dies", links[0]);
    await succeed(blog, ["sh", "-ec", withLink(recipe.blocks.sh)]);
    await blog.write(path, text + withLink(recipe.blocks.md));

    await succeed(blog, command);
    await succeed(blog, command);
    await read(blog, generator, { embeds: 1, blocks: 2, links: 0, alt: "What goes wrong" });
    await readElsewhere(blog, generator);
  });
}

test("Hexo: posts, excerpts and pages follow the plugin and its options without `hexo clean`", async () => {
  const { command, path, files } = plugins.Hexo;
  const text = `---\ntitle: Payments\n---\n\n${block("python faultline")}\n<!-- more -->\n`;
  const layouts = { "themes/plain/layout/post.njk": "{{ page.excerpt }}{{ page.content }}", "themes/plain/layout/page.njk": "{{ page.content }}" };
  const blog = await project("hexo-cache", { ...files, ...layouts, [path]: text, "source/about.md": text });

  const plugin = (options) => `require("faultline/hexo")(hexo, ${JSON.stringify(options)});`;
  for (const [script, language] of [[""], [plugin({ lang: "en" }), "en"], [plugin({ lang: "zh" }), "zh"], [""]]) {
    await blog.write("scripts/faultline.js", script);
    await succeed(blog, command);
    const pages = await Promise.all(["post/index.html", "about.html"].map((file) => readFile(join(blog.folder, "public", file), "utf8")));
    const languages = [...pages.join("").matchAll(/<fault-line src="[^"]*lang=(\w+)/g)].map(([, code]) => code);
    assert.deepEqual(languages, language ? [language, language, language] : [], script);
  }
});
