// Reloads the page once the development server has another build of it. Only that server adds this script (xtask/src/server.rs).

(() => {
  const POLL_INTERVAL_MS = 1000;
  const shown = document.currentScript?.dataset.build;

  async function poll() {
    // The server may be restarting. It names no build while this page is still being compiled.
    const response = await fetch(location.pathname, { method: "HEAD" }).catch(() => undefined);
    const build = response?.headers.get("Faultline-Build");

    if (build && build !== shown) location.reload();
    else setTimeout(poll, POLL_INTERVAL_MS);
  }

  // A frame is reloaded with its parent.
  if (self === top) setTimeout(poll, POLL_INTERVAL_MS);
})();
