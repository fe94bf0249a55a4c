// Takes the screenshots of the README and the tutorial from a new demo, and saves them in SCREENSHOTS.
// `scripts/screenshots` runs this.
import { join } from "node:path";

import { buyShipped, demoDrop, expectDropStatus, fromNow, placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { idInUrl, pay, payButton, reserve, reserveButton, signIn, signInAs } from "../support/steps.js";

test.use({ viewport: { width: 1120, height: 630 }, locale: "en-GB", timezoneId: "UTC", colorScheme: "light" });

async function capture(page, path, file) {
  // High enough for the prices above the cart bar.
  await page.setViewportSize({ width: 1120, height: 780 });
  await page.goto(path);
  await expect(page.getByRole("heading", { name: "Winter Kiln" }).first()).toBeVisible();
  await page.screenshot({ path: join(process.env.SCREENSHOTS, file) });
}

test("drop.png", async ({ page, ada }) => {
  const drop = await demoDrop(ada, "Winter Kiln");
  const cart = await placeOrder(ada, drop.id, { sku: "piece-1", payment_method: undefined });
  await ada("PUT", `/v1/orders/${cart.id}/lines/piece-4`, { quantity: 1 });
  await signInAs(page, "buyer");
  await capture(page, `/drops/${drop.id}`, "drop.png");
});

test("studio.png", async ({ page, ada }) => {
  await signIn(page, "kiln@demo.example", "demo-quiet-workshop-7", "/studio");
  await capture(page, `/studio/drops/${(await demoDrop(ada, "Winter Kiln")).id}`, "studio.png");
});

/** Saves the top of a page. */
async function captureStep(page, name, height) {
  const path = join(process.env.SCREENSHOTS, `tutorial-${name}.png`);
  await page.evaluate(() => document.activeElement.blur());
  // What stays in view would otherwise cover the middle of the picture.
  await page.evaluate(() => window.scrollTo(0, 0));
  await page.screenshot({ path, fullPage: true, clip: { x: 0, y: 0, width: 1120, height } });
}

/** A product photo in flat colours, which keeps the screenshots small. */
async function drawMoon(page) {
  await page.setContent(`<svg width="600" height="600" style="background: #232b4d">
    <circle cx="300" cy="300" r="190" fill="#f6e7c1"/><circle cx="385" cy="245" r="165" fill="#232b4d"/></svg>`);
  return { name: "moon.png", mimeType: "image/png", buffer: await page.locator("svg").screenshot() };
}

/** Steps 1 and 2 of the tutorial. Returns the id of the drop. */
async function planPaperMoon(page) {
  const photo = await drawMoon(page);
  await page.goto("/sign-up");
  await page.getByLabel("Name").fill("Noor");
  await page.getByLabel(/^Email/).fill("noor@example.com");
  await page.getByLabel("Password").fill("marble-heron-4-compass");
  await page.getByLabel("I want to sell products here").check();
  await page.getByRole("button", { name: "Create account" }).click();
  await page.getByRole("link", { name: "Add your first product" }).click();
  await page.waitForURL("**/studio/products/new");
  await page.getByLabel("Name", { exact: true }).fill("Paper Moon");
  await page.getByLabel("Photos", { exact: true }).setInputFiles(photo);
  await page.getByLabel("Price").fill("35");
  await page.getByRole("button", { name: "Continue to drop" }).click();

  await page.getByLabel("Quantity 1", { exact: true }).fill("2");
  await page.getByLabel("Yes, ask customers for an address").check();
  await page.getByLabel("Country or state 1", { exact: true }).fill("Germany");
  await page.getByLabel("Rate 1", { exact: true }).fill("4.90");
  await page.getByLabel("Opens", { exact: true }).fill(fromNow(120_000).slice(0, 16));
  await expect(page.locator("#summary")).toContainText("Ships to 1 country");
  await expect(page.locator("#summary")).not.toContainText("confirm their email address");
  await captureStep(page, "planner", 900);
  await page.getByRole("button", { name: "Publish drop" }).click();
  await page.waitForURL(/studio\/drops\/drp_/);
  return idInUrl(page);
}

test("the tutorial", async ({ page: creator, newVisitor, ben }) => {
  const dropId = await planPaperMoon(creator);

  const buyer = await newVisitor();
  await signInAs(buyer, "buyer");
  await buyer.goto(`/drops/${dropId}`);
  await expect(buyer.getByRole("button", { name: "Tell me when it opens" })).toBeVisible();
  await captureStep(buyer, "countdown", 575);

  await expect(reserveButton(buyer)).toBeEnabled({ timeout: 150_000 });
  await reserve(buyer);
  await buyer.getByLabel("Full name").fill("Ada Lovelace");
  await buyer.getByLabel("Street address").fill("Hauptstr. 5");
  await buyer.getByLabel("Postal code").fill("01067");
  await buyer.getByLabel("City").fill("Dresden");
  await expect(payButton(buyer)).toHaveText("Pay €39.90");
  const payButtonBottom = await payButton(buyer).evaluate((button) => button.getBoundingClientRect().bottom + scrollY);
  await captureStep(buyer, "checkout", payButtonBottom + 24);
  await pay(buyer);

  await buyShipped(ben, dropId, "Ben Okafor");
  await expectDropStatus(ben, dropId, "sold_out");
  await creator.goto(`/studio/drops/${dropId}`);
  await expect(creator.locator("#numbers b")).toHaveText("2");
  await captureStep(creator, "sales", 620);

  await creator.goto("/studio/shipping");
  await creator.getByLabel("Select all 2").check();
  await captureStep(creator, "shipping", 500);
});
