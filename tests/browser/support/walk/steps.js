// What a buyer can do in a checkout, and what can happen to her there. Each step begins and ends on its page.
import { expect } from "@playwright/test";

import { mailedCode, submitSignIn } from "../steps.js";
import { checkLeftBehind, checkNamed, checkPurchase, PATIENCE, shownTotal } from "./promises.js";
import { PASSWORD, WALLET } from "./story.js";

const ADDRESSES = {
  DE: { name: "Mara Lind", line1: "Hauptstraße 5", postal_code: "01067", city: "Dresden" },
  AT: { name: "Mara Lind", line1: "Marktplatz 2", postal_code: "5020", city: "Salzburg" },
};
const TEXTS = {
  name: ["Mar", "Mara Lind", "Zoë O'Neil & Co"],
  line1: ["Hauptstr", "Lindenweg 4", "Am Hang 12; Hof"],
  postal_code: ["01", "010"],
  city: ["Dres", "Köln"],
  note: ["Ring twice", "100% = a gift 🎁", ""],
};

const button = (story, name) => story.page.locator("main").getByRole("button", { name });
const canPay = (story) => story.hasScripts || !story.hasStripe;
const isAskedForEmail = (story) => !story.isSignedIn;
/** Without JavaScript, the shop cannot know what she has typed since her last action. */
const canLeavePage = (story) => story.hasScripts || !story.hasUnsent;

/** Fills in a field, which may be folded away. */
async function fill(story, name, value) {
  const field = story.field(name);
  const folded = story.page.locator("details:not([open])", { has: story.page.locator(`[name=${name}]`) });
  if (await folded.count()) await folded.locator("summary").click();
  if (name === "country") await field.selectOption(value);
  else await field.fill(value);

  story.log.push(`${name}="${value}"`);
  story.hasUnsent = true;
  if (name === "discount_code") story.typedCode = value;
  else story.fields[name] = value;
}

/** Presses a button that sends the form. */
async function press(story, target) {
  await target.click();
  await story.settle();
  story.hasUnsent = false;
  story.blockedBefore = new Set(story.blocked);
}

async function expectCheckout(story) {
  await story.page.waitForURL(/\/orders\/ord_/);
  await story.settle();
  story.blockedBefore = new Set(story.blocked);
}

/** Begins with an empty form, whose country the shop has guessed. */
async function readCountry(story) {
  story.fields = { country: await story.field("country").inputValue() };
  Object.assign(story, { typedCode: "", hasUnsent: false });
}

async function openLink(story) {
  const { page, drop } = story;
  story.code = story.pick(Object.values(story.codes));
  story.log.push(story.code);
  await page.goto(`/creators/${drop.creator_id}/discount?code=${story.code.toLowerCase()}&drop=${drop.id}`);
}

const checkoutLink = (story) => story.page.locator("#cart").getByRole("link", { name: "Checkout" });

/** Comes by a link with a code or without one, which a social app may hand to another browser, and reserves a mug. */
export async function arrive(story) {
  await story.openBrowser();
  if (story.chance(0.5)) {
    await openLink(story);
    if (story.chance(0.3)) {
      const url = story.page.url();
      story.log.push("the landing page opens in another browser");
      await story.openBrowser();
      await story.page.goto(url);
      await checkNamed(story.page.locator("body"), story.code, "the landing page");
    }
  } else {
    await story.page.goto(`/drops/${story.drop.id}`);
  }

  await story.page.getByRole("button", { name: /^Add/ }).click();
  await checkoutLink(story).click();
  await expectCheckout(story);
  story.orderId = story.page.url().match(/ord_\w+/)[0];
  story.heldUntil = (await story.order()).hold_expires_at;
  await readCountry(story);
}

async function type(story) {
  const name = story.pick(Object.keys(TEXTS));
  await fill(story, name, story.pick(TEXTS[name]));
}

async function typeEmail(story) {
  await fill(story, "email", story.newEmail());
  if (story.chance(0.6)) await story.field("note").focus();
  await story.settle();
}

async function completeForm(story) {
  if (isAskedForEmail(story) && !story.fields.email) await fill(story, "email", story.newEmail());
  for (const [name, value] of Object.entries(ADDRESSES[story.fields.country])) await fill(story, name, value);
  await story.settle();
}

async function typeCode(story) {
  const code = story.chance(0.2) ? `WRONG${story.mark}` : story.pick(Object.values(story.codes));
  await fill(story, "discount_code", story.chance(0.5) ? code : code.toLowerCase());
}

async function applyCode(story) {
  if (!story.typedCode) await typeCode(story);
  if (!story.hasScripts || story.chance(0.5)) return press(story, button(story, "Apply"));
  await story.field("discount_code").press("Enter");
  await story.settle();
}

