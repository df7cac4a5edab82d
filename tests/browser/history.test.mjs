// A history that somebody brings: chosen, dropped or in a link.

import { after, before, test } from "node:test";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { gzipSync } from "node:zlib";
import { axe } from "./lib/axe.mjs";
import { launch, open } from "./lib/browser.mjs";
import { laboratory } from "./lib/laboratory.mjs";
import { dropped } from "./lib/mouse.mjs";
import { serve } from "./lib/server.mjs";

let browser, site;
before(async () => {
  [browser, site] = await Promise.all([launch(), serve({ under: "/talks/lab/", cache: true })]);
});
after(async () => {
  await browser?.close();
  await site?.close();
});

const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const sample = (name) => readFile(new URL(`../histories/${name}`, import.meta.url));
const says = (page, hasText) => page.locator("#own-history > [role=status]", { hasText }).waitFor();
const choose = (page, text) => page.locator("input[type=file]").setInputFiles({ name: "history.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
const button = (page, name) => page.getByRole("button", { name, exact: true });
const operation = (process, kind, value) => `${process} :invoke :${kind} ${kind === "read" ? "nil" : value}\n${process} :ok :${kind} ${value}\n`;

test("a file that is dropped on a run is judged, and goes on as a picture and as a link", async () => {
  const visit = await laboratory(browser, site, "1/2pc-coordinator-dies", { permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = visit;
  const sent = [];
  page.on("request", (request) => (request.method() !== "GET" || request.url().includes("?")) && sent.push(request.url()));
  await dropped(page, "history.edn", Buffer.from(`\ufeff${await sample("lost-write.edn")}`.replaceAll("\n", "\r\n"), "utf16le"));
  await says(page, "Not linearizable.");
  const sentence = await page.locator(".told-first").innerText();
  assert.equal(sentence, "p1 read 1 after p0 had read 2, and nobody wrote 1 in between.");
  assert.deepEqual(await page.locator(".judged-history > .file-lines span").allInnerTexts(), ["line 2", "line 9", "line 14"]);
  await page.getByText("could only be 2 or 4").waitFor();
  assert.deepEqual((await axe(page).analyze()).violations.map(({ id }) => id), []);

  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save image").click()]);
  const picture = await readFile(await download.path());
  assert.ok(picture.toString("latin1", 1, 4) === "PNG" && picture.readUInt32BE(16) > 2_000 && picture.length > 20_000);

  await button(page, "Copy link").click();
  await page.locator("#speech", { hasText: "Link copied" }).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const friend = await open(browser, link);
  await friend.page.locator(".told-first", { hasText: sentence }).waitFor();
  await friend.page.goto(link.slice(0, -8));
  await says(friend.page, "This link was cut");
  assert.deepEqual(sent, []);
  visit.assertQuiet();
  await Promise.all([visit.close(), friend.close()]);
});

test("on a phone the search leads there, and another first value is offered and can be typed", async () => {
  const visit = await laboratory(browser, site, "", { ...phone, locale: "zh-CN" });
  const { page } = visit;
  await page.locator("#search").tap();
  await page.keyboard.type("jepsen");
  await page.locator(".contents a[href*=history]", { hasText: "历史记录" }).tap();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator("#own-history").getByText("选择文件").tap()]);
  await chooser.setFiles({ name: "jepsen.log", mimeType: "text/plain", buffer: await sample("zero-at-first.log") });
  await says(page, "如果初始值是 0");
  await button(page, "按此重新检查").tap();
  await says(page, /^满足线性一致/);
  await page.locator(".judged-history select").selectOption("✓ 8");
  await page.locator(".told-first", { hasText: "key 8" }).waitFor();
  await page.getByLabel("初始值", { exact: true }).tap();
  await page.keyboard.type("5\n");
  await says(page, "不满足线性一致");
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "it scrolls sideways");
  await choose(page, "0 :invoke :read nil\n<b>0</b> :ok :read 1\n");
  await says(page, "第 2 行：“<b>0</b>”不是进程号");
  visit.assertQuiet();
  await visit.close();
});

test("a file with an unknown field is refused until the reader maps it", async () => {
  const visit = await laboratory(browser, site, "1/history", phone);
  const { page } = visit;
  const records = [
    { client: 1, op: "write", value: 1, start: 1, end: 2 },
    { client: 2, op: "read", snapshot: 2, start: 3, end: 4 },
  ];
  await choose(page, records.map((record) => JSON.stringify(record)).join("\n"));
  await says(page, "snapshot=result");
  await page.getByLabel("Correct the mapping").tap();
  await page.keyboard.type("snapshot=result\n");
  await says(page, "Not linearizable.");
  await page.getByText("Read as: snapshot=result").waitFor();
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "it scrolls sideways");
  visit.assertQuiet();
  await visit.close();
});

