// Every way into a chunk that has not been loaded: it waits without blocking, says so, and can be retried after a failure.

import { test } from "node:test";
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { open, started } from "./lib/browser.mjs";
import { FRONT, chunkFiles, chunksAmong, protocolFiles } from "./lib/chunks.mjs";
import { faultline } from "./lib/command.mjs";
import { actions, address, follow, panel, press, question, section } from "./lib/laboratory.mjs";
import { post } from "./lib/post.mjs";
import { concluded } from "./lib/search.mjs";
import { browser, site } from "./lib/stage.mjs";
import { idle, until } from "./lib/wait.mjs";

const DIES = "1/2pc-coordinator-dies";

/** Opens a link with nothing loaded in advance. */
async function visiting(link, story, options = {}) {
  const visit = await open(browser, `${site.url}#${link}`, { reducedMotion: "reduce", picture: null, ...options });
  try {
    await started(visit.page);
    await story(visit.page, visit);
    await idle(visit.page);
    assert.deepEqual(visit.complaints.filter((complaint) => complaint.startsWith("Uncaught")), []);
  } finally {
    await visit.close();
  }
}

/** Withholds a chunk until the function that it returns is called. */
async function withhold(page, name) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(`**/${chunkFiles().get(name)}`, (route) => released.then(() => route.continue()));
  return release;
}

/** Makes a file's requests fail until the function that it returns is called. */
async function refuse(page, file) {
  await page.route(`**/${file}`, (route) => route.abort());
  return () => page.unroute(`**/${file}`);
}

const requestedProtocols = ({ requests }) =>
  [...protocolFiles()].filter(([, file]) => requests.some((request) => request.endsWith(file))).map(([name]) => name);

const scenarios = JSON.parse((await faultline("list", "--json")).output);

test("a scenario's ID begins with its protocol's, by which the page finds its chunk", () => {
  const chunks = protocolFiles();
  assert.deepEqual(scenarios.filter(({ id, protocol }) => !id.startsWith(protocol) || !chunks.has(protocol)).map(({ id }) => id), []);
});

const firsts = scenarios.filter(({ protocol }, place) => protocol !== scenarios[place - 1]?.protocol);
const PROGRAMS = readdirSync(new URL("../../crates/protocols/systems/src", import.meta.url)).map((folder) => folder.replaceAll("_", "-"));

for (const { id, protocol } of firsts) {
  test(`${id} is shown, played, broken and shared without another protocol`, () =>
    visiting(`1/${id}`, async (page, visit) => {
      await idle(page);
      await press(page, "End", "Home", "Enter");
      await page.locator(".popover").waitFor();
      await page.keyboard.press("Escape");
      await actions(page);
      await section(page, "parameters");
      await page.locator("#share").click();
      await page.locator("dialog.sharing").waitFor();
      // A protocol's ID may begin with another's.
      assert.deepEqual(requestedProtocols(visit).filter((name) => !id.startsWith(name)), [], protocol);
    }));
}

for (const [picture, viewport] of [["timeline", { width: 1440, height: 900 }], ["live", { width: 390, height: 844 }], ["subject", { width: 820, height: 1180 }]]) {
  test(`a changed scenario of each protocol in Rust opens as the ${picture} picture without the code for input`, () =>
    visiting(DIES, async (page, visit) => {
      for (const { id } of firsts.filter(({ protocol }) => !PROGRAMS.includes(protocol))) {
        await follow(page, `1/${id}?seed=7&picture=${picture}`);
        await idle(page);
      }
      assert.ok(requestedProtocols(visit).includes("raft"));
      assert.ok(!chunksAmong(visit.requests).includes("later"));
    }, { viewport }));
}

