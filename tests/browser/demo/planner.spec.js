// From sign-up to a shared link, and the rerun of that drop.
import { accessibilityViolations, overflow } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import * as month from "../support/month.js";
import { CONVERSION, expectPhoto, expectPlannerAfterUpload } from "../support/photos.js";
import { capture, publish, shipToGermany, signUpAsSeller } from "../support/selling.js";
import { idInUrl, signInAs } from "../support/steps.js";

const DESK = { viewport: { width: 1360, height: 900 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const CONTROLS = "input:not([type=hidden]), select, textarea";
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
  await capture(page, `planner-one-${device.viewport.width}`, { fullPage: true });
  await press(button("Add size or variant"));
  await field("Variant 1").fill("S");
  await field("Quantity 1").fill("40");
  await field("Variant 2").fill("M");
  await field("Quantity 2").fill("60");
  await field(/Yes, ask/).check();
  await field("Country or state 1").fill("European Union");
  await field("Postage 1").fill("4.90");
  if (hasScripts) {
    await expect(page.locator("#summary")).toContainText("Ships to 27 countries");
    await capture(page, `planner-sizes-${device.viewport.width}`, { fullPage: true });
    expect([...(await accessibilityViolations(page)), ...(await overflow(page))]).toEqual([]);
  }
  await press(button("Publish drop"));

  await page.waitForURL(CREATED);
  const firstId = idInUrl(page);
  const link = await page.locator("[data-copy^=http]").first().getAttribute("data-copy");
  if (hasScripts) await expect(button("Copy link").first()).toBeVisible();
  expect({ screens: counts.screens.size, fields: counts.fields }).toEqual({ screens: 5, fields: 14 });

  const stranger = await newVisitor(device);
  await stranger.goto(new URL(link).pathname, CONVERSION);
  await expect(stranger.getByRole("heading", { level: 1 })).toHaveText("Heron Tee");
  await expectPhoto(stranger);
  await expect(stranger.locator("main")).toContainText("4.90");

  counts.presses = 0;
  await press(page.locator("#heading .menu summary"));
  await press(page.getByRole("link", { name: "Run again" }));
  await page.waitForURL(/drops\/new\?from=/);
  await press(button("Publish"));
  // The first drop is still open, and loses its units.
  await press(page.getByLabel("Yes, move them now"));
  await press(button("Publish"));
  await page.waitForURL(CREATED);
  expect({ presses: counts.presses, fields: counts.fields }).toEqual({ presses: 5, fields: 14 });
  expect(idInUrl(page)).not.toBe(firstId);
  const [first, rerun] = [await readDrop(page, firstId), await readDrop(page, idInUrl(page))];
  const units = (drop) => drop.items.map(({ sku, stock }) => `${sku} ${stock}`);
  expect([...units(first), ...units(rerun)]).toEqual(["S 0", "M 0", "S 40", "M 60"]);
  expect(first.ships_to).toHaveLength(27);
  expect(rerun).toMatchObject({ status: "live", ships_to: first.ships_to });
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
  const found = page.getByRole("link", { name: product.name });
  await expect(async () => {
    await page.goto("/studio/drops/new?q=otter+cap");
    expect(await found.count()).toBe(1);
  }).toPass();
  await found.click();
  await page.waitForURL(/product=/);

  await month.addSizes(page, { S: 50, M: 60, Kids: "some" });
  await field("Quantity 2").press("Enter");
  await expect(field("Quantity 3")).toBeFocused();
  await expect(field("Limit per customer")).toHaveAttribute("placeholder", "20");
  await page.locator(".piece summary").first().click();
  await page.getByRole("button", { name: "Remove", exact: true }).click();
  await page.locator(".piece summary").first().click();
  await page.getByRole("button", { name: "Description", exact: true }).click();
  await field("Description 1").fill("Waxed cotton");
  await month.expectDemand(page, "rush");
  await expect(field("Limit per customer")).toHaveAttribute("placeholder", "1");
  await month.shipNothing(page);
  const year = new Date().getFullYear() + 1;
  await month.setDates(page, { opens: `${year}-06-15T18:00` });
  await expect(page.locator("#summary")).toContainText("6 pm");
  await expect(page.locator("[data-zone]")).toHaveText("Asia/Tokyo");
  expect(page.url(), "neither Enter nor the row buttons submit the form").toContain("product=");

  await page.getByRole("button", { name: "Publish drop" }).click();
  await expect(page.locator("[aria-invalid]")).toBeFocused();
  await field("Quantity 2").fill("7");
  await page.getByRole("button", { name: "Publish drop" }).click();
  await page.waitForURL(CREATED);
  expect(await readDrop(page, idInUrl(page))).toMatchObject({
    starts_at: `${year}-06-15T09:00:00.000Z`,
    waiting_room: { entrants: 0 },
    per_customer_limit: 1,
    items: [
      { sku: "M", stock: 60 },
      { sku: "Kids", stock: 7 },
    ],
  });
  expect(await nora("GET", `/v1/products/${product.id}`)).toMatchObject({ description: "Waxed cotton" });
});

test("the planner says which units come from the shelf while they are typed", async ({ newVisitor, nora }) => {
  const variants = [{ name: "M", on_shelf: 6 }];
  const product = await nora("POST", "/v1/products", {
    name: "Tee",
    price: { amount: 900, currency: "EUR" },
    variants,
  });
  const page = await newVisitor(PHONE);
  await signInAs(page, "seller");
  await month.openPlanner(page, [product]);
  const thisDropOnly = page.getByLabel("New prices are for this drop only");
  await expect(thisDropOnly).toBeHidden();

  await month.fillRow(page, 1, { quantity: 10, price: 8 });
  await expect(page.locator(".split")).toHaveText("6 from your shelf, 4 new");
  await thisDropOnly.check();
  await month.shipNothing(page);
  await page.getByRole("button", { name: "Publish drop" }).click();
  await page.getByLabel("Yes, they are new").check();
  await publish(page);
  const { items } = await nora("GET", `/v1/me/shelves?product_ids=${product.id}`);
  expect(items[0].counts).toMatchObject([{ made: 10, on_shelf: 0 }]);
});

