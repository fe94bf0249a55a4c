// What sellers do.
import { placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { idInUrl, publishDrop, signInAs } from "../support/steps.js";

test("a seller creates a drop and watches it sell", { tag: "@first-tier" }, async ({ page, ben, nora }) => {
  await signInAs(page, "seller");
  await page.goto("/studio/products/new");
  await page.getByLabel("Name", { exact: true }).fill("Bottle Lamp");
  await page.getByLabel("Price").fill("24.50");
  await page.getByRole("button", { name: "Continue to drop" }).click();
  await publishDrop(page, { quantity: 20, limit: 20 });
  const dropId = idInUrl(page);

  const sold = page.locator("#numbers b");
  await expect(sold).toHaveText("0");
  await placeOrder(ben, dropId);
  await expect(sold).toHaveText("1");
  await expect(page.getByRole("img", { name: /^Chart of sales: 1 / })).toBeVisible();
  await page.locator("summary", { hasText: "More actions" }).click();

  const orders = page.locator("#orders li");
  await expect(orders).toHaveCount(1);
  for (let count = 0; count < 10; count += 1) await placeOrder(ben, dropId);
  await expect(sold).toHaveText("11");
  await expect(orders, "only the newest orders are listed").toHaveCount(10);

  // Sales have left the menu open.
  await page.getByRole("button", { name: "Pause" }).click();
  await expect(page.getByRole("button", { name: "Resume" })).toBeVisible();
  await nora("POST", `/v1/drops/${dropId}/resume`);
  await page.getByRole("link", { name: "Share", exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByText("Download PNG").click()]);
  expect(download.suggestedFilename()).toBe("qr.png");

  await page.goto(`/studio/drops/${dropId}`);
  await page.locator("summary", { hasText: "More actions" }).click();
  await page.getByRole("link", { name: "Cancel drop" }).click();
  await page.getByRole("button", { name: "Cancel drop and refund €269.50" }).click();
  await expect(page.locator("#heading .status-line b")).toHaveText("Cancelled");
});
