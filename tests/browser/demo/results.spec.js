// What a buyer on a phone sees after a press, and what the page says while others hold or buy the pieces.
import { expect, test } from "../support/fixtures.js";
import { addButton, capture, expectInCart, goToCheckout, PHONE } from "../support/selling.js";
import { payButton, signInAs, watchDrop } from "../support/steps.js";

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function createKiln(seller, names) {
  const items = [];
  for (const sku of names) {
    const product = await seller("POST", "/v1/products", { name: sku, price: { amount: 8_400, currency: "EUR" } });
    items.push({ sku, stock: 1, product_id: product.id });
  }
  return seller("POST", "/v1/drops", { product_id: items[0].product_id, title: "Tiny Kiln", cart: true, items });
}

test("Add keeps the focus when the live update is faster than its response", async ({ newVisitor, nora }) => {
  const drop = await createKiln(nora, ["Vase", "Jug"]);
  const page = await newVisitor(PHONE);
  await watchDrop(page, drop.id);
  await page.route("**/cart*", async (route) => {
    const response = await route.fetch();
    await expect(page.locator('[data-item="1"]')).toHaveAttribute("data-state", "held");
    await expect(page.locator("#items :focus")).toHaveCount(0);
    await route.fulfill({ response });
  });

  await addButton(page, "Jug").press("Enter");
  await expectInCart(page, 1);
  await expect(page.locator('[data-item="1"] button:focus')).toBeVisible();
});

test("a refusal covers no button of the pressed row", async ({ newVisitor, nora, ben }) => {
  const drop = await createKiln(nora, ["Vase", "Jug", "Bowl", "Mug", "Cup", "Jar"]);
  const page = await newVisitor(PHONE);
  await page.route("**/live?*", (route) => route.abort());
  await page.goto(`/drops/${drop.id}`);
  await ben("POST", "/v1/orders", { drop_id: drop.id, sku: "Cup", quantity: 1 });

  await addButton(page, "Cup").evaluate((add) => scrollBy(0, add.getBoundingClientRect().bottom - innerHeight + 20));
  await addButton(page, "Cup").evaluate((add) => add.click());
  await expect(page.getByRole("alert").getByText("Someone was faster")).toBeInViewport({ ratio: 1 });
  await capture(page, "results-refusal");

  const dock = await page.locator(".dock").boundingBox();
  for (const next of [button(page, "Waitlist: Cup"), addButton(page, "Jar")]) {
    const { y, height } = await next.boundingBox();
    expect(y + height).toBeLessThanOrEqual(dock.y);
  }
});

test("a drop is all in carts until it is paid for, and then nobody is next", async ({ newVisitor, nora, ben }) => {
  const drop = await createKiln(nora, ["Vase", "Jug"]);
  const page = await newVisitor(PHONE);
  await signInAs(page, "buyer");
  await watchDrop(page, drop.id);
  const order = await ben("POST", "/v1/orders", { drop_id: drop.id, sku: "Vase", quantity: 1 });
  await ben("PUT", `/v1/orders/${order.id}/lines/Jug`, { quantity: 1 });
  await expect(page.locator(".phase")).toHaveText("All in carts");
  await expect(page.getByText("Sold out")).toHaveCount(0);
  await capture(page, "results-in-carts");

  await button(page, "Waitlist: Vase").click();
  await expect(page.getByText("You're next for Vase.")).toBeVisible();
  await ben("POST", `/v1/orders/${order.id}/pay`, { payment_method: "pm_card_ok" });
  await expect(page.locator(".phase")).toHaveText("Sold out");
  await expect(page.getByText("Vase is sold out.").first()).toBeVisible();
  await expect(page.getByText("You're next")).toHaveCount(0);
  await capture(page, "results-sold");
});

test("the terms come before the timer, and their tick and the title follow a decline", async ({ newVisitor, nora }) => {
  const statement = "I understand that each piece is handmade";
  const text = `Returns within 14 days.\n\n${"Glazes vary. ".repeat(200)}`;
  await nora("PUT", "/v1/me/terms", { text, statement });
  const drop = await createKiln(nora, ["Vase", "Jug"]);
  const page = await newVisitor(PHONE);
  await signInAs(page, "buyer");
  await page.goto(`/drops/${drop.id}`);
  await expect(page.getByText(statement)).toBeVisible();
  await capture(page, "results-terms", { fullPage: true });

  await addButton(page, "Vase").click();
  await goToCheckout(page);
  await expect(page).toHaveTitle(/^Checkout · /);
  await page.getByLabel(statement).check();
  await page.locator("[name=payment_method][value=pm_card_declined]").check();
  await payButton(page).click();
  await expect(page.locator("#decline")).toBeVisible();
  await expect(page.getByLabel(statement)).toBeChecked();
  await expect(page).toHaveTitle(/declined/);

  await page.locator("[name=payment_method][value=pm_card_ok]").check();
  await payButton(page).click();
  await expect(page).toHaveTitle(/^Order confirmed · .* · Live Drops$/);
});
