// Uploading photos, and waiting for a node to convert them.
import { expect } from "@playwright/test";

import { nodes, TIMEOUT_MS } from "./environment.js";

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

/** Uploads a photo of one of the demo's drawings, and returns its id. */
export async function photograph(newVisitor, seller, viewport, motif) {
  const page = await newVisitor({ viewport });
  await page.goto("/robots.txt");
  await page.setContent(
    `<body style="margin: 0"><img src="${nodes[0]}/art/${motif}" style="display: block; width: 100vw; height: 100vh; object-fit: cover">`,
  );
  const { id } = await seller("POST", "/v1/pictures", await page.screenshot({ type: "jpeg" }));
  await page.context().close();
  return id;
}
