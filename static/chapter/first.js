// What must be so before a chapter is first painted: that scripts run, whether it stands in a frame, and its theme.
(() => {
  const root = document.documentElement;
  root.classList.add("with-scripts");
  root.classList.toggle("framed", self !== top);
  let theme = new URLSearchParams(location.search).get("theme");
  try {
    if (self === top) theme ??= localStorage.getItem("faultline.theme");
  } catch {
    // Storage is blocked: the system's theme it is.
  }
  if (theme === "light" || theme === "dark") root.dataset.theme = theme;

  // The header's button goes through the themes in the app's order.
  addEventListener("click", ({ target }) => {
    if (!target.closest?.(".theme-switch")) return;
    const next = { light: "dark", dark: undefined, undefined: "light" }[root.dataset.theme];
    if (next) root.dataset.theme = next;
    else delete root.dataset.theme;
    try {
      if (next) localStorage.setItem("faultline.theme", next);
      else localStorage.removeItem("faultline.theme");
    } catch {
      // The choice lasts until the page is left.
    }
  });
})();
