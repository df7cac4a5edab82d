// Edit figure in Live: from a system to an interactive figure in a post of another origin.

import assert from "node:assert/strict";
import { mkdtemp, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { inPost, laptop, visiting } from "./lib/author.mjs";
import { axe } from "./lib/axe.mjs";
import { faultline } from "./lib/command.mjs";
import { copy, editor, write } from "./lib/figure.mjs";
import { site } from "./lib/stage.mjs";
import { fastForward, idle } from "./lib/wait.mjs";

const payout = `CHECKS_KEY = param(False)

class Shop(Node):
    @action
    def request_a_refund(self):
        """Request a refund"""
        queue.publish("r-42")

class Worker(Node):
    def consume(self, key):
        if not redis.set("lock", self.name, nx=True, px=seconds(10)):
            raise Failed("locked")
        if not bank.is_paid(key):
            sleep(seconds(2))
            bank.pay(key)
        redis.delete_if("lock", self.name)

class Bank(Node):
    paid = durable([])

    def is_paid(self, key):
        return key in self.paid

    def pay(self, key):
        if not (CHECKS_KEY and key in self.paid):
            self.paid.append(key)

shop, workers, redis, bank = Shop(), many(Worker, 2), Redis(), Bank()
queue = Queue(to=workers, redeliver=seconds(12))

@always
def once():
    """A refund is paid at most once"""
    return len(bank.paid) <= 1
`;

const ring = "1/load-balancer-ring-sandbox?standby=1&view=controls";
const moving = { ...laptop, reducedMotion: "no-preference" };
const widths = [390, 680];

/** The blog's padding is outside the width that a figure gets. */
const column = (width) => ({ viewport: { width: width + 40, height: 900 }, reducedMotion: "no-preference" });

/** The post brings its own copy of the script. */
const pasted = (snippet) => snippet.replace(/<script.*\n/, "");

const nodes = (scope) => scope.locator("#flow [data-node]").evaluateAll((all) => all.map((node) => node.dataset.node));

const inner = async (post) => (await post.locator("iframe").first().elementHandle()).contentFrame();

/** Waits until the element is as tall as its figure, which then has nothing to scroll. */
async function assertFits(frame, page) {
  await frame.locator("#composed #flow [data-node]").first().waitFor();
  const figure = await inner(page);
  await figure.waitForFunction(() => Math.abs(document.getElementById("composed").offsetHeight - innerHeight) <= 3);
  assert.ok(await figure.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
}

async function programLink() {
  const file = join(await mkdtemp(join(tmpdir(), "composer-")), "payout.py");
  await writeFile(file, payout);
  return (await faultline("link", file)).output.trim().replace("?", "?picture=live&");
}

test("a ring with one slider is made by pointing, and is all that its post shows", () =>
  visiting(ring, laptop, async (page) => {
    await editor(page);
    for (const id of ["leave", "send", "key", "algorithm", "seed"]) await page.locator(`#list-${id}`).uncheck();
    await write(page, "#name-join", "Add a cache");
    await page.locator(".figure-preview .live-tools", { hasText: "Add a cache" }).waitFor();
    assert.deepEqual((await axe(page).include("dialog.sharing").analyze()).violations.map(({ id }) => id), []);
    const snippet = await copy(page, "#copy-embed");

    for (const width of widths) {
      await inPost(pasted(snippet), column(width), async (frame, post) => {
        await assertFits(frame, post);
        assert.deepEqual(await nodes(frame), ["p1", "p2", "p3"]);
        assert.equal(await frame.locator(":is(button, input, select, a):visible").count(), 3, "a button, a slider and the link");
        assert.equal(await frame.locator("html").evaluate((root) => getComputedStyle(root).backgroundColor), "rgba(0, 0, 0, 0)");

        await frame.getByRole("button", { name: "Add a cache" }).click();
        await frame.locator("[data-node=p4]").waitFor();
        await frame.getByRole("slider").press("End");
        await frame.locator(".live-tools b", { hasText: "160" }).waitFor();
      });
    }
  }));

test("the key's field stays in its own place in the preview", () =>
  visiting("1/load-balancer-ring-sandbox?figure.controls=key,seed", { viewport: { width: 1100, height: 800 } }, async (page) => {
    await editor(page);
    const place = await page.locator(".figure-preview label.key").boundingBox();
    const field = await page.locator(".figure-preview label.key input").boundingBox();
    assert.ok(field.x + field.width <= place.x + place.width, "it reaches into the next control");
  }));

test("a node moves by drag and by keyboard, and the link keeps its place", () =>
  visiting("1/2pc?participants=2&picture=live", laptop, async (page) => {
    await editor(page);
    const box = (id) => page.locator(`.figure-preview [data-node=${id}]`).boundingBox();
    const isLeftOf = (one, other) =>
      page.waitForFunction((ids) => {
        const [left, right] = ids.map((id) => document.querySelector(`#flow [data-node=${id}]`)?.getBoundingClientRect());
        return left?.right < right?.left;
      }, [one, other]);

    const [from, stage] = [await box("p1"), await page.locator(".figure-preview #flow").boundingBox()];
    await page.mouse.move(from.x + from.width / 2, from.y + from.height / 2);
    await page.mouse.down();
    await page.mouse.move(stage.x + 1, stage.y + stage.height / 2, { steps: 4 });
    await page.mouse.up();
    await isLeftOf("p1", "cl");

    for (let moves = 0; moves < 2; moves++) await page.locator(".figure-preview [data-node=p1]").press("ArrowRight");
    await isLeftOf("cl", "p1");
    await isLeftOf("p1", "c");

    await page.goto(`${await copy(page, "#copy")}&embed=1`);
    await page.reload();
    await page.locator("#composed").waitFor();
    await isLeftOf("p1", "c");
  }));

test("a try is recorded on a program, and its fix stands beside the bug", async () =>
  visiting(await programLink(), moving, async (page) => {
    await editor(page);
    await write(page, "#figure-title", "Why refund 42 went out twice");
    await page.locator("#record-try").click();
    const recording = page.locator(".figure-recording");
    await recording.getByRole("button", { name: "Request a refund" }).click();
    await recording.locator("#play").click();

    // The worker has seen that nothing is paid, and sleeps for 2 s.
    const scrubber = recording.locator("#scrubber");
    while (!/^\d{3}\b/.test(await scrubber.getAttribute("aria-valuetext"))) await scrubber.press("ArrowRight");
    await recording.locator("[data-node=worker1]").press("Enter");
    await page.locator(".live-menu button", { hasText: "Pause for" }).click();
    await page.locator("#stop-recording").click();

    await write(page, "#try-0-result", "The lock expired during the pause.");
    await page.locator("#fix-setting").selectOption({ index: 1 });
    await page.locator("#fix-beside").check();
    await page.locator("#add-fix").click();
    await write(page, "#try-1-result", "The bank knows the key.");
    const snippet = await copy(page, "#copy-embed");

    const file = join(await mkdtemp(join(tmpdir(), "composer-")), "post.md");
    await writeFile(file, await copy(page, "#copy-edits"));
    const read = await faultline("link", file);
    assert.deepEqual([read.code, read.complaint], [0, ""]);

    for (const width of widths) {
      await inPost(pasted(snippet), column(width), async (frame, post) => {
        await assertFits(frame, post);
        await frame.locator("h1", { hasText: "Why refund 42 went out twice" }).waitFor();
        for (const [verdict, sentence] of [["is-violated", "The lock expired"], ["is-held", "The bank knows the key."]]) {
          for (const step of ["Request a refund", "Pause"]) await frame.locator("#proceed", { hasText: step }).click();
          await fastForward(await inner(post));
          await frame.locator(".live-guide.is-result", { hasText: sentence }).waitFor();
          assert.equal(await frame.locator(`.live-status.${verdict}`).count(), 1);
          if (verdict === "is-violated") await frame.locator("#proceed", { hasText: "Fix it" }).click();
        }

        assert.equal(await frame.locator(".live-side .is-violated").count(), 1);
        const [fix, bug] = await Promise.all([0, 1].map((side) => frame.locator(".live-picture").nth(side).boundingBox()));
        assert.ok(width === 680 ? bug.x < fix.x && bug.y === fix.y : bug.y < fix.y);
        await assertFits(frame, post);
      });
    }
  }));

test("a reload keeps the editor and its recording, which stays out of the figure's own run", () =>
  visiting("1/2pc-sandbox", moving, async (page) => {
    await editor(page);
    await page.reload();
    await page.locator("#record-try").click();
    const recording = page.locator(".figure-recording");
    await recording.getByRole("button", { name: "Place an order" }).click();
    await recording.getByRole("button", { name: "Mistake" }).click();
    await page.locator(".live-menu button").nth(1).click();
    await recording.locator("#play").click();
    await idle(page);
    assert.doesNotMatch(page.url(), /place-order|mistake/);

    await page.reload();
    await page.locator("#stop-recording").click();
    await page.locator("#try-0-step-0").waitFor();
    const [run, ...keys] = (await copy(page, "#copy-edits")).split("\n").slice(1);
    assert.doesNotMatch(run, /place-order/);
    assert.match(keys.join(" "), /set = "mistake=prepared-timeout-abort".*do = "cl:place-order"/);

    await page.locator("#close-sharing").click();
    await page.locator("dialog.sharing").waitFor({ state: "detached" });
    await page.reload();
    await page.locator("#composed").waitFor();
    await idle(page);
    assert.equal(await page.locator("dialog.sharing").count(), 0);
  }));

test("the fixes on offer are those of the last try, whichever the preview shows", async () => {
  const file = join(await mkdtemp(join(tmpdir(), "composer-")), "post.md");
  const tries = "[[try]]\nkind = 'work'\nends = '1s'\n[[try]]\nkind = 'break'\nset = 'mistake=prepared-timeout-abort'\nends = '1s'";
  await writeFile(file, `\`\`\`toml faultline\nrun = '1/2pc-sandbox'\n${tries}\n\`\`\`\n`);
  await visiting((await faultline("link", file)).output.trim(), laptop, async (page) => {
    await editor(page);
    await page.locator(".figure-preview #try-0[aria-current]").waitFor();
    const offered = await page.locator("#fix-setting option[value^=mistake]").evaluateAll((all) => all.map((it) => it.value));
    assert.deepEqual(offered, ["mistake=none", "mistake=prepared-timeout-commit"]);
  });
});

test("composed figures play independently, also behind a redirect", async () => {
  const moved = createServer((request, response) => response.writeHead(301, { location: site.url }).end());
  await new Promise((resolve) => moved.listen(0, "127.0.0.1", resolve));
  const old = `http://127.0.0.1:${moved.address().port}`;
  const figure = (base) => `<fault-line src="${base}#1/raft-sandbox?figure.controls=scrubber"></fault-line>`;
  try {
    const options = { ...column(680), viewport: { width: 720, height: 1400 }, origins: [site.origin, old], bypassCSP: true };
    await inPost(figure(site.url) + figure(`${old}/`), options, async (_, post) => {
      await post.waitForFunction(() => [...document.querySelectorAll("fault-line")].every((it) => it.shown && it.running));
    });
  } finally {
    moved.closeAllConnections();
    moved.close();
  }
});

test("an unknown node is an error that lists the nodes", () =>
  visiting("1/2pc?participants=2&figure.hide=db&embed=1", laptop, async (page) => {
    assert.match(await page.locator("#figure-error").innerText(), /no node “db”\. Expected one of: cl, c, p1, p2/);
  }));
