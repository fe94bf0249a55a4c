// A shop that approves its sellers and pays them with Connect.
import { expect, test } from "../support/fixtures.js";
import { idInUrl, pay, publishDrop, reserve, signIn } from "../support/steps.js";

const { PASSWORD, APPLICANT, BUYER, OPERATOR } = process.env;
const PHONE = { viewport: { width: 390, height: 844 } };

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();

async function apply(seller) {
  await seller.getByRole("link", { name: "Start selling" }).click();
  await seller.getByLabel("Seller name").fill("Lampworks");
  await seller.getByLabel("What do you want to sell?").fill("Lamps made of bottles.");
  await press(seller, "Submit application");
  await expect(seller.getByText("Your seller application is under review")).toBeVisible();
}

async function connect(seller) {
  await seller.goto("/studio");
  await seller.locator('a[href="/studio/payments"]').first().click();
  await seller.getByLabel("Country").selectOption("DE");
  await press(seller, "Continue to Stripe");
  await press(seller, "Approve the account");
  await expect(seller.getByRole("heading", { name: "Ready to sell" })).toBeVisible();
}

async function openDrop(seller) {
  await seller.goto("/studio/products/new");
  await seller.getByLabel("Name", { exact: true }).fill("Bottle Lamp");
  await seller.getByLabel("Price").fill("40");
  await press(seller, "Continue to drop");
  await publishDrop(seller, { quantity: 20 });
  return idInUrl(seller);
}

async function report(visitor) {
  await visitor.getByRole("link", { name: "Report this product" }).click();
  await visitor.getByLabel("Type of problem").selectOption({ label: "Dangerous or prohibited product" });
  await visitor.getByLabel("Explanation").fill("The cable has no insulation.");
  await visitor.getByLabel("Name", { exact: true }).fill("Kim");
  await visitor.getByLabel("Email address").fill("kim@example.com");
  await visitor.getByLabel("I believe in good faith").check();
  await press(visitor, "Send report");
  await expect(visitor.getByRole("heading", { name: "Report received" })).toBeVisible();
}

async function takeDownAndRefund(operator) {
  await operator.goto("/ops/reports");
  await operator.getByRole("link", { name: /^rpt_/ }).click();
  await operator.getByLabel("Reason").fill("The lamp is not safe.");
  await operator.getByLabel("Ground").selectOption("illegal");
  await press(operator, "Take down");
  await operator.getByRole("link", { name: "View takedown" }).click();
  await press(operator, "Cancel and refund");
  await operator.getByRole("button", { name: /^Cancel and refund €40/ }).click();
}

/** Reloads the seller's earnings until they show this amount in that row. */
async function expectEarnings(seller, label, amount) {
  await expect(async () => {
    await seller.goto("/studio/earnings");
    expect(await seller.locator("main").innerText()).toMatch(new RegExp(`${label}\\s+${amount}\\b`));
  }).toPass();
}

test("a seller is approved, sells, and is taken down after a report", async ({ newVisitor }) => {
  const [seller, operator] = [await newVisitor(), await newVisitor()];
  const [buyer, visitor] = [await newVisitor(PHONE), await newVisitor(PHONE)];
  await signIn(seller, APPLICANT, PASSWORD, "/settings");
  await apply(seller);
  await signIn(operator, OPERATOR, PASSWORD, "/ops/sellers");
  await expect(operator.getByText("Lamps made of bottles.")).toBeVisible();
  await press(operator, "Approve");
  await expect(operator.getByText("No applications are waiting")).toBeVisible();
  await connect(seller);
  const path = `/drops/${await openDrop(seller)}`;

  await signIn(buyer, BUYER, PASSWORD, path);
  await reserve(buyer);
  await pay(buyer);
  await expectEarnings(seller, "Earnings after deductions", "€38");

  await visitor.goto(path);
  await report(visitor);
  await takeDownAndRefund(operator);
  expect((await visitor.goto(path)).status()).toBe(404);
  await expect(buyer.getByRole("heading", { name: "Refunded" })).toBeVisible();
  await expectEarnings(seller, "Earnings after deductions", "€0");
  await seller.goto("/studio");
  await expect(seller.getByText(/Bottle Lamp.* was taken down/)).toBeVisible();
});
