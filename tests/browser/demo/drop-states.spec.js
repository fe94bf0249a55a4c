// In every state of a drop, a small phone shows the next action and the result of the last one without scrolling.
import { apiClient, expectDropStatus, fromNow, LONG_NAME, placeOrder, SHIPS_TO } from "../support/api.js";
import { nodes, scaled } from "../support/environment.js";
import {
  expectFirstScreen,
  expectFocusIsNeverHidden,
  expectInView,
  expectNothingMoves,
} from "../support/first-screen.js";
import { expect, test } from "../support/fixtures.js";
import { photograph } from "../support/photos.js";
import { capture, PHONE } from "../support/selling.js";
import { giveEmail, mailedCode, reserveButton, signIn, signInAs, sizeButton, watchDrop } from "../support/steps.js";

const MINUTE = 60_000;
const PORTRAIT = { width: 800, height: 1000 };
const LANDSCAPE = { width: 1200, height: 800 };
const LONG_TITLE = "Wheel-thrown stoneware serving bowl with wood ash glaze, second firing of the winter";
const price = { amount: 4_200, currency: "EUR" };

const newEmail = () => `${crypto.randomUUID()}@example.com`;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const link = (page, name) => page.getByRole("link", { name, exact: true });
const size = (page, sku) => sizeButton(page, "Reserve", sku);
const countdown = (page) => page.locator(":is(.state, .phase) [role=timer]:visible");
const statement = (page, text) => page.locator("#statement").getByText(text);
const sizes = (stock) => ["S", "M", "L"].map((sku) => ({ sku, stock }));
const open = (seller, drop) => seller("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(1_500) });
const hold = (buyer, drop, fields) => placeOrder(buyer, drop.id, { payment_method: undefined, ...fields });

/** Returns a function that creates a product with a photo of this size, and a drop of it. */
async function dropsWith(newVisitor, seller, viewport, name) {
  const pictures = [await photograph(newVisitor, seller, viewport, "vessel/3")];
  if (viewport === PORTRAIT) pictures.push(await photograph(newVisitor, seller, LANDSCAPE, "vessel/5"));
  return async (fields) => {
    const product = await seller("POST", "/v1/products", { name, price, pictures, description: "Made by hand." });
    return seller("POST", "/v1/drops", { product_id: product.id, per_customer_limit: 2, cart: false, ...fields });
  };
}

async function adasPhone(newVisitor, options = {}) {
  const page = await newVisitor({ ...PHONE, ...options });
  await signInAs(page, "buyer");
  return page;
}

test("from the countdown to the limit", async ({ newVisitor, nora, ada, ben }) => {
  const create = await dropsWith(newVisitor, nora, PORTRAIT, "Ash Vase");
  const drop = await create({ items: sizes(3), ships_to: SHIPS_TO, starts_at: fromNow(90 * MINUTE) });
  const [page, own, desktop] = [await newVisitor(PHONE), await adasPhone(newVisitor), await newVisitor()];
  for (const visitor of [page, own, desktop]) await watchDrop(visitor, drop.id);
  const creator = link(page, "Atelier Nora").first();
  const title = page.getByRole("heading", { level: 1 });
  await expectFirstScreen(page, "scheduled", creator, title, countdown(page), link(page, "Remind me"));
  await expectInView(page.locator(".sizes"), "the photo leaves room for the sizes");
  await expectFirstScreen(desktop, "scheduled-desktop", countdown(desktop));
  await page.emulateMedia({ colorScheme: "dark" });
  await capture(page, "scheduled-dark");
  await page.emulateMedia({ colorScheme: "light" });
  await ada("DELETE", `/v1/me/following/${drop.creator_id}`);
  await own.reload();
  await button(own, "Remind me").click();
  await expectFirstScreen(own, "scheduled-following", /when it opens\./, countdown(own));

  const opening = async () => {
    await open(nora, drop);
    for (const visitor of [page, own, desktop]) await expect(size(visitor, "M")).toBeVisible();
  };
  await expectNothingMoves(page, () => expectNothingMoves(own, () => expectNothingMoves(desktop, opening)));
  await expectFirstScreen(page, "live", "Live now", size(page, "M"));
  await expectFirstScreen(desktop, "live-desktop", size(desktop, "M"));

  // The live updates of this page fail, so it still offers the size.
  await page.route("**/live?*", (route) => route.abort());
  await page.goto(`/drops/${drop.id}?sku=S`);
  await placeOrder(ben, drop.id, { sku: "S", quantity: 2, payment_method: undefined });
  await nora("POST", `/v1/drops/${drop.id}/items`, { changes: [{ sku: "S", stock: 2 }] });
  await size(page, "S").click();
  await expectFirstScreen(page, "size-gone", page.locator("#late"));
  await expect(sizeButton(page, "Waitlist", "S")).toBeVisible();

  await hold(ada, drop, { sku: "M" });
  await own.reload();
  await expectFirstScreen(own, "held", "1 item", link(own, "Checkout"), own.locator(".sizes .mine"));
  const single = await create({ stock: 9, per_customer_limit: 1 });
  const order = await hold(ada, single);
  await own.goto(`/drops/${single.id}`);
  await expectFirstScreen(own, "held-at-limit", "1 item", link(own, "Checkout"));
  const photo = await own.locator(".stage").boundingBox();
  expect(photo.height, "a portrait photo fills half of the screen").toBeGreaterThan(own.viewportSize().height / 2);
  await expect(reserveButton(own)).toHaveCount(0);
  await ada("POST", `/v1/orders/${order.id}/pay`, { payment_method: "pm_card_ok" });
  await expect.poll(() => ada("GET", `/v1/orders/${order.id}`)).toMatchObject({ status: "confirmed" });
  await own.reload();
  await expectFirstScreen(own, "at-limit", "reached the limit", own.locator(".dock").getByRole("link"));
  await expect(reserveButton(own)).toHaveCount(0);
});

test("from sold out to an offer, and to the end, with long names", async ({ newVisitor, ada, ben }) => {
  const [email, password] = [newEmail(), "marble-heron-4-compass"];
  const display_name = "Keramikwerkstatt Johanna Wolkenstein-Hohenberg & Töchter";
  await ada("POST", "/v1/accounts", { email, password, display_name, role: "creator" });
  const seller = await apiClient(email, password);
  await seller("PUT", "/v1/me/profile", { picture: await photograph(newVisitor, seller, PORTRAIT, "cup/2") });
  const drop = await (await dropsWith(newVisitor, seller, LANDSCAPE, LONG_TITLE))({ stock: 1 });
  const page = await adasPhone(newVisitor);
  await watchDrop(page, drop.id);
  await expectFirstScreen(page, "live-landscape", page.getByRole("heading", { level: 1 }), reserveButton(page));

  await seller("POST", `/v1/drops/${drop.id}/pause`);
  await expectFirstScreen(page, "paused", /^Paused$/, "stays reserved");
  await seller("POST", `/v1/drops/${drop.id}/resume`);
  const order = await hold(ben, drop);
  await expectFirstScreen(page, "sold-out", "All in carts", button(page, "Join the waitlist"));
  await button(page, "Join the waitlist").click();
  await expectFirstScreen(page, "waitlist", "1st in line", button(page, "Leave waitlist"));
  const anotherOne = { starts_at: fromNow(26 * 60 * MINUTE), items: [{ sku: "default", stock: 1, from_shelf: 0 }] };
  const rerun = await seller("POST", `/v1/drops/${drop.id}/duplicate`, anotherOne);
  const stranger = await newVisitor(PHONE);
  const reloadUntilShown = (locator) =>
    expect(async () => {
      await stranger.goto(`/drops/${drop.id}`);
      expect(await locator.isVisible()).toBe(true);
    }).toPass();
  await reloadUntilShown(link(stranger, "The next drop"));
  await expectFirstScreen(stranger, "rerun", link(stranger, "The next drop"), button(stranger, "Join the waitlist"));

  await ben("POST", `/v1/orders/${order.id}/cancel`);
  await expectFirstScreen(page, "offer", statement(page, "It's yours"), link(page, "Checkout"));
  await expect(page.getByText("1st in line")).toHaveCount(0);

  const more = stranger.getByRole("link", { name: /^More by/ });
  await seller("POST", `/v1/drops/${drop.id}/end`);
  await expectFirstScreen(stranger, "ended", "Ended", link(stranger, "The next drop"), more);
  await watchDrop(stranger, rerun.id);
  await expectFirstScreen(stranger, "scheduled-landscape", countdown(stranger));
  await seller("POST", `/v1/drops/${rerun.id}/cancel`);
  await expectFirstScreen(stranger, "cancelled", "Cancelled", more);
  await more.click();
  await expectFirstScreen(stranger, "creator", stranger.getByRole("heading", { name: display_name }));

  const unbroken = await (await dropsWith(newVisitor, seller, PORTRAIT, LONG_NAME))({ stock: 5 });
  await signIn(stranger, email, password, `/drops/${unbroken.id}`);
  await expectFirstScreen(stranger, "own-drop", link(stranger, "Manage in studio"));
});

test("a waiting room, before and after joining", async ({ newVisitor, nora }) => {
  const create = await dropsWith(newVisitor, nora, PORTRAIT, LONG_TITLE);
  const terms = { items: sizes(1), per_customer_limit: 1, waiting_room: true };
  const drop = await create({ ...terms, starts_at: fromNow(90 * MINUTE) });
  const [guest, member, onlooker] = [await newVisitor(PHONE), await adasPhone(newVisitor), await newVisitor(PHONE)];
  const join = (page) => sizeButton(page, "Choose", "M");
  await watchDrop(guest, drop.id);
  await expectFirstScreen(guest, "room-announced", "The waiting room opens", countdown(guest));
  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(20 * MINUTE) });
  await expectFirstScreen(guest, "room-open", "The waiting room is open", countdown(guest), join(guest));

  const email = newEmail();
  await join(guest).click();
  await giveEmail(guest, email);
  await expectFirstScreen(guest, "room-code", guest.getByLabel("Sign-in code"), button(guest, "Continue"));
  await guest.getByLabel("Sign-in code").fill(await mailedCode(nodes[0], email));
  await button(guest, "Continue").click();
  await expectFirstScreen(
    guest,
    "room-joined",
    "You're in the waiting room.",
    guest.locator("#cart-picks bdi"),
    countdown(guest),
  );
  await member.goto(`/drops/${drop.id}?sku=M`);
  await join(member).click();
  await expectInView(member.getByText("You're in the waiting room."), "the member has joined");

  await watchDrop(onlooker, drop.id);
  await expectNothingMoves(onlooker, async () => {
    await open(nora, drop);
    await expect(onlooker.getByText("Live now")).toBeVisible();
    await expect(sizeButton(onlooker, "Waitlist", "M")).toBeVisible();
  });
  const hasWon = (page) => link(page, "Checkout").isVisible();
  await expect.poll(async () => (await hasWon(guest)) !== (await hasWon(member))).toBe(true);
  const [winner, loser] = (await hasWon(guest)) ? [guest, member] : [member, guest];
  await expectFirstScreen(loser, "room-lost", "You're on the waitlist", button(loser, "Leave waitlist"));
  await winner.goto(`/drops/${drop.id}`);
  await expectFirstScreen(winner, "room-won", statement(winner, "It's yours"), link(winner, "Checkout"));
});

