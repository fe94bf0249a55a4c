// Strangers on phones join a waiting room, and press nothing at the opening.
import { createDrop, fromNow } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { nodes } from "../support/environment.js";
import { expect } from "../support/fixtures.js";
import { addButton, capture, expectInCart, PHONE } from "../support/selling.js";
import { openPopup, test } from "../support/sites.js";
import { giveEmail, isLiveStreamOf, mailedCode, pay, payButton, sizeButton } from "../support/steps.js";

const MINUTE = 60_000;
const newEmail = () => `${crypto.randomUUID()}@example.com`;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const standing = (page) => page.locator("#room");
const openSoon = (seller, drop) => seller("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(3_000) });

const audit = async (page) =>
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

const win = (page) => page.getByRole("heading", { name: /^(It's|They're) yours/ });
const checkoutLink = (page) => page.getByRole("link", { name: /checkout/i });

/** Waits until one of two pages shows a win, and the other a loss. */
async function awaitResults(pages) {
  const loss = (page) => page.getByRole("heading", { name: "Not this time." });
  for (const page of pages) await expect(win(page).or(loss(page))).toBeInViewport();
  const [winner, loser] = (await win(pages[0]).isVisible()) ? pages : pages.toReversed();
  await expect(win(winner)).toBeVisible();
  await expect(loss(loser)).toBeVisible();
  return { winner, loser };
}

/** Enters the mailed code, and waits until the entrant's own page is live. */
async function confirm(page, email, drop) {
  await page.getByLabel("Code").fill(await mailedCode(nodes[0], email));
  await Promise.all([page.waitForResponse(isLiveStreamOf(drop.id)), button(page, "Continue").click()]);
  await expect(page.getByText("You're in the waiting room.").filter({ visible: true }).first()).toBeInViewport();
}

test("a waiting room shows one stranger the win and another their place", async ({ newVisitor, nora, site }) => {
  const items = ["S", "M"].map((sku) => ({ sku, stock: 1 }));
  const terms = { items, per_customer_limit: 1, waiting_room: true, starts_at: fromNow(90 * MINUTE) };
  const drop = await createDrop(nora, terms);
  const first = await newVisitor(PHONE);
  await Promise.all([first.waitForResponse(isLiveStreamOf(drop.id)), first.goto(`/drops/${drop.id}`)]);
  await expect(first.getByText("The waiting room opens")).toBeVisible();
  await expect(sizeButton(first, "Choose", "M")).toBeHidden();
  await capture(first, "room-before", { fullPage: true });
  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(20 * MINUTE) });
  await expect(sizeButton(first, "Choose", "M")).toBeVisible();
  await capture(first, "room-open", { fullPage: true });
  await audit(first);

  await nora("PUT", "/v1/me/sites", { origins: [site.origin] });
  site.html = `<html lang="en"><body><script async src="${nodes[0]}/embed.js" data-drop="${drop.id}"></script>`;
  const embed = await newVisitor(PHONE);
  await embed.goto(site.origin);
  await expect(embed.getByText("joining early gives no advantage")).toBeVisible();
  await capture(embed, "room-embed");
  const pages = [first, await openPopup(embed, "Join the waiting room")];

  const requests = new Map();
  for (const page of pages) {
    const email = newEmail();
    await sizeButton(page, "Choose", "M").click();
    await giveEmail(page, email);
    await confirm(page, email, drop);
  }
  await capture(first, "room-entered", { fullPage: true });
  await audit(first);
  for (const page of pages) {
    requests.set(page, []);
    page.on("request", (request) => request.url().includes("/static/") || requests.get(page).push(request.url()));
  }

  await openSoon(nora, drop);
  const { winner, loser } = await awaitResults(pages);
  await expect(checkoutLink(winner)).toBeInViewport();
  await expect(standing(loser)).toContainText("You're on the waitlist");
  await expect(loser.getByRole("link", { name: "Check the order" })).toBeVisible();
  expect(requests.get(loser)).toEqual([]);
  await capture(winner, "room-won");
  await capture(loser, "room-lost", { fullPage: true });
  await audit(loser);

  await audit(winner);
  await checkoutLink(winner).click();
  await expect(payButton(winner)).toBeVisible();

  // A winner can look at the drop again without being sent back.
  await Promise.all([winner.waitForResponse(isLiveStreamOf(drop.id)), winner.goBack()]);
  await expect(checkoutLink(winner)).toBeVisible();
  await expect(winner).toHaveURL(new RegExp(drop.id));
});

async function createPieces(seller) {
  const items = [];
  for (const sku of ["Mug", "Bowl", "Vase", "Jug"]) {
    const product = await seller("POST", "/v1/products", { name: sku, price: { amount: 4_200, currency: "EUR" } });
    items.push({ sku, stock: 1, product_id: product.id });
  }
  return items;
}

