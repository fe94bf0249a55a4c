// The storefront of the integrator's guide sells a drop from another origin. tests/external/clients.rs compiles it from
// the guide, and runs this test.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { apiClient, expectDropStatus, fromNow } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expect } from "../support/fixtures.js";
import { capture, payTotal } from "../support/selling.js";
import { openPopup, test } from "../support/sites.js";
import { idInUrl, submitSignUp } from "../support/steps.js";

const { STOREFRONT, CREATOR, VISITOR, PASSWORD } = process.env;
const read = (file) => readFileSync(join(STOREFRONT, file), "utf8");

async function createKiln(seller) {
  const items = [];
  for (const name of ["Mug", "Bowl", "Vase"]) {
    const product = await seller("POST", "/v1/products", { name, price: { amount: 4_000, currency: "EUR" } });
    items.push({ sku: name.toLowerCase(), stock: 2, product_id: product.id });
  }
  const room = { waiting_room: true, starts_at: fromNow(20 * 60_000), per_customer_limit: 10 };
  return seller("POST", "/v1/drops", { product_id: items[0].product_id, title: "Kiln", cart: true, items, ...room });
}

test("the guide's storefront enters, fills a cart and hands over to the checkout", async ({ page, site }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  const drop = await createKiln(seller);
  await seller("PUT", "/v1/me/sites", { origins: [site.origin] });
  site.html = read("index.html").replace("https://shop.example", nodes[0]).replace("usr_…", drop.creator_id);
  for (const file of ["storefront.js", "node_modules/openapi-fetch/dist/index.mjs"]) {
    site.scripts[`/${file}`] = read(file);
  }
  const item = (name) => page.getByRole("button", { name });
  const status = page.getByRole("status");

  await page.goto(site.origin);
  await expect(page.getByRole("heading")).toHaveText("Kiln");
  const popup = await openPopup(page, "Sign in");
  await popup.getByRole("link", { name: "Create an account" }).click();
  await submitSignUp(popup, VISITOR, PASSWORD);
  await Promise.all([popup.waitForEvent("close"), popup.getByRole("button", { name: "Allow" }).click()]);

  await item("Vase").click();
  await expect(status).toHaveText("Your picks: vase");
  await item("Mug").click();
  await expect(status).toHaveText("Your picks: vase, mug");

  await seller("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(2_000) });
  await expectDropStatus(seller, drop.id, "live");
  await expect(status).toHaveText("Your cart: 1 × vase, 1 × mug");
  await item("Bowl").click();
  await expect(status).toHaveText("Your cart: 1 × vase, 1 × mug, 1 × bowl");
  await expect(item("Bowl")).toHaveText("Bowl (1 left)");

  await test.step("after a cancelled cart, the page places a new order", async () => {
    const { items } = await seller("GET", `/v1/drops/${drop.id}/orders?consistency=linearizable`);
    await seller("POST", `/v1/orders/${items[0].id}/cancel`);
    await item("Bowl").click();
    await expect(status).toHaveText("Your cart: 1 × bowl");
    await item("Bowl").click();
    await expect(status).toHaveText("Your cart: 2 × bowl");
    await item("Bowl").click();
    await expect(page.getByRole("alert")).not.toBeEmpty();
  });
  await capture(page, "storefront");

  await page.getByRole("button", { name: "Checkout" }).click();
  await page.waitForURL(`${nodes[0]}/orders/*`);
  const orderId = idInUrl(page);
  await payTotal(page, "€80");
  expect(await seller("GET", `/v1/me/sales/${orderId}`)).toMatchObject({ metadata: { source: "own-site" } });
});