test("the stages of a draw", async ({ newVisitor, nora, ben }) => {
  const create = await dropsWith(newVisitor, nora, LANDSCAPE, "Moon Jar");
  const [page, rival] = [await adasPhone(newVisitor), await newVisitor(PHONE)];
  await signIn(rival, "ben@demo.example", "demo-copper-kettle-7", "/orders");
  const drop = await create({ stock: 1, per_customer_limit: 1, mode: "draw", draw_at: fromNow(scaled(15_000)) });
  await ben("PUT", `/v1/drops/${drop.id}/entry`, {});
  await watchDrop(page, drop.id);
  await expectInView(button(page, "Enter the draw"), "an open draw");
  await capture(page, "draw-open");
  await button(page, "Enter the draw").click();
  await expectFirstScreen(page, "draw-entered", "You're in the draw.");
  await expectFirstScreen(page, "draw-closed", "Entries closed", "You're in the draw.");
  await expectFirstScreen(page, "draw-complete", "The draw is complete.", link(page, "See your result"));
  await expectDropStatus(nora, drop.id, "sold_out");
  const hasWon = async (visitor) => {
    await visitor.goto(`/drops/${drop.id}`);
    return visitor.locator(".win").isVisible();
  };
  await expect.poll(async () => (await hasWon(page)) !== (await hasWon(rival))).toBe(true);
  const [winner, loser] = (await hasWon(page)) ? [page, rival] : [rival, page];
  await expectFirstScreen(winner, "draw-won", winner.locator(".win h2"), link(winner, "Checkout"));
  await loser.reload();
  await expectFirstScreen(loser, "draw-lost", statement(loser, "Not this time"), button(loser, "Leave waitlist"));
});

