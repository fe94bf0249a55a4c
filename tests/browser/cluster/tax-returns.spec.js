// Two sellers close two months. A tax return is worked out here from the prices, and added up from the receipts and credit
// notes. The shop's report must say the same, on its page and in the workbook that LibreOffice opens.
// tests/external/months.rs gives each test its own shop.
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { promisify } from "node:util";

import { apiClient, placeOrder } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { addDestination, addItem, askFor, day, openPlanner, setClock, setLimit, setTitle } from "../support/month.js";
import { capture, cell, PHONE, payTotal, publish } from "../support/selling.js";
import { signIn } from "../support/steps.js";

const { PASSWORD } = process.env;

/** By the name that a tax report gives the place. */
const ADDRESSES = {
  Germany: { country: "DE", city: "Leipzig", postal_code: "04109" },
  Austria: { country: "AT", city: "Graz", postal_code: "8010" },
  Switzerland: { country: "CH", city: "Bern", postal_code: "3011" },
  "California, United States": { country: "US", region: "CA", city: "Oakland", postal_code: "94607" },
  "Oregon, United States": { country: "US", region: "OR", city: "Salem", postal_code: "97301" },
};

const client = (name) => apiClient(`${name}@example.com`, PASSWORD);
const cents = (shown) => Math.round(100 * Number(shown.replace("−", "-").replace(/[^\d.-]/g, "")));
const cellsOf = (rows) =>
  rows.evaluateAll((all) => all.map((row) => [...row.cells].map((it) => it.textContent.replace(/\s+/g, " ").trim())));

/** The time that many hours after a month of the story begins in UTC. Months count from 1. */
function timeIn(month, hours = 0) {
  const first = new Date(day(0));
  return new Date(Date.UTC(first.getUTCFullYear(), first.getUTCMonth() + month, 1, hours, 30)).toISOString();
}

/** Moves the clock, and signs the seller and her buyer in again. */
async function moveTo({ seller, buyer }, time) {
  for (const page of [seller, buyer]) {
    await page.goto("about:blank");
    await page.context().clearCookies();
  }
  await setClock(time);
  await signIn(seller, "seller@example.com", PASSWORD, "/studio");
  await signIn(buyer, "kim@example.com", PASSWORD, "/orders");
}

/** Opens the planner of a seller with these details. */
async function begin(newVisitor, timezoneId, details) {
  const shop = {
    seller: await newVisitor({ ...PHONE, timezoneId }),
    buyer: await newVisitor(PHONE),
    orders: 0,
    taxNumber: details.registration,
  };
  await moveTo(shop, timeIn(1, 60));
  await (await client("seller"))("PUT", "/v1/me/seller_details", {
    kind: "trader",
    email: "shop@example.com",
    ...details,
  });
  await openPlanner(shop.seller);
  await setLimit(shop.seller, 20);
  await shop.seller.getByLabel("Yes, ask customers for an address").check();
  return shop;
}

async function look(page, name) {
  await capture(page, `tax-${name}`, { fullPage: true });
  expect.soft([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))], name).toEqual([]);
}

/** Types over a cell in the row of a place, while the drop sells. */
async function correct({ seller, dropId }, place, column, value) {
  await seller.goto(`/studio/drops/${dropId}/edit`);
  await seller.locator("summary", { hasText: "Shipping and tax" }).click();
  await seller.locator(`#rates > div:has([value="${place}"])`).getByLabel(column).fill(value);
  await look(seller, `correction-${value}`);
  await seller.getByRole("button", { name: /^Save/ }).click();
  await seller.waitForURL(/saved/);
}

/** The rows of the receipt or credit note that the page shows: place and rate, net and tax. */
async function readDocument(page, place, sign) {
  const rows = await cellsOf(page.locator(".tax-rates tbody tr"));
  if (rows.length === 0) rows.push(["0%", await page.locator(".total td").last().textContent(), "0"]);
  return rows.map(([rate, net, tax]) => [`${place} ${rate}`, sign * cents(net), sign * cents(tax)]);
}

