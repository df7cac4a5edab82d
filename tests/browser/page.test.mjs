// The page as a host serves it: it starts, complains of nothing, and asks nobody else for anything.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { launch, open, playing, started } from "./lib/browser.mjs";
import { FRONT, chunkFiles, chunksAmong } from "./lib/chunks.mjs";
import { playEvents } from "./lib/live.mjs";
import { serve } from "./lib/server.mjs";
import { fastForward, idle } from "./lib/wait.mjs";

/** The most bytes for the static front page, which is complete without the app. */
const STATIC_GZIP_BYTES_MAX = 50_000;

let browser;
before(async () => {
  browser = await launch();
});
after(() => browser?.close());

for (const under of ["/", "/talks/laboratory/"]) {
  test(`the page starts under ${under} with a strict policy`, async () => {
    const site = await serve({ under });
    try {
      const visit = await open(browser, site.url);
      await started(visit.page);
      assert.equal(await visit.page.title(), "Faultline");
      visit.assertQuiet();
      await visit.close();
      assert.ok(site.requests.every((request) => request.path.startsWith(under)), "a request left the sub-path");
      assert.ok(!site.requests.some((request) => request.path.includes("worker")), "the worker was fetched unasked");
    } finally {
      await site.close();
    }
  });
}

test("the page's own policy forbids inline scripts where the host sends none", async () => {
  const site = await serve({ policy: null });
  try {
    const visit = await open(browser, site.url);
    await started(visit.page);
    visit.assertQuiet();
    const ran = await visit.page.evaluate(() => {
      const script = document.createElement("script");
      script.textContent = "globalThis.inlineRan = true";
      document.head.append(script);
      return Boolean(globalThis.inlineRan);
    });
    assert.equal(ran, false);
    await visit.close();
  } finally {
    await site.close();
  }
});

test("the front page paints early, plays with its own chunks, and arrives compressed", async (context) => {
  const site = await serve({ compress: true });
  try {
    const visit = await open(browser, "about:blank", { origins: [site.origin, "null"], reducedMotion: "no-preference" });
    const { page } = visit;
    let release;
    const released = new Promise((resolve) => { release = resolve; });
    await page.route("**/*_bg.wasm", (route) => released.then(() => route.continue()));
    await page.goto(site.url);
    await page.locator(".sight:visible svg.paper").waitFor();
    const { gzip } = await site.weigh();
    context.diagnostic(`the static page: ${gzip} bytes with gzip`);
    assert.ok(gzip <= STATIC_GZIP_BYTES_MAX, `${gzip} bytes`);
    const sheets = await page.evaluate(() => [...document.getElementById("later-styles").content.children].map((link) => link.getAttribute("href").slice(2)));
    release();
    await page.locator("#flow svg.paper[data-written]").waitFor();
    // The sandbox plays by itself, which must need no other chunk either.
    await playing(page, true);
    await fastForward(page);
    await playEvents(page, 12);
    await idle(page);
    const isAskedFor = (file) => visit.requests.some((address) => address.endsWith(file));
    assert.deepEqual(sheets.filter(isAskedFor), []);
    assert.deepEqual(chunksAmong(visit.requests), FRONT);
    assert.ok(site.requests.every((request) => request.encoding === "br"));
    visit.assertQuiet();
    await visit.close();
  } finally {
    await site.close();
  }
});

for (const [id, options] of [["2pc-coordinator-dies", {}], ["2pc-abort-overtakes-prepare", { locale: "zh-CN", viewport: { width: 360, height: 740 } }], ["3pc-all-yes", {}], ["redis-lock-calm?embed=1", {}]]) {
  test(`the first run of ${id} needs nothing that is meant for later`, async () => {
    const site = await serve();
    try {
      const visit = await open(browser, `${site.url}#1/${id}`, { reducedMotion: "no-preference", ...options });
      await started(visit.page);
      // An embed plays by itself. Elsewhere the first picture is what counts, with the suggestions that follow it.
      if (id.includes("embed")) {
        await playing(visit.page, true);
        await fastForward(visit.page);
        await playing(visit.page, false);
      } else await visit.page.locator(".suggestions button").first().waitFor();
      assert.ok(!chunksAmong(visit.requests).includes("later"));
      visit.assertQuiet();
      await visit.close();
    } finally {
      await site.close();
    }
  });
}

