// A whole sale, with cards and a parcel: what a stranger does who opens a link, and the creator afterwards.
import { cluster } from "./running.mjs";
import { ensure, signUp } from "./shop.mjs";

const { DROP, CREATOR, STRANGER, PASSWORD } = process.env;
const LINK = "https://parcels.example/JD014600";

/// Fills in a form and sends it. Some are folded away.
async function send(form, fields = {}) {
  const folded = form.page().locator("details:not([open])", { has: form });
  if (await folded.count()) await folded.locator("summary").click();
  for (const [name, value] of Object.entries(fields)) {
    const field = form.locator(`[name=${name}]`);
    if (name === "country") await field.selectOption(value);
    else await field.fill(value);
  }
  await form.getByRole("button").click();
}

/// From the link to an order that only has to be paid.
async function buy(page) {
  await page.goto(`/drops/${DROP}`);
  await signUp(page, STRANGER, PASSWORD);
  await page.locator("form.buy button").click();
  await page.waitForURL("**/orders/*");
  const address = { name: "Mara Lind", line1: "1 Harbour Street", postal_code: "01067", city: "Dresden", country: "DE" };
  await send(page.locator("form[action$='/address']"), address);
  await page.getByText("€29.40").first().waitFor();
}

async function payWith(page, card) {
  await page.frameLocator("#card-field iframe").locator("[name=number]").fill(card);
  await page.locator("form[data-card] button").click();
}

const pages = async (page) => (await page.pdf()).toString("latin1").match(/\/Type \/Page\b/g).length;

export async function a_stranger_buys_by_card_and_follows_the_parcel({ person }) {
  const { follower } = await cluster();
  const buyer = await person({ baseURL: follower.http });
  const sent = [];
  buyer.on("request", (request) => {
    if (new URL(request.url()).origin === follower.http) sent.push(request.url() + request.postData());
  });
  await buy(buyer);
  await payWith(buyer, "4000 0000 0000 0002");
  await buyer.getByRole("heading", { name: "Your card was declined" }).waitFor();
  // The leader is killed while this card is charged. The bank asks all the same.
  await payWith(buyer, "4000 0025 0000 3155");
  await buyer.frameLocator("iframe[title='Your bank']").locator("button[name=success][value=true]").click();
  await buyer.locator("#order.good").waitFor();
  ensure(!sent.some((request) => /0000.{0,3}(0002|3155)/.test(request)), "the shop was sent the number of a card");

  const creator = await person({ baseURL: follower.http });
  await creator.goto("/sign-in?next=/studio");
  await creator.getByLabel("E-mail").fill(CREATOR);
  await creator.getByLabel("Password").fill(PASSWORD);
  await creator.locator("main").getByRole("button", { name: "Sign in" }).click();
  await creator.waitForURL("**/studio");
  await creator.goto(`/studio/drops/${DROP}/slips`);
  await creator.getByText("1 Harbour Street").first().waitFor();
  ensure((await pages(creator)) === 1, "the slip of one parcel has more than a page");
  await creator.goto(`/studio/drops/${DROP}/parcels`);
  // As an older Excel saves it in Czech. Nothing in the file says so, but people know how the carrier is spelled.
  const table = Buffer.from("order_id;carrier\r\nord_1;Dvo\xf8\xe1k\r\n", "latin1");
  await creator.getByText("Import tracking numbers").click();
  await creator.locator("#table-file").setInputFiles({ name: "parcels.csv", mimeType: "text/csv", buffer: table });
  await creator.locator("#table-words").selectOption("windows-1250");
  const read = await creator.locator("#table").inputValue();
  ensure(read.includes("ord_1;Dvořák"), `the table is read as ${read}`);
  await send(creator.locator("form[action$='/ship']"), { carrier: "DHL", number: "JD014600", link: LINK });

  // Without being asked, the page of the order shows it.
  await buyer.locator(`a[href="${LINK}"]`).waitFor();
  await buyer.getByRole("link", { name: "Receipt" }).click();
  await buyer.waitForURL("**/receipt");
  const receipt = await buyer.locator("main").innerText();
  for (const text of ["€29.40", "€4.69", "Lanterns Ltd"]) ensure(receipt.includes(text), `${text} is not on the receipt: ${receipt}`);
  ensure((await pages(buyer)) === 1, "the receipt has more than a page");
}

export async function without_scripts_a_stranger_reads_how_to_pay({ person }) {
  const page = await person({ javaScriptEnabled: false });
  await buy(page);
  // Locators by text leave out what is in a `noscript`.
  const note = await page.locator("#order noscript .note").innerText();
  ensure(note.startsWith("Paying by card needs JavaScript"), note);
  ensure(!(await page.locator("form[data-card] button").isVisible()), "a button does nothing");
  await page.getByRole("button", { name: "Cancel order" }).click();
  await page.getByRole("heading", { name: "Cancelled" }).waitFor();
}
