// Sharing passes on nothing that the user did not mean to: their program or SQL in a file, or the page that they came from.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { chargedTwice, laptop, visiting } from "./lib/author.mjs";
import { open, started } from "./lib/browser.mjs";
import { editor } from "./lib/figure.mjs";
import { copied, copiedLink, follow, panel, share, unfold } from "./lib/laboratory.mjs";
import { dropped } from "./lib/mouse.mjs";
import { answer } from "./lib/sql.mjs";
import { browser, site } from "./lib/stage.mjs";
import { idle } from "./lib/wait.mjs";

const program = "1/own?drop=bank:charge-reply:api";

async function saved(page, button) {
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  assert.match(download.suggestedFilename(), /^(faultline-own(-[0-9a-f]{8})?|sessions)[.-][\w.]+$/, "a file's name says nothing of its source");
  return readFile(await download.path());
}

async function close(page) {
  await page.locator("#close-sharing").click();
  await page.locator("dialog.sharing").waitFor({ state: "detached" });
}

test("no file has the program until its author includes it", () =>
  visiting(program, laptop, async (page) => {
    await panel(page);
    const png = await saved(page, page.locator("#save"));
    assert.ok(!png.includes("code="));
    for (const format of ["link", "picture", "png", "embed", "markdown", "gif", "animation", "mermaid", "shiviz", "json", "table", "sql"]) {
      await share(page, format);
      assert.ok(!(await saved(page, page.locator("#save-form"))).includes("code="), format);
    }

    await page.locator("#include-code").check();
    for (const format of ["picture", "gif", "mermaid"]) {
      await share(page, format);
      assert.ok((await saved(page, page.locator("#save-form"))).includes("code="), format);
    }
    const included = await saved(page, page.locator("#save"));
    await close(page);

    await follow(page, "1/3pc-all-yes");
    await page.locator(".playground").waitFor({ state: "detached" });
    await dropped(page, "run.png", png);
    await page.locator("#speech", { hasText: "only if they included it" }).waitFor();
    await dropped(page, "run.png", included);
    await page.waitForURL(/#1\/own\?.*drop=bank/);

    // The choice was for that one time.
    await panel(page);
    assert.equal(await page.locator("#include-code").isChecked(), false);
  }));

test("Share says which formats have to contain the program", () =>
  visiting(program, laptop, async (page) => {
    await unfold(page);
    await page.locator(".own-code", { hasText: "contains your whole program, with its comments" }).waitFor();
    const marked = await page.locator(".opens:has(.has-code)").evaluateAll((rows) => rows.map(({ id }) => id));
    assert.deepEqual(marked, ["open-link", "open-embed", "open-markdown", "open-sql", "open-page"]);
    await page.locator("#open-talk").click();
    await page.locator("#add-run").click();
    await page.locator(".talk .has-code").waitFor();
    await close(page);

    await editor(page);
    await page.locator(".figure-outputs .own-code").waitFor();
    await page.getByLabel("QR code (contains your whole program)").waitFor();
    await close(page);

    await follow(page, chargedTwice);
    await page.locator("#program-text").waitFor({ state: "detached" });
    await unfold(page);
    assert.equal(await page.locator(".has-code, #include-code").count(), 0);
  }));

test("a QR code that was chosen for a built-in run is not added to a program's image", () =>
  visiting(chargedTwice, laptop, async (page) => {
    await editor(page);
    await page.locator("#export-qr").check();
    await close(page);

    await follow(page, program);
    await page.locator("#program-text").waitFor({ state: "attached" });
    await share(page, "picture");
    assert.doesNotMatch(await copied(page), /data-qr|code=/);
  }));

test("an image of SQL has the text only on request", () =>
  visiting("1/sql", laptop, async (page) => {
    await answer(page);
    await page.locator(".sql-actions").getByRole("button", { name: "Share" }).click();
    assert.equal(await page.locator(".sql-copyable h3", { hasText: "contains all your SQL" }).count(), 3);

    const button = page.getByRole("button", { name: "Save as SVG" });
    assert.ok(!(await saved(page, button)).includes("code="));
    await page.locator("#include-code").check();
    assert.ok((await saved(page, button)).includes("code="));
  }));

test("a link has the scenario's page only if its preview is true, and never the visitor's query", async () => {
  const dies = "2pc-coordinator-dies";
  const options = { permissions: ["clipboard-read", "clipboard-write"], reducedMotion: "reduce", picture: null };
  const visit = await open(browser, `${site.url}s/${dies}/?fbclid=abc123`, options);
  const { page } = visit;
  await started(page);

  for (const [link, folder] of [
    [`1/${dies}?t=2ms`, `s/${dies}/`],
    ["1/redis-lock-pause", "s/redis-lock-pause/"],
    [`1/${dies}?restart=c@40ms`, ""],
    [`1/${dies}?about=agreement`, ""],
    [`1/${dies}?compare=3pc&picture=pair`, ""],
    [program, ""],
  ]) {
    await follow(page, link);
    // Until its chunks have come, the button is that of the previous run.
    await idle(page);
    await panel(page);
    assert.ok((await copiedLink(page)).startsWith(`${site.url}${folder}#${link.split("?")[0]}?`), link);
    for (const format of ["embed", "frame", "markdown", "picture"]) {
      await share(page, format);
      const text = await copied(page);
      assert.ok(!text.includes("fbclid") && (folder !== "" || !text.includes("/s/")), `${link} as ${format}: ${text.slice(0, 400)}`);
    }
    await close(page);
  }

  await follow(page, "1/shop?load=1000&on=index");
  await page.locator(".send button").click();
  await page.getByText("Link copied").waitFor();
  assert.ok((await page.evaluate(() => navigator.clipboard.readText())).startsWith(`${site.url}#1/shop`));
  visit.assertQuiet();
  await visit.close();
});