test("a link that is followed from the front page gets the parts of its protocol", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, site.url, { reducedMotion: "no-preference" });
    await started(visit.page);
    await visit.page.evaluate(() => (location.hash = "1/3pc-all-yes"));
    await visit.page.locator("h1.question").filter({ hasText: /third round/ }).waitFor();
    const asked = await visit.page.evaluate(() => performance.getEntriesByType("resource").map(({ name, initiatorType }) => `${initiatorType} ${name.split("/").pop()}`));
    assert.ok(asked.includes(`fetch ${chunkFiles().get("3pc")}`), asked.join("\n"));
    visit.assertQuiet();
    await visit.close();
  } finally {
    await site.close();
  }
});

test("whoever is quicker than the rest of the page does not notice", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, "about:blank", { origins: [site.origin, "null"], reducedMotion: "no-preference" });
    for (const part of chunkFiles().values()) await visit.page.route(`**/${part}`, (route) => route.abort(), { times: 1 });
    await visit.page.goto(site.url);
    await started(visit.page);
    await visit.page.keyboard.press("?");
    await visit.page.locator("dialog[open]").waitFor();
    await visit.close();
  } finally {
    await site.close();
  }
});

test("a host that does not know WebAssembly's media type serves all of the page", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, `${site.url}index.html`);
    await visit.page.route("**/*.wasm", async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, headers: { ...response.headers(), "content-type": "application/octet-stream" } });
    });
    await visit.page.reload();
    await started(visit.page);
    await visit.page.locator(".chapters button").first().click();
    await visit.page.locator("svg.thumbnail").first().waitFor();
    await visit.close();
  } finally {
    await site.close();
  }
});

test("a page whose files are missing says so", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, site.url + "index.html", { serviceWorkers: "block" });
    await visit.page.route("**/*.wasm", (route) => route.fulfill({ status: 404, body: "" }));
    await visit.page.reload();
    await assert.rejects(started(visit.page), /could not start/);
    await visit.close();
  } finally {
    await site.close();
  }
});

test("a page that is left while it loads reports no failure", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, "about:blank", { origins: [site.origin, "null"] });
    const requested = new Promise((resolve) => visit.page.route("**/page-*_bg.wasm", resolve, { times: 1 }));
    await visit.page.goto(site.url);
    await requested;
    await visit.page.locator(".first-frame .tool-list a[href$='course/']:visible").click();
    await visit.page.getByRole("link", { name: "Charge each order once" }).waitFor();
    visit.assertQuiet();
    await visit.close();
  } finally {
    await site.close();
  }
});

test("a page that panics says so", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, site.url);
    await started(visit.page);
    await visit.page.evaluate(() => setTimeout(() => { throw new WebAssembly.RuntimeError("unreachable"); }));
    const alert = visit.page.locator("#failure");
    await alert.waitFor();
    assert.match(await alert.textContent(), /Please reload the page/);
    await visit.close();
  } finally {
    await site.close();
  }
});

test("the name of the worker leads to a worker", async () => {
  const site = await serve();
  try {
    const visit = await open(browser, site.url);
    await started(visit.page);
    const loader = await visit.page.locator("meta[name=faultline-worker]").getAttribute("content");
    assert.match(loader, /^worker-[0-9a-f]{16}\/worker_loader\.js$/);
    await visit.page.evaluate(async (name) => {
      const worker = new Worker(new URL(name, document.baseURI), { type: "module" });
      await new Promise((resolve, reject) => {
        worker.onerror = (event) => reject(new Error(event.message || "the worker did not load"));
        // Its first message says that it is ready.
        worker.onmessage = resolve;
      });
    }, loader);
    visit.assertQuiet();
    await visit.close();
  } finally {
    await site.close();
  }
});
