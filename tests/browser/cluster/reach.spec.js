// Push notifications and emails to people who have left the shop. tests/external/reach.rs runs these tests in order.
import { readFileSync } from "node:fs";

import { apiClient, fromNow } from "../support/api.js";
import { launchOptions, scaled, TIMEOUT_MS } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import {
  expectSignedIn,
  mailedCode,
  openEmail,
  pay,
  reserve,
  signInButton,
  signInLink,
  signOut,
  signUpFromDrop,
  submitSignIn,
  submitSignUp,
} from "../support/steps.js";

const { DROP, CREATOR, PASSWORD, FIRST, SECOND, SUBSCRIPTION, MESSAGE } = process.env;
const NEW_PASSWORD = "nine-tin-kettles-sail-81";

// The headless shell shows no notifications.
test.use({ launchOptions: launchOptions("chromium") });

async function followEmailLink(page, recipient, path) {
  const email = await openEmail(page, recipient, path);
  await email.getByRole("link", { name: "Open link" }).click();
}

/** Leaves the page that asks for a code, to which the link of an order leads. */
async function choosePassword(page) {
  await page.getByRole("link", { name: "Use a password or passkey instead" }).click();
  await expect(page.getByLabel("Password")).toBeVisible();
}

async function signUpAndConfirm(page) {
  await page.goto("/sign-up");
  await submitSignUp(page, FIRST, PASSWORD);
  await expectSignedIn(page);
  await confirmEmail(page, FIRST);
}

async function confirmEmail(page, recipient) {
  await followEmailLink(page, recipient, "/confirm/");
  await page.getByRole("button", { name: "Confirm email address" }).click();
  await expect(page.getByRole("heading", { name: "Email address confirmed" })).toBeVisible();
}

async function resetPassword(page) {
  await signInLink(page).click();
  await page.getByRole("link", { name: "Forgot your password?" }).click();
  await page.getByLabel("Email").fill(FIRST);
  await page.getByRole("button", { name: "Send link" }).click();
  await expect(page.getByRole("heading", { name: "Check your email" })).toBeVisible();
  await followEmailLink(page, FIRST, "/reset/");
  await page.getByLabel("New password").fill(NEW_PASSWORD);
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("Sign in with your new password")).toBeVisible();
}

/** Begins with the form that asks for the email address. */
async function signInWithCode(page, email) {
  await page.getByLabel("Email").fill(email);
  await page.getByRole("button", { name: "Send code" }).click();
  await expect(page.getByLabel("Sign-in code")).toBeVisible();
  const code = await mailedCode(new URL(page.url()).origin, email);
  await page.getByLabel("Sign-in code").fill(code);
  await signInButton(page).click();
  await expectSignedIn(page);
}

/** Waits for the push message that the double received, which the Rust test writes to a file. */
async function receivedMessage() {
  await expect(() => JSON.parse(readFileSync(MESSAGE, "utf8")), "the push service receives a message").toPass();
  return readFileSync(MESSAGE, "utf8");
}

/**
 * Delivers a push message to the shop's service worker, and returns the worker once it shows a notification. A busy
 * browser may stop the worker and lose the message; it is then delivered again, as a push service would.
 */
async function deliver(page, data) {
  const session = await page.context().newCDPSession(page);
  const registered = new Promise((resolve) => {
    session.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => {
      if (registrations.length) resolve(registrations[0]);
    });
  });
  await session.send("ServiceWorker.enable");
  const { registrationId, scopeURL } = await registered;
  const worker = () => page.context().serviceWorkers().at(-1);
  const title = () => worker()?.evaluate(async () => (await self.registration.getNotifications())[0]?.title);
  await expect(async () => {
    await session.send("ServiceWorker.deliverPushMessage", { origin: new URL(scopeURL).origin, registrationId, data });
    await expect.poll(title, { timeout: scaled(5_000) }).toMatch(/is live$/);
  }).toPass({ timeout: 2 * TIMEOUT_MS });
  return worker();
}

/** The URL that a click on the notification would open. Only a real click may open a window. */
function notificationTarget(worker) {
  return worker.evaluate(async () => {
    const [notification] = await self.registration.getNotifications();
    return new Promise((resolve) => {
      self.clients.openWindow = resolve;
      self.dispatchEvent(Object.assign(new Event("notificationclick"), { notification, waitUntil: () => {} }));
    });
  });
}

test("a buyer who has left is notified of the drop", async ({ page, context }) => {
  await context.grantPermissions(["notifications"]);
  // No real push service is reachable, so the subscription is one of the double.
  await context.addInitScript((subscription) => {
    if (window.PushManager) PushManager.prototype.subscribe = async () => ({ toJSON: () => subscription });
  }, JSON.parse(SUBSCRIPTION));
  await signUpAndConfirm(page);
  await signOut(page);
  await resetPassword(page);
  await page.getByRole("link", { name: "Sign in with a code" }).click();
  await signInWithCode(page, FIRST);
  await page.goto(`/drops/${DROP}`);
  await page.getByRole("button", { name: "Remind me" }).click();
  await expect(page.getByText("when it opens.")).toBeVisible();
  const tab = await context.newPage();
  await page.close();

  const seller = await apiClient(CREATOR, PASSWORD);
  await seller("PATCH", `/v1/drops/${DROP}`, { starts_at: fromNow(scaled(3_000)) });
  const url = await notificationTarget(await deliver(tab, await receivedMessage()));
  await tab.goto(url);
  await reserve(tab);
  await pay(tab);
  // The second unit stays unpaid, for the next test.
  await tab.goto(url);
  await reserve(tab);
});

test("another buyer joins the waitlist and the first one cancels", async ({ page, newVisitor }) => {
  await page.goto(`/drops/${DROP}`);
  await signUpFromDrop(page, SECOND, PASSWORD);
  await page.getByRole("button", { name: "Join the waitlist" }).click();
  await expect(page.locator("main").getByText("You're on the waitlist")).toBeVisible();
  // Only an offer to a confirmed address lasts a day.
  await expect(page.getByText("Confirm your email address now.")).toBeVisible();
  await confirmEmail(page, SECOND);

  const api = await apiClient(FIRST, NEW_PASSWORD);
  const unpaid = (await api("GET", "/v1/me/orders")).items.find((order) => order.status === "reserved");
  const first = await newVisitor();
  await first.goto(`/orders/${unpaid.id}`);
  await choosePassword(first);
  await submitSignIn(first, FIRST, NEW_PASSWORD);
  await first.getByRole("button", { name: "Cancel order" }).click();
  await first.getByRole("button", { name: "Yes, cancel it" }).click();
  await expect(first.getByRole("heading", { name: "Cancelled" })).toBeVisible();
});

test("an offer made at night is bought the next day", async ({ page }) => {
  await followEmailLink(page, SECOND, "/orders/");
  await expect(page.getByRole("heading", { name: "It's yours." })).toBeVisible();
  await signInWithCode(page, SECOND);
  await page.waitForURL((url) => url.pathname.startsWith("/orders/"));
  await pay(page);
});
