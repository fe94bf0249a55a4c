// A whole sale, with card payments and a shipment. tests/external/sale.rs runs these tests, with the Stripe double.
import { apiClient, createDrop, expectDropStatus, fromNow } from "../support/api.js";
import { healthyCluster } from "../support/cluster.js";
import { expect, test } from "../support/fixtures.js";
import { checkoutEmail, mailedCode, paidOrder, payButton, reserve, signIn, signUpFromDrop } from "../support/steps.js";

const { DROP, CREATOR, STRANGER, PASSWORD } = process.env;
const TRACKING_URL = "https://parcels.example/JD014600";

/** Goes from the link of the drop to the checkout. */
async function checkOut(page) {
  await page.goto(`/drops/${DROP}`);
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);
}

/** The browser's language selects the United States. The buyer changes the country and mistypes the postal code. */
async function enterAddress(page) {
  await expect(payButton(page)).toHaveText("Pay €39.40");
  await page.getByLabel("Full name").fill("Mara Lind");
  await page.frameLocator("#card-field iframe").locator("[name=number]").fill("4000");
  await page.getByLabel("Country").selectOption("DE");
  await expect(payButton(page)).toHaveText("Pay €29.40");
  await expect(page.getByLabel("State")).toHaveCount(0);
  await page.getByLabel("Street address").fill("1 Harbour Street");
  await page.getByLabel("Postal code").fill("1043");
  await page.getByLabel("City").fill("Dresden");
  await payButton(page).click();
  await expect(page.getByText("Enter a valid code")).toBeVisible();
  await expect(page.getByLabel("Postal code")).toBeFocused();
  await expect(page.getByLabel("Full name")).toHaveValue("Mara Lind");
  await expect(page.frameLocator("#card-field iframe").locator("[name=number]")).toHaveValue("4000");
  await page.getByLabel("Postal code").fill("01067");
}

/** Stripe is asked for the colours of the page's own fields, also after the device has changed its scheme. */
async function expectFieldsToMatch(page, colorScheme, theme) {
  await page.emulateMedia({ colorScheme });
  const variables = await page.getByLabel("Full name").evaluate((field) => {
    const { color, backgroundColor } = getComputedStyle(field);
    return { colorText: color.replaceAll(" ", ""), colorBackground: backgroundColor.replaceAll(" ", "") };
  });
  await expect.poll(() => page.evaluate(() => window.testAppearance)).toMatchObject({ theme, variables });
}

async function payByCard(page, number) {
  await page.frameLocator("#card-field iframe").locator("[name=number]").fill(number);
  await payButton(page).click();
}

const printedPages = async (page) => (await page.pdf()).toString("latin1").match(/\/Type \/Page\b/g).length;

