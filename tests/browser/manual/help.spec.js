// Follows the guides at /help on a phone, and saves their pictures in SCREENSHOTS/help. `scripts/screenshots` runs this.
import { join } from "node:path";

import { buyShipped, cancelCarts, demoDrop } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { saveScreen } from "../support/screenshots.js";
import {
  addButton,
  cell,
  expectInCart,
  PHONE,
  publish,
  shipToGermany,
  signUpAsSeller,
  startWithPhotos,
  takePhotos,
  waitForUploads,
} from "../support/selling.js";
import { signIn } from "../support/steps.js";

/** The shape that help.css expects. */
const SCREEN = { width: 390, height: 640 };
const DEVICE = { ...PHONE, viewport: SCREEN, deviceScaleFactor: 1.5, timezoneId: "UTC", colorScheme: "light" };

/** Saves the screen, from the element `top` on. The pictures are part of the program, so they must be small. */
async function capture(page, name, top = page.locator("body")) {
  await page.evaluate(() => document.activeElement.blur());
  await top.evaluate((element) =>
    scrollTo({ top: element.getBoundingClientRect().top + scrollY - 16, behavior: "instant" }),
  );
  await saveScreen(page, join(process.env.SCREENSHOTS, "help", `${name}.webp`), 0.7);
}

const heading = (page, name) => page.getByRole("heading", { name, exact: true });

test("a seller's first drop", async ({ newVisitor, nora, ben }) => {
  const photos = await takePhotos(newVisitor, ["cup", "vessel"], 2);
  const page = await newVisitor(DEVICE);
  await signUpAsSeller(page, "Mira");
  await capture(page, "checklist");

  await startWithPhotos(page, photos);
  const pieces = [
    { name: "Speckled Mug", price: "42", quantity: "6" },
    { name: "Rust Vase", price: "29", quantity: "2" },
  ];
  for (const [index, piece] of pieces.entries()) {
    await cell(page, "Name", index + 1).fill(piece.name);
    await cell(page, "Price", index + 1).fill(piece.price);
    await cell(page, "Quantity", index + 1).fill(piece.quantity);
  }
  await waitForUploads(page);
  await page.getByLabel("Title (optional)").fill("January Kiln");
  await capture(page, "items");
  await capture(page, "demand", heading(page, "How much demand do you expect?"));
  await page.getByRole("textbox", { name: "Limit per customer" }).fill("0");
  await shipToGermany(page, "6.90", "1.50");
  const dropId = await publish(page);

  // Ada must stay without an address, which the tutorial shows her entering.
  const { items } = await nora("GET", `/v1/drops/${dropId}`);
  const orderId = await buyShipped(nora, dropId, "Nora Lind", 2, items[0].sku);
  await buyShipped(ben, dropId, "Ben Okafor", 1, items[1].sku);
  await expect.poll(() => page.goto("/studio/shipping").then(() => page.locator(".orders li").count())).toBe(2);
  await page.getByLabel("Select all 2").check();
  await capture(page, "shipping");
  await page.getByRole("button", { name: "Ship selected" }).click();
  await page.getByLabel("Carrier").fill("DHL");
  await capture(page, "tracking");
  await page.getByRole("button", { name: "Mark 2 orders as shipped" }).click();
  await expect(page.locator("main").getByRole("status")).toContainText("marked as shipped");

  await page.goto(`/studio/drops/${dropId}`);
  await capture(page, "sales");
  await page.goto(`/studio/orders/${orderId}/refund`);
  await capture(page, "refund");
});

test("a buyer's cart and waiting room", async ({ newVisitor, nora, ben }) => {
  const page = await newVisitor(DEVICE);
  await signIn(page, "ben@demo.example", "demo-copper-kettle-7", `/drops/${(await demoDrop(nora, "Winter Kiln")).id}`);
  for (const [index, name] of ["Tall bottle", "Tenmoku bowl"].entries()) {
    await addButton(page, name).click();
    await expectInCart(page, index + 1);
  }
  await capture(page, "cart");
  await cancelCarts(ben);

  const room = await demoDrop(nora, "River Firing");
  const picks = ["piece-2", "piece-1", "piece-3"].map((sku) => ({ sku }));
  await ben("PUT", `/v1/drops/${room.id}/entry`, { picks });
  await page.goto(`/drops/${room.id}`);
  await expect(page.getByText("You're in the waiting room.").filter({ visible: true }).first()).toBeVisible();
  await capture(page, "room");
});
