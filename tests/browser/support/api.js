// The REST API, for preparing and checking what a test does in the browser.
import { expect } from "@playwright/test";

import { nodes } from "./environment.js";

/** Sends a request to one node after another, with one idempotency key, until there is a result. */
async function send(method, path, body, token) {
  const isFile = body instanceof Uint8Array;
  const headers = {
    "content-type": isFile ? "application/octet-stream" : "application/json",
    "idempotency-key": crypto.randomUUID(),
    ...(token && { authorization: `Bearer ${token}` }),
  };
  const request = { method, headers, body: isFile ? body : JSON.stringify(body) };
  let attempt = 0;
  let response;
  let text;
  await expect(async () => {
    response = await fetch(nodes[attempt++ % nodes.length] + path, request);
    text = await response.text();
    expect(response.status, `${method} ${path}: ${text}`).toBeLessThan(500);
  }).toPass();
  expect(response.ok, `${method} ${path}: ${response.status} ${text}`).toBe(true);
  return text ? JSON.parse(text) : undefined;
}

/** Signs in and returns `(method, path, body) => JSON`. A body is an object, or the bytes of a file. */
export async function apiClient(email, password) {
  const session = await send("POST", "/v1/sessions", { email, password });
  return (method, path, body) => send(method, path, body, session.access_token);
}

/** The time that many milliseconds from now, as the API takes it. */
export const fromNow = (ms) => new Date(Date.now() + ms).toISOString();

const PLAIN = { per_customer_limit: 5, limit_per_card: false, cart: false, use_defaults: false };

/** Creates a product and a drop of it. `fields` are those of the drop, which has no cart and checks no cards without them. */
export async function createDrop(seller, fields) {
  const name = `Lantern ${crypto.randomUUID().slice(0, 8)}`;
  const price = { amount: 2_400, currency: "EUR" };
  const product = await seller("POST", "/v1/products", { name, price, tags: ["home"] });
  return seller("POST", "/v1/drops", { product_id: product.id, ...PLAIN, ...fields });
}

export const LONG_NAME = "Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft";
export const LONG_SKU = "s".repeat(60);

/** Creates a drop with very long words in its name, SKU, tag and description. */
export async function createDropWithLongWords(seller, fields = {}) {
  const product = await seller("POST", "/v1/products", {
    name: LONG_NAME,
    price: { amount: 123_456_789, currency: "CHF" },
    description: `https://example.com/${"a".repeat(150)}`,
    tags: ["t".repeat(60)],
  });
  const items = [LONG_SKU, "L"].map((sku) => ({ sku, stock: 5 }));
  return seller("POST", "/v1/drops", { product_id: product.id, ...PLAIN, items, ...fields });
}

/** Buys one unit with a test card, unless `fields` say otherwise. */
export function placeOrder(buyer, dropId, fields = {}) {
  return buyer("POST", "/v1/orders", { drop_id: dropId, quantity: 1, payment_method: "pm_card_ok", ...fields });
}

export async function expectDropStatus(client, dropId, status) {
  await expect.poll(() => client("GET", `/v1/drops/${dropId}`)).toMatchObject({ status });
}

/** One of the drops that every demo starts with, by its name. */
export async function demoDrop(client, name) {
  for (const status of ["live", "upcoming"]) {
    const { items } = await client("GET", `/v1/drops?status=${status}&limit=100&consistency=linearizable`);
    const drop = items.find((item) => (item.title ?? item.product.name) === name);
    if (drop) return client("GET", `/v1/drops/${drop.id}`);
  }
  throw new Error(`the demo has no live or upcoming drop named ${name}`);
}

export const SHIPS_TO = [{ country: "DE", postage: { amount: 490, currency: "EUR" } }];

/** Creates a shipped drop with the title and the items of one that has a cart, and one unit of each. */
export function copyDrop(seller, drop, fields) {
  const items = drop.item_details.map(({ sku, product_id, variant }) => ({ sku, product_id, variant, stock: 1 }));
  const { title, description } = drop;
  const terms = { title, description, cart: true, items, per_customer_limit: 3, ships_to: SHIPS_TO };
  return seller("POST", "/v1/drops", { product_id: drop.product.id, ...terms, ...fields });
}

/** Buys from a drop with `SHIPS_TO`, for a recipient of this name. Returns the id of the order. */
export async function buyShipped(buyer, dropId, name, quantity = 1, sku = undefined) {
  const { id } = await placeOrder(buyer, dropId, { sku, quantity, payment_method: undefined });
  const address = { name, line1: "Lindenweg 4", postal_code: "04109", city: "Leipzig", country: "DE" };
  await buyer("PUT", `/v1/orders/${id}/address`, address);
  await buyer("POST", `/v1/orders/${id}/pay`, { payment_method: "pm_card_ok" });
  return id;
}

/** Cancels the unpaid orders of a buyer, since other pages have a bar for them. */
export async function cancelCarts(buyer) {
  const { items } = await buyer("GET", "/v1/me/orders");
  const carts = items.filter((order) => order.status === "reserved");
  for (const cart of carts) await buyer("POST", `/v1/orders/${cart.id}/cancel`);
}
