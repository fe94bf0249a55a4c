// Payments that leave the shop's page. tests/external/sale.rs runs this test, with the Stripe double.
import { apiClient } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { paidOrder, payButton, reserve, signUpFromDrop } from "../support/steps.js";

const { CREATOR, STRANGER, PASSWORD } = process.env;

/** @param {string} currency @returns {Promise<string>} The path of a new drop that offers all methods. */
async function openDrop(currency, amount = 2_400) {
  const seller = await apiClient(CREATOR, PASSWORD);
  const product = await seller("POST", "/v1/products", { name: "Soap", price: { amount, currency } });
  const drop = await seller("POST", "/v1/drops", { product_id: product.id, stock: 1, payment_methods: ["all"] });
  await expect(async () => {
    expect((await seller("GET", `/v1/drops/${drop.id}/payment_methods`)).items).toHaveLength(2);
  }).toPass();
  return `/drops/${drop.id}`;
}

/** @param {import("@playwright/test").Page} page @param {string} type */
async function payWith(page, type) {
  await page.getByLabel("Way to pay").selectOption(type);
  await payButton(page).click();
}

/** @param {import("@playwright/test").Page} page */
async function payByCard(page) {
  await page.frameLocator("#card-field iframe").getByLabel("Card number").fill("4242424242424242");
  await payButton(page).click();
}

test("a buyer gives up at the bank, goes back, and approves in another browser", async ({ newVisitor }) => {
  const page = await newVisitor();
  await page.goto(await openDrop("EUR"));
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);

  await payWith(page, "ideal");
  await page.getByRole("button", { name: "Give up" }).click();
  await expect(page.locator("#decline")).toContainText("The payment was not approved. Your order is still reserved.");

  await payWith(page, "ideal");
  await page.waitForURL("**/bank/*");
  await page.goBack();
  await expect(page.getByRole("link", { name: "Continue to iDEAL" })).toBeInViewport();
  await page.getByRole("button", { name: "Pay another way" }).click();

  await payWith(page, "ideal");
  await page.waitForURL("**/bank/*");
  const app = await newVisitor();
  await app.goto(page.url());
  await app.getByRole("button", { name: "Approve" }).click();
  await expect(app.getByRole("heading", { name: "Payment received" })).toBeVisible();
  await page.goBack();
  await expect(paidOrder(page)).toBeVisible();

  // Swish has no URL to follow. Stripe's script takes over.
  await page.goto(await openDrop("SEK"));
  await reserve(page);
  await payWith(page, "swish");
  await page.frameLocator("iframe[title='Your bank']").locator("button[name=success][value=true]").click();
  await expect(paidOrder(page)).toBeVisible();

  // Stripe leaves Swish out for a limit that the shop does not know, and a card pays at once.
  await page.goto(await openDrop("SEK", 12_000_000));
  await reserve(page);
  await payByCard(page);
  await expect(paidOrder(page)).toBeVisible();

  // So it does if Stripe's script refuses a method.
  await page.addInitScript(() => Object.assign(window, { testRefusedType: "ideal" }));
  await page.goto(await openDrop("EUR"));
  await reserve(page);
  await payByCard(page);
  await expect(paidOrder(page)).toBeVisible();
});
