// A creator's own site sells a drop. Its page is on another origin, and has a key that its visitor has allowed.
import { readFileSync } from "node:fs";
import { createServer } from "node:http";

import { api, createAccount, ensure, nodes, until } from "./shop.mjs";

const { DROP, OTHER_DROP, CREATOR, VISITOR, NEXT_VISITOR, PASSWORD } = process.env;

/// A server with one page.
async function serve() {
  const site = { html: "" };
  const server = createServer((_, answer) => answer.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(site.html));
  await new Promise((ready) => server.listen(0, "localhost", ready));
  // The test may end while it listens.
  server.unref();
  site.origin = `http://localhost:${server.address().port}`;
  return site;
}

/// Has the creator name the site and save the example page, which is returned.
async function examplePage(person, origin) {
  const studio = await person();
  await studio.goto("/sign-in?next=/studio/site");
  await studio.getByLabel("E-mail").fill(CREATOR);
  await studio.getByLabel("Password").fill(PASSWORD);
  await studio.locator("main").getByRole("button", { name: "Sign in", exact: true }).click();
  await studio.waitForURL("**/studio/site");
  const field = studio.locator("[name=origin]").first();
  await field.fill(origin);
  await field.press("Enter");
  const creator = await api(CREATOR, PASSWORD);
  await until("the site to be named", async () => (await creator("GET", "/v1/me/sites")).origins.includes(origin));
  // The first window may still be loading.
  const saved = await studio.context().newPage();
  await saved.goto("/studio/site");
  const link = saved.locator(`a[href$="/studio/drops/${DROP}/site.html"]`);
  const [file] = await Promise.all([saved.waitForEvent("download"), link.click()]);
  return readFileSync(await file.path(), "utf8");
}

/// The shop's window that a press of the button opens.
async function press(page) {
  const [shop] = await Promise.all([page.waitForEvent("popup"), page.getByRole("button", { name: /^Buy/ }).click()]);
  return shop;
}

/// Opens an account in the shop's window and buys. Returns the id of the order.
async function signUpAndBuy(shop, email) {
  await shop.getByRole("link", { name: "Create an account" }).click();
  await createAccount(shop, email, PASSWORD);
  await shop.getByRole("button", { name: "Allow" }).click();
  await shop.waitForURL("**/orders/*");
  const order = new URL(shop.url()).pathname.split("/").pop();
  await shop.getByRole("button", { name: /^Pay / }).click();
  await shop.locator("#order.good").waitFor();
  return order;
}

/// The key that a visitor has given to the page.
const keyOf = (page) => page.evaluate(() => JSON.stringify(localStorage).match(/ldk_[\w-]+/)?.[0]);

/// What the shop answers to a script of the page; nothing if the browser does not let it read that.
function ask(page, [method, path, body], key) {
  const headers = {
    ...(key && { authorization: `Bearer ${key}` }),
    ...(body && { "content-type": "application/json", "idempotency-key": crypto.randomUUID() }),
  };
  const request = { method, headers, body: body && JSON.stringify(body) };
  return page.evaluate(async ([url, request]) => (await fetch(url, request).catch(() => undefined))?.json(), [nodes[0] + path, request]);
}

export async function another_site_sells_with_a_key_for_nothing_else({ person }) {
  const [site, unnamed] = [await serve(), await serve()];
  site.html = unnamed.html = await examplePage(person, site.origin);

  const page = await person();
  await page.goto(site.origin);
  await page.getByText("12 left").waitFor();
  const shop = await press(page);
  const order = await signUpAndBuy(shop, VISITOR);
  await page.getByText("11 left").waitFor();

  const key = await keyOf(page);
  ensure(key, "the page has no key");
  const others = {
    "the right read": ["GET", "/v1/me"],
    "the rest of the right buy": ["POST", `/v1/orders/${order}/cancel`, {}],
    "the right sell": ["POST", "/v1/products", { name: "Lantern", price: { amount: 2_400, currency: "EUR" } }],
    "the right fulfil": ["GET", `/v1/orders/${order}/address`],
    "what no key can do": ["GET", "/v1/sessions"],
    "a drop of another creator": ["POST", "/v1/orders", { drop_id: OTHER_DROP, quantity: 1 }],
  };
  for (const [what, request] of Object.entries(others)) {
    const answer = await ask(page, request, key);
    ensure(answer?.code === "missing_right", `${what}: ${JSON.stringify(answer)}`);
    console.log(`${what}: ${answer.detail}`);
  }

  // The same page and person, at an address that the creator has not named.
  const copy = await page.context().newPage();
  await copy.goto(unnamed.origin);
  const drop = await ask(copy, ["GET", `/v1/drops/${DROP}`]);
  ensure(drop?.id === DROP, `the drop cannot be read: ${JSON.stringify(drop)}`);
  const buy = ["POST", "/v1/orders", { drop_id: DROP, quantity: 1 }];
  for (const [request, by] of [[buy, key], [others["the right read"], key], [["GET", "/v1/cluster"]]]) {
    const answer = await ask(copy, request, by);
    ensure(!answer, `${request[1]} can be read: ${JSON.stringify(answer)}`);
  }
  await (await press(copy)).getByText("may not sell this drop").waitFor();

  // Another buyer signs in with this browser, and the button buys for that account.
  await shop.locator("details.me summary").click();
  await shop.getByRole("button", { name: "Sign out" }).click();
  await shop.getByRole("link", { name: "Sign in", exact: true }).waitFor();
  await signUpAndBuy(await press(page), NEXT_VISITOR);
  const next = await keyOf(page);
  ensure(next !== key, "the page has kept the key of the first visitor");

  await shop.goto("/settings/keys");
  await shop.getByText(site.origin).first().waitFor();
  await shop.locator("form[action$='/revoke'] button").click();
  await until("the key to end", async () => (await ask(page, others["the right read"], next)).status === 401);
}
