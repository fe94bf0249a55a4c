// A purchase in each language, on a phone, with large text and long names. With SCREENSHOTS=DIR it saves a screenshot
// of each step and a contact sheet of each language.
import { join } from "node:path";

import { createDrop, createDropWithLongWords, LONG_NAME, LONG_SKU, placeOrder } from "../support/api.js";
import { accessibilityViolations, overflow, withFontSizes } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { openEmail, paidOrder, waitForHtmx } from "../support/steps.js";

const { SCREENSHOTS } = process.env;
const PHONE = { width: 360, height: 780 };
const LOCALES = { en: "en-GB", de: "de-AT", fr: "fr-FR", es: "es-MX" };
/** Common words of the English pages that the other languages do not have. */
const ENGLISH_WORDS = new Set(
  `the and you your with this that from when what which how who it is are can for of to by if they their we our here
  there now today until more next back get pay buy order card address price password account settings receipt search
  save choose left sign`.split(/\s+/),
);
/** Elements with users' text, or with none. */
const UNTRANSLATED = "[dir=auto], bdi, code, script, style, svg, [lang]:not(html)";

/** The words of a page, including those for screen readers, except in elements that match `ignored`. */
function wordsOf(page, ignored) {
  return page.evaluate((ignored) => {
    const texts = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      if (!walker.currentNode.parentElement.closest(ignored)) texts.push(walker.currentNode.data);
    }
    for (const name of ["aria-label", "placeholder", "title"]) {
      for (const element of document.querySelectorAll(`[${name}]`)) {
        if (!element.closest(ignored)) texts.push(element.getAttribute(name));
      }
    }
    // The content of `noscript` is markup here. Digits count as letters, so that an order number stays one word.
    const text = texts.join("\n").replace(/<[^>]*>|https?:\S+/g, " ");
    return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  }, ignored);
}

async function auditPage(page, language, step, ignored) {
  const where = `${language}, ${step}`;
  await page.waitForLoadState();
  await withFontSizes(page, [24, 16], async (size) => {
    expect.soft(await overflow(page), `${where}, font size ${size}`).toEqual([]);
  });
  await expect.soft(page.locator("html"), where).toHaveAttribute("lang", language);
  if (language !== "en") {
    const english = (await wordsOf(page, ignored)).filter((word) => ENGLISH_WORDS.has(word));
    expect.soft(english, `${where}: English words`).toEqual([]);
  }
  expect.soft(await accessibilityViolations(page), where).toEqual([]);
}

async function fillFields(form, values) {
  for (const [name, value] of Object.entries(values)) await form.locator(`[name=${name}]`).fill(value);
}

/** Buys and calls `audit` at each step. Its locators do not depend on the language. */
async function buy(page, audit, drop, soldOutDrop) {
  const choose = (form, value) => form.locator("label", { has: page.locator(`[value="${value}"]`) }).click();
  const email = `${crypto.randomUUID()}@example.com`;
  await page.goto("/");
  await audit("home");
  await page.goto(`/drops/${drop.id}`);
  await audit("drop");

  await page.goto(`/sign-up?next=/drops/${drop.id}`);
  await audit("sign-up");
  const account = page.locator("form[action='/sign-up']");
  await fillFields(account, { name: LONG_NAME, email, password: "a-lamp-for-every-9-ships" });
  await account.locator("button.big").click();
  await page.waitForURL((url) => url.pathname === `/drops/${drop.id}`);

  await page.locator(`.add[value=${LONG_SKU}]`).click();
  await page.waitForURL("**/orders/*");
  const address = page.locator("form[action$='/address']");
  await expect(address).toBeVisible();
  await audit("address");
  await address.locator("[name=country]").selectOption("DE");
  await expect(address.locator("[name=region]")).toHaveCount(0);
  await fillFields(address, { name: LONG_NAME, line1: "Hafenstr. 1", postal_code: "01067", city: LONG_NAME });

  const payment = page.locator("#checkout");
  await audit("card");
  const unpaidTitle = await page.locator("#order h1").textContent();
  await choose(payment, "pm_card_declined");
  await payment.locator("#pay").click();
  // While the payment is processed, the title differs too, but there is no form.
  await expect(page.locator("#order", { has: payment }).locator("h1")).not.toHaveText(unpaidTitle);
  await expect(payment).toBeVisible();
  await audit("declined");
  await choose(payment, "pm_card_ok");
  await payment.locator("#pay").click();
  await expect(paidOrder(page)).toBeVisible();
  await audit("confirmed");

  await page.locator("a[href$='/receipt']").click();
  await page.waitForURL("**/receipt");
  await audit("receipt");
  await page.goto("/settings");
  await audit("settings");
  await page.goto(`/drops/${soldOutDrop.id}`);
  await expect(page.locator(".state.sold-out")).toBeVisible();
  await audit("sold-out");

  await openEmail(page, email, "/orders/");
  await page.locator("section.sheet", { hasNotText: email }).evaluateAll((others) => {
    for (const other of others) other.remove();
  });
  // The receipt includes the operator's terms, which exist only in English here.
  await page.locator(".mail").evaluateAll((mails) => {
    for (const mail of mails) mail.textContent = mail.textContent.split("----------")[0];
  });
  // An email is plain text, so users' text is not marked in it.
  await audit("mail", "script, style");
}

