// One browser and one served page for all tests of a file that imports this: both are there before its first test, and
// gone after its last.

import { after, before } from "node:test";
import { launch } from "./browser.mjs";
import { serve } from "./server.mjs";

export let browser, site;

before(async () => {
  [browser, site] = await Promise.all([launch(), serve({ cache: true })]);
});
after(async () => {
  await browser?.close();
  await site?.close();
});
