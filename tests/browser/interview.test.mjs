// The interview path, on a phone.

import { test } from "node:test";
import assert from "node:assert/strict";
import { phone, studying } from "./lib/course.mjs";
import { centreOf, clock, watchUntilStop } from "./lib/live.mjs";
import { site } from "./lib/stage.mjs";
import { frames, paceFrames, until } from "./lib/wait.mjs";

test("the path leads from the front page to answers, flashcards and a list of mistakes that empties again", async () => {
  await studying("", async (page) => {
    await page.locator("#proceed").waitFor();
    await page.locator(".ways a").first().tap();
    await page.locator("#tcc").tap();
    await page.getByRole("link", { name: "5 flashcards" }).tap();
    const card = page.locator("[data-card]:visible");
    const missed = await card.locator("h2").innerText();
    assert.match(missed, /^TCC reserves resources/);
    for (const button of ["#missed", "#knew", "#knew", "#knew", "#knew"]) {
      assert.equal(await card.locator(".back").isVisible(), false);
      await page.locator("#reveal").tap();
      await card.locator(".back").waitFor();
      await page.locator(button).tap();
    }
    await page.getByText("You knew 4 of 5.").waitFor();
    await page.locator("#onward").tap();
    await page.getByRole("link", { name: "Read the chapter" }).tap();
    await page.waitForURL(/learn/);
    await page.locator("#guess .options button:not([data-verdict^=Correct])").first().tap();
    await page.getByRole("link", { name: "Back to the question" }).tap();
    await page.locator(".position a").tap();

    await page.getByRole("link", { name: "Mistakes 2" }).tap();
    const listed = await page.locator("#mistakes summary:visible").allInnerTexts();
    assert.ok(listed.length === 2 && listed[0] === `TCC: ${missed}` && listed[1].startsWith("Outbox: "), `${listed}`);
    await page.locator("#practise").tap();
    await page.locator("#reveal").tap();
    await page.locator("#knew").tap();
    await page.reload();
    await page.getByRole("link", { name: "Mistakes 1" }).waitFor();
    await page.getByRole("link", { name: "Questions", exact: true }).tap();
    await page.locator("#tcc .held", { hasText: "5 of 5 known" }).waitFor();
  }, phone);
});

test("a released address opens its stop, which counts as read, and whose chapter leads on to the next", async () => {
  await studying("interview/#flexible-transactions", async (page) => {
    await page.waitForURL(/interview\/flexible-transactions\/$/);
    await page.waitForFunction(() => document.querySelector(".figure img").naturalWidth > 0);

    await page.getByRole("link", { name: "Read the chapter" }).tap();
    await page.waitForURL(/learn\/base/);
    await page.getByRole("link", { name: "Next question" }).tap();
    await page.waitForURL(/interview\/queryable-operation\/$/);
    await page.locator(".position a").tap();
    await page.getByText(/^2 of \d+ read$/).waitFor();
    await page.waitForLoadState();
    assert.ok(Math.abs((await page.locator("#queryable-operation").boundingBox()).y) < 2);

    await page.goto(`${site.url}learn/base/`);
    await page.getByRole("link", { name: "Next chapter" }).waitFor();
    assert.equal(await page.getByRole("link", { name: "Next question" }).count(), 0);
  }, phone);
});

