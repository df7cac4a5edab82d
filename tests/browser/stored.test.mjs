// What users of a released version have stored opens whole (tests/stored/README.md).

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { faultline } from "./lib/command.mjs";
import { answer, studying } from "./lib/course.mjs";
import { address, follow, question, unfold } from "./lib/laboratory.mjs";
import { dropped } from "./lib/mouse.mjs";
import { site } from "./lib/stage.mjs";
import { until } from "./lib/wait.mjs";

const RELEASES = ["0.1.0", "0.2.0"];

const pathOf = (name, release = RELEASES[0]) => fileURLToPath(new URL(`../stored/${release}/${name}`, import.meta.url));
const read = (name, release) => readFileSync(pathOf(name, release), "utf8");
const links = JSON.parse(read("links.json"));
const backup = JSON.parse(read("backup.json"));

const hasCode = (page, code) =>
  until(page, "the editor has the text", async () => (await page.locator("#program-text, #answer-code textarea").inputValue()) === code);

/** A run may differ from its digest only in a later model, and then the page says so. */
async function assertShows(page, { shows = [], code }, release) {
  for (const hasText of shows) await page.locator("main:not(.first-frame *)", { hasText }).first().waitFor();
  if (code) await hasCode(page, read(code, release));

  const notices = await page.locator(".warning[role=status], .trouble, #figure-error, #unapplied-edits li").allTextContents();
  assert.deepEqual(notices.filter((notice) => !notice.includes("was made with version")), []);
}

async function assertFaults(url, count) {
  const { output, complaint } = await faultline("run", site.url + url, "--json");
  assert.ok(output, complaint);
  const lines = output.trim().split("\n").map((line) => JSON.parse(line));
  const steps = lines.flatMap((line) => [line, ...(line.effects ?? [])]);
  const drops = steps.filter((step) => step.what === "lose" && step.why === "dropped");
  assert.equal(steps.filter((step) => step.what === "strike").length + drops.length, count);
  assert.deepEqual(lines.at(-1).did_not_apply, []);
}

async function assertTiers(url, tiers) {
  const { parts } = JSON.parse((await faultline("shop", site.url + url, "--json")).output);
  assert.deepEqual(parts.map(({ offered, capacity, machines }) => [offered, capacity, machines]), tiers);
}

async function assertScenes(page, titles) {
  for (const hasText of titles) {
    const title = page.locator(".presenting h1", { hasText });
    await page.locator(".presenting").waitFor();
    await until(page, `the talk has reached “${hasText}”`, async () => {
      if (await title.count()) return true;
      await page.keyboard.press("PageDown");
      return false;
    });
  }
}

for (const release of RELEASES) {
  for (const [name, link] of Object.entries(JSON.parse(read("links.json", release)))) {
    test(`a link of ${release} opens: ${name}`, () =>
      studying(link.url, async (page) => {
        await assertShows(page, link, release);
        if (link.faults !== undefined) await assertFaults(link.url, link.faults);
        if (link.scenes) await assertScenes(page, link.scenes);
        if (link.tiers) await assertTiers(link.url, link.tiers);
      }));
  }
}

test("an exported file reopens its run", () =>
  studying("#1/3pc-all-yes", async (page) => {
    const files = [
      ...["program.svg", "program.png", "program.gif", "program.mmd", "program.sql", "program.jsonl"].map((file) => [file, links["program-counterexample"]]),
      ...["2pc.svg", "2pc-plays.svg", "2pc.log", "2pc.tsv"].map((file) => [file, { shows: ["Two-phase commit"], address: /participants=2.*@45ms\+10ms/ }]),
      ["figure.svg", links["figure-pair"]],
      ["sessions.svg", links.sql],
    ];
    for (const [file, expected] of files) {
      await follow(page, "1/3pc-all-yes");
      await question(page).filter({ hasText: /three|3PC/i }).waitFor();
      await dropped(page, file, readFileSync(pathOf(`exports/${file}`)));
      await page.waitForURL(({ hash }) => !hash.includes("3pc"));
      await assertShows(page, expected);
      if (expected.address) assert.match(page.url(), expected.address);
    }
  }));

test("a composed figure's text opens with all its parts", async () => {
  const { output: link } = await faultline("link", pathOf("figure.md", "0.2.0"));
  await studying(`#${link.trim()}`, (page) => assertShows(page, JSON.parse(read("links.json", "0.2.0")).composed));
});

