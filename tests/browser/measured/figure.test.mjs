// How long an edit of a figure takes to show. Times are printed, not asserted.

import assert from "node:assert/strict";
import { test } from "node:test";
import { repeated } from "../lib/benchmark.mjs";
import { editor, row, rowsWith } from "../lib/figure.mjs";
import { laboratory } from "../lib/laboratory.mjs";
import { browser, site } from "../lib/stage.mjs";
import { idle } from "../lib/wait.mjs";

/** From a click on Hide or Show to the end of the frame that shows it. */
async function toggle() {
  const hidden = () => document.querySelectorAll(".figure-hidden li").length;
  const before = hidden();
  const start = performance.now();
  document.querySelector(".figure-form .hide").click();

  let isShown = false;
  while (!isShown && performance.now() < start + 10_000) {
    await new Promise(requestAnimationFrame);
    isShown = hidden() !== before;
  }
  await new Promise((resolve) => setTimeout(resolve));
  return { took: performance.now() - start, isShown };
}

for (const link of ["1/redis-lock-pause", "1/raft-figure-8", "1/own?drop=bank:charge-reply:api&picture=pair"]) {
  test(`hiding a row of ${link}`, async (context) => {
    const visit = await laboratory(browser, site, link, { picture: "steps" });
    const { page } = visit;
    await editor(page);
    await row(page, rowsWith(page, /→/).first());

    const times = [];
    for (let edit = 0; edit < repeated(20); edit += 1) {
      await page.locator("#copy-image").waitFor();
      await idle(page);
      const { took, isShown } = await page.evaluate(toggle);
      assert.ok(isShown);
      times.push(took);
    }

    times.sort((one, other) => one - other);
    context.diagnostic(`${link}: median ${times[times.length >> 1].toFixed(0)} ms, longest ${times.at(-1).toFixed(0)} ms`);
    visit.assertQuiet();
    await visit.close();
  });
}
