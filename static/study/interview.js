// The interview path's three views. The fragment names one: a chapter's ID or `path`, `cards` or `cards/<deck>`, or `mistakes`.

import { scrollToTopOf } from "../chapter/page.js";
import { element } from "../editor/reference.js";
import { find, findAll, say } from "./page.js";
import { guessIn, recall, remember } from "./progress.js";

const cards = findAll("[data-card]");
const decks = find("#deck", HTMLSelectElement);
/** The cards of this round, and the place of the one that is shown. @type {HTMLElement[]} */
let round = [];
let place = 0;

/** @param {HTMLElement} card */
const isKnown = (card) => recall("cards", card.dataset.card ?? "").known;
const missedCards = () => cards.filter((card) => isKnown(card) === false);
/** @param {string} chapter */
const cardsOf = (chapter) => cards.filter((card) => card.dataset.chapter === chapter);

/** @param {HTMLElement} card */
function asMistake(card) {
  const [chapter, question, back] = card.children;
  const title = `${chapter.textContent}${say(": ", "：")}${question.textContent}`;
  return element("details", "", element("summary", "", title), element("div", "", ...back.cloneNode(true).childNodes));
}

function showProgress() {
  for (const label of findAll("[data-known]")) {
    const own = cardsOf(label.dataset.known ?? "");
    const known = own.filter(isKnown).length;
    const isBegun = own.some((card) => isKnown(card) !== undefined);
    label.textContent = isBegun ? say(`${known} of ${own.length} known`, `已掌握 ${known} / ${own.length}`) : "";
    label.classList.toggle("held", known === own.length);
  }
  const [missed, guesses] = [missedCards(), findAll("[data-guess]")];
  for (const guess of guesses) guess.hidden = [-1, Number(guess.dataset.right)].includes(guessIn(guess.dataset.guess ?? ""));
  const count = missed.length + guesses.filter((guess) => !guess.hidden).length;
  find("#missed-cards").replaceChildren(...missed.map(asMistake));
  find("#mistake-count").textContent = count > 0 ? `${count}` : "";
  find("#no-mistakes").hidden = count > 0;
  find("#practise").hidden = missed.length === 0;
}

/** @param {"question" | "answer"} side */
function showCard(side) {
  const card = round.at(place);
  for (const other of cards) other.hidden = other !== card;
  find("#cards").dataset.side = card ? side : "summary";
  find("#position").textContent = card ? `${place + 1} / ${round.length}` : "";
  const [summary, known] = [find("#summary"), round.filter(isKnown).length];
  summary.hidden = Boolean(card);
  summary.textContent =
    round.length > 0 ? say(`You knew ${known} of ${round.length}.`, `${round.length} 道追问，答对了 ${known} 道。`) : say("No flashcard is marked as wrong.", "没有答错的闪卡。");
  find("#review").hidden = known === round.length;
  const focused = card?.querySelector(side === "question" ? "h2" : ".back") ?? summary;
  if (focused instanceof HTMLElement && document.activeElement !== decks) focused.focus({ preventScroll: true });
}

/** @param {string} deck A chapter's ID, `mistakes`, or nothing for all cards. */
function deal(deck) {
  decks.value = deck;
  if (decks.selectedIndex < 0) decks.value = "";
  // In the whole deck, a reader who comes back goes on with the cards that they have not seen.
  const rank = (/** @type {HTMLElement} */ card) => [undefined, false, true].indexOf(isKnown(card));
  round = decks.value === "mistakes" ? missedCards() : decks.value ? cardsOf(deck) : cards.toSorted((one, other) => rank(one) - rank(other));
  place = 0;
  const next = findAll("#path > section").find((section) => section.previousElementSibling?.id === deck);
  Object.assign(find("#onward"), { href: `#${next?.id ?? "path"}`, textContent: next ? say("Next question", "下一题") : say("All questions", "全部题目") });
  showCard("question");
}

/** @param {boolean} known */
function answer(known) {
  remember("cards", round[place].dataset.card ?? "", { known });
  place += 1;
  showProgress();
  showCard("question");
  if (find(".tabs").getBoundingClientRect().top < 0) scrollToTopOf(find(".tabs"));
}

function route() {
  const [name, deck = ""] = location.hash.slice(1).split("/");
  const view = name === "cards" || name === "mistakes" ? name : "path";
  for (const tab of findAll(".tabs a")) {
    const target = tab.getAttribute("href") ?? "";
    tab.ariaCurrent = target === `#${view}` ? "page" : null;
    find(target).hidden = !tab.ariaCurrent;
  }
  showProgress();
  if (view === "cards") deal(deck);
  if (name) scrollToTopOf(findAll("#path > section").find(({ id }) => id === name) ?? find(".tabs"));
}

find("#reveal").onclick = () => showCard("answer");
find("#missed").onclick = () => answer(false);
find("#knew").onclick = () => answer(true);
decks.onchange = () => (location.hash = `cards/${decks.value}`);
addEventListener("hashchange", route);
// The page may come back from the browser's history after a guess in a chapter.
addEventListener("pageshow", showProgress);
route();
