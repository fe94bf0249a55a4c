// A baker runs three weekly menus from a phone.
// tests/external/menus.rs runs these tests in order, at 09:30 UTC on the days 0, 3 and 10 after `FIRST_DAY`.
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import * as month from "../support/month.js";
import { addButton, capture, cell, expectInCart, goToCheckout, PHONE, publish } from "../support/selling.js";
import { paidOrder, pay, signIn } from "../support/steps.js";

const { PASSWORD } = process.env;
const { day } = month;

async function phoneOf(newVisitor, name, path) {
  const page = await newVisitor({ ...PHONE, timezoneId: "UTC" });
  await signIn(page, `${name}@example.com`, PASSWORD, path);
  return page;
}

async function audit(page, name) {
  await capture(page, `menus-${name}`, { fullPage: true });
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);
}

/** The option of the pickup time that begins at this hour. */
const timeOption = (page, start) => page.getByLabel("Pickup time").locator("option", { hasText: `${start}–` });

const chooseTime = async (page, start) =>
  page.getByLabel("Pickup time").selectOption(await timeOption(page, start).getAttribute("value"));

async function checkOut(newVisitor, name, dropId, item) {
  const page = await phoneOf(newVisitor, name, "/orders");
  await page.goto(`/drops/${dropId}`);
  await addButton(page, item).click();
  await expectInCart(page, 1);
  await goToCheckout(page);
  await page.getByLabel("Name for pickup").fill(name === "kim" ? "Kim Vogel" : "Lea Roth");
  return page;
}

/** Follows a link in the heading of a menu that has ended by itself. */
async function act(page, title, action) {
  await page.goto("/studio/drops");
  await page.getByRole("link", { name: title }).first().click();
  await expect(page.locator("#heading")).toContainText("Ended");
  const link = page.getByRole("link", { name: action });
  if (!(await link.isVisible())) await page.locator("#heading .menu summary").click();
  await link.click();
}

/** Runs a menu again. Cutoff, pickup times and capacity follow by themselves. */
async function runAgain(page, { before, title, pickupDay }) {
  await act(page, before, "Run again");
  if (before === "First menu") await month.callFresh(page, ["Rye loaf", "Cinnamon bun"]);
  await page.getByRole("button", { name: "Change more" }).click();
  await page.waitForURL(/drops\/new$/);
  await expect(cell(page, "Day", 1)).toHaveValue(day(pickupDay));
  await expect(cell(page, "Max. orders", 1)).toHaveValue("1");
  await expect(page.getByLabel("Ends", { exact: true })).toHaveValue(`${day(pickupDay - 1)}T18:00`);
  await month.setTitle(page, title);
  return publish(page);
}

async function openTodaysList(page) {
  await page.goto("/studio");
  await page.getByRole("link", { name: /^Hand over / }).click();
}

const entry = (page, name) => page.locator(".pickups li", { hasText: name });

test("the first menu fills a pickup time", async ({ newVisitor }) => {
  const baker = await phoneOf(newVisitor, "baker", "/studio/drops");
  await month.openPlanner(baker);
  await month.addItem(baker, { name: "Rye loaf", price: 6.5, quantity: 20 });
  await month.addItem(baker, { name: "Cinnamon bun", price: 3, quantity: 40 });
  await month.setTitle(baker, "First menu");
  await month.setDates(baker, { ends: `${day(2)}T18:00` });
  await month.shipNothing(baker);
  await month.offerPickup(baker, "Leipzig West", [
    { day: day(3), from: "09:00", until: "10:00", orders: 1 },
    { day: day(3), from: "10:00", until: "12:00" },
  ]);
  await audit(baker, "planner");
  const dropId = await publish(baker);

  const kim = await checkOut(newVisitor, "kim", dropId, "Rye loaf");
  const lea = await checkOut(newVisitor, "lea", dropId, "Cinnamon bun");
  await chooseTime(kim, "09:00");
  await kim.getByLabel("Note to the seller").fill("Sliced, please");
  await pay(kim);
  await expect(paidOrder(kim)).toContainText("Sliced, please");

  await chooseTime(lea, "09:00");
  await lea.getByRole("button", { name: /^Pay / }).click();
  await expect(lea.locator("#pickup")).toContainText("This pickup time is full");
  await expect(timeOption(lea, "09:00")).toContainText("(full)");
  await audit(lea, "full");
  await chooseTime(lea, "10:00");
  await pay(lea);
});

