// A plant shop in California adds sales tax, and does not ship to Hawaii.
// tests/external/shipping_shops.rs runs these tests in order, and moves the clock by days between them.
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { addDestination, addItem, day, findDrop, openPlanner, setDates, setTitle } from "../support/month.js";
import { capture, cell, PHONE, publish } from "../support/selling.js";
import { checkoutEmail, idInUrl, pay, payButton, reserveButton, signIn } from "../support/steps.js";

const { PASSWORD } = process.env;
const AMERICAN = { locale: "en-US", timezoneId: "America/Los_Angeles" };

async function signedIn(newVisitor, name, path, device = {}) {
  const page = await newVisitor({ ...device, ...AMERICAN });
  await signIn(page, `${name}@example.com`, PASSWORD, path);
  return page;
}

/** Reserves a plant, and fills in an address. A guest leaves an email address. */
async function orderTo(page, dropId, state, zip) {
  await page.goto(`/drops/${dropId}`);
  await reserveButton(page).click();
  await expect(page.locator("#totals")).toContainText("plus tax");
  if (await checkoutEmail(page).isVisible()) await checkoutEmail(page).fill(`${crypto.randomUUID()}@example.com`);
  await page.getByLabel("Full name").fill("Robin Alder");
  await page.getByLabel("Street address").fill("12 Elm Street");
  await page.getByLabel("City").fill("Springfield");
  await page.getByLabel("ZIP code").fill(zip);
  await page.getByLabel("State", { exact: true }).selectOption(state);
}

test("a plant shop plans sales tax in its own state, and excludes Hawaii", async ({ newVisitor }) => {
  const seller = await signedIn(newVisitor, "nursery", "/studio/seller-details");
  await seller.locator("[name=kind][value=trader]").check();
  await seller.locator("[name=legal_name]").fill("Fern Hollow LLC");
  await seller.locator("[name=address]").fill("4 Nursery Road\nOakland, CA 94607");
  await seller.locator("main [name=email]").fill("hello@fern-hollow.example");
  await seller.locator("main").getByRole("button", { name: "Save", exact: true }).click();
  await seller.waitForURL(/saved/);

  await openPlanner(seller);
  await addItem(seller, { name: "Staghorn fern", price: 40, quantity: 12 });
  await setTitle(seller, "Ferns");
  await setDates(seller, { opens: `${day(2)}T09:00` });
  await seller.getByLabel("Yes, ask customers for an address").check();
  await expect(cell(seller, "Country or state", 1)).toHaveValue("United States");
  await expect(seller.getByLabel("Add tax at checkout")).toBeChecked();
  await cell(seller, "Postage", 1).fill("8");
  await addDestination(seller, 2, { "Country or state": "California", Postage: "8", "Tax %": "7.25" });
  await addDestination(seller, 3, { "Country or state": "Calif.", Postage: "Not shipped" });
  await seller.getByRole("button", { name: "Publish drop" }).first().click();
  await expect(seller.locator("#rates")).toContainText("“Calif.” in row 3 is the same place as “California” in row 2.");
  await capture(seller, "plants-rows-twice", { fullPage: true });
  await cell(seller, "Country or state", 3).fill("Hawaii");
  const dropId = await publish(seller);
  expect(await (await seller.request.get(`/v1/drops/${dropId}`)).json()).toMatchObject({ status: "upcoming" });
});

test("the ferns go on sale with tax only in California", async ({ newVisitor }) => {
  const islander = await newVisitor({ ...PHONE, ...AMERICAN });
  const dropId = await findDrop(islander, "Ferns");
  await islander.goto(`/drops/${dropId}`);
  await expect(islander.locator("main")).toContainText("not shipped to Hawaii · plus tax");
  await capture(islander, "plants-drop", { fullPage: true });
  await orderTo(islander, dropId, "Hawaii", "96813");
  await expect(islander.getByText("This order cannot be shipped to Hawaii.")).toBeVisible();
  await capture(islander, "plants-hawaii", { fullPage: true });

  const oregonian = await newVisitor(AMERICAN);
  await orderTo(oregonian, dropId, "Oregon", "97301");
  await expect(oregonian.locator("#totals")).not.toContainText(/tax/i);
  await expect(payButton(oregonian)).toHaveText("Pay $48");
  await pay(oregonian);

  const neighbor = await signedIn(newVisitor, "dana", "/orders", PHONE);
  await orderTo(neighbor, dropId, "California", "94607");
  await expect(payButton(neighbor)).toHaveText("Pay $51.48");
  await capture(neighbor, "plants-california", { fullPage: true });
  expect([...(await accessibilityViolations(neighbor)), ...(await horizontalScroll(neighbor))]).toEqual([]);
  await pay(neighbor);
});

test("the plant shop refunds shipping and its tax a week later", async ({ newVisitor }) => {
  const neighbor = await signedIn(newVisitor, "dana", "/orders", PHONE);
  await neighbor.locator("main a[href^='/orders/ord_']").first().click();
  await neighbor.waitForURL("**/orders/ord_*");
  const orderId = idInUrl(neighbor);

  const seller = await signedIn(newVisitor, "nursery", "/studio");
  await seller.goto(`/studio/orders/${orderId}`);
  await expect(seller.locator("main")).toContainText("Tax (7.25%)");
  await capture(seller, "plants-order", { fullPage: true });
  await seller.getByRole("link", { name: "Refund", exact: true }).click();
  await seller.locator("[name=what][value=part]").check();
  await seller.locator("[name=shipping]").check();
  await seller.getByRole("button", { name: "Review refund" }).click();
  await capture(seller, "plants-refund", { fullPage: true });
  await seller.getByRole("button", { name: "Refund $8.58" }).click();
  await expect(seller.locator("main")).toContainText("Partially refunded");

  await expect(async () => {
    await neighbor.goto(`/orders/${orderId}/receipt`);
    await expect(neighbor.getByRole("row", { name: "Tax after refunds" })).toContainText("$2.90", { timeout: 500 });
  }).toPass();
  await expect(neighbor.getByRole("row", { name: "Tax (7.25%)" })).toContainText("$3.48");
  await capture(neighbor, "plants-receipt", { fullPage: true });
});
