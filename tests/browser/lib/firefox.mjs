// A stock Firefox, which Playwright drives over WebDriver BiDi.

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { firefox } from "playwright-core";

const PREFERENCES = {
  // No host name is resolved, so no request can leave this machine. The tests' servers have IP addresses.
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.proxy.type": 0,
  // The background services that Playwright's own profile leaves on.
  "browser.region.network.url": "",
  "dom.push.connection.enabled": false,
  "network.captive-portal-service.enabled": false,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
};

function program() {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const candidates = ["firefox", "firefox-esr"].flatMap((name) => folders.map((folder) => join(folder, name)));
  const found = process.env.FAULTLINE_FIREFOX ?? candidates.find(existsSync);
  if (!found) throw new Error("Firefox was not found. Install it, or set FAULTLINE_FIREFOX to its program.");
  return found;
}

export const isFirefox = process.env.FAULTLINE_BROWSER === "firefox";

/** @param {string} [reducedMotion] for all pages, because over BiDi Playwright ignores the context option of this name */
export const launchFirefox = (reducedMotion) =>
  firefox.launch({
    channel: "moz-firefox",
    executablePath: program(),
    firefoxUserPrefs: { ...PREFERENCES, "ui.prefersReducedMotion": Number(reducedMotion === "reduce") },
    // Without it, a release build ignores `services.settings.server`.
    env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
  });
