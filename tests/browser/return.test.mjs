// A link, Back and a reload return to the same step, with the same notes and the same suggestions.

import assert from "node:assert/strict";
import { test } from "node:test";
import { laptop, visiting } from "./lib/author.mjs";
import { editor, row, write } from "./lib/figure.mjs";
import { address, copiedLink, follow } from "./lib/laboratory.mjs";
import { clock, currentEvent, inLive, playEvents } from "./lib/live.mjs";
import { browser, site } from "./lib/stage.mjs";
import { fastForward, idle } from "./lib/wait.mjs";

const dies = "1/2pc-coordinator-dies";
const suggestion = (page, name) => page.locator(".suggestions").getByRole("button", { name });

test("a reload and Back return to the first of two steps at one instant", () =>
  visiting(dies, laptop, async (page) => {
    const first = page.locator(".sequence li.step").first();
    const isCurrent = () => first.and(page.locator("[aria-current=step]")).waitFor();
    await first.click({ position: { x: 10, y: 10 } });
    await address(page, /t=3\.5ms\*\d+$/);

    await page.reload();
    await isCurrent();
    await follow(page, "1/redis-lock-pause");
    await page.locator(".sequence-header", { hasText: "Redis" }).waitFor();
    await page.goBack();
    await page.locator(".sequence-header", { hasText: "Coordinator" }).waitFor();
    await isCurrent();
  }));

test("a paused sandbox is shared paused, at the time on its clock", () =>
  inLive(browser, site, "1/raft-sandbox?view=controls", async (page) => {
    await fastForward(page);
    await playEvents(page, 3);
    await page.locator("#play").click();
    await address(page, /[?&]t=/);
    await idle(page);
    const paused = [await currentEvent(page), await clock(page)];

    await page.locator("#share").click();
    assert.ok(await page.locator("#from-here").isChecked());
    const link = await copiedLink(page);
    await page.goto(`${site.url}?again${link.slice(link.indexOf("#"))}`);
    await page.locator(".live-transport time").waitFor();
    await idle(page);
    assert.deepEqual([await currentEvent(page), await clock(page)], paused);
  }, { permissions: ["clipboard-read", "clipboard-write"] }));

test("a note stays with the bug when it is fixed", () =>
  visiting("1/redis-lock-pause", laptop, async (page) => {
    const note = "Our stale write";
    await editor(page);
    await row(page, page.locator(".figure-row").last());
    await write(page, "#figure-note", note);
    await page.locator(".figure-sheet", { hasText: note }).waitFor();
    await page.locator("#close-sharing").click();

    await suggestion(page, "Write with fencing tokens").click();
    await page.locator("#unapplied-edits summary", { hasText: "kept for another run" }).waitFor();
    assert.equal(await page.locator(".sequence", { hasText: note }).count(), 0);

    await page.locator("#show-pair").click();
    const pair = page.locator(".sequence.pair");
    const noted = await pair.locator("svg text", { hasText: note }).boundingBox();
    const { x, width } = await pair.boundingBox();
    assert.ok(noted.x + noted.width < x + width / 2, "it is on the left, with the bug");
  }));

test("an applied fix is not offered again after a reload", () =>
  visiting(dies, laptop, async (page) => {
    await suggestion(page, "Restart the coordinator").click();
    await address(page, /restart=c@/);
    await page.reload();
    await page.locator(".suggestions button").first().waitFor();
    await idle(page);
    assert.equal(await suggestion(page, "Restart the coordinator").count(), 0);
  }));