test("early access with a code", async ({ newVisitor, nora }) => {
  const create = await dropsWith(newVisitor, nora, PORTRAIT, "Ash Vase");
  const main = await create({ items: sizes(20), starts_at: fromNow(90 * MINUTE) });
  const early = { product_id: main.product.id, items: sizes(5), per_customer_limit: 2, access_code: "LANTERN" };
  await nora("POST", "/v1/drops", { ...early, cart: false });
  const page = await newVisitor(PHONE);
  await page.goto(`/drops/${main.id}`);
  await expectFirstScreen(page, "early-announced", link(page, "Early access"), countdown(page));
  await link(page, "Early access").click();
  const code = page.getByLabel("Access code");
  await expectFirstScreen(page, "early-locked", "Only for people with a code.", code, button(page, "Unlock"));
  await expect(size(page, "S")).toHaveCount(0);
  await code.fill("anchor");
  await code.press("Enter");
  await giveEmail(page, newEmail());
  await expectFirstScreen(page, "early-wrong-code", "This is not the code", code);
  await code.fill("lantern");
  await code.press("Enter");
  await expectFirstScreen(page, "early-unlocked", "You have access", size(page, "S"));
});

test("a grid whose units are in early access", async ({ newVisitor, nora }) => {
  const items = [];
  for (const name of ["Urn", "Dish"]) {
    const product = await nora("POST", "/v1/products", { name, price });
    items.push({ sku: name, stock: 1, product_id: product.id });
  }
  const terms = { product_id: items[0].product_id, title: "Opening", cart: true, items, per_customer_limit: 2 };
  const main = await nora("POST", "/v1/drops", { ...terms, starts_at: fromNow(90 * MINUTE) });
  const early = { access_code: "LANTERN", main_drop_id: main.id, units_from: { drop_id: main.id } };
  await nora("POST", "/v1/drops", { ...terms, ...early });
  const page = await newVisitor(PHONE);
  await page.goto(`/drops/${main.id}`);
  await expectFirstScreen(page, "early-grid", link(page, "Early access"));
  await page.locator(".hero-action").evaluate((part) => part.scrollIntoView());
  await expectInView(page.getByText("Early access comes first."), "why there may be fewer units");
});

