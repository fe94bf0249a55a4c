// Takes the screenshots of the README and the tutorial from a new demo, and saves them in SCREENSHOTS.
// `scripts/screenshots` runs this.
import { join } from "node:path";

import {
  apiClient,
  buyShipped,
  cancelCarts,
  copyDrop,
  demoDrop,
  expectDropStatus,
  fromNow,
  placeOrder,
} from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { sampleFile } from "../support/photos.js";
import { saveScreen } from "../support/screenshots.js";
import { PHONE } from "../support/selling.js";
import { idInUrl, pay, payButton, reserve, reserveButton, signInAs } from "../support/steps.js";

test.use({ viewport: { width: 1120, height: 630 }, locale: "en-GB", timezoneId: "UTC", colorScheme: "light" });

const SHARP_PHONE = {
  ...PHONE,
  viewport: { width: 390, height: 690 },
  deviceScaleFactor: 1.5,
  timezoneId: "Europe/Berlin",
};

/** Saves the first screen of a drop. */
async function captureDrop(page, drop, name) {
  await page.goto(`/drops/${drop.id}`);
  await saveScreen(page, join(process.env.SCREENSHOTS, `${name}.webp`), 0.85);
}

test("the README", async ({ newVisitor, nora, ada }) => {
  const page = await newVisitor(SHARP_PHONE);
  await captureDrop(page, await demoDrop(ada, "Spring Kiln"), "gallery");
  await captureDrop(page, await demoDrop(ada, "Night Line"), "bold");

  const menu = await demoDrop(ada, "Porch Bake");
  const cart = await placeOrder(ada, menu.id, { sku: "piece-2", quantity: 2, payment_method: undefined });
  await ada("PUT", `/v1/orders/${cart.id}/lines/piece-3`, { quantity: 1 });
  await signInAs(page, "buyer");
  await captureDrop(page, menu, "market");
  await cancelCarts(ada);

  const terms = { waiting_room: true, starts_at: fromNow(20 * 60_000) };
  const room = await copyDrop(nora, await demoDrop(nora, "River Firing"), terms);
  await ada("PUT", `/v1/drops/${room.id}/entry`, { picks: [{ sku: "piece-1" }, { sku: "piece-2" }], up_to: 1 });
  await page.goto(`/drops/${room.id}`);
  await nora("PATCH", `/v1/drops/${room.id}`, { starts_at: fromNow(1_000) });
  await expect(page.getByRole("heading", { name: "It's yours." })).toBeVisible();
  await captureDrop(page, room, "win");
  await cancelCarts(ada);
});

/** Saves the top of a page. */
async function captureStep(page, name, height) {
  const path = join(process.env.SCREENSHOTS, `tutorial-${name}.webp`);
  await page.evaluate(() => document.activeElement.blur());
  // A bar at the bottom of a lower window would cover the middle of the picture.
  await page.setViewportSize({ width: 1120, height: Math.ceil(height) });
  await page.evaluate(() => window.scrollTo(0, 0));
  await saveScreen(page, path, 0.85);
}

/** Steps 1 and 2 of the tutorial. Returns the id of the drop. */
async function planDrop(page) {
  const photo = { name: "jar.jpg", mimeType: "image/jpeg", buffer: sampleFile("jar") };
  await page.goto("/sign-up");
  await page.getByLabel("Name").fill("Noor");
  await page.getByLabel(/^Email/).fill("noor@example.com");
  await page.getByLabel("Password").fill("marble-heron-4-compass");
  await page.getByLabel("I want to sell products here").check();
  await page.getByRole("button", { name: "Create account" }).click();
  await page.getByRole("link", { name: "Add your first product" }).click();
  await page.waitForURL("**/studio/products/new");
  await page.getByLabel("Name", { exact: true }).fill("Moon jar");
  await page.getByLabel("Photos", { exact: true }).setInputFiles(photo);
  await page.getByLabel("Price").fill("35");
  await page.getByRole("button", { name: "Continue to drop" }).click();

  await page.getByLabel("Quantity 1", { exact: true }).fill("2");
  await page.getByLabel("Yes, ask customers for an address").check();
  await page.getByLabel("Country or state 1", { exact: true }).fill("Germany");
  await page.getByLabel("Postage 1", { exact: true }).fill("4.90");
  await page.getByLabel("Opens", { exact: true }).fill(fromNow(180_000).slice(0, 16));
  await expect(page.locator("#summary")).toContainText("Ships to 1 country");
  await expect(page.locator("#summary")).not.toContainText("confirm their email address");
  await captureStep(page, "planner", 900);
  await page.getByRole("button", { name: "Publish drop" }).click();
  await page.waitForURL(/studio\/drops\/drp_/);
  return idInUrl(page);
}

test("the tutorial", async ({ page: creator, newVisitor, ben }) => {
  const dropId = await planDrop(creator);

  const buyer = await newVisitor();
  await signInAs(buyer, "buyer");
  await buyer.goto(`/drops/${dropId}`);
  await expect(buyer.getByRole("button", { name: "Remind me" })).toBeVisible();
  await captureStep(buyer, "countdown", 720);

  const noor = await apiClient("noor@example.com", "marble-heron-4-compass");
  await noor("PATCH", `/v1/drops/${dropId}`, { starts_at: fromNow(1_000) });
  await expect(reserveButton(buyer)).toBeEnabled();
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
