// The embed on a creator's own site.
import { createDrop } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expect } from "../support/fixtures.js";
import { openPopup, test } from "../support/sites.js";
import { pay, reserveButton, signInAs } from "../support/steps.js";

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
  await page.getByLabel("Size").selectOption("M");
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

test("an embed orders nothing for a visitor who did not ask", async ({ page, nora, site, unlistedSite }) => {
  const drop = await embed(nora, site);
  unlistedSite.html = site.html;
  const expectOnlyTheForm = async (popup) => {
    await popup.waitForURL("**/express?sku=M");
    await popup.waitForFunction(() => window.htmx);
    await expect(popup.getByRole("radio", { name: /^M/ })).toBeChecked();
    await expect(reserveButton(popup)).toBeVisible();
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
    await second.getByRole("link", { name: "Go to checkout" }).click();
    await second.waitForURL(first.url());
    expect(await stockOf(nora, drop)).toMatchObject([{ held: 0 }, { held: 1 }]);
  });
});
