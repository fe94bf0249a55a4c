// Strangers on phones join a waiting room, and press nothing at the opening.
import { createDrop, fromNow } from "../support/api.js";
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { nodes } from "../support/environment.js";
import { expect } from "../support/fixtures.js";
import { capture, PHONE } from "../support/selling.js";
import { openPopup, test } from "../support/sites.js";
import { isLiveStreamOf, mailedCode, payButton } from "../support/steps.js";

const MINUTE = 60_000;
const newEmail = () => `${crypto.randomUUID()}@example.com`;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const standing = (page) => page.locator("#room");
const openSoon = (seller, drop) => seller("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(3_000) });

const audit = async (page) =>
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

/** Enters the mailed code, and waits until the entrant's own page is live. */
async function confirm(page, email, drop) {
  await page.getByLabel("Code").fill(await mailedCode(nodes[0], email));
  await Promise.all([page.waitForResponse(isLiveStreamOf(drop.id)), button(page, "Continue").click()]);
  await expect(page.getByText("You're in the waiting room.").filter({ visible: true })).toBeInViewport();
}

test("a waiting room takes one stranger to the checkout and shows another their place", async ({
  newVisitor,
  nora,
  site,
}) => {
  const items = ["S", "M"].map((sku) => ({ sku, stock: 1 }));
  const terms = { items, per_customer_limit: 1, waiting_room: true, starts_at: fromNow(90 * MINUTE) };
  const drop = await createDrop(nora, terms);
  const first = await newVisitor(PHONE);
  await Promise.all([first.waitForResponse(isLiveStreamOf(drop.id)), first.goto(`/drops/${drop.id}`)]);
  await expect(first.getByText("The waiting room opens")).toBeVisible();
  await expect(button(first, "Join the waiting room")).toBeHidden();
  await capture(first, "room-before", { fullPage: true });
  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(20 * MINUTE) });
  await expect(button(first, "Join the waiting room")).toBeVisible();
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
    await page.locator("[name=sku][value=M]").check();
    await page.getByLabel("Email").fill(email);
    await button(page, "Join the waiting room").click();
    await confirm(page, email, drop);
  }
  await capture(first, "room-entered", { fullPage: true });
  await audit(first);
  for (const page of pages) {
    requests.set(page, []);
    page.on("request", (request) => request.url().includes("/static/") || requests.get(page).push(request.url()));
  }

  await openSoon(nora, drop);
  const isAtCheckout = (page) => page.url().includes("/orders/");
  await expect.poll(() => pages.filter(isAtCheckout).length).toBe(1);
  const winner = pages.find(isAtCheckout);
  const loser = pages.find((page) => page !== winner);
  await expect(payButton(winner)).toBeVisible();
  await expect(standing(loser)).toContainText("you came 2nd");
  await expect(loser.getByRole("link", { name: "Check the order" })).toBeVisible();
  expect(requests.get(loser)).toEqual([]);
  await capture(winner, "room-won");
  await capture(loser, "room-lost", { fullPage: true });
  await audit(loser);

  // A winner can look at the drop again without being sent back.
  await Promise.all([winner.waitForResponse(isLiveStreamOf(drop.id)), winner.goBack()]);
  await expect(winner.getByRole("link", { name: "Go to checkout" })).toBeVisible();
  await expect(winner).toHaveURL(new RegExp(drop.id));
});

test("choices on a grid are made in place, and a phone that was locked still gets to the checkout", async ({
  newVisitor,
  nora,
}) => {
  const items = [];
  for (const sku of ["Mug", "Bowl", "Vase", "Jug"]) {
    const product = await nora("POST", "/v1/products", { name: sku, price: { amount: 4_200, currency: "EUR" } });
    items.push({ sku, stock: 1, product_id: product.id });
  }
  const room = { waiting_room: true, starts_at: fromNow(20 * MINUTE) };
  const drop = await nora("POST", "/v1/drops", {
    product_id: items[0].product_id,
    title: "Kiln",
    cart: true,
    items,
    ...room,
  });
  const page = await newVisitor(PHONE);
  await page.goto(`/drops/${drop.id}`);
  await capture(page, "room-grid");
  const email = newEmail();
  await button(page, "Choose: Bowl").click();
  await page.getByLabel("Email").fill(email);
  await button(page, "Continue").click();
  await confirm(page, email, drop);

  await button(page, "Choose: Vase").click();
  await expect(page.getByText("Your choices: 2 of 5")).toBeVisible();
  await button(page, "Choose: Jug").click();
  await page.locator("#items").getByRole("button", { name: "Make first choice: Jug" }).click();
  await page.locator("#items").getByRole("button", { name: "Remove: Bowl" }).click();
  await expect(standing(page).locator("li")).toHaveText(["1. Jug", "2. Vase"]);
  await expect(page.locator("#item-3"), "a press keeps the place in the grid").toBeInViewport();
  await capture(page, "room-grid-chosen");
  await page.locator("#cart summary").click();
  await capture(page, "room-grid-bar");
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
  await expect(page).toHaveURL(new RegExp(drop.id));
  await setHidden(false);
  await expect(payButton(page)).toBeVisible();
  await expect(page.getByText("Jug").first()).toBeVisible();
});
