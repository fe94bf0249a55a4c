// A streetwear label sells sizes, swaps one, and ships an order in two parcels, all from the studio.
// tests/external/shipping_shops.rs runs these tests in order, and moves the clock by days between them.
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import * as month from "../support/month.js";
import * as selling from "../support/selling.js";
import { checkoutEmail, signIn, signInLink } from "../support/steps.js";

const { PASSWORD } = process.env;
const { addButton, capture, expectInCart, PHONE } = selling;

const audit = async (page) =>
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

const notice = (page) => page.locator("main").getByRole("status");

async function phoneOf(newVisitor, name, path) {
  const page = await newVisitor(PHONE);
  await signIn(page, `${name}@example.com`, PASSWORD, path);
  return page;
}

/** The page of Kim's only order. */
async function kimsOrder(newVisitor) {
  const kim = await phoneOf(newVisitor, "kim", "/orders");
  await kim.locator("main a[href^='/orders/ord_']").first().click();
  await kim.waitForURL("**/orders/ord_*");
  return kim;
}

/** Takes one unit of each item to the checkout. A guest leaves an email address. */
async function checkOut(buyer, items) {
  await buyer.goto(`/drops/${await month.findDrop(buyer, "Spring capsule")}`);
  const isGuest = await signInLink(buyer).isVisible();
  for (const [index, item] of items.entries()) {
    await selling.showSizes(buyer, item);
    await addButton(buyer, item).click();
    await expectInCart(buyer, index + 1);
  }
  await selling.goToCheckout(buyer);
  if (isGuest) await checkoutEmail(buyer).fill(`${crypto.randomUUID()}@example.com`);
}

async function buy(buyer, items, total) {
  await checkOut(buyer, items);
  await selling.fillAddress(buyer);
  await selling.payTotal(buyer, total);
}

async function swapFor(label, size) {
  await label.getByRole("radio", { name: `· ${size}` }).check();
  await label.getByLabel("Can be sold again").check();
  await label.getByRole("button", { name: "Swap" }).click();
}

test("a streetwear label plans a capsule for the day after tomorrow", async ({ newVisitor }) => {
  const label = await newVisitor({ locale: "en-GB", timezoneId: "Europe/Berlin" });
  await signIn(label, "label@example.com", PASSWORD, "/studio/drops");
  await month.openPlanner(label);
  await month.addItem(label, { name: "Heron Tee", price: 35 });
  await month.addSizes(label, { S: 1, M: 6, L: 6 });
  await month.addItem(label, { name: "Heron Cap", price: 25, quantity: 6 });
  await selling.shipToGermany(label, "4.90", "1");
  await month.addItem(label, { name: "Lookbook PDF", price: 5, quantity: 9, shipping: "none" });
  await month.setTitle(label, "Spring capsule");
  await month.setDates(label, { opens: `${month.day(2)}T18:00`, ends: `${month.day(7)}T18:00` });
  await capture(label, "streetwear-planner", { fullPage: true });
  const dropId = await selling.publish(label);
  expect(await (await label.request.get(`/v1/drops/${dropId}`)).json()).toMatchObject({ status: "upcoming" });
});

test("the capsule opens and sells sizes and a download", async ({ newVisitor }) => {
  await buy(await newVisitor(PHONE), ["Heron Tee · S"], "€39.90");
  await buy(await phoneOf(newVisitor, "kim", "/orders"), ["Heron Tee · M", "Heron Cap"], "€65.90");

  const reader = await newVisitor(PHONE);
  await checkOut(reader, ["Heron Cap", "Lookbook PDF"]);
  reader.once("dialog", (question) => question.accept());
  await reader.getByRole("group", { name: "Heron Cap" }).getByRole("button", { name: "Remove" }).click();
  await expect(reader.locator("#address"), "a download needs no address").toHaveCount(0);
  await selling.payTotal(reader, "€5");
});

test("the label swaps a size and ships the first parcel", async ({ newVisitor }) => {
  const buyer = await kimsOrder(newVisitor);
  const label = await phoneOf(newVisitor, "label", "/studio/shipping");
  await label.locator(".orders li", { hasText: "Heron Cap" }).getByRole("link").click();
  await label.locator(".list-row", { hasText: "Heron Tee" }).getByRole("link", { name: "Swap" }).click();
  await swapFor(label, "S");
  await expect(label.getByRole("alert")).toContainText("None of that item is left");
  await swapFor(label, "L");
  await expect(notice(label)).toContainText("swapped");

  await label.getByLabel("Carrier").fill("DHL");
  await label.getByLabel("Tracking number").fill("00340434161094042557");
  await label.getByText("Ship only some of the items").click();
  await label.getByRole("spinbutton", { name: "Heron Cap" }).fill("0");
  await capture(label, "streetwear-first-parcel", { fullPage: true });
  await audit(label);
  await label.getByRole("button", { name: "Mark as shipped" }).click();
  await expect(notice(label)).toContainText("still to ship");
  await capture(label, "streetwear-partly-shipped", { fullPage: true });
  await expect(buyer.getByRole("heading", { level: 1 })).toHaveText("Part of your order has shipped");
  await expect(buyer.locator("#order")).toContainText("Still to come: 1 × Heron Cap");
  await capture(buyer, "streetwear-buyer", { fullPage: true });
  await audit(buyer);
});

test("the label ships the second parcel after the drop has ended", async ({ newVisitor }) => {
  const buyer = await kimsOrder(newVisitor);
  const label = await phoneOf(newVisitor, "label", "/studio/drops");
  await label.getByRole("link", { name: "Spring capsule" }).first().click();
  await expect(label.locator("#heading")).toContainText("Ended");
  await label.goto("/studio/shipping");
  const rest = label.locator(".orders li", { hasText: "Heron Cap" });
  await expect(rest).not.toContainText("Heron Tee");
  await rest.getByRole("checkbox").check();
  await capture(label, "streetwear-list", { fullPage: true });
  await label.getByRole("button", { name: "Ship selected" }).click();
  await label.getByRole("button", { name: "Mark 1 order as shipped" }).click();
  await expect(label.locator(".orders li"), "the other buyer's order").toHaveCount(1);
  await expect(buyer.getByRole("heading", { level: 1 })).toHaveText("Your order has shipped");
  await expect(buyer.locator("#order")).toContainText("1 × Heron Tee, L");
});