test("on the first pickup day the baker is late and a buyer stays away", async ({ newVisitor }) => {
  const baker = await phoneOf(newVisitor, "baker", "/studio");
  await expect(baker.getByRole("listitem").filter({ hasText: "Hand over 2 orders" })).toContainText("Leipzig West");
  await audit(baker, "to-do");
  await act(baker, "First menu", "Pickup times, tax and message");
  await cell(baker, "From", 2).fill("11:00");
  await audit(baker, "late");
  await baker.getByRole("button", { name: "Save" }).click();
  await baker.waitForURL(/saved=1/);
  const lea = await phoneOf(newVisitor, "lea", "/orders");
  const notice = lea.getByRole("link", { name: /pickup time .* has changed/ });
  await expect(async () => {
    await lea.goto("/inbox");
    expect(await notice.count()).toBe(1);
  }).toPass();
  await notice.click();
  await expect(paidOrder(lea)).toContainText("11:00–12:00");

  await openTodaysList(baker);
  await expect(entry(baker, "Kim Vogel")).toContainText("Sliced, please");
  await audit(baker, "list");
  await baker.emulateMedia({ media: "print" });
  await capture(baker, "menus-printed", { fullPage: true });
  await expect(baker.getByRole("button").or(baker.getByRole("navigation"))).toHaveCount(0);
  await baker.emulateMedia({ media: "screen" });
  await entry(baker, "Kim Vogel").getByRole("button", { name: "No-show" }).click();
  await expect(entry(baker, "Kim Vogel").getByRole("button", { name: "Undo" })).toBeVisible();
  await entry(baker, "Lea Roth").getByRole("button", { name: "Mark collected" }).click();
  await expect(entry(baker, "Lea Roth")).toContainText("Collected");

  const dropId = await runAgain(baker, { before: "First menu", title: "Second menu", pickupDay: 10 });
  const kim = await checkOut(newVisitor, "kim", dropId, "Rye loaf");
  await chooseTime(kim, "09:00");
  await pay(kim);
  await kim.getByText("Change pickup").click();
  await chooseTime(kim, "11:00");
  await audit(kim, "move");
  await kim.getByRole("button", { name: "Save pickup" }).click();
  await expect(paidOrder(kim).locator("p", { hasText: "Leipzig West" })).toContainText("11:00–12:00");
});

test("the second menu is collected and the third opens", async ({ newVisitor }) => {
  const baker = await phoneOf(newVisitor, "baker", "/studio");
  await openTodaysList(baker);
  await entry(baker, "Kim Vogel").getByRole("link").click();
  await audit(baker, "order");
  await baker.getByRole("link", { name: "Change pickup" }).click();
  await chooseTime(baker, "09:00");
  await audit(baker, "moved-by-seller");
  await baker.getByRole("button", { name: "Save pickup" }).click();
  await expect(baker.locator("main")).toContainText("9 am–10 am");
  await baker.getByRole("button", { name: "Mark collected" }).click();
  await expect(baker.getByRole("button", { name: "Undo" })).toBeVisible();
  await baker.goto("/studio");
  await expect(baker.getByRole("link", { name: /^Hand over / })).toHaveCount(0);

  const dropId = await runAgain(baker, { before: "Second menu", title: "Third menu", pickupDay: 17 });
  const lea = await checkOut(newVisitor, "lea", dropId, "Rye loaf");
  await chooseTime(lea, "09:00");
  await pay(lea);
});
