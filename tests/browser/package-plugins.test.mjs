// The npm package's plugins, in each Markdown renderer. package-blogs.test.mjs builds whole blogs with them.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { block, execute, post, project, repository } from "./lib/package.mjs";
import { dist, filesIn } from "./lib/server.mjs";

const own = await project("renderers", {});

const inAstro = (processor, from) => `import { ${processor} } from "${from}";
  import faultline from "faultline/astro";
  const processor = ${processor}();
  faultline(options).hooks["astro:config:setup"]({ config: { base: "/", publicDir: new URL("public/", import.meta.url), markdown: { processor } } });
  const renderer = await processor.createRenderer({ syntaxHighlight: false });
  const render = async (text) => (await renderer.render(text)).code;`;

const inHexo = (renderer) => `import Hexo from "hexo";
  import faultline from "faultline/hexo";
  import { fileURLToPath } from "node:url";
  const hexo = new Hexo(process.cwd(), { silent: true });
  await hexo.init();
  await hexo.loadPlugin(fileURLToPath(import.meta.resolve("${renderer}")));
  faultline(hexo, options);
  const render = async (content) => (await hexo.post.render(null, { content, engine: "md" })).content;`;

/** Scripts that define `render`, given `options`. */
const renderers = {
  "Astro with Sätteri": inAstro("satteri", "@astrojs/markdown-satteri"),
  "Astro with remark": inAstro("unified", "@astrojs/markdown-remark"),
  "Hexo with marked": inHexo("hexo-renderer-marked"),
  "Hexo with markdown-it": inHexo("hexo-renderer-markdown-it"),
  VitePress: `import { createMarkdownRenderer } from "vitepress";
    import faultline from "faultline/markdown-it";
    const md = await createMarkdownRenderer(".", { highlight: () => "", config: (md) => md.use(faultline, options) });
    const render = async (text) => md.render(text);`,
};

/** The HTML of each text, or its error. */
async function renderAll(renderer, texts, options = {}) {
  const script = `const options = ${JSON.stringify(options)};
    ${renderers[renderer]}
    for (const text of ${JSON.stringify(texts)}) console.log(JSON.stringify(await render(text).catch(String)));`;
  await own.write("render.js", script);

  const { code, output, complaint } = await own.tool("node", "render.js");
  assert.equal(code, 0, complaint);
  return output.trim().split("\n").map((line) => JSON.parse(line));
}

const embedsIn = (html) => [...html.matchAll(/<fault-line src="[^#]*#([^"]*)/g)].map(([, link]) => link.replace(/&(amp|#38|#x26);/g, "&"));
const nested = (first, others) => first + block("python faultline").trimEnd().replaceAll("\n", `\n${others}`) + "\n";

const marked = [
  "faultline",
  "python3 faultline",
  "python,faultline",
  "python:faultline",
  "python:line-numbers faultline",
  "py{2} [a.py] Faultline",
  "{ .python .faultline }",
  "python {faultline=true}",
  'python {class="wide faultline"}',
  'python title="it fails here" faultline',
].map(block);
const contained = [nested("> ", "> "), nested("- ", "  "), nested("1. a\n   - b\n\n     ", "     ")];
const unmarked = [
  ...['python title="a faultline b"', "python [faultline]", "python title=faultline"].map(block),
  `~~~~md\n${block("python faultline")}~~~~\n`,
  `<!--\n${block("python faultline")}-->\n`,
];

for (const renderer of Object.keys(renderers)) {
  test(`${renderer}: every form of a marked fence gives the same embed, and no other fence gives one`, async () => {
    const texts = [...marked, ...contained, ...unmarked];
    const [usual, wrong, ...pages] = await renderAll(renderer, [block("python faultline"), `Text\n\n${block("rust faultline")}`, ...texts]);

    assert.equal(embedsIn(usual).length, 1, usual);
    assert.match(wrong, /document\.md:3: /);
    for (const [index, text] of texts.entries()) {
      const html = pages[index];
      assert.doesNotMatch(html, /^Error|hexoPostRender/);
      assert.deepEqual(embedsIn(html), unmarked.includes(text) ? [] : embedsIn(usual), text);
      if (contained.includes(text)) assert.match(html, /<\/fault-line>[^]*<\/(li|blockquote)>/);
    }
  });

  test(`${renderer}: a figure's block is replaced by the figure, and a name that matches nothing is an error on its line`, async () => {
    const figure = (edit) => `Text\n\n~~~toml faultline\nrun = "1/2pc-coordinator-dies"\n${edit}\n~~~\n`;
    const [html, wrong] = await renderAll(renderer, [figure('title = "Ours {{ <b>"'), figure('names.nobody = "Ours"')]);

    assert.match(embedsIn(html)[0], /^1\/2pc-coordinator-dies\?picture=steps&figure\.edits=1\./);
    assert.doesNotMatch(html, /<pre/);
    assert.match(wrong, /document\.md:5: /);
  });

  test(`${renderer}: the options apply`, async () => {
    const [html] = await renderAll(renderer, [post], { site: "https://example.com/lab", lang: "zh", keepCode: false });

    assert.equal(html.match(/<fault-line src="https:\/\/example.com\/lab\/index.html#1\/[\w-]+\?lang=zh/g)?.length, 3, html);
    assert.doesNotMatch(html, /<pre/);
  });
}

test("an embed shows the steps, unless its link names a picture or a sandbox", async () => {
  const links = ["1/2pc-all-yes", "1/2pc-all-yes?picture=live", "1/raft-sandbox"];
  const pages = await renderAll("VitePress", links.map((link) => `<https://example.org/#${link}>`));

  assert.deepEqual(pages.flatMap(embedsIn), ["1/2pc-all-yes?picture=steps", "1/2pc-all-yes?picture=live", "1/raft-sandbox"]);
});

test("a SQL block that is marked fails embeds its counterexample, with a picture", async () => {
  const sql = await readFile(join(repository, "tests/programs/documents/orders.sql"), "utf8");
  const texts = ["sql faultline fails", "sql faultline?isolation=read-committed fails", "sql"].map((info) => `~~~${info}\n${sql}~~~\n`);
  const [failing, passing, plain] = await renderAll("VitePress", texts, { lang: "zh" });

  assert.match(embedsIn(failing)[0], /^1\/sql\?lang=zh&engine=mysql&.*order=/);
  assert.match(failing, /<img [^>]*width="\d+" height="\d+" alt="[^"]*间隙/);
  assert.match(passing, /document\.md:1: the block is marked `fails`/);
  assert.deepEqual(embedsIn(plain), []);
});

test("neither the package's site nor the whole site has a Markdown file, which a generator would compile", async () => {
  for (const site of [join(own.folder, "node_modules/faultline/site"), dist]) {
    assert.deepEqual((await filesIn(site)).filter((file) => file.endsWith(".md")), []);
  }
});

test("the README's npx command prints Faultline's help", async () => {
  const [command] = /^npx .*--help$/m.exec(await readFile(join(own.folder, "node_modules/faultline/README.md"), "utf8"));

  assert.equal((await own.tool("sh", "-c", command)).output, (await own.faultline(["--help"])).output);
});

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
