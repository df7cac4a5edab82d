// What a new reader does in a sandbox, each within three clicks. live-controls.test.mjs has the details.

import assert from "node:assert/strict";
import { test } from "node:test";
import { address } from "./lib/laboratory.mjs";
import { inLive, menuItem, node, nodesWith, phone, pointAt, tap, tool, watchUntil, watchUntilStop } from "./lib/live.mjs";
import { browser, site } from "./lib/stage.mjs";

const visiting = (...given) => inLive(browser, site, ...given);

test("one click elects a new Raft leader, and the address replays the election", async () => {
  async function successor(page) {
    await watchUntil(page, node("s1", "Crashed"));
    await watchUntil(page, nodesWith("Leader"));
    return page.locator(nodesWith("Leader")).getAttribute("data-node");
  }

  const { leader, link } = await visiting("1/raft-sandbox?view=controls", async (page) => {
    await page.locator(node("s1", "Leader")).waitFor();
    await tool(page, "Crash the leader").click();
    return { leader: await successor(page), link: await address(page, /^#1\/raft-sandbox\?.*crash=s1@/) };
  });
  assert.notEqual(leader, "s1");
  assert.equal(await visiting(link.slice(1), successor), leader);
});

test("three taps queue two clients for a ZooKeeper lock and crash its holder", () =>
  visiting("1/zookeeper-lock-sandbox?view=controls", async (page) => {
    for (const client of ["c2", "c3"]) {
      await tap(tool(page, "Queue a client"));
      await watchUntil(page, node(client, "Waiting"));
    }
    await tap(tool(page, "Crash the holder"));
    await page.locator(node("c1", "Crashed")).waitFor();

    await watchUntil(page, node("c2", "Holder"));
    assert.equal(await page.locator(node("c3", "Waiting")).count(), 1);
    assert.equal(await page.locator("#flow [aria-live]").textContent(), "1 woken when Client 1's session expired");
    assert.equal(await page.locator(".live-status.is-violated").count(), 0);
  }, phone));

test("one click adds a server to the ring, which takes a quarter of the keys", () =>
  visiting("1/load-balancer-ring-sandbox?view=controls", async (page) => {
    await tool(page, "Add a server").click();
    await watchUntil(page, '#flow [role=img][aria-label*="3 of 12 keys"]');
    assert.match(await page.locator(".live-captions").innerText(), /Server 4 joins/);
  }));

test("three taps block two-phase commit", () =>
  visiting("1/2pc-sandbox?view=controls", async (page) => {
    await tap(tool(page, "Place an order"));
    await watchUntil(page, node("p1", "locked by order 1"));
    await pointAt(page.locator(node("c")), phone);
    await tap(menuItem(page, "Crash"));

    for (const database of ["p1", "p2"]) await watchUntil(page, node(database, "Blocked"));
    await watchUntil(page, ".live-status.is-unmet #explain");
  }, phone));

test("a try waits at the message that it names, and ends with its result", () =>
  visiting("1/outbox-sandbox", async (page) => {
    await tap(page.locator("#try-1"));
    await watchUntilStop(page);
    await tap(page.locator(".live-guide").getByRole("button", { name: "Place an order" }));
    await watchUntil(page, "#flow [data-message][aria-current]");
    assert.match(await page.locator("#flow [data-message][aria-current]").getAttribute("aria-label"), /^Payments → Broker: ack/);

    await tap(page.getByRole("button", { name: "Drop it" }));
    await watchUntil(page, ".live-guide.is-result");
    assert.match(await page.locator(".live-status").innerText(), /twice/);
    await address(page, /mistake=no-inbox.*drop=b:consumed/);

    await tap(page.locator("#explain"));
    await tap(page.locator("#back-to-live"));
    await watchUntil(page, ".live-guide.is-result");
    assert.match(await page.locator("#proceed").innerText(), /^Fix it/);

    await tap(page.getByRole("button", { name: "Play freely" }));
    await tool(page, "Place an order").waitFor();
  }, phone));

test("a sandbox opens playing its first try, and the main button leads through the others to the next topic", () =>
  visiting("1/redis-lock-sandbox", async (page) => {
    await watchUntil(page, ".is-result .live-status.is-held");
    assert.equal(await address(page, /sandbox/), "#1/redis-lock-sandbox");
    assert.equal(await page.locator(".live-tools, .live-captions").count(), 0);

    for (const [name, grade] of [["Break it", "is-violated"], ["Fix it", "is-held"]]) {
      await tap(page.locator("#proceed", { hasText: name }));
      await tap(page.locator("#proceed", { hasText: "Pause Client 1" }));
      await watchUntil(page, `.is-result .live-status.${grade}`);
    }

    await tap(page.locator("#proceed", { hasText: "Next: " }));
    await address(page, /^#1\/(?!redis-lock)[\w-]+-sandbox$/);
    await page.locator("#try-0[aria-current]").waitFor();
  }, phone));

test("the front page's second try leads to a violation, which Explain shows in Steps, and Back returns", () =>
  visiting("", async (page) => {
    await page.locator("#proceed", { hasText: "Break it" }).click();
    await page.locator("#proceed", { hasText: "Pause Client 1" }).click();
    await page.locator(node("c1", "Paused")).waitFor();
    await watchUntil(page, ".front .live-status.is-violated");

    await page.locator("#explain").click();
    await page.locator("#show-steps[aria-pressed=true]").waitFor();
    await page.locator(".sequence-diagram svg").first().waitFor();
    await address(page, /^#1\/redis-lock-sandbox\?.*pause=c1@.*picture=steps/);
    await page.goBack();
    await page.locator(".front .live-view").waitFor();
  }));

test("Undo takes a crash back", () =>
  visiting("1/raft-sandbox?view=controls", async (page) => {
    await tool(page, "Crash the leader").click();
    await page.locator(node("s1", "Crashed")).waitFor();
    await address(page, /crash=s1@/);

    await page.locator("#live-undo").click();
    await page.locator(node("s1", "Leader")).waitFor();
    await page.locator("#live-undo[aria-disabled]").waitFor();
    await address(page, /^#1\/raft-sandbox(?!.*crash=)/);
  }));

test("the ring announces what a click has moved and whose a typed key is, and nothing on arrival", () =>
  visiting("1/load-balancer-ring-sandbox?embed=1&figure.controls=join,key", async (page) => {
    const region = page.locator("#flow [aria-live=polite]");
    await page.locator(node("p1")).waitFor();
    assert.equal(await region.textContent(), "");

    await tool(page, "Add a server").press("Enter");
    await watchUntil(page, '#flow [role=img][aria-label*="3 of 12 keys"]');
    assert.match(await region.textContent(), /^3 of 12 keys moved when Server 4 joined\. 25% of all possible keys move\./);

    await page.getByRole("textbox", { name: "Key" }).fill("bob");
    await region.filter({ hasText: /^Server \d has “bob”\. Its hash/ }).waitFor({ state: "attached" });
  }));
