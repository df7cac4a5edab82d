// An embed as HTML, for generators that have no syntax tree to put it in.

/** @type {Record<string, string>} */
const ENTITIES = { lt: "<", gt: ">", quot: '"', apos: "'", "#39": "'", amp: "&" };

/**
 * Braces are escaped too, because some generators read the HTML as a template.
 * @param {string} text
 */
export const escaped = (text) => text.replace(/[&<>"{}]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** @param {string} text */
export const unescaped = (text) => text.replace(/&(lt|gt|quot|apos|#39|amp);/g, (_, name) => ENTITIES[name]);

/**
 * @param {import("./embed.js").Element} element
 * @returns {string}
 */
export function html({ tagName, properties, children }) {
  const attributes = Object.entries(properties).map(([name, value]) => ` ${name}="${escaped(value)}"`);
  return `<${tagName}${attributes.join("")}>${tagName === "img" ? "" : `${children.map(html).join("")}</${tagName}>`}`;
}

/**
 * @param {import("./embed.js").Element} embed
 * @param {string} script The URL of the script that defines it.
 */
export const htmlWithScript = (embed, script) => `<div class="faultline">${html(embed)}<script src="${escaped(script)}" defer></script></div>`;
