// A photo, from a phone to a drop that sells.
import { ensure } from "./shop.mjs";

const { CREATOR, PASSWORD, PHOTO, BUCKET } = process.env;
const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 3, hasTouch: true, isMobile: true };
const MOST_MS = 60_000;

async function sell(person, options = {}) {
  const page = await person({ ...PHONE, ...options });
  const stored = [];
  page.on("response", (response) => {
    if (BUCKET && response.url().startsWith(BUCKET) && response.request().method() === "PUT") stored.push(response.status());
  });
  await page.goto("/sign-in?next=/studio");
  await page.getByLabel("E-mail").fill(CREATOR);
  await page.getByLabel("Password").fill(PASSWORD);
  await page.locator("main").getByRole("button", { name: "Sign in", exact: true }).click();
  await page.waitForURL("**/studio");
  await page.getByRole("link", { name: "New product" }).click();

  const choice = page.locator("input[name=picture]");
  await choice.waitFor();
  const began = performance.now();
  await choice.setInputFiles(PHOTO);
  await page.getByLabel("Name").fill("Bottle Lamp");
  await page.getByLabel("Price").fill("24.50");
  // On a busy machine it takes long to make the smaller pictures of a photo.
  await page.getByRole("button", { name: "Save and schedule a drop" }).click({ timeout: MOST_MS });
  await page.getByLabel("How many are there?").fill("12", { timeout: MOST_MS });
  await page.getByRole("button", { name: "Next" }).click();
  await page.getByRole("button", { name: "Start the drop" }).click();
  await page.waitForURL(/studio\/drops\/drp_/);
  const took = performance.now() - began;
  console.log(`${(took / 1_000).toFixed(1)} s from choosing the photo to the live drop`);
  ensure(took < MOST_MS, `the drop was live after ${took} ms`);

  await page.goto(`/drops/${page.url().split("/").pop()}`);
  await page.locator("main img[src*='/pictures/']").first().waitFor();
  return stored;
}

export async function a_phones_photo_is_live_within_a_minute({ person }) {
  const stored = await sell(person);
  ensure(!BUCKET || stored.includes(200), `the browser put nothing into the bucket: ${stored}`);
}

export const a_phones_photo_is_live_without_scripts = ({ person }) => sell(person, { javaScriptEnabled: false });
