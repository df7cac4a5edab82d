// What the WebAssembly module imports: files and the terminal (crates/cli/src/host/node.rs) and the standard streams (crates/node).

import { closeSync, openSync, readSync, readdirSync, statSync, writeFileSync, writeSync } from "node:fs";
import { isatty } from "node:tty";
import { getSystemErrorMap } from "node:util";

const CHUNK_BYTES = 1 << 16;
const RETRY_MS = 5;
const STANDARD_ERROR = 2;
/** Where libuv words an error differently from the C library, whose words the native command line prints. @type {Record<string, string>} */
const DESCRIPTIONS = { EISDIR: "Is a directory", ENAMETOOLONG: "File name too long" };

/** @type {{ files: Map<string, string>, printed: Buffer[][] } | undefined} */
let redirection;

/**
 * Calls `run` with files that exist only in memory, and collects its output.
 * @param {Map<string, string>} files
 * @param {() => number} run
 */
export function redirected(files, run) {
  /** @type {Buffer[][]} */
  const printed = [[], [], []];
  redirection = { files, printed };
  try {
    const code = run();
    const [, output, errors] = printed.map((chunks) => Buffer.concat(chunks).toString());
    return { code, output, errors };
  } finally {
    redirection = undefined;
  }
}

/**
 * Repeats a call while a non-blocking stream is not ready. Its error is thrown as a sentence.
 * @template T
 * @param {() => T} call
 * @param {Record<string, T>} results What these error codes mean instead.
 * @returns {T}
 */
function system(call, results = {}) {
  for (;;) {
    try {
      return call();
    } catch (error) {
      const { code = "", errno = 0, message } = /** @type {NodeJS.ErrnoException} */ (error);
      if (code in results) return results[code];
      if (code !== "EAGAIN") {
        const description = DESCRIPTIONS[code] ?? getSystemErrorMap().get(errno)?.[1];
        throw description ? `${description[0].toUpperCase()}${description.slice(1)} (os error ${-errno})` : message;
      }
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
    }
  }
}

/**
 * @param {string} path
 * @param {number} bytesMax
 */
export function read(path, bytesMax) {
  const text = redirection?.files.get(path);
  if (text !== undefined) return Buffer.from(text);
  const descriptor = path === "-" ? 0 : system(() => openSync(path, "r"));
  const [chunks, buffer] = [/** @type {Buffer[]} */ ([]), Buffer.alloc(CHUNK_BYTES)];
  try {
    for (let left = bytesMax, length = 1; left > 0 && length > 0; left -= length) {
      length = system(() => readSync(descriptor, buffer, 0, Math.min(left, CHUNK_BYTES), null), { EOF: 0 });
      chunks.push(Buffer.from(buffer.subarray(0, length)));
    }
  } finally {
    if (path !== "-") closeSync(descriptor);
  }
  return Buffer.concat(chunks);
}

/**
 * @param {string} path
 * @param {Uint8Array} bytes
 */
export const write = (path, bytes) => system(() => writeFileSync(path, bytes));

/** @param {string} path */
export function isFolder(path) {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** @param {string} folder */
export const entries = (folder) =>
  system(() => readdirSync(folder, { withFileTypes: true })).map((entry) => entry.name + (entry.isDirectory() ? "/" : ""));

/**
 * Writes at once, because a search keeps the event loop from running. Returns whether the stream still has a reader.
 * @param {number} descriptor
 * @param {Uint8Array} bytes
 */
export function print(descriptor, bytes) {
  if (redirection) return redirection.printed[descriptor].push(Buffer.from(bytes)) > 0;
  for (let done = 0; done < bytes.length; ) {
    const written = system(() => writeSync(descriptor, bytes, done), { EPIPE: -1 });
    if (written < 0) return false;
    done += written;
  }
  return true;
}

export const hasTerminal = () => !redirection && isatty(STANDARD_ERROR);

/** @param {string} text */
export const writeToTerminal = (text) => print(STANDARD_ERROR, Buffer.from(text));
