// Every scenario's steps in the browser's own fonts, at three widths in both languages.

import assert from "node:assert/strict";
import { test } from "node:test";
import { faultline } from "./lib/command.mjs";
import { laboratory } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";
import { flaws } from "./lib/steps.mjs";

/** Runs in the page. */
async function show([id, question]) {
  location.hash = `1/${id}?picture=steps`;
  while (document.querySelector("h1.question")?.textContent !== question || !document.querySelector(".sequence li")) await new Promise(requestAnimationFrame);
}

for (const width of [390, 680, 1366]) {
  for (const locale of ["en", "zh"]) {
    test(`no text of any scenario overlaps at ${width} px in ${locale}`, async () => {
      const scenarios = JSON.parse((await faultline("list", "--json")).output);
      const visit = await laboratory(browser, site, "1/2pc", { viewport: { width, height: 768 }, locale });
      const problems = [];
      for (const { id, question } of scenarios) {
        await visit.page.evaluate(show, [id, question[locale]]);
        problems.push(...(await visit.page.evaluate(flaws)).map((text) => `${id}: ${text}`));
      }
      assert.deepEqual(problems, []);
      visit.assertQuiet();
      await visit.close();
    });
  }
}
