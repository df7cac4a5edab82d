// A deployment deletes the worker that an open page names. The page then uses the new one, so that it need not reload.

import { site } from "./page.js";

/** @param {Document} page */
const workerOf = (page) => page.querySelector("meta[name=faultline-worker]")?.getAttribute("content") ?? "";

let worker = workerOf(document);

export const workerUrl = () => new URL(worker, site);

/** Whether this page is older than its worker. */
export const isOutdated = () => worker !== workerOf(document);

/** Switches to the worker that the site has now. Returns whether that is another one. */
export async function followDeployment() {
  const html = await fetch(site, { cache: "no-cache" }).then((response) => response.text()).catch(() => "");
  const before = worker;
  worker = workerOf(new DOMParser().parseFromString(html, "text/html")) || before;
  return worker !== before;
}
