// The chunks of the page's module, as a built page lists them.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { dist } from "./server.mjs";

/** @typedef {import("./wait.mjs").Target} Target */

/** The chunks with which the front page starts. */
export const FRONT = ["live", "front", "locks", "redis-lock.sandbox"];

const frontPage = () => readFileSync(join(dist, "index.html"), "utf8");

/** Each chunk's file by its name. The files are relative to the page, which is the front page by default. */
export function chunkFiles(html = frontPage()) {
  const meta = (name) => new RegExp(`faultline-${name}" content="([^"]*)"`).exec(html)[1];
  const file = (number) => meta("module").replace(/^\.\//, "").replace("_bg.wasm", `_${number}.wasm`);
  return new Map(meta("parts").split(" ").map((chunk, number) => [chunk.split(/[:=]/)[0], file(number)]));
}

/** Those of the protocols, which are listed with their numbers of scenarios. */
export function protocolFiles() {
  const listed = /faultline-parts" content="([^"]*)"/.exec(frontPage())[1];
  return new Map([...chunkFiles()].filter(([name]) => listed.includes(` ${name}:`)));
}

/** The names of the chunks among these addresses, in the order of their numbers. */
export const chunksAmong = (addresses) =>
  [...chunkFiles()].filter(([, file]) => addresses.some((address) => address.endsWith(file))).map(([name]) => name);

/**
 * Loads what pointing at a control would, so that input takes effect at once. chunks.test.mjs has input that must wait.
 * @param {Target} target
 */
export const loadInputHandlers = (target) => target.evaluate(() => Reflect.get(window, "faultlineParts").load("later"));

/**
 * The paths of the files in the service worker's caches.
 * @param {Target} target
 */
export const cachedFiles = (target) =>
  target.evaluate(async () => {
    const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return requests.flat().map(({ url }) => new URL(url).pathname);
  });
