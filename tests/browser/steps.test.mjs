// Steps: reading a run as a numbered sequence diagram, by mouse, touch and keyboard.

import assert from "node:assert/strict";
import { test } from "node:test";
import { address, copiedLink, follow, laboratory, panel, press } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";
import { flaws } from "./lib/steps.mjs";

const phone = { viewport: { width: 390, height: 740 }, isMobile: true, hasTouch: true, locale: "zh-CN" };

/** Runs `use` on a run's page, as a visitor who has never chosen a picture. */
async function visiting(link, use, options = {}) {
  const visit = await laboratory(browser, site, link, { picture: null, ...options });
  try {
    await use(visit.page, visit);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

const rows = (page) => page.locator(".sequence li");
const row = (page, hasText) => rows(page).filter({ hasText }).first();
const current = (page, hasText) => page.locator(".sequence li[aria-current]", { hasText }).waitFor();

test("a run opens on its steps, with the violation in view, and reads as a list", () =>
  visiting("1/redis-lock-pause", async (page) => {
    await current(page, "Client 1 to Storage");
    const verdict = await row(page, "Newer data was overwritten").boundingBox();
    const picture = await page.locator("#flow").boundingBox();
    assert.ok(verdict.y + verdict.height <= picture.y + picture.height);

    const list = await page.getByRole("list", { name: "Steps of the run" }).ariaSnapshot();
    assert.match(list, /1\. \(0 ms\) Client 1 to Redis: SET lock NX PX 30000 → OK/);
    assert.match(list, /Client 1: GC pause, 40 s/);
  }));

test("the keyboard steps from row to row, and Play stops at the last", () =>
  visiting("1/cache-beside-database-late-fill", async (page) => {
    await current(page, "hit: 100");
    await press(page, "ArrowUp");
    await current(page, "arrives");
    assert.ok(await row(page, "stale price").evaluate((item) => item.classList.contains("to-come")));

    await press(page, " ");
    await current(page, "hit: 100");
    await press(page, "Home", "ArrowDown", "ArrowDown", "Enter");
    await page.locator(".popover").waitFor();
  }));

test("a fold opens in place, and closes again", () =>
  visiting("1/redis-lock?think=0ms&retry=5s&pause=c1@before:write.1:r+40s&until=50s", async (page) => {
    const fold = page.locator(".sequence li.fold button");
    await fold.waitFor();
    const before = await rows(page).count();
    await fold.click();
    await page.locator("#close-folds").waitFor();
    assert.ok((await rows(page).count()) > before + 10);
    assert.equal(await page.evaluate(() => document.activeElement.id), "flow");

    await page.locator("#close-folds").press("Enter");
    await fold.waitFor();
    assert.equal(await page.evaluate(() => document.activeElement.id), "flow");
    assert.equal(await rows(page).count(), before);
  }));

test("a tap on a row or a node injects a fault", () =>
  visiting(
    "1/2pc-all-yes",
    async (page) => {
      await row(page, "prepare →").tap();
      await page.locator("[role=menuitem]", { hasText: "丢" }).first().tap();
      await address(page, /drop=/);
      await row(page, /丢失|未送达/).waitFor();

      await page.getByRole("button", { name: "向协调者注入故障" }).tap();
      await page.locator("[role=menuitem]", { hasText: "宕机" }).first().tap();
      await row(page, "协调者：宕机").waitFor();
    },
    phone,
  ));

test("a link names its picture, and the page remembers the visitor's choice", () =>
  visiting(
    "1/redis-lock-pause",
    async (page) => {
      await rows(page).first().waitFor();
      await panel(page);
      assert.match(await copiedLink(page), /picture=steps/);
      await page.keyboard.press("Escape");

      await page.locator("#show-timeline").click();
      await address(page, /picture=timeline/);
      await follow(page, "1/2pc-all-yes");
      await page.locator("h1.question", { hasText: /2PC/ }).waitFor();
      await page.locator("#flow .renderer").waitFor();
      await follow(page, "1/2pc-all-yes?picture=steps");
      await rows(page).first().waitFor();
    },
    { permissions: ["clipboard-read", "clipboard-write"] },
  ));

test("a run about load opens on its charts, and an embed has the page's picture unless its link says otherwise", () =>
  visiting("1/service-chain-outage-stays", async (page) => {
    await page.locator("#flow [data-panel=charts] .series").first().waitFor({ state: "attached" });
    assert.equal(await rows(page).count(), 0);
    await follow(page, "1/zookeeper-lock-herd?embed=1&picture=subject");
    await page.locator("#flow [data-panel=queue]").waitFor();
    assert.equal(await rows(page).count(), 0);
    await follow(page, "1/redis-lock-pause?embed=1");
    await rows(page).first().waitFor();
    await follow(page, "1/redis-lock-pause?embed=1&picture=timeline");
    await page.locator("#flow .renderer").waitFor();
  }));

test("the nodes' state is beside the steps, and follows the playhead", () =>
  visiting("1/2pc-coordinator-dies", async (page) => {
    const crashed = page.locator(".has-subject-beside [data-panel=nodes]").getByText("Crashed");
    await crashed.waitFor();
    await press(page, "Home", "ArrowDown");
    await crashed.waitFor({ state: "detached" });
  }));

test("a locked gap, a shard's rows and a log's entries are large, and a ring fits beside the steps", () =>
  visiting(
    "1/database-gap-locks-deadlock",
    async (page) => {
      const box = (selector) => page.locator(`.sequence-subject ${selector}`).first().boundingBox();
      await page.locator(".sequence-subject").getByText("gap (10, 20)").waitFor();
      assert.ok((await box("rect.place.wrong")).width > 90);

      await follow(page, "1/resharding-fifth-shard");
      assert.ok((await box("[data-panel=shards]")).height > 300);
      await follow(page, "1/raft-figure-8");
      assert.ok((await box("rect.cell")).height > 36);

      await follow(page, "1/load-balancer-health-flapping");
      const ring = await box("[data-panel=ring]");
      const picture = await page.locator("#flow").boundingBox();
      assert.ok(ring.height > 300 && ring.y + ring.height <= picture.y + picture.height);
    },
    { viewport: { width: 1920, height: 1080 } },
  ));

test("the next timer and the source are one click away", () =>
  visiting("1/2pc-coordinator-dies", async (page) => {
    assert.doesNotMatch(await page.locator(".opening").innerText(), /Next:/);
    await page.locator("#line-settings").click();
    await page.locator("#drawer .run-details", { hasText: /Simulated time[^]*Next:/ }).waitFor();

    await follow(page, "1/database-gap-locks-deadlock?picture=timeline");
    await page.locator("#source").waitFor();
    await page.locator("#show-source").click();
    assert.ok((await page.locator("#source").boundingBox()).y < page.viewportSize().height / 2);
  }));

for (const [name, options] of Object.entries({ laptop: {}, phone: { ...phone, locale: "en" } })) {
  test(`on a ${name}, a fix has one sentence and no band, and one click shows the whole pair`, () =>
    visiting(
      "1/redis-lock-pause",
      async (page) => {
        await page.locator(".fixes-run").first().click();
        await page.locator(".variation", { hasText: /^Write with fencing tokens: newer data was never overwritten/ }).waitFor();
        await row(page, "Still: ✗ Two lock holders").waitFor({ state: "attached" });
        assert.equal(await page.locator(".sequence .difference").count(), 0);

        await page.locator("#show-pair").click();
        const pair = page.locator("#flow .pair", { hasText: /Before: [^]*key difference/ });
        await pair.waitFor();
        await address(page, /picture=pair/);
        assert.ok((await pair.boundingBox()).y < page.viewportSize().height / 2);
        assert.ok(await pair.evaluate((box) => box.scrollHeight <= box.clientHeight + 1));
      },
      options,
    ));
}

test("an embed that opens past its beginning says how many steps are above", () =>
  visiting(
    "1/3pc-ready-decides-alone?embed=1&picture=steps",
    async (page) => {
      const earlier = page.getByRole("button", { name: /\d earlier steps?/ });
      await earlier.click();
      await earlier.waitFor({ state: "detached" });
      assert.equal(await page.locator(".sequence").evaluate((box) => box.scrollTop), 0);
    },
    { viewport: { width: 1280, height: 640 } },
  ));

test("Share copies the figure as an image, and its Markdown has the same figure", () =>
  visiting(
    "1/redis-lock-pause",
    async (page) => {
      await panel(page);
      await page.locator("#copy-image").click();
      await page.locator(".sharing > [role=status]", { hasText: "Copied" }).waitFor();
      assert.deepEqual(await page.evaluate(async () => (await navigator.clipboard.read())[0].types), ["image/png"]);

      await page.getByText("More formats").click();
      await page.locator("#hand-markdown").click();
      await page.locator("#hand-markdown", { hasText: "Copied" }).waitFor();
      const [, image] = /\]\((.+?)\)/.exec(await page.evaluate(() => navigator.clipboard.readText()));
      assert.match(await (await page.request.get(image)).text(), /picture=steps[^]+A stale write/);
    },
    { permissions: ["clipboard-read", "clipboard-write"] },
  ));

test("each picture is one tap away on a phone", () =>
  visiting(
    "1/raft-stale-read",
    async (page) => {
      for (const picture of ["subject", "steps", "timeline", "steps", "live"]) {
        await page.locator(`#show-${picture}`).tap();
        await address(page, new RegExp(`picture=${picture}`));
      }
    },
    phone,
  ));

for (const [width, locale] of [[390, "zh-CN"], [390, "en"], [1366, "en"]]) {
  test(`no text overlaps at ${width} px in ${locale}`, () =>
    visiting(
      "1/zookeeper-lock-herd",
      async (page) => {
        for (const [id, phrase] of [["zookeeper-lock-herd", "NodeDeleted"], ["raft-figure-8", "AppendEntries"], ["tcc-asks-again", "Confirm"]]) {
          await follow(page, `1/${id}`);
          await row(page, phrase).waitFor();
          assert.deepEqual(await page.evaluate(flaws), [], id);
        }
      },
      { viewport: { width, height: 768 }, locale },
    ));
}
