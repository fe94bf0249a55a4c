// Five kinds of seller, each from sign-up to a shipped or collected order; demo/cart.spec.js has the potter.
// Runs on a demo at NODES, and saves screenshots in SCREENSHOTS.
import { fromNow } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import * as month from "../support/month.js";
import * as selling from "../support/selling.js";
import { giveEmail } from "../support/steps.js";

const { addButton, capture, cell, expectInCart, PHONE } = selling;
const DAY_MS = 86_400_000;

test.use({ locale: "en-GB", timezoneId: "UTC" });

/** Signs up and fills the table. `products` has a list of rows for each photo, and a row is its fields by label. */
async function planItems({ page, newVisitor }, seller, motifs, products) {
  const photos = await selling.takePhotos(newVisitor, motifs, products.length);
  await selling.signUpAsSeller(page, seller);
  await selling.startWithPhotos(page, photos);
  await selling.waitForUploads(page);
  let row = 0;
  for (const rows of products) {
    for (let further = 1; further < rows.length; further += 1) {
      const piece = page.locator("#items .piece").nth(row + further - 1);
      await piece.locator("summary").click();
      await piece.getByRole("button", { name: "Add size or variant" }).click();
    }
    for (const fields of rows) {
      row += 1;
      for (const [column, value] of Object.entries(fields)) await cell(page, column, row).fill(value);
    }
  }
}

/** Publishes the drop, and fills a stranger's cart with one unit for each of `items`. Returns the checkout. */
async function publishAndFillCart({ page, newVisitor }, name, [first, ...items]) {
  await month.expectDemand(page, "rush");
  await month.setLimit(page, 10);
  await capture(page, `${name}-table`, { fullPage: true });
  const dropId = await selling.publish(page);
  const buyer = await newVisitor(PHONE);
  await buyer.goto(`/drops/${dropId}`);
  await capture(buyer, `${name}-grid`);
  if (await buyer.locator("#items .tiles").count()) return fillFromGrid(buyer, name, first, items);
  return fillFromItemView(buyer, name, first, items);
}

async function fillFromGrid(buyer, name, first, items) {
  await selling.addAsStranger(buyer, first);
  for (const [index, item] of items.entries()) {
    const more = buyer.locator("#items").getByRole("button", { name: `One more: ${item}`, exact: true });
    await selling.showSizes(buyer, item);
    await more.or(addButton(buyer, item)).filter({ visible: true }).click();
    await expectInCart(buyer, index + 2);
  }
  return checkOut(buyer, name);
}

/** A drop of one product has no grid, but a choice of its variants. */
async function fillFromItemView(buyer, name, first, variants) {
  const add = (variant) => buyer.locator(".pick", { hasText: variant }).locator(".add").click();
  const email = `${crypto.randomUUID()}@example.com`;
  await add(first);
  await giveEmail(buyer, email);
  await selling.enterCode(buyer, email);
  for (const [index, variant] of variants.entries()) {
    await add(variant);
    await expectInCart(buyer, index + 2);
  }
  return checkOut(buyer, name);
}

async function checkOut(buyer, name) {
  await capture(buyer, `${name}-cart`);
  await selling.goToCheckout(buyer);
  return buyer;
}

async function sellAndShip(people, name, items, total) {
  await selling.shipToGermany(people.page, "5", "1");
  const buyer = await publishAndFillCart(people, name, items);
  await selling.fillAddress(buyer);
  await capture(buyer, `${name}-checkout`, { fullPage: true });
  await selling.payTotal(buyer, total);
  await selling.shipOrder(people.page);
}

const sizes = (Name, Price, names) =>
  names.map((Variant, index) => ({ ...(index === 0 && { Name }), Variant, Price, Quantity: "20" }));

