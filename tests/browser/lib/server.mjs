// A static file server with the strictest headers that a host might send, so that what passes here passes anywhere.

import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { readdir, readFile } from "node:fs/promises";
import { existsSync } from "node:fs";
import { extname, join, normalize, relative, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { isBenchmark } from "./benchmark.mjs";
import { brotli } from "./brotli.mjs";

/** The built page. `cargo xtask build` makes it, unless `cargo xtask test` names a development build. */
export const dist = process.env.FAULTLINE_SITE_FOLDER ?? fileURLToPath(new URL("../../../dist/", import.meta.url));

/** What the page must live under when its host sends it as a header. */
export const strictPolicy =
  "default-src 'self'; script-src 'self' 'wasm-unsafe-eval' 'sha256-EAfGb7NrQpPx9iim6d8rv4HXyHIh5c87pJ4O+gCBZI8='; " +
  "worker-src 'self'; style-src 'self'; img-src 'self' data: blob:; object-src 'none'; base-uri 'none'; form-action 'none'";

const types = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".xml": "application/xml",
  ".png": "image/png",
  ".woff2": "font/woff2",
  ".wasm": "application/wasm",
};

/** Sizes as a good static host would send them. */
const compressGzip = promisify(zlib.gzip);
const quickBrotli = (bytes) => zlib.brotliCompressSync(bytes, { params: { [zlib.constants.BROTLI_PARAM_QUALITY]: 4 } });
export { brotli };
export const gzip = (bytes) => compressGzip(bytes, { level: 9 });

/** Every file in a folder and below, by its path from there. */
export async function filesIn(folder) {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  return files.map((entry) => relative(folder, join(entry.parentPath ?? entry.path, entry.name))).sort();
}

/**
 * Serves a folder on a free port.
 *
 * - `root`: the folder; the built page unless told.
 * - `under`: the path under which it stands, such as "/talks/lab/".
 * - `host`: the name in its addresses. "localhost" and "127.0.0.1" are different sites to a browser.
 * - `files`: pages that exist only here, by path: { "/post.html": "<!doctype html>…" }.
 * - `policy`: the content-security policy that goes with everything; `null` for none.
 * - `headers`: further headers.
 * - `compress`: answers with Brotli or gzip, where the browser accepts it, or only with "gzip". A benchmark gets the best compression, done
 *   before the first request, so that nobody measures how long it takes.
 * - `etags`: responds with 304 if the browser's copy is current, which `requests` leaves out.
 * - `stripsSlashes`: redirects `x/`, `x/index.html` and `x.html` to `x`, as Vercel and Firebase can.
 * - `cache`: lets the browser cache everything, so that `requests` misses repeated ones. Not in a benchmark.
 *
 * Returns `origin`, `url` (of `under`), `requests` (path, status and bytes sent of each), `down` (while it is true nobody
 * gets an answer), `failure` (a status that every request gets while it is set), `close()`, `has(address)`: whether the folder has a file for it, and `weigh()`: what
 * everything requested so far weighs, each file once and `without` some, as { raw, brotli, gzip }.
 */