test("a new buyer pays by card and tracks the shipment", async ({ newVisitor }) => {
  const baseURL = (await healthyCluster()).follower.http;
  const buyer = await newVisitor({ baseURL });
  const sentToShop = [];
  buyer.on("request", (request) => {
    if (new URL(request.url()).origin === baseURL) sentToShop.push(request.url() + request.postData());
  });
  await checkOut(buyer);
  await expect(buyer.locator("#wallets")).toBeHidden();
  await expectFieldsToMatch(buyer, "dark", "night");
  await expectFieldsToMatch(buyer, "light", "stripe");
  await enterAddress(buyer);
  await payByCard(buyer, "4000 0000 0000 0002");
  await expect(buyer.getByRole("heading", { name: "Your card was declined" })).toBeVisible();
  // Radar learns who pays and where the order goes, which may be to somebody else.
  const tokenParams = JSON.parse(await buyer.evaluate(() => sessionStorage.getItem("testTokenParams")));
  expect(tokenParams).toMatchObject({
    payment_method_data: { billing_details: { email: STRANGER } },
    shipping: { name: "Mara Lind", address: { postal_code: "01067", country: "DE" } },
  });
  expect(tokenParams.payment_method_data.billing_details.name).not.toBe("Mara Lind");
  // The leader is killed while this card is charged. 3-D Secure must still be shown.
  await payByCard(buyer, "4000 0025 0000 3155");
  await buyer.frameLocator("iframe[title='Your bank']").locator("button[name=success][value=true]").click();
  await expect(paidOrder(buyer)).toBeVisible();
  expect(sentToShop.join("\n"), "the shop receives no card number").not.toMatch(/4000.{0,3}00(00|25).{0,3}0000/);

  const seller = await newVisitor({ baseURL });
  await signIn(seller, CREATOR, PASSWORD, "/studio");
  await seller.goto(`/studio/shipping/slips?drop=${DROP}&slips=page`);
  await expect(seller.getByText("1 Harbour Street").first()).toBeVisible();
  expect(await printedPages(seller), "pages of the packing slip").toBe(1);

  await seller.goto(`/studio/shipping?drop=${DROP}`);
  // As an older Czech Excel saves it. The file does not name its encoding, so the seller chooses it.
  const buffer = Buffer.from("order_id;carrier\r\nord_1;Dvo\xf8\xe1k\r\n", "latin1");
  await seller.locator("summary", { hasText: "More actions" }).click();
  await seller.getByRole("link", { name: "Import tracking numbers" }).click();
  await expect(seller.locator("#table-file")).toBeVisible();
  await seller.locator("#table-file").setInputFiles({ name: "parcels.csv", mimeType: "text/csv", buffer });
  await seller.locator("#table-words").selectOption("windows-1250");
  await expect(seller.locator("#table")).toHaveValue(/ord_1;Dvořák/);
  await seller.goBack();
  await seller.locator(".orders li").getByRole("link").first().click();
  await seller.getByLabel("Carrier").fill("DHL");
  await seller.getByLabel("Tracking number").fill("JD014600");
  await seller.getByText("Use your own tracking link").click();
  await seller.getByLabel("Tracking link").fill(TRACKING_URL);
  await seller.getByRole("button", { name: "Mark as shipped" }).click();

  // The buyer's page shows the shipment without a reload.
  await expect(buyer.locator(`a[href="${TRACKING_URL}"]`)).toBeVisible();
  await buyer.getByRole("link", { name: "Receipt" }).click();
  await buyer.waitForURL("**/receipt");
  for (const text of ["€29.40", "€4.69", "Lanterns Ltd"]) {
    await expect(buyer.locator("main")).toContainText(text, { useInnerText: true });
  }
  expect(await printedPages(buyer), "pages of the receipt").toBe(1);
});

test("without JavaScript a buyer reads how to pay", async ({ newVisitor }) => {
  const page = await newVisitor({ javaScriptEnabled: false });
  await checkOut(page);
  // Playwright's own text matching skips the content of `noscript`.
  await expect(page.locator("#order noscript .notice")).toHaveText(/^Paying by card needs JavaScript/, {
    useInnerText: true,
  });
  await expect(page.locator("#pay")).toBeHidden();
  await page.getByRole("button", { name: "Cancel order" }).click();
  await page.getByRole("button", { name: "Yes, cancel it" }).click();
  await expect(page.getByRole("heading", { name: "Cancelled" })).toBeVisible();
});

