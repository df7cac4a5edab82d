// What a visitor does with searches, in the words of the tests.

import { laboratory } from "./laboratory.mjs";
import { browser, site } from "./stage.mjs";

/** Opens a link for one story; afterwards nothing may have been complained of. */
export async function visiting(link, story, options = {}) {
  const visit = await laboratory(browser, site, link, options);
  try {
    await story(visit.page, visit);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

/** The answer's sentence, once the search has ended. */
export async function answered(page) {
  await page.waitForFunction(
    () => document.querySelector("#explore-stop")?.disabled && document.querySelector("#explore-answer .outcome"),
  );
  return page.locator("#explore-answer .outcome").innerText();
}

/** The cause of the counterexample on the screen. */
export async function found(page) {
  await page.locator(".trial").waitFor({ state: "attached" });
  return page.locator(".trial");
}

/** The headline of the default search's result, once it has ended. */
export async function concluded(page) {
  return page.locator("#result[aria-busy=false] .outcome").innerText();
}

/** Opens what the short verdict leaves out. */
export const openDetails = (page) => page.locator(".result-details > summary").click();

/** The default search's rows with this verdict. */
export const rows = (page, verdict) => page.locator(`#result tr[data-verdict=${verdict}]`);

/** The verdict of each property. */
export const verdicts = (page) => page.locator(".verdict-table tr").evaluateAll((rows) => rows.map((row) => row.dataset.verdict));
