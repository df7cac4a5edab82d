// One link, one picture: an author edits a figure, and then uses each output without reloading the page.
// tests/command_line/outlets.rs crosses every kind of link with every outlet.

import assert from "node:assert/strict";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { chargedTwice, inPost, laptop, phone, visiting } from "./lib/author.mjs";
import { faultline } from "./lib/command.mjs";
import { copy, editor, rename, row, rowsWith, write } from "./lib/figure.mjs";
import { share, unfold } from "./lib/laboratory.mjs";
import { browser } from "./lib/stage.mjs";
import { fastForward, idle } from "./lib/wait.mjs";

const NAME = "checkout-service";
const NOTE = "Our retry";
const tablet = { viewport: { width: 680, height: 900 } };

/** Outlets wrap their lines in different places. */
const unbroken = (text) => text.replace(/\s/g, "");

function assertEdited(text, outlet) {
  for (const words of [NAME, NOTE, "✓", "✗"]) assert.ok(unbroken(text).includes(unbroken(words)), `${outlet} lacks ${words}: ${text}`);
}

async function saved(page, button) {
  const download = page.waitForEvent("download");
  await page.locator(button).click();
  return (await download).path();
}

/** Makes a talk of this run, and starts it. */
async function present(page) {
  await unfold(page);
  for (const button of ["#open-talk", "#add-run", "#start-talk"]) await page.locator(button).click();
}

/** What an SVG draws as text. */
const drawnText = (svg) => [...svg.matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(([, text]) => text.replace(/<[^>]*>/g, "")).join("");

for (const [width, screen] of [[390, phone], [680, tablet]]) {
  test(`at ${width} px, every output has the edits that were just made`, () =>
    visiting(chargedTwice, screen, async (page) => {
      await editor(page);
      const unedited = await readFile(await saved(page, "#save"));

      await page.locator("#export-width").selectOption(String(width));
      await rename(page, 0, NAME);
      await page.locator("#figure-pair").check();
      await row(page, rowsWith(page, "key 2").first());
      // Saving takes the text that is still being typed.
      await page.locator("#figure-note").fill(NOTE);
      const png = await readFile(await saved(page, "#save"));

      const sheet = page.locator(".figure-sheet .paper");
      const onScreen = await sheet.textContent();
      assertEdited(onScreen, "the editor");
      assert.ok(!png.equals(unedited));
      assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [2 * width, 2 * Math.ceil(Number(await sheet.getAttribute("height")))]);

      const link = await copy(page, "#copy");
      const embed = await copy(page, "#copy-embed");
      await page.locator("#reveal").check();
      const revealed = await copy(page, "#copy-embed");
      await page.locator("#close-sharing").click();
      assertEdited((await faultline("export", link, "--as", "mermaid")).output, "the link");

      await share(page, "picture");
      assert.equal(await page.locator("#export-width").inputValue(), String(width));
      const svg = await readFile(await saved(page, "#save-form"), "utf8");
      assert.equal(unbroken(drawnText(svg)).replaceAll("&#39;", "'"), unbroken(onScreen));

      await present(page);
      const slide = page.locator(".presenting .slide");
      for (let steps = 1; !(await slide.textContent()).includes("✗"); steps += 1) {
        await page.keyboard.press("PageDown");
        await page.locator(`.slide[data-steps='${steps}']`).waitFor();
      }
      assertEdited(await slide.textContent(), "the slide");

      await inPost(embed, screen, async (frame) => {
        await frame.locator(".sequence.pair li").first().waitFor();
        assertEdited(await frame.locator(".sequence").textContent(), "the embed");
      });
      await inPost(revealed, screen, (frame) => assertRevealed(frame));
    }));
}

async function assertRevealed(frame) {
  const figure = frame.locator(".sequence");
  const next = frame.locator("#reveal-next");
  await figure.locator("li.step").first().waitFor();
  assert.ok(unbroken(await figure.textContent()).includes(NAME));
  assert.doesNotMatch(await figure.textContent(), /[✓✗]/);

  const top = async (selector) => (await frame.locator(selector).boundingBox()).y;
  const figureTop = await top(".sequence");
  assert.ok((await top("#reveal-next")) < figureTop && (await top(".reveal-caption")) < figureTop);
  assert.ok((await top("footer #unedited-figure")) > figureTop);

  while ((await next.textContent()) === "Next") await next.click();
  assertEdited(await figure.textContent(), "the revealed embed");
  assert.equal(await figure.evaluate((element) => element.scrollWidth - element.clientWidth), 0);
}

