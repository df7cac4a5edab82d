// Where the reader was and what they have read. It stays in this browser; a frame, or blocked storage, keeps nothing.

import { withStorage } from "./page.js";

const { chapter } = document.documentElement.dataset;

const read = (key) => withStorage((storage) => storage.getItem(`faultline.${key}`)) ?? "";
export const store = (key, value) => withStorage((storage) => storage.setItem(`faultline.${key}`, value));

const placeIn = (id) => new URLSearchParams(read(`chapter.${id}`));

/** What was remembered of this chapter under a key, as text; null if nothing was. */
export const recall = (key, id = chapter) => placeIn(id).get(key);

export function remember(key, value, id = chapter) {
  const place = placeIn(id);
  place.set(key, value);
  store(`chapter.${id}`, place);
}

export function rememberGuess(option, id = chapter, at = Date.now()) {
  remember("option", option, id);
  remember("guessed", at, id);
}

/** Puts words at the end of the list that the front page reads (src/ui/page/visited.rs). */
function note(...words) {
  const others = read("opened").split(" ").filter((word) => word && !words.includes(word));
  store("opened", [...others, ...words].join(" "));
}

export const isNoted = (word) => read("opened").split(" ").includes(word);
/** The stops and the chapters that have been read. */
export const readWords = () => read("opened").split(" ").filter((word) => /^(stop|read)\//.test(word));

/** Returns whether the browser now has it. */
export function restoreRead(word) {
  if (/^(stop|read)\/[\w-]+$/.test(word) && !isNoted(word)) store("opened", `${word} ${read("opened")}`.trim());
  return isNoted(word);
}

export const noteStop = (id) => note(`stop/${id}`);
export const noteOpened = () => note(`learn/${chapter}`);
export const noteRead = () => note(`read/${chapter}`, `learn/${chapter}`);
