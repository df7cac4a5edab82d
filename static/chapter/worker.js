// Has the laboratory's worker carry out the orders that stand in the document (src/chapters/live.rs), one after the other.

import { followDeployment, isOutdated, workerUrl } from "./deployment.js";
import { language } from "./page.js";

const WORKING = { en: "Working on it…", zh: "正在计算…" };
const FAILED = {
  en: "This could not be computed. Please check the connection and try again.",
  zh: "没能完成计算。请检查网络后重试。",
};
const OUTDATED = {
  en: "Faultline has been updated since this page was opened. Reloading may help.",
  zh: "打开本页之后，Faultline 已经更新，可以刷新页面再试。",
};

const failure = (headline) => ({ failed: true, headline, detail: isOutdated() ? OUTDATED : undefined });

const CHAPTER_HEADER = Uint8Array.of(0);

let started;
let last = Promise.resolve();
let abort;

/** The worker, once it has said that it is ready. */
function start() {
  return new Promise((resolve, reject) => {
    const worker = new Worker(workerUrl(), { type: "module" });
    worker.onmessage = () => resolve(worker);
    worker.onerror = reject;
  });
}

async function carryOut(order, onReport, header, isRetry = false) {
  let worker;
  try {
    worker = await (started ??= start());
    return await new Promise((resolve, reject) => {
      abort = worker.onerror = reject;
      worker.onmessage = ({ data }) => {
        const { outcome, refused, ...interim } = JSON.parse(new TextDecoder().decode(data[1]));
        if (outcome || refused) resolve(outcome ?? failure(refused));
        else onReport?.(interim);
      };
      worker.postMessage([header, new TextEncoder().encode(JSON.stringify(order))]);
    });
  } catch (error) {
    worker?.terminate();
    started = undefined;
    // A cancelled order has no error.
    if (error && !isRetry && (await followDeployment())) return carryOut(order, onReport, header, true);
    return failure(FAILED);
  }
}

export const orderOf = (element) => JSON.parse(element.dataset.order);

/** Gives an order's outcome; where there is none, `failed` and a headline that says why. */
export const ask = (order, onReport, header = CHAPTER_HEADER) => (last = last.then(() => carryOut(order, onReport, header)));

/** Makes the order in progress fail. */
export const cancel = () => abort?.();

/** Writes an outcome into an element, behind a sign: "held", "unrefuted" or "broken". Without one, that it is being computed. */
export function tell(within, { headline = WORKING, detail } = {}, sign = "") {
  Object.assign(within.querySelector(".headline"), { className: `headline ${sign}`, textContent: headline[language] });
  within.querySelector(".detail").textContent = detail?.[language];
}
