// The faces of the images that the page makes. They are downloaded with the first image, which can also do without.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { laboratory, share } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";
import { idle } from "./lib/wait.mjs";

const FONTS = /image-fonts\.css$/;

/** The PNG of a scenario, and how often the page has asked for the fonts. `answer` stands in for the server. */
async function exported(answer) {
  const visit = await laboratory(browser, site, "1/2pc-coordinator-dies?picture=steps", { warm: false });
  const { page } = visit;
  const requests = () => visit.requests.filter((address) => FONTS.test(address)).length;
  try {
    if (answer) await page.route(FONTS, answer);
    await idle(page);
    assert.equal(requests(), 0, "no image has been made yet");

    await share(page, "link");
    await share(page, "png");
    const download = page.waitForEvent("download");
    await page.locator("#save-form").click();
    const png = await readFile(await (await download).path());
    if (!answer) visit.assertQuiet();
    return { png, requests: requests() };
  } finally {
    await visit.close();
  }
}

test("an image is in the bundled faces, and in the browser's if those cannot be loaded", async () => {
  const bundled = await exported();
  assert.equal(bundled.requests, 1);

  const offline = await exported((route) => route.abort());
  assert.ok(!offline.png.equals(bundled.png), "the faces changed nothing");

  const wrong = await exported((route) => route.fulfill({ contentType: "text/html", body: "<!doctype html><p>Not found" }));
  assert.ok(wrong.png.equals(offline.png), "a page in place of the fonts changed the image");
});