test("a grid with a cart", async ({ newVisitor, nora, ben }) => {
  const items = [];
  for (const [index, name] of ["Mug", LONG_TITLE, "Vase", "Jug", "Cup", "Pot"].entries()) {
    const shape = index % 2 ? LANDSCAPE : PORTRAIT;
    const pictures = [await photograph(newVisitor, nora, shape, `${["cup", "vessel", "pot"][index % 3]}/${index}`)];
    const product = await nora("POST", "/v1/products", { name, price, pictures });
    items.push({ sku: `piece-${index}`, stock: 1, product_id: product.id });
  }
  const terms = { product_id: items[0].product_id, title: "Spring firing", cart: true, items, per_customer_limit: 2 };
  const drop = await nora("POST", "/v1/drops", { ...terms, starts_at: fromNow(90 * MINUTE) });
  const [page, desktop] = [await newVisitor(PHONE), await newVisitor()];
  const add = (name) => button(page, `Add: ${name}`);
  for (const visitor of [page, desktop]) await watchDrop(visitor, drop.id);
  await expectFirstScreen(page, "grid-scheduled", countdown(page), page.locator(".reminder summary"));
  const opening = async () => {
    await open(nora, drop);
    for (const visitor of [page, desktop]) await expect(button(visitor, "Add: Mug")).toBeVisible();
  };
  // The items come to somebody who watches the countdown, and stay in place for somebody who is among them.
  await desktop.locator("#items").evaluate((grid) => grid.scrollIntoView());
  await expectNothingMoves(desktop, opening);
  await expectFirstScreen(page, "grid-opened", page.getByText("Open now"), add("Mug"));
  await expectFirstScreen(desktop, "grid-desktop", desktop.getByText("Open now"));
  await watchDrop(page, drop.id);
  await expectFirstScreen(page, "grid-live", page.getByText("Open now"), add("Mug"));
  await add("Mug").click();
  await expectFirstScreen(page, "grid-cart", "1 item", link(page, "Checkout"));
  await hold(ben, drop, { sku: "piece-3" });
  await add("Vase").click();
  await expectFirstScreen(page, "grid-at-limit", "reached the limit", link(page, "Checkout"));
  await expect(add("Cup")).toBeHidden();
  await expectFocusIsNeverHidden(page);
  page.once("dialog", (question) => question.accept());
  await page.locator("#items").getByRole("button", { name: "Remove: Vase" }).click();
  await expect(add("Cup")).toBeVisible();
  await page.goto(`/drops/${drop.id}?sku=piece-4`);
  await expectFirstScreen(page, "grid-item", button(page, "Add to cart"), link(page, "Checkout"));
  await desktop.goto(`/drops/${drop.id}?sku=piece-4`);
  await expectFirstScreen(desktop, "grid-item-desktop", button(desktop, "Add to cart"));

  const room = await nora("POST", "/v1/drops", { ...terms, waiting_room: true, starts_at: fromNow(20 * MINUTE) });
  const stranger = await newVisitor(PHONE);
  await stranger.goto(`/drops/${room.id}`);
  await expectFirstScreen(stranger, "grid-room-stranger", countdown(stranger), button(stranger, "Choose: Mug"));
  const entrant = await adasPhone(newVisitor);
  await watchDrop(entrant, room.id);
  await expectFirstScreen(entrant, "grid-room-open", countdown(entrant), button(entrant, "Choose: Mug"));
  await button(entrant, "Choose: Mug").click();
  await expectFirstScreen(entrant, "grid-room-joined", "You're in the waiting room.", countdown(entrant));
});

test("the dock works without JavaScript, with a keyboard and at 200 % zoom", async ({ newVisitor, nora }) => {
  const create = await dropsWith(newVisitor, nora, PORTRAIT, LONG_TITLE);
  const drop = await create({ items: sizes(20) });
  const screens = {
    "no-script": { ...PHONE, javaScriptEnabled: false },
    keyboard: { viewport: PHONE.viewport },
    "zoom-desktop": { viewport: { width: 640, height: 360 }, deviceScaleFactor: 2 },
    "zoom-phone": { viewport: { width: 195, height: 332 }, deviceScaleFactor: 2 },
  };
  for (const [name, options] of Object.entries(screens)) {
    const page = await newVisitor(options);
    await page.goto(`/drops/${drop.id}`);
    if (name === "no-script") await expectInView(size(page, "M"), name);
    else await expectFirstScreen(page, name);
    await expectFocusIsNeverHidden(page);
    await size(page, "M").press("Enter");
    await page.waitForURL("**/orders/*");
    await page.goto(`/drops/${drop.id}`);
    await expectInView(link(page, "Checkout"), name);
  }
});