test("10,000 operations open at the wrong answer, and a finger moves through them", async () => {
  const visit = await laboratory(browser, site, "1/history", phone);
  const { page } = visit;
  const round = (_, value) => operation(value % 3, "write", value) + operation(3, "read", value === 4_000 ? 3_999 : value);
  await choose(page, Array.from({ length: 5_000 }, round).join(""));
  await page.locator(".told-first", { hasText: "p3 read 3999 after p1 had written 4000" }).waitFor();
  await page.getByText("Too long for a link").waitFor();
  assert.ok((await page.locator("#own-history *").count()) < 1_000);
  const firstLine = async () => Number(/\d+/.exec(await page.locator("details .file-lines span").first().textContent()));
  await page.getByRole("slider").tap();
  await page.locator(".tear").waitFor({ state: "detached" });
  const middle = await firstLine();
  assert.ok(Math.abs(middle - 10_000) < 200, `line ${middle}`);
  await button(page, "Later").tap();
  assert.ok((await firstLine()) > middle);
  await button(page, "Go to the violation").tap();
  await page.getByText("could only be 4000").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("a hard history shows its progress, can be stopped, and ends undecided", async () => {
  const visit = await laboratory(browser, site, "1/history");
  const { page } = visit;
  const writes = (kind) => Array.from({ length: 60 }, (_, process) => `${process} :${kind} :write ${process % 30}\n`).join("");
  const reads = Array.from({ length: 30 }, (_, value) => operation(0, "read", value)).join("");
  await choose(page, writes("invoke") + writes("ok") + reads);
  // Pressed in the page, as soon as it shows progress: a busy test machine may be later than the verdict.
  await page.waitForFunction(() => document.querySelector("progress")?.value > 0 && !document.querySelector("progress + button").click());
  await says(page, "Stopped before a verdict.");
  await button(page, "Check again").click();
  await says(page, "Inconclusive.");
  await button(page, "Lost write").click();
  await says(page, "Not linearizable.");
  visit.assertQuiet();
  await visit.close();
});

test("examples, pasted text and gzip are checked, and the page says what it detected", async () => {
  const visit = await laboratory(browser, site, "1/history", { permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = visit;
  const field = page.getByLabel("Paste a history");
  await button(page, "Two lock holders").click();
  await says(page, "Data type: mutex with fencing tokens.");
  await page.locator(".told-first", { hasText: "p2 acquired the lock while p1 held it." }).waitFor();
  await page.locator(".band-name", { hasText: "partition" }).waitFor();

  await button(page, "Timed-out write").click();
  await says(page, /^Linearizable.Format: CSV, one record per operation/);
  await field.fill((await field.inputValue()).replace("24,,timeout", "24,28,fail"));
  await button(page, "Check the text").click();
  await page.locator(".told-first", { hasText: "line 4 records it as “fail”" }).waitFor();

  await page.evaluate((text) => navigator.clipboard.writeText(text), `My run:\n${operation(0, "enqueue", 1)}${operation(1, "dequeue", 2)}`);
  await page.locator("h1").click();
  await page.keyboard.press("Control+V");
  await says(page, "1 other line skipped. Data type: FIFO queue.");

  await dropped(page, "history.csv.gz", gzipSync(await sample("timeout.csv")));
  await says(page, "Format: gzip, CSV");
  visit.assertQuiet();
  await visit.close();
});

test("a verdict goes when its history is edited, whether that came from an example or from a link", async () => {
  const visit = await laboratory(browser, site, "1/history", { permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = visit;
  const field = page.getByLabel("Paste a history");
  const valid = "client,op,value,start,end\na,write,1,10,20\nb,read,1,30,40";
  async function typeOver() {
    await says(page, "Not linearizable.");
    await field.selectText();
    await page.keyboard.type(valid.slice(0, 6));
    await page.locator("#own-history .narration").waitFor({ state: "detached" });
    assert.equal(await page.locator(".judged-history, #own-history fieldset").count(), 0);
    await page.keyboard.type(valid.slice(6));
    assert.equal(await field.inputValue(), valid);
    await button(page, "Check the text").click();
    await says(page, /^Linearizable/);
  }

  await button(page, "Lost write").click();
  await button(page, "Copy link").click();
  await page.locator("#speech", { hasText: "Link copied" }).waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await typeOver();
  await page.goto(link);
  await typeOver();
  visit.assertQuiet();
  await visit.close();
});

test("a dropped file clears the example from the text box, and is read across midnight", async () => {
  const visit = await laboratory(browser, site, "1/history");
  const { page } = visit;
  const shows = (text) => page.waitForFunction((text) => document.querySelector("#own-history textarea").value === text, text);
  await button(page, "Lost write").click();
  await says(page, "Format: EDN");
  await shows(String(await sample("lost-write.edn")));

  const text = "client,op,value,start,end\na,write,1,23:59:58,23:59:59\nb,read,1,00:00:01,00:00:02\n";
  await dropped(page, "midnight.csv", Buffer.from(text));
  await says(page, /^Linearizable.*crossing midnight/);
  await shows("");
  visit.assertQuiet();
  await visit.close();
});

test("the page warns about a changed type, and infers initial values on request", async () => {
  const visit = await laboratory(browser, site, "1/history");
  const { page } = visit;
  await choose(page, operation(0, "write", 7) + operation(0, "read", '"7"'));
  await page.locator(".warning", { hasText: "line 4 reads what line 1 wrote" }).waitFor();

  await choose(page, "0 :invoke :read [x nil]\n0 :ok :read [x a]\n0 :invoke :read [y nil]\n0 :ok :read [y b]\n");
  await button(page, "Check with that assumption").click();
  await says(page, /^Linearizable.*initial values inferred/);
  await page.getByLabel("Infer what each key started with").click();
  await says(page, "Not linearizable for 2 of 2 keys.");
  visit.assertQuiet();
  await visit.close();
});