export async function serve({
  root = dist,
  under = "/",
  host = "127.0.0.1",
  files = {},
  policy = strictPolicy,
  headers = {},
  compress = false,
  etags = false,
  stripsSlashes = false,
  cache = false,
} = {}) {
  if (root === dist && !existsSync(join(dist, "index.html"))) {
    throw new Error("There is no built page in dist/. Run `cargo xtask build` first.");
  }
  const requests = [];

  async function read(path) {
    if (Object.hasOwn(files, path)) return Buffer.from(files[path]);
    // The full Chromium asks for this in any document without an icon, such as a script or a test's own page.
    if (path === "/favicon.ico") return Buffer.alloc(0);
    if (!path.startsWith(under)) return null;
    const file = normalize(path.slice(under.length) || "index.html");
    if (file.startsWith("..") || file.includes(sep + "..")) return null;
    const place = join(root, file.endsWith("/") ? file + "index.html" : file);
    // The development server writes a static page into the folder when it is first requested.
    const renderer = root === dist && process.env.FAULTLINE_SITE;
    if (renderer && !existsSync(place)) await fetch(renderer + file, { method: "HEAD" });
    return readFile(place).catch(() => null);
  }

  async function compressed(path) {
    const body = await read(path);
    const [br, zipped] = await Promise.all([isBenchmark ? brotli(body) : quickBrotli(body), gzip(body)]);
    return { br, gzip: zipped };
  }
  // Pages in folders, the workers and the page in one file take most of the time, and no first run asks for them.
  const isOfFirstRun = (file) => !file.includes(sep) && file !== "faultline.html";
  const paths = compress && isBenchmark ? (await filesIn(root)).filter(isOfFirstRun).map((file) => under + file) : [];
  const ready = new Map(await Promise.all(paths.map(async (path) => [path, await compressed(path)])));

  const site = { down: false, cache };
  const server = createServer(async (request, response) => {
    if (site.down) return request.socket.destroy();
    if (site.failure) return response.writeHead(site.failure, { "Content-Type": "text/html" }).end("The host has failed");
    const { pathname, search } = new URL(request.url, "http://any");
    let path = decodeURIComponent(pathname);
    if (stripsSlashes) {
      const stripped = pathname.replace(/\/(index\.html)?$|\.html$/, "") || "/";
      if (stripped !== pathname) return response.writeHead(308, { Location: stripped + search }).end();
      if (!extname(path) && path !== "/") path += (await read(`${path}/`)) ? "/" : ".html";
    }
    let body = await read(path);
    const status = body ? 200 : 404;
    if (etags && body) {
      response.setHeader("ETag", `"${createHash("sha1").update(body).digest("hex")}"`);
      if (request.headers["if-none-match"] === response.getHeader("ETag")) return response.writeHead(304).end();
    }
    body ??= Buffer.from("Not found");
    response.setHeader("Content-Type", types[extname(path)] ?? types[status === 200 ? ".html" : ""] ?? "text/plain");
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setHeader("Referrer-Policy", "no-referrer");
    response.setHeader("Cache-Control", cache && !isBenchmark ? "max-age=3600" : "no-store");
    if (policy) response.setHeader("Content-Security-Policy", policy);
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);

    const accepted = request.headers["accept-encoding"] ?? "";
    const encoding = !compress ? null : compress !== "gzip" && /\bbr\b/.test(accepted) ? "br" : /\bgzip\b/.test(accepted) ? "gzip" : null;
    if (encoding && status === 200) {
      const name = path.endsWith("/") ? path + "index.html" : path;
      if (!ready.has(name)) ready.set(name, await compressed(path));
      body = ready.get(name)[encoding];
      response.setHeader("Content-Encoding", encoding);
    }
    requests.push({ at: Date.now(), path, status, bytes: body.length, encoding });
    response.writeHead(status, { "Content-Length": body.length });
    response.end(body);
  });

  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  // A test that fails before it has closed its server must not keep its file from ending.
  server.unref();
  const origin = `http://${host}:${server.address().port}`;
  Object.assign(site, {
    origin,
    url: origin + under,
    requests,
    has(address) {
      const { origin: other, pathname } = new URL(address);
      const file = decodeURIComponent(pathname).slice(under.length);
      return other === origin && pathname.startsWith(under) && existsSync(join(root, file, extname(file) ? "" : "index.html"));
    },
    async weigh({ without = [] } = {}) {
      const weight = { raw: 0, brotli: 0, gzip: 0 };
      const paths = requests.map((request) => request.path).filter((path) => !without.some((file) => path.endsWith(file)));
      for (const path of new Set(paths)) {
        const body = await read(path);
        if (!body) continue;
        weight.raw += body.length;
        weight.brotli += (await brotli(body)).length;
        weight.gzip += (await gzip(body)).length;
      }
      return weight;
    },
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  });
  return site;
}