async function createKiln(seller, startsIn = 20 * MINUTE) {
  const items = await createPieces(seller);
  const room = { waiting_room: true, starts_at: fromNow(startsIn), per_customer_limit: 10 };
  return seller("POST", "/v1/drops", { product_id: items[0].product_id, title: "Kiln", cart: true, items, ...room });
}

/** Joins the waiting room from the grid, as a stranger. */
async function join(page, drop, item) {
  const email = newEmail();
  await button(page, `Choose: ${item}`).click();
  await page.getByLabel("Email").fill(email);
  await button(page, "Continue").click();
  await confirm(page, email, drop);
}

async function expectBarAtRest(page, name) {
  const { height } = await page.locator(".dock").boundingBox();
  expect.soft(height, name).toBeLessThanOrEqual(Math.ceil(PHONE.viewport.height / 5));
  await capture(page, name);
}

test("a stranger follows a day ahead, joins, gets three pieces and pays once", async ({ newVisitor, nora }) => {
  const drop = await createKiln(nora, 24 * 60 * MINUTE);
  const page = await newVisitor(PHONE);
  const email = newEmail();
  await page.goto(`/drops/${drop.id}`);
  await expect(button(page, "Confirm")).toBeInViewport();
  await capture(page, "picks-day-ahead");
  await page.locator(".reminder summary").click();
  await expect(page.getByLabel("Your email address")).toBeFocused();
  await page.getByLabel("Your email address").fill(email);
  await page.getByLabel("Your email address").press("Enter");
  await expect(page.getByRole("heading", { name: "You're following" })).toBeVisible();

  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(20 * MINUTE) });
  await page.getByRole("link", { name: "Continue" }).click();
  await expect(page.getByRole("heading", { name: "You're not in yet." })).toBeInViewport();
  await button(page, "Choose: Mug").click();
  await page.getByLabel("Code").fill(await mailedCode(nodes[0], email));
  await button(page, "Continue").click();
  await expect(page.locator("#cart-picks bdi")).toHaveText(["Mug"]);
  await button(page, "Choose: Bowl").click();
  await button(page, "Choose: Vase").press("Enter");
  await expect(page.locator("#announcements")).toHaveText("3 picks");
  await expect(page.locator("#item-2 button:focus")).toBeVisible();
  await expectBarAtRest(page, "picks-three");
  await expect(page.locator(".wanted b"), "further picks are backups").toHaveText("1");
  for (const wanted of ["2", "3"]) {
    await button(page, "I want more of these").click();
    await expect(page.locator(".wanted b")).toHaveText(wanted);
  }

  await openSoon(nora, drop);
  await expect(win(page)).toBeInViewport();
  await expect(page.locator(".win bdi")).toHaveText(["Mug", "Bowl", "Vase"]);
  await expectInCart(page, 3);
  await checkoutLink(page).click();
  await expect(payButton(page)).toContainText("€126");
  await capture(page, "picks-checkout");
  await pay(page);
  const { items } = await nora("GET", `/v1/drops/${drop.id}`);
  expect(items.map((item) => item.sold)).toEqual([1, 1, 1, 0]);
});

test("a loser finds another piece while a latecomer can only queue", async ({ newVisitor, nora }) => {
  const drop = await createKiln(nora);
  const pages = [await newVisitor(PHONE), await newVisitor(PHONE)];
  for (const page of pages) {
    await page.goto(`/drops/${drop.id}`);
    await join(page, drop, "Mug");
  }
  await openSoon(nora, drop);
  const { loser } = await awaitResults(pages);
  await expect(standing(loser)).toContainText("You're next for Mug.");
  await expect(loser.locator("#items .picked small").filter({ visible: true })).toHaveText(["On the waitlist"]);
  await expect(loser.getByText("3 other items are available.")).toBeVisible();
  await expectBarAtRest(loser, "picks-lost");
  await audit(loser);

  const latecomer = await newVisitor(PHONE);
  await latecomer.goto(`/drops/${drop.id}`);
  await expect(latecomer.getByText("choose first")).toBeVisible();
  await expect(button(latecomer, "Waitlist: Bowl")).toBeVisible();
  await expect(addButton(latecomer, "Bowl")).toBeHidden();
  await capture(latecomer, "picks-latecomer");

  await addButton(loser, "Bowl").click();
  await expectInCart(loser, 1);
  await expect(standing(loser).getByText("You're next for Mug.")).toBeVisible();
  await expect(loser.getByRole("timer").filter({ visible: true })).toHaveCount(1);
  await expectBarAtRest(loser, "picks-found");
});

