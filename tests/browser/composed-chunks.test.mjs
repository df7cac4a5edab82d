// A composed embed has its own division of the page (xtask/wasm/figure-modules.txt), which must have all that a reader uses.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { inPost, laptop, visiting } from "./lib/author.mjs";
import { composedLinks, useEverything } from "./lib/composed.mjs";
import { site } from "./lib/stage.mjs";

const AT_ONCE = 3;
/** They share the interpreter's chunks. */
const PROGRAMS = readdirSync(new URL("../../crates/protocols/systems/src", import.meta.url)).map((folder) => folder.replaceAll("_", "-"));
const hasOneChunk = (link) => link.includes("-sandbox") && !PROGRAMS.some((id) => link.startsWith(`1/${id}-sandbox`));

/** Gives `use` the frame of a link in a post. Returns the WebAssembly files that the frame has fetched, and how. */
async function reading(link, options, use) {
  let fetched;
  await inPost(`<fault-line src="${site.url}#${link}"></fault-line>`, options, async (_, post) => {
    await post.waitForFunction(() => document.querySelector("fault-line").shown);
    const frame = await (await post.locator("iframe").elementHandle()).contentFrame();
    await use(frame, post);
    fetched = await frame.evaluate(() => performance.getEntriesByType("resource").map((entry) => entry.toJSON()));
  });
  return fetched.filter(({ name }) => name.endsWith(".wasm"));
}

const blocks = ({ initiatorType }) => initiatorType === "xmlhttprequest";

test("no figure blocks for a chunk, and one of a Rust protocol's sandbox loads a single chunk", async () => {
  let links;
  await visiting("", laptop, async (page) => (links = await composedLinks(page)));
  assert.ok(links.length > 100, `only ${links.length} figures`);

  const flaws = [];
  const ahead = links.entries();
  const work = async () => {
    for (const [place, link] of ahead) {
      const viewport = { width: place % 3 ? 720 : 430, height: 1200 };
      const files = await reading(link, { viewport, locale: place % 4 ? "en" : "zh-CN", reducedMotion: "no-preference" }, useEverything);
      const isLight = files.every(({ name }) => /\/figure-[^/]*$/.test(name)) && (!hasOneChunk(link) || files.length === 2);
      if (!isLight || files.some(blocks)) flaws.push(`${link}: ${files.map(({ name }) => name.split("/").pop()).join(" ")}`);
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  assert.deepEqual(flaws, []);
});

test("a host can seek in a composed figure, and load any other link into its frame", async () => {
  const files = await reading("1/raft-sandbox?figure.controls=scrubber", laptop, async (frame, post) => {
    const figure = post.locator("fault-line");
    await figure.evaluate((it) => it.seek("2s"));
    await post.waitForFunction(() => /t=/.test(document.querySelector("fault-line").now));
    await figure.evaluate((it) => it.load("1/2pc-coordinator-dies?picture=steps"));
    await frame.locator(".sequence li").first().waitFor();
  });
  assert.deepEqual(files.filter(blocks), []);
});
