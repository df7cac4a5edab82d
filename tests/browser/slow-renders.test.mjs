// The page on a device so slow that every render is interrupted before its effects (lib/clock.mjs).

import { test } from "node:test";
import assert from "node:assert/strict";
import { slowRenders } from "./lib/clock.mjs";
import { address } from "./lib/laboratory.mjs";
import { found, visiting } from "./lib/search.mjs";

const isAtStart = (wanted) => (document.querySelector("#scrubber").value === "0") === wanted;

test("a counterexample opens, closes and is kept although renders are interrupted", () =>
  visiting("1/2pc?mistake=prepared-timeout-commit&t=0ms&view=explore", async (page) => {
    await page.locator("#explore-start").click();
    await found(page);
    await page.waitForFunction(isAtStart, false);
    await page.keyboard.press("Escape");
    await page.locator(".trial").waitFor({ state: "detached" });
    await page.waitForFunction(isAtStart, true);
    await page.getByRole("link", { name: "Show the counterexample" }).click();
    await page.locator("#keep-found").click();
    assert.match(await address(page, /(crash|drop)=/), /about=/);
  }, { clock: slowRenders }));
