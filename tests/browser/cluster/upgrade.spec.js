// Run by tests/external/upgrade.rs. The nodes begin with the last release, and each connection to `UPGRADER_PORT`
// upgrades the next one. So the steps are those of that release's pages, until a click leads to a new page.
import { once } from "node:events";
import { connect } from "node:net";

import { apiClient, createDrop, fromNow, SHIPS_TO } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import { addButton, capture, expectInCart, fillAddress, PHONE } from "../support/selling.js";
import * as steps from "../support/steps.js";

const { UPGRADER_PORT, PASSWORD } = process.env;
const HOLD = { hold_seconds: 3_600 };

const button = (page, name) => page.getByRole("button", { name, exact: true });
const later = () => ({ starts_at: fromNow(25 * 60_000) });
const open = (potter, drop) => potter("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(3_000) });

async function upgradeNextNode() {
  const upgrader = connect(Number(UPGRADER_PORT), "127.0.0.1");
  await once(upgrader, "data");
  upgrader.destroy();
}

async function createKiln(potter, fields) {
  const items = [];
  for (const sku of ["Mug", "Bowl", "Vase"]) {
    const product = await potter("POST", "/v1/products", { name: sku, price: { amount: 4_200, currency: "EUR" } });
    items.push({ sku, stock: 1, product_id: product.id });
  }
  const terms = { title: "Kiln", cart: true, items, per_customer_limit: 3, ...HOLD, ...fields };
  return potter("POST", "/v1/drops", { product_id: items[0].product_id, ...terms });
}

async function enterCode(page, email, drop) {
  await page.getByLabel("Code").fill(await steps.mailedCode(nodes[0], email));
  await Promise.all([page.waitForResponse(steps.isLiveStreamOf(drop.id)), button(page, "Continue").click()]);
}

async function goToCheckout(page) {
  await page.getByRole("link", { name: /checkout/i }).click();
  await page.waitForURL("**/orders/*");
}

/** A stranger holds units without an address, and gives one at the checkout. */
const identify = (page, email) => steps.checkoutEmail(page).fill(email);

/**
 * Each visit leaves a page open. It returns its drop, the units of each item that it will buy, and the steps that lead
 * from that page to a checkout that lacks only the payment.
 */
const VISITS = {
  async "a countdown"({ page, email, potter }) {
    const drop = await createDrop(potter, { stock: 2, ...later() });
    await steps.watchDrop(page, drop.id);

    const resume = async () => {
      await open(potter, drop);
      await steps.reserve(page);
      await identify(page, email);
    };
    return { drop, sold: [1], resume };
  },

  async "a choice of sizes"({ page, email, potter }) {
    const drop = await createDrop(potter, { items: ["S", "M"].map((sku) => ({ sku, stock: 2 })) });
    await steps.watchDrop(page, drop.id);

    const resume = async () => {
      await steps.sizeButton(page, "Reserve", "M").click();
      await page.waitForURL("**/orders/*");
      await identify(page, email);
    };
    return { drop, sold: [0, 1], resume };
  },

  async "a grid before its opening"({ page, email, potter }) {
    const drop = await createKiln(potter, later());
    await steps.watchDrop(page, drop.id);

    const resume = async () => {
      await open(potter, drop);
      await addButton(page, "Bowl").click();
      await expectInCart(page, 1);
      await goToCheckout(page);
      await identify(page, email);
    };
    return { drop, sold: [0, 1, 0], resume };
  },

  async "a cart"({ page, email, potter }) {
    const drop = await createKiln(potter);
    await steps.watchDrop(page, drop.id);
    await addButton(page, "Mug").click();
    await expectInCart(page, 1);

    const resume = async () => {
      await addButton(page, "Bowl").click();
      await expectInCart(page, 2);
      await addButton(page, "Vase").click();
      await expectInCart(page, 3);
      await goToCheckout(page);
      await identify(page, email);
    };
    return { drop, sold: [1, 1, 1], resume };
  },

  async "the page of one piece"({ page, email, potter }) {
    const drop = await createKiln(potter);
    await page.goto(`/drops/${drop.id}?sku=Vase`);

    const resume = async () => {
      await button(page, "Add to cart").click();
      await expectInCart(page, 1);
      await goToCheckout(page);
      await identify(page, email);
    };
    return { drop, sold: [0, 0, 1], resume };
  },

  async "a form for a mailed code"({ page, email, potter }) {
    const drop = await createDrop(potter, { stock: 1, verified_email: true });
    await steps.watchDrop(page, drop.id);
    await steps.reserveButton(page).click();
    await steps.giveEmail(page, email);
    await page.getByLabel("Code").fill(await steps.mailedCode(nodes[0], email));

    return { drop, sold: [1], resume: () => button(page, "Continue").click() };
  },

  async "a waiting room"({ page, email, potter }) {
    const drop = await createDrop(potter, { stock: 1, waiting_room: true, ...later() });
    await steps.watchDrop(page, drop.id);
    await button(page, "Join the waiting room").click();
    await steps.giveEmail(page, email);
    await enterCode(page, email, drop);

    const resume = async () => {
      await open(potter, drop);
      await expect(page.getByRole("heading", { name: /^It's yours/ })).toBeInViewport();
      await capture(page, "upgrade-win");
      await goToCheckout(page);
    };
    return { drop, sold: [1], resume };
  },

  async "picks in a waiting room"({ page, email, potter }) {
    const drop = await createKiln(potter, { waiting_room: true, ...later() });
    await steps.watchDrop(page, drop.id);
    await button(page, "Choose: Mug").click();
    await steps.giveEmail(page, email);
    await enterCode(page, email, drop);

    const resume = async () => {
      await button(page, "Choose: Vase").click();
      await expect(page.locator("#cart-picks bdi")).toHaveText(["Mug", "Vase"]);
      await button(page, "I want more of these").click();
      await expect(page.locator(".wanted b")).toHaveText("2");
      await open(potter, drop);
      await expectInCart(page, 2);
      await capture(page, "upgrade-picks");
      await goToCheckout(page);
    };
    return { drop, sold: [1, 0, 1], resume };
  },

  async "a checkout with an address"({ page, email, potter }) {
    const drop = await createDrop(potter, { stock: 1, ships_to: SHIPS_TO, ...HOLD });
    await steps.watchDrop(page, drop.id);
    await steps.reserve(page);
    await identify(page, email);
    await fillAddress(page);

    return { drop, sold: [1], resume: () => expect(steps.payButton(page)).toContainText("€28.90") };
  },
};

async function openPages(newVisitor, potter) {
  const visits = [];
  for (const [name, begin] of Object.entries(VISITS)) {
    const page = await newVisitor(PHONE);
    page.on("pageerror", (error) => {
      // Chromium reports an animation between pages that it leaves out as an error too.
      if (error.message.includes("Transition was skipped")) return;
      expect.soft(error, `a script of ${name}`).toBeUndefined();
    });

    const email = `${crypto.randomUUID()}@example.com`;
    const visit = await test.step(`open ${name}`, () => begin({ page, email, potter }));
    visits.push({ name, page, ...visit });
  }
  return visits;
}

async function buyFromEach(visits, potter) {
  for (const { name, page, drop, sold, resume } of visits) {
    await test.step(`buy from ${name}`, async () => {
      await resume();
      await steps.pay(page);

      const { items } = await potter("GET", `/v1/drops/${drop.id}?consistency=linearizable`);
      expect(items.map((item) => item.sold)).toEqual(sold);
      await page.close();
    });
  }
}

test("pages of the last release buy during and after a rolling upgrade", async ({ newVisitor }) => {
  const potter = await apiClient("potter@example.com", PASSWORD);
  const stateVersion = async () => (await potter("GET", "/v1/cluster")).rules;
  const during = await openPages(newVisitor, potter);
  const after = await openPages(newVisitor, potter);
  const olderVersion = await stateVersion();

  // All pages are on the first node, which now forwards to a leader of the last release.
  await upgradeNextNode();
  await test.step("beside older nodes", () => buyFromEach(during, potter));

  await upgradeNextNode();
  await upgradeNextNode();
  await expect.poll(stateVersion).toBeGreaterThan(olderVersion);
  await test.step("with the new state version", () => buyFromEach(after, potter));
});
