// What sellers do.
import { placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { idInUrl, signInAs } from "../support/steps.js";

test("a seller creates a drop and watches it sell", async ({ page, ben }) => {
  await signInAs(page, "seller");
  await page.getByRole("link", { name: "New product" }).click();
  await page.getByLabel("Name", { exact: true }).fill("Bottle Lamp");
  await page.getByLabel("Price").fill("24.50");
  await page.getByRole("button", { name: "Save and schedule a drop" }).click();
  await page.getByLabel("How many are there?").fill("20");
  await page.getByLabel("Limit per person").fill("20");
  await page.getByRole("radio", { name: /^Open/ }).check();
  await page.getByRole("button", { name: "Next" }).click();
  await page.getByRole("button", { name: "Start the drop" }).click();
  await page.waitForURL(/studio\/drops\/drp_/);
  const dropId = idInUrl(page);

  const sold = page.locator("#numbers p").filter({ hasText: "Sold" }).locator("b");
  await expect(sold).toHaveText("0");
  await placeOrder(ben, dropId);
  await expect(sold).toHaveText("1");
  await expect(page.getByRole("button", { name: "Pause" })).toBeVisible();
  await expect(page.getByText("Reschedule").first()).toBeHidden();

  const orders = page.locator("#orders tbody tr");
  await orders.locator("summary").click();
  await placeOrder(ben, dropId);
  await expect(orders).toHaveCount(2);
  await expect(orders.locator("details[open] button"), "a new order leaves an open form open").toHaveCount(1);

  // The table shows the five newest orders, and keeps an older one whose form is open.
  for (let count = 0; count < 10; count += 1) await placeOrder(ben, dropId);
  await expect(sold).toHaveText("12");
  await expect(orders).toHaveCount(6);
  await expect(orders.last().locator("details[open] button")).toHaveCount(1);
});