test("a wallet supplies address and payment", async ({ newVisitor }) => {
  const page = await newVisitor();
  await page.addInitScript(() => {
    const address = { line1: "rue Peel", line2: null, city: "Montréal", state: "QC", country: "CA" };
    window.testWallet = { number: "4242424242424242", name: "Luc Roy", address: { ...address, postal_code: "H3Z" } };
  });
  await checkOut(page);
  await expect(payButton(page)).toHaveText("Pay €39.40");
  await page.getByLabel("Note to the seller").fill("Leave it next door");
  const payByWallet = async () => {
    await page.getByRole("button", { name: "Buy with wallet" }).click();
    await page.getByRole("button", { name: "Confirm 4440 in the wallet" }).click();
  };
  await payByWallet();
  await expect(page.getByText("The wallet shows invalid_shipping_address.")).toBeVisible();
  await expect(page.getByLabel("Postal code")).toHaveAttribute("aria-invalid", "true");
  await expect(page.getByLabel("Province")).toHaveValue("QC");
  await expect(page.getByText("Is the house number missing?")).toBeVisible();

  // A postal code in a territory decides the country, whether it is typed or in the wallet.
  const moveTo = (place) => page.evaluate((place) => Object.assign(window.testWallet.address, place), place);
  await moveTo({ country: "US", state: "PR", postal_code: "00901" });
  await page.getByRole("button", { name: "Buy with wallet" }).click();
  await expect(page.locator("#card-message")).toContainText("This postal code is in Puerto Rico");
  await page.getByLabel("Country").selectOption("FR");
  await page.locator("[data-decides-country]").fill("97400");
  await page.keyboard.press("Tab");
  await expect(page.getByLabel("Country")).toHaveValue("RE");
  await expect(payButton(page)).toHaveText("Pay €44.40");

  await moveTo({ country: "FR", state: "", postal_code: "98 714", city: "Papeete", line1: "7 rue Colette" });
  await payByWallet();
  await expect(paidOrder(page)).toContainText("FRENCH POLYNESIA");
  await expect(paidOrder(page)).toContainText("Your note: Leave it next door");
  await expect(page.locator("#item")).toContainText("€44.40");
});

test("a wallet's state decides shipping and tax", async ({ newVisitor }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  const postage = { amount: 800, currency: "EUR" };
  const ships_to = [
    { country: "US", postage },
    { country: "US", region: "CA", postage, tax_percent: "7.25" },
    { country: "US", region: "HI", not_shipped: true },
  ];
  const drop = await createDrop(seller, { stock: 1, ships_to, tax_added: true });
  await expectDropStatus(seller, drop.id, "live");
  const page = await newVisitor();
  await page.addInitScript(() => {
    const address = { line1: "1 Elm Street", city: "Honolulu", state: "HI", postal_code: "96813", country: "US" };
    window.testWallet = { number: "4242424242424242", name: "Robin Alder", address };
  });
  await page.goto(`/drops/${drop.id}`);
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);
  await page.getByRole("button", { name: "Buy with wallet" }).click();
  await expect(page.locator("#card-message")).toContainText("cannot be shipped to Hawaii");

  const oakland = { city: "Oakland", state: "California", postal_code: "94607" };
  await page.evaluate((place) => Object.assign(window.testWallet.address, place), oakland);
  await page.getByRole("button", { name: "Buy with wallet" }).click();
  await page.getByRole("button", { name: "Confirm 3432 in the wallet" }).click();
  await expect(paidOrder(page)).toContainText("Oakland, CA 94607");
  await expect(page.locator("#item")).toContainText("€34.32");
});

test("postage that changes under an open wallet is not charged unseen", async ({ newVisitor }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  const rates = (amount) => ({ ships_to: [{ country: "US", postage: { amount, currency: "EUR" } }] });
  const drop = await createDrop(seller, { stock: 1, ...rates(800) });
  await expectDropStatus(seller, drop.id, "live");
  const page = await newVisitor();
  await page.addInitScript(() => {
    const address = { line1: "1 Elm Street", city: "Oakland", state: "CA", postal_code: "94607", country: "US" };
    window.testWallet = { number: "4242424242424242", name: "Robin Alder", address };
  });
  await page.goto(`/drops/${drop.id}`);
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);
  await page.getByRole("button", { name: "Buy with wallet" }).click();
  const outdated = page.getByRole("button", { name: "Confirm 3200 in the wallet" });
  await expect(outdated).toBeVisible();

  await seller("PATCH", `/v1/drops/${drop.id}`, rates(1000));
  await outdated.click();
  await expect(page.getByText("The seller has changed shipping or tax, and your total is now €34.")).toBeVisible();

  await page.getByRole("button", { name: "Buy with wallet" }).click();
  await page.getByRole("button", { name: "Confirm 3400 in the wallet" }).click();
  await expect(paidOrder(page)).toContainText("Oakland, CA 94607");
});

