// A page for every scenario: what links unfurl to, what readers without scripts see, and what the run then takes over.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { mkdtemp, cp, readFile, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { axe } from "./lib/axe.mjs";
import { launch, open } from "./lib/browser.mjs";
import { chunkFiles } from "./lib/chunks.mjs";
import { faultline } from "./lib/command.mjs";
import { dist, serve } from "./lib/server.mjs";
import { idle } from "./lib/wait.mjs";

let browser, site, ids;
before(async () => {
  [browser, site] = await Promise.all([launch(), serve({ under: "/talks/lab/", cache: true })]);
  const { output } = await faultline("list", "--json");
  ids = JSON.parse(output).map(({ id, question }) => ({ id, question }));
});
after(async () => {
  await browser?.close();
  await site?.close();
});

/** Every page's path with the language it is in. */
const all = () => ids.flatMap(({ id, question }) => [
  { id, path: `s/${id}/`, tag: "en", question: question.en },
  { id, path: `s/${id}/zh/`, tag: "zh-Hans", question: question.zh },
]);

const text = (html) => html.replace(/&lt;/g, "<").replace(/&gt;/g, ">").replace(/&quot;/g, '"').replace(/&amp;/g, "&");

test("every scenario's page names itself, draws its run, and leads nowhere that is not", () => {
  const found = new Map();
  const there = (address) => {
    if (!found.has(address)) found.set(address, site.has(address));
    return found.get(address);
  };
  for (const { id, path, tag, question } of all()) {
    const address = new URL(path, site.url);
    const html = readFileSync(join(dist, path, "index.html"), "utf8");
    assert.equal(text(/<title>(.*?)<\/title>/.exec(html)[1]), `${question} · Faultline`, path);
    assert.match(html, new RegExp(`<html lang="${tag}">`));
    assert.equal(html.match(/<meta name="description"/g).length, 1, path);
    assert.match(html, /<meta property="og:description" content="[^"]{10,}" \/>/, path);
    assert.match(html, new RegExp(`name="faultline-scenario" content="1/${id}\\?lang=`));
    assert.ok(html.match(/<(path|rect) /g).length > 3 && !html.includes("<style"), `${path} draws nothing, or what its policy forbids`);
    const card = /<meta property="og:image" content="([^"]+)" \/>/.exec(html)?.[1];
    const file = [`${path}card.png`, `s/${id}/card.png`].find((file) => existsSync(join(dist, file)));
    assert.equal(card && new URL(card, address).href, file && site.url + file, `${path} names a card if and only if it has one`);
    assert.ok(html.includes(`name="twitter:card" content="${card ? "summary_large_image" : "summary"}"`), path);
    const data = JSON.parse(/<script type="application\/ld\+json">(.*?)<\/script>/.exec(html)[1]);
    assert.deepEqual([data["@type"], data.name, data.inLanguage], ["LearningResource", question, tag], path);
    const led = [...html.matchAll(/(?:href|src)="([^"]*)"/g)].map(([, to]) => new URL(text(to), address).href);
    const parts = chunkFiles(html).values();
    led.push(...[...parts, "run.svg"].map((to) => new URL(to, address).href));
    // Workers are named by their place beside the page's module.
    const workers = ["worker"].map((name) => new RegExp(`faultline-${name}" content="([^"]*)"`).exec(html)[1]);
    led.push(...workers.map((to) => new URL(to, site.url).href));
    for (const to of led) assert.ok(there(to), `${path} leads to ${to}`);
  }
});

test("the pictures for links have the size that sites ask for", () => {
  const pictured = all().filter(({ path }) => existsSync(join(dist, path, "card.png")));
  // The site may have been built with the cards of only one scenario of each protocol.
  const scenarios = new Set(pictured.map(({ id }) => id));
  assert.ok(scenarios.size >= 45, `only ${scenarios.size} scenarios have a card`);
  for (const { path } of pictured) {
    const bytes = readFileSync(join(dist, path, "card.png"));
    assert.equal(bytes.toString("latin1", 0, 16), "\x89PNG\r\n\x1a\n\0\0\0\rIHDR", path);
    assert.equal(bytes.toString("latin1", bytes.length - 8), "IEND\xaeB`\x82", `${path} is cut short`);
    assert.deepEqual([bytes.readUInt32BE(16), bytes.readUInt32BE(20)], [1200, 630], path);
    assert.ok(bytes.length > 10_000 && bytes.length < 300_000, `${path}: ${bytes.length} bytes`);
  }
});

