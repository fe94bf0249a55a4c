// A whole sale, with card payments and a shipment. tests/external/sale.rs runs these tests, with the Stripe double.
import { healthyCluster } from "../support/cluster.js";
import { expect, test } from "../support/fixtures.js";
import { paidOrder, reserve, signIn, signUpFromDrop } from "../support/steps.js";

const { DROP, CREATOR, STRANGER, PASSWORD } = process.env;
const TRACKING_URL = "https://parcels.example/JD014600";

/** Fills in a form and submits it, after expanding it if it is collapsed. */
async function submit(form, values) {
  await expect(form).toBeAttached();
  const collapsed = form.page().locator("details:not([open])", { has: form });
  if (await collapsed.count()) await collapsed.locator("summary").click();
  for (const [name, value] of Object.entries(values)) {
    const field = form.locator(`[name=${name}]`);
    if (name === "country") await field.selectOption(value);
    else await field.fill(value);
  }
  await form.getByRole("button").click();
}

/** Goes from the link of the drop to an order that only has to be paid. */
async function checkOut(page) {
  await page.goto(`/drops/${DROP}`);
  await signUpFromDrop(page, STRANGER, PASSWORD);
  await reserve(page);
  const address = {
    name: "Mara Lind",
    line1: "1 Harbour Street",
    postal_code: "01067",
    city: "Dresden",
    country: "DE",
  };
  await submit(page.locator("form[action$='/address']"), address);
  await expect(page.getByText("€29.40").first()).toBeVisible();
}

async function payByCard(page, number) {
  await page.frameLocator("#card-field iframe").locator("[name=number]").fill(number);
  await page.locator("form[data-card] button").click();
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
  await payByCard(buyer, "4000 0000 0000 0002");
  await expect(buyer.getByRole("heading", { name: "Your card was declined" })).toBeVisible();
  // The leader is killed while this card is charged. 3-D Secure must still be shown.
  await payByCard(buyer, "4000 0025 0000 3155");
  await buyer.frameLocator("iframe[title='Your bank']").locator("button[name=success][value=true]").click();
  await expect(paidOrder(buyer)).toBeVisible();
  expect(sentToShop.join("\n"), "the shop receives no card number").not.toMatch(/4000.{0,3}00(00|25).{0,3}0000/);

  const seller = await newVisitor({ baseURL });
  await signIn(seller, CREATOR, PASSWORD, "/studio");
  await seller.goto(`/studio/drops/${DROP}/slips`);
  await expect(seller.getByText("1 Harbour Street").first()).toBeVisible();
  expect(await printedPages(seller), "pages of the packing slip").toBe(1);

  await seller.goto(`/studio/drops/${DROP}/parcels`);
  // As an older Czech Excel saves it. The file does not name its encoding, so the seller chooses by the spelling.
  const buffer = Buffer.from("order_id;carrier\r\nord_1;Dvo\xf8\xe1k\r\n", "latin1");
  await seller.getByText("Import tracking numbers").click();
  await seller.locator("#table-file").setInputFiles({ name: "parcels.csv", mimeType: "text/csv", buffer });
  await seller.locator("#table-words").selectOption("windows-1250");
  await expect(seller.locator("#table")).toHaveValue(/ord_1;Dvořák/);
  await submit(seller.locator("form[action$='/ship']"), { carrier: "DHL", number: "JD014600", link: TRACKING_URL });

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
  await expect(page.locator("#order noscript .note")).toHaveText(/^Paying by card needs JavaScript/, {
    useInnerText: true,
  });
  await expect(page.locator("form[data-card] button")).toBeHidden();
  await page.getByRole("button", { name: "Cancel order" }).click();
  await expect(page.getByRole("heading", { name: "Cancelled" })).toBeVisible();
});