/** Runs in an SVG document. The texts whose contrast with the shape behind them is below WCAG's 4.5. */
function faintTexts() {
  const luminance = (colour) => {
    const linear = colour.match(/[\d.]+/g).map((value) => value / 255).map((it) => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4));
    return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2];
  };
  const isOpaque = (style) => style.fill.startsWith("rgb(") && style.fillOpacity === "1" && style.opacity === "1";

  const faint = [];
  for (const text of document.querySelectorAll("text")) {
    const box = text.getBoundingClientRect();
    const below = document.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2);
    const ground = below.find((it) => it.matches("rect, circle") && isOpaque(getComputedStyle(it)));
    const [darker, lighter] = [text, ground].map((it) => luminance(getComputedStyle(it).fill)).sort((one, other) => one - other);
    if ((lighter + 0.05) / (darker + 0.05) < 4.5) faint.push(text.textContent);
  }
  return { faint, texts: document.querySelectorAll("text").length, ground: luminance(getComputedStyle(document.querySelector("rect")).fill) };
}

async function opened(svg, colorScheme) {
  const context = await browser.newContext({ colorScheme, viewport: { width: 1400, height: 2400 } });
  try {
    const page = await context.newPage();
    await page.goto(`data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}`);
    return await page.evaluate(faintTexts);
  } finally {
    await context.close();
  }
}

for (const link of [`${chargedTwice}&picture=pair`, "1/redis-lock-pause?picture=steps", "1/own?drop=bank:charge-reply:api&picture=steps"]) {
  for (const colorScheme of ["light", "dark"]) {
    test(`an SVG of ${link} that is saved in the ${colorScheme} theme is legible in both`, () =>
      visiting(link, { ...laptop, colorScheme }, async (page) => {
        await share(page, "picture");
        const own = await readFile(await saved(page, "#save-form"), "utf8");
        const before = await page.locator("#save-form").getAttribute("href");
        await page.locator("#export-theme").selectOption("reader");
        await page.locator(`#save-form:not([href='${before}'])`).waitFor();
        const following = await readFile(await saved(page, "#save-form"), "utf8");

        for (const reader of ["light", "dark"]) {
          for (const [svg, theme] of [[own, colorScheme], [following, reader]]) {
            const { faint, texts, ground } = await opened(svg, reader);
            assert.deepEqual({ faint, hasText: texts > 20, isDark: ground < 0.5 }, { faint: [], hasText: true, isDark: theme === "dark" });
          }
        }
      }));
  }
}

test("a click right after typing counts, and an input method's text is taken only when it is chosen", () =>
  visiting(chargedTwice, laptop, async (page) => {
    await editor(page);
    await row(page, page.locator(".figure-row").first());
    await page.locator("#figure-note").pressSequentially(NOTE);
    // The typed text is applied while the button is held down.
    await page.locator(".figure-form .cause").hover();
    await page.mouse.down();
    await idle(page);
    await page.mouse.up();
    await page.getByRole("button", { name: "Unmark the cause" }).waitFor();
    await page.locator(".figure-sheet", { hasText: NOTE }).waitFor();

    await page.locator(".figure-column").first().click();
    await page.locator("#figure-text:focus").selectText();
    const session = await page.context().newCDPSession(page);
    await session.send("Input.imeSetComposition", { text: "shouyin", selectionStart: 7, selectionEnd: 7 });
    await page.locator("#figure-text").dispatchEvent("keydown", { key: "Enter", isComposing: true });
    assert.doesNotMatch(await page.locator(".figure-sheet").textContent(), /shouyin/);
    await session.send("Input.insertText", { text: "收银台" });
    await page.locator(".figure-sheet", { hasText: "收银台" }).waitFor();
    assert.equal(await page.locator("#figure-text").inputValue(), "收银台");
  }));

test("the band of a pair can be removed", () =>
  visiting(`${chargedTwice}&picture=pair`, laptop, async (page) => {
    await editor(page);
    const band = page.locator(".figure-sheet", { hasText: /key difference/i });
    await band.waitFor();
    await page.locator("#figure-band").uncheck();
    await band.waitFor({ state: "detached" });
    assert.doesNotMatch((await faultline("export", await copy(page, "#copy"), "--as", "svg")).output, /key difference/i);
  }));

