// The main screens of a buyer in each of the three styles, light and dark. SCREENSHOTS=DIR saves them.
import { copyDrop, demoDrop, fromNow, placeOrder } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { capture } from "../support/selling.js";
import { signInAs, waitForHtmx } from "../support/steps.js";

const MINUTE = 60_000;

/** Light and dark differ only in colours, so two audits cover both layouts and both palettes. */
const SCREENS = [
  { colorScheme: "dark", width: 1280, height: 800 },
  { colorScheme: "light", width: 390, height: 664 },
];

async function audit(page, style, name, path) {
  await page.goto(path);
  await waitForHtmx(page);
  await expect(page.locator("html"), name).toHaveAttribute("data-style", style);

  for (const { colorScheme, width, height } of SCREENS) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height });
    const findings = [...(await accessibilityViolations(page)), ...(await horizontalScroll(page))];
    expect.soft(findings, `${name} (${colorScheme}, ${width} px)`).toEqual([]);
    await capture(page, `${style}-${colorScheme}-${name}`);
  }
}

async function payByApi(buyer, drop, orderId) {
  const name = "Ada Lovelace";
  if (drop.pickup) {
    await buyer("PUT", `/v1/orders/${orderId}/pickup`, { name, starts_at: drop.pickup.slots[0].starts_at });
  } else {
    const address = { name, line1: "Lindenweg 4", postal_code: "04109", city: "Leipzig", country: "DE" };
    await buyer("PUT", `/v1/orders/${orderId}/address`, address);
  }
  await buyer("POST", `/v1/orders/${orderId}/pay`, { payment_method: "pm_card_ok" });
  await expect.poll(() => buyer("GET", `/v1/orders/${orderId}`)).toMatchObject({ status: "confirmed" });
}

/** `live` and `upcoming` name drops of the demo's creator with that style. */
async function auditStyle({ page, seller, ada }, { style, live, upcoming }) {
  const check = (name, path) => audit(page, style, name, path);
  const sale = await demoDrop(seller, live);
  const announced = await demoDrop(seller, upcoming);
  const room = await copyDrop(seller, announced, { waiting_room: true, starts_at: fromNow(25 * MINUTE) });
  const { sku } = sale.items.find((item) => item.available > 0);

  await check("creator", `/creators/${sale.creator_id}`);
  await check("upcoming", `/drops/${announced.id}`);
  await check("piece", `/drops/${sale.id}?sku=${sku}`);
  await check("not-in", `/drops/${room.id}`);

  await signInAs(page, "buyer");
  const picks = room.items.slice(0, 3).map((item) => ({ sku: item.sku }));
  await ada("PUT", `/v1/drops/${room.id}/entry`, { picks, up_to: 1 });
  await check("in", `/drops/${room.id}`);

  await seller("PATCH", `/v1/drops/${room.id}`, { starts_at: fromNow(1_000) });
  await expect(page.getByRole("heading", { name: "It's yours." })).toBeVisible();
  await check("won", `/drops/${room.id}`);

  const order = await placeOrder(ada, sale.id, { sku, payment_method: undefined });
  await check("cart", `/drops/${sale.id}`);
  await check("checkout", `/orders/${order.id}`);
  await payByApi(ada, sale, order.id);
  await check("paid", `/orders/${order.id}`);
}

test("the Gallery style is accessible", ({ page, nora, ada }) =>
  auditStyle({ page, seller: nora, ada }, { style: "gallery", live: "Winter Kiln", upcoming: "Spring Kiln" }));

test("the Market style is accessible", ({ page, bakery, ada }) =>
  auditStyle({ page, seller: bakery, ada }, { style: "market", live: "Porch Bake", upcoming: "Next Bake" }));

test("the Bold style is accessible", async ({ page, label, ada }) => {
  await audit(page, "bold", "draw", `/drops/${(await demoDrop(label, "No Service")).id}`);
  await auditStyle({ page, seller: label, ada }, { style: "bold", live: "Last Tram", upcoming: "Night Line" });
});
