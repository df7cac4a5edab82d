// The panel in which a run is handed to others: a picture, the link, a line for every other form; keys, a finger, two
// languages, and browsers that refuse.

import { test } from "node:test";
import assert from "node:assert/strict";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { axe } from "./lib/axe.mjs";
import { open, playing, started } from "./lib/browser.mjs";
import { address, copied, copiedLink, laboratory, panel, press, question, said, share, step, unfold } from "./lib/laboratory.mjs";
import { post } from "./lib/post.mjs";
import { browser, site } from "./lib/stage.mjs";
import { until } from "./lib/wait.mjs";

const granted = { permissions: ["clipboard-read", "clipboard-write"] };
const dies = "1/2pc-coordinator-dies";
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());
const phone = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };

test("the link is copied with one press, under a picture of what is sent", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  const { page } = visit;
  await press(page, "Home", "ArrowRight", "ArrowRight");
  await panel(page);
  assert.ok((await page.locator("dialog.sharing .sent img").boundingBox()).height > 100);
  // Whoever pauses a run means that instant.
  assert.equal(await page.locator("#from-here").isChecked(), true);
  assert.match(await copiedLink(page), /[?]t=[0-9.]+[mu]s([*]\d+)?&.*digest=[0-9a-f]{8}$/);
  await page.locator("#from-here").uncheck();
  assert.match(await copiedLink(page), /#1[/]2pc-coordinator-dies[?]picture=timeline&model=\d+&digest=[0-9a-f]{8}$/);
  const picture = page.waitForEvent("download");
  await page.locator("#save").click();
  assert.equal((await picture).suggestedFilename(), "faultline-2pc-coordinator-dies.png");
  // One button is filled.
  assert.deepEqual(await page.locator("dialog.sharing .first").evaluateAll((all) => all.map(({ id }) => id)), ["copy"]);
  visit.assertQuiet();
  await visit.close();
});

test("a link opens where the run was paused, and nowhere in particular if it played", async () => {
  const visit = await open(browser, `${site.url}#${dies}`, { ...granted, reducedMotion: "no-preference" });
  const { page } = visit;
  await started(page);
  const isTicked = async () => {
    await panel(page);
    const ticked = await page.locator("#from-here").isChecked();
    await page.locator("#close-sharing").click();
    await page.locator("dialog.sharing").waitFor({ state: "detached" });
    return ticked;
  };
  assert.equal(await isTicked(), false, "it rested on its decisive event");
  await page.locator("#play").click();
  await playing(page, true);
  await until(page, "it has left its start", async () => (await step(page)) > 1);
  assert.equal(await isTicked(), false, "it played");
  await press(page, "Home");
  assert.equal(await isTicked(), true, "it was paused at its start");
  await press(page, "ArrowRight", "ArrowRight");
  assert.equal(await isTicked(), true, "it was paused on its way");
  visit.assertQuiet();
  await visit.close();
});

test("the link of a changed run leads past the page of its scenario, whose preview shows another run", async () => {
  for (const [link, page] of [[`${dies}?t=2ms&theme=dark`, "s/2pc-coordinator-dies/"], [`${dies}?drop=p2:yes.1:c`, ""]]) {
    const visit = await laboratory(browser, site, link, granted);
    await panel(visit.page);
    assert.ok((await copiedLink(visit.page)).startsWith(`${site.url}${page}#1/`), link);
    visit.assertQuiet();
    await visit.close();
  }
});

test("a link leads to a part, in a language and a theme, if wanted", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  const { page } = visit;
  await share(page, "link");
  await page.locator("#from").fill("1ms");
  await page.locator("#to").fill("3ms");
  await page.locator("#export-theme").selectOption("dark");
  await page.locator("#export-language").selectOption("zh");
  const link = await copied(page);
  for (const part of ["play=1ms-3ms", "theme=dark", "lang=zh"]) assert.ok(link.includes(part), `${link} lacks ${part}`);
  // What cannot be meant is said, and nothing stale can be copied.
  await page.locator("#to").fill("yesterday");
  await said(page, "Enter a time such as").waitFor();
  assert.equal(await page.locator("#copy-form:enabled").count(), 0);
  assert.equal(await page.locator("#to").getAttribute("aria-invalid"), "true");
  await page.locator("#to").fill("0ms");
  await said(page, "ends before it starts").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("every other form stands in a line, and is handed on with one press", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  const { page } = visit;
  await unfold(page);
  for (const [form, holds] of [["table", /\t/], ["mermaid", /^(%%.*\n)*sequenceDiagram/m]]) {
    await page.locator(`#hand-${form}`).click();
    await page.locator(`#hand-${form}`, { hasText: "Copied" }).waitFor();
    assert.match(await clipboard(page), holds);
    // Its choices stay folded: nobody asked for them.
    assert.equal(await page.locator("dialog.sharing .form").count(), 0);
  }
  for (const [form, name] of [["picture", /[.]svg$/], ["shiviz", /[.]log$/]]) {
    const coming = page.waitForEvent("download");
    await page.locator(`#hand-${form}`).click();
    assert.match((await coming).suggestedFilename(), name);
  }
  visit.assertQuiet();
  await visit.close();
});