test("a figure's text draws the figure", async () => {
  const { output: link } = await faultline("link", pathOf("figure.md"));
  const { output } = await faultline("export", link.trim(), "--as", "svg");
  const words = output.replace(/<[^>]+>|\s/g, "").replaceAll("&amp;", "&");
  for (const text of links.figure.shows) assert.ok(words.includes(text.replaceAll(" ", "")), text);
});

/** The drafts and the progress of `storage.json`, as the pages show them. */
async function assertProgress(page) {
  await page.goto(`${site.url}course/`);
  await page.locator("[data-exercise=charge-once] .held").waitFor();
  await page.locator("[data-puzzle=overwrite-document] .held", { hasText: "1 fault" }).waitFor();

  // A backup that is exported now has all that the stored one has.
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#export").click()]);
  const exported = JSON.parse(readFileSync(await download.path(), "utf8"));
  for (const section of ["exercises", "puzzles", "cards", "guesses", "read"]) assert.deepEqual(exported[section], backup[section]);

  await page.locator("#from-links a", { hasText: "Homework 3" }).click();
  await page.locator("h1", { hasText: "Homework 3" }).waitFor();
  await hasCode(page, read("answer.py"));

  await page.goto(`${site.url}course/charge-once/`);
  await hasCode(page, read("answer.py"));
  assert.equal(await page.locator("#hints li").count(), 1);
  await page.locator("#earlier").click();
  assert.equal(await answer(page), "# first try\n");

  await page.goto(`${site.url}interview/`);
  for (const stop of ["#tcc.read", "#flexible-transactions.read"]) await page.locator(stop).waitFor();
  await page.locator("#tcc", { hasText: "2 of 5 known" }).waitFor();
  await page.getByRole("link", { name: "Mistakes 2" }).waitFor();

  await page.goto(`${site.url}#1/own`);
  const unfinished = Object.values(backup.drafts).find(({ text }) => text.includes("unfinished")).text;
  for (const [hasText, code] of [["An unfinished lease", unfinished], ["Can a retry refund", read("refund.py")]]) {
    await page.locator("#programs").selectOption(await page.locator("#programs option", { hasText }).getAttribute("value"));
    await hasCode(page, code);
  }

  await follow(page, "1/sql");
  await page.locator("#sql-page").waitFor();
  await hasCode(page, read("stock.sql"));
  assert.equal(await page.getByLabel("Isolation level", { exact: true }).inputValue(), "read-committed");
}

/** The same for the diagram, the figures, the talk and the flashcards of 0.2.0. */
async function assertFigures(page) {
  await page.goto(`${site.url}interview/`);
  await page.getByRole("link", { name: "Mistakes 1" }).waitFor();

  await page.goto(`${site.url}#1/own`);
  async function choose(hasText, code) {
    await page.locator("#programs").selectOption(await page.locator("#programs option", { hasText }).first().getAttribute("value"));
    await hasCode(page, read(code, "0.2.0"));
  }
  for (const [draft, code, title, fault] of [
    ["Booking a seat", "booking.py", "Why a fan got two seats", /crash=gateway@1s/],
    ["Can a retry refund", "refund.py", "Monday's double refund 退款", /drop=bank:refund-reply:shop/],
  ]) {
    await choose(draft, code);
    await assertShows(page, { shows: [title] });
    await address(page, fault);
  }

  await unfold(page);
  await page.locator("#open-talk").click();
  for (const hasText of ["Why a fan got two seats", "coordinator"]) await page.locator(".sharing ol .name", { hasText }).waitFor();
  await page.locator("#close-sharing").click();

  await choose("sequenceDiagram", "booking.mmd");
  await page.locator(".no-run").waitFor();
  await page.locator("#convert-diagram").click();
  await assertShows(page, { shows: ["Booking a seat", "座位服务"] });
}

for (const [release, assertStored] of [["0.1.0", assertProgress], ["0.2.0", assertFigures]]) {
  test(`the stored drafts and progress of ${release} open`, () =>
    studying("course/", async (page) => {
      await page.evaluate((items) => Object.assign(localStorage, items), JSON.parse(read("storage.json", release)));
      await assertStored(page);
    }));

  test(`a stored backup of ${release} restores them`, () =>
    studying("course/", async (page) => {
      await page.locator("#import").setInputFiles(pathOf("backup.json", release));
      await page.locator("#transfer", { hasText: "Records imported" }).waitFor();
      await assertStored(page);
    }));
}
