// Waiting for conditions. A test never waits for a time, which proves nothing on a busy machine (sleeps.test.mjs).

import assert from "node:assert/strict";

/** @typedef {import("playwright-core").Page | import("playwright-core").Frame} Target */

/** Only a failing test waits this long. */
export const TIMEOUT_MS = 120_000;

/** The length of a fast-forwarded frame. */
export const FAST_FRAME_MS = 100;

/**
 * Waits for this many animation frames.
 * @param {Target} target
 */
export const frames = (target, count = 2) =>
  target.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame += 1) await new Promise(requestAnimationFrame);
  }, count);

/**
 * Polls once per frame until `holds` is true. Unlike `waitForFunction`, it runs in Node and may be asynchronous.
 * @param {Target} target
 * @param {string} what
 * @param {() => unknown} holds
 */
export async function until(target, what, holds) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await holds())) {
    assert.ok(Date.now() < deadline, `never: ${what}`);
    await frames(target, 1);
  }
}

/** A page script that keeps the pending timers, fetches and compilations in `pendingWork`, for `idle`. */
export function trackWork() {
  // Longer timers are watchdogs and the lifetimes of notices.
  const DELAY_MS_MAX = 1_500;
  const pending = new Set();
  const { setTimeout: set, clearTimeout: clear } = window;
  /** @param {(...values: any[]) => Promise<unknown>} start */
  const tracked = (start) => (/** @type {unknown[]} */ ...values) => {
    const work = start(...values);
    pending.add(work);
    return work.finally(() => pending.delete(work));
  };
  Object.assign(WebAssembly, { compileStreaming: tracked(WebAssembly.compileStreaming) });
  Object.assign(window, {
    pendingWork: pending,
    fetch: tracked(fetch),
    setTimeout(/** @type {Function} */ callback, delay = 0, /** @type {unknown[]} */ ...values) {
      const id = set(() => {
        pending.delete(id);
        callback(...values);
      }, delay);
      if (delay <= DELAY_MS_MAX) pending.add(id);
      return id;
    },
    clearTimeout(/** @type {number} */ id) {
      pending.delete(id);
      clear(id);
    },
  });
}

/**
 * Waits until the page has done all that it does without further input: for several frames in a row, no work is pending
 * and the document is unchanged, except in Live while it plays. Call it before asserting that something did not happen.
 * @param {Target} target
 */
export async function idle(target) {
  const pending = await target.evaluate(async (timeout) => {
    const QUIET_FRAMES = 6;
    const [work, deadline] = [Reflect.get(window, "pendingWork"), performance.now() + timeout];
    let quiet = 0;
    const changes = new MutationObserver((records) => {
      const playing = document.querySelector(".live-view:has(#play:is([aria-label=Pause], [aria-label=暂停]))");
      // The removal of a node has a record of its own.
      if (records.some(({ target }) => target.isConnected && !playing?.contains(target))) quiet = 0;
    });
    changes.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
    while (quiet < QUIET_FRAMES && performance.now() < deadline) {
      await new Promise(requestAnimationFrame);
      quiet = work.size > 0 ? 0 : quiet + 1;
    }
    changes.disconnect();
    return quiet < QUIET_FRAMES;
  }, TIMEOUT_MS);
  assert.ok(!pending, "the page never became idle");
}

/**
 * From now on, animation frames are stamped this far apart, however long they take. A later call changes the pace.
 * @param {Target} target
 * @param {number} frameMs
 */
export const paceFrames = (target, frameMs) =>
  target.evaluate((frameMs) => {
    const isPaced = "pacedFrameMs" in window;
    window.pacedFrameMs = frameMs;
    if (isPaced) return;

    const request = requestAnimationFrame;
    let [real, virtual] = [0, performance.now()];
    window.requestAnimationFrame = (callback) =>
      request((timestamp) => {
        if (timestamp !== real) [real, virtual] = [timestamp, virtual + window.pacedFrameMs];
        callback(virtual);
      });
  }, frameMs);

/**
 * Plays at the longest step that the player takes in a frame (src/ui/player/mod.rs), six times the usual speed.
 * @param {Target} target
 */
export const fastForward = (target) => paceFrames(target, FAST_FRAME_MS);
