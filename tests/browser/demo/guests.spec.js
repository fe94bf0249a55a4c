// From a link to a paid order on a phone, counted in screens, filled fields and taps.
import { createDrop, placeOrder } from "../support/api.js";
import { healthyCluster, killNode } from "../support/cluster.js";
import { expect } from "../support/fixtures.js";
import { test } from "../support/sites.js";
import {
  checkoutEmail,
  expectSignedIn,
  giveEmail,
  mailedCode,
  paidOrder,
  payButton,
  reserveButton,
  sizeButton,
} from "../support/steps.js";

const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true, locale: "en-GB" };
const ADDRESS = { name: "Mara Lind", line1: "Hauptstraße 5", postal_code: "01067", city: "Dresden" };

/** Counts what a buyer does. A form that comes back with one more field is the same screen. */
class Journey {
  screens = new Set();
  fields = 0;
  taps = 0;

  async see(page) {
    const { origin, pathname } = new URL(page.url());
    const isPaid = await paidOrder(page).isVisible();
    this.screens.add(`${origin}${pathname.replace(/\/buy$/, "")} ${isPaid}`);
  }

  async fill(field, value) {
    await field.fill(value);
    await this.see(field.page());
    this.fields += 1;
  }

  async tap(target) {
    await expect(target).toBeVisible();
    await this.see(target.page());
    await target.tap();
    this.taps += 1;
  }

  get counts() {
    return { screens: this.screens.size, fields: this.fields, taps: this.taps };
  }
}

function createShirts(seller, fields = {}) {
  const items = ["S", "M"].map((sku) => ({ sku, stock: 3 }));
  const shipping = [{ country: "DE", postage: { amount: 490, currency: "EUR" } }];
  return createDrop(seller, { items, ships_to: shipping, ...fields });
}

const newEmail = () => `${crypto.randomUUID()}@example.com`;
const sizeM = (page) => sizeButton(page, "Reserve", "M");