test("readers without scripts see the question, the run, the answer and the verdicts", async () => {
  for (const [id, under] of [["2pc-coordinator-dies", ""], ["3pc-all-yes", "zh/"]]) {
    const run = await faultline("run", id, "--json");
    const verdicts = run.output.trim().split("\n").filter((line) => JSON.parse(line).property !== undefined);
    assert.ok(verdicts.length > 0);
    for (const width of [360, 1440]) {
      const visit = await open(browser, `${site.url}s/${id}/${under}`, { javaScriptEnabled: false, viewport: { width, height: 740 } });
      const { page } = visit;
      await page.locator("h1.question").waitFor();
      assert.ok(await page.locator(".whole img").evaluate((image) => image.complete && image.naturalWidth > 300));
      const box = await page.locator(".whole").boundingBox();
      assert.ok(box.width > width / 2 && box.height > 100 && box.y < 740, JSON.stringify(box));
      assert.ok(await page.locator(".answer").isVisible());
      assert.equal(await page.locator(".ends li").count(), verdicts.length);
      assert.equal(await page.locator(".stage").isVisible(), false, "the first frame is for those whose run will come");
      // Where scripts are switched off, the browser refuses to preload them.
      assert.deepEqual(visit.complaints.filter((complaint) => !/\(csp\).*\/page-[0-9a-f]+\.js$/.test(complaint)), []);
      await visit.close();
    }
  }
});

