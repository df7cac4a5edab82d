// An author's visit to the page, and a reader's visit to the author's post.

import { open } from "./browser.mjs";
import { laboratory } from "./laboratory.mjs";
import { post } from "./post.mjs";
import { browser, site } from "./stage.mjs";

const granted = { permissions: ["clipboard-read", "clipboard-write"], picture: "steps" };
export const laptop = { viewport: { width: 1366, height: 768 } };
export const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
export const chargedTwice = "1/idempotent-request-answer-lost?mistake=key-per-attempt";

export async function visiting(link, options, use) {
  const visit = await laboratory(browser, site, link, { ...granted, ...options });
  try {
    await use(visit.page);
    visit.assertQuiet();
  } finally {
    await visit.close();
  }
}

/** Opens a post with this HTML, and gives `use` the embed. */
export async function inPost(html, options, use) {
  const blog = await post(site, html, { element: html.includes("<fault-line") });
  const visit = await open(browser, blog.url, { origins: [site.origin], reducedMotion: "reduce", serviceWorkers: "allow", ...options });
  try {
    await use(visit.page.frameLocator("iframe"), visit.page);
    visit.assertQuiet();
  } finally {
    await visit.close();
    await blog.close();
  }
}
