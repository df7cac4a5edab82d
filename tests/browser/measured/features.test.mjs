// What users wait for: each feature on a small and a large input, on the command line, in the npm package and in the page.
// The times are printed; what is asserted is that each interface gives the expected result.

import assert from "node:assert/strict";
import { join } from "node:path";
import { before, test } from "node:test";
import { varied } from "../lib/benchmark.mjs";
import { faultline } from "../lib/command.mjs";
import { follow, share } from "../lib/laboratory.mjs";
import { project } from "../lib/package.mjs";
import { visiting } from "../lib/search.mjs";
import { answer, paste } from "../lib/sql.mjs";

const times = (count, make) => Array.from({ length: count }, (_, index) => make(index));

function diagram(messages) {
  const services = ["Gateway", "Orders", "Stock", "Pay", "Mail", "Ledger", "Audit"];
  const exchange = (index) => {
    const one = services[index % services.length];
    const other = services[(index + 3) % services.length];
    return `Web->>${one}: step ${index}\n${one}->>${other}: save ${index}\n${other}-->>${one}: saved\n${one}-->>Web: ok`;
  };
  return ["sequenceDiagram", ...times(messages / 4, exchange)].join("\n");
}

const mailers = (users) => `
class Mailer(Node):
    def main(self):
        for user in set(range(${users})):
            if redis.set(f"sent:{user}", 1, nx=True, ex=3600):
                inbox.put(user)

class Inbox(Node):
    got = durable(set())
    def put(self, user):
        self.got.add(user)

mailers = many(Mailer, 2)
inbox = Inbox()
redis = Redis(persist=True)

@always
def only_known_users():
    return len(inbox.got) <= ${users}
`;

const wallets = (rows) => `CREATE TABLE wallet (id INT PRIMARY KEY, cents INT);\nINSERT INTO wallet VALUES ${times(rows, (id) => `(${id}, 100)`).join(", ")};`;
const session = (name, statements) => [`-- session ${name}`, "BEGIN;", ...statements, "COMMIT;"].join("\n");
const debit = (id) => `UPDATE wallet SET cents = cents - 1 WHERE id = ${id};`;

function post(lines) {
  const prose = times(lines / 2, () => "We saw this in production on Tuesday, and nobody knows why.");
  return [wallets(10), ...prose, session("Web", [1, 2, 3].map(debit)), ...prose, session("Batch", [3, 2, 1].map(debit))].join("\n");
}

const wholeTable = (rows) => [wallets(rows), session("Fee", ["UPDATE wallet SET cents = cents - 1;"]), session("Interest", ["UPDATE wallet SET cents = cents * 2;"])].join("\n");

function figure(tries) {
  const attempt = (index) => `[[try]]\nname = "Pause ${index}"\nends = "34s"\nresult = "It is over."\nstep = [{ say = "Pause the holder.", pause = "c1" }]`;
  return ["```toml faultline", 'run = "1/redis-lock-sandbox"', 'controls = ["fencing", "reset"]', ...times(tries, attempt), "```"].join("\n");
}

// In the page, each of these gets the input, prepares what is not timed, and returns what is.

async function search(page, { target }) {
  await follow(page, (await faultline("link", target)).output.trim());
  await page.locator("#default-search, #search-diagram").first().waitFor();
  return async () => {
    await page.locator("#default-search:visible, #search-diagram:visible").first().click();
    // After a counterexample, the page goes on with the other properties.
    await page.locator(".trial, #result[aria-busy=false] .outcome").first().waitFor({ state: "attached" });
  };
}

async function checkSql(page, { text }) {
  await follow(page, "1/sql");
  await answer(page);
  await paste(page, text);
  return async () => {
    await page.locator("#check-sql").click();
    await answer(page);
  };
}

async function draw(page, { target }) {
  const link = (await faultline("link", target)).output.trim();
  return async () => {
    await follow(page, link);
    await page.locator(".app:not(.front) #flow [data-node]").first().waitFor();
  };
}

async function makeGif(page, { target }) {
  await follow(page, target);
  await page.locator("#share").waitFor();
  return () => share(page, "gif");
}

function lookUp(page, { target }) {
  return async () => {
    await page.locator("#search").fill(target);
    await page.locator(".contents .to-chapter").first().waitFor();
  };
}

const svg = ["export", "--as", "svg"];
const questions = { 2: "idempotency key", 16: "how do I keep a cache and a database consistent when an update races with a read" };

/** `make` gives the text of `file`, or else the command's argument. */
const features = [
  { name: "a diagram's counterexample", unit: "messages", sizes: [8, 80], file: "flow.mmd", query: "?twice=2", make: diagram, words: ["explore"], code: 1, inPage: search },
  { name: "a correct program with a set and a Redis", unit: "users", sizes: [2, 5], file: "mail.py", make: mailers, words: ["explore"], code: 0, inPage: search },
  { name: "a deadlock in a post", unit: "lines of prose", sizes: [4, 400], file: "post.sql", make: post, words: ["explore"], code: 1, inPage: checkSql },
  { name: "two whole-table updates", unit: "rows", sizes: [20, 1000], file: "fees.sql", make: wholeTable, words: ["explore"], code: 0, inPage: checkSql },
  { name: "a composed figure", unit: "tries", sizes: [1, 20], file: "figure.md", make: figure, words: ["link"], code: 0, inPage: draw },
  { name: "a hash ring", unit: "virtual nodes", sizes: [1, 160], make: (count) => `1/load-balancer-ring-sandbox?virtual-nodes=${count}`, words: svg, code: 0, inPage: draw },
  { name: "a lock queue", unit: "clients", sizes: [2, 6], make: (count) => `1/zookeeper-lock-sandbox?clients=${count}`, words: svg, code: 0, inPage: draw },
  { name: "a GIF of two-phase commit", unit: "orders", sizes: [1, 30], make: (count) => `1/2pc?orders=${count}`, words: ["export", "--as", "gif"], code: 0, inPage: makeGif, needsRasteriser: true },
  { name: "a search of the topics", unit: "words", sizes: [2, 16], make: (count) => questions[count], words: ["list"], code: 0, inPage: lookUp },
];

let own;
before(async () => {
  own = await project("features", {});
});

async function seconds(act) {
  const begun = performance.now();
  await act();
  return `${((performance.now() - begun) / 1000).toFixed(2)} s`;
}

for (const { name, unit, sizes, file, query = "", make, words, code, inPage, needsRasteriser } of features) {
  for (const size of varied(sizes)) {
    test(`${name} (${unit}: ${size})`, async (context) => {
      const text = make(size);
      if (file) await own.write(file, text);
      const target = file ? join(own.folder, file) + query : text;

      const ends = (result) => assert.equal(result.code, code, result.complaint);
      const native = await seconds(async () => ends(await faultline(...words, target)));
      const packaged = needsRasteriser ? "not available" : await seconds(async () => ends(await own.faultline([...words, target])));
      await visiting("", async (page) => {
        const shown = await seconds(await inPage(page, { target, text }));
        context.diagnostic(`${native} natively, ${packaged} in Node.js, ${shown} in the page`);
      }, { picture: null });
    });
  }
}
