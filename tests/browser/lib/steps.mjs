// The geometry of Steps.

/** The texts that are too small, leave their row, or overlap another text or an arrow, in the browser's fonts. */
export function flaws() {
  const share = (one, other) =>
    Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1 && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
  return [...document.querySelectorAll(".sequence-diagram svg")].flatMap((picture) => {
    const marks = [...picture.querySelectorAll("text, .tip, .cross")].map((mark) => [mark, mark.getBoundingClientRect()]);
    const bounds = picture.getBoundingClientRect();
    const isFlawed = ([text, box]) =>
      text.tagName === "text" &&
      (parseFloat(getComputedStyle(text).fontSize) < 12 ||
        box.left < bounds.left ||
        box.right > bounds.right ||
        marks.some(([other, own]) => other !== text && share(box, own)));
    return marks.filter(isFlawed).map(([text]) => text.textContent);
  });
}
