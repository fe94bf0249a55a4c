// The home page, readable links and search.
import { createDrop, fromNow, placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { waitForHtmx } from "../support/steps.js";

test("a card follows its drop and leads to a readable link", async ({ page, nora, ada }) => {
  const drop = await createDrop(nora, { stock: 2 });
  const badge = page.locator(`#badge-${drop.id}`);
  // The search index may be a moment behind.
  await expect.poll(() => page.goto("/").then(() => badge.count())).toBe(1);
  await expect(badge).toHaveText("2 left");
  await waitForHtmx(page);
  await placeOrder(ada, drop.id, { quantity: 2 });
  await expect(badge).toHaveText("Sold out");
  await page.locator(".card", { has: badge }).getByRole("link").first().click();
  await expect(page).toHaveURL(/\/@atelier-nora\/[a-z0-9-]+$/);
  await expect(page.locator(`#state-${drop.id}`)).toBeVisible();
});

test("search filters are behind one button on a phone", async ({ page, nora }) => {
  await createDrop(nora, { stock: 1, starts_at: fromNow(3_600_000) });
  await page.setViewportSize({ width: 390, height: 700 });
  // The search index may be a moment behind.
  const upcoming = page.locator('main a[href*="status=upcoming"]');
  await expect.poll(() => page.goto("/search").then(() => upcoming.count())).toBeGreaterThan(0);
  const filter = page.getByRole("link", { name: /^Coming soon/ });
  await expect(page.locator(".card img").first()).toBeInViewport({ ratio: 1 });
  await expect(filter).toBeHidden();
  await page.getByText("Filter and sort").click();
  await filter.click();
  await expect(page).toHaveURL(/status=upcoming/);
  await page.getByRole("link", { name: "Remove filter: Coming soon" }).click();
  await expect(page).not.toHaveURL(/status=/);
  await page.setViewportSize({ width: 1360, height: 900 });
  await expect(filter).toBeVisible();
});
