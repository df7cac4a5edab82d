// The interview path's three views. The fragment names one: `path` or `path/<stop>`, `cards` or `cards/<deck>`, or `mistakes`.
// A stop's ID alone leads to its page, and `continue` to the next unread one.

import { isNoted, readWords, rememberGuess } from "../chapter/memory.js";
import { scrollToTopOf } from "../chapter/page.js";
import { element } from "../editor/reference.js";
import { backupForm } from "./backup-form.js";
import { say } from "./controls.js";
import { find, findAll } from "./page.js";
import { guessIn, guessRecord, recall, remember } from "./progress.js";
import "./save-offline.js";

/** A second tap so soon after the first is part of a double tap. */
const DOUBLE_TAP_MS = 400;

const stops = findAll(".stop").filter((stop) => stop instanceof HTMLAnchorElement);
const cards = findAll("[data-card]");
/** The chapters' guesses are dealt only as mistakes. */
const cardsAndGuesses = [...cards, ...findAll("[data-guess]")];
const decks = find("#deck", HTMLSelectElement);
/** The cards of this round, and the place of the one that is shown. @type {HTMLElement[]} */
let round = [];
let place = 0;
/** The deck that the round was dealt from. @type {string | undefined} */
let dealt;
/** For each grade of this round, what takes it back. @type {(() => void)[]} */
let undoings = [];

/** @param {HTMLElement} card */
const idOf = ({ dataset }) => dataset.card ?? dataset.guess ?? "";

/** @param {HTMLElement} card */
function isKnown(card) {
  if (!card.dataset.guess) return recall("cards", idOf(card)).known;
  const option = guessIn(idOf(card));
  return option < 0 ? undefined : option === Number(card.dataset.right);
}

const missedCards = () => cardsAndGuesses.filter((card) => isKnown(card) === false);
/** A stop's own question, and then its chapter's. @param {HTMLElement} stop */
const cardsOf = ({ id, dataset }) => [...cards.filter((card) => idOf(card) === `stop.${id}`), ...cards.filter((card) => card.dataset.chapter === dataset.chapter)];

/** @param {HTMLElement} card */
function asMistake(card) {
  const [chapter, question] = card.children;
  const back = card.children[card.children.length - 1];
  const title = `${chapter.textContent}${say(": ", "：")}${question.textContent}`;
  return element("details", "", element("summary", "", title), element("div", "", ...back.cloneNode(true).childNodes));
}

/** @param {HTMLElement} stop */
const isRead = ({ id }) => isNoted(`stop/${id}`) || isNoted(`read/${id}`);

/** The first unread stop after the latest that was read in order, or else the first of all. A detour from a search does not count. */
function nextUnread() {
  const opened = readWords().map((word) => stops.findIndex(({ id }) => `stop/${id}` === word));
  const later = stops.slice(opened.findLast((index) => index > 0 && isRead(stops[index - 1])) ?? 0);
  return [...later, ...stops].find((stop) => !isRead(stop));
}

function showNextStop() {
  const link = find("#next-stop", HTMLAnchorElement);
  const next = nextUnread();
  link.hidden = !next;
  if (!next) return;
  const name = `${stops.indexOf(next) + 1} ${next.querySelector("b")?.textContent}`;
  link.href = next.href;
  link.textContent = stops.some(isRead) ? say(`Continue: ${name}`, `继续：${name}`) : say("Start with the first question", "从第一题开始");
}

function showProgress() {
  showNextStop();
  for (const stop of stops) stop.classList.toggle("read", isRead(stop));
  const read = stops.filter(isRead).length;
  find("progress", HTMLProgressElement).value = read;
  find("#read-count").textContent = say(`${read} of ${stops.length} read`, `已读 ${read} / ${stops.length}`);

  for (const stop of stops) {
    const label = find(`[data-known="${stop.id}"]`);
    const own = cardsOf(stop);
    const known = own.filter(isKnown).length;
    const isBegun = own.some((card) => isKnown(card) !== undefined);
    label.textContent = isBegun ? say(`${known} of ${own.length} known`, `已掌握 ${known} / ${own.length}`) : "";
    label.classList.toggle("held", known === own.length);
  }
  const missed = missedCards();
  const count = missed.length;
  find("#missed-cards").replaceChildren(...missed.map(asMistake));
  find("#mistake-count").textContent = count > 0 ? `${count}` : "";
  find("#no-mistakes").hidden = count > 0;
  find("#practise").hidden = count === 0;
}

