// The shop: its story from the first load to the link, by finger, keyboard and mouse.

import { test } from "node:test";
import assert from "node:assert/strict";
import { axe } from "./lib/axe.mjs";
import { open } from "./lib/browser.mjs";
import { faultline } from "./lib/command.mjs";
import { address, laboratory } from "./lib/laboratory.mjs";
import { browser, site } from "./lib/stage.mjs";

const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const says = (page, hasText) => page.locator(".shop[aria-busy=false] > .narration", { hasText }).waitFor();
const technique = (page, hasText) => page.locator(".techniques button", { has: page.locator("b", { hasText }) });
const next = (page) => page.locator(".offered .suggested");
const selectedLoads = (page) => page.locator(".offered .first").allInnerTexts();
const tier = (page, hasText) => page.locator(".tiers tbody tr", { has: page.locator("th", { hasText }) });

test("on a phone nine presses lead from a small shop to an answer and its link", async () => {
  const visit = await laboratory(browser, site, "", { ...phone, locale: "zh-CN", permissions: ["clipboard-read", "clipboard-write"] });
  const { page } = visit;
  const has = page.locator(".name", { hasText: "高并发架构" });
  await page.locator(".app:not(.first-frame) .family", { has }).locator(".open-family").tap();
  await page.locator(".family li", { has }).locator(".unfold").tap();
  await page.getByRole("link", { name: "打开商店模拟器" }).tap();
  await says(page, "一个小店");
  const place = () => page.locator(".techniques").evaluate((buttons) => buttons.getBoundingClientRect().top + scrollY);
  const first = await place();
  for (const [press, sentence] of [
    [next(page), /瓶颈是数据库.*搜索/],
    [technique(page, "搜索索引"), /瓶颈是数据库.*商品页/],
    [technique(page, "缓存"), "系统运行正常"],
    [next(page), "瓶颈是服务器"],
    [technique(page, "系统拆分"), "瓶颈是订单库"],
    [technique(page, "读写分离"), "写只能走主库"],
    [technique(page, "分库分表"), "系统运行正常"],
    [next(page), "同一行库存"],
    [technique(page, "消息队列"), "已售罄"],
  ]) {
    await press.tap();
    await says(page, sentence);
    assert.equal(await place(), first, `the buttons have moved at ${sentence}`);
  }
  await page.locator(".limit", { hasText: "30 台机器" }).waitFor();
  await page.waitForFunction(() => document.querySelectorAll(".bought .thumbnail").length === 12);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  assert.deepEqual((await axe(page).analyze()).violations.map(({ id }) => id), []);

  await page.locator(".send .first").tap();
  await page.getByText("链接已复制").waitFor();
  const friend = await open(browser, await page.evaluate(() => navigator.clipboard.readText()));
  await says(friend.page, "sold out");
  await page.getByRole("link", { name: /80%/ }).tap();
  await page.locator('[data-panel="shards"] .place').first().waitFor();
  await page.goBack();
  await says(page, "已售罄");
  visit.assertQuiet();
  await Promise.all([visit.close(), friend.close()]);
});

test("the page says what the command line says, and how far each technique would go", async () => {
  const link = "1/shop?load=1000";
  const native = JSON.parse((await faultline("shop", link, "--json")).output);
  const visit = await laboratory(browser, site, link);
  const { page } = visit;
  await says(page, native.says.en);
  assert.deepEqual(await page.locator(".gives").allInnerTexts(), ["→ 909", "→ 613", "no gain", "→ 476", "→ 851", "→ 476", "no gain"]);
  assert.equal(await next(page).count(), 0, "while something is full, the question is which technique");
  await technique(page, "Cache").focus();
  await page.keyboard.press("Enter");
  await address(page, /on=cache$/);
  assert.equal(await page.evaluate(() => document.activeElement.getAttribute("aria-pressed")), "true");
  visit.assertQuiet();
  await visit.close();
});

test("an engineer types capacities in, is told what is wrong, and the link keeps them", async () => {
  const visit = await laboratory(browser, site, "1/shop?load=1000");
  const { page } = visit;
  await says(page, "the bottleneck is the database");
  await page.locator(".assumptions summary").click();
  const type = async (label, text) => {
    await page.getByLabel(label).click({ clickCount: 3 });
    await page.keyboard.type(`${text}\n`);
  };
  await type("Searches, % of requests", "95");
  await page.getByRole("alert").filter({ hasText: "at most 100" }).waitFor();
  await type("Database capacity, queries/s", "5,000");
  await says(page, "A small shop");
  await address(page, /shop\?load=1000&database=5000$/);
  await page.getByRole("button", { name: "Reset to defaults" }).click();
  await says(page, "the bottleneck is the database");
  await page.evaluate(() => (location.hash = "1/shop?on=cach"));
  await page.locator(".trouble", { hasText: "index, cache, balancer, split" }).waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("the filled preset and the field show the current load", async () => {
  const visit = await laboratory(browser, site, "1/shop");
  const { page } = visit;
  await says(page, "A small shop");
  assert.deepEqual(await selectedLoads(page), ["100"]);
  await page.getByLabel("Load, requests/s").fill("400");
  await page.keyboard.press("Enter");
  await says(page, "near saturation: 94% utilisation of the database");
  assert.deepEqual(await selectedLoads(page), []);
  await page.getByRole("button", { name: "10", exact: true }).click();
  await says(page, "A small shop");
  assert.equal(await page.getByLabel("Load, requests/s").inputValue(), "10");
  visit.assertQuiet();
  await visit.close();
});

test("a load balancer relieves the server without splitting the shop, and its servers are counted in the table", async () => {
  const visit = await laboratory(browser, site, "1/shop?load=2100&on=index,cache");
  const { page } = visit;
  await says(page, "the bottleneck is the server tier");
  await technique(page, "Load balancer").click();
  await says(page, "the shop keeps up");
  await page.getByLabel("Number of servers").fill("2");
  await page.keyboard.press("Enter");
  await address(page, /on=index,cache,balancer&servers=2$/);
  await tier(page, "server tier").getByText("53%").waitFor();
  visit.assertQuiet();
  await visit.close();
});

test("at 20,000 requests/s the headline, picture and table agree, and the buttons lead to a design with headroom", async () => {
  const visit = await laboratory(browser, site, "1/shop?load=20000");
  const { page } = visit;
  await says(page, "At 20,000 requests/s the bottleneck is the database: offered load 47,000 queries/s, capacity 1,000.");
  assert.deepEqual(await page.locator(".shop figure .part .bad").allTextContents(), ["1,000%", "4,700%"]);
  const [machines, offered, admitted] = await tier(page, "database").locator("td").allInnerTexts();
  assert.deepEqual([machines, offered], ["1", "47,000"]);
  assert.match(admitted, /^4,[67]\d\d$/);
  for (const name of ["Search index", "Cache", "Microservices", "Shard", "Read replicas"]) await technique(page, name).click();
  await says(page, "the bottleneck is the product service");
  await page.getByRole("button", { name: "Scale out" }).click();
  await says(page, "saturated: 100% utilisation of the product database");
  await page.getByRole("button", { name: "Scale up" }).click();
  await says(page, "the shop keeps up");
  await address(page, /database=1250&servers=12&order-servers=2&replicas=6&order-replicas=2$/);
  visit.assertQuiet();
  await visit.close();
});
