// The pages that are checked for accessibility and size. Add new pages here.
import { expect } from "@playwright/test";

import { buyShipped, createDrop, demoDrop, expectDropStatus, fromNow, placeOrder, SHIPS_TO } from "./api.js";

const HOUR_MS = 3_600_000;

/** Creates what the pages show, and returns their paths by the role that visits them. */
export async function pagesByRole({ nora, ada }) {
  const live = await demoDrop(nora, "Oatmeal mug");
  const order = await placeOrder(ada, live.id);
  const kiln = await demoDrop(nora, "Winter Kiln");
  const cart = await placeOrder(ada, kiln.id, { sku: "piece-1", payment_method: undefined });
  await ada("PUT", `/v1/orders/${cart.id}/lines/piece-2`, { quantity: 1 });
  const draw = await createDrop(nora, { stock: 3, mode: "draw", draw_at: fromNow(HOUR_MS) });
  const room = await createDrop(nora, { stock: 3, waiting_room: true, starts_at: fromNow(HOUR_MS / 4) });
  const shuffled = await createDrop(nora, { stock: 1, waiting_room: true, starts_at: fromNow(HOUR_MS / 4) });
  await ada("PUT", `/v1/drops/${shuffled.id}/entry`, {});
  await nora("PATCH", `/v1/drops/${shuffled.id}`, { starts_at: fromNow(1_000) });
  const upcoming = await createDrop(nora, { stock: 3, starts_at: fromNow(24 * HOUR_MS) });
  const soldOut = await createDrop(nora, { stock: 1 });
  await placeOrder(ada, soldOut.id);
  const cancelled = await createDrop(nora, { stock: 1 });
  await nora("POST", `/v1/drops/${cancelled.id}/cancel`);
  await expectDropStatus(nora, shuffled.id, "sold_out");
  await expectDropStatus(nora, soldOut.id, "sold_out");
  await expectDropStatus(nora, cancelled.id, "cancelled");
  const shipping = await createDrop(nora, { stock: 9, ships_to: SHIPS_TO, tax_percent: "19" });
  const toShip = await buyShipped(ada, shipping.id, "Kim Quandt", 2);
  const shipped = await buyShipped(ada, shipping.id, "Lea Quandt");
  await expect.poll(async () => (await nora("GET", `/v1/me/sales/summary?drop_id=${shipping.id}`)).counts.all).toBe(2);
  await nora("POST", `/v1/orders/${shipped}/shipments`, { carrier: "DHL", number: "JD014600" });
  await nora("POST", `/v1/orders/${shipped}/refunds`, { shipping_amount: 100 });
  const creditNotes = async () => (await ada("GET", `/v1/orders/${shipped}/receipt`)).credit_notes ?? [];
  await expect.poll(creditNotes).toHaveLength(1);
  const { items } = await nora("GET", "/v1/drops?limit=100");
  const dropPerStatus = new Map([...items, live].map((drop) => [drop.status, `/drops/${drop.id}`]));
  return {
    guest: [
      "/",
      "/search",
      "/search?q=nothing-like-it",
      "/search?q=winter+kiln+xylophone",
      "/search?status=live",
      "/@atelier-nora",
      `/creators/${live.creator_id}`,
      `/creators/${live.creator_id}/archive`,
      `/creators/${live.creator_id}/terms`,
      `/products/${live.product.id}`,
      "/sign-in",
      "/sign-up",
      `/creators/${live.creator_id}/follow`,
      "/forgot",
      "/code",
      "/nothing",
      "/pages/terms",
      "/help",
      "/help/drops",
      "/report",
      "/withdrawal",
      `/drops/${draw.id}/draw`,
      `/drops/${room.id}/draw`,
      `/drops/${shuffled.id}/draw`,
      `/drops/${live.id}/ledger`,
      `/drops/${live.id}/express`,
      `/drops/${kiln.id}`,
      `/drops/${kiln.id}?sku=piece-4`,
      ...dropPerStatus.values(),
    ],
    buyer: [
      "/",
      `/drops/${live.id}`,
      `/drops/${draw.id}`,
      `/drops/${shuffled.id}/draw`,
      `/drops/${kiln.id}`,
      `/orders/${cart.id}`,
      `/orders/${shipped}/receipt`,
      `/orders/${shipped}/credit-notes/${(await creditNotes())[0].number}`,
      "/orders",
      "/following",
      "/inbox",
      "/settings",
      "/settings/sign-in",
      "/settings/sessions",
      "/settings/keys",
      "/settings/close",
      "/sell",
      `/orders/${order.id}`,
      `/orders/${order.id}/withdrawal`,
    ],
    seller: [
      "/studio",
      "/studio/drops",
      `/studio/drops/${live.id}/share`,
      `/studio/drops/${live.id}/delay`,
      `/studio/drops/${live.id}/cancel`,
      `/studio/drops/${cancelled.id}`,
      "/studio/followers/invite",
      "/studio/notifications",
      "/studio/helpers",
      "/studio/site",
      "/studio/takedowns",
      "/studio/products/new",
      `/studio/products/${live.product.id}`,
      `/studio/drops/${live.id}`,
      `/studio/drops/${upcoming.id}`,
      "/studio/drops/new",
      `/studio/drops/new?product=${live.product.id}&ships=yes`,
      `/studio/drops/new?items=on&pick=${live.product.id}`,
      `/studio/drops/${live.id}/items`,
      `/studio/drops/${live.id}/edit`,
      `/studio/drops/${upcoming.id}/edit`,
      "/studio/products",
      "/studio/products/import",
      "/studio/defaults",
      "/studio/discounts",
      "/studio/sell",
      "/studio/orders",
      `/studio/orders?product=${live.product.id}`,
      `/studio/orders/refund?product=${live.product.id}`,
      `/studio/orders/${toShip}`,
      `/studio/orders/${toShip}/swap?sku=default`,
      `/studio/orders/${toShip}/address`,
      `/studio/orders/${toShip}/refund?what=part`,
      `/studio/orders/${toShip}/refund/review?what=all`,
      `/studio/orders/${shipped}/shipments/1`,
      "/studio/shipping",
      "/studio/shipping?status=shipped",
      `/studio/shipping/ship?order=${toShip}`,
      `/studio/shipping/slips?order=${toShip}`,
      "/studio/shipping/import",
      "/studio/shipping/pickups",
      `/studio/shipping/shared-addresses?drop=${shipping.id}`,
      "/studio/webhooks",
      "/studio/customers",
      "/studio/followers",
      "/studio/messages",
      "/studio/shop",
      "/studio/profile",
      "/studio/look",
      "/studio/earnings",
      "/studio/payments",
      "/studio/seller-details",
    ],
    operator: [
      "/ops",
      "/ops/errors",
      "/ops/cluster",
      "/ops/checklist",
      "/ops/audit",
      "/ops/requests?id=req_unknown",
      "/ops/sellers",
      "/ops/reports",
      "/ops/earnings",
      `/ops/earnings/${live.creator_id}`,
      `/ops/accounts/${live.creator_id}`,
      `/ops/orders/${order.id}`,
      `/ops/takedowns/${live.id}`,
    ],
  };
}