/** @param {"question" | "answer"} side */
function showCard(side) {
  const card = round.at(place);
  // The history entry keeps the round, for a reader who reloads or comes back from a run.
  history.replaceState(card ? { round: round.map(idOf), place, side } : null, "");
  for (const other of cardsAndGuesses) other.hidden = other !== card;
  find("#cards").dataset.side = card ? side : "summary";
  find("#position").textContent = card ? `${place + 1} / ${round.length}` : "";
  const [summary, known] = [find("#summary"), round.filter(isKnown).length];
  summary.hidden = Boolean(card);
  summary.textContent =
    round.length > 0 ? say(`You knew ${known} of ${round.length}.`, `${round.length} 道题，答对了 ${known} 道。`) : say("You have no mistakes to practise.", "没有需要重练的错题。");
  find("#review").hidden = known === round.length;
  find("#undo").hidden = undoings.length === 0;
  const focused = card?.querySelector(side === "question" ? "h2" : ".back") ?? summary;
  if (focused instanceof HTMLElement && document.activeElement !== decks) focused.focus({ preventScroll: true });
}

/** Continues this history entry's round, unless it has none or its cards have changed. Returns whether it did. */
function resume() {
  /** @type {{ round?: string[], place: number, side: "question" | "answer" } | null} */
  const left = history.state;
  const found = left?.round?.flatMap((id) => cardsAndGuesses.filter((card) => idOf(card) === id)) ?? [];
  if (!left || found.length !== left.round?.length) return false;

  round = found;
  place = left.place;
  showCard(left.side);
  return true;
}

/** @param {string} deck The ID of a stop or of its chapter, `mistakes`, or nothing for all cards. */
function deal(deck) {
  const from = stops.find(({ id }) => id === deck) ?? stops.find(({ dataset }) => dataset.chapter === deck);
  decks.value = from?.id ?? deck;
  if (decks.selectedIndex < 0) decks.value = "";
  find("#to-cards").setAttribute("href", decks.value ? `#cards/${decks.value}` : "#cards");
  // A look at another tab does not end a round. The mistakes may have changed meanwhile.
  if (dealt === decks.value && dealt !== "mistakes" && place < round.length) return showCard(find("#cards").dataset.side === "answer" ? "answer" : "question");

  dealt = decks.value;
  undoings = [];
  // In the whole deck, a reader who comes back goes on with the cards that they have not seen.
  const rank = (/** @type {HTMLElement} */ card) => [undefined, false, true].indexOf(isKnown(card));
  round = decks.value === "mistakes" ? missedCards() : from ? cardsOf(from) : cards.toSorted((one, other) => rank(one) - rank(other));
  place = 0;
  const next = from && stops[stops.indexOf(from) + 1];
  Object.assign(find("#onward"), { href: next?.href ?? "#path", textContent: next ? say("Next question", "下一题") : say("All questions", "全部题目") });
  if (!resume()) showCard("question");
}

/** @param {boolean} known */
function answer(known) {
  const card = round[place];
  const id = idOf(card);
  if (card.dataset.guess) {
    const before = guessRecord(id);
    undoings.push(() => rememberGuess(before.option, id, before.at ?? 0));
    if (known) rememberGuess(Number(card.dataset.right), id);
  } else {
    const before = recall("cards", id);
    undoings.push(() => remember("cards", id, before));
    remember("cards", id, { known, at: Date.now() });
  }
  place += 1;
  showProgress();
  showCard("question");
  if (find(".tabs").getBoundingClientRect().top < 0) scrollToTopOf(find(".tabs"));
}

function undo() {
  undoings.pop()?.();
  place -= 1;
  showProgress();
  showCard("answer");
}

/**
 * Other buttons take the place of one that is pressed, so for a moment the cards take no tap.
 * @param {string} selector
 * @param {() => void} act
 */
function onPress(selector, act) {
  find(selector).onclick = () => {
    find("#cards").animate({ pointerEvents: ["none", "none"] }, DOUBLE_TAP_MS);
    act();
  };
}

function route() {
  const [name, deck = ""] = location.hash.slice(1).split("/");
  const named = name === "continue" ? nextUnread() : stops.find(({ id }) => id === name);
  if (named) return location.replace(named.href);

  const view = name === "cards" || name === "mistakes" ? name : "path";
  for (const tab of findAll(".tabs a")) {
    const [target] = (tab.getAttribute("href") ?? "").split("/");
    tab.ariaCurrent = target === `#${view}` ? "page" : null;
    find(target).hidden = !tab.ariaCurrent;
  }
  showProgress();
  if (view === "cards") deal(deck);

  // The list keeps the position that the browser restores, unless the address names a stop in it.
  if (view !== "path") scrollToTopOf(find(".tabs"));
  const sought = stops.find(({ id }) => view === "path" && id === deck);
  if (!sought) return;
  scrollToTopOf(sought);
  // A page that is still loading would scroll to any fragment.
  history.replaceState(null, "", location.pathname);
}

find("#backup").append(backupForm(showProgress));
onPress("#reveal", () => showCard("answer"));
onPress("#missed", () => answer(false));
onPress("#knew", () => answer(true));
onPress("#undo", undo);
decks.onchange = () => (location.hash = `cards/${decks.value}`);
addEventListener("hashchange", route);
// The page may come back from the browser's history after a guess in a chapter.
addEventListener("pageshow", showProgress);
route();
