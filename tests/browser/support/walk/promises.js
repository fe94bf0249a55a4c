// The three promises of a checkout, checked against what the buyer has done:
//
// 1. What she typed last is what counts.
// 2. A code never makes her pay more, and she never pays the full price while she has a valid one.
// 3. A temporary state is never called final.
import { expect } from "@playwright/test";

import { scaled } from "../environment.js";

/** A page has settled before it is checked, so this only covers a busy machine. */
export const PATIENCE = { timeout: scaled(15_000), intervals: [100] };

/** The total that the page shows, in cents. */
export async function shownTotal(page) {
  const text = await page.locator(".summary dd.total").textContent({ timeout: 1_000 });
  return Math.round(100 * Number(text.match(/€([\d.]+)/)[1]));
}

async function readValue(field) {
  return (await field.count()) ? field.inputValue() : undefined;
}

function ensure(condition, complaint) {
  if (!condition) throw new Error(complaint);
}

async function checkFields(story, text) {
  for (const [name, typed] of Object.entries(story.fields)) {
    const shown = await readValue(story.field(name));
    // The page may name an email address instead of asking for it.
    const isKept = shown === undefined ? name === "email" && text.includes(typed) : shown.trim() === typed.trim();
    ensure(isKept, `promise 1: she typed "${typed}" as ${name}, and the page has "${shown ?? "no such field"}"`);
  }
}

/** Returns whether the shop has taken the code from its field. */
async function checkCode(story, text) {
  const inField = (await readValue(story.field("discount_code"))) ?? "";
  // The code of a link may wait in the field, as if she had typed it.
  if (!story.typedCode && inField && inField.toUpperCase() === story.code) {
    Object.assign(story, { code: "", typedCode: inField });
  }
  const isTaken = story.isCode(story.typedCode) && inField === "";
  const code = isTaken ? story.wantedCode() : story.code;
  ensure(
    isTaken || inField === story.typedCode,
    `promise 1: the code field has "${inField}", not "${story.typedCode}"`,
  );
  ensure(text.includes(code), `promise 2: the checkout has lost her code ${code}`);

  // Without JavaScript, another country has its total only after an action.
  const countries = story.hasUnsent && !story.hasScripts ? ["DE", "AT"] : [story.fields.country];
  const worlds = [story.blocked, story.blockedBefore];
  const totals = countries.flatMap((country) => worlds.map((blocked) => story.total(code, blocked, country)));
  const total = await shownTotal(story.page);
  ensure(totals.includes(total), `promise 2: the total is ${total}, and should be ${totals[0]} with "${code}"`);
  return isTaken;
}

/** Checks the checkout that the page shows. */
export async function checkPromises(story) {
  let isTaken;
  await expect(async () => {
    ensure(await story.page.locator("#checkout").count(), `the checkout is gone: ${await story.page.title()}`);
    const text = await story.page.locator("main").textContent();
    ensure(!/used up/.test(text), "promise 3: a code whose use is in an unpaid cart is called used up");
    await checkFields(story, text);
    isTaken = await checkCode(story, text);
  }).toPass(PATIENCE);
  if (isTaken) Object.assign(story, { code: story.wantedCode(), typedCode: "" });

  const order = await story.order();
  expect(story.errors, "the scripts throw nothing").toEqual([]);
  ensure(order.status === "reserved", `her order is ${order.status}, although she has not paid`);
  ensure(order.hold_expires_at === story.heldUntil, "her hold has changed");
  ensure(order.quantity === story.quantity, `promise 1: she has ${order.quantity} units, not ${story.quantity}`);
}

/** Checks an order that was paid when she had been shown `seen` cents. */
export async function checkPurchase(story, seen) {
  await expect.poll(async () => (await story.order()).status).toBe("confirmed");
  const order = await story.order();
  const charged = order.amount.amount;
  const due = story.total(story.wantedCode());
  ensure(charged === seen, `she saw ${seen}, and was charged ${charged}`);
  ensure(charged === due, `promise 2: she was charged ${charged}, and owed ${due} with "${story.wantedCode()}"`);

  const address = await story.seller("GET", `/v1/orders/${order.id}/address`);
  const stored = { ...address, email: order.buyer_email };
  for (const [name, typed] of Object.entries(story.fields)) {
    ensure(
      (stored[name] ?? "") === typed.trim(),
      `promise 1: her order has "${stored[name]}" as ${name}, not "${typed}"`,
    );
  }
}

/** Checks that a page outside of the checkout names her code. */
export async function checkNamed(locator, code, place) {
  await expect(async () => {
    ensure((await locator.textContent()).includes(code), `promise 2: ${place} does not name her code`);
  }).toPass(PATIENCE);
}

/** Checks the browser that her cart has left. */
export async function checkLeftBehind(page) {
  await expect(async () => {
    const heading = await page.locator("h1").textContent({ timeout: 1_000 });
    ensure(/another browser/.test(heading), `promise 3: the browser that her cart has left says "${heading}"`);
  }).toPass(PATIENCE);
}