test("axe finds nothing serious in what is there before the run", async () => {
  for (const colorScheme of ["light", "dark"]) {
    const visit = await open(browser, "about:blank", { origins: [site.origin, "null"], colorScheme });
    // The page's own script would start the run.
    await visit.page.route("**/boot-*.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
    await visit.page.goto(`${site.url}s/2pc-coordinator-dies/`);
    const { violations } = await axe(visit.page).analyze();
    const serious = violations.filter(({ impact }) => impact === "serious" || impact === "critical");
    assert.deepEqual(serious.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 120)).join(" | ")}`), []);
    await visit.close();
  }
});

const sizes = [[360, 740], [390, 844], [412, 915], [820, 1180], [1366, 768], [1440, 900], [1920, 1080]];
const places = [["s/2pc-coordinator-dies/", sizes], ["s/2pc-coordinator-dies/zh/", [[360, 740]]], ["", sizes], ["#1/2pc-coordinator-dies", [[360, 740], [1440, 900]]], ["s/2pc-all-yes/#1/2pc-coordinator-dies", [[1440, 900]]]];
for (const [path, [width, height]] of places.flatMap(([path, sizes]) => sizes.map((size) => [path, size]))) {
  test(`at ${width} × ${height} the run takes over ${path || "the front page"} without a jump`, async () => {
    const visit = await open(browser, "about:blank", { picture: null, origins: [site.origin, "null"], viewport: { width, height }, reducedMotion: "no-preference", warm: site.url });
    const { page } = visit;
    await page.addInitScript(() => {
      window.shifted = [];
      new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => shifted.push(value))).observe({ type: "layout-shift", buffered: true });
    });
    // The first frame is there before the module is.
    let come;
    const coming = new Promise((resolve) => { come = resolve; });
    await page.route("**/*.wasm", (route) => coming.then(() => route.continue()));
    await page.goto(site.url + path, { waitUntil: "domcontentloaded" });
    await page.locator(".sight:visible svg.paper").waitFor();
    const place = (selector) => page.locator(`${selector} >> visible=true`).first().evaluate((element) => {
      const { x, y } = element.getBoundingClientRect();
      return { x, y };
    });
    const caption = path ? ".narration" : ".live-guide p";
    const both = { question: "h1.question", sentence: caption, flow: path ? ".flow" : ".live-picture" };
    if (!path) Object.assign(both, { asks: ".live h2", tries: ".live-tries button", button: ".live-next .button", ways: ".ways", search: ".find", group: ".family h3", last: ".family:last-child h3" });
    else Object.assign(both, { answer: ".answer", play: ".transport .first" });
    const places = async () => {
      const found = {};
      for (const [what, selector] of Object.entries(both)) found[what] = await place(selector);
      return found;
    };
    const before = await places();
    const [picture, box] = await Promise.all([".sight:visible svg.paper", ".sight:visible"].map((part) => page.locator(part).boundingBox()));
    assert.ok(picture.width <= box.width + 1 && picture.height <= box.height + 1, "the picture is not scaled to its box");
    const said = await page.locator(`${caption}:visible`).innerText();
    assert.equal(await page.locator("#flow").count(), 0);
    await page.evaluate((caption) => new MutationObserver((_, observer) => {
      const sentence = document.querySelector(`.app:not(.first-frame) ${caption}`);
      if (sentence) observer.disconnect(window.saidFirst = sentence.textContent);
    }).observe(document.body, { childList: true, subtree: true }), caption);
    come();
    await page.locator("#flow").waitFor();
    await idle(page);
    const after = await places();
    assert.equal(await page.locator("h1").count(), 1);
    assert.equal(await page.evaluate(() => window.saidFirst), said);
    assert.match(await page.evaluate(() => location.hash), path ? /^#1\/2pc-coordinator-dies/ : /^(#1\/)?$/);
    for (const what of Object.keys(before)) {
      for (const axis of ["x", "y"]) {
        assert.ok(Math.abs(before[what][axis] - after[what][axis]) <= 4, `${what} jumps: ${JSON.stringify({ before, after })}`);
      }
    }
    const shift = (await page.evaluate(() => shifted)).reduce((sum, value) => sum + value, 0);
    assert.equal(shift, 0, "the layout shifts");
    visit.assertQuiet();
    await visit.close();
  });
}

test("without scripts the front page lists the subjects, and leads to their chapters", async () => {
  const visit = await open(browser, site.url, { javaScriptEnabled: false });
  const lines = visit.page.locator(".subject >> visible=true");
  assert.ok((await lines.count()) > 12);
  const led = await lines.evaluateAll((all) => all.map(({ href }) => href).filter((href) => !href.includes("#")));
  for (const to of led) assert.equal((await fetch(to)).status, 200, to);
  await lines.first().click();
  await visit.page.locator("#calm img").waitFor();
  await visit.close();
});

test("the front page opens in the visitor's language, with one first frame, and a link elsewhere with only its header", async () => {
  for (const [locale, path, seen] of [["en", "", "en"], ["zh-CN", "", "zh-Hans"], ["en", "#1/2pc?seed=7", undefined]]) {
    const visit = await open(browser, "about:blank", { origins: [site.origin, "null"], locale });
    await visit.page.route("**/*.wasm", () => {});
    await visit.page.goto(site.url + path, { waitUntil: "load" });
    const shown = await visit.page.locator(".first-frame main").evaluateAll((all) => all.filter((it) => it.checkVisibility()).map((it) => it.parentElement.lang));
    assert.equal(await visit.page.locator(".first-frame .bar:visible").count(), 1);
    assert.deepEqual(shown, seen ? [seen] : [], `${locale} ${path}`);
    visit.assertQuiet();
    await visit.close();
  }
});

test("with the page's address there are a site map and oEmbed", async () => {
  const folder = await mkdtemp(join(tmpdir(), "pages-"));
  try {
    const needed = (await readdir(dist)).filter((name) => name === "index.html" || name.endsWith(".css"));
    for (const name of needed) await cp(join(dist, name), join(folder, name));
    // One picture was drawn, in English only.
    const { id: pictured } = ids.find(({ id }) => existsSync(join(dist, `s/${id}/card.png`)));
    await cp(join(dist, `s/${pictured}/card.png`), join(folder, `s/${pictured}/card.png`));
    const { code, complaint } = await faultline("pages", folder, "--base", "https://example.org/lab");
    assert.equal(code, 0, complaint);
    const map = await readFile(join(folder, "sitemap.xml"), "utf8");
    for (const { path, question } of all()) {
      const address = `https://example.org/lab/${path}`;
      assert.ok(map.includes(`<loc>${address}</loc>`), path);
      const html = await readFile(join(folder, path, "index.html"), "utf8");
      assert.ok(html.includes(`<link rel="canonical" href="${address}" />`), path);
      assert.ok(html.includes(`type="application/json+oembed" href="${address}oembed.json"`), path);
      const card = path.startsWith(`s/${pictured}/`) ? `<meta property="og:image" content="https://example.org/lab/s/${pictured}/card.png" />` : 'content="summary"';
      assert.ok(html.includes(card), `${path}: ${card}`);
      const embed = JSON.parse(await readFile(join(folder, path, "oembed.json"), "utf8"));
      assert.deepEqual([embed.version, embed.type, embed.title], ["1.0", "rich", question]);
      assert.match(embed.html, /^<iframe .*src="https:\/\/example\.org\/lab\/#1\/[^"]+&amp;embed=1"><\/iframe>$/);
    }
    const refused = await faultline("pages", folder, "--base", "example.org");
    assert.equal(refused.code, 2);
  } finally {
    await rm(folder, { recursive: true });
  }
});
