// The checkout on a phone, while its order grows, expires and is reserved again.
import { createDrop, placeOrder, SHIPS_TO } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { scaled, TIMEOUT_MS } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import { capture, PHONE, payTotal } from "../support/selling.js";
import { idInUrl, payButton, signInAs } from "../support/steps.js";

/** Long enough to load the checkout and type into it. */
const HOLD_SECONDS = Math.ceil(scaled(20));

test("a hold expires while the buyer types, and is taken again", async ({ newVisitor, nora, ada }) => {
  const page = await newVisitor(PHONE);
  await signInAs(page, "buyer");
  const items = ["S", "M"].map((sku) => ({ sku, stock: 5 }));
  const drop = await createDrop(nora, { items, cart: true, ships_to: SHIPS_TO, hold_seconds: HOLD_SECONDS });
  const order = await placeOrder(ada, drop.id, { sku: "S", payment_method: undefined });
  await page.goto(`/orders/${order.id}`);
  // The demo's buyer may have an address from an earlier order.
  for (const known of await page.locator(".known summary").all()) await known.click();
  const field = (name) => page.locator(`#checkout [name=${name}]`);
  const typed = { name: "Mara Lind", line1: "Hauptstraße 5", postal_code: "01067", city: "Dres" };
  for (const [name, value] of Object.entries(typed)) await field(name).fill(value);

  await ada("PUT", `/v1/orders/${order.id}/lines/M`, { quantity: 1 });
  const news = page.getByText(/Your cart has changed\. Added: .* · M\. New total: €52\.90/);
  await expect(news).toBeInViewport({ ratio: 1 });
  await expect(payButton(page)).toHaveText("Pay €52.90");
  await capture(page, "checkout-grown");

  const again = page.getByRole("button", { name: "Reserve again" });
  await expect(again).toBeInViewport({ ratio: 1, timeout: HOLD_SECONDS * 1_000 + TIMEOUT_MS });
  await expect(field("city"), "the buyer can go on typing").toBeFocused();
  await page.keyboard.type("den");
  await expect(payButton(page)).toHaveCount(0);
  await capture(page, "checkout-expired");
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

  await nora("PATCH", `/v1/drops/${drop.id}`, { hold_seconds: 600 });
  await again.click();
  await expect(page.getByRole("heading", { name: "Nearly yours" })).toBeVisible();
  await expect.poll(() => idInUrl(page)).toMatch(/^ord_/);
  expect(idInUrl(page)).not.toBe(order.id);
  for (const [name, value] of Object.entries({ ...typed, city: "Dresden" }))
    await expect(field(name)).toHaveValue(value);

  // The dock leads to what is missing, and then to the summary with the pay button.
  const onward = page.locator("#hold").getByText("Continue");
  await field("city").clear();
  await page.getByRole("heading", { name: "Nearly yours" }).click();
  await onward.click();
  await expect(field("city")).toBeFocused();
  await page.keyboard.type("Dresden");
  await onward.click();
  await expect(payButton(page)).toBeInViewport({ ratio: 1 });
  await expect(onward, "a tap that is meant for it must not pay").toBeHidden();
  await expect(page.locator(".summary")).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("timer")).toBeInViewport({ ratio: 1 });
  await capture(page, "checkout-pay");
  await payTotal(page, "€52.90");
  await expect(page.locator("header .maker")).toContainText("Nora");
  await expect(page.getByRole("link", { name: "Back to the drop" })).toHaveAttribute("href", `/drops/${drop.id}`);
});

test("a discount code is mistyped and then applied, and the address stays", async ({ newVisitor, nora, ada }) => {
  const page = await newVisitor(PHONE);
  await signInAs(page, "buyer");
  const drop = await createDrop(nora, { stock: 5, ships_to: SHIPS_TO });
  const code = drop.id.slice(-8);
  await nora("POST", "/v1/me/discount_codes", { code, percent_off: "10", drop_id: drop.id });
  const order = await placeOrder(ada, drop.id, { payment_method: undefined });
  await page.goto(`/orders/${order.id}`);
  for (const known of await page.locator(".known summary").all()) await known.click();
  const field = (name) => page.locator(`#checkout [name=${name}]`);
  const typed = { name: "Mara Lind", line1: "Hauptstraße 5", postal_code: "01067", city: "Dresden" };
  for (const [name, value] of Object.entries(typed)) await field(name).fill(value);

  await page.getByText("Have a discount code?").click();
  const codeField = page.getByRole("textbox", { name: "Discount code" });
  await codeField.fill("WRONG");
  await codeField.press("Enter");
  await expect(page.getByRole("alert")).toContainText("no such discount code");
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

  await codeField.fill(code.toLowerCase());
  await page.getByRole("button", { name: "Apply" }).click();
  await expect(payButton(page)).toHaveText("Pay €26.50");
  for (const [name, value] of Object.entries(typed)) await expect(field(name)).toHaveValue(value);
  await capture(page, "checkout-discount");
  await payTotal(page, "€26.50");
});

test("a late response for another country keeps the caret, and applies a typed code", async ({
  newVisitor,
  nora,
  ada,
}) => {
  const page = await newVisitor(PHONE);
  await signInAs(page, "buyer");
  const austria = { country: "AT", postage: { amount: 990, currency: "EUR" } };
  const drop = await createDrop(nora, { stock: 5, ships_to: [...SHIPS_TO, austria] });
  const code = drop.id.slice(-8);
  await nora("POST", "/v1/me/discount_codes", { code, percent_off: "10", drop_id: drop.id });
  const order = await placeOrder(ada, drop.id, { payment_method: undefined });
  await page.goto(`/orders/${order.id}?country=DE`);
  for (const known of await page.locator(".known summary").all()) await known.click();
  await page.getByText("Have a discount code?").click();
  const codeField = page.getByRole("textbox", { name: "Discount code" });
  await codeField.fill(code);

  const heldRequest = new Promise((resolve) => page.route("**/orders/*/address", resolve));
  await page.locator("#checkout [name=country]").selectOption("AT");
  const name = page.locator("#checkout [name=name]");
  await name.fill("Mar Lind");
  await name.evaluate((field) => field.setSelectionRange(3, 3));
  await (await heldRequest).continue();
  await expect(payButton(page)).toHaveText("Pay €31.50");
  await page.keyboard.type("a");

  expect.soft(await name.inputValue()).toBe("Mara Lind");
  await expect(page.locator("#item")).toContainText(`Discount code ${code}`);
});
