// Every way into a chunk that has not been loaded: it waits without blocking, says so, and can be retried after a failure.

import { test } from "node:test";
import assert from "node:assert/strict";
import { open, started } from "./lib/browser.mjs";
import { blockedOn, chunkFiles, protocolFiles } from "./lib/chunks.mjs";
import { faultline } from "./lib/command.mjs";
import { actions, address, follow, panel, press, question, section } from "./lib/laboratory.mjs";
import { post } from "./lib/post.mjs";
import { concluded } from "./lib/search.mjs";
import { browser, site } from "./lib/stage.mjs";
import { idle, until } from "./lib/wait.mjs";

const DIES = "1/2pc-coordinator-dies";

/** Opens a link with nothing loaded in advance. The page must never block for a chunk. */
async function visiting(link, story, options = {}) {
  const visit = await open(browser, `${site.url}#${link}`, { reducedMotion: "reduce", picture: null, ...options });
  try {
    await started(visit.page);
    await story(visit.page, visit);
    await idle(visit.page);
    assert.deepEqual(await blockedOn(visit.page), []);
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

for (const { id, protocol } of scenarios.filter(({ protocol }, place) => protocol !== scenarios[place - 1]?.protocol)) {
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

const PAGES = [
  // Its operations are the same function as 2PC's.
  ["1/saga-money-spent", ".suggestions button"],
  [`${DIES}?utm_source=blog`, "#flow"],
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
  test(`${link} opens without blocking`, () => visiting(link, (page) => page.locator(selector).first().waitFor()));
}

test("a search and a comparison with another protocol do not block", () =>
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

test("a query on the front page waits for the whole catalogue", () =>
  visiting("", async (page) => {
    await page.locator("#search").pressSequentially("shop sql history");
    await page.locator("#search").fill("heuristic");
    await page.locator("a.entry .thumbnail").first().waitFor();
  }));

test("the front page's tries, and an embed's playback, need no further chunk", async () => {
  const chunksOf = ({ requests }) => requests.filter((request) => /_\d+\.wasm$/.test(request));
  await visiting("", async (page, visit) => {
    for (const id of ["proceed", "proceed", "try-2"]) {
      // A click that is retried scrolls, and the pointer would come to rest on a link.
      await page.locator(".live-shield").waitFor({ state: "hidden" });
      await page.locator(`#${id}`).click();
    }
    await page.locator("#try-2[aria-current]").waitFor();
    assert.deepEqual(chunksOf(visit), []);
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
      assert.ok(!before.some((request) => request.endsWith(chunkFiles().get("later"))));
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
    assert.deepEqual(visit.requests.filter((request) => /_\d+\.wasm$/.test(request)), []);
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

test("a call that must block offers to retry, and says so if the user declines", async () => {
  const visit = await open(browser, `${site.url}#${DIES}`, { reducedMotion: "reduce" });
  const { page } = visit;
  await started(page);
  await refuse(page, chunkFiles().get("raft"));
  const answers = ["accept", "dismiss"];
  page.on("dialog", (dialog) => dialog[answers.shift()]());
  await page.evaluate((number) => setTimeout(() => window.faultlineParts.loadNow(number)), [...chunkFiles().keys()].indexOf("raft"));
  await page.locator("#failure", { hasText: /part of the page could not be loaded/ }).waitFor();
  assert.deepEqual(answers, []);
  await visit.close();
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
  assert.deepEqual(await blockedOn(frame), []);
  await visit.close();
  await blog.close();
});
