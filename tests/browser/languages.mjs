// The shop in each language, as a stranger sees it who buys by phone, with large text and long names. With SCREENSHOTS=DIR it
// leaves a picture of each step, and a sheet of each language, to be looked at.
import { mkdirSync } from "node:fs";
import { join } from "node:path";

import { longWords, tooWide } from "./layout.mjs";
import { axe, ben, ensure, until } from "./shop.mjs";

const { SCREENSHOTS } = process.env;
const PHONE = { width: 360, height: 780 };
/// As browsers ask for them.
const LANGUAGES = { en: "en-GB", de: "de-AT", fr: "fr-FR", es: "es-MX" };
/// That of people who see less, and the usual one.
const TEXT_SIZES = [24, 16];
const PASSWORD = "a-lamp-for-every-9-ships";
/// Words of nearly every page in English that the other languages do not have.
const ENGLISH = new Set(
  ("the and you your with this that from when what which how who it is are can for of to by if they their we our here there " +
    "now today until more next back get pay buy order card address price password account settings receipt search save " +
    "choose left sign").split(" "),
);
/// What people have written, and what no one reads.
const THEIRS = "[dir=auto], bdi, code, script, style, svg, [lang]:not(html)";

/// The words of a page without those in `leftOut`, also those that only screen readers say. Runs in the page.
function wordsWithout(leftOut) {
  const isOurs = (element) => !element.closest(leftOut);
  const texts = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) if (isOurs(walker.currentNode.parentElement)) texts.push(walker.currentNode.data);
  for (const name of ["aria-label", "placeholder", "title"]) {
    for (const element of document.querySelectorAll(`[${name}]`)) if (isOurs(element)) texts.push(element.getAttribute(name));
  }
  // What is for browsers without scripts is markup here. The digits keep the letters of an order's number together.
  return texts.join("\n").replace(/<[^>]*>|https?:\S+/g, " ").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

/// Looks at a page with both sizes of text, and returns what is wrong with it.
async function look(page, language, leftOut) {
  const [browser, wrong] = [await page.context().newCDPSession(page), []];
  for (const size of TEXT_SIZES) {
    await browser.send("Page.setFontSizes", { fontSizes: { standard: size, fixed: size } });
    wrong.push(...(await page.evaluate(tooWide)).map((finding) => `text of ${size}: ${finding}`));
  }
  await browser.detach();
  const shown = await page.evaluate(() => document.documentElement.lang);
  if (shown !== language) wrong.push(`it says that it is in ${shown}`);
  const english = language === "en" ? [] : (await page.evaluate(wordsWithout, leftOut)).filter((word) => ENGLISH.has(word));
  if (english.length) wrong.push(`English words: ${[...new Set(english)].join(", ")}`);
  await page.evaluate(axe);
  const { violations } = await page.evaluate(() => window.axe.run(document, { resultTypes: ["violations"] }));
  return [...wrong, ...violations.map(({ id, nodes }) => `${id}: ${nodes.slice(0, 3).map((node) => node.html.slice(0, 160)).join(" | ")}`)];
}

/// Buys, and has `see` look at each step. It finds its way by what is the same in all languages.
async function buy(page, see, { drop, soldOut, name }) {
  const choose = (form, value) => form.locator("label", { has: page.locator(`[value="${value}"]`) }).click();
  const email = `${crypto.randomUUID()}@example.com`;
  await page.goto("/");
  await see("home");
  await page.goto(`/drops/${drop.drop}`);
  await see("drop");

  await page.goto(`/sign-up?next=/drops/${drop.drop}`);
  await see("sign-up");
  const account = page.locator("form[action='/sign-up']");
  for (const [field, text] of Object.entries({ name, email, password: PASSWORD })) await account.locator(`[name=${field}]`).fill(text);
  await account.locator("button.big").click();
  await page.waitForURL(`**/drops/${drop.drop}`);

  const purchase = page.locator("form.buy");
  await choose(purchase, drop.sku);
  await purchase.locator("button.big").click();
  await page.waitForURL("**/orders/*");
  const address = page.locator("form[action$='/address']");
  await address.waitFor();
  await see("address");
  for (const [field, text] of Object.entries({ name, line1: "Hafenstr. 1", postal_code: "01067", city: name })) {
    await address.locator(`[name=${field}]`).fill(text);
  }
  await address.locator("[name=country]").selectOption("DE");
  await address.locator("button.big").click();

  const [payment, title] = [page.locator("form[action$='/pay']"), page.locator("#order h1")];
  await payment.waitFor();
  await see("card");
  const held = await title.textContent();
  await choose(payment, "pm_card_declined");
  await payment.locator("button.big").click();
  await until("the card to be declined", async () => (await payment.isVisible()) && (await title.textContent()) !== held);
  await see("declined");
  await choose(payment, "pm_card_ok");
  await payment.locator("button.big").click();
  await page.locator("#order.good").waitFor();
  await see("confirmed");

  await page.locator("a[href$='/receipt']").click();
  await page.waitForURL("**/receipt");
  await see("receipt");
  await page.goto("/settings");
  await see("settings");
  await page.goto(`/drops/${soldOut.drop}`);
  await page.locator(".state.sold-out").waitFor();
  await see("sold-out");
  await readMail(page, email);
  // It is a text, whose names are not marked.
  await see("mail", "script, style");
}

