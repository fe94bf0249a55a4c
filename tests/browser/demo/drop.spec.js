// The page of a drop: its photos, and its buttons while the drop changes.
import { copyDrop, createDrop, demoDrop, fromNow, placeOrder } from "../support/api.js";
import { expectFirstScreen } from "../support/first-screen.js";
import { expect, test } from "../support/fixtures.js";
import * as selling from "../support/selling.js";
import { giveEmail, reserve, reserveButton, sizeButton, watchDrop } from "../support/steps.js";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
const items = ["S", "M"].map((sku) => ({ sku, stock: 1 }));

/** Uploads a plain photo of this size, and returns its id. */
async function uploadPhoto(page, seller, width, height) {
  await page.setViewportSize({ width, height });
  await page.setContent('<body style="background: teal">');
  return (await seller("POST", "/v1/pictures", await page.screenshot())).id;
}

test("photos keep their ratio, swipe and zoom, also without JavaScript", async ({ page, newVisitor, nora }) => {
  const pictures = [await uploadPhoto(page, nora, 600, 900), await uploadPhoto(page, nora, 900, 450)];
  const price = { amount: 2_400, currency: "EUR" };
  const product = await nora("POST", "/v1/products", { name: "Heron Tee", price, pictures });
  const drop = await nora("POST", "/v1/drops", { product_id: product.id, stock: 3 });

  for (const javaScriptEnabled of [true, false]) {
    const phone = await newVisitor({ ...PHONE, javaScriptEnabled });
    await phone.goto(`/drops/${drop.id}`);
    const photos = phone.locator("#photos img");
    const expectRatio = async (index, ratio) => {
      const loadedRatio = () => photos.nth(index).evaluate((image) => image.naturalWidth / image.naturalHeight);
      await expect.poll(loadedRatio).toBeCloseTo(ratio, 1);
      await expect(photos.nth(index), "it is neither cropped nor stretched").toHaveCSS("object-fit", "contain");
    };
    await expectRatio(0, 2 / 3);
    await expect(photos.nth(0)).toBeInViewport({ ratio: 0.99 });

    await photos.nth(0).hover();
    await phone.mouse.wheel(390, 0);
    await expect(photos.nth(1)).toBeInViewport({ ratio: 0.99 });
    await expectRatio(1, 2);

    await photos.nth(1).tap();
    await expect.poll(async () => (await photos.nth(1).boundingBox()).width).toBeGreaterThan(2 * 390);
    await expect(photos.nth(1)).toBeInViewport();
    await expectRatio(1, 2);
    await phone.getByRole("button", { name: "Close" }).tap();
    await phone.getByRole("link", { name: "Photo 1" }).tap();
    await expect(photos.nth(0)).toBeInViewport({ ratio: 0.99 });
  }
});

test("the quantity that was chosen during the countdown is reserved with one click", async ({ page, nora }) => {
  const drop = await createDrop(nora, { stock: 5, starts_at: fromNow(3_600_000) });
  await watchDrop(page, drop.id);
  await page.getByLabel("Quantity").selectOption("3");
  await expect(reserveButton(page)).toBeHidden();
  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(1_000) });
  await reserve(page);
  expect((await nora("GET", `/v1/drops/${drop.id}`)).items).toMatchObject([{ held: 3 }]);
});

test("a size that sells out offers its waitlist", async ({ page, nora, ben }) => {
  const drop = await createDrop(nora, { items });
  await watchDrop(page, drop.id);
  await placeOrder(ben, drop.id, { sku: "S" });
  await expect(sizeButton(page, "Reserve", "S")).toBeHidden();
  await expect(sizeButton(page, "Reserve", "M")).toBeVisible();

  await placeOrder(ben, drop.id, { sku: "M" });
  await expect(page.locator("#announcements")).toHaveText("Sold out.");
  await sizeButton(page, "Waitlist", "S").click();
  await giveEmail(page, `${crypto.randomUUID()}@example.com`);
  await expect(page.locator("main").getByText("You're on the waitlist, 1st in line.")).toBeVisible();
});

test("one tap on the page of a piece makes it hers, and the cart follows her", async ({ newVisitor, nora }) => {
  for (const javaScriptEnabled of [true, false]) {
    const drop = await copyDrop(nora, await demoDrop(nora, "River Firing"));
    const page = await newVisitor({ ...selling.PHONE, javaScriptEnabled });
    const add = page.getByRole("button", { name: "Add to cart" });
    await page.goto(`/drops/${drop.id}?sku=piece-2`);
    if (javaScriptEnabled) await expectFirstScreen(page, "piece", page.locator("h1"), "Only one", add);

    await add.tap();
    await selling.expectInCart(page, 1);
    await expect(page.locator("#items").getByText("In cart")).toBeVisible();
    await expect(page.getByText(/In someone's cart|Join the waitlist/).filter({ visible: true })).toHaveCount(0);
    if (javaScriptEnabled) await expectFirstScreen(page, "piece-hers", "left to pay");

    await page.locator(".maker").tap();
    const timer = page.locator(".running-cart").getByRole("timer");
    await expect(timer).toBeInViewport();
    if (javaScriptEnabled) await expectFirstScreen(page, "running-cart", timer);
    await selling.goToCheckout(page);
  }
});