const PAGES = [
  // Its operations are the same function as 2PC's.
  ["1/saga-money-spent", ".suggestions button"],
  [`${DIES}?utm_source=blog`, "#flow"],
  ["1/2pc?crash=c@12ms&participants=2&t=3ms", "#flow"],
  ["1/raft?crash=s1@300ms&restart=s1@1s&partition=s2/s3@2s+1s&picture=timeline", "#flow svg"],
  ["1/load-balancer-ring-loses-a-provider?seed=3&picture=timeline", "#flow svg"],
  [`${DIES}?picture=live&seed=7`, "#flow [data-node]"],
  [`${DIES}?embed=1&only=messages`, "#flow"],
  [`${DIES}?crash=nobody@1ms&embed=1`, ".trouble a.onward"],
  ["1/raft-large-sandbox?embed=1&figure.hide=", ".trouble a.onward"],
  ["1/own", ".cm-editor"],
  ["1/sql", ".cm-editor"],
  ["1/history", "#own-history"],
  ["1/shop", "h1.question"],
  ["1/compare/transactions", "main.comparison table"],
  ["1/compare/consensus", "main.comparison table"],
  ["1/raft-sandbox", "#flow"],
  ["1/2pc?crash=c@12ms&compare=3pc", "#flow"],
  ["1/talk?scene=2pc-coordinator-dies&scene=redis-lock;lease=60s", ".presenting"],
  ["1/2pc-coordinator-died", ".trouble a.onward"],
  ["1/nothing", ".trouble a.onward"],
  ["1/raft?nothing=1", ".trouble a.onward"],
];
for (const [link, selector] of PAGES) {
  test(`${link} opens with its chunks`, () => visiting(link, (page) => page.locator(selector).first().waitFor()));
}

test("a search and a comparison with another protocol wait for their chunks", () =>
  visiting(DIES, async (page) => {
    await page.locator("#default-search").click();
    await concluded(page);
    await page.locator("#break-it").click();
    await page.locator("#open-compare").click();
    await page.locator(".compare .choose button").first().click();
    await address(page, /compare=/);
  }));

test("the front page's lists load only the protocols that they show", () =>
  visiting("", async (page, visit) => {
    assert.match(await page.locator("#scenarios h2").innerText(), new RegExp(`All ${scenarios.length} scenarios`));
    await page.getByRole("button", { name: "Scenarios: Saga" }).click();
    await page.locator(".family ul a[href*=saga]").first().waitFor();
    await page.locator("#all-raft").click();
    await page.locator(".runs .thumbnail").first().waitFor();
    assert.deepEqual(requestedProtocols(visit).sort(), ["raft", "redis-lock", "saga"]);
  }));

const corpora = ({ requests }) => requests.flatMap((request) => /\/search\/(en|zh)-[0-9a-f]+\.bin$/.exec(request)?.[1] ?? []);

test("a query loads no protocol, and the index only in the languages of its reader and its letters", () =>
  visiting("", async (page, visit) => {
    await page.locator("#search").pressSequentially("shop sql history");
    await page.locator("#search").fill("heuristic");
    await page.locator("a.entry .thumbnail").first().waitFor();
    assert.deepEqual(corpora(visit), ["en"]);

    await page.locator("#search").fill("空回滚");
    await page.locator("a.entry[href='#1/tcc-try-lost']").waitFor();
    assert.ok(corpora(visit).includes("zh"));
    assert.deepEqual(chunksAmong(visit.requests).filter((name) => !FRONT.includes(name)), ["lookup"]);
  }));

test("a query that is typed before the app has arrived shows progress, and then its results in view", async () => {
  const { page, close } = await open(browser, "about:blank", { origins: [site.origin], viewport: { width: 1280, height: 800 } });
  const release = await withhold(page, "live");
  await page.goto(site.url);
  await page.locator(".first-frame .find input:visible").fill("raft");
  await page.locator("#loading progress").waitFor();

  release();
  const summary = page.locator("#topics .to-chapter").first();
  await summary.waitFor();
  assert.ok((await summary.boundingBox()).y < 400);
  await page.locator("#loading").waitFor({ state: "detached" });
  await close();
});

test("without its published files, a query gets the same results from the protocols", async () => {
  const results = [];
  for (const isPublished of [true, false]) {
    await visiting("", async (page) => {
      if (!isPublished) await refuse(page, "search/*");
      await page.locator("#search").fill("redis 锁过期");
      await page.locator("a.entry").last().locator(".thumbnail").waitFor();
      await page.waitForFunction(() => !document.querySelector("a.entry .picture:empty"));
      results.push(await page.locator("#topics > div").innerHTML());
    });
  }
  assert.equal(results[0], results[1]);
});

