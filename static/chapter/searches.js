// The stages that this browser computes: the table, the searches, the task.

import { address, all, language, onceSeen, press, scrollToTopOf } from "./page.js";
import { showCoverage, showVerdicts } from "./coverage.js";
import { ask, orderOf, tell } from "./worker.js";

const signOf = ({ failed, broken, inconclusive }) => (broken ? "broken" : failed || inconclusive ? "" : "unrefuted");
const instantOf = (link) => new URLSearchParams(link.split("?")[1]).get("t");

/** Shows the run that a search has found, where it breaks; without a link, none. */
function showFinding(stage, link) {
  const finding = stage.querySelector(".finding");
  finding.querySelector("fault-line")?.remove();
  finding.hidden = !link;
  if (!link) return;
  const run = document.createElement("fault-line");
  run.setAttribute("src", `${address(link)}&readonly=1&picture=steps`);
  run.setAttribute("theme", "host");
  finding.querySelector("a").href = address(link);
  finding.prepend(run);
  run.seek(instantOf(link));
}

/** Fills the cells one by one when the table comes into view. A cell whose search failed asks again when it is pressed. */
export function table(stage) {
  const cells = all(stage, "[data-order]");
  const words = stage.querySelector("table").dataset;
  const chosen = stage.querySelector(".chosen");
  function choose(cell, outcome) {
    press(cells, cell);
    tell(chosen, outcome, signOf(outcome));
    showFinding(stage, outcome.link);
    if (chosen.getBoundingClientRect().top > innerHeight / 2) scrollToTopOf(chosen);
  }
  async function fill(cell) {
    const outcome = await ask(orderOf(cell));
    const sign = signOf(outcome);
    Object.assign(cell, { className: `quiet ${sign}`, textContent: words[sign] ?? "?", disabled: false });
    cell.onclick = async () => choose(cell, outcome.failed ? await fill(cell) : outcome);
    if (outcome.failed) tell(chosen, outcome);
    return outcome;
  }
  onceSeen(stage, () => cells.forEach(fill));
}

/** Each search draws runs as it tries them. */
export function search(stage) {
  const tried = stage.querySelector(".tried");
  for (const searching of all(stage, ".searching")) {
    const button = searching.querySelector("button");
    const bar = searching.querySelector("progress");
    button.onclick = async () => {
      button.disabled = true;
      tried.replaceChildren();
      showFinding(stage, null);
      tell(searching);
      bar.hidden = false;
      const outcome = await ask(orderOf(searching), (report) => {
        if (report.progress) {
          bar.value = report.progress.percent;
          return tell(searching, { headline: report.progress.sentence });
        }
        const { link, faults, picture, progress } = report.tried;
        const run = { href: address(link), title: faults[language], innerHTML: picture };
        tried.append(Object.assign(document.createElement("a"), run));
        tell(searching, { headline: progress });
      });
      bar.hidden = true;
      tell(searching, outcome, signOf(outcome));
      showVerdicts(searching, outcome);
      showCoverage(searching, outcome.coverage);
      showFinding(stage, outcome.link);
      searching.classList.toggle("done", !outcome.failed);
      button.disabled = !outcome.failed;
    };
  }
}

/** Whatever run comes on the screen is judged: one that was offered, pointed at, or found. */
export function task(stage) {
  const run = stage.querySelector("fault-line");
  const judging = stage.querySelector(".judging");
  const send = judging.querySelector("a");
  const sendWords = send.textContent;
  const attempts = all(stage, "[data-link]");
  let judged;
  let isSolvedBySearch = false;
  async function judge(link) {
    judged = link;
    const outcome = await ask({ check: { ...orderOf(judging).check, link } });
    if (judged !== link) return;
    tell(judging, outcome, outcome.broken ? "held" : "");
    if (outcome.failed) return;
    Object.assign(send, { hidden: !outcome.broken, href: address(outcome.link), textContent: sendWords });
    run.seek(instantOf(outcome.link));
    if (isSolvedBySearch) return;
    // On a phone the verdict stands below the run and the buttons.
    const { bottom } = judging.getBoundingClientRect();
    if (bottom > innerHeight && stage.getBoundingClientRect().top < innerHeight) scrollBy({ top: bottom - innerHeight });
  }
  function begin(attempt) {
    isSolvedBySearch = false;
    press(attempts, attempt);
    send.hidden = true;
    tell(judging);
  }
  function open(link) {
    run.load(link);
    // A frame that has this run already reports no edit.
    judge(link);
  }
  run.addEventListener("edit", ({ detail }) => {
    if (document.activeElement === run) begin(undefined);
    judge(detail.link);
  });
  for (const attempt of attempts) {
    attempt.onclick = () => {
      begin(attempt);
      open(attempt.dataset.link);
    };
  }
  stage.querySelector("[data-give-up]").onclick = async ({ currentTarget }) => {
    begin(undefined);
    const outcome = await ask(orderOf(currentTarget));
    if (!outcome.link) return tell(judging, outcome);
    // The run shows the solution, and on a phone it is far above this button.
    isSolvedBySearch = true;
    if (run.getBoundingClientRect().top < 0) scrollToTopOf(run);
    open(outcome.link);
  };
  // Where the browser can neither share nor copy, the link opens.
  send.onclick = async (event) => {
    event.preventDefault();
    try {
      if (navigator.share) return await navigator.share({ url: send.href });
      await navigator.clipboard.writeText(send.href);
      send.textContent = send.dataset.copied;
    } catch (error) {
      if (error.name !== "AbortError") window.open(send.href);
    }
  };
}