/** Buys the units of each sku for a new recipient, who gets a parcel of their own, and reads the receipt. */
async function buy(shop, place, units, total) {
  const kim = await client("kim");
  const [[sku, quantity], ...others] = Object.entries(units);
  const { id } = await placeOrder(kim, shop.dropId, { sku, quantity, payment_method: undefined });
  for (const [other, count] of others) await kim("PUT", `/v1/orders/${id}/lines/${other}`, { quantity: count });
  shop.orders += 1;
  await kim("PUT", `/v1/orders/${id}/address`, {
    name: "Kim Vogel",
    line1: `${shop.orders} Elm Street`,
    ...ADDRESSES[place],
  });

  await shop.buyer.goto(`/orders/${id}`);
  await payTotal(shop.buyer, total);
  await shop.buyer.goto(`/orders/${id}/receipt`);
  await expect(shop.buyer.locator("main")).toContainText(shop.taxNumber);
  return { id, place, rows: await readDocument(shop.buyer, place, 1) };
}

/** Refunds one unit, and reads the credit note. */
async function refund({ buyer }, { id, place }, sku) {
  await (await client("seller"))("POST", `/v1/orders/${id}/refunds`, { lines: [{ sku, units: 1 }] });
  const link = buyer.getByRole("link", { name: /^Credit note/ });
  await expect.poll(() => buyer.goto(`/orders/${id}/receipt`).then(() => link.count())).toBe(1);
  await link.click();
  await buyer.waitForURL(/credit-notes/);
  return { rows: await readDocument(buyer, place, -1) };
}

function addUp(rows) {
  const sums = {};
  for (const [name, net, tax] of rows) {
    sums[name] ??= { net: 0, tax: 0 };
    sums[name].net += net;
    sums[name].tax += tax;
  }
  return sums;
}

/** The rows of a downloaded workbook, as LibreOffice reads them. */
async function readWorkbook(page, label) {
  const folder = test.info().outputPath("office");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: label }).click(),
  ]);
  await download.saveAs(`${folder}/book.xlsx`);
  // This filter quotes all text, so an amount without quotes is a number in the workbook.
  const filter = "csv:Text - txt - csv (StarCalc):44,34,76,1,,1033,true,true,false";
  const office = [
    "soffice",
    "--headless",
    `-env:UserInstallation=file://${folder}/profile`,
    "--convert-to",
    filter,
    "book.xlsx",
  ];
  await promisify(execFile)("timeout", ["--kill-after=10", "180", ...office], { cwd: folder });

  const lines = (await readFile(`${folder}/book.csv`, "utf8")).trim().split("\n");
  const [headings, ...rows] = lines.map((line) => line.split(","));
  return rows.map((cells) => {
    const raw = (name) => cells[headings.indexOf(`"${name}"`)];
    const text = (name) => raw(name).replaceAll('"', "");
    const [place] = Object.entries(ADDRESSES).find(
      ([, to]) => to.country === text("country") && (to.region ?? "") === text("region"),
    );
    return [
      `${place} ${text("tax_percent")}%`,
      Math.round(100 * Number(raw("net"))),
      Math.round(100 * Number(raw("tax"))),
    ];
  });
}

async function expectReturn({ seller }, month, documents, workbook, byHand) {
  expect(addUp(documents.flatMap(({ rows }) => rows)), "the receipts and credit notes").toEqual(byHand);

  await seller.goto(`/studio/earnings?month=${timeIn(month).slice(0, 7)}`);
  const shown = await cellsOf(seller.getByRole("table", { name: "Tax report" }).locator("tbody tr"));
  const rows = shown.filter(([name]) => name !== "Total").map(([name, net, tax]) => [name, cents(net), cents(tax)]);
  expect(addUp(rows), "the page").toEqual(byHand);
  expect(addUp(await readWorkbook(seller, `${workbook}, Excel`)), "the workbook").toEqual(byHand);
}

