// From a photo on a phone to a live drop. tests/external/pictures.rs runs these tests.
import { expect, test } from "../support/fixtures.js";
import { CONVERSION, expectPhoto, expectPlannerAfterUpload } from "../support/photos.js";
import { idInUrl, publishDrop, signIn } from "../support/steps.js";

const { CREATOR, PASSWORD, PHOTO, BUCKET } = process.env;

test.use({ viewport: { width: 390, height: 844 }, deviceScaleFactor: 3, hasTouch: true, isMobile: true });

async function sellPhoto(page) {
  await signIn(page, CREATOR, PASSWORD, "/studio/products");
  await page.getByRole("link", { name: "Add product" }).click();
  // The upload script must have run before a file is chosen.
  await page.waitForURL("**/studio/products/new");
  await page.locator("input[name=picture]").setInputFiles(PHOTO);
  await page.getByLabel("Name", { exact: true }).fill("Bottle Lamp");
  await page.getByLabel("Price").fill("24.50");
  await page.getByRole("button", { name: "Continue to drop" }).click(CONVERSION);
  await expectPlannerAfterUpload(page);
  await publishDrop(page, { quantity: 12 });

  await page.goto(`/drops/${idInUrl(page)}`, CONVERSION);
  await expectPhoto(page);
}

test("a photo goes live", async ({ page }) => {
  const uploadStatuses = [];
  page.on("response", (response) => {
    const isBucketUpload = BUCKET && response.url().startsWith(BUCKET) && response.request().method() === "PUT";
    if (isBucketUpload) uploadStatuses.push(response.status());
  });
  await sellPhoto(page);
  if (BUCKET) expect(uploadStatuses, "the browser uploads directly to the bucket").toContain(200);
});

test.describe(() => {
  test.use({ javaScriptEnabled: false });

  test("a photo goes live without JavaScript", async ({ page }) => {
    await sellPhoto(page);
  });
});
