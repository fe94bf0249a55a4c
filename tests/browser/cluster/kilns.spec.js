// A potter runs three kilns, and each takes the leftovers of the one before.
// tests/external/kilns.rs runs these tests in order and moves the clock by two weeks between them.
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { addItem, openPlanner, setDates, setTitle } from "../support/month.js";
import {
  addButton,
  capture,
  expectInCart,
  fillAddress,
  goToCheckout,
  PHONE,
  publish,
  shipToGermany,
} from "../support/selling.js";
import { pay, signIn } from "../support/steps.js";

const { PASSWORD } = process.env;
const THREE_DAYS_MS = 3 * 86_400_000;

const openStudio = (page) => signIn(page, "potter@example.com", PASSWORD, "/studio/drops");

async function buy(page, dropId, piece) {
  await signIn(page, "buyer@example.com", PASSWORD, "/orders");
  await page.goto(`/drops/${dropId}`);
  await addButton(page, piece).click();
  await expectInCart(page, 1);
  await goToCheckout(page);
  // The checkout remembers the address of an earlier order.
  if (await page.locator("#checkout [name=name]").isVisible()) await fillAddress(page);
  await pay(page);
}

/** Presses *Run again* on the page of a drop, once that has ended by itself. */
async function runAgain(page, title) {
  await page.goto("/studio/drops");
  await page.getByRole("link", { name: title }).first().click();
  await expect(page.locator("#heading")).toContainText("Ended");
  const link = page.getByRole("link", { name: "Run again" });
  if (!(await link.isVisible())) await page.locator("#heading .menu summary").click();
  await link.click();
  await page.waitForURL(/drops\/new\?from=/);
}

async function expectPieces(page, names) {
  await expect(page.locator(".repeat .row-text bdi")).toHaveText(names);
}

test("the first kiln sells one of three pieces", async ({ page, newVisitor }) => {
  await openStudio(page);
  await openPlanner(page);
  await addItem(page, { name: "Ash mug", price: 48 });
  await addItem(page, { name: "Salt bowl", price: 64 });
  await addItem(page, { name: "Tall vase", price: 120 });
  await setTitle(page, "January kiln");
  await setDates(page, { ends: new Date(Date.now() + THREE_DAYS_MS).toISOString().slice(0, 16) });
  await shipToGermany(page, "6", "2");
  await buy(await newVisitor(), await publish(page), "Ash mug");
});

test("the second kiln takes what is left of the first", async ({ page, newVisitor }) => {
  await openStudio(page);
  await runAgain(page, "January kiln");
  const firstId = new URL(page.url()).searchParams.get("from");
  await expect(page.getByText("1 from your shelf")).toHaveCount(2);
  await expectPieces(page, ["Salt bowl", "Tall vase"]);
  await capture(page, "kilns-what-is-left", { fullPage: true });
  const secondTab = await page.context().newPage();
  await secondTab.goto(page.url());

  await page.getByRole("button", { name: "Change more" }).click();
  await page.waitForURL(/drops\/new$/);
  await addItem(page, { name: "Milk jug", price: 56 });
  await setTitle(page, "February kiln");
  await buy(await newVisitor(), await publish(page), "Tall vase");

  await secondTab.getByRole("button", { name: "Publish" }).click();
  await expect(secondTab.getByRole("alert")).toContainText("Nothing was published");
  await expect(secondTab.locator("#run-exists").getByRole("link", { name: "February kiln" })).toBeVisible();
  await capture(secondTab, "kilns-second-tab");

  await secondTab.goto(`/drops/${firstId}`);
  await expect(secondTab.locator("#next-run")).toContainText("February kiln");
  await expect(secondTab.getByRole("link", { name: "Salt bowl Now in another drop" })).toBeVisible();
});

test("the third kiln offers no piece that was sold", async ({ newVisitor }) => {
  const page = await newVisitor(PHONE);
  await openStudio(page);
  await expect(async () => {
    await runAgain(page, "January kiln");
    await page.getByRole("link", { name: "Start from the latest drop" }).click({ timeout: 2_000 });
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("February kiln");
  }).toPass();
  await expect(page.locator(".repeat")).toContainText("Not on your shelf, so left out: Tall vase.");
  await expectPieces(page, ["Salt bowl", "Milk jug"]);
  await capture(page, "kilns-same-quantities");
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);
  await page.getByRole("button", { name: "Change more" }).click();
  await page.waitForURL(/drops\/new$/);
  await setTitle(page, "March kiln");
  await publish(page);

  await page.goto("/studio/products");
  const row = (name) => page.locator(".products li", { hasText: name });
  for (const name of ["Ash mug", "Tall vase"]) await expect(row(name)).toContainText("1 sold");
  for (const name of ["Salt bowl", "Milk jug"]) await expect(row(name)).toContainText("March kiln");
  await capture(page, "kilns-products", { fullPage: true });
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);
});
