// Live's controls by mouse and keyboard, its embeds and its limits, and every sandbox on a phone.

import assert from "node:assert/strict";
import { test } from "node:test";
import { open, playing } from "./lib/browser.mjs";
import { address, follow, press, question } from "./lib/laboratory.mjs";
import { centreOf, choose, clock, currentEvent, inLive, node, phone, playEvents, pointAt, tool, watchUntil } from "./lib/live.mjs";
import { post, snippet } from "./lib/post.mjs";
import { exampleLink } from "./lib/program.mjs";
import { browser, site } from "./lib/stage.mjs";
import { fastForward, frames, idle, until } from "./lib/wait.mjs";

const visiting = (...given) => inLive(browser, site, ...given);
const still = { reducedMotion: "reduce" };
const PREPARE = '#flow [data-message][aria-label*="prepare" i]';
const WALL = "#flow g .barrier";
/** The blog's padding on both sides. */
const PADDING_PX = 40;
/** As in crates/sim/src/fault.rs. */
const FAULTS_MAX = 256;

test("a link to the former topology view opens Live", () =>
  visiting("1/2pc-all-yes?view=topology&t=3ms", (page) => page.locator("#show-live[aria-pressed=true]").waitFor()));

for (const [item, look, fault] of [["Drop", "dropped", /drop=c:prepare/], ["Delay by", "delayed", /delay=c:prepare/]]) {
  // With reduced motion, the message is halfway along its route, and clear of both nodes.
  test(`a message is ${look} from its menu`, () =>
    visiting("1/2pc-sandbox?view=controls", async (page) => {
      await tool(page, "Place an order").click();
      await watchUntil(page, PREPARE);
      await pointAt(page.locator(PREPARE).last());
      await choose(page, item);

      await page.locator(`${PREPARE} rect.${look}`).first().waitFor();
      await address(page, fault);
    }, still));
}

test("a partition is picked node by node, and healed", () =>
  visiting("1/raft-sandbox?view=controls", async (page) => {
    await tool(page, "Partition…").tap();
    assert.equal(await tool(page, "Split").getAttribute("aria-disabled"), "true");
    for (const id of ["s1", "s3", "s2", "s3"]) await pointAt(page.locator(node(id)), phone);
    await page.locator(`${node("s3")}:not([aria-pressed])`).waitFor();
    assert.equal(await page.locator("#flow [aria-pressed]").count(), 2);

    await tool(page, "Split").tap();
    await page.locator(WALL).waitFor({ state: "attached" });
    await address(page, /partition=(s1,s2\/|[^&]+\/s1,s2@)/);

    await tool(page, "Heal partition").tap();
    await page.locator(WALL).waitFor({ state: "detached" });
    await address(page, /partition=[^&]+\+/);
  }, phone));

test("a line between the client and the coordinator partitions them", () =>
  visiting("1/2pc-sandbox?view=controls", async (page) => {
    const [client, coordinator] = await Promise.all(["cl", "c"].map((id) => centreOf(page.locator(node(id)))));
    const middle = { x: (client.x + coordinator.x) / 2, y: (client.y + coordinator.y) / 2 };
    const across = Math.atan2(coordinator.y - client.y, coordinator.x - client.x) + Math.PI / 2;
    const along = (px) => [middle.x + px * Math.cos(across), middle.y + px * Math.sin(across)];

    await page.mouse.move(...along(-60));
    await page.mouse.down();
    await page.mouse.move(...along(60), { steps: 4 });
    await page.mouse.up();

    await tool(page, "Heal partition").waitFor();
    await address(page, /partition=(cl\/|[^&]+\/cl@)/);
    assert.equal(await page.locator(".live-menu").count(), 0);
  }));

test("the keyboard steps, plays and pauses", () =>
  visiting("1/raft-sandbox?view=controls", async (page) => {
    const first = await currentEvent(page);
    for (const [key, event] of [["ArrowRight", first + 1], ["ArrowLeft", first]]) {
      await press(page, key);
      await page.locator(`#flow[data-event="${event}"]`).waitFor();
    }
    for (const isPlaying of [true, false]) {
      await press(page, "Space");
      await playing(page, isPlaying);
    }
  }, still));

test("the keyboard crashes a node, and its menu returns the focus", () =>
  visiting("1/raft-sandbox?view=controls", async (page) => {
    await press(page, "Tab");
    const id = await page.locator("#flow [data-node]:focus").getAttribute("data-node");

    for (const [key, status] of [["Escape", ""], ["Enter", "Crashed"]]) {
      await page.keyboard.press("Enter");
      await page.locator(".live-menu button:focus", { hasText: "Crash" }).waitFor();
      await page.keyboard.press(key);
      await page.locator(".live-menu").waitFor({ state: "detached" });
      await page.locator(`${node(id, status)}:focus`).waitFor();
    }
  }, still));