test("a sentence that may use an old name is listed, and changes only on request", () =>
  visiting("1/redis-lock-pause", laptop, async (page) => {
    await editor(page);
    await rename(page, 1, "etcd");
    await page.locator(".figure-sheet", { hasText: "Redis lock" }).waitFor();
    await page.locator(".figure-old-names li", { hasText: "Redis lock" }).locator(".replace").click();
    await page.locator(".figure-sheet", { hasText: "etcd lock" }).waitFor();
  }));

test("a new name reaches a sandbox's buttons, its tries and its slide, which can be played", () =>
  visiting("1/redis-lock-sandbox", { ...laptop, picture: null }, async (page) => {
    await editor(page);
    await write(page, "#figure-node-c1", "Worker A");
    await page.locator("#close-sharing").click();
    await page.locator("#try-0").click();
    await page.locator(".live-guide", { hasText: "Worker A has written its data" }).waitFor();
    await page.locator("#leave-try").click();

    await page.locator("#start-over").click();
    await present(page);
    await page.locator(".presenting").getByRole("button", { name: "Worker A: release" }).click();
    await page.locator(".presenting").getByRole("button", { name: "Worker A: acquire" }).waitFor();
    assert.doesNotMatch(await page.locator(".presenting").textContent(), /Client 1/);
  }));

const herd = `
run = "1/zookeeper-lock-sandbox?work=5min&clients=4&do=c1@100ms:acquire&do=c2@600ms:acquire&do=c3@1100ms:acquire&do=c4@2600ms:acquire"
title = "Who wakes up?"
caption = "Four clients queue."
hide = ["r"]
controls = [{ use = "crash:c4", name = "Pull the plug" }, "reset"]

[[try]]
name = "Everybody watches the holder's znode"
set = "watch=first"
beside = "watch=predecessor"
ends = "2s"
result = "The whole queue woke up."
step = [{ wait = "2s", say = "Let go.", do = "c1:release" }, { wait = "2s", say = "Now the last one.", crash = "c4" }]
`;

async function linkOf(block) {
  const file = join(await mkdtemp(join(tmpdir(), "outlets-")), "post.md");
  await writeFile(file, `\`\`\`toml faultline${block}\`\`\`\n`);
  return (await faultline("link", file)).output.trim();
}

const OUTLETS = {
  page: (link) => link,
  embed: (link) => `${link}&embed=1`,
  slide: (link) => `1/talk?scene=${link.slice(2).replaceAll(/[?&]/g, ";")}`,
};
const wide = { viewport: { width: 1100, height: 800 }, reducedMotion: "no-preference", picture: null };
const texts = async (elements) => (await elements.allTextContents()).map(unbroken);

for (const [outlet, addressOf] of Object.entries(OUTLETS)) {
  test(`the ${outlet} of a composed figure has its inputs, its tries, its second run and only its controls`, async () => {
    await visiting(addressOf(await linkOf(herd)), wide, async (page) => {
      const figure = page.locator("#composed");
      await figure.locator("#proceed", { hasText: "release" }).waitFor();
      for (const words of ["Who wakes up?", "Four clients queue."]) assert.equal(await page.locator("main").getByText(words).count(), 1);
      assert.equal(await figure.locator(".live-picture:visible").count(), 2);
      assert.ok(await figure.locator("#try-0").evaluate((tab) => tab.scrollWidth <= tab.clientWidth && tab.scrollHeight <= tab.clientHeight));

      await fastForward(page);
      for (const hasText of ["release", "Pull the plug"]) await figure.locator("#proceed", { hasText }).click();
      await figure.locator(".is-result", { hasText: "The whole queue woke up." }).waitFor();
      assert.match(await figure.locator("#flow").textContent(), /3 woken/);
      assert.equal(await figure.locator("#proceed").textContent(), "Start over");

      await figure.locator("#leave-try").click();
      await figure.locator("#start-over").waitFor();
      assert.deepEqual(await texts(figure.locator(".live-tools > *")), ["Pulltheplug", "Reset"]);
    });
  });

  test(`the ${outlet} of a composed figure can start over at the limit of its run`, () =>
    visiting(addressOf("1/raft-sandbox?figure.controls=crash:s1&t=85.3s"), wide, async (page) => {
      await fastForward(page);
      await page.locator("#composed #flow").press("Space");
      await page.getByText("This run has reached its length limit.").waitFor();
      assert.deepEqual(await texts(page.locator(".live-tools > *")), ["Startover"]);
      await page.locator("#start-over").click();
      await page.getByRole("button", { name: "Crash Server 1" }).waitFor();
    }));
}

