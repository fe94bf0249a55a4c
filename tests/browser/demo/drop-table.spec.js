// A seller corrects a live drop in its table, while a buyer has the drop's page open.
import { createDrop, placeOrder, SHIPS_TO } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { addItem } from "../support/month.js";
import { addButton, capture, expectInCart, PHONE } from "../support/selling.js";
import { signInAs } from "../support/steps.js";

const euros = (amount) => ({ amount, currency: "EUR" });

test("a price, a quantity and a new item are saved in one table", async ({ page, newVisitor, nora, ben }) => {
  const vase = await nora("POST", "/v1/products", { name: "Vase", price: euros(3_400) });
  const items = [
    { sku: "lantern", stock: 5, postage: euros(900) },
    { sku: "vase", stock: 1, product_id: vase.id },
  ];
  const drop = await createDrop(nora, { title: "January kiln", cart: true, items, ships_to: SHIPS_TO });
  const buyer = await newVisitor(PHONE);
  // Without live updates, the page keeps the former price.
  await buyer.route("**/live?*", (route) => route.abort());
  await buyer.goto(`/drops/${drop.id}`);

  await signInAs(page, "seller");
  await page.goto(`/studio/drops/${drop.id}`);
  await page.getByRole("link", { name: "Items and prices" }).click();
  await placeOrder(ben, drop.id, { sku: "lantern", quantity: 2, payment_method: undefined });
  await page.getByLabel("Price (EUR): Vase").fill("340");
  await page.getByLabel("Left: Lantern").fill("few");
  await addItem(page, { name: "Jar", price: 20 });
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByLabel("Left: Lantern")).toHaveAttribute("aria-invalid", "true");
  await capture(page, "table-desk", { fullPage: true });
  await page.setViewportSize(PHONE.viewport);
  await expect(page.getByRole("button", { name: "Save" })).toBeInViewport();
  await capture(page, "table-phone", { fullPage: true });
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);
  await page.getByLabel("Left: Lantern").fill("6");
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByLabel("Yes, they are new").check();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Changes saved")).toBeVisible();
  const saved = await nora("GET", `/v1/drops/${drop.id}`);
  expect(saved.items.map(({ stock }) => stock)).toEqual([8, 1, 1]);

  await addButton(buyer, "Vase").click();
  await expect(buyer.locator("#cart .notice")).toContainText("Vase now costs €340");
  await expect(buyer.locator("#items")).toContainText("€340");
  await capture(buyer, "table-new-price");
  await addButton(buyer, "Vase").click();
  await expectInCart(buyer, 1);
});

test("Save does not lose a number of sales elsewhere", async ({ page, nora }) => {
  const drop = await createDrop(nora, { stock: 9 });
  await signInAs(page, "seller");
  await page.goto(`/studio/drops/${drop.id}/items?sku=default`);
  const sold = page.locator(".sold-elsewhere input");
  await sold.fill("2");

  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Changes saved")).toBeVisible();
  expect((await nora("GET", `/v1/drops/${drop.id}`)).items[0].available).toBe(7);
});