test("where the browser refuses to copy, the text is there to copy by hand", async () => {
  const visit = await laboratory(browser, site, dies);
  const { page } = visit;
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new DOMException("no", "NotAllowedError"));
    document.execCommand = () => false;
  });
  await panel(page);
  await page.locator("#copy").click();
  await page.locator("dialog.sharing > [role=status]", { hasText: "Select the text" }).waitFor();
  const text = page.locator("dialog.sharing > .by-hand");
  assert.match(await text.innerText(), /#1[/]2pc-coordinator-dies/);
  await text.click();
  assert.equal(await page.evaluate(() => getSelection().toString().trim()), (await text.innerText()).trim(), "one press selects it");
  await unfold(page);
  await page.locator("#hand-mermaid").click();
  await said(page, "Select the text").waitFor();
  assert.match(await page.locator("dialog.sharing .preview pre").innerText(), /sequenceDiagram/);
  visit.assertQuiet();
  await visit.close();
});

test("the snippet makes an embed in somebody's post, with all that was chosen", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  const { page } = visit;
  await share(page, "embed");
  await page.locator("#read-only").check();
  await page.locator("#repeats").check();
  await page.locator("#export-theme").selectOption("light");
  await page.locator("#export-view").selectOption("events");
  await page.locator("#from").fill("1ms");
  // It stands there as it will in the post.
  await page.frameLocator(".preview iframe").locator(".embedded #flow").waitFor();
  // Whatever is typed while it loads stays.
  await page.locator("#export-height").fill("60");
  await said(page, "between 320 and 1200").waitFor();
  await page.locator("#export-height").fill("600");
  await page.waitForFunction(() => /height="600"/.test(document.querySelector(".preview pre")?.textContent));
  await page.locator("#copy-form:enabled").waitFor();
  const snippet = await copied(page);
  assert.match(snippet, /^<script src="[^"]*[/]fault-line[.]js" defer><[/]script>\n<fault-line src=/);
  const download = page.waitForEvent("download");
  await page.locator("#save-form").click();
  assert.equal((await download).suggestedFilename(), "faultline-2pc-coordinator-dies.svg");
  assert.ok(snippet.includes('src="faultline-2pc-coordinator-dies.svg"'), snippet);
  visit.assertQuiet();
  await visit.close();

  const blog = await post(site, snippet.replace(/<script.*\n/, ""));
  const reader = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "reduce" });
  const element = reader.page.locator("fault-line");
  assert.deepEqual(
    await element.evaluate((own) => ["height", "play", "loop", "readonly", "theme", "view"].map((name) => own.getAttribute(name))),
    ["600", "1ms-", "", "", "light", "events"],
  );
  await element.locator("img").click();
  const frame = reader.page.frameLocator("fault-line iframe");
  await frame.locator("#flow").waitFor();
  await frame.locator("#section").waitFor();
  assert.equal((await element.boundingBox()).height, 600);
  reader.assertQuiet();
  await reader.close();
  await blog.close();
});

test("a scenario's own page shares as the page itself does", async () => {
  const visit = await open(browser, `${site.url}s/2pc-coordinator-dies/zh/`, { ...granted, reducedMotion: "reduce" });
  await started(visit.page);
  await share(visit.page, "picture");
  await share(visit.page, "embed");
  const snippet = await copied(visit.page);
  assert.ok(snippet.startsWith(`<script src="${site.url}fault-line.js" defer></script>`), snippet);
  visit.assertQuiet();
  await visit.close();
});

test("one file holds the laboratory, opened at the run", async () => {
  const visit = await laboratory(browser, site, `${dies}?drop=p2:yes.1:c`, granted);
  await share(visit.page, "page");
  await visit.page.locator("#to").fill("3ms");
  await visit.page.locator("#save-form:visible").waitFor();
  await visit.page.frameLocator(".preview iframe").locator("#flow").waitFor();
  const download = visit.page.waitForEvent("download");
  await visit.page.locator("#save-form").click();
  const path = join(tmpdir(), `shared-${process.pid}.html`);
  await (await download).saveAs(path);
  visit.assertQuiet();
  await visit.close();
  const reader = await open(browser, pathToFileURL(path).href, { reducedMotion: "reduce" });
  await started(reader.page);
  await question(reader.page).waitFor();
  assert.match(await address(reader.page, /play=/), /2pc-coordinator-dies\?.*play=-3ms/);
  // It shares links too, and says what it cannot.
  await share(reader.page, "link");
  assert.equal(await reader.page.locator("dialog.sharing .sent").evaluate((picture) => getComputedStyle(picture).display), "grid");
  await reader.page.locator("#open-page").click();
  await said(reader.page, "you are already using it").waitFor();
  await reader.close();
  await rm(path);
});

