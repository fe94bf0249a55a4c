// The embed on a creator's own site.
import { createDrop } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expect } from "../support/fixtures.js";
import { openPopup, test } from "../support/sites.js";
import { pay, signInAs } from "../support/steps.js";

const items = ["S", "M"].map((sku) => ({ sku, stock: 6 }));

async function embed(seller, site, fields) {
  const drop = await createDrop(seller, { items, ...fields });
  await seller("PUT", "/v1/me/sites", { origins: [site.origin] });
  site.html = `<html lang="en"><body><script async src="${nodes[0]}/embed.js" data-drop="${drop.id}"></script>`;
  return drop;
}

/** Fills in the embed, presses its button, and returns the shop's window. */
async function press(page, site, email) {
  await page.goto(site.origin);
  await page.getByLabel("Option").selectOption("M");
  await page.getByLabel("Email").fill(email);
  return openPopup(page, "Reserve");
}

const stockOf = async (seller, drop) => (await seller("GET", `/v1/drops/${drop.id}`)).items;

test("a stranger buys from an embed with one press", async ({ page, nora, site }) => {
  const drop = await embed(nora, site);
  const popup = await press(page, site, `${crypto.randomUUID()}@example.com`);
  await popup.waitForURL("**/orders/*");
  expect(await stockOf(nora, drop)).toMatchObject([{ held: 0 }, { held: 1 }]);
  await pay(popup);
  await expect(page.getByText("11 left")).toBeVisible();
  await expect(page.getByText("checkout")).toHaveCount(0);

  const ships_to = [{ country: "DE", postage: { amount: 490, currency: "EUR" } }];
  await embed(nora, site, { ships_to });
  await page.goto(site.origin);
  await expect(page.getByText("Plus €4.90 shipping")).toBeVisible();
});

test("an embed sells a single item with a SKU in place, at the item's price", async ({ page, nora, site }) => {
  const item = { sku: "LANTERN-1", stock: 6, price: { amount: 3_100, currency: "EUR" } };
  const drop = await embed(nora, site, { items: [item] });
  await page.goto(site.origin);
  await expect(page.getByText("€31")).toBeVisible();

  await page.getByLabel("Email").fill(`${crypto.randomUUID()}@example.com`);
  const popup = await openPopup(page, "Reserve");
  await popup.waitForURL("**/orders/*");
  expect(await stockOf(nora, drop)).toMatchObject([{ held: 1 }]);
});

test("an embed orders nothing for a visitor who did not ask", async ({ page, nora, site, unlistedSite }) => {
  const drop = await embed(nora, site);
  unlistedSite.html = site.html;
  const expectOnlyTheForm = async (popup) => {
    await popup.waitForURL("**/express?sku=M");
    await popup.waitForFunction(() => window.htmx);
    await expect(popup.locator("[aria-current] .add[value=M]")).toBeVisible();
    expect(await stockOf(nora, drop)).toMatchObject([{ held: 0 }, { held: 0 }]);
  };

  await test.step("a site that the creator has not listed", async () => {
    const popup = await press(page, unlistedSite, "stranger@example.com");
    await expectOnlyTheForm(popup);
    await expect(popup.getByLabel("Email")).toBeEmpty();
  });

  await signInAs(page, "buyer");
  await test.step("another email address than the account has", async () => {
    const popup = await press(page, site, "stranger@example.com");
    await expectOnlyTheForm(popup);
    await expect(popup.getByText("You're signed in as ada@demo.example")).toBeVisible();
  });

  await test.step("a second press leads back to the checkout", async () => {
    const first = await press(page, site, "Ada@demo.example");
    await first.waitForURL("**/orders/*");
    const second = await press(page, site, "ada@demo.example");
    await second.getByRole("link", { name: "Checkout" }).click();
    await second.waitForURL(first.url());
    expect(await stockOf(nora, drop)).toMatchObject([{ held: 0 }, { held: 1 }]);
  });
});