test("a pickup is paid by card or wallet, within the limit per card", async ({ newVisitor }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  const DAY_MS = 86_400_000;
  const slots = [1, 2, 3].map((day) => ({ starts_at: fromNow(day * DAY_MS), ends_at: fromNow((day + 0.1) * DAY_MS) }));
  const pickup = { place: "Market hall", slots };
  const drop = await createDrop(seller, { stock: 3, per_customer_limit: 1, limit_per_card: true, pickup });
  await expectDropStatus(seller, drop.id, "live");
  const card = "4242424242424242";
  const [first, second] = [await newVisitor(), await newVisitor()];
  await second.addInitScript((number) => {
    window.testWallet = { number, name: "Luc Roy" };
  }, card);
  for (const [index, page] of [first, second].entries()) {
    await page.goto(`/drops/${drop.id}`);
    await signUpFromDrop(page, `${index}-${STRANGER}`, PASSWORD);
    await reserve(page);
  }

  // The seller takes back the time that the buyer has selected.
  const slot = first.locator("[name=slot]");
  await slot.selectOption({ index: 1 });
  await seller("PATCH", `/v1/drops/${drop.id}`, { pickup: { ...pickup, slots: slots.slice(1) } });
  await payByCard(first, card);
  await expect(slot).toHaveAttribute("aria-invalid", "true");
  await expect(slot).toBeFocused();
  await expect(first.frameLocator("#card-field iframe").locator("[name=number]")).toHaveValue(card);
  await slot.selectOption({ index: 1 });
  await payButton(first).click();
  await expect(paidOrder(first)).toContainText("Market hall");

  await second.locator("[name=slot]").selectOption({ index: 3 });
  await second.getByRole("button", { name: "Buy with wallet" }).click();
  await second.getByRole("button", { name: "Confirm 2400 in the wallet" }).click();
  await expect(second.locator("#order")).toContainText("This card has reached the limit for this drop");
  await payByCard(second, "5555555555554444");
  await expect(paidOrder(second)).toContainText("Market hall");
});

test("a wallet's card that Stripe refuses is explained", async ({ newVisitor }) => {
  const page = await newVisitor();
  await page.addInitScript(() => {
    const address = { line1: "7 rue Peel", city: "Montréal", state: "QC", postal_code: "H3Z 2Y7", country: "CA" };
    window.testWallet = { number: "1234", name: "Luc Roy", address };
  });
  await checkOut(page);
  await page.getByRole("button", { name: "Buy with wallet" }).click();
  await page.getByRole("button", { name: "Confirm 4440 in the wallet" }).click();
  await expect(page.locator("#card-message")).toHaveText("Your card number is incorrect.");
});

test("a card field that cannot load says so", async ({ newVisitor }) => {
  const page = await newVisitor();
  await page.addInitScript(() => {
    window.testLoadError = true;
  });
  await checkOut(page);
  await expect(page.locator("#card-message")).toContainText("The payment form did not load");
  await expect(page.locator("#pay")).toBeHidden();
});

