// Steps from a seller's sign-up to a fulfilled order of a drop with many items.
import { join } from "node:path";
import { expect } from "@playwright/test";

import { CONVERSION, takePhoto } from "./photos.js";
import { giveEmail, idInUrl, mailedCode, pay } from "./steps.js";

export const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true, locale: "en-GB" };

const ADDRESS = { name: "Mara Lind", line1: "Hauptstraße 5", postal_code: "01067", city: "Dresden" };

/** Saves the page in the folder `SCREENSHOTS`, if that is set. */
export async function capture(page, name, options = {}) {
  const folder = process.env.SCREENSHOTS;
  if (!folder) return;
  // What stays in view would otherwise be in the middle of the picture.
  if (options.fullPage) await page.evaluate(() => scrollTo(0, 0));
  await page.screenshot({ path: join(folder, `${name}.png`), ...options });
}

/** Takes photos for a file input, of each motif in turn. */
export async function takePhotos(newVisitor, motifs, count) {
  const page = await newVisitor({ viewport: { width: 400, height: 400 } });
  const photos = [];
  for (let index = 0; index < count; index += 1) {
    const buffer = await takePhoto(page, `${motifs[index % motifs.length]}/${index}`);
    photos.push({ name: `IMG_${1000 + index}.jpg`, mimeType: "image/jpeg", buffer });
  }
  await page.context().close();
  return photos;
}

export async function signUpAsSeller(page, name) {
  await page.goto("/sign-up");
  await page.getByLabel("Name").fill(name);
  await page.getByLabel(/^Email/).fill(`${crypto.randomUUID()}@example.com`);
  await page.getByLabel("Password").fill("marble-heron-4-compass");
  await page.getByLabel("I want to sell products here").check();
  await page.getByRole("button", { name: "Create account" }).click();
  await page.waitForURL("**/studio");
}

/** A field of the table of items. Rows count from 1. */
export const cell = (page, column, row) => page.getByLabel(`${column} ${row}`, { exact: true });

/** Goes from the studio's start to a table with a row for each photo. */
export async function startWithPhotos(page, photos) {
  await page.getByRole("link", { name: "Create drop" }).first().click();
  await page.waitForURL("**/studio/drops/new?items=on");
  await page.getByLabel("Add photos").setInputFiles(photos);
  await expect(page.locator("#items .piece")).toHaveCount(photos.length);
}

export const waitForUploads = (page) => expect(page.locator("#items .piece.busy")).toHaveCount(0, CONVERSION);

export async function shipToGermany(page, rate, further) {
  await page.getByLabel("Yes, ask customers for an address").check();
  await cell(page, "Country or state", 1).fill("Germany");
  await cell(page, "Postage", 1).fill(rate);
  await cell(page, "Each further", 1).fill(further);
}

/** Returns the id of the drop. */
export async function publish(page) {
  await page.getByRole("button", { name: "Publish drop" }).first().click();
  await page.waitForURL(/studio\/drops\/drp_/, CONVERSION);
  return idInUrl(page);
}

export const addButton = (page, item) =>
  page.locator("#items").getByRole("button", { name: `Add: ${item}`, exact: true });

/** Unfolds the sizes of the tile that has this item, if it has any. */
export async function showSizes(page, item) {
  const button = page.getByLabel(`Add: ${item}`, { exact: true });
  const folded = page.locator(".choices:not([open])", { has: button });
  if (await folded.count()) await folded.locator("summary").click();
}

export const expectInCart = (page, units) =>
  expect(page.locator("#cart summary").first()).toContainText(units === 1 ? "1 item ·" : `${units} items ·`);

/** Holds a first item for a stranger, who confirms their email address as a protected drop asks. */
export async function addAsStranger(page, item) {
  const email = `${crypto.randomUUID()}@example.com`;
  await showSizes(page, item);
  await addButton(page, item).click();
  await giveEmail(page, email);
  await enterCode(page, email);
}

export async function enterCode(page, email) {
  const field = page.locator("[name=email_code]");
  await field.fill(await mailedCode(new URL(page.url()).origin, email));
  await field.press("Enter");
  await expectInCart(page, 1);
}

export async function goToCheckout(page) {
  await page.getByRole("link", { name: "Checkout" }).click();
  await page.waitForURL("**/orders/*");
}

export async function fillAddress(page) {
  for (const [name, value] of Object.entries(ADDRESS)) await page.locator(`#checkout [name=${name}]`).fill(value);
}

/** Pays `total` at the checkout that the page shows. */
export async function payTotal(page, total) {
  await expect(page.getByRole("button", { name: `Pay ${total}`, exact: true })).toBeVisible();
  await pay(page);
}

/** Ships the seller's only order. */
export async function shipOrder(page) {
  await expect.poll(() => page.goto("/studio/shipping").then(() => page.locator(".orders li").count())).toBe(1);
  await page.locator(".orders li").getByRole("checkbox").check();
  await page.getByRole("button", { name: "Ship selected" }).click();
  await page.getByLabel("Carrier").fill("DHL");
  await page.getByRole("button", { name: "Mark 1 order as shipped" }).click();
  await expect(page.locator("main").getByRole("status")).toContainText("marked as shipped");
}