test("Markdown has the picture and its link; of a run that is nobody else's, it says to save the picture", async () => {
  for (const [link, picture] of [[dies, `${site.url}s/2pc-coordinator-dies/run.svg`], [`${dies}?seed=7`, /^faultline-2pc-coordinator-dies-[0-9a-f]{8}[.]svg$/]]) {
    const visit = await laboratory(browser, site, link, granted);
    const { page } = visit;
    await unfold(page);
    await page.locator("#hand-markdown").click();
    const isHosted = typeof picture === "string";
    await (isHosted ? page.locator("#hand-markdown", { hasText: "Copied" }) : said(page, "Copied")).waitFor();
    const [, shown, leads] = /^\[!\[[^\]]+\]\((.*?)\)\]\((.*?)\)$/m.exec(await clipboard(page));
    isHosted ? assert.equal(shown, picture) : assert.match(shown, picture);
    // The scenario's page speaks of the run as it was written, and of no other.
    assert.ok(leads.startsWith(`${site.url}${isHosted ? "s/2pc-coordinator-dies/" : ""}#1/2pc-coordinator-dies?`), leads);
    assert.equal(await page.locator("#note").count(), isHosted ? 0 : 1);
    if (!isHosted) {
      const download = page.waitForEvent("download");
      await page.locator("#save-form").click();
      assert.equal((await download).suggestedFilename(), shown);
    }
    visit.assertQuiet();
    await visit.close();
  }
});

test("a phone's own sheet comes first, where there is one", async () => {
  const visit = await open(browser, `${site.url}#${dies}`, { reducedMotion: "reduce", locale: "zh-CN", ...phone });
  const { page } = visit;
  await page.evaluate(() => { navigator.share = async (data) => { globalThis.sent = data; }; });
  await started(page);
  await page.locator("#share").tap();
  await page.locator("#send").waitFor();
  assert.deepEqual(await page.locator("dialog.sharing > .acts > *").allInnerTexts(), ["发给…", "复制链接", "复制图片", "保存图片"]);
  await page.locator("#send.first").tap();
  const { title, url } = await page.evaluate(() => globalThis.sent);
  assert.ok(title.length > 5);
  assert.match(url, /#1[/]2pc-coordinator-dies[?]/);
  visit.assertQuiet();
  await visit.close();
});

test("the saved image has the screen's orientation", async () => {
  for (const [options, isWide] of [[{}, true], [phone, false]]) {
    const visit = await laboratory(browser, site, "1/redis-lock-pause", options);
    await visit.page.locator("#share").click();
    const image = visit.page.locator("dialog.sharing .sent img");
    assert.equal(await image.evaluate((it) => it.decode().then(() => it.naturalWidth > it.naturalHeight)), isWide);
    visit.assertQuiet();
    await visit.close();
  }
});

test("a plain frame is offered too", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  await share(visit.page, "frame");
  const snippet = await copied(visit.page);
  assert.match(snippet, /^<iframe title="[^"]+" loading="lazy" width="100%" height="\d{3}" frameborder="0" src="[^"]*embed=1[^"]*"><\/iframe>$/m);
  visit.assertQuiet();
  await visit.close();
});

test("the panel keeps the focus, gives it back, and speaks of what was done", async () => {
  const visit = await laboratory(browser, site, dies, granted);
  const { page } = visit;
  await page.locator("#share").focus();
  await page.keyboard.press("Enter");
  // Enter copies the link.
  await page.locator("#copy:focus").waitFor();
  await unfold(page);
  const outside = () => page.evaluate(() => !document.activeElement?.closest("dialog, body:focus") && document.activeElement !== document.body);
  for (let key = 0; key < 40; key += 1) {
    await page.keyboard.press("Tab");
    assert.equal(await outside(), false, "the focus left the panel");
  }
  // Escape closes it, from within the frame that is shown as well.
  for (const inside of [page.locator("#copy"), page.frameLocator(".preview iframe").locator("#flow")]) {
    await share(page, "embed");
    await inside.focus();
    await page.keyboard.press("Escape");
    await page.locator("dialog.sharing").waitFor({ state: "detached" });
    assert.equal(await page.evaluate(() => document.activeElement?.id), "share");
  }
  visit.assertQuiet();
  await visit.close();
});

for (const [name, options] of [
  ["a wide screen", {}],
  ["a phone in Chinese and dark", { ...phone, locale: "zh-CN", colorScheme: "dark" }],
]) {
  test(`the panel is in reach of everybody on ${name}`, async () => {
    const visit = await laboratory(browser, site, dies, { ...granted, ...options });
    for (const form of ["link", "mermaid", "animation"]) {
      await share(visit.page, form);
      const { violations } = await axe(visit.page).include("dialog.sharing").analyze();
      assert.deepEqual(violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)]), []);
      const wider = await visit.page.evaluate(() => document.querySelector("dialog.sharing").scrollWidth > document.querySelector("dialog.sharing").clientWidth);
      assert.equal(wider, false, "the panel scrolls sideways");
    }
    visit.assertQuiet();
    await visit.close();
  });
}
