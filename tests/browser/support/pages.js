// The pages that are checked for accessibility and size. Add new pages here.
import { createDrop, expectDropStatus, fromNow, harborLantern, placeOrder } from "./api.js";

const HOUR_MS = 3_600_000;

/** Creates what the pages show, and returns their paths by the role that visits them. */
export async function pagesByRole({ nora, ada }) {
  const live = await harborLantern(nora);
  const order = await placeOrder(ada, live.id);
  const draw = await createDrop(nora, { stock: 3, mode: "draw", draw_at: fromNow(HOUR_MS) });
  const upcoming = await createDrop(nora, { stock: 3, starts_at: fromNow(24 * HOUR_MS) });
  const soldOut = await createDrop(nora, { stock: 1 });
  await placeOrder(ada, soldOut.id);
  const cancelled = await createDrop(nora, { stock: 1 });
  await nora("POST", `/v1/drops/${cancelled.id}/cancel`);
  await expectDropStatus(nora, soldOut.id, "sold_out");
  await expectDropStatus(nora, cancelled.id, "cancelled");
  const { items } = await nora("GET", "/v1/drops?limit=100");
  const dropPerStatus = new Map([...items, live].map((drop) => [drop.status, `/drops/${drop.id}`]));
  return {
    guest: [
      "/",
      "/search",
      "/search?q=nothing-like-it",
      `/creators/${live.creator_id}`,
      `/products/${live.product.id}`,
      "/sign-in",
      "/sign-up",
      "/forgot",
      "/code",
      "/nothing",
      "/pages/terms",
      "/report",
      "/withdrawal",
      `/drops/${draw.id}/draw`,
      `/drops/${live.id}/ledger`,
      ...dropPerStatus.values(),
    ],
    buyer: [
      "/",
      `/drops/${live.id}`,
      `/drops/${draw.id}`,
      "/orders",
      "/following",
      "/inbox",
      "/settings",
      "/sell",
      `/orders/${order.id}`,
    ],
    seller: [
      "/studio",
      "/studio/drops",
      "/studio/products/new",
      `/studio/products/${live.product.id}`,
      `/studio/drops/${live.id}`,
      `/studio/drops/${upcoming.id}`,
      "/studio/drops/new",
      `/studio/drops/new?product=${live.product.id}&step=3&stock=9`,
      "/studio/webhooks",
      "/studio/followers",
      "/studio/profile",
      "/studio/earnings",
      "/studio/payments",
      "/studio/seller-details",
    ],
    operator: [
      "/ops",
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