test("an image of a try that is chosen in Share has its result", async () => {
  const again = herd.slice(herd.indexOf("[[try]]")).replace("Everybody", "Again, everybody").replace("The whole queue", "Once more, all").replace('crash = "c4"', 'crash = "c3"');
  await visiting(await linkOf(herd + again), laptop, async (page) => {
    await share(page, "picture");
    for (const [index, result] of [["1", "Once more, all woke up."], ["0", "The whole queue woke up."]]) {
      await page.locator("#export-try").selectOption(index);
      await idle(page);
      await page.locator("dialog.sharing .preview[aria-busy=false]").waitFor();
      const svg = await readFile(await saved(page, "#save-form"), "utf8");
      assert.ok(unbroken(drawnText(svg)).includes(unbroken(result)), drawnText(svg));
      assert.equal(await page.locator("#export-try").inputValue(), index);
    }
  });
});

test("on a phone, a slide with two runs shows the button of its try", async () => {
  await visiting(OUTLETS.slide(await linkOf(herd)), { ...wide, viewport: { width: 360, height: 740 } }, async (page) => {
    const button = await page.locator("#proceed", { hasText: "release" }).boundingBox();
    const footer = await page.locator(".presenting footer").boundingBox();
    assert.ok(button.y + button.height <= footer.y, JSON.stringify([button, footer]));
  });
});

test("another figure in the same frame has nothing of the last one's try", () =>
  visiting("1/redis-lock-sandbox?figure.controls=tries&embed=1", laptop, async (page) => {
    await page.locator("#proceed").waitFor();
    await page.evaluate(() => (location.hash = "#1/redis-lock-sandbox?figure.controls=reset&embed=1"));
    await page.locator("#start-over").waitFor();
    assert.deepEqual(await texts(page.locator("#composed button")), ["Reset"]);
  }));

test("a reload keeps a slide at its step", async () => {
  for (const [scene, advance] of [
    ["redis-lock-pause;picture=steps", (page) => page.keyboard.press("PageDown")],
    ["redis-lock-pause;picture=timeline", (page) => page.keyboard.press("PageDown")],
    ["2pc-sandbox;figure.controls=tries", (page) => page.locator("#try-1").click()],
  ]) {
    await visiting(`1/talk?scene=2pc-all-yes&scene=${scene}&slide=2`, laptop, async (page) => {
      const said = () => page.locator(".presenting :is(h1, .live-guide p)").allTextContents();
      await page.locator(".presenting .shown svg").first().waitFor();
      await idle(page);
      const first = await said();
      for (let steps = 0; steps < 3; steps++) await advance(page);
      await idle(page);
      const left = await said();
      assert.notDeepEqual(left, first);

      await page.reload();
      await page.locator(".presenting").getByText(left.at(-1)).first().waitFor();
      assert.deepEqual(await said(), left);
    });
  }
});

test("a link that is too long gets a warning, and no QR code", () =>
  visiting("1/own", laptop, async (page) => {
    await editor(page);
    await page.locator("#export-qr").check();
    await page.locator(".figure-sheet [data-qr]").waitFor();
    await page.locator("#close-sharing").click();

    await page.locator("#program-text").evaluate((area) => {
      let state = 1;
      const word = () => (state = (state * 48_271) % 2_147_483_647).toString(36);
      area.value += Array.from({ length: 100 }, () => `\n# ${Array.from({ length: 9 }, word).join(" ")}`).join("");
      for (const type of ["change", "input"]) area.dispatchEvent(new Event(type, { bubbles: true }));
    });
    await page.waitForFunction(() => location.hash.length > 4_096);
    await editor(page);
    await page.locator("#export-qr").check();
    await page.locator("#long-link").waitFor();
    await page.locator("#no-qr-code").waitFor();
    assert.equal(await page.locator(".figure-sheet [data-qr]").count(), 0);
  }));
