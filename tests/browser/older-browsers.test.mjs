// The oldest supported browsers get both themes, and older ones get a notice (docs/internals/page.md).

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { open } from "./lib/browser.mjs";
import { dist, filesIn } from "./lib/server.mjs";
import { browser, site } from "./lib/stage.mjs";

const PAGES = ["", "s/3pc-all-yes/", "learn/2pc/zh/", "course/", "interview/", "manual/"];
const GROUND = { light: "rgb(245, 247, 248)", dark: "rgb(15, 22, 27)" };

/**
 * Runs `use` on a blank page that does not know a CSS feature, which is renamed in every style sheet.
 * @param {string} feature
 * @param {(page: import("playwright-core").Page) => Promise<void>} use
 */
async function without(feature, use) {
  const { page, close } = await open(browser, "about:blank", { reducedMotion: "reduce" });
  try {
    await page.route("**/*.css", async (route) => {
      const sheet = await readFile(join(dist, new URL(route.request().url()).pathname), "utf8");
      await route.fulfill({ contentType: "text/css", body: sheet.replaceAll(feature, feature.replace(/[a-z]/, "unknown")) });
    });
    await use(page);
  } finally {
    await close();
  }
}

/** @param {import("playwright-core").Page} page */
const notice = (page) => page.evaluate(() => getComputedStyle(document.body, "::before").content);

/**
 * The page's background once the visitor has chosen this theme, or none.
 * @param {import("playwright-core").Page} page
 * @param {string | null} theme
 */
const groundWith = (page, theme) =>
  page.locator("html").evaluate((root, theme) => {
    if (theme) root.dataset.theme = theme;
    else delete root.dataset.theme;
    // Unlike the background itself, this is not replaced in forced colours.
    root.style.floodColor = "var(--ground)";
    return getComputedStyle(root).floodColor;
  }, theme);

test("without light-dark(), every kind of page follows the system's theme and the chosen one", () =>
  without("light-dark(", async (page) => {
    for (const path of PAGES) {
      await page.goto(site.url + path);
      assert.equal(await notice(page), "none", path);

      for (const system of ["light", "dark"]) {
        await page.emulateMedia({ colorScheme: system });
        for (const chosen of [null, "light", "dark"]) {
          assert.equal(await groundWith(page, chosen), GROUND[chosen ?? system], `/${path}: ${chosen} on a ${system} system`);
        }
      }
    }
  }));

test("forced colours override the chosen theme", () =>
  without("light-dark(", async (page) => {
    await page.goto(`${site.url}manual/`);
    await page.emulateMedia({ colorScheme: "dark", forcedColors: "active" });
    assert.equal(await groundWith(page, "light"), GROUND.dark);
  }));

test("no style sheet uses light-dark(), or omits a prefix that a supported browser needs", async () => {
  const files = (await filesIn(dist)).filter((file) => file.endsWith(".css"));
  assert.ok(files.length > 10);

  for (const file of files) {
    const sheet = await readFile(join(dist, file), "utf8");
    assert.ok(!sheet.includes("light-dark("), file);
    for (const [declaration] of sheet.matchAll(/(?<![\w-])(mask[\w-]*|user-select|backdrop-filter):[^;}]+/g)) {
      assert.ok(sheet.includes(`-webkit-${declaration}`), `${file}: ${declaration}`);
    }
  }
});

for (const feature of ["color-mix(", ":has(", "1lh"]) {
  test(`without "${feature}" and with no working script, every kind of page names the minimum browsers`, () =>
    without(feature, async (page) => {
      await page.route("**/*.js", (route) => route.abort());
      for (const path of PAGES) {
        await page.goto(site.url + path);
        assert.match(await notice(page), /update your browser.*请升级浏览器.*Chrome 111.*Firefox 121.*Safari.*16\.4/, path);
      }
    }));
}

test("without WebAssembly, the app says that it needs it", async () => {
  for (const link of ["", "#1/raft-sandbox"]) {
    const { page, close } = await open(browser, "about:blank");
    await page.addInitScript(() => delete globalThis.WebAssembly);
    await page.goto(site.url + link);
    assert.match(await page.locator("#failure").innerText(), /needs WebAssembly/);
    await close();
  }
});