test("a repeat names the new units of what keeps while another product is fresh", async ({ newVisitor, nora }) => {
  const items = [];
  for (const name of ["Cheddar", "Ricotta"]) {
    const product = await nora("POST", "/v1/products", { name, price: { amount: 900, currency: "EUR" } });
    items.push({ sku: name, stock: 8, product_id: product.id });
  }
  const drop = await nora("POST", "/v1/drops", { product_id: items[0].product_id, items, cart: true });
  await nora("POST", `/v1/drops/${drop.id}/end`);

  const page = await newVisitor(PHONE);
  await signInAs(page, "seller");
  await page.goto(`/studio/drops/new?from=${drop.id}`);
  await page.getByLabel("Cheddar: how many").fill("10");
  await month.callFresh(page, ["Ricotta"]);
  await expect(page.locator(".split:visible")).toHaveText(["8 from your shelf, 2 new"]);
});

test("the empty planner shows at most 12 controls and has at most 25 settings", async ({ newVisitor }) => {
  const page = await newVisitor(DESK);
  await signUpAsSeller(page, "Pottery");
  await month.openPlanner(page);
  const controls = page.locator("form.planner").locator(CONTROLS);
  // Each radio button is a control. A setting is a field, a group of radio buttons, or a column of a list or of the table,
  // whose rows are made from a template.
  const shown = await controls.filter({ visible: true }).evaluateAll((all) => all.map(({ name }) => name));
  const settings = await page.locator("form.planner").evaluate((form, selector) => {
    const parts = [form, ...[...form.querySelectorAll("template")].map(({ content }) => content)];
    return [...new Set(parts.flatMap((part) => [...part.querySelectorAll(selector)].map(({ name }) => name)))];
  }, CONTROLS);
  await capture(page, "planner-empty-desk", { fullPage: true });
  await page.setViewportSize(PHONE.viewport);
  await capture(page, "planner-empty-phone", { fullPage: true });
  expect(shown.length, shown.join()).toBeLessThanOrEqual(12);
  expect(settings.length, settings.join()).toBeLessThanOrEqual(25);
});

for (const javaScriptEnabled of [true, false]) {
  const scripts = javaScriptEnabled ? "with" : "without";
  test(`the planner adds what a seller asks for, ${scripts} JavaScript`, async ({ newVisitor }) => {
    const page = await newVisitor({ ...PHONE, javaScriptEnabled });
    const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10);
    await signUpAsSeller(page, "Pottery");
    await month.openPlanner(page);
    await page.getByRole("button", { name: "Change currency" }).click();
    await expect(page.getByLabel("Currency")).toBeFocused();
    await page.waitForLoadState();
    await page.getByLabel("Currency").selectOption("CHF");
    if (javaScriptEnabled) await expect(page.locator("#items")).toHaveAttribute("data-currency", "CHF");
    await page.waitForLoadState();
    await month.addItem(page, { name: "Ash mug", price: 48 });
    await month.addItem(page, { name: "Tall vase", price: 120, shipping: 14 });
    await page.getByLabel("Cover 2").check();
    await shipToGermany(page, "6", "2");
    await month.offerPickup(page, "Kiln yard", [{ day: tomorrow, from: "14:00", until: "16:00" }]);
    await month.letSubscribersPickFirst(page, { code: "LANTERN" });
    await month.setDates(page, { opens: `${tomorrow}T13:00` });
    await capture(page, `planner-asked-${scripts}`, { fullPage: true });
    if (javaScriptEnabled) expect([...(await accessibilityViolations(page)), ...(await overflow(page))]).toEqual([]);
    expect(await readDrop(page, await publish(page))).toMatchObject({
      cover_sku: "Tall vase",
      pickup: { place: "Kiln yard" },
      early_drop_id: expect.any(String),
      item_details: [{ name: "Ash mug" }, { postage: { amount: 1_400, currency: "CHF" } }],
    });
  });
}

for (const javaScriptEnabled of [true, false]) {
  const scripts = javaScriptEnabled ? "with" : "without";
  test(`Enter presses no button of the planner, ${scripts} JavaScript`, async ({ newVisitor, nora }) => {
    const product = await nora("POST", "/v1/products", { name: "Wren Cup", price: { amount: 900, currency: "EUR" } });
    const page = await newVisitor({ ...DESK, javaScriptEnabled });
    const field = (label) => page.getByLabel(label, { exact: true });
    await signInAs(page, "seller");
    await page.goto(`/studio/drops/new?product=${product.id}`);
    await page.getByRole("button", { name: "Add size or variant", exact: true }).click();
    await field("Variant 1").fill("S");
    await field("Quantity 1").fill("4");
    await field("Variant 2").fill("M");
    await field("Quantity 2").fill("6");
    await month.shipNothing(page);

    const submissions = [];
    page.on("request", (request) => {
      if (request.isNavigationRequest() && request.method() === "POST") submissions.push(request.url());
    });
    await field("Limit per customer").press("Enter");
    await page.getByRole("radio", { checked: true }).first().press("Enter");
    await page.locator("[name=ends]").press("Enter");
    await page.getByRole("button", { name: "Publish drop", exact: true }).click();
    await page.waitForURL(CREATED);
    const drop = await readDrop(page, idInUrl(page));
    expect(drop.items.map((item) => item.sku)).toEqual(["S", "M"]);
    expect(submissions).toHaveLength(1);
  });
}
