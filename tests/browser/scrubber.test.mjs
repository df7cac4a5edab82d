// Dragging the playhead through a long run, frame by frame.

import { test } from "node:test";
import assert from "node:assert/strict";
import { laboratory } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";
import { idle } from "./lib/wait.mjs";

/** A page script that records, in every frame, the timeline's widest blank strip and its position. */
function watchTimeline() {
  const watched = { frames: 0, widest: 0, places: [] };
  window.watched = watched;
  const gap = (side) => {
    const from = document.querySelector("#flow svg.paper").getBoundingClientRect().left + Number(side.getAttribute("x"));
    const to = from + Number(side.getAttribute("width"));
    const pieces = [...side.querySelectorAll(".moving > g > g")].map((piece) => piece.getBoundingClientRect());
    let covered = from;
    let widest = 0;
    for (const { left, right } of pieces.sort((a, b) => a.left - b.left)) {
      widest = Math.max(widest, Math.min(left, to) - covered);
      covered = Math.max(covered, right);
    }
    return Math.max(widest, to - covered);
  };
  const look = () => {
    watched.frames += 1;
    watched.widest = Math.max(watched.widest, ...[...document.querySelectorAll("#flow .gone, #flow .ahead")].map(gap));
    const place = document.querySelector("#flow .gone > .moving").getAttribute("transform");
    if (watched.places.at(-1) !== place) watched.places.push(place);
    requestAnimationFrame(look);
  };
  look();
}

test("however far and fast the playhead is dragged, the timeline shows no blank area", async () => {
  const link = "1/2pc?orders=640&at-once=32&rows=64&until=100000s&t=0ms";
  const visit = await laboratory(browser, site, link, { reducedMotion: "no-preference" });
  const { page } = visit;
  const box = await page.locator("#scrubber").boundingBox();
  const y = box.y + box.height / 2;
  const drawn = () => page.waitForFunction(() => document.querySelector("#flow svg.paper").dataset.written !== undefined);
  // Far enough that the space before the run's first event is out of view.
  await page.mouse.click(box.x + box.width * 0.2, y);
  await drawn();
  await page.evaluate(watchTimeline);
  await page.mouse.move(box.x + box.width * 0.2, y);
  await page.mouse.down();
  for (const share of [0.8, 0.3, 0.55, 0.5, 0.85, 0.25]) await page.mouse.move(box.x + box.width * share, y, { steps: 12 });
  await page.mouse.up();
  await drawn();
  const { frames, widest, places } = await page.evaluate(() => window.watched);
  assert.ok(frames > 20, `only ${frames} frames were looked at`);
  assert.ok(places.length > 6, `the timeline had only ${places.length} positions`);
  assert.ok(widest < 4, `${widest} px of the view were blank`);
  visit.assertQuiet();
  await visit.close();
});

test("a key pressed right after a drag steps on from the playhead's new position", async () => {
  // The run is long enough that the state at the new position takes several frames to compute.
  const link = "1/2pc?orders=476&at-once=32&rows=64&until=100000s&t=0ms";
  const visit = await laboratory(browser, site, link, { reducedMotion: "no-preference" });
  const { page } = visit;
  const box = await page.locator("#scrubber").boundingBox();
  await page.mouse.click(box.x + box.width * 0.2, box.y + box.height / 2);
  await page.waitForFunction(() => !/step 1 of/.test(document.querySelector("#scrubber").ariaValueText));
  await idle(page);
  const steps = await page.evaluate(async () => {
    const scrubber = document.querySelector("#scrubber");
    const step = () => Number(/step ([\d,]+)/.exec(scrubber.ariaValueText)[1].replaceAll(",", ""));
    // The page's scheduler may postpone input by a frame or more, so this returns in the first frame that shows it.
    const stepAfter = async (previous) => {
      for (let frame = 0; frame < 600 && step() === previous; frame += 1) await new Promise(requestAnimationFrame);
      return step();
    };

    const before = step();
    scrubber.value = String(Number(scrubber.max) * 0.7);
    scrubber.dispatchEvent(new InputEvent("input", { bubbles: true }));
    const led = await stepAfter(before);

    document.querySelector("#flow").dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true, cancelable: true }));
    return { before, led, after: await stepAfter(led) };
  });
  assert.ok(steps.led > 2 * steps.before, `the playhead went from ${steps.before} to ${steps.led}`);
  assert.equal(steps.after, steps.led + 1);
  const drawn = String(steps.after - 1);
  await page.waitForFunction((drawn) => document.querySelector("#flow svg.paper").dataset.written === drawn, drawn);
  visit.assertQuiet();
  await visit.close();
});