/** In the page: how many positions the first message has in its flight. */
async function countPositions() {
  const message = document.querySelector("#flow [data-message]");
  const positions = new Set();
  window.pacedFrameMs = 50;
  for (let frame = 0; frame < 100 && message.isConnected; frame += 1) {
    positions.add(message.style.transform);
    await new Promise(requestAnimationFrame);
  }
  return message.isConnected ? NaN : positions.size;
}

test("a message glides, but with reduced motion it steps and nothing plays by itself", async () => {
  const positions = (reducedMotion) =>
    visiting("1/2pc-sandbox?view=controls", async (page) => {
      await playing(page, reducedMotion !== "reduce");
      await tool(page, "Place an order").click();
      await watchUntil(page, "#flow [data-message]");
      return page.evaluate(countPositions);
    }, { reducedMotion });

  assert.ok((await positions("no-preference")) > 5);
  assert.equal(await positions("reduce"), 1);
});

test("a program's action is a button", async () =>
  visiting((await exampleLink("commit.py")).replace("?", "?picture=live&t=0us&"), async (page) => {
    await tool(page, "Abort before voting").click();
    await choose(page, /2/);
    await watchUntil(page, '#flow [data-node][aria-description*="abort"]');
    await address(page, /do=[^&]*2@[^&]+:give.up/);
  }));

test("a read-only sandbox plays, and takes no input", () =>
  visiting("1/raft-sandbox?readonly=1", async (page) => {
    await pointAt(page.locator(node("s1")));
    await fastForward(page);
    await playEvents(page, 2);
    assert.equal(await page.locator(".live-menu, .live-tools, #live-undo, #start-over, #flow [role=button]").count(), 0);
  }));

test("at its limit a sandbox says so, and starts over", () => {
  const lookups = Array.from({ length: FAULTS_MAX }, (_, index) => `do=c@${10 * (index + 1)}ms:send`);
  return visiting(`1/load-balancer-ring-sandbox?${lookups.join("&")}&until=3s&t=2900ms`, async (page) => {
    const status = page.locator(".live-status");
    assert.match(await status.innerText(), /reached its length limit/);
    await status.getByRole("button", { name: "Start over" }).click();
    await status.getByText("No violation so far").waitFor();

    await tool(page, "Add a server").click();
    assert.doesNotMatch(await address(page, /:join/), /:send/);
  });
});

test("the front page's sandbox stops while it is off screen", () =>
  visiting("", async (page) => {
    await page.locator(".tool-list").scrollIntoViewIfNeeded();
    await idle(page);
    const position = await page.locator("#scrubber").inputValue();
    await fastForward(page);
    await frames(page, 20);
    assert.equal(await page.locator("#scrubber").inputValue(), position);

    await page.locator("#flow").scrollIntoViewIfNeeded();
    await playEvents(page, 1);
  }));

/** Runs `use` on a post whose column has this width, and on the frame of the playing sandbox in it. */
async function embedded(width, use) {
  const blog = await post(site, `${snippet(site, "1/redis-lock-sandbox", "autoplay")}<div class="gap"></div>`);
  const viewport = { width: width + PADDING_PX, height: 900 };
  const visit = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "no-preference", viewport, warm: site.url });
  try {
    await visit.page.frameLocator("iframe").locator("#play[aria-label=Pause]").waitFor();
    await use(visit.page, visit.page.frames()[1]);
    visit.assertQuiet();
  } finally {
    await visit.close();
    await blog.close();
  }
}

/** In the page: the parts that scroll or reach beyond the window. */
function overflowing() {
  const overflows = (part) => {
    const { right, bottom } = part.getBoundingClientRect();
    return Math.max(right - innerWidth, bottom - innerHeight, part.scrollWidth - part.clientWidth, part.scrollHeight - part.clientHeight) > 1;
  };
  const parts = document.querySelectorAll("html, .live-view, .live-tools, .live-transport, .live-menu");
  return [...parts].filter(overflows).map((part) => part.className || part.localName);
}

for (const [width, height] of [[680, 640], [390, 700]]) {
  test(`an embed of ${width} px keeps its height, and nothing overflows`, () =>
    embedded(width, async (page, frame) => {
      async function assertShape(when) {
        await idle(frame);
        assert.equal((await page.locator("fault-line").boundingBox()).height, height, when);
        assert.deepEqual(await frame.evaluate(overflowing), [], when);
      }

      await watchUntil(frame, node("c2", "Waiting"));
      await frame.waitForFunction((height) => innerHeight === height, height);
      await assertShape("at first");

      await pointAt(frame.locator(node("c1")));
      await frame.locator(".live-menu").waitFor();
      await assertShape("with a menu");

      await choose(frame, "Pause for");
      await watchUntil(frame, ".live-status.is-violated");
      await assertShape("with a violation");

      await frame.locator("#explain").click();
      await frame.locator(".sequence-diagram svg").first().waitFor();
      await assertShape("in Steps");
    }));

  test(`an embed of ${width} px lets the wheel scroll its host, and stops while it is off screen`, () =>
    embedded(width, async (page, frame) => {
      const { x, y } = await centreOf(frame.locator("#flow"));
      await page.mouse.move(x, y);
      await page.mouse.wheel(0, 100);
      await page.waitForFunction(() => scrollY >= 99);

      // A frame that is off screen gets no animation frames, so the host polls.
      await page.evaluate((height) => scrollTo(0, height + 100), height);
      await fastForward(frame);
      await until(page, "the embed's clock stops", async () => {
        const before = await clock(frame);
        await frames(page, 20);
        return (await clock(frame)) === before;
      });

      await page.evaluate(() => scrollTo(0, 0));
      await playEvents(frame, 1);
    }));
}

