// What a first visit downloads: every byte that the server sends until the network is quiet, with gzip and with the service worker.
// docs/internals/benchmarks.md and the READMEs give these figures.
//
// Each kind of visit has one limit, about a tenth above its size. It catches a visit that loads what it does not use.

import { test } from "node:test";
import assert from "node:assert/strict";
import { open, playing, started } from "./lib/browser.mjs";
import { cachedFiles, protocolFiles } from "./lib/chunks.mjs";
import { exampleLink } from "./lib/program.mjs";
import { post, snippet } from "./lib/post.mjs";
import { concluded } from "./lib/search.mjs";
import { serve } from "./lib/server.mjs";
import { answer } from "./lib/sql.mjs";
import { browser } from "./lib/stage.mjs";
import { fastForward, idle, until } from "./lib/wait.mjs";

const SCENARIO = "2pc-coordinator-dies";
const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Waits until the page is idle and the service worker has its files, and neither has led to another request. */
async function quiet(site, page) {
  for (let seen = -1; seen < site.requests.length; ) {
    seen = site.requests.length;
    for (const frame of page.frames()) await idle(frame);
    if (!page.url().startsWith(site.url)) continue;
    await until(page, "the service worker has cached what was used", async () => {
      const cached = await cachedFiles(page);
      return cached.includes(new URL(page.url()).pathname) && site.requests.every(({ path }) => !path.endsWith(".wasm") || cached.includes(path));
    });
  }
}

/**
 * A test of what `story` downloads in a new profile, from a host that compresses and caches as GitHub Pages does.
 * `protocols` are those whose chunks it may load.
 */
function limit(name, { kilobytes, protocols, ...options }, story) {
  test(`${name} downloads at most ${kilobytes} KB`, async (context) => {
    const site = await serve({ compress: "gzip", cache: true, etags: true });
    const settings = { serviceWorkers: "allow", reducedMotion: "no-preference", picture: null, ...options };
    const { page, close } = await open(browser, "about:blank", settings);
    try {
      await story(page, site, context);
      await quiet(site, page);
      const paths = site.requests.map(({ path }) => path);
      const bytes = site.requests.reduce((sum, request) => sum + request.bytes, 0);
      context.diagnostic(`${name}: ${Math.round(bytes / 1000)} KB in ${paths.length} requests`);

      const loaded = [...protocolFiles()].filter(([, file]) => paths.includes(`/${file}`));
      assert.deepEqual(loaded.map(([protocol]) => protocol), protocols);
      assert.deepEqual(paths.filter((path, index) => paths.indexOf(path) < index && path !== "/sw.js"), [], "downloaded twice");
      assert.ok(bytes <= kilobytes * 1000, site.requests.map(({ path, bytes }) => `${bytes} ${path}`).join("\n"));
    } finally {
      await close();
      await site.close();
    }
  });
}

/** Opens a post on another site, and gives its embed once that has drawn its run. */
async function embedded(page, site, context, html) {
  const blog = await post(site, html, { element: html.includes("<fault-line") });
  context.after(() => blog.close());
  await page.goto(blog.url);
  await page.frameLocator("iframe").locator(".app:not(.first-frame) #flow").waitFor({ state: "attached" });
  return page.frames()[1];
}

const iframe = (site, keys) => `<iframe title="A run" width="720" height="700" src="${site.url}#1/${SCENARIO}?${keys}"></iframe>`;
const run = { kilobytes: 1030, protocols: ["2pc"] };
const runPage = { ...run, kilobytes: 1090 };

limit("an untouched iframe", run, (page, site, context) => embedded(page, site, context, iframe(site, "embed=1&t=0us")));

limit("an iframe that plays to its end", run, async (page, site, context) => {
  const frame = await embedded(page, site, context, iframe(site, "embed=1&t=0us"));
  await frame.locator("#play").click();
  await playing(frame, true);
  await fastForward(frame);
  await playing(frame, false);
});

limit("an untouched element", run, async (page, site, context) => {
  const frame = await embedded(page, site, context, snippet(site, `1/${SCENARIO}`));
  await frame.locator("[data-poster]").waitFor();
});

limit("an iframe with its fault menu open", { ...run, kilobytes: 2170 }, async (page, site, context) => {
  const frame = await embedded(page, site, context, iframe(site, "embed=1&t=0us"));
  await frame.locator("#flow").press("Enter");
  await frame.locator(".popover").waitFor();
});

limit("a composed figure", { kilobytes: 880, protocols: [] }, async (page, site, context) => {
  const link = "1/load-balancer-ring-sandbox?figure.hide=c,b1&figure.controls=virtual-nodes";
  const frame = await embedded(page, site, context, `<fault-line src="${site.url}#${link}"></fault-line>`);
  await frame.getByRole("slider").press("End");
});

limit("a composed figure of the user's own program", { kilobytes: 1645, protocols: [] }, async (page, site, context) => {
  const link = `${await exampleLink("pay.py")}&picture=live&figure.controls=scrubber`;
  await embedded(page, site, context, `<fault-line src="${site.url}#${link}"></fault-line>`);
});

limit("a composed figure of a catalogue program", { kilobytes: 1440, protocols: ["github-2018"] }, (page, site, context) =>
  embedded(page, site, context, `<fault-line src="${site.url}#1/github-2018-sandbox?figure.controls=tries"></fault-line>`));

limit("the untouched front page", { kilobytes: 765, protocols: [], ...phone }, async (page, site) => {
  await page.goto(site.url);
  await started(page);
});

limit("the front page after a tap on a node", { kilobytes: 765, protocols: [], ...phone }, async (page, site) => {
  await page.goto(site.url);
  await started(page);
  const { x, y, width, height } = await page.locator("#flow").getByText("Storage", { exact: true }).boundingBox();
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await page.locator(".live-menu").waitFor();
});

limit("a scenario's page", runPage, async (page, site) => {
  await page.goto(`${site.url}s/${SCENARIO}/`);
  await started(page);
});

limit("a changed link", runPage, async (page, site) => {
  await page.goto(`${site.url}#1/${SCENARIO}?seed=7`);
  await started(page);
});

limit("a scenario's page and its first search", { kilobytes: 2990, protocols: ["2pc"] }, async (page, site) => {
  await page.goto(`${site.url}s/${SCENARIO}/`);
  await started(page);
  await page.locator("#default-search").click();
  await concluded(page);
  await page.waitForFunction(() => !document.querySelector("[aria-busy=true]"));
});

limit("the playground and its first search", { kilobytes: 4660, protocols: [] }, async (page, site) => {
  await page.goto(`${site.url}#1/own`);
  await page.locator(".cm-editor").waitFor();
  await page.locator("#default-search").click();
  await concluded(page);
  await page.waitForFunction(() => !document.querySelector("[aria-busy=true]"));
});

limit("the SQL page and its first answer", { kilobytes: 4305, protocols: [] }, async (page, site) => {
  await page.goto(`${site.url}#1/sql`);
  assert.match(await answer(page), /^Yes/);
});

for (const [locale, query, kilobytes] of [["en", "heuristic", 1135], ["zh-CN", "启发式", 1150], ["zh-CN", "raft", 1425]]) {
  limit(`the front page in ${locale} after a search for ${query}`, { kilobytes, protocols: [], locale }, async (page, site) => {
    await page.goto(site.url);
    await started(page);
    await page.locator("#search").fill(query);
    await page.locator("a.entry .thumbnail").first().waitFor();
  });
}