test("a row of the schemes' table opens its run", async () => {
  await studying("interview/which-scheme/", async (page) => {
    await page.locator("tr", { hasText: "Local message table" }).getByRole("link").tap();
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

test("Back returns to the reader's place in the list", async () => {
  await studying("interview/", async (page) => {
    await page.locator("#sharding").scrollIntoViewIfNeeded();
    const position = await page.evaluate(() => scrollY);
    await page.locator("#sharding").tap();
    // The stop counts as read once its script has run.
    await page.waitForURL(/sharding/, { waitUntil: "load" });
    await page.goBack();
    await page.waitForFunction((position) => Math.abs(scrollY - position) < 30, position);
    await page.locator("#sharding.read").waitFor();
  }, phone);
});

test("a stop's answer and opening frame need no WebAssembly", async () => {
  await studying("interview/redlock/zh/", async (page) => {
    assert.ok((await page.locator(".short b").count()) >= 2);
    await page.getByText("图解").tap();
    await page.locator(".figure img").waitFor();
    assert.equal(await page.locator("fault-line .sight svg").count(), 2);
  }, { ...phone, javaScriptEnabled: false });
});

/**
 * Presses only the main button, until it leaves the page. Returns the outcomes of the tries that it has played.
 * @param {import("playwright-core").Page} page
 * @param {import("playwright-core").Page | import("playwright-core").Frame} stage
 */
async function playTries(page, stage) {
  const start = page.url().split("#")[0];
  const outcomes = [];
  for (;;) {
    await stage.locator("#proceed").scrollIntoViewIfNeeded();
    await watchUntilStop(stage);
    outcomes.push(...(await stage.locator(".is-result .live-status").evaluateAll((all) => all.map(({ classList }) => classList[1]))));
    const isLast = (await stage.locator(".live-view:has(.is-result) .live-tries > :last-child[aria-current]").count()) > 0;
    await stage.locator("#proceed").tap();
    if (isLast) break;
    await frames(stage);
  }
  await page.waitForURL((url) => !url.href.startsWith(start + "#") && url.href !== start);
  return outcomes;
}

/** @param {import("playwright-core").Page} page */
async function playStop(page) {
  await page.frameLocator("fault-line iframe").locator("#proceed").waitFor();
  await page.locator("#to-sandbox button").tap();
  await page.locator(".first:visible").waitFor({ state: "detached" });
  return playTries(page, page.frames()[1]);
}

test("the main button alone plays the demo, and then each stop's tries in turn, to the last question", async () => {
  await studying("", async (page) => {
    await page.locator("#proceed").waitFor();
    assert.deepEqual(await playTries(page, page), ["is-held", "is-violated", "is-held"]);

    for (const id of ["splitting", "flexible-transactions", "queryable-operation"]) {
      await page.waitForURL(`**/interview/${id}/`);
      await page.locator(".first").tap();
    }
    await page.waitForURL("**/interview/2pc/");
    assert.deepEqual(await playStop(page), ["is-held", "is-violated", "is-held"]);
    assert.match(page.url(), /interview\/3pc\/$/);

    await page.goto(`${site.url}interview/rate-limiting/`);
    await page.locator(".first").tap();
    assert.deepEqual(await playStop(page), ["is-held", "is-held"]);
    await page.locator("[data-card]:visible").waitFor();
  }, { ...phone, reducedMotion: "no-preference" });
});

const small = { ...phone, viewport: { width: 360, height: 640 }, reducedMotion: "no-preference" };

/** @param {import("playwright-core").Page} page */
async function sandboxOf(page) {
  await page.frameLocator("fault-line iframe").locator("#proceed").waitFor();
  return page.frames()[1];
}

/** @param {import("playwright-core").Locator} locator */
async function doubleTap(locator) {
  await locator.tap({ trial: true });
  const { x, y } = await centreOf(locator);
  await locator.page().mouse.dblclick(x, y);
}

test("on a small phone a try plays only with its picture, its sentence and its main button in view", async () => {
  for (const stop of ["tcc/", "redis-lock/zh/"]) {
    await studying(`interview/${stop}`, async (page) => {
      const frame = await sandboxOf(page);
      const assertInView = async () => {
        for (const part of ["#flow", ".live-guide p", "#proceed"]) {
          const { y, height } = await frame.locator(part).boundingBox();
          assert.ok(y >= 0 && y + height <= 640, `${part} is at ${y}`);
        }
      };
      const start = await clock(frame);
      await paceFrames(frame, 500);
      for (let count = 0; count < 20; count += 1) await frames(frame);
      assert.equal(await clock(frame), start);

      await page.locator("#to-sandbox button").tap();
      await until(page, "it plays", async () => (await clock(frame)) !== start);
      await assertInView();

      await page.evaluate(() => scrollTo(0, 0));
      await page.locator("#to-sandbox button").waitFor();
      await frame.locator("#try-1").tap();
      await watchUntilStop(frame);
      await assertInView();
    }, small);
  }
});

test("a paused try continues from the main button, also after a reload", async () => {
  for (const path of ["interview/redis-lock/", "#1/redis-lock-sandbox"]) {
    await studying(path, async (page) => {
      const stage = async () => (path.startsWith("#") ? page : sandboxOf(page));
      let live = await stage();
      await live.locator("#try-1").tap();
      await watchUntilStop(live);
      await live.locator("#proceed").tap();
      await live.locator("#proceed[aria-disabled]").waitFor();
      await live.locator("#play").tap();
      await live.locator("#proceed", { hasText: "Resume" }).waitFor();
      const paused = await clock(live);

      await page.reload();
      live = await stage();
      await live.locator("#proceed", { hasText: "Resume" }).waitFor();
      assert.equal(await clock(live), paused);
      await live.locator("#proceed").tap();
      await watchUntilStop(live);
      await live.locator(".is-result .is-violated").waitFor();
    }, small);
  }
});

test("a double tap takes one step of a try", async () => {
  await studying("interview/redis-lock/", async (page) => {
    const frame = await sandboxOf(page);
    await page.locator("#to-sandbox button").tap();
    await watchUntilStop(frame);
    await doubleTap(frame.locator("#proceed", { hasText: "→" }));
    await watchUntilStop(frame);
    assert.match(await frame.locator("#proceed").innerText(), /^Pause Client 1/);
  }, small);
});

test("a figure says that it is loading or has failed, and can be retried", async () => {
  for (const missing of [/_bg\.wasm$/, /page-\w+_\d+\.wasm$/, /:\d+\/(#|$)/]) {
    await studying("interview/", async (page, complaints) => {
      const { promise: isRefused, resolve: refuse } = deferred();
      await page.route(missing, (route) => isRefused.then(() => route.abort()));
      await page.goto(`${site.url}interview/tcc/`, { waitUntil: "domcontentloaded" });
      await page.locator("fault-line").getByText("Loading…").waitFor();
      refuse();
      await page.getByText("The figure could not be loaded.").waitFor();

      await page.unroute(missing);
      await page.getByRole("button", { name: "Retry" }).tap();
      await sandboxOf(page);
      await page.locator("fault-line").getByText(/Loading…|could not be/).waitFor({ state: "detached" });
      complaints.length = 0;
    }, { ...small, warm: undefined });
  }
});

function deferred() {
  let resolve;
  return { promise: new Promise((settle) => (resolve = settle)), resolve };
}

test("a double tap grades no card, a grade can be undone, and a deck survives a look at the mistakes", async () => {
  await studying("interview/#cards/tcc", async (page) => {
    await doubleTap(page.locator("#reveal"));
    assert.equal(await page.locator("#position").innerText(), "1 / 5");
    await doubleTap(page.locator("#missed"));
    assert.equal(await page.locator("#cards").getAttribute("data-side"), "question");

    await page.getByRole("link", { name: "Mistakes 1" }).tap();
    await page.getByRole("link", { name: "Flashcards" }).tap();
    await page.locator("#position", { hasText: "2 / 5" }).waitFor();
    await page.locator("#undo").tap();
    await page.locator("#position", { hasText: "1 / 5" }).waitFor();
    assert.equal(await page.locator("#mistake-count").innerText(), "");
    assert.equal(await page.locator("#undo").isVisible(), false);
  }, small);
});

test("the front page and the list continue at the next unread stop", async () => {
  await studying("interview/3pc/", async (page) => {
    for (const id of ["2pc", "raft"]) await page.goto(`${site.url}interview/${id}/`);
    await page.goto(`${site.url}interview/`);
    await page.getByRole("link", { name: "Continue: 6 TCC" }).waitFor();
    await page.goto(site.url);
    await page.locator("#next-stop").tap();
    await page.waitForURL("**/interview/tcc/");
  }, phone);
});

test("a Chinese stop's search stays Chinese in an English browser, and a result opens at its answer", async () => {
  await studying("interview/tcc/zh/", async (page) => {
    await page.getByRole("link", { name: "搜索场景" }).tap();
    await page.locator("#search").fill("延迟双删要延迟多久");
    await page.getByRole("link", { name: /延迟双删的延迟时间应设为多久/ }).first().tap();
    const opened = page.locator("#follow-ups details[open]");
    assert.equal(await opened.locator("summary").innerText(), "延迟双删的延迟时间应设为多久？");
    const { y } = await opened.boundingBox();
    assert.ok(y >= -1 && y < 600, `the answer is at ${y}`);
    await page.goBack();
    await page.reload();
    await page.locator("html[lang=zh-Hans] #search").waitFor();
  }, phone);
});
