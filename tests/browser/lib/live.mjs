// Playing in Live. The clock runs only while a test watches, so a slow machine cannot make a click miss its moment.

import { isFirefox } from "./firefox.mjs";
import { laboratory } from "./laboratory.mjs";
import { FAST_FRAME_MS, paceFrames } from "./wait.mjs";

// Over BiDi, Playwright's taps do nothing, so in Firefox the phone has a mouse.
export const phone = { viewport: { width: 390, height: 844 }, hasTouch: !isFirefox, isMobile: true };

/** @param {import("playwright-core").Locator} locator */
export const tap = (locator) => (phone.hasTouch ? locator.tap() : locator.click());

/** Runs `use` on a link as a new visitor, with the clock held. The page must log no error. */
export async function inLive(browser, site, link, use, options = {}) {
  const visit = await laboratory(browser, site, link, { reducedMotion: "no-preference", picture: null, ...options });
  try {
    await paceFrames(visit.page, 0);
    await visit.page.locator(".live-view [data-node]").first().waitFor();
    const result = await use(visit.page);
    visit.assertQuiet();
    return result;
  } finally {
    await visit.close();
  }
}

/** The selector of every node with this status, or with a field that reads so. */
export const nodesWith = (status) => `#flow [data-node]:is([aria-label*=", ${status}"], [aria-description*=", ${status}"])`;

/** The selector of one node, optionally only while it has a status. */
export const node = (id, status = "") => `${nodesWith(status)}[data-node="${id}"]`;

export const tool = (target, name) => target.locator(".live-tools").getByRole("button", { name });

export const menuItem = (target, name) => target.locator(".live-menu").getByRole("button", { name }).first();

export const choose = (target, name) => menuItem(target, name).click();

/** The virtual time beside the scrubber. */
export const clock = (target) => target.locator(".live-transport time").textContent();

/** The number of the event at the playhead. */
export const currentEvent = async (target) => Number(await target.locator("#flow").getAttribute("data-event"));

/** Waits until playback has passed so many more events. */
export async function playEvents(target, count) {
  const last = (await currentEvent(target)) + count;
  await target.waitForFunction((last) => Number(document.querySelector("#flow").dataset.event) >= last, last);
}

/** Fast-forwards until a CSS selector matches, and holds the clock in that frame. */
export async function watchUntil(target, selector) {
  await paceFrames(target, 0);
  await target.waitForFunction(([selector, frameMs]) => {
    const isThere = document.querySelector(selector) !== null;
    window.pacedFrameMs = isThere ? 0 : frameMs;
    return isThere;
  }, [selector, FAST_FRAME_MS]);
}

/** Fast-forwards to the next instruction of a try, or to its result. */
export const watchUntilStop = (target) => watchUntil(target, ".live-guide.is-waiting");

export async function centreOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Clicks or taps by position, as Live finds its target. `locator.click` would refuse a node with a message over it. */
export async function pointAt(locator, { hasTouch = false } = {}) {
  const { x, y } = await centreOf(locator);
  const page = locator.page();
  await (hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
}

/**
 * The links of the sandboxes, without `#`.
 * @param {import("playwright-core").Page} front the front page
 */
export async function sandboxLinks(front) {
  await front.locator(".to-sandbox").first().waitFor({ state: "attached" });
  const links = await front.locator(".to-sandbox").evaluateAll((all) => all.map((link) => link.getAttribute("href").slice(1)));
  return [...new Set([...links, "1/load-balancer-ring-sandbox"])];
}
