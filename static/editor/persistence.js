// Asks the browser not to clear this site's storage on its own. It may refuse, so the pages also offer a backup.

let hasAsked = false;

/** Call it once the user has something to lose, because a browser may show a prompt. */
export function requestPersistence() {
  if (hasAsked || self !== top) return;
  hasAsked = true;
  // Plain HTTP has no `navigator.storage`.
  navigator.storage?.persist?.().catch(() => {});
}
