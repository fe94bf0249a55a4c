// What sellers do with orders, on a desk and on a phone.
import { buyShipped, createDrop, SHIPS_TO } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { signInAs } from "../support/steps.js";

const DESK = { viewport: { width: 1360, height: 900 } };
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Counts the screens that a job takes after the one that it starts on, and the fields that are typed into. */
function countSteps(page, isAudited) {
  let counts = { screens: 0, fields: 0, presses: 0 };
  return {
    async press(target) {
      counts.presses += 1;
      await target.click();
    },
    async type(field, text) {
      counts.fields += 1;
      await field.fill(text);
    },
    async open(target) {
      await Promise.all([page.waitForEvent("load"), this.press(target)]);
      counts.screens += 1;
      if (!isAudited) return;
      expect([...(await horizontalScroll(page)), ...(await accessibilityViolations(page))], page.url()).toEqual([]);
    },
    finish() {
      const finished = counts;
      counts = { screens: 0, fields: 0, presses: 0 };
      return finished;
    },
  };
}

async function serveAndShip({ newVisitor, nora, ada }, device) {
  const drop = await createDrop(nora, { stock: 60, per_customer_limit: 0, ships_to: SHIPS_TO });
  const kimsOrder = await buyShipped(ada, drop.id, "Kim Quandt", 2);
  for (let index = 1; index < 50; index += 1) await buyShipped(ada, drop.id, `Buyer ${index}`);
  const toShip = async () => (await nora("GET", `/v1/me/sales/summary?drop_id=${drop.id}`)).counts.to_ship;
  await expect.poll(toShip).toBe(50);

  const page = await newVisitor(device);
  const hasScript = device.javaScriptEnabled !== false;
  const steps = countSteps(page, hasScript);
  const main = page.locator("main");
  const link = (name) => main.getByRole("link", { name, exact: true });
  const button = (name) => main.getByRole("button", { name, exact: true });
  await signInAs(page, "seller");

  // "It's Kim, my mug is broken."
  await steps.open(page.getByRole("navigation", { name: "Studio" }).getByRole("link", { name: "Orders" }));
  await steps.type(page.getByLabel("Search orders"), "kim");
  await steps.open(button("Search"));
  await steps.open(page.locator(".orders li", { hasText: "Kim Quandt" }).getByRole("link"));
  expect(page.url()).toContain(kimsOrder);
  expect(steps.finish(), "finding the order").toEqual({ screens: 3, fields: 1, presses: 3 });

  await steps.open(link("Refund"));
  await steps.press(page.getByRole("radio", { name: "A part" }));
  await steps.type(page.getByLabel("Amount in EUR"), "26,45");
  await steps.open(button("Review refund"));
  await steps.open(button("Refund €26.45"));
  await expect(main).toContainText("Partially refunded");
  expect(steps.finish(), "refunding half").toEqual({ screens: 3, fields: 1, presses: 4 });
  const { payment } = await ada("GET", `/v1/orders/${kimsOrder}`);
  expect(payment.refunds.map((refund) => refund.amount.amount)).toEqual([2_645]);

  await page.goto(`/studio/shipping?drop=${drop.id}`);
  await steps.press(page.getByLabel("Select all 50"));
  await steps.open(button("Ship selected"));
  await steps.type(page.getByLabel("Carrier"), "DHL");
  const fields = page.locator("[data-tracking-numbers] input");
  const orders = await fields.evaluateAll((inputs) => inputs.map((input) => input.name));
  const numbers = orders.map((_, index) => `JD01460000${String(index).padStart(2, "0")}`);
  if (hasScript) {
    // The first number is scanned, and the others are pasted from a spreadsheet.
    await fields.first().fill(numbers[0]);
    await fields.first().press("Enter");
    await expect(fields.nth(1)).toBeFocused();
    await fields.nth(1).evaluate((field, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/plain", text);
      field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
    }, numbers.slice(1).join("\r\n"));
  } else {
    for (const [index, number] of numbers.entries()) await fields.nth(index).fill(number);
    await fields.first().press("Enter");
  }
  await steps.open(button("Mark 50 orders as shipped"));
  await expect(main.getByRole("status")).toHaveText("50 orders marked as shipped.");
  expect(steps.finish(), "shipping, without the tracking numbers").toEqual({ screens: 2, fields: 1, presses: 3 });
  const { items } = await nora("GET", `/v1/me/sales?drop_id=${drop.id}&limit=50&consistency=linearizable`);
  const tracked = Object.fromEntries(items.map((sale) => [sale.id, sale.shipments.map((sent) => sent.number)]));
  expect(orders.flatMap((id) => tracked[id])).toEqual(numbers);

  await steps.open(link("Shipped 50"));
  const edit = link("Edit").nth(3);
  const corrected = (await edit.getAttribute("href")).split("/")[3];
  await steps.open(edit);
  await expect(page.getByLabel("Tracking number")).toHaveValue(tracked[corrected][0]);
  await steps.type(page.getByLabel("Tracking number"), "JD0146009999");
  await steps.open(button("Save shipment"));
  await expect(link("DHL JD0146009999")).toHaveAttribute("href", /dhl\.com.*JD0146009999$/);
  expect(steps.finish(), "correcting a number").toEqual({ screens: 3, fields: 1, presses: 3 });
  const shipments = await ada("GET", `/v1/orders/${corrected}/shipments`);
  expect(shipments.items.map((sent) => sent.number)).toEqual(["JD0146009999"]);

  await steps.open(link("Edit"));
  await button("Remove shipment").click();
  await steps.open(page.getByRole("dialog").getByRole("button", { name: "Remove shipment" }));
  await expect(page.getByLabel("Carrier"), "the carrier is remembered").toHaveValue("DHL");
  await expect.poll(toShip).toBe(1);
}

test("a seller refunds and ships orders on a desk", async ({ newVisitor, nora, ada }) => {
  await serveAndShip({ newVisitor, nora, ada }, DESK);
});

test("a seller refunds and ships orders on a phone", async ({ newVisitor, nora, ada }) => {
  await serveAndShip({ newVisitor, nora, ada }, PHONE);
});

test("a seller refunds and ships orders without JavaScript", async ({ newVisitor, nora, ada }) => {
  await serveAndShip({ newVisitor, nora, ada }, { ...PHONE, javaScriptEnabled: false });
});
