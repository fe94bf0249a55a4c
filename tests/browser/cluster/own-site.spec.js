// A seller's own site sells a drop from another origin, with an API key that its visitor has granted.
// tests/external/own_site.rs runs this test.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";

import { apiClient } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { test as base, expect } from "../support/fixtures.js";
import { idInUrl, pay, signIn, signOut, submitSignUp } from "../support/steps.js";

const { DROP, OTHER_DROP, CREATOR, VISITOR, NEXT_VISITOR, PASSWORD } = process.env;

/** A server with one page, whose `html` the test sets. */
// biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
async function staticSite({}, use) {
  const site = { html: "" };
  const server = createServer((_, response) => {
    response.writeHead(200, { "content-type": "text/html; charset=utf-8" }).end(site.html);
  });
  await once(server.listen(0, "localhost"), "listening");
  site.origin = `http://localhost:${server.address().port}`;
  await use(site);
  server.close();
  server.closeAllConnections();
}

const test = base.extend({ site: staticSite, unlistedSite: staticSite });

/** Lists the origin in the studio, and returns the example page that the studio offers for download. */
async function downloadExample(studio, origin) {
  await signIn(studio, CREATOR, PASSWORD, "/studio/site");
  const field = studio.locator("[name=origin]").first();
  await field.fill(origin);
  await field.press("Enter");
  const seller = await apiClient(CREATOR, PASSWORD);
  await expect.poll(async () => (await seller("GET", "/v1/me/sites")).origins).toContain(origin);
  // The first tab may still be loading.
  const tab = await studio.context().newPage();
  await tab.goto("/studio/site");
  const link = tab.locator(`a[href$="/studio/drops/${DROP}/site.html"]`);
  const [download] = await Promise.all([tab.waitForEvent("download"), link.click()]);
  return readFileSync(await download.path(), "utf8");
}

/** Clicks the buy button and returns the shop's popup. */
async function openPopup(page) {
  const [popup] = await Promise.all([
    page.waitForEvent("popup"),
    page.getByRole("button", { name: /^Reserve/ }).click(),
  ]);
  return popup;
}

/** Returns the id of the order. */
async function signUpAndBuy(popup, email) {
  await popup.getByRole("link", { name: "Create an account" }).click();
  await submitSignUp(popup, email, PASSWORD);
  await popup.getByRole("button", { name: "Allow" }).click();
  await popup.waitForURL("**/orders/*");
  const orderId = idInUrl(popup);
  await pay(popup);
  return orderId;
}

const storedKey = (page) => page.evaluate(() => JSON.stringify(localStorage).match(/ldk_[\w-]+/)?.[0]);

/** Calls the API from a script of the page. Returns the JSON, or `undefined` if CORS hides the response. */
function fetchFrom(page, [method, path, body], key) {
  const headers = {
    ...(key && { authorization: `Bearer ${key}` }),
    ...(body && { "content-type": "application/json", "idempotency-key": crypto.randomUUID() }),
  };
  const request = { method, headers, body: body && JSON.stringify(body) };
  return page.evaluate(
    async ([url, request]) => (await fetch(url, request).catch(() => undefined))?.json(),
    [nodes[0] + path, request],
  );
}

test("another site sells with a key that can do nothing else", async ({ page, newVisitor, site, unlistedSite }) => {
  site.html = await downloadExample(await newVisitor(), site.origin);
  unlistedSite.html = site.html;

  await page.goto(site.origin);
  await expect(page.getByText("12 left")).toBeVisible();
  const popup = await openPopup(page);
  const orderId = await signUpAndBuy(popup, VISITOR);
  await expect(page.getByText("11 left")).toBeVisible();
  const key = await storedKey(page);
  expect(key).toBeDefined();
  const readAccount = ["GET", "/v1/me"];

  await test.step("the key has no other scope", async () => {
    const requests = {
      "the scope read": readAccount,
      "the rest of the scope buy": ["POST", `/v1/orders/${orderId}/cancel`, {}],
      "the scope sell": ["POST", "/v1/products", { name: "Lantern", price: { amount: 2_400, currency: "EUR" } }],
      "the scope fulfil": ["GET", `/v1/orders/${orderId}/address`],
      "what no key can do": ["GET", "/v1/sessions"],
      "another seller's drop": ["POST", "/v1/orders", { drop_id: OTHER_DROP, quantity: 1 }],
    };
    for (const [name, request] of Object.entries(requests)) {
      expect(await fetchFrom(page, request, key), name).toMatchObject({ code: "missing_right" });
    }
  });

  await test.step("the same page at an unlisted origin can only read the drop", async () => {
    const copy = await page.context().newPage();
    await copy.goto(unlistedSite.origin);
    expect(await fetchFrom(copy, ["GET", `/v1/drops/${DROP}`])).toMatchObject({ id: DROP });
    expect(await fetchFrom(copy, ["POST", "/v1/orders", { drop_id: DROP, quantity: 1 }], key)).toBeUndefined();
    expect(await fetchFrom(copy, readAccount, key)).toBeUndefined();
    expect(await fetchFrom(copy, ["GET", "/v1/cluster"])).toBeUndefined();
    await expect((await openPopup(copy)).getByText("may not sell this drop")).toBeVisible();
  });

  await test.step("the next buyer in this browser gets a new key and can revoke it", async () => {
    await signOut(popup);
    await signUpAndBuy(await openPopup(page), NEXT_VISITOR);
    await expect.poll(async () => (await storedKey(page)) ?? key, "the page replaces the key").not.toBe(key);
    const nextKey = await storedKey(page);

    await popup.goto("/settings/keys");
    await expect(popup.getByText(site.origin).first()).toBeVisible();
    await popup.locator("form[action$='/revoke'] button").click();
    await expect.poll(() => fetchFrom(page, readAccount, nextKey)).toMatchObject({ status: 401 });
  });
});