test("a changed link shows the header and its progress before the app has arrived", async () => {
  const { page, close } = await open(browser, "about:blank", { origins: [site.origin], picture: null });
  const release = await withhold(page, "story");
  await page.route("**/*_bg.wasm", (route) => page.locator("#loading progress[value]").waitFor().then(() => route.continue()));
  await page.goto(`${site.url}#${DIES}?seed=7`);
  await page.locator(".first-frame .bar:visible").waitFor();
  await page.waitForFunction(() => document.querySelector("#loading progress")?.value > 0.5);
  assert.ok((await page.locator("#loading progress").evaluate((bar) => bar.value)) < 1);

  release();
  await started(page);
  assert.equal(await page.locator(".bar").count(), 1);
  await close();
});

test("the front page's tries and faults, and an embed's playback, need no further chunk", async () => {
  const chunksOf = ({ requests }) => chunksAmong(requests);
  await visiting("", async (page, visit) => {
    for (const id of ["proceed", "proceed", "try-2"]) {
      // A click that is retried scrolls, and the pointer would come to rest on a link.
      await page.locator(".live-shield").waitFor({ state: "hidden" });
      await page.locator(`#${id}`).click();
    }
    await page.locator("#try-2[aria-current]").waitFor();
    await page.locator(".live-shield").waitFor({ state: "hidden" });
    await page.locator("#flow [data-node]").first().click();
    await page.locator(".live-menu button:enabled").first().click();
    await idle(page);
    assert.deepEqual(chunksOf(visit), FRONT);
  });
  for (const keys of ["t=2ms&theme=dark&loop=1&readonly=1", "picture=steps&lang=zh", "play=1ms-3ms"]) {
    await visiting(`${DIES}?embed=1&${keys}`, async (page, visit) => {
      const before = chunksOf(visit);
      if (!keys.includes("steps")) await page.locator("#scrubber").click();
      await page.locator(".transport > button").first().click();
      await page.locator(".transport > button").last().click();
      await page.locator("#play").click();
      await idle(page);
      assert.deepEqual(chunksOf(visit), before);
      assert.ok(!before.includes("later"));
    });
  }
});

test("without a worker, a search waits for its code", () =>
  visiting(DIES, async (page) => {
    await page.context().route("**/worker_loader.js", (route) => route.abort());
    await page.locator("#default-search").click();
    assert.match(await concluded(page), /\w/);
    assert.equal(page.workers().length, 0);
  }));

test("pointing at a link loads its protocol, and pointing at text loads nothing", () =>
  visiting("", async (page, visit) => {
    await page.locator("h1.question").click();
    await idle(page);
    assert.deepEqual(chunksAmong(visit.requests), FRONT);
    await page.locator("a[href='#1/raft-sandbox']").first().hover();
    await until(page, "the chunk is requested", () => requestedProtocols(visit).length > 0);
    assert.deepEqual(requestedProtocols(visit), ["raft"]);
  }));

test("input waits for a slow chunk, in its order, while the page says that it is loading", () =>
  visiting(`${DIES}?t=0us`, async (page) => {
    const release = await withhold(page, "later");
    await press(page, "End", "Enter");
    await page.locator("#loading", { hasText: "Loading…" }).waitFor();
    // What needs no chunk goes on working.
    await page.locator("#language").click();
    await page.locator("html[lang^=zh]").waitFor();
    await page.locator("#flow").focus();
    release();
    await page.locator(".popover").waitFor();
    await page.locator("#loading").waitFor({ state: "detached" });
    await address(page, /^(?!.*t=0us)/);
  }));

test("a click whose chunk fails takes effect after a retry", () =>
  visiting(DIES, async (page) => {
    const allow = await refuse(page, chunkFiles().get("later"));
    await page.locator("#share").click();
    await page.locator("#unavailable", { hasText: /could not be downloaded/ }).waitFor();
    await allow();
    await page.getByRole("button", { name: "Retry" }).click();
    await page.locator("dialog.sharing").waitFor();
    assert.equal(await page.locator("#unavailable").count(), 0);
  }));

