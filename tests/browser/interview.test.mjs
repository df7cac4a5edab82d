// The interview path, on a phone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { phone, studying } from "./lib/course.mjs";
import { site } from "./lib/stage.mjs";

test("the path leads from the front page to answers, flashcards and a list of mistakes that empties again", async () => {
  await studying("", async (page) => {
    await page.locator(".pitch .first:visible").tap();
    await page.locator("#cap summary").tap();
    await page.locator("#cap .bullets", { hasText: "partition" }).first().waitFor();

    await page.locator("#tcc summary").tap();
    await page.locator("#tcc").getByRole("link", { name: "4 flashcards" }).tap();
    const card = page.locator("[data-card]:visible");
    const missed = await card.locator("h2").innerText();
    for (const button of ["#missed", "#knew", "#knew", "#knew"]) {
      assert.equal(await card.locator(".back").isVisible(), false);
      await page.locator("#reveal").tap();
      await card.locator(".back").waitFor();
      await page.locator(button).tap();
    }
    await page.getByText("You knew 3 of 4.").waitFor();
    await page.locator("#onward").tap();
    await page.locator("#outbox").getByRole("link", { name: "Read the chapter" }).tap();
    await page.waitForURL(/learn/);
    await page.locator("#guess .options button:not([data-verdict^=Correct])").first().tap();
    await page.getByRole("link", { name: "Back to the path" }).tap();

    await page.getByRole("link", { name: "Mistakes 2" }).tap();
    const listed = await page.locator("#mistakes summary:visible").allInnerTexts();
    assert.ok(listed.length === 2 && listed[0] === `TCC: ${missed}` && listed[1].startsWith("Outbox: "), `${listed}`);
    await page.locator("#practise").tap();
    await page.locator("#reveal").tap();
    await page.locator("#knew").tap();
    await page.reload();
    await page.getByRole("link", { name: "Mistakes 1" }).waitFor();
    await page.getByRole("link", { name: "Questions", exact: true }).tap();
    await page.locator("#tcc .held", { hasText: "4 of 4 known" }).waitFor();
  }, phone);
});

test("a stop has a figure and counts as read, and its chapter leads on to the next stop", async () => {
  await studying("interview/#flexible-transactions", async (page) => {
    await page.waitForFunction(() => document.querySelector(".stop[open] img").naturalWidth > 0);
    await page.getByText(/^1 of \d+ read$/).waitFor();

    await page.getByRole("link", { name: "Read the chapter" }).tap();
    await page.waitForURL(/learn\/base/);
    await page.getByRole("link", { name: "Next question" }).tap();
    await page.locator("#queryable-operation[open]").waitFor();
    await page.getByText(/^2 of \d+ read$/).waitFor();

    await page.goto(`${site.url}learn/base/`);
    await page.getByRole("link", { name: "Next chapter" }).waitFor();
    assert.equal(await page.getByRole("link", { name: "Next question" }).count(), 0);
  }, phone);
});

test("a row of the schemes' table opens its run", async () => {
  await studying("interview/#which-scheme", async (page) => {
    await page.locator("#which-scheme tr", { hasText: "Local message table" }).getByRole("link").tap();
    await page.locator("#flow").waitFor();
    assert.match(page.url(), /#1\/outbox.*crash=b@0/);
  }, phone);
});

test("a wrong guess is practised with the mistakes", async () => {
  await studying("learn/2pc/", async (page) => {
    await page.locator("#guess").getByRole("button", { name: "Roll back after a timeout" }).tap();
    await page.goto(`${site.url}interview/#cards/mistakes`);
    await page.locator("article:visible li", { hasText: "Roll back after a timeout" }).waitFor();
    await page.locator("#reveal").tap();
    await page.locator(".back:visible", { hasText: "The answer is “Block" }).waitFor();
    await page.locator("#knew").tap();
    await page.getByText("You knew 1 of 1.").waitFor();
    await page.reload();
    await page.getByText("You have no mistakes to practise.").waitFor();
  }, phone);
});

test("a stored guess keeps its meaning, wherever its option is shown", async () => {
  await studying("learn/2pc/", async (page) => {
    for (const [option, words] of ["Roll back", "Commit", "Block"].entries()) {
      await page.evaluate((option) => localStorage.setItem("faultline.chapter.2pc", `option=${option}`), option);
      await page.reload();
      assert.ok((await page.locator("[data-guess]").textContent()).startsWith(words), words);
    }
  }, phone);
});

test("a deck keeps its card while the reader watches the run", async () => {
  for (const deck of ["cards/cap", "cards"]) {
    await studying(`interview/#${deck}`, async (page) => {
      for (const button of ["#reveal", "#knew", "#reveal", "#missed", "#reveal"]) await page.locator(button).tap();
      const card = page.locator("article:visible");
      const left = await card.innerText();
      await card.getByRole("link").tap();
      await page.locator("#flow").waitFor();
      await page.goBack();
      await page.locator("#position", { hasText: /^3 \// }).waitFor();
      assert.equal(await card.innerText(), left);

      await page.locator("#deck").selectOption("tcc");
      await page.locator("#position", { hasText: /^1 \// }).waitFor();
    }, phone);
  }
});
