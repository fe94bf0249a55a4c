// Steps on the pages that several tests share.
import { expect } from "@playwright/test";

const DEMO_SIGN_INS = {
  buyer: { button: "Ada buys", path: "/" },
  seller: { button: "Nora sells", path: "/studio" },
  operator: { button: "Run it", path: "/ops" },
};

/** Signs in to a demo as its "buyer", "seller" or "operator". */
export async function signInAs(page, role) {
  const { button, path } = DEMO_SIGN_INS[role];
  await page.goto("/sign-in");
  await page.getByRole("button", { name: button }).click();
  await page.waitForURL(`**${path}`);
}

export const signInButton = (page) => page.locator("main").getByRole("button", { name: "Sign in", exact: true });

/** Submits the sign-in form that the page shows. */
export async function submitSignIn(page, email, password) {
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(password);
  await signInButton(page).click();
}

/** Signs in with a password and goes on to `path`. */
export async function signIn(page, email, password, path) {
  await page.goto(`/sign-in?next=${path}`);
  await submitSignIn(page, email, password);
  await page.waitForURL((url) => url.pathname === path);
}

export const expectSignedIn = (page) => expect(page.locator("details.me")).toBeVisible();

export const signInLink = (page) => page.getByRole("link", { name: "Sign in", exact: true });

export async function signOut(page) {
  await page.locator("details.me summary").click();
  await page.getByRole("button", { name: "Sign out" }).click();
  await expect(signInLink(page)).toBeVisible();
}

/** The paths of the studio's pages that are one step below a place. */
const BELOW_PLACES = {
  Shipping: { place: "Orders", path: "/studio/shipping" },
  Earnings: { place: "Shop", path: "/studio/earnings" },
  Followers: { place: "Shop", path: "/studio/followers" },
  Customers: { place: "Shop", path: "/studio/customers" },
};

/** Goes to one of the studio's five places, or to a page below one. */
export async function openInStudio(page, name) {
  const { place = name, path } = BELOW_PLACES[name] ?? {};
  const follow = (link) => Promise.all([page.waitForEvent("load"), link.click()]);
  await page.waitForLoadState();
  await follow(page.getByRole("navigation", { name: "Studio" }).getByRole("link", { name: place }));
  if (path) await follow(page.locator(`main a[href="${path}"]`).first());
}

/** Submits the sign-up form that the page shows. */
export async function submitSignUp(page, email, password) {
  await page.getByLabel("Name").fill("Mara");
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Create account" }).click();
}

/** Creates an account with a password from the page of a drop, and returns to the drop. */
export async function signUpFromDrop(page, email, password) {
  const { pathname } = new URL(page.url());
  await signInLink(page).click();
  await page.getByRole("link", { name: "Create an account" }).click();
  await submitSignUp(page, email, password);
  await page.waitForURL((url) => url.pathname === pathname);
}

export const reserveButton = (page) => page.getByRole("button", { name: "Reserve", exact: true });

/** The button of one size, such as "Reserve", "Waitlist" or "Choose". */
export const sizeButton = (page, action, size) => page.getByRole("button", { name: RegExp(`^${action}: .* ${size}$`) });

/** Answers the dock's question, which follows a stranger's click if that needs an address. */
export async function giveEmail(page, email) {
  await page.locator("#cart").getByLabel("Email").fill(email);
  await page.locator("#cart").getByRole("button", { name: "Continue" }).click();
}

/** Where the checkout asks a guest who they are. */
export const checkoutEmail = (page) => page.locator("#buyer [name=email]");

export const payButton = (page) => page.getByRole("button", { name: /^(Pay|Confirm and pay) / });

/** Goes from the page of a drop to an unpaid order. */
export async function reserve(page) {
  await reserveButton(page).click();
  await page.waitForURL("**/orders/*");
}

export const paidOrder = (page) => page.locator("#order.good");

/** Pays the order on the page with the preselected test card, and waits for its confirmation. */
export async function pay(page) {
  await payButton(page).click();
  await expect(paidOrder(page)).toBeVisible();
}

/** Pages load htmx after their first paint, which can be later than the load event. The planner loads none. */
export const waitForHtmx = (page) =>
  page.waitForFunction(
    () => window.htmx || (document.readyState === "complete" && !document.querySelector("[data-then]")),
  );

export const isLiveStreamOf = (dropId) => (request) => request.url().includes(`/live?drops=${dropId}`);

/** Opens the page of a drop and waits until it receives live updates. */
export async function watchDrop(page, dropId) {
  // The page that is being left may list the same drop, and the response to its stream may still arrive.
  let hasArrived = false;
  page.once("framenavigated", () => {
    hasArrived = true;
  });
  const stream = page.waitForResponse((response) => hasArrived && isLiveStreamOf(dropId)(response));
  await Promise.all([stream, page.goto(`/drops/${dropId}`)]);
}

/** The id at the end of the page's URL. */
export const idInUrl = (page) => new URL(page.url()).pathname.split("/").pop();

/** Opens the outbox of a demo once it has an email to `recipient` with a link to `path`, and returns the newest one. */
export async function openEmail(page, recipient, path) {
  const emails = page.locator("section.sheet", { hasText: recipient, has: page.locator(`a[href^="${path}"]`) });
  const countEmails = async () => {
    await page.goto(`/outbox?to=${encodeURIComponent(recipient)}`);
    return emails.count();
  };
  await expect.poll(countEmails, `an email to ${recipient} with a link to ${path}`).toBeGreaterThan(0);
  return emails.first();
}

/** Waits for an email with a code in the outbox of the node at `url`, and returns the newest code. */
export async function mailedCode(url, recipient) {
  let code;
  await expect(async () => {
    const { items } = await (await fetch(`${url}/v1/outbox`)).json();
    const email = items.find(({ to, link, text }) => to === recipient && !link && /^\d{3} \d{3}$/m.test(text));
    [code] = email.text.match(/\b\d{3} \d{3}\b/);
  }, `an email to ${recipient} with a code`).toPass();
  return code;
}

/** Has the page record when an element first becomes visible. Returns a function that waits for that time. */
export async function recordAppearance(page, selector) {
  await page.evaluate((selector) => {
    const check = () => {
      if (document.querySelector(selector)?.checkVisibility()) window.appearedAt = Date.now();
      else requestAnimationFrame(check);
    };
    window.appearedAt = 0;
    check();
  }, selector);
  return async () => {
    await page.waitForFunction(() => window.appearedAt !== 0);
    const time = await page.evaluate(() => window.appearedAt);
    expect(time, "the page must update without a reload").toBeDefined();
    return time;
  };
}

/** Publishes an unprotected drop that opens now and is not shipped, from the planner that the page shows. */
export async function publishDrop(page, { quantity, limit = 1 }) {
  await page.getByLabel("Quantity 1", { exact: true }).fill(String(quantity));
  await page.getByRole("textbox", { name: "Limit per customer" }).fill(String(limit));
  await page.getByRole("radio", { name: /^No, / }).check();
  await page.getByRole("button", { name: "Publish drop" }).click();
  await page.waitForURL(/studio\/drops\/drp_/);
}
