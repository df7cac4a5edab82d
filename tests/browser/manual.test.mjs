// The manual in the site: its links, its layout on a phone, and the links to it and to the source.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { launch, open, started } from "./lib/browser.mjs";
import { address } from "./lib/laboratory.mjs";
import { dist, filesIn, serve } from "./lib/server.mjs";

const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

let browser, site;
before(async () => {
  [browser, site] = await Promise.all([launch(), serve({ under: "/talks/lab/", cache: true })]);
});
after(() => Promise.all([browser?.close(), site?.close()]));

test("every page fits a phone under the strict policy, is linked to, and has no broken link", async () => {
  const files = await filesIn(join(dist, "manual"));
  const urls = files.filter((file) => file.endsWith("index.html")).map((file) => `${site.url}manual/${file.replace("index.html", "")}`);
  assert.ok(urls.length > 25, `only ${urls.length} pages`);
  const visit = await open(browser, urls[0], phone);
  const anchors = new Map();
  const links = [];
  for (const url of urls) {
    await visit.page.goto(url);
    const found = await visit.page.evaluate(() => ({
      width: document.documentElement.scrollWidth,
      ids: [...document.querySelectorAll("[id]")].map(({ id }) => id),
      targets: [
        ...[...document.querySelectorAll("a")].map(({ href }) => href),
        ...[...document.querySelectorAll("source")].map(({ srcset }) => new URL(srcset, location.href).href),
      ],
      brokenPictures: [...document.images].filter(({ naturalWidth }) => !naturalWidth).map(({ src }) => src),
    }));
    assert.ok(found.width <= phone.viewport.width, `${url} is ${found.width} px wide`);
    assert.deepEqual(found.brokenPictures, []);
    anchors.set(url, found.ids);
    links.push(...found.targets.map((target) => ({ from: url, to: new URL(target) })));
  }
  const unlinked = new Set(urls);
  for (const { from, to } of links.filter((link) => link.to.origin === site.origin)) {
    const [target, anchor] = [to.origin + to.pathname, decodeURIComponent(to.hash.slice(1))];
    // The app's links are parsed by tests/repository/docs.rs.
    const exists = anchors.has(target)
      ? !anchor || anchors.get(target).includes(anchor)
      : [site.url, ...["course/", "interview/"].flatMap((page) => [site.url + page, `${site.url}${page}zh/`])].includes(target) || files.includes(target.replace(`${site.url}manual/`, ""));
    assert.ok(exists, `${from} links to ${to}`);
    if (target !== from) unlinked.delete(target);
  }
  assert.deepEqual([...unlinked], []);
  visit.assertQuiet();
  await visit.close();
});

test("the front page leads to the manual in the reader's language and theme, and the manual to a run", async () => {
  const visit = await open(browser, site.url, { ...phone, locale: "zh-CN", colorScheme: "dark" });
  const { page } = visit;
  await started(page);
  await page.locator("#theme").tap();
  await page.getByRole("link", { name: "手册" }).tap();
  await page.waitForURL(`${site.url}manual/zh/`);
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), "light");
  await page.getByRole("link", { name: "目录" }).tap();
  await page.locator("nav a[href$='/tour/']").tap();
  await page.locator("main a", { hasText: "1/2pc-coordinator-dies" }).first().tap();
  await page.locator("#scrubber").waitFor();
  await address(page, /^#1\/2pc-coordinator-dies/);
  visit.assertQuiet();
  await visit.close();
});

test("the front page links to the source only if the build was given its URL", async () => {
  const index = await readFile(join(dist, "index.html"), "utf8");
  for (const url of ["", "https://example.org/code"]) {
    const own = await serve({ files: { "/": index.replace(/(id="faultline-source" content=")[^"]*/, `$1${url}`) } });
    const visit = await open(browser, own.url);
    await visit.page.locator("#proceed").waitFor();
    const links = await visit.page.getByRole("link", { name: "Source code" }).evaluateAll((all) => all.map((link) => link.getAttribute("href")));
    assert.deepEqual(links, url ? [url] : []);
    await visit.close();
    await own.close();
  }
});

test("an essay's figures play at the width of a phone and of a column, and its source is the file", async () => {
  for (const [folder, width, colorScheme] of [["consistent-hashing/", 390, "dark"], ["distributed-locks/zh/", 712, "light"]]) {
    const visit = await open(browser, `${site.url}manual/examples/${folder}`, { viewport: { width, height: 800 }, colorScheme });
    const figures = await visit.page.locator("fault-line").all();
    assert.equal(figures.length, 6);
    for (const figure of figures) {
      await figure.scrollIntoViewIfNeeded();
      const frame = figure.frameLocator("iframe");
      await frame.locator("[data-node]").first().waitFor();
      assert.ok((await frame.locator(":is(button, input):visible").count()) > 0);
      assert.ok(await frame.locator("html").evaluate((root) => root.scrollWidth <= root.clientWidth));
    }

    const [download] = await Promise.all([visit.page.waitForEvent("download"), visit.page.locator("a[download]").click()]);
    const source = new URL(`../../examples/${download.suggestedFilename()}`, import.meta.url);
    assert.equal(await readFile(await download.path(), "utf8"), await readFile(source, "utf8"));
    visit.assertQuiet();
    await visit.close();
  }
});