test("an embed names the shipping date, and offers the waitlist for a sold-out variant", async ({
  page,
  nora,
  site,
}) => {
  const ships_to = [{ country: "DE", postage: { amount: 490, currency: "EUR" } }];
  const drop = await embed(nora, site, {
    ships_to,
    ships_by: "2037-03-14",
    items: [items[0], { sku: "Red", stock: 1 }],
  });
  await page.goto(site.origin);
  await expect(page.getByText("Ships by March 14, 2037")).toBeVisible();
  await page.getByLabel("Option").selectOption("Red");
  await nora("POST", `/v1/drops/${drop.id}/items`, { changes: [{ sku: "Red", stock: 0 }] });
  await expect(page.getByRole("button", { name: "Sold out: join the waitlist" })).toBeVisible();
  await page.getByLabel("Option").selectOption("S");
  await expect(page.getByRole("option", { name: "Red (sold out)" })).toBeDisabled();
  await expect(page.getByRole("button", { name: "Reserve" })).toBeVisible();
  await expect(page.getByRole("link", { name: "Join the waitlist" })).toBeVisible();
});

test("eight embeds on a page appear and stay current with one stream", async ({ page, nora, site }) => {
  const drops = [];
  for (let count = 0; count < 8; count++) drops.push(await createDrop(nora, { items }));
  const scripts = drops.map(({ id }) => `<script async src="${nodes[0]}/embed.js" data-drop="${id}"></script>`);
  site.html = `<html lang="en"><body style="display: grid; grid: auto / repeat(8, 1fr)">${scripts.join("")}`;
  const streams = [];
  page.on("request", (request) => request.url().endsWith("/events") && streams.push(request.url()));
  await page.goto(site.origin);
  await expect(page.getByText("12 left")).toHaveCount(8);
  for (const { id } of drops) await nora("POST", `/v1/drops/${id}/items`, { changes: [{ sku: "S", stock: 5 }] });
  await expect(page.getByText("11 left")).toHaveCount(8, { timeout: 20_000 });
  expect(streams).toHaveLength(1);
});

test("an embed counts down to its waiting room, and leads there", async ({ page, nora, site }) => {
  const starts_at = new Date(Date.now() + 3 * 3_600_000).toISOString();
  const drop = await embed(nora, site, { starts_at, waiting_room: true });
  await page.goto(site.origin);
  await expect(page.getByText(/^Sale starts in 02:5/)).toBeVisible();
  const popup = await openPopup(page, /^Waiting room opens in /);
  await expect(popup.getByRole("heading", { name: drop.product.name })).toBeVisible();
});

test("an embed says when what is left is only for entrants", async ({ page, nora, site }) => {
  const drop = await embed(nora, site, { cart: true });
  const until = Date.now() + 8_000;
  // A real head start lasts two minutes.
  await page.route(`**/v1/drops/${drop.id}`, async (route) => {
    const response = await route.fetch();
    const entrants_first_until = Date.now() < until ? new Date(until).toISOString() : undefined;
    await route.fulfill({ response, json: { ...(await response.json()), entrants_first_until } });
  });
  await page.goto(site.origin);
  const notice = page.getByText("Only people who entered can buy for now");
  await expect(notice).toBeVisible();
  await expect(notice).toHaveCount(0, { timeout: 15_000 });
});

test("an embed has its creator's look, and sells without it", async ({ page, nora, site }) => {
  await embed(nora, site);
  const button = page.getByRole("button", { name: "Reserve" });
  await page.goto(site.origin);
  await expect(button).toHaveCSS("background-color", "rgb(44, 84, 70)");
  await page.waitForFunction(() => [...document.fonts].some((font) => font.status === "loaded"));

  await page.route("**/embed/looks/*", (route) => route.abort());
  await page.reload();
  await expect(button).toHaveCSS("background-color", "rgb(0, 0, 0)");
});
