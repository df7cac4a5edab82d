// Edit figure: from a run to a post that shows the same figure.

import assert from "node:assert/strict";
import { test } from "node:test";
import { chargedTwice, inPost, laptop, phone, visiting } from "./lib/author.mjs";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { copy, editor, rename, row, rowsWith, write } from "./lib/figure.mjs";
import { address } from "./lib/laboratory.mjs";
import { site } from "./lib/stage.mjs";

/** The sentences of a pair. Its layout decides how they are grouped. */
const sentences = async (scope) => new Set((await scope.locator(".sequence.pair li .unseen").allTextContents()).join(" ").split(/\s+/));

const starts = {
  "a built-in scenario": { link: "1/redis-lock-pause", hidden: /Client 2|Worker B/, async begin() {} },
  "the playground": {
    link: "1/own",
    hidden: /SELECT/,
    async begin(page) {
      if (await page.locator("#show-run").isVisible()) await page.locator("#show-run").click();
      await page.locator("#default-search").click();
      await page.locator(".trial .why").waitFor({ state: "attached" });
    },
  },
};

for (const [start, { link, hidden, begin }] of Object.entries(starts)) {
  for (const [device, screen] of Object.entries({ laptop, phone })) {
    test(`from ${start} on a ${device}, an edited pair arrives in a post`, () =>
      visiting(link, screen, async (page) => {
        await begin(page);
        await editor(page);
        const names = ["Worker A", "Lock <b>service</b>", "Worker B"];
        for (const [column, name] of names.entries()) await rename(page, column, name);

        const rows = page.locator(".figure-row");
        await row(page, rowsWith(page, hidden).first());
        await page.locator(".figure-form .hide").click();
        await page.locator(".figure-hidden li").waitFor();

        const notes = ["Our first note & more", "Our second note"];
        for (const [index, note] of notes.entries()) {
          await row(page, rows.nth((await rows.count()) - 1 - index));
          await write(page, "#figure-note", note);
          await page.locator(".figure-sheet", { hasText: note }).waitFor();
        }

        await page.locator("#figure-pair").check();
        await page.locator(".figure-row[data-side='1']").first().waitFor();
        assert.equal(await page.locator("dialog.sharing").evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth), 0);
        const embed = await copy(page, "#copy-embed");
        await page.locator("#close-sharing").click();
        await address(page, /figure\.edits=/);

        await page.locator(".sequence.pair li").first().waitFor({ state: "attached" });
        const own = await sentences(page);
        await inPost(embed, screen, async (frame) => {
          await frame.locator(".sequence.pair li").first().waitFor();
          const text = await frame.locator(".sequence.pair").textContent();
          for (const words of [...names, ...notes, "✓", "✗"]) assert.ok(text.includes(words), `${words} in ${text}`);
          assert.deepEqual(await sentences(frame), own);
          assert.equal(await frame.locator(".sequence b").count(), 0);

          await frame.locator("#unedited-figure").click();
          await frame.locator(".sequence.pair", { hasNotText: "Worker A" }).waitFor();
        });
      }));
  }
}

test("the keyboard reaches every edit, and undoes it", () =>
  visiting(chargedTwice, laptop, async (page) => {
    await editor(page);
    await page.locator(".figure-column").first().focus();
    await page.keyboard.press("Enter");
    await page.locator("#figure-text:focus").waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.locator(".figure-column >> nth=1").and(page.getByLabel(/Client/)).waitFor();

    await page.locator(".figure-row").first().focus();
    await page.keyboard.press("Enter");
    await page.locator("#figure-text:focus").waitFor();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.type("POST /pay");
    await page.keyboard.press("Enter");
    await rowsWith(page, "POST /pay").waitFor();
    assert.deepEqual((await axe(page).include("dialog.sharing").analyze()).violations.map(({ id }) => id), []);

    await page.locator(".figure-row").first().focus();
    await page.keyboard.press("ControlOrMeta+z");
    await rowsWith(page, "POST /pay").waitFor({ state: "detached" });

    // What was typed last is kept when Escape closes the dialog.
    await page.locator("#figure-title").fill("Ours");
    await page.keyboard.press("Escape");
    await page.locator("h1.question", { hasText: /^Ours$/ }).waitFor();
  }));

test("several rows share one fold, and the copied text draws the same figure", () =>
  visiting(chargedTwice, laptop, async (page) => {
    await editor(page);
    for (const text of ["pay 100, key 1", "INSERT key 1"]) {
      await row(page, rowsWith(page, text).last());
      await page.locator(".figure-form .fold").click();
    }
    await row(page, page.locator(".figure-row").first());
    await write(page, "#figure-text", "The first attempt succeeds");
    await rowsWith(page, "The first attempt succeeds").waitFor();
    await row(page, rowsWith(page, "(dropped)"));
    assert.equal(await page.locator(".figure-form .hide").count(), 0);

    const text = await copy(page, "#copy-edits");
    assert.match(text, /^```toml faultline\nrun = "1\/idempotent[^\n]*\nomit = \[.+, .+\]\nrow\..+\.fold\.en = "The first attempt succeeds"\n```\n$/);
    const { output } = await faultline("export", await copy(page, "#copy"), "--as", "mermaid");
    assert.match(output, /participant db as Database\n +Note over c,db: The first attempt succeeds\n +s1-xc: 1\. /);
  }));