test("the checkout asks a guest who she is", async ({ newVisitor, baseURL }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  const ships_to = [{ country: "US", postage: { amount: 800, currency: "EUR" } }];
  const [parcel, ticket] = [await createDrop(seller, { stock: 2, ships_to }), await createDrop(seller, { stock: 2 })];
  await expectDropStatus(seller, ticket.id, "live");
  const holdInNewBrowser = async (drop) => {
    const page = await newVisitor();
    await page.addInitScript(() => {
      const address = { line1: "1 Elm Street", city: "Oakland", state: "CA", postal_code: "94607", country: "US" };
      window.testWallet = { number: "4242424242424242", name: "Robin Alder", address, email: "robin@example.com" };
    });
    await page.goto(`/drops/${drop.id}`);
    await reserve(page);
    return page;
  };
  const payByWallet = async (page) => {
    await page.getByRole("button", { name: "Buy with wallet" }).click();
    await page.getByRole("button", { name: "Confirm 3200 in the wallet" }).click();
  };

  // The wallet's email address is new at first, and needs its code the second time.
  let page = await holdInNewBrowser(parcel);
  await payByWallet(page);
  await expect(paidOrder(page)).toContainText("robin@example.com");
  page = await holdInNewBrowser(parcel);
  await payByWallet(page);
  await page.locator("[name=email_code]").fill(await mailedCode(baseURL, "robin@example.com"));
  await payByWallet(page);
  await expect(paidOrder(page)).toContainText("Oakland");

  // The same with a card, whose number stays through a wrong code and the right one.
  for (const isKnown of [false, true]) {
    page = await holdInNewBrowser(ticket);
    await checkoutEmail(page).fill("mara@example.com");
    await payByCard(page, "4242424242424242");
    if (isKnown) {
      const code = page.locator("[name=email_code]");
      await code.fill("12345");
      await code.press("Enter");
      await expect(page.getByText("This code is incorrect")).toBeVisible();
      await code.fill(await mailedCode(baseURL, "mara@example.com"));
      await code.press("Enter");
    }
    await expect(paidOrder(page)).toBeVisible();
    expect(await page.evaluate(() => sessionStorage.testTokenParams)).toContain("mara@example.com");
  }
});

test("a wallet and a card wait for the seller's tick", async ({ newVisitor }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  const ships_to = [{ country: "US", postage: { amount: 800, currency: "EUR" } }];
  const drop = await createDrop(seller, { stock: 1, ships_to });
  await seller("PUT", "/v1/me/terms", { text: "No returns.", statement: "I am 21 or older" });
  await expectDropStatus(seller, drop.id, "live");
  const page = await newVisitor();
  await page.addInitScript(() => {
    const address = { line1: "1 Elm Street", city: "Oakland", state: "CA", postal_code: "94607", country: "US" };
    window.testWallet = { number: "4242424242424242", name: "Robin Alder", address };
  });
  await page.goto(`/drops/${drop.id}`);
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);

  const tick = page.getByLabel("I am 21 or older");
  const wallet = page.getByRole("button", { name: "Buy with wallet" });
  const confirmation = page.getByRole("button", { name: "Confirm 3200 in the wallet" });
  await wallet.click();
  await expect(tick).toBeFocused();
  await expect(confirmation).toHaveCount(0);

  await page.getByLabel("Full name").fill("Mara Lind");
  await page.getByLabel("Street address").fill("2 Oak Street");
  await page.getByLabel("City").fill("Oakland");
  await page.getByLabel("State").selectOption("CA");
  await page.getByLabel("ZIP code").fill("94607");
  await payByCard(page, "4242424242424242");
  await expect(tick).toBeFocused();
  await expect(page.getByLabel("Full name")).toHaveValue("Mara Lind");

  await tick.check();
  await wallet.click();
  await expect(confirmation).toBeVisible();
  await seller("PUT", "/v1/me/terms", { text: "Returns cost €5.", statement: "I am 21 or older" });
  await confirmation.click();
  await expect(page.getByText("Tick this box before you pay.")).toBeVisible();
  await expect(page.getByText("Returns cost €5.")).toBeVisible();
  await expect(tick).not.toBeChecked();
  await expect(page.getByLabel("Street address")).toHaveValue("1 Elm Street");

  await tick.check();
  await wallet.click();
  await confirmation.click();
  await expect(paidOrder(page)).toContainText("Oakland, CA 94607");
});
