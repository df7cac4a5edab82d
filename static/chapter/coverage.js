// A search's verdicts, and the folded table of what it covered.

import { language } from "./page.js";

/** @typedef {Record<string, string>} Text */
/** @typedef {[heading: Text, rows: [label: Text, value: Text][]]} Section */
/** @typedef {{ verdict: string, sign: string, title: Text, detail: Text }} VerdictLine */

/**
 * @param {string} tag
 * @param {Text} text
 */
const element = (tag, text) => Object.assign(document.createElement(tag), { textContent: text[language] });

/**
 * Puts one marked line for each property above the headline, which is then only needed for a counterexample.
 * @param {Element} within
 * @param {{ verdicts?: VerdictLine[], link?: string | null }} outcome
 */
export function showVerdicts(within, { verdicts, link }) {
  const headline = within.querySelector(".headline");
  if (!verdicts?.length || !headline) return;
  const list = Object.assign(document.createElement("ul"), { className: "verdict-lines" });
  for (const { verdict, sign, title, detail } of verdicts) {
    const line = list.appendChild(document.createElement("li"));
    line.dataset.verdict = verdict;
    line.append(element("b", { [language]: sign }), element("span", title), element("small", detail));
  }
  headline.before(list);
  headline.className = "headline";
  if (!link) headline.replaceChildren();
}

/**
 * Appends the table to an element. A search for chosen faults has none.
 * @param {Element} within
 * @param {[title: Text, sections: Section[]] | null | undefined} coverage
 */
export function showCoverage(within, coverage) {
  if (!coverage) return;
  const [title, sections] = coverage;
  const details = Object.assign(document.createElement("details"), { className: "coverage" });
  details.append(element("summary", title));
  for (const [heading, rows] of sections) {
    const table = details.appendChild(document.createElement("table"));
    table.append(element("caption", heading));
    for (const [label, value] of rows) table.insertRow().append(element("th", label), element("td", value));
  }
  within.append(details);
}
