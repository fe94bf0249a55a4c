// A visitor of the shop that `make go-live-test` sets up. The browser verifies its certificate and resolves its name.
import { expect, test } from "../support/fixtures.js";
import { paidOrder, payButton, reserve, signUpFromDrop } from "../support/steps.js";

const { DROP, STRANGER, PASSWORD } = process.env;

test("a stranger pays by card", async ({ page }) => {
  await page.goto(`/drops/${DROP}`);
  expect(await page.evaluate(() => performance.getEntriesByType("navigation")[0].nextHopProtocol)).toBe("h2");
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);
  await page.frameLocator("#card-field iframe").locator("[name=number]").fill("4242 4242 4242 4242");
  await payButton(page).click();
  await expect(paidOrder(page)).toBeVisible();
});

test("the first response", async ({ page }) => {
  const response = await page.goto("/", { timeout: 300_000, waitUntil: "commit" });
  expect(response.status()).toBe(200);
  const waited = await page.evaluate(() => performance.getEntriesByType("navigation")[0].responseStart);
  console.log(`first response after ${Math.round(waited)} ms, from ${(await response.serverAddr()).ipAddress}`);
});