test("a link whose chunk fails can be cancelled, which restores the address, and followed again", () =>
  visiting(DIES, async (page) => {
    const allow = await refuse(page, chunkFiles().get("3pc"));
    await follow(page, "1/3pc-all-yes");
    await page.getByRole("button", { name: "Cancel" }).click();
    await address(page, /^#1\/2pc-coordinator-dies/);
    await allow();
    await follow(page, "1/3pc-all-yes");
    await question(page).filter({ hasText: /third round/ }).waitFor();
  }));

test("a slow link does not overtake a later one", () =>
  visiting(DIES, async (page) => {
    const release = await withhold(page, "raft");
    await follow(page, "1/raft-sandbox");
    await page.locator("#loading").waitFor();
    await follow(page, "1/3pc-all-yes");
    await question(page).filter({ hasText: /third round/ }).waitFor();
    release();
    await page.locator("#loading").waitFor({ state: "detached" });
    await idle(page);
    assert.match(await question(page).innerText(), /third round/);
  }));

test("a style sheet that fails can be retried", () =>
  visiting(DIES, async (page) => {
    const allow = await refuse(page, "sharing.css");
    await page.locator("#share").click();
    await page.locator("dialog.sharing #unavailable").waitFor();
    await allow();
    await Promise.all([page.waitForResponse("**/sharing.css"), page.getByRole("button", { name: "Retry" }).click()]);
    await panel(page);
  }));

test("a call that comes too early starts the page again with its chunk, but spares typed text", async () => {
  const visit = await open(browser, `${site.url}#${DIES}?seed=7`, { reducedMotion: "reduce" });
  const { page } = visit;
  const miss = (name) => page.evaluate((number) => void setTimeout(() => window.faultlineParts.miss(number, 0)), [...chunkFiles().keys()].indexOf(name));
  await started(page);
  await Promise.all([page.waitForEvent("load"), miss("sql")]);
  await started(page);
  assert.equal(page.url(), `${site.url}#${DIES}?seed=7`);
  assert.ok(chunksAmong(visit.requests).includes("sql"));

  await page.dispatchEvent("body", "input");
  await miss("shop");
  await page.locator("#failure", { hasText: /Copy any unsaved text/ }).waitFor();
  assert.equal(visit.misses.splice(0).length, 2);
  await visit.close();
});

test("a host that loads a misspelt scenario gets the error page", async () => {
  const blog = await post(site, `<iframe width="720" height="600" src="${site.url}#${DIES}?embed=1&t=0us"></iframe>`, { element: false });
  const visit = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "reduce" });
  const frame = visit.page.frameLocator("iframe");
  await frame.locator("#flow").waitFor();
  await visit.page.evaluate(() => frames[0].postMessage({ faultline: 1, do: "load", link: "1/2pc-coordinator-died" }, "*"));
  await frame.locator(`.trouble a.onward[href='#${DIES}']`).waitFor();
  assert.equal(visit.misses.splice(0).length, 1);
  await visit.close();
  await blog.close();
});

test("a touch that scrolls past an embed loads nothing, and its host's commands wait in their order", async () => {
  const blog = await post(site, `<iframe width="720" height="600" src="${site.url}#${DIES}?embed=1&t=0us"></iframe>`, { element: false });
  const visit = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "reduce" });
  const { page } = visit;
  await page.frameLocator("iframe").locator("#flow").waitFor();
  const frame = page.frames()[1];
  const send = (...commands) => page.evaluate((commands) => commands.forEach((command) => frames[0].postMessage({ faultline: 1, ...command }, "*")), commands);

  for (const type of ["pointerover", "pointerdown", "pointercancel"]) await frame.dispatchEvent("#flow", type, { pointerType: "touch" });
  await send({ do: "hello" }, { do: "poster" }, { do: "theme", theme: "dark" }, { do: "seek", to: "2ms" }, { do: "step", number: 3 });
  await idle(frame);
  assert.ok(!visit.requests.some((request) => request.endsWith(chunkFiles().get("later"))));

  const release = await withhold(page, "3pc");
  await send({ do: "load", link: "1/3pc-all-yes?t=0us" }, { do: "step", number: 5 });
  await frame.locator("#loading").waitFor();
  release();
  await frame.locator("h1.question", { hasText: /third round/ }).waitFor();
  await frame.locator("#scrubber[aria-valuetext*='step 5 ']").waitFor();
  await visit.close();
  await blog.close();
});
