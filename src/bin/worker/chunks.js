// Loads the worker's chunks on demand. The build prepends this to the worker's loader script.

/** @typedef {WebAssembly.Exports & { table0: WebAssembly.Table }} MainExports */

/** @type {number[][]} The bases of each chunk, filled in by the build. */
const bases = [];
/** @type {Set<number>} */
const loaded = new Set();
/** Tells `static/boot.js` which files to keep for offline use. The service worker may not have seen them. */
const usedFiles = new BroadcastChannel("faultline-used");

/** @param {number} number */
function download(number) {
  // Rust cannot wait in the middle of a call. This blocks only the worker, and reaches the service worker.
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
  if (loaded.has(number)) return;
  for (const base of bases[number]) faultlineLoadChunk(base, main);

  // A chunk imports the memory and the tables by name, and functions by their slots.
  /** @type {ProxyHandler<WebAssembly.ModuleImports>} */
  const handler = { get: (_, name) => main[String(name)] ?? main.table0.get(Number(name)) };
  new WebAssembly.Instance(downloadWithRetry(number), { _: new Proxy({}, handler) });
  loaded.add(number);
}

Object.assign(globalThis, { faultlineLoadChunk });