/// Opens the outbox of the demo, with the mails to one person only.
async function readMail(page, email) {
  // The page is loaded again every few seconds, which would interrupt the look at it.
  await page.route("**/outbox", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(/<meta http-equiv="refresh"[^>]*>/, "") });
  });
  const mails = page.locator("section.box");
  await until("the receipt to be mailed", async () => {
    await page.goto("/outbox");
    return mails.filter({ hasText: email }).filter({ has: page.locator("a[href^='/orders/']") }).count();
  });
  await mails.evaluateAll((all, to) => all.filter((mail) => !mail.textContent.includes(to)).forEach((mail) => mail.remove()), email);
}

/// All steps of a language beside each other.
async function drawSheet(person, language, pictures) {
  const page = await person({ viewport: { width: 6 * 376, height: 900 } });
  const figures = Object.entries(pictures).map(
    ([step, picture]) => `<figure><figcaption>${step}</figcaption><img src="data:image/png;base64,${picture.toString("base64")}"></figure>`,
  );
  const style = "body{font:16px sans-serif;display:flex;flex-wrap:wrap;align-items:start;margin:0;background:#bbb}figure{margin:8px}img{display:block}";
  await page.setContent(`<style>${style}</style>${figures.join("")}`, { waitUntil: "load" });
  await page.screenshot({ path: join(SCREENSHOTS, `${language}.png`), fullPage: true });
}

export async function every_language_buys_on_a_phone({ person }) {
  const postage = { amount: 490, currency: "CHF" };
  const terms = { ships_to: [{ country: "DE", postage }], tax_percent: "19", seller: "Laternen Lind, Hafenstr. 2, 20457 Hamburg" };
  const drop = await longWords(terms);
  const soldOut = await longWords({ items: [{ sku: drop.sku, stock: 1 }] });
  await (await ben())("POST", "/v1/orders", { drop_id: soldOut.drop, quantity: 1, payment_method: "pm_card_ok" });
  if (SCREENSHOTS) mkdirSync(SCREENSHOTS, { recursive: true });
  const wrong = [];
  const visit = async ([language, locale]) => {
    const [page, pictures] = [await person({ viewport: PHONE, locale }), {}];
    const see = async (step, leftOut = THEIRS) => {
      wrong.push(...(await look(page, language, leftOut)).map((finding) => `${language}, ${step}: ${finding}`));
      if (SCREENSHOTS) pictures[step] = await page.screenshot({ path: join(SCREENSHOTS, `${language}-${step}.png`), fullPage: true });
    };
    await buy(page, see, { drop, soldOut, name: drop.name });
    if (SCREENSHOTS) await drawSheet(person, language, pictures);
  };
  await Promise.all(Object.entries(LANGUAGES).map(visit));
  ensure(wrong.length === 0, `${wrong.length} findings:\n${wrong.join("\n")}`);
}

export async function a_language_is_chosen_after_a_search({ person }) {
  const page = await person({ locale: "en-GB" });
  await page.goto("/search");
  await page.waitForFunction(() => window.htmx);
  await page.locator("main [name=q]").fill("lamp");
  await page.waitForURL(/[?&]q=lamp/);
  await page.locator("footer [value=de]").click();
  await page.locator("html[lang=de]").waitFor();
  ensure((await page.locator("main [name=q]").inputValue()) === "lamp", `the search is gone: ${page.url()}`);
}
