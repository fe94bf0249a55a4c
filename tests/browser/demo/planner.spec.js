// From sign-up to a shared link, and the rerun of that drop.
import { accessibilityViolations, overflow } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { CONVERSION, expectPhoto, expectPlannerAfterUpload } from "../support/photos.js";
import { idInUrl, signInAs } from "../support/steps.js";

const DESK = { viewport: { width: 1360, height: 900 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const CREATED = /studio\/drops\/drp_\w+\?created/;

/** Acts on a page, and counts the screens that it shows, the fields that are set and the other presses. */
function countingUser(page) {
  const counts = { screens: new Set(), fields: 0, presses: 0 };
  page.on("framenavigated", (frame) => counts.screens.add(new URL(frame.url()).pathname));
  const field = (label) => {
    counts.fields += 1;
    return page.getByLabel(label, { exact: typeof label === "string" });
  };
  const press = (locator, options) => {
    counts.presses += 1;
    return locator.click(options);
  };
  return { counts, field, press, button: (name) => page.getByRole("button", { name, exact: true }) };
}

const readDrop = async (page, id) => (await page.request.get(`/v1/drops/${id}`)).json();

async function sellAndRerun(newVisitor, device) {
  const page = await newVisitor(device);
  const hasScripts = device.javaScriptEnabled !== false;
  const { counts, field, press, button } = countingUser(page);

  await page.goto("/sign-up");
  const photo = { name: "tee.jpg", mimeType: "image/jpeg", buffer: await page.screenshot({ type: "jpeg" }) };
  await field("Name").fill("Noor Haddad");
  await field(/^Email/).fill("noor@example.com");
  await field("Password").fill("marble-heron-4-compass");
  await field(/sell products/).check();
  await press(button("Create account"));
  await press(page.getByRole("link", { name: "Add your first product" }));

  // The upload script must have run before a file is chosen.
  await page.waitForURL("**/studio/products/new");
  await field("Name").fill("Heron Tee");
  await field("Photos").setInputFiles(photo);
  await field("Price").fill("32");
  await press(button("Continue to drop"), CONVERSION);

  await expectPlannerAfterUpload(page);
  await expect(page.getByRole("radio", { name: /^(Yes|No), /, checked: true })).toHaveCount(0);
  await field(/has sizes/).check();
  await field("Quantity 1").fill("40");
  await field("Quantity 2").fill("60");
  await field(/Yes, ask/).check();
  await field("Country 1").fill("European Union");
  await field("Rate 1").fill("4.90");
  if (hasScripts) {
    await expect(page.locator("#summary")).toContainText("Ships to 27 countries");
    expect([...(await accessibilityViolations(page)), ...(await overflow(page))]).toEqual([]);
  }
  await press(button("Publish drop"));

  await page.waitForURL(CREATED);
  const firstId = idInUrl(page);
  const link = await page.locator("[data-copy^=http]").first().getAttribute("data-copy");
  if (hasScripts) await expect(button("Copy link").first()).toBeVisible();
  expect({ screens: counts.screens.size, fields: counts.fields }).toEqual({ screens: 5, fields: 13 });

  const stranger = await newVisitor(device);
  await stranger.goto(new URL(link).pathname, CONVERSION);
  await expect(stranger.getByRole("heading", { level: 1 })).toHaveText("Heron Tee");
  await expectPhoto(stranger);
  await expect(stranger.locator("main")).toContainText("4.90");

  counts.presses = 0;
  await press(page.locator("#heading .menu summary"));
  await press(page.getByRole("link", { name: "Duplicate" }));
  await page.waitForURL(/drops\/new\?from=/);
  await press(button("Publish drop"));
  await page.waitForURL(CREATED);
  expect({ presses: counts.presses, fields: counts.fields }).toEqual({ presses: 3, fields: 13 });
  expect(idInUrl(page)).not.toBe(firstId);
  const [first, rerun] = [await readDrop(page, firstId), await readDrop(page, idInUrl(page))];
  expect(first.items.map(({ sku, stock }) => `${sku} ${stock}`)).toEqual(["S 40", "M 60"]);
  expect(first.ships_to).toHaveLength(27);
  expect(rerun).toMatchObject({ status: "live", items: first.items, ships_to: first.ships_to });
}

test("a new creator shares and reruns a drop on a desk", async ({ newVisitor }) => {
  await sellAndRerun(newVisitor, DESK);
});

test("a new creator shares and reruns a drop on a phone", async ({ newVisitor }) => {
  await sellAndRerun(newVisitor, PHONE);
});

test("a new creator shares and reruns a drop without JavaScript", async ({ newVisitor }) => {
  await sellAndRerun(newVisitor, { ...PHONE, javaScriptEnabled: false });
});

test("the planner adds and removes rows in place and uses the local time zone", async ({ newVisitor, nora }) => {
  const product = await nora("POST", "/v1/products", { name: "Otter Cap", price: { amount: 2_000, currency: "EUR" } });
  const page = await newVisitor({ ...PHONE, timezoneId: "Asia/Tokyo" });
  const field = (label) => page.getByLabel(label, { exact: true });
  await signInAs(page, "seller");
  await expect(async () => {
    await page.goto("/studio/drops/new?q=otter+cap");
    await page.getByRole("link", { name: product.name }).click({ timeout: 1_000 });
  }).toPass();
  await page.waitForURL(/product=/);

  await page.getByLabel("has sizes").check();
  await field("Quantity 1").fill("5");
  await field("Quantity 2").fill("6");
  await field("Quantity 2").press("Enter");
  await page.getByRole("button", { name: "Remove Size 1" }).click();
  await page.getByRole("button", { name: "Add size" }).click();
  await expect(field("Size 5")).toBeFocused();
  await field("Size 5").fill("Kids");
  await page.getByRole("radio", { name: /^No, / }).check();
  await expect(page.getByRole("radio", { name: /^First come/ })).toBeChecked();
  await page.getByRole("radio", { name: /^Later/ }).check();
  await expect(page.getByRole("radio", { name: /^Waiting room/ })).toBeChecked();
  const year = new Date().getFullYear() + 1;
  await field("Start date and time").fill(`${year}-06-15T18:00`);
  await expect(page.locator("#summary")).toContainText("18:00 in Asia/Tokyo");
  expect(page.url(), "neither Enter nor the row buttons submit the form").toContain("product=");

  await page.getByRole("button", { name: "Publish drop" }).click();
  await expect(page.locator("[aria-invalid]")).toBeFocused();
  await page.keyboard.type("7");
  await page.getByRole("button", { name: "Publish drop" }).click();
  await page.waitForURL(CREATED);
  expect(await readDrop(page, idInUrl(page))).toMatchObject({
    starts_at: `${year}-06-15T09:00:00.000Z`,
    waiting_room: { entrants: 0 },
    items: [
      { sku: "M", stock: 6 },
      { sku: "Kids", stock: 7 },
    ],
  });
});
