// What a step costs the main thread in each picture of the same run. Times are printed, not asserted.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isBenchmark } from "../lib/benchmark.mjs";
import { laboratory, press } from "../lib/laboratory.mjs";
import { record, tell } from "../lib/record.mjs";
import { browser, site } from "../lib/stage.mjs";
import { frames, idle } from "../lib/wait.mjs";

for (const id of ["zookeeper-lock-herd", "raft-figure-8", "service-chain-outage-stays"]) {
  test(`stepping through ${id}`, async (context) => {
    const recordings = {};
    for (const picture of ["timeline", "steps", "subject"]) {
      const visit = await laboratory(browser, site, `1/${id}?picture=${picture}`);
      const { page } = visit;
      const positions = new Set();
      await press(page, "Home");
      await idle(page);

      recordings[picture] = await record(page, async () => {
        for (let step = 0; step < (isBenchmark ? 60 : 6); step += 1) {
          await page.keyboard.press(step % 10 < 5 ? "Shift+ArrowRight" : "Shift+ArrowLeft");
          await frames(page, 3);
          positions.add(await page.locator("#scrubber, .sequence").evaluate((it) => it.ariaValueText ?? it.dataset.event));
        }
      });
      assert.ok(positions.size >= 4, `the playhead had ${positions.size} positions`);
      visit.assertQuiet();
      await visit.close();
    }
    tell(context, recordings);
  });
}