test("one attribute makes an embed a guided lesson, which stays in its post", async () => {
  const blog = await post(site, snippet(site, "1/redis-lock-sandbox", 'view="tries"'));
  const visit = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "no-preference", viewport: phone.viewport, warm: site.url });
  try {
    await visit.page.frameLocator("iframe").locator("#try-0[aria-current]").waitFor();
    const frame = visit.page.frames()[1];
    await watchUntil(frame, ".is-result .live-status.is-held");

    await frame.locator("#try-2").click();
    await frame.locator("#proceed", { hasText: "Pause Client 1" }).click();
    await watchUntil(frame, ".is-result .live-status small");
    assert.deepEqual(await frame.evaluate(overflowing), []);

    await frame.locator("#proceed", { hasText: "Play freely" }).click();
    await tool(frame, "Crash the holder").waitFor();
    visit.assertQuiet();
  } finally {
    await visit.close();
    await blog.close();
  }
});

test("the earlier events open on request", () =>
  visiting("1/2pc-sandbox?view=controls", async (page) => {
    await tool(page, "Place an order").click();
    await watchUntil(page, node("cl", "committed 1"));
    assert.equal(await page.locator(".live-captions li:visible").count(), 1);

    await page.getByRole("button", { name: "Recent events" }).click();
    await page.locator(".live-captions li:visible").nth(3).waitFor();
  }));

/** In the page: the names in the toolbar that are cut off. */
function clippedNames() {
  const isClipped = (name) => {
    const text = new Range();
    text.selectNodeContents(name);
    const [own, room] = [text, name.parentElement].map((part) => part.getBoundingClientRect());
    const beyond = Math.max(room.left - own.left, own.right - room.right, room.top - own.top, own.bottom - room.bottom);
    return beyond > 1 || name.scrollWidth > name.clientWidth;
  };
  return [...document.querySelectorAll(".live-tools > :not(.long) > span")].filter(isClipped).map((name) => name.textContent);
}

for (const locale of ["en", "zh-CN"]) {
  test(`every sandbox opens healthy on a phone, and no button is clipped: ${locale}`, () =>
    visiting("", async (page) => {
      await page.locator(".to-sandbox").first().waitFor({ state: "attached" });
      const links = new Set(await page.locator(".to-sandbox").evaluateAll((all) => all.map(({ hash }) => hash.slice(1))));
      assert.ok(links.size >= 30, `only ${links.size} sandboxes`);

      const flaws = [];
      for (const link of links) {
        const previous = await question(page).textContent();
        await follow(page, `${link}?view=controls`);
        await until(page, `${link} opens`, async () => (await question(page).textContent()) !== previous);
        await page.locator(".sandbox #flow [data-node]").first().waitFor();

        const found = await page.evaluate(clippedNames);
        found.push(...(await page.locator(".warning, .live-status:has(#explain)").allInnerTexts()));
        if ((await page.evaluate(() => document.documentElement.scrollWidth)) > phone.viewport.width) found.push("scrolls sideways");
        flaws.push(...found.map((flaw) => `${link}: ${flaw}`));
      }
      assert.deepEqual(flaws, []);
    }, { ...phone, ...still, locale }));
}

test("a tap on a link offers to cut it", () =>
  visiting("1/2pc-sandbox?view=controls", async (page) => {
    const [client, coordinator] = await Promise.all(["cl", "c"].map((id) => centreOf(page.locator(node(id)))));
    await page.mouse.click((client.x + coordinator.x) / 2, (client.y + coordinator.y) / 2);
    await choose(page, "Cut this link");
    await address(page, /partition=cl\/c@/);
  }));

test("a sandbox in which nothing moves requests no frames", () =>
  visiting("1/2pc-sandbox?view=controls", async (page) => {
    await tool(page, "Place an order").click();
    await watchUntil(page, node("cl", "committed 1"));
    await fastForward(page);

    const requestedFrames = () =>
      page.evaluate(async () => {
        const request = window.requestAnimationFrame;
        let count = 0;
        window.requestAnimationFrame = (callback) => ((count += 1), request(callback));
        for (let frame = 0; frame < 10; frame += 1) await new Promise(request);
        window.requestAnimationFrame = request;
        return count + document.getAnimations().length;
      });
    await until(page, "the page stops drawing", async () => (await requestedFrames()) === 0);
    assert.equal(await page.locator("#play").getAttribute("aria-label"), "Pause");
  }));
