// How people hear of a drop who are not looking, and of an offer at night. All mails are in the outbox of the demo.
import { readFileSync } from "node:fs";

import { api, buy, createAccount, ensure, signUp, until } from "./shop.mjs";

const { DROP, CREATOR, PASSWORD, FIRST, SECOND, SUBSCRIPTION, MESSAGE } = process.env;
const NEW_PASSWORD = "nine-tin-kettles-sail-81";

/// The newest mail to an address with a link like this.
const mail = (page, to, link) => page.locator("section.box", { hasText: to }).filter({ has: page.locator(`a[href^="${link}"]`) }).first();

/// Opens the outbox as soon as a mail is in it. By itself the page is loaded again only every few seconds.
async function openOutbox(page, to, link) {
  await until("the mail", async () => {
    await page.goto("/outbox");
    return mail(page, to, link).count();
  });
}

async function followLink(page, to, link) {
  await openOutbox(page, to, link);
  await mail(page, to, link).getByRole("link", { name: "Open its link" }).click();
}

async function signIn(page, email, password) {
  await page.getByLabel("E-mail").fill(email);
  await page.getByLabel("Password").fill(password);
  await page.locator("main").getByRole("button", { name: "Sign in", exact: true }).click();
}

/// Signs up, confirms the address, forgets the password, and comes back by a code.
async function arrive(page) {
  await page.goto("/sign-up");
  await createAccount(page, FIRST, PASSWORD);
  await page.locator("details.me").waitFor();
  await followLink(page, FIRST, "/confirm/");
  await page.getByRole("button", { name: "Confirm this address" }).click();
  await page.getByRole("heading", { name: "Confirmed" }).waitFor();
  await page.locator("details.me summary").click();
  await page.getByRole("button", { name: "Sign out" }).click();

  await page.getByRole("link", { name: "Sign in", exact: true }).click();
  await page.getByRole("link", { name: "Forgot your password?" }).click();
  await page.getByLabel("E-mail").fill(FIRST);
  await page.getByRole("button", { name: "Send the link" }).click();
  await page.getByRole("heading", { name: "Check your mail" }).waitFor();
  await followLink(page, FIRST, "/reset/");
  await page.getByLabel("New password").fill(NEW_PASSWORD);
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByText("Sign in with your new password").waitFor();

  await page.getByRole("link", { name: "Sign in with a code" }).click();
  await page.getByLabel("E-mail").fill(FIRST);
  await page.getByRole("button", { name: "Send the code" }).click();
  const code = page.getByLabel("Code");
  await code.waitFor();
  const outbox = await page.context().newPage();
  await openOutbox(outbox, FIRST, "/code");
  const [digits] = (await mail(outbox, FIRST, "/code").innerText()).match(/\b\d{3} \d{3}\b/);
  await outbox.close();
  await code.fill(digits);
  await page.locator("main").getByRole("button", { name: "Sign in", exact: true }).click();
  await page.locator("details.me").waitFor();
}

/// Hands a message to the worker of the shop, as the browser does that a push service has woken up, until it shows an
/// alert. A busy browser may stop the worker meanwhile, which loses the message; a push service then sends it again.
async function deliver(page, message) {
  const browser = await page.context().newCDPSession(page);
  const known = new Promise((resolve) => {
    browser.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => registrations.length && resolve(registrations[0]));
  });
  await browser.send("ServiceWorker.enable");
  const { registrationId, scopeURL } = await known;
  const shown = async () => {
    const worker = page.context().serviceWorkers().at(-1);
    ensure(worker, "no worker runs");
    const title = await worker.evaluate(async () => (await self.registration.getNotifications())[0]?.title);
    ensure(title, "the worker shows no alert");
    return { worker, title };
  };
  return until("the alert", async () => {
    await browser.send("ServiceWorker.deliverPushMessage", { origin: new URL(scopeURL).origin, registrationId, data: message });
    return until("the alert of one message", shown, 2_000);
  });
}

export async function a_stranger_leaves_and_hears_of_the_drop({ person }) {
  const page = await person();
  const context = page.context();
  await context.grantPermissions(["notifications"]);
  // From here no push service can be reached: the device is one of a double.
  await context.addInitScript((device) => {
    if (window.PushManager) PushManager.prototype.subscribe = async () => ({ toJSON: () => device });
  }, JSON.parse(SUBSCRIPTION));
  await arrive(page);
  await page.goto(`/drops/${DROP}`);
  await page.getByRole("button", { name: "Tell me when it opens" }).click();
  await page.getByText("We'll tell you when it opens").waitFor();
  const empty = await context.newPage();
  await page.close();

  const starts_at = new Date(Date.now() + 3_000).toISOString();
  await (await api(CREATOR, PASSWORD))("PATCH", `/v1/drops/${DROP}`, { starts_at });
  const message = await until("the device to get a message", async () => readFileSync(MESSAGE, "utf8"));
  const { worker, title } = await deliver(empty, message);
  ensure(title.endsWith("is live"), title);
  // Only a click by a person may open a window, so this reads which one the worker would open.
  const address = await worker.evaluate(async () => {
    const [notification] = await self.registration.getNotifications();
    const opened = new Promise((resolve) => { self.clients.openWindow = resolve; });
    self.dispatchEvent(Object.assign(new Event("notificationclick"), { notification, waitUntil: () => {} }));
    return opened;
  });
  await empty.goto(address);
  await buy(empty);
  await empty.locator("#order.good").waitFor();
  // The other one is only held.
  await empty.goto(address);
  await empty.locator("form.buy button").click();
  await empty.waitForURL("**/orders/*");
}
a_stranger_leaves_and_hears_of_the_drop.withAlerts = true;

export async function another_joins_the_waitlist_and_the_first_one_cancels({ person }) {
  const waiting = await person();
  await waiting.goto(`/drops/${DROP}`);
  await signUp(waiting, SECOND, PASSWORD, "Join the waiting list");
  await waiting.getByRole("button", { name: "Join the waiting list" }).click();
  await waiting.getByText("You are on the waiting list").waitFor();

  const { items } = await (await api(FIRST, NEW_PASSWORD))("GET", "/v1/me/orders");
  const held = items.find((order) => order.status === "reserved");
  const first = await person();
  await first.goto(`/orders/${held.id}`);
  await signIn(first, FIRST, NEW_PASSWORD);
  await first.getByRole("button", { name: "Cancel order" }).click();
  await first.getByRole("heading", { name: "Cancelled" }).waitFor();
}

export async function the_offer_of_the_night_is_bought_the_next_day({ person }) {
  const page = await person();
  await followLink(page, SECOND, "/orders/");
  await signIn(page, SECOND, PASSWORD);
  await page.waitForURL("**/orders/*");
  await page.getByRole("button", { name: /^Pay / }).click();
  await page.locator("#order.good").waitFor();
}
