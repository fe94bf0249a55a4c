// The page of a drop: its photos, and its form while the drop changes.
import { createDrop, fromNow, placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { reserveButton, watchDrop } from "../support/steps.js";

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

test("what was filled in during the countdown is reserved with one key press", async ({ page, nora }) => {
  const drop = await createDrop(nora, { items, starts_at: fromNow(3_600_000) });
  await watchDrop(page, drop.id);
  await page.getByRole("radio", { name: "M" }).check();
  await page.getByLabel("Email").fill(`${crypto.randomUUID()}@example.com`);
  await expect(reserveButton(page)).toBeHidden();
  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(1_000) });
  await expect(reserveButton(page)).toBeVisible();
  await page.getByLabel("Email").press("Enter");
  await page.waitForURL("**/orders/*");
  expect((await nora("GET", `/v1/drops/${drop.id}`)).items).toMatchObject([{ held: 0 }, { held: 1 }]);
});

test("a size that sells out stays selected and offers its waitlist", async ({ page, nora, ben }) => {
  const drop = await createDrop(nora, { items });
  await Promise.all([page.waitForResponse(/\/live\?/), page.goto(`/drops/${drop.id}?sku=S`)]);
  await placeOrder(ben, drop.id, { sku: "S" });
  await expect(page.getByRole("radio", { name: "S sold out" })).toBeChecked();
  await expect(reserveButton(page)).toBeHidden();
  await page.getByRole("radio", { name: /^M/ }).check();
  await expect(reserveButton(page)).toBeVisible();

  await placeOrder(ben, drop.id, { sku: "M" });
  await expect(page.locator("#announcements")).toHaveText("Sold out.");
  await page.getByLabel("Email").fill(`${crypto.randomUUID()}@example.com`);
  await page.getByLabel("Email").press("Enter");
  await expect(page.getByText("You're on the waitlist, 1st in line.")).toBeVisible();
});