async function saveContactSheet(page, language, screenshots) {
  const figures = Object.entries(screenshots).map(
    ([step, png]) => `<figure>
      <figcaption>${step}</figcaption><img src="data:image/png;base64,${png.toString("base64")}">
    </figure>`,
  );
  await page.setViewportSize({ width: 6 * (PHONE.width + 16), height: 900 });
  await page.setContent(`<style>
      body { font: 16px sans-serif; display: flex; flex-wrap: wrap; align-items: start; margin: 0; background: #bbb }
      figure { margin: 8px }
      img { display: block }
    </style>${figures.join("")}`);
  await page.screenshot({ path: join(SCREENSHOTS, `${language}.png`), fullPage: true });
}

test("every language buys on a phone", async ({ newVisitor, nora, ben }) => {
  const drop = await createDropWithLongWords(nora, {
    ships_to: [{ country: "DE", postage: { amount: 490, currency: "CHF" } }],
    tax_percent: "19",
    seller: "Laternen Lind, Hafenstr. 2, 20457 Hamburg",
  });
  const soldOutDrop = await createDropWithLongWords(nora, { items: [{ sku: LONG_SKU, stock: 1 }] });
  await placeOrder(ben, soldOutDrop.id);
  const visit = async ([language, locale]) => {
    const page = await newVisitor({ viewport: PHONE, locale });
    const screenshots = {};
    const audit = async (step, ignored = UNTRANSLATED) => {
      await auditPage(page, language, step, ignored);
      if (!SCREENSHOTS) return;
      screenshots[step] = await page.screenshot({ path: join(SCREENSHOTS, `${language}-${step}.png`), fullPage: true });
    };
    await buy(page, audit, drop, soldOutDrop);
    if (SCREENSHOTS) await saveContactSheet(await newVisitor(), language, screenshots);
  };
  await Promise.all(Object.entries(LOCALES).map(visit));
});

/** The words of an element that are spread over more than one line. */
function brokenWords(locator) {
  return locator.evaluate(({ firstChild: text }) => {
    const isBroken = ({ 0: word, index }) => {
      const range = new Range();
      range.setStart(text, index);
      range.setEnd(text, index + word.length);
      return range.getClientRects().length > 1;
    };
    return [...text.textContent.matchAll(/\S+/g)].filter(isBroken).map(([word]) => word);
  });
}

test("the cart bar breaks no word on the narrowest phone", async ({ newVisitor, nora }) => {
  const drop = await createDrop(nora, { stock: 20, cart: true });
  for (const [language, locale] of Object.entries(LOCALES)) {
    const page = await newVisitor({ viewport: { width: 320, height: 640 }, locale });
    await page.goto(`/drops/${drop.id}`);
    await page.locator(".add").first().click();
    const checkout = page.locator("#cart .held > a");
    await expect(checkout).toBeVisible();

    for (const style of ["gallery", "market", "bold"]) {
      await nora("PATCH", "/v1/me/look", { style });
      await page.reload();
      for (const state of ["closed", "open"]) {
        const where = `${language}-${style}-${state}`;
        if (state === "open") await page.locator("#cart-lines summary").click();
        expect.soft([...(await brokenWords(checkout)), ...(await overflow(page))], where).toEqual([]);
        if (SCREENSHOTS) await page.screenshot({ path: join(SCREENSHOTS, `cart-bar-${where}.png`) });
      }
    }
  }
});

test("changing the language keeps a search", async ({ newVisitor }) => {
  const page = await newVisitor({ locale: "en-GB" });
  await page.goto("/search");
  await waitForHtmx(page);
  const field = page.locator("main [name=q]");
  await field.fill("lamp");
  await expect(page).toHaveURL(/[?&]q=lamp/);
  await page.locator("footer [value=de]").click();
  await expect(page.locator("html")).toHaveAttribute("lang", "de");
  await expect(field).toHaveValue("lamp");
});
