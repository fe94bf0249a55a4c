// Pages whose connection fails, or whose shop says "try again".
import { createDrop, placeOrder } from "../support/api.js";
import { accessibilityViolations } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { addButton, capture, expectInCart, PHONE } from "../support/selling.js";
import { pay, reserve, reserveButton, signInAs, watchDrop } from "../support/steps.js";

/**
 * Refuses the first form that is sent to `url`, and loses the response to the second. Returns the bodies of all.
 * @param {import("@playwright/test").Page} page @param {RegExp} url
 */
async function failTwice(page, url) {
  const bodies = [];
  await page.route(url, async (route) => {
    bodies.push(route.request().postData());
    if (bodies.length === 1) return route.fulfill({ status: 503, json: { code: "overloaded" } });
    if (bodies.length > 2) return route.continue();
    await expect(page.locator("#connection")).toContainText("Still trying");
    await route.fetch();
    await route.abort("connectionreset");
  });
  return bodies;
}

/** @param {Function} seller */
async function createGrid(seller) {
  const items = [];
  for (const name of ["Bowl", "Jug"]) {
    const product = await seller("POST", "/v1/products", { name, price: { amount: 2_400, currency: "EUR" } });
    items.push({ sku: name, product_id: product.id, stock: 1 });
  }
  return seller("POST", "/v1/drops", { product_id: items[0].product_id, title: "Kiln", cart: true, items });
}

test("clicks and a payment are sent again as they were, and count once", { tag: "@first-tier" }, async ({
  page,
  nora,
  ada,
}) => {
  const drop = await createDrop(nora, { stock: 5 });
  const grid = await createGrid(nora);
  await signInAs(page, "buyer");
  const sent = [await failTwice(page, /\/buy$/), await failTwice(page, /\/pay$/), await failTwice(page, /\/cart$/)];

  await page.goto(`/drops/${drop.id}`);
  await reserve(page);
  await pay(page);
  await page.goto(`/drops/${grid.id}`);
  await addButton(page, "Jug").click();
  await expectInCart(page, 1);

  for (const bodies of sent) expect(new Set(bodies).size).toBe(1);
  const { items } = await ada("GET", "/v1/me/orders");
  for (const { id } of [drop, grid]) expect(items.filter((order) => order.drop_id === id)).toHaveLength(1);
});

test("a page gives up retrying, and shows a refusal without asking twice", async ({ page, nora, ben }) => {
  const drop = await createDrop(nora, { stock: 1 });
  const errors = [];
  // The browser aborts its view transition to a page that has no styles.
  page.on("pageerror", (error) => error.name === "AbortError" || errors.push(error));
  await signInAs(page, "buyer");
  await page.clock.install();
  await page.route(/\/live\?/, (route) => route.abort());
  await page.goto(`/drops/${drop.id}`);

  let clicks = 0;
  await page.route(/\/buy$/, (route) => route.fulfill({ status: 503, contentType: "text/html", body: "<h1>Busy" }));
  await reserveButton(page).click();
  await expect(async () => {
    await page.clock.fastForward(10_000);
    expect(await page.locator("h1").textContent()).toBe("Busy");
  }).toPass();

  await page.unroute(/\/buy$/);
  await page.goto(`/drops/${drop.id}`);
  await placeOrder(ben, drop.id);
  page.on("response", (response) => response.status() === 409 && clicks++);
  await reserveButton(page).click();
  await page.getByRole("button", { name: /waitlist/ }).click();
  await expect(
    page
      .getByText(/on the waitlist/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();
  expect({ clicks, errors }).toEqual({ clicks: 1, errors: [] });
});

test("a page notices a silent stream, says so, and brings its grid up to date", async ({ newVisitor, nora, ben }) => {
  const grid = await createGrid(nora);
  const page = await newVisitor(PHONE);
  await page.clock.install();
  await watchDrop(page, grid.id);

  // To the page, no keep-alive has come for this long.
  await page.route(/\/live\?/, (route) => route.abort());
  await expect(async () => {
    await page.clock.fastForward(30_000);
    expect(await page.locator("#connection").textContent()).toBe("Reconnecting…");
  }).toPass();
  await placeOrder(ben, grid.id, { sku: "Jug" });
  await expect(addButton(page, "Jug")).toBeVisible();
  await capture(page, "reconnecting");
  expect(await accessibilityViolations(page)).toEqual([]);

  await page.unrouteAll();
  await expect(addButton(page, "Jug")).toBeHidden();
  await expect(page.locator("#connection")).toBeEmpty();
});

test("a page that gets no stream asks less often, and reports no failure", async ({ newVisitor, nora }) => {
  const drop = await createDrop(nora, { stock: 5 });
  const page = await newVisitor(PHONE);
  await page.clock.install();
  const askedAt = [];
  await page.route(/\/live\?/, async (route) => {
    askedAt.push(await page.evaluate(() => performance.now()));
    await route.fulfill({ contentType: "text/event-stream", body: "event: no-stream\ndata:\n\n" });
  });
  await page.goto(`/drops/${drop.id}`);

  await expect(async () => {
    await page.clock.fastForward(3_000);
    expect(askedAt.length).toBeGreaterThan(2);
  }).toPass({ intervals: [100] });
  expect(askedAt[1] - askedAt[0]).toBeGreaterThan(7_000);
  await expect(page.locator("#connection")).toBeEmpty();
});
