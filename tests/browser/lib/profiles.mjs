// Browser profiles that successive visits reuse. A cold start of the renderer, its fonts and its HTTP cache costs as much
// as most tests do.

/** @typedef {import("playwright-core").BrowserContext} Context */
/** @typedef {{ context: Context, page: import("playwright-core").Page, release: () => Promise<void> }} Lease */

/** The unused profiles by their options. Each has one page, which keeps its renderer alive. @type {Map<string, Context[]>} */
const unused = new Map();

/**
 * A new page in a profile of its own.
 * @param {(options: object) => Promise<Context>} create
 * @param {import("playwright-core").BrowserContextOptions} options
 * @returns {Promise<Lease>}
 */
export async function freshProfile(create, options) {
  const context = await create(options);
  return { context, page: await context.newPage(), release: () => context.close() };
}

/**
 * A new page in a profile that has nothing of earlier visits to this site but its HTTP cache.
 * @param {(options: object) => Promise<Context>} create
 * @param {import("playwright-core").BrowserContextOptions} options
 * @param {string} siteUrl
 * @returns {Promise<Lease>}
 */
export async function reusedProfile(create, { viewport, colorScheme, reducedMotion, ...options }, siteUrl) {
  const key = JSON.stringify([siteUrl, Object.entries(options).sort()]);
  const profiles = unused.get(key) ?? [];
  unused.set(key, profiles);
  const context = profiles.pop() ?? (await create({ viewport, ...options }));
  if (context.pages().length === 0) await (await context.newPage()).goto(`${siteUrl}fault-line.js`);
  const [keeper] = context.pages();
  const page = await context.newPage();
  if (viewport) await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme, reducedMotion });

  async function release() {
    await Promise.all(context.pages().slice(1).map((page) => page.close()));
    await context.unrouteAll();
    await keeper.evaluate(() => localStorage.clear());
    profiles.push(context);
  }
  return { context, page, release };
}
