// The npm package's Markdown plugins, in real site generators.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { join } from "node:path";
import { launch, open } from "./lib/browser.mjs";
import { execute, payments, project } from "./lib/package.mjs";
import { serve } from "./lib/server.mjs";

const TITLE = "<img src=x onerror=alert(1)> {{ 6 * 7 }} & 'twice'?";
const post = `${payments.replace("Does a retry charge the order twice?", TITLE)}
<https://example.org/faultline/#1/2pc?seed=7&crash=c@12ms>

A link [in a sentence](https://example.org/faultline/#1/2pc) stays, as does one to something else:

[other](https://example.org/#1/nothing-of-ours)
`;

const generators = {
  astro: {
    post: "src/pages/post.md",
    built: "dist",
    under: "/",
    page: "post/",
    files: { "astro.config.mjs": 'import faultline from "faultline/remark";\nexport default { markdown: { remarkPlugins: [faultline] } };\n' },
  },
  vitepress: {
    post: "post.md",
    built: ".vitepress/dist",
    under: "/blog/",
    page: "post.html",
    files: {
      ".vitepress/config.mjs": 'import faultline from "faultline/markdown-it";\nexport default { base: "/blog/", markdown: { config: (md) => md.use(faultline) } };\n',
      "index.md": "[Read the post](post.md)\n",
    },
  },
};

let browser;
before(async () => (browser = await launch()));
after(() => browser?.close());

for (const [name, { post: path, built, under, page: address, files }] of Object.entries(generators)) {
  test(`${name}: blocks and a link become embeds with pictures, and a wrong block fails the build on its line`, async () => {
    const blog = await project(name, { ...files, [path]: post, "public/favicon.ico": "" });
    const build = await blog.tool(name, "build");
    assert.equal(build.code, 0, build.output + build.complaint);
    const site = await serve({ root: join(blog.folder, built), under, policy: null, files: { "/favicon.ico": "" } });

    // A generator with a router must load the element's script after a navigation too.
    const visit = await open(browser, site.url + (files["index.md"] ? "" : address), { reducedMotion: "reduce" });
    const { page } = visit;
    if (files["index.md"]) await page.getByRole("link", { name: "Read the post" }).click();
    const first = page.locator("fault-line").first();
    await first.scrollIntoViewIfNeeded();
    await first.getByRole("button", { name: /^Play/ }).click();
    const run = first.frameLocator("iframe");
    await run.locator(".is-violated").first().waitFor();
    await run.getByText(TITLE).first().waitFor();
    assert.deepEqual([await page.locator("fault-line").count(), await page.locator("pre").count(), await page.locator("a[href*='example.org']").count()], [3, 2, 2]);
    visit.assertQuiet();
    await visit.close();

    const scriptless = await browser.newPage({ javaScriptEnabled: false });
    await scriptless.goto(site.url + address);
    const pictures = await scriptless.locator("fault-line img").evaluateAll((all) => all.map(({ alt, naturalWidth }) => [alt, naturalWidth > 0]));
    assert.ok(pictures.length === 3 && pictures.every(([, isDrawn]) => isDrawn) && pictures[0][0].includes(TITLE), `${pictures}`);
    assert.ok(site.has(new URL(await scriptless.locator("fault-line a").last().getAttribute("href"), site.url).href));
    await scriptless.close();
    await site.close();

    await blog.write(path, post.replace("=on", "=on fails"));
    const { code, output, complaint } = await blog.tool(name, "build");
    assert.ok(code !== 0 && (output + complaint).includes("post.md:40: the block is marked `fails`"), output + complaint);
  });
}

test("plain markdown-it takes the options, and a folder that is not the plugin's own is left alone", async () => {
  const render = (options) => `import MarkdownIt from "markdown-it";
    import faultline from "faultline/markdown-it";
    import { readFileSync } from "node:fs";
    console.log(new MarkdownIt().use(faultline, ${JSON.stringify(options)}).render(readFileSync("post.md", "utf8")));`;
  const blog = await project("markdown-it", { "post.md": post, "public/faultline-embed/mine.txt": "" });
  const rendered = (options) => execute("node", ["--input-type=module"], { cwd: blog.folder, input: render(options) });

  const { output } = await rendered({ site: "https://example.com/lab", lang: "zh", keepCode: false });
  assert.equal(output.match(/<fault-line src="https:\/\/example.com\/lab\/index.html#1\/[\w-]+\?lang=zh&#38;picture=steps/g).length, 3);
  assert.ok(output.includes('<script src="https://example.com/lab/fault-line.js" defer>') && !/<pre|<img src=x|\{\{/.test(output), output);
  assert.match((await rendered({})).complaint, /faultline-embed was not made by this plugin/);
});
