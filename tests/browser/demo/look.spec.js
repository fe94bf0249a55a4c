// A creator chooses a style, a colour and a banner in the studio.
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { CONVERSION, sampleFile } from "../support/photos.js";
import { PHONE, signUpAsSeller } from "../support/selling.js";

const BANNER = { name: "banner.jpg", mimeType: "image/jpeg", buffer: sampleFile("banner-pots") };

async function chooseLook(page, name, updatePreview) {
  const choose = (label) => page.getByRole("radio", { name: label }).check();
  const preview = page.locator(".look-preview:visible");
  const hero = preview.locator(".hero");
  const banner = preview.locator(".banner img");
  await signUpAsSeller(page, name);
  await page.goto("/studio/look");

  await choose("Market");
  await choose("Pink");
  await expect(preview).toHaveAttribute("data-style", "market");
  await expect(hero).toHaveCSS("background-color", "rgb(242, 167, 184)");

  await choose("Another colour");
  await page.getByLabel("Colour code").fill("18, 52, 86");
  await page.locator("[type=file]").setInputFiles(BANNER);
  await updatePreview();
  await expect(banner).toBeVisible(CONVERSION);
  await expect(hero).toHaveCSS("background-color", "rgb(18, 52, 86)");

  await page.getByRole("button", { name: "Save" }).click();
  await page.waitForURL(/saved/);
  await expect(page.getByLabel("Colour code")).toHaveValue("#123456");
  await expect(banner).toBeVisible();
  await page.getByLabel("Remove the banner").check();
  await expect(banner).toBeHidden();
}

test("the preview of a look follows each choice", async ({ newVisitor }) => {
  const page = await newVisitor(PHONE);
  await chooseLook(page, "Fernhill Clay", () => {});
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

  await page.locator("[type=file]").setInputFiles({ ...BANNER, buffer: Buffer.from("A shopping list") });
  await expect(page.getByText("This is not a JPEG, PNG or WebP picture.")).toBeVisible(CONVERSION);

  await page.getByRole("link", { name: "See your page" }).click();
  await expect(page.locator(".hero:has(h1)")).toHaveCSS("background-color", "rgb(18, 52, 86)");
});

test("a look is previewed and saved without JavaScript", async ({ newVisitor }) => {
  const page = await newVisitor({ ...PHONE, javaScriptEnabled: false });
  await chooseLook(page, "Millbrook Clay", () => page.locator("[name=preview]").click(CONVERSION));
});