test("edits survive a change of the program, and those that no longer apply are listed", () =>
  visiting("1/own?drop=bank:charge-reply:api", laptop, async (page) => {
    await editor(page);
    await rename(page, 3, "Stripe");
    await row(page, rowsWith(page, "SELECT").first());
    await write(page, "#figure-note", "Our lookup");
    await page.locator("#close-sharing").click();

    await page.locator("#program-text").evaluate((area) => {
      area.value = area.value.replace(/\bdb\b/g, "store");
      for (const type of ["change", "input"]) area.dispatchEvent(new Event(type, { bubbles: true }));
    });
    await page.locator("#unapplied-edits li", { hasText: "Our lookup" }).waitFor();
    await page.locator(".sequence-header", { hasText: "Stripe" }).waitFor();
  }));

test("damaged edits get a message, and the run opens", () =>
  visiting(`${chargedTwice}&figure.edits=1.eNorKs1T`, laptop, async (page) => {
    await page.locator("#figure-error", { hasText: "damaged" }).waitFor();
    await page.locator(".sequence li", { hasText: "charged twice" }).waitFor();
  }));

for (const [form, html] of Object.entries({
  iframe: () => `<iframe title="A run" width="680" height="600" src="${site.url}#${chargedTwice}&embed=1&reveal=1"></iframe>`,
  element: () => `<fault-line reveal src="${site.url}#${chargedTwice}"><a href="/"><img src="/run.svg" alt="The ending"></a></fault-line>`,
})) {
  test(`an ${form} reveals its steps one by one, at one height`, () =>
    inPost(html(), laptop, async (frame, page) => {
      const next = frame.locator("#reveal-next");
      const steps = frame.locator(".sequence li.step");
      await steps.first().waitFor();
      assert.equal(await page.locator("img:visible").count(), 0);

      await next.click();
      await steps.nth(1).waitFor();
      await frame.locator("#reveal-back").click();
      await steps.nth(1).waitFor({ state: "detached" });

      const height = async () => [await page.locator("iframe").boundingBox(), await frame.locator("#flow").boundingBox()].map((box) => box.height);
      const first = await height();
      for (let shown = 1; shown <= 6; shown += 1) {
        await steps.nth(shown - 1).waitFor();
        assert.equal(await steps.count(), shown);
        assert.doesNotMatch(await frame.locator("main").textContent(), /was charged twice/);
        assert.deepEqual(await height(), first);
        await next.click();
      }
      await frame.locator(".sequence li", { hasText: "was charged twice" }).waitFor();
    }));
}

test("a talk presents an edited figure as its steps", () =>
  visiting(chargedTwice, laptop, async (page) => {
    await editor(page);
    await rename(page, 0, "Checkout");
    await page.locator("#close-sharing").click();
    await page.locator("#break-it").click();
    await page.locator("#full-screen").click();
    await page.locator(".presenting .slide", { hasText: "Checkout" }).waitFor();
    await page.keyboard.press("ArrowRight");
    await page.locator(".presenting .slide[data-steps='1']").waitFor();
  }));

/** Stands in for Safari, which refuses a write after the click, and for an in-app browser, which refuses any. */
function watchClipboard(isRefused) {
  navigator.clipboard.write = async ([item]) => {
    window.wasInClick = window.event?.type === "click";
    if (isRefused) throw new DOMException("Refused", "NotAllowedError");
    window.copiedBytes = (await item.getType("image/png")).size;
  };
}

test("an image is written to the clipboard during the click, before it has been drawn", () =>
  visiting("1/sql", laptop, async (page) => {
    await page.evaluate(watchClipboard, false);
    await page.getByRole("button", { name: "Copy image" }).click();
    await page.waitForFunction(() => window.copiedBytes > 1_000);
    assert.equal(await page.evaluate(() => window.wasInClick), true);
  }));

test("on a touch screen, an image that cannot be copied can be saved by a long press", () =>
  visiting(chargedTwice, phone, async (page) => {
    await page.evaluate(watchClipboard, true);
    await page.locator("#share").click();
    await page.locator("#copy-image").click();
    await page.locator("dialog.sharing [role=status]", { hasText: "Press and hold" }).waitFor();
    assert.match(await page.locator(".sent img").getAttribute("src"), /^data:image\/png;base64,iVBOR/);
  }));
