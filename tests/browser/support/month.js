// Steps that fill in the planner, for stories of sellers who run one drop after another. Rows count from 1.
import { once } from "node:events";
import { connect } from "node:net";
import { expect } from "@playwright/test";

import { cell } from "./selling.js";

const COLUMNS = {
  name: "Name",
  variant: "Variant",
  description: "Description",
  price: "Price",
  quantity: "Quantity",
  shipping: "Shipping",
};
const ANSWERS = { steady: /^Steady/, rush: /^It may sell out/, draw: /^Far more people/ };

/** The date `number` days after the one that the Rust test of a story passes in `FIRST_DAY`. */
export const day = (number) =>
  new Date((Number(process.env.FIRST_DAY) + number) * 86_400_000).toISOString().slice(0, 10);

/** Sets the clock of a shop that tests/external/months.rs runs. `time` is in RFC 3339. */
export async function setClock(time) {
  const clock = connect(Number(process.env.CLOCK_PORT), "127.0.0.1");
  clock.write(`${Date.parse(time) / 1000}\n`);
  await once(clock.resume(), "close");
}

const field = (page, label) => page.getByLabel(label, { exact: true });

/** Presses the button that adds `control` to the form, unless the form has it. That loads the page again. */
export async function askFor(page, control, button) {
  if ((await control.count()) > 0) return;
  await page.getByRole("button", { name: button }).click();
  await expect(control).toBeVisible();
  await page.waitForLoadState();
}

/** Opens the planner with a row for each variant of these products, or with an empty table. */
export const openPlanner = (page, products = []) =>
  page.goto(`/studio/drops/new?items=on${products.map(({ id }) => `&pick=${id}`).join("")}`);

/** Fills in the cells of a row, by the keys of `COLUMNS`. */
export async function fillRow(page, row, values) {
  if ("shipping" in values) await askFor(page, cell(page, COLUMNS.shipping, row), "More columns");
  for (const [key, value] of Object.entries(values)) await cell(page, COLUMNS[key], row).fill(String(value));
}

/** Presses a button that adds a row, and returns the number of that row. */
async function addRow(page, button) {
  const rows = page.locator("#items .piece");
  const count = (await rows.count()) + 1;
  await page.locator("#items > .row").getByRole("button", { name: button }).click();
  await expect(rows).toHaveCount(count);
  await expect(page.locator("#items .piece.busy")).toHaveCount(0);
  return count;
}

export async function addItem(page, values) {
  await fillRow(page, await addRow(page, "Add item without photo"), values);
}

/** Divides the last row into sizes, such as `{ S: 4, M: 6 }`. */
export async function addSizes(page, quantities) {
  const first = await page.locator("#items .piece").count();
  const sizes = Object.entries(quantities);
  for (let added = 1; added < sizes.length; added += 1) await addRow(page, "Add size or variant");
  for (const [index, [variant, quantity]] of sizes.entries()) await fillRow(page, first + index, { variant, quantity });
}

export const setTitle = (page, title) => field(page, "Title (optional)").fill(title);

/** `answer` is `steady`, `rush` or `draw`. */
export const expectDemand = (page, answer) => page.getByRole("radio", { name: ANSWERS[answer] }).check();

export const setLimit = (page, limit) => field(page, "Limit per customer").fill(String(limit));

/** Times are local, as in `2027-06-15T18:00`. */
export async function setDates(page, { opens, entriesClose, ends }) {
  if (opens !== undefined) await field(page, "Opens").fill(opens);
  if (entriesClose !== undefined) await field(page, "Entries close").fill(entriesClose);
  if (ends !== undefined) await field(page, "Ends").fill(ends);
}

export async function addDestination(page, row, values) {
  await page.getByRole("button", { name: "Add country or state" }).click();
  for (const [column, value] of Object.entries(values)) await cell(page, column, row).fill(value);
}

export const shipNothing = (page) => page.getByRole("radio", { name: /^No, / }).check();

/** Without `from`, subscribers can buy at once. */
export async function letSubscribersPickFirst(page, { code, from = "" }) {
  await askFor(page, field(page, "Access code"), "Add early access for subscribers");
  await page.getByRole("radio", { name: /^Subscribers first/ }).check();
  await field(page, "Access code").fill(code);
  await field(page, "Subscribers can buy from").fill(from);
}

/** Each of `times` has `day`, `from`, `until` and optionally `orders`, its capacity. */
export async function offerPickup(page, place, times) {
  await askFor(page, field(page, "Pickup location (public)"), "Offer pickup");
  await field(page, "Pickup location (public)").fill(place);
  for (const [index, { day, from, until, orders = "" }] of times.entries()) {
    if (index > 0) await page.getByRole("button", { name: "Add a time" }).click();
    const cells = { Day: day, From: from, Until: until, "Max. orders": String(orders) };
    for (const [column, value] of Object.entries(cells)) await cell(page, column, index + 1).fill(value);
  }
}

/** The id of the drop with this title, for a later test of a story. */
export async function findDrop(page, title) {
  const { items } = await (await page.request.get("/v1/drops")).json();
  return items.find((drop) => drop.title === title).id;
}

/** Ticks products on the screen of a rerun. */
export async function callFresh(page, names) {
  await page.getByText("Is something made fresh").click();
  for (const name of names) await page.getByRole("checkbox", { name }).check();
}
