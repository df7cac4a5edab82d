// Loads the worker's chunks on demand. The build prepends this to the worker's loader script.

/** @typedef {WebAssembly.Exports & { functions: WebAssembly.Table }} MainExports */

/** @type {number[][]} The dependencies of each chunk, filled in by the build. */
const needs = [];
/** @type {Set<number>} */
const loaded = new Set();
/** Tells `static/boot.js` which files to keep for offline use. The service worker may not have seen them. */
const usedFiles = new BroadcastChannel("faultline-used");

/** @param {number} number */
function download(number) {
  // Protocols are called synchronously. Unlike a page's, a worker's blocking requests reach the service worker.
  const request = new XMLHttpRequest();
  request.open("GET", `worker_${number}.wasm`, false);
  request.responseType = "arraybuffer";
  request.send();
  if (request.status !== 200) throw new Error(`status ${request.status}`);
  const files = [location.href, "worker.js", "worker_bg.wasm", `worker_${number}.wasm`];
  usedFiles.postMessage(files.map((file) => new URL(file, location.href).href));
  return new WebAssembly.Module(request.response);
}

/** @param {number} number */
function downloadWithRetry(number) {
  try {
    return download(number);
  } catch {
    try {
      return download(number);
    } catch (cause) {
      // src/ui/worker.rs recognises this message.
      throw new Error(`Missing chunk worker_${number}.wasm: ${cause}`, { cause });
    }
  }
}

/**
 * @param {number} number
 * @param {MainExports} main
 */
function faultlineLoadChunk(number, main) {
  // A chunk imports the memory and the tables by name, and functions by their index in a table.
  /** @type {ProxyHandler<WebAssembly.ModuleImports>} */
  const handler = { get: (_, name) => main[String(name)] ?? main.functions.get(Number(name)) };
  for (const chunk of [...needs[number], number].filter((chunk) => !loaded.has(chunk))) {
    new WebAssembly.Instance(downloadWithRetry(chunk), { rest: new Proxy({}, handler) });
    loaded.add(chunk);
  }
}

Object.assign(globalThis, { faultlineLoadChunk });
