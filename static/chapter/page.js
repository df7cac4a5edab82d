// What all parts of a chapter use.

export const isFramed = self !== top;
/** The key of this page's words in a text of the laboratory: `{ en, zh }`. */
export const language = document.documentElement.lang.slice(0, 2);
/** The built folder. */
export const site = new URL("..", import.meta.url);

export const all = (within, selector) => [...within.querySelectorAll(selector)];

/** The address that opens a link in the laboratory. */
export const address = (link) => `${site}#${link}${link.includes("?") ? "&" : "?"}lang=${language}`;

/** Marks one of these buttons as pressed, or none. */
export const press = (buttons, pressed) => buttons.forEach((button) => (button.ariaPressed = button === pressed));

/** Scrolls this window alone: `scrollIntoView` would move the post around a frame too. */
export const scrollToTopOf = (element) => scrollBy({ top: element.getBoundingClientRect().top });

/** Scrolls the least that brings an element into view. If it is taller than the window, its end stays in view. */
export function reveal(element) {
  const { top, bottom } = element.getBoundingClientRect();
  scrollBy({ top: Math.max(Math.min(top, 0), bottom - innerHeight) });
}

/** Does something once, when an element first comes into view. */
export function onceSeen(element, act) {
  const observer = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    observer.disconnect();
    act();
  });
  observer.observe(element);
}

/**
 * Uses the storage, unless it is blocked or this page is in a frame.
 * @template T
 * @param {(storage: Storage) => T} use
 */
export function withStorage(use) {
  try {
    return isFramed ? undefined : use(localStorage);
  } catch {
    return undefined;
  }
}
