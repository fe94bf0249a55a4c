// A seller's own site sells a drop from another origin, with an API key that its visitor has granted.
// tests/external/own_site.rs runs this test.
import { readFileSync } from "node:fs";

import { apiClient } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expect } from "../support/fixtures.js";
import { openPopup, test } from "../support/sites.js";
import { pay, signIn, signOut, submitSignUp } from "../support/steps.js";

const { DROP, OTHER_DROP, CREATOR, VISITOR, NEXT_VISITOR, PASSWORD } = process.env;

/** What a site with its own buy button adds to its page, as docs/integrators/README.md describes it. */
const CONNECT = `<button id="connect">Connect</button>
  <script>
    connect.onclick = () => open("${nodes[0]}/connect?drop=${DROP}&origin=" + location.origin, "_blank", "popup");
    addEventListener("message", ({ origin, data }) => {
      if (origin === "${nodes[0]}" && data.livedrop) localStorage.apiKey = data.livedrop;
    });
  </script>`;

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
  await tab.locator("details", { has: link }).locator("summary").click();
  const [download] = await Promise.all([tab.waitForEvent("download"), link.click()]);
  return readFileSync(await download.path(), "utf8");
}

const storedKey = (page) => page.evaluate(() => localStorage.apiKey);

/** Has a new visitor grant the page a key, with which the page orders. Returns the shop's window and the order's id. */
async function signUpAndBuy(page, email) {
  const formerKey = await storedKey(page);
  const popup = await openPopup(page, "Connect");
  await popup.getByRole("link", { name: "Create an account" }).click();
  await submitSignUp(popup, email, PASSWORD);
  await popup.getByRole("button", { name: "Allow" }).click();
  await expect.poll(() => storedKey(page), "the page gets a new key").not.toBe(formerKey);
  const order = await fetchFrom(page, ["POST", "/v1/orders", { drop_id: DROP, quantity: 1 }], await storedKey(page));
  await popup.goto(`/orders/${order.id}`);
  await pay(popup);
  return { popup, orderId: order.id };
}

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
  site.html = (await downloadExample(await newVisitor(), site.origin)) + CONNECT;
  unlistedSite.html = site.html;

  await page.goto(site.origin);
  await expect(page.getByText("12 left")).toBeVisible();
  const { popup, orderId } = await signUpAndBuy(page, VISITOR);
  await expect(page.getByText("11 left")).toBeVisible();
  const key = await storedKey(page);
  expect(key).toBeDefined();
  const readAccount = ["GET", "/v1/me"];

  await test.step("the key has no other scope", async () => {
    const requests = {
      "the scope read": readAccount,
      "the rest of the scope buy": ["GET", "/v1/me/address"],
      "an order that is paid": ["POST", `/v1/orders/${orderId}/cancel`, {}],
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
    await expect((await openPopup(copy, "Connect")).getByText("isn't allowed to sell this drop")).toBeVisible();
  });

  await test.step("the next buyer in this browser gets a new key and can revoke it", async () => {
    await signOut(popup);
    await signUpAndBuy(page, NEXT_VISITOR);
    const nextKey = await storedKey(page);

    await popup.goto("/settings/keys");
    await expect(popup.getByText(site.origin).first()).toBeVisible();
    await popup.getByRole("button", { name: "Revoke", exact: true }).click();
    await popup.locator("form[action$='/revoke'] button").click();
    await expect.poll(() => fetchFrom(page, readAccount, nextKey)).toMatchObject({ status: 401 });
  });
});
