// A composed embed loads only a few chunks, which must have all that a reader uses.

import assert from "node:assert/strict";
import { test } from "node:test";
import { inPost, laptop, visiting } from "./lib/author.mjs";
import { chunksAmong } from "./lib/chunks.mjs";
import { composedLinks, useEverything } from "./lib/composed.mjs";
import { exampleLink } from "./lib/program.mjs";
import { site } from "./lib/stage.mjs";

const AT_ONCE = 3;

/** Gives `use` the frame of a link in a post. Returns the chunks that the frame has fetched. */
async function reading(link, options, use) {
  let fetched;
  await inPost(`<fault-line src="${site.url}#${link}"></fault-line>`, options, async (_, post) => {
    await post.waitForFunction(() => document.querySelector("fault-line").shown);
    const frame = await (await post.locator("iframe").elementHandle()).contentFrame();
    await use(frame, post);
    fetched = await frame.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  });
  return chunksAmong(fetched);
}

test("no figure loads the page, and one of a Rust protocol's sandbox loads no steps either", async () => {
  let links;
  await visiting("", laptop, async (page) => (links = await composedLinks(page)));
  assert.ok(links.length > 100, `only ${links.length} figures`);

  const flaws = [];
  const ahead = links.entries();
  const work = async () => {
    for (const [place, link] of ahead) {
      const viewport = { width: place % 3 ? 720 : 430, height: 1200 };
      const chunks = await reading(link, { viewport, locale: place % 4 ? "en" : "zh-CN", reducedMotion: "no-preference" }, useEverything);
      const needless = link.includes("-sandbox") && !chunks.includes("language") ? "story" : "run";
      if (chunks.includes(needless)) flaws.push(`${link}: ${chunks.join(" ")}`);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  assert.deepEqual(flaws, []);
});

test("a host can seek in a composed figure, and load any other link into its frame", async () => {
  await reading("1/raft-sandbox?figure.controls=scrubber", laptop, async (frame, post) => {
    const figure = post.locator("fault-line");
    await figure.evaluate((it) => it.seek("2s"));
    await post.waitForFunction(() => /t=/.test(document.querySelector("fault-line").now));
    await figure.evaluate((it) => it.load("1/2pc-coordinator-dies?picture=steps"));
    await frame.locator(".sequence li").first().waitFor();
    await figure.evaluate((it, link) => it.load(link), await exampleLink("pay.py"));
    await frame.locator(".program-listing").waitFor({ state: "attached" });
    await figure.evaluate((it) => it.load("1/3pc?crash=nobody@1ms"));
    await frame.locator(".trouble").waitFor();
  });
});