test("a German maker of soap and honey closes two months", async ({ newVisitor }) => {
  const shop = await begin(newVisitor, "Europe/Berlin", {
    legal_name: "Wabe & Seife",
    address: "Lindenweg 4\n04109 Leipzig\nGermany",
    registration: "DE123456789",
  });
  const { seller } = shop;
  await addItem(seller, { name: "Soap", price: "11.90", quantity: 40 });
  await addItem(seller, { name: "Honey", price: "10.70", quantity: 40 });
  await setTitle(seller, "From the hive");
  await askFor(seller, cell(seller, "Free from", 1), "Free shipping for large orders");
  await seller.locator("summary", { hasText: /^Tax$/ }).click();
  await askFor(seller, cell(seller, "Reduced %", 1), "Lower tax or no tax");
  await cell(seller, "Tax", 2).selectOption("Reduced");
  const german = { "Tax %": "19", "Reduced %": "7" };
  for (const [column, value] of Object.entries({ Postage: "49", "Free from": "50", ...german }))
    await cell(seller, column, 1).fill(value);
  await addDestination(seller, 2, { "Country or state": "European Union", Postage: "9.90", ...german });
  await addDestination(seller, 3, { "Country or state": "Switzerland", Postage: "14.90", "Tax %": "0" });
  await look(seller, "planner");
  shop.dropId = await publish(seller);
  await correct(shop, "Germany", "Postage", "4.90");

  const mixed = await buy(shop, "Germany", { Soap: 1, Honey: 1 }, "€27.50");
  const jars = await buy(shop, "Austria", { Honey: 2 }, "€31.30");
  const exported = await buy(shop, "Switzerland", { Soap: 1 }, "€26.80");

  // The second month has begun in Berlin, and not yet in UTC.
  await moveTo(shop, timeIn(2, -1));
  const second = [await buy(shop, "Germany", { Soap: 5 }, "€59.50"), await refund(shop, jars, "Honey")];

  await moveTo(shop, timeIn(3, 60));
  await expectReturn(shop, 1, [mixed, jars, exported], "Journal", {
    // The postage of 4.90 is shared by value: 11.90 + 2.58 = 14.48, and 10.70 + 2.32 = 13.02.
    "Germany 19%": { net: 12_17, tax: 2_31 },
    "Germany 7%": { net: 12_17, tax: 85 },
    "Austria 7%": { net: 29_25, tax: 2_05 },
    "Switzerland 0%": { net: 26_80, tax: 0 },
  });
  await expectReturn(shop, 2, second, "Tax report", {
    "Germany 19%": { net: 50_00, tax: 9_50 },
    "Austria 7%": { net: -10_00, tax: -70 },
  });
});

test("a Californian who does not tax shipping closes two months", async ({ newVisitor }) => {
  const home = "California, United States";
  const shop = await begin(newVisitor, "America/Los_Angeles", {
    legal_name: "Bay Clay LLC",
    address: "4 Kiln Road\nOakland, CA 94607",
    registration: "Permit 123-456789",
  });
  const { seller } = shop;
  await addItem(seller, { name: "Mug", price: 40, quantity: 40 });
  await askFor(seller, cell(seller, "Shipping untaxed", 1), "Lower tax or no tax");
  await cell(seller, "Postage", 1).fill("8");
  await addDestination(seller, 2, { "Country or state": "California", Postage: "8", "Tax %": "7.25" });
  await cell(seller, "Shipping untaxed", 2).check();
  shop.dropId = await publish(seller);
  const pair = await buy(shop, home, { default: 2 }, "$93.80");

  // It is the last evening of the first month in Oakland.
  await moveTo(shop, timeIn(2, 3));
  const north = await buy(shop, "Oregon, United States", { default: 1 }, "$48");

  await moveTo(shop, timeIn(2, 60));
  await correct(shop, home, "Tax %", "7.75");
  const second = [await buy(shop, home, { default: 1 }, "$51.10"), await refund(shop, pair, "default")];

  await moveTo(shop, timeIn(3, 60));
  await expectReturn(shop, 1, [pair, north], "Tax report", {
    [`${home} 7.25%`]: { net: 80_00, tax: 5_80 },
    [`${home} 0%`]: { net: 8_00, tax: 0 },
    "Oregon, United States 0%": { net: 48_00, tax: 0 },
  });
  await expectReturn(shop, 2, second, "Journal", {
    [`${home} 7.75%`]: { net: 40_00, tax: 3_10 },
    // The refund returns the tax at the rate of its order.
    [`${home} 7.25%`]: { net: -40_00, tax: -2_90 },
    [`${home} 0%`]: { net: 8_00, tax: 0 },
  });
});
