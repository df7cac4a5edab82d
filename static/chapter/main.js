// Leads a reader through a chapter (src/command/chapters writes it). Without scripts every step stands there with its picture.

import { noteOpened, noteRead, recall, remember, store } from "./memory.js";
import { all, isFramed, onceSeen, scrollToTopOf } from "./page.js";
import { search, table, task } from "./searches.js";
import { cure, guess, story } from "./stories.js";

const stages = () => all(document, "main > section");
const stageOf = (id) => stages().find((stage) => stage.id === id);

function showAlone(stage) {
  all(document, "main > :not(.whole-chapter)").forEach((part) => part !== stage && part.remove());
  document.documentElement.classList.add("one-stage");
}

/** Keeps the stage that is in the middle of the window; a chapter counts as read once its answer was in view. */
function keepPlace() {
  const left = location.hash === "#continue" && stageOf(recall("stage"));
  if (left) scrollToTopOf(left);
  const keep = ({ isIntersecting, target }) => isIntersecting && remember("stage", target.id);
  const middle = new IntersectionObserver((entries) => entries.forEach(keep), { rootMargin: "-40% 0px -60%" });
  stages().forEach((stage) => middle.observe(stage));
  addEventListener("pageshow", noteOpened);
  onceSeen(stageOf("answer"), noteRead);
}

function offerFrame() {
  const [choice, text] = all(document, "#embed .field");
  choice.append(...stages().map((stage) => new Option(stage.querySelector("h2").textContent, stage.id)));
  choice.onchange = () => {
    const src = new URL(choice.value ? `./?stage=${choice.value}` : "./", location);
    const frame = { title: document.title, width: "100%", height: 720, frameBorder: 0, loading: "lazy", src };
    text.value = Object.assign(document.createElement("iframe"), frame).outerHTML;
  };
  choice.onchange();
  text.onfocus = () => text.select();
}

/** For a reader who comes from a stop of the interview path, the footer leads to the next stop. */
function followPath() {
  const stop = new URLSearchParams(location.search).get("stop");
  const onward = all(document, "[data-stop]").find(({ dataset }) => dataset.stop === stop);
  if (!onward) return;
  all(document, "[data-in-topic-order]").forEach((other) => other.remove());
  onward.hidden = false;
  document.querySelector(".bar [hreflang]").search = location.search;
}

/** Opens the system's share sheet, or else copies the link; plain HTTP has neither. */
async function share({ currentTarget: button }) {
  const url = new URL("./", location).href;
  // The reader may close the sheet without choosing.
  if (navigator.share) return navigator.share({ title: document.title, url }).catch(() => {});
  try {
    await navigator.clipboard.writeText(url);
    button.textContent = button.dataset.copied;
  } catch {
    prompt(document.title, url);
  }
}

const alone = stageOf(new URLSearchParams(location.search).get("stage"));
if (alone) showAlone(alone);
for (const stage of stages()) ({ calm: story, guess, cure, table, search, task })[stage.id]?.(stage);
for (const run of all(document, "fault-line")) onceSeen(run, () => run.step(Number(run.dataset.step)));
if (!alone) {
  keepPlace();
  // A search result leads to one follow-up question.
  document.getElementById(location.hash.slice(1))?.closest("details")?.setAttribute("open", "");
  offerFrame();
  followPath();
}
document.getElementById("share").onclick = share;
document.querySelector(".bar [hreflang]").onclick = ({ currentTarget }) => void store("language", currentTarget.hreflang);
if (isFramed) document.addEventListener("click", ({ target }) => target.closest("a")?.setAttribute("target", "_blank"));