test("a reload or a slip of the thumb costs no pick, piece or place", async ({ newVisitor, nora, ben }) => {
  const drop = await createKiln(nora);
  const page = await newVisitor(PHONE);
  const questions = [];
  page.on("dialog", (question) => {
    questions.push(question.message());
    return question.dismiss();
  });
  const remove = (item) => button(page.locator("#items"), `Remove: ${item}`);
  const expectAtRest = () => expect(page.locator("#cart[aria-busy]")).toHaveCount(0);
  // The second tap comes as soon as the response has put another button there, however slow the machine is.
  const tapTwice = async (name) => {
    await button(page, name).evaluate(async (first) => {
      first.click();
      await new Promise((resolve) => new MutationObserver(resolve).observe(first.parentElement, { childList: true }));
      first.parentElement.querySelector(".mine button").click();
    });
    await expectAtRest();
  };

  const email = newEmail();
  await page.goto(`/drops/${drop.id}`);
  await button(page, "Choose: Bowl").click();
  await page.getByLabel("Email").fill(email);
  await button(page, "Continue").click();
  await expect(page.getByLabel("Code")).toBeVisible();
  // The stranger's stream must not be taken for that of the entrant's page.
  await Promise.all([page.waitForResponse(isLiveStreamOf(drop.id)), page.reload()]);
  await confirm(page, email, drop);
  await tapTwice("Choose: Vase");
  await expect(page.locator("#cart-picks bdi")).toHaveText(["Bowl", "Vase"]);

  const items = await createPieces(nora);
  const terms = { title: "Sale", cart: true, items, per_customer_limit: 10 };
  const sale = await nora("POST", "/v1/drops", { product_id: items[0].product_id, ...terms });
  await ben("POST", "/v1/orders", { drop_id: sale.id, sku: "Jug", quantity: 1 });
  await page.goto(`/drops/${sale.id}`);
  await tapTwice("Add: Mug");
  await remove("Mug").click();
  await button(page, "Waitlist: Jug").click();
  await remove("Jug").click();
  await button(page, "Leave waitlist").click();
  await expectAtRest();
  expect(questions).toEqual([
    "Remove Mug from your cart? Someone else may get it.",
    "Give up your place in line for Jug?",
    "Leave the waitlist and give up your place?",
  ]);
  await page.reload();
  await expect(remove("Jug")).toBeVisible();
  await expectInCart(page, 1);

  await checkoutLink(page).click();
  await button(page, "Cancel order").click();
  await capture(page, "cancel-question");
  await button(page, "Yes, cancel it").click();
  await expect(page.getByRole("heading", { name: "Cancelled" })).toBeVisible();
});

test("picks on a grid are made in place, and a phone that was locked still gets to the checkout", async ({
  newVisitor,
  nora,
}) => {
  const drop = await createKiln(nora);
  const page = await newVisitor(PHONE);
  await page.goto(`/drops/${drop.id}`);
  await capture(page, "room-grid");
  await join(page, drop, "Bowl");

  await button(page, "Choose: Vase").click();
  await expect(page.locator("#cart-picks bdi")).toHaveText(["Bowl", "Vase"]);
  await button(page, "Choose: Jug").click();
  await expect(page.locator("#cart-picks bdi")).toHaveCount(3);
  await expect(page.locator("#item-3"), "a press keeps the place in the grid").toBeInViewport();
  await button(page, "Make first pick: Jug").click();
  await page.locator("#items").getByRole("button", { name: "Remove: Bowl" }).click();
  await expect(page.locator("#cart-picks bdi")).toHaveText(["Jug", "Vase"]);
  await capture(page, "room-grid-chosen");
  await audit(page);

  // A locked phone hides the page, which closes its stream.
  const setHidden = (hidden) =>
    page.evaluate((value) => {
      Object.defineProperty(document, "hidden", { value, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  await setHidden(true);
  await openSoon(nora, drop);
  await expect.poll(async () => (await nora("GET", `/v1/drops/${drop.id}`)).items[3].held).toBe(1);
  await expect(win(page)).toBeHidden();
  await setHidden(false);
  await expect(win(page)).toBeInViewport();
  await checkoutLink(page).click();
  await expect(payButton(page)).toBeVisible();
  await expect(page.getByText("Jug").first()).toBeVisible();
});

test("a winner whose node stops answering has the way to the checkout, and gets the cart later", async ({
  newVisitor,
  nora,
}) => {
  const drop = await createKiln(nora);
  const page = await newVisitor(PHONE);
  await page.goto(`/drops/${drop.id}`);
  await join(page, drop, "Bowl");

  await page.route(/\/cart\?/, (route) => route.abort());
  await openSoon(nora, drop);
  await expect(win(page)).toBeInViewport();
  await expect(page.getByRole("link", { name: "Go to checkout" })).toBeInViewport();

  await page.unrouteAll();
  await expectInCart(page, 1);
  await expect(checkoutLink(page)).toHaveCount(1);
  await expect(page.getByRole("timer")).toHaveCount(1);
});