test("a yarn dyer sells seven skeins of three colours", async ({ page, newVisitor }) => {
  const colours = "Moss Rust Slate Oat Plum Fern Ochre Teal Ash Rose Ink Clay".split(" ");
  await planItems(
    { page, newVisitor },
    "Dye works",
    ["vessel"],
    colours.map((Name) => [{ Name }]),
  );
  for (const [column, value] of Object.entries({ Price: "26", Quantity: "15" })) {
    await cell(page, column, 1).fill(value);
    await page.getByRole("button", { name: "Fill down" }).click();
  }
  await page.getByLabel("Title (optional)").fill("Autumn colours");
  await sellAndShip({ page, newVisitor }, "yarn", ["Moss", "Moss", "Moss", "Moss", "Oat", "Oat", "Clay"], "€193");
});

test("a baker's menu is collected", async ({ page, newVisitor }) => {
  const menu = Object.entries({ "Rye loaf": "7.50", Baguette: "3.80", "Cinnamon bun": "4" });
  const products = menu.map(([Name, Price]) => [{ Name, Price, Quantity: "30" }]);
  await planItems({ page, newVisitor }, "Bakery", ["bread"], products);
  await page.getByLabel("Title (optional)").fill("Saturday's menu");
  await page.getByRole("radio", { name: /^No, / }).check();
  await month.offerPickup(page, "Market square", [
    { day: fromNow(3 * DAY_MS).slice(0, 10), from: "09:00", until: "11:00" },
  ]);
  await page.locator("summary", { hasText: "Message after payment" }).click();
  await page.getByLabel("Private message for customers").fill("Ring at the blue door.");

  const buyer = await publishAndFillCart({ page, newVisitor }, "baker", ["Rye loaf", "Cinnamon bun", "Cinnamon bun"]);
  await buyer.getByLabel("Name for pickup").fill("Mara Lind");
  await buyer.getByLabel("Pickup time").selectOption({ index: 1 });
  await selling.payTotal(buyer, "€15.50");
  await expect(buyer.locator("main")).toContainText("Ring at the blue door.");
  await capture(buyer, "baker-paid", { fullPage: true });

  const showOrders = page.getByRole("link", { name: "9 am–11 am" });
  await expect.poll(() => page.goto("/studio/shipping/pickups").then(() => showOrders.count())).toBe(1);
  await showOrders.click();
  await page.getByRole("button", { name: "Mark collected" }).click();
  await expect(page.locator("main")).toContainText("1 of 1 collected");
  await capture(page, "baker-collected", { fullPage: true });
});

test("a label sells black and coloured vinyl as a pre-order", async ({ page, newVisitor }) => {
  const vinyl = [...sizes("Low Water LP", "25", ["Black"]), { Variant: "Sea green", Price: "32", Quantity: "10" }];
  await planItems({ page, newVisitor }, "Label", ["wear"], [vinyl]);
  await page.getByLabel("Yes, ask customers for an address").check();
  await page.getByLabel("Ships by").fill(fromNow(90 * DAY_MS).slice(0, 10));
  await sellAndShip({ page, newVisitor }, "label", ["Black", "Sea green"], "€63");
});

test("an artist sells a print in three sizes for 48 hours", async ({ page, newVisitor }) => {
  const prints = Object.entries({ A4: "30", A3: "55", A2: "90" }).map(([Variant, Price]) => ({ Variant, Price }));
  await planItems(
    { page, newVisitor },
    "Print studio",
    ["pot"],
    [[{ Name: "Dunes", ...prints[0] }, ...prints.slice(1)]],
  );
  await page.locator("summary", { hasText: "Timed edition" }).click();
  await page.getByRole("checkbox", { name: "Sell as many as are ordered" }).check();
  await month.setDates(page, { ends: fromNow(2 * DAY_MS).slice(0, 16) });
  await sellAndShip({ page, newVisitor }, "artist", ["A4", "A2"], "€126");
});

test("a streetwear label sells tee, hoodie and cap", async ({ page, newVisitor }) => {
  const all = ["S", "M", "L"];
  const products = [
    sizes("Tee", "35", all),
    sizes("Hoodie", "90", all),
    [{ Name: "Cap", Price: "28", Quantity: "40" }],
  ];
  await planItems({ page, newVisitor }, "Streetwear", ["wear"], products);
  await page.getByLabel("Title (optional)").fill("Drop 04");
  await sellAndShip({ page, newVisitor }, "streetwear", ["Tee · M", "Hoodie · L", "Cap"], "€160");
});
