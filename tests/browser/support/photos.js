// Waiting for a node to convert a photo.
import { expect } from "@playwright/test";

import { TIMEOUT_MS } from "./environment.js";

/** Nodes convert photos at a low priority, which takes long on a busy machine. */
export const CONVERSION = { timeout: 5 * TIMEOUT_MS };

/** Waits until a submitted product form has led to the planner. Fails as soon as it shows an error or another page. */
export async function expectPlannerAfterUpload(page) {
  const error = page.locator("main .error:visible");
  const nextPage = page.locator("body:has(footer.end):not(:has(#pictures))");
  await error.or(nextPage).first().waitFor(CONVERSION);
  expect(await error.allTextContents(), "errors of the product form").toEqual([]);
  expect(page.url(), `the page "${await page.title()}"`).toContain("/studio/drops/new?product=");
  await page.waitForLoadState("load", CONVERSION);
}

/** Does not wait for a photo that the loaded page lacks: a form that is submitted after a failed upload has none. */
export async function expectPhoto(page) {
  const photos = page.locator("main img[src*='/pictures/']");
  expect(await photos.count(), "photos on the page").toBeGreaterThan(0);
  await expect(photos.first()).toBeVisible();
}
