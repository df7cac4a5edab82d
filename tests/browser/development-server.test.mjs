// What only the development server does. `cargo xtask test` passes its URL in FAULTLINE_SITE.

import assert from "node:assert/strict";
import { before, test } from "node:test";
import { launch, open, started } from "./lib/browser.mjs";
import { question } from "./lib/laboratory.mjs";

const site = process.env.FAULTLINE_SITE;
before(() => assert.ok(site, "FAULTLINE_SITE is not set: run these tests with `cargo xtask test`."));

test("the page reloads at its link when the server has another build", async (context) => {
  const browser = await launch();
  context.after(() => browser.close());
  const { page, assertQuiet } = await open(browser, `${site}#1/3pc-all-yes`);
  // The development build is not optimised, and it shares the machine with the native tests.
  page.setDefaultTimeout(120_000);
  await started(page);

  const reloaded = page.waitForEvent("load");
  await page.route(site, (route) => route.fulfill({ headers: { "Faultline-Build": "next" } }), { times: 1 });
  await reloaded;

  assert.match(await question(page).innerText(), /third round/);
  assertQuiet();
});

test("an unknown chapter is not found", async () => {
  const response = await fetch(`${site}learn/no-such-chapter/`);
  assert.equal(response.status, 404);
  assert.match(await response.text(), /no-such-chapter/);
});