async function removeCode(story) {
  await press(story, story.page.locator("[name=remove_code]"));
  story.code = "";
}

function quantityButton(story) {
  const change = story.quantity === 1 || (story.quantity < 4 && story.chance(0.5)) ? 1 : -1;
  story.quantity += change;
  story.log.push(`to ${story.quantity}`);
  return button(story, change > 0 ? "One more" : "One fewer");
}

const changeQuantity = (story) => press(story, quantityButton(story));

async function changeCountry(story) {
  await fill(story, "country", story.fields.country === "DE" ? "AT" : "DE");
  if (story.hasScripts) return story.settle();
  // Playwright's roles skip the content of `noscript`.
  if (story.chance(0.7)) await press(story, story.page.locator("#address [name=update]"));
}

/** She types on while the answer to her last action is under way. */
async function typeAhead(story) {
  let release;
  const hasTyped = new Promise((resolve) => {
    release = resolve;
  });
  const delay = async (route) => {
    await hasTyped;
    await route.continue();
  };
  await story.page.route(/\/orders\//, delay, { times: 1 });
  if (story.chance(0.5)) await quantityButton(story).click();
  else await fill(story, "country", story.fields.country === "DE" ? "AT" : "DE");
  await type(story);
  release();
  await story.settle();
}

async function continueShopping(story) {
  await button(story, "Continue shopping").click();
  await story.page.waitForURL(/\/drops\//);
  story.hasUnsent = false;
  if (story.wantedCode()) await checkNamed(story.page.locator("#cart"), story.wantedCode(), "the cart bar");

  if (story.chance(0.5)) await checkoutLink(story).click();
  else await goBackToCheckout(story);
  await expectCheckout(story);
}

/** A browser asks before it sends the form of a page again, and she opens the order anew instead. */
async function goBackToCheckout(story) {
  story.log.push("back");
  await story.page.goBack().catch(() => story.page.goto(`/orders/${story.orderId}`));
}

async function lookAround(story) {
  await story.page.locator("header a.maker").click();
  await story.page.waitForURL((url) => !url.pathname.startsWith("/orders/"));
  await goBackToCheckout(story);
  await expectCheckout(story);
}

async function reload(story) {
  await story.page.reload();
  await story.settle();
}

async function followLink(story) {
  await openLink(story);
  await checkoutLink(story).click();
  await expectCheckout(story);
}

function noteSignIn(story, email) {
  Object.assign(story, { isSignedIn: true, account: email, hasUnsent: false });
  story.fields.email = email;
}

async function signInWithPassword(story) {
  const email = await story.register();
  await story.page.locator("#buyer").getByText("Sign in", { exact: true }).click();
  await story.page.waitForURL(/sign-in/);
  await submitSignIn(story.page, email, PASSWORD);
  await expectCheckout(story);
  noteSignIn(story, email);
}

async function signInByCode(story) {
  const email = await story.register();
  await fill(story, "email", email);
  await changeQuantity(story);
  const field = story.field("email_code");
  await expect(field, "promise 1: the address that she has typed is asked about").toBeVisible({
    timeout: PATIENCE.timeout,
  });
  if (story.hasScripts && story.chance(0.5)) await reload(story);

  await field.fill(await mailedCode(story.baseURL, email));
  await story.settle();
  if (await field.count()) await changeQuantity(story);
  noteSignIn(story, email);
  // Signing in by a code removes the password of an account whose address was not confirmed.
  story.account = undefined;
}

/** The connection fails before the shop has the request, or before she has its answer. */
async function loseConnection(story) {
  const { page } = story;
  const hasArrived = story.chance(0.5);
  const canApply = (await story.field("discount_code").count()) > 0;
  if (canApply && !story.typedCode && story.chance(0.5)) await typeCode(story);
  const target = canApply && story.typedCode ? button(story, "Apply") : quantityButton(story);
  story.log.push(hasArrived ? "the answer is lost" : "offline");

  const lose = async (route) => {
    await route.fetch({ maxRedirects: 0 });
    await route.abort("connectionreset");
  };
  if (hasArrived) await page.route(/\/orders\//, lose, { times: 1 });
  else await page.context().setOffline(true);
  const failure = page.waitForEvent("requestfailed", (request) => request.method() === "POST");
  await target.click({ noWaitAfter: true });
  await failure;

  if (story.hasScripts) {
    const notice = page.locator("#connection");
    const complaint = "promise 1: a lost connection keeps the form, and says so";
    await expect(notice, complaint).toContainText("Still trying", { timeout: PATIENCE.timeout });
    await page.context().setOffline(false);
    await expect(notice).not.toContainText("Still trying");
  } else {
    // The browser has its own error page, whose button sends the form again.
    await page.waitForEvent("load").catch(() => {});
    await page.context().setOffline(false);
    await page.reload();
  }
  await story.settle();
  story.hasUnsent = false;
}

/** A guest takes her cart along, and is told to enter her details again. An account signs in, and finds what is saved. */
export async function changeBrowser(story, hasScripts) {
  if (story.isSignedIn) {
    await completeForm(story);
    await changeQuantity(story);
    Object.assign(story, { code: story.wantedCode(), typedCode: "" });
    await story.openBrowser(hasScripts);
    await story.page.goto(`/sign-in?next=/orders/${story.orderId}`);
    await submitSignIn(story.page, story.account, PASSWORD);
    return expectCheckout(story);
  }

  const former = { page: story.page, hasScripts: story.hasScripts };
  await story.openBrowser(hasScripts);
  await story.page.goto(`/orders/${story.orderId}`);
  await expect(story.page.locator("main")).toContainText("enter your details again");
  await press(story, button(story, "Continue here"));
  await readCountry(story);

  if (story.chance(0.5)) {
    story.log.push("looks at the former browser");
    if (!former.hasScripts) await former.page.getByRole("button", { name: "Continue shopping" }).click();
    await checkLeftBehind(former.page);
  }
  await former.page.close();
}

async function otherCartIsGivenUp(story) {
  await story.releaseLastUse();
  story.blocked.delete(story.codes.last);
}

async function codeEnds(story) {
  await story.seller("POST", `/v1/me/discount_codes/${story.codeIds[story.code]}/end`);
  story.blocked.add(story.code);
  story.hasEnded = true;
}

async function finishPayment(story, seen, tokensBefore) {
  await story.settle();
  if ((await story.order()).status === "reserved") return;

  story.isPaid = true;
  if (story.hasStripe) expect(story.tokens, "a payment uses the card that she has chosen last").toBe(tokensBefore + 1);
  await checkPurchase(story, seen);
}

export async function pay(story) {
  if (story.chance(0.7)) await completeForm(story);
  if (story.hasStripe)
    await story.page.frameLocator("#card-field iframe").locator("[name=number]").fill("5555555555554444");
  const [seen, tokens] = [await shownTotal(story.page), story.tokens];
  await story.page.locator("#pay").click();
  await finishPayment(story, seen, tokens);
}

async function payByWallet(story) {
  if (isAskedForEmail(story) && !story.fields.email) await typeEmail(story);
  await button(story, "Buy with wallet").click();
  await story.settle();
  const confirmation = button(story, /^Confirm \d+ in the wallet/);
  if (!(await confirmation.count())) return;

  const [seen, tokens] = [Number((await confirmation.textContent()).match(/\d+/)[0]), story.tokens];
  const totals = [story.blocked, story.blockedBefore].map((blocked) => story.total(story.wantedCode(), blocked, "AT"));
  expect(totals, `promise 2: the wallet shows ${seen} beside her code "${story.wantedCode()}"`).toContain(seen);
  story.log.push(`confirms ${seen}`);
  if (story.code && !story.hasEnded && story.chance(0.3)) await codeEnds(story);

  await confirmation.click();
  Object.assign(story.fields, { name: WALLET.name, ...WALLET.address });
  await finishPayment(story, seen, tokens);
}

/** Corrects what keeps her from paying, and pays. A new total needs another press. */
export async function payInTheEnd(story) {
  if (story.typedCode && !story.isCode(story.typedCode)) await fill(story, "discount_code", "");
  await completeForm(story);
  await pay(story);
}

const hasCodeField = async (story) => (await story.field("discount_code").count()) > 0;

/** Each step with its weight, and whether it is possible. */
export const STEPS = [
  [type, 6],
  [typeEmail, 4, async (story) => isAskedForEmail(story) && (await story.field("email").count()) > 0],
  [completeForm, 2],
  [typeCode, 4, hasCodeField],
  [applyCode, 3, hasCodeField],
  [removeCode, 1, (story) => story.code && !story.typedCode],
  [changeQuantity, 4],
  [changeCountry, 3],
  [typeAhead, 2, (story) => story.hasScripts],
  [continueShopping, 4],
  [lookAround, 2, canLeavePage],
  [reload, 3, canLeavePage],
  [followLink, 1, (story) => canLeavePage(story) && !story.code && !story.typedCode],
  [signInWithPassword, 1, isAskedForEmail],
  [signInByCode, 1, isAskedForEmail],
  [loseConnection, 2],
  [changeBrowser, 2, (story) => !story.isSignedIn || story.account],
  [otherCartIsGivenUp, 1, (story) => story.blocked.has(story.codes.last) && !story.hasEnded],
  [codeEnds, 1, (story) => story.code && !story.hasEnded],
  [pay, 2, canPay],
  [payByWallet, 3, (story) => story.hasStripe && story.hasScripts],
];