/** Waits for the result of a form. Until there is a new leader, the error page asks the buyer to send it again. */
async function expectAfterElection(page, result) {
  const error = page.getByRole("heading", { name: /can't respond|can't show|We don't know whether/ });
  await expect(async () => {
    if (await error.isVisible()) await page.reload();
    expect(await result.isVisible()).toBe(true);
  }).toPass();
}

async function checkOut(journey, page, address = ADDRESS) {
  await expectAfterElection(page, payButton(page));
  for (const [name, value] of Object.entries(address)) {
    await journey.fill(page.locator(`#checkout [name=${name}]`), value);
  }
  await journey.tap(payButton(page));
  await expectAfterElection(page, paidOrder(page));
  await journey.see(page);
}

async function expectUnitsOfM(seller, drop, units) {
  const { items } = await seller("GET", `/v1/drops/${drop.id}?consistency=linearizable`);
  expect(items).toMatchObject([{ available: 3 }, units]);
}

/** The leader is killed after the first form: before the code of a protected drop, otherwise before the payment. */
async function buyAsStranger({ newVisitor, nora }, { javaScriptEnabled, isProtected }) {
  const drop = await createShirts(nora, { protected: isProtected });
  const { leaderId, follower } = await healthyCluster();
  const page = await newVisitor({ ...PHONE, javaScriptEnabled, baseURL: follower.http });
  const [journey, email] = [new Journey(), newEmail()];
  await page.goto(`/drops/${drop.id}`);
  await journey.tap(sizeM(page));
  if (isProtected) {
    await journey.fill(page.getByRole("textbox", { name: "Email" }), email);
    await journey.tap(page.getByRole("button", { name: "Continue" }));
    const code = await mailedCode(follower.http, email);
    await expectUnitsOfM(nora, drop, { held: 0 });
    await journey.fill(page.locator("[name=email_code]"), code);
    killNode(leaderId);
    await journey.tap(page.getByRole("button", { name: "Continue" }));
  } else {
    await page.waitForURL("**/orders/*");
    await expectUnitsOfM(nora, drop, { held: 1 });
    await journey.fill(checkoutEmail(page), email);
    killNode(leaderId);
  }
  await checkOut(journey, page);
  await expectUnitsOfM(nora, drop, { available: 2, held: 0, sold: 1 });
  expect(journey.counts).toEqual(isProtected ? { screens: 3, fields: 6, taps: 4 } : { screens: 3, fields: 5, taps: 2 });
}

test("a stranger pays while the leader is killed", ({ newVisitor, nora }) =>
  buyAsStranger({ newVisitor, nora }, { javaScriptEnabled: true, isProtected: false }));

test("a stranger without JavaScript pays while the leader is killed", ({ newVisitor, nora }) =>
  buyAsStranger({ newVisitor, nora }, { javaScriptEnabled: false, isProtected: false }));

test("a stranger enters a code while the leader is killed", ({ newVisitor, nora }) =>
  buyAsStranger({ newVisitor, nora }, { javaScriptEnabled: true, isProtected: true }));

test("a stranger without JavaScript enters a code while the leader is killed", ({ newVisitor, nora }) =>
  buyAsStranger({ newVisitor, nora }, { javaScriptEnabled: false, isProtected: true }));

test("a stranger buys in an embed and returns for another drop", async ({ newVisitor, nora, baseURL, site }) => {
  const [first, second] = [await createShirts(nora), await createShirts(nora)];
  site.html = `<meta name="viewport" content="width=device-width"><body>
    <script async src="${baseURL}/embed.js" data-drop="${first.id}"></script>`;
  await nora("PUT", "/v1/me/sites", { origins: [site.origin] });

  const page = await newVisitor(PHONE);
  const embedded = new Journey();
  await page.goto(site.origin);
  await page.getByLabel("Option").selectOption("M");
  embedded.taps += 1;
  await embedded.fill(page.getByLabel("Email"), newEmail());
  const [popup] = await Promise.all([page.waitForEvent("popup"), embedded.tap(reserveButton(page))]);
  await popup.waitForURL("**/orders/*");
  await checkOut(embedded, popup);
  await expectUnitsOfM(nora, first, { sold: 1 });
  expect(embedded.counts).toEqual({ screens: 3, fields: 5, taps: 3 });

  const returning = new Journey();
  await page.goto(`/drops/${second.id}`);
  await returning.tap(sizeM(page));
  await checkOut(returning, page, {});
  await expectUnitsOfM(nora, second, { sold: 1 });
  expect(returning.counts).toEqual({ screens: 3, fields: 0, taps: 2 });
});

test("going back and pressing again leads to the same order", async ({ newVisitor, nora }) => {
  for (const javaScriptEnabled of [true, false]) {
    const drop = await createShirts(nora);
    const page = await newVisitor({ ...PHONE, javaScriptEnabled });
    await page.goto(`/drops/${drop.id}`);
    await sizeM(page).dblclick();
    await page.waitForURL("**/orders/*");
    const orderUrl = page.url();
    await page.goBack();
    // The browser shows either the stranger's page from its cache, or a new one with the reservation.
    const checkoutLink = page.getByRole("link", { name: /checkout/i });
    await checkoutLink.or(sizeM(page)).first().tap();
    await page.waitForURL(orderUrl);
    await expectUnitsOfM(nora, drop, { held: 1 });
  }
});

test("a double tap on Pay keeps the form for the code", async ({ newVisitor, nora, baseURL }) => {
  const page = await newVisitor(PHONE);
  const email = await registerBuyer(page);
  const drop = await createShirts(nora);
  await page.goto(`/drops/${drop.id}`);
  await sizeM(page).tap();
  for (const [name, value] of Object.entries(ADDRESS)) await page.locator(`#checkout [name=${name}]`).fill(value);
  await checkoutEmail(page).fill(email);

  // The page taps by itself, so that this comes in time on a slow machine too.
  await page.evaluate(() => {
    const observer = new MutationObserver(() => {
      const button = document.querySelector("[name=other_email]");
      if (!button) return;
      observer.disconnect();
      setTimeout(() => button.click());
    });
    observer.observe(document.body, { childList: true, subtree: true });
  });
  await payButton(page).tap();

  const code = await mailedCode(baseURL, email);
  await expect(page.locator("[name=other_email]")).toBeEnabled();
  await page.locator("[name=email_code]").fill(code);
  await page.getByRole("button", { name: /^Confirm and pay/ }).tap();
  await expect(paidOrder(page)).toContainText(email);
});

/** Registers a buyer whose browser is not signed in, and returns her address. */
async function registerBuyer(page) {
  const email = `${crypto.randomUUID()}@example.com`;
  const account = { email, password: "marble-heron-4-compass", display_name: "Mara", role: "buyer" };
  await expect(await page.request.post("/v1/accounts", { data: account })).toBeOK();
  return email;
}

test("the checkout still asks for the code after the phone has reloaded it", async ({ newVisitor, nora, baseURL }) => {
  const page = await newVisitor(PHONE);
  const email = await registerBuyer(page);
  const drop = await createShirts(nora);
  await page.goto(`/drops/${drop.id}`);
  await sizeM(page).tap();
  await checkoutEmail(page).fill(email);
  for (const [name, value] of Object.entries(ADDRESS)) await page.locator(`#checkout [name=${name}]`).fill(value);
  await expect(page.getByLabel("Sign-in code")).toBeVisible();
  const code = await mailedCode(baseURL, email);

  await page.reload();
  await page.getByLabel("Sign-in code").fill(code);
  await page.getByRole("button", { name: /^Confirm and pay/ }).tap();
  await expect(paidOrder(page)).toContainText(email);
});

test("a place counts from the tap, and the sheet then asks who she is", async ({ newVisitor, nora, ben, baseURL }) => {
  const page = await newVisitor(PHONE);
  const email = await registerBuyer(page);
  const drop = await createDrop(nora, { items: [{ sku: "default", stock: 1 }], cart: true });
  await placeOrder(ben, drop.id);
  await page.goto(`/drops/${drop.id}`);
  await page.getByRole("button", { name: "Join the waitlist" }).tap();
  await expect(page.locator("#ask-email")).toContainText("Your place in line");

  const later = await newVisitor(PHONE);
  await later.goto(`/drops/${drop.id}`);
  await later.getByRole("button", { name: "Join the waitlist" }).tap();
  await later.getByRole("link", { name: "Close" }).tap();
  await expect(later.getByText("2nd in line")).toBeVisible();

  await giveEmail(page, email);
  await expect(page.getByLabel("Sign-in code")).toBeVisible();
  const code = await mailedCode(baseURL, email);
  await page.reload();
  await page.getByLabel("Sign-in code").fill(code);
  await page.locator("#cart").getByRole("button", { name: "Continue" }).tap();
  await expectSignedIn(page);
  await expect(page.locator("#standing")).toContainText("You stay in line");
  await later.reload();
  await expect(later.getByText("2nd in line")).toBeVisible();
});
