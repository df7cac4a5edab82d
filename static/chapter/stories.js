// The stages that tell a run: how it goes, the guess, the cure.

import { recall, remember, rememberGuess } from "./memory.js";
import { all, press, reveal, scrollToTopOf } from "./page.js";

/** Leads through the sentences of a stage, and then to the next stage. Gives what goes to a sentence by its place. */
export function story(stage, isRemembered = true) {
  const run = stage.querySelector("fault-line");
  const [next, count, back] = ["next", "count", "back"].map((name) => stage.querySelector(`[data-${name}]`));
  const following = stage.parentNode.querySelector(`#${stage.id} + section`);
  const summary = stage.querySelector(".summary");
  let steps, here;
  function show(place) {
    steps = all(stage, ".steps:not([inert]) > li");
    here = place;
    const coming = steps[here + 1];
    steps.forEach((step, at) => (step.ariaCurrent = at === here ? "step" : null));
    stage.classList.toggle("ended", !coming);
    count.textContent = `${here + 1} / ${steps.length}`;
    if (coming || following) next.textContent = coming?.dataset.button ?? next.dataset.next;
    next.disabled = !coming && !following;
    back.disabled = here === 0;
    run.dataset.step = steps[here].dataset.step;
  }
  function go(place) {
    show(place);
    run.step(Number(run.dataset.step));
    stage.querySelector(".go [role=status]").textContent = steps[here].firstChild.textContent;
    reveal(stage.querySelector(".scene"));
    if (isRemembered) remember(stage.id, here);
  }
  next.onclick = () => {
    if (steps[here + 1]) return go(here + 1);
    following.tabIndex = -1;
    following.focus({ preventScroll: true });
    // On a phone the reader has not seen the summary yet.
    scrollToTopOf(summary?.getBoundingClientRect().bottom > innerHeight ? summary : following);
  };
  back.onclick = () => go(here - 1);
  for (const step of all(stage, ".steps > li")) step.onclick = () => go(steps.indexOf(step));
  show(0);
  const left = Number(recall(stage.id));
  if (steps[left]) show(left);
  return go;
}

/** The run waits at its first step until the reader has guessed. Whether that was right is told at its last. */
export function guess(stage) {
  const go = story(stage);
  const options = all(stage, ".options button");
  function show(option) {
    stage.classList.toggle("has-guess", Boolean(option));
    stage.querySelector("[data-guess]").textContent = option?.textContent;
    stage.querySelector(".because b").textContent = option?.dataset.verdict;
  }
  function choose(option) {
    show(option);
    rememberGuess(option?.dataset.option ?? -1);
    go(option ? 1 : 0);
    (option ? stage.querySelector("[data-next]") : options[0]).focus({ preventScroll: true });
  }
  options.forEach((option) => (option.onclick = () => choose(option)));
  stage.querySelector("[data-again]").onclick = () => choose(undefined);
  show(options.find((option) => option.dataset.option === recall("option")));
}

/** The same run with the cure and without. Each opens on its deciding step, also when the reader comes back. */
export function cure(stage) {
  const run = stage.querySelector("fault-line");
  const ways = all(stage, "[data-link]");
  const lists = all(stage, ".steps");
  const go = story(stage, false);
  ways.forEach((way, chosen) => {
    way.onclick = () => {
      press(ways, way);
      lists.forEach((list, at) => (list.inert = at !== chosen));
      run.load(way.dataset.link);
      go(Number(lists[chosen].dataset.opens));
    };
  });
}
