// node buy.js ADDRESS: a creator opens a drop, and a buyer buys until it is sold out, then once more by an API key. The
// types are those that openapi-typescript makes.
import createClient from "openapi-fetch";
import type { paths } from "./livedrop.js";

const baseUrl = process.argv[2];

/** What was answered; a problem is an error. */
function expect<T>({ data, error }: { data?: T; error?: { code: string; detail: string } }): T {
  if (data === undefined) throw new Error(`${error?.code}: ${error?.detail}`);
  return data;
}

async function openAccount(role: "buyer" | "creator") {
  const api = createClient<paths>({ baseUrl });
  const [email, password] = [`${role}-${crypto.randomUUID()}@example.com`, crypto.randomUUID()];
  expect(await api.POST("/v1/accounts", { body: { email, password, display_name: role, role } }));
  return expect(await api.POST("/v1/sessions", { body: { email, password } })).access_token;
}

async function openDrop(token: string, stock: number) {
  const api = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  const price = { amount: 2_400, currency: "EUR" };
  const product = expect(await api.POST("/v1/products", { body: { name: "Lantern", price } }));
  return expect(await api.POST("/v1/drops", { body: { product_id: product.id, stock, per_customer_limit: 0 } })).id;
}

async function createKey(token: string) {
  const api = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  return expect(await api.POST("/v1/me/api_keys", { body: { name: "Till", rights: ["read", "buy"] } })).key ?? "";
}

/** Buys a unit. Returns the status of the order, or the code of the problem. */
async function buy(token: string, drop_id: string) {
  const api = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  const { data, error } = await api.POST("/v1/orders", {
    params: { header: { "Idempotency-Key": crypto.randomUUID() } },
    body: { drop_id, quantity: 1, payment_method: "pm_card_ok" },
  });
  if (!data) return error?.code;
  let { id, status } = data;
  while (status === "paying") {
    const params = { path: { id }, query: { wait: "10s" } };
    status = expect(await api.GET("/v1/orders/{id}", { params })).status;
  }
  return status;
}

/** Reads a drop and its orders as JSON, and both as files. No result needs a cast. */
async function checkSale(token: string, id: string) {
  const api = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  const params = { path: { id } };
  const drop = expect(await api.GET("/v1/drops/{id}", { params }));
  const calendar = expect(await api.GET("/v1/drops/{id}.ics", { params, parseAs: "text" }));
  if (!calendar.includes(drop.product.name)) throw new Error(calendar);
  const orders = expect(await api.GET("/v1/drops/{id}/orders", { params }));
  const table = expect(await api.GET("/v1/drops/{id}/orders.csv", { params, parseAs: "text" }));
  if (!orders.items.every((order) => table.includes(order.id))) throw new Error(table);
  const parcels = expect(await api.GET("/v1/drops/{id}/shipments", { params }));
  if (parcels.items.length > 0) throw new Error("the drop ships nothing");
}

const [creator, buyer] = [await openAccount("creator"), await openAccount("buyer")];
const drop_id = await openDrop(creator, 2);
const results = [await buy(buyer, drop_id)];
while (results.at(-1) === "confirmed") results.push(await buy(buyer, drop_id));
await checkSale(creator, drop_id);
results.push(await buy(await createKey(buyer), await openDrop(creator, 1)));
console.log(results.join(" "));
