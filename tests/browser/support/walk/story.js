// One buyer's way through a checkout: her shop, her browser, and what she has told it.
import { expect } from "@playwright/test";

import { apiClient, expectDropStatus, placeOrder } from "../api.js";
import { PHONE } from "../selling.js";

const PRICE = 2_800;
const POSTAGE = { DE: 490, AT: 990 };
const euros = (amount) => ({ amount, currency: "EUR" });
/** A page counts as settled once it has had no request for this long. */
const QUIET_MS = 120;

export const PASSWORD = "marble-heron-4-compass";
export const WALLET = {
  number: "4242424242424242",
  name: "Mara Wallet",
  address: { line1: "Ringstraße 8", city: "Wien", postal_code: "1010", country: "AT" },
};

/** Returns numbers from 0 to 1, by Mulberry32. */
function generator(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

export class Story {
  log = [];
  errors = [];
  /** What she has typed last, by the names of the fields. */
  fields = {};
  quantity = 1;
  /** The code that the shop has taken from her or from her link, and the text in the field for one. */
  code = "";
  typedCode = "";
  /** Whether she has typed since her last action. Without JavaScript, only the browser knows of that. */
  hasUnsent = false;
  /** The codes that give nothing at the moment, and those as of the page, which may not have heard of a change. */
  blocked = new Set();
  blockedBefore = new Set();
  isSignedIn = false;
  isPaid = false;
  /** How many tokens Stripe has made for her. */
  tokens = 0;
  #contexts = [];
  #requests = new Set();
  #lastRequestAt = 0;

  constructor(seed, { browser, baseURL, seller, hasStripe }) {
    Object.assign(this, { browser, baseURL, seller, hasStripe, random: generator(seed) });
    // A seed repeats the steps, and can do so in the same shop.
    this.mark = crypto.randomUUID().slice(0, 8).toUpperCase();
    this.codes = { ten: `TEN${this.mark}`, big: `BIG${this.mark}`, last: `LAST${this.mark}` };
  }

  chance(probability) {
    return this.random() < probability;
  }

  pick(choices) {
    return choices[Math.floor(this.random() * choices.length)];
  }

  newEmail() {
    return `mara-${this.mark}-${this.log.length}-${Math.floor(this.random() * 1e6)}@example.com`.toLowerCase();
  }

  async register() {
    const email = this.newEmail();
    const account = { email, password: PASSWORD, display_name: "Mara Account", role: "buyer" };
    await expect(await this.page.request.post("/v1/accounts", { data: account })).toBeOK();
    return email;
  }

  /** Opens a drop with three codes. Somebody else's cart has the only use of the last one. */
  async openShop(rival) {
    const { seller, codes } = this;
    const product = await seller("POST", "/v1/products", { name: "Mug", price: euros(PRICE) });
    const ships_to = Object.entries(POSTAGE).map(([country, amount]) => ({ country, postage: euros(amount) }));
    const terms = { stock: 50, cart: true, per_customer_limit: 9, hold_seconds: 900, ships_to };
    this.drop = await seller("POST", "/v1/drops", { product_id: product.id, ...terms });
    await expectDropStatus(seller, this.drop.id, "live");

    this.codeIds = {};
    for (const [code, gives] of [
      [codes.ten, { percent_off: "10" }],
      [codes.big, { amount_off: euros(1_500), minimum: euros(5_000) }],
      [codes.last, { percent_off: "20", max_uses: 1 }],
    ]) {
      this.codeIds[code] = (
        await seller("POST", "/v1/me/discount_codes", { code, drop_id: this.drop.id, ...gives })
      ).id;
    }

    const { id } = await placeOrder(rival, this.drop.id, { payment_method: undefined });
    await rival("PUT", `/v1/orders/${id}/discount_code`, { code: codes.last });
    this.releaseLastUse = () => rival("POST", `/v1/orders/${id}/cancel`);
    this.blocked.add(codes.last);
    this.blockedBefore.add(codes.last);
  }

  async close() {
    await Promise.all(this.#contexts.map((context) => context.close()));
    // A seller can have only so many codes, and a network only so many unpaid orders.
    for (const id of Object.values(this.codeIds)) await this.seller("POST", `/v1/me/discount_codes/${id}/end`);
    await this.seller("POST", `/v1/drops/${this.drop.id}/cancel`);
  }

  /** Goes on in a browser that has never seen the shop. */
  async openBrowser(hasScripts = this.chance(this.hasStripe ? 0.8 : 0.5)) {
    const options = { ...PHONE, locale: "en-DE", baseURL: this.baseURL, javaScriptEnabled: hasScripts };
    const context = await this.browser.newContext({ ...options, reducedMotion: "reduce" });
    this.#contexts.push(context);
    await context.addInitScript((wallet) => {
      window.testWallet = wallet;
    }, WALLET);

    const page = await context.newPage();
    const noteEnd = (request) => {
      if (this.#requests.delete(request)) this.#lastRequestAt = Date.now();
    };
    page.on("request", (request) => {
      if (request.url().endsWith("/confirmation_tokens")) this.tokens += 1;
      const isAction = ["document", "fetch"].includes(request.resourceType()) && !request.url().includes("/live");
      if (isAction) this.#requests.add(request);
    });
    page.on("requestfinished", noteEnd);
    page.on("requestfailed", noteEnd);
    // The requests of a page that was left may never be reported as ended.
    page.on("framenavigated", (frame) => frame === page.mainFrame() && [...this.#requests].forEach(noteEnd));
    page.on("pageerror", (error) => error.name === "AbortError" || this.errors.push(error.message));
    Object.assign(this, { page, hasScripts });
    this.log.push(hasScripts ? "(with JavaScript)" : "(without JavaScript)");
  }

  /** Waits until the page has done what it was asked. */
  async settle() {
    this.#lastRequestAt = Date.now();
    const isQuiet = () => this.#requests.size === 0 && Date.now() - this.#lastRequestAt > QUIET_MS;
    await expect.poll(isQuiet, { message: "the page settles", intervals: [40] }).toBe(true);
    await this.page.waitForLoadState();
    await expect(this.page.locator("button[aria-busy=true], #cart[aria-busy=true], .retrying")).toHaveCount(0);
  }

  field(name) {
    return this.page.locator(`#order [name=${name}]:not([type=hidden])`);
  }

  order() {
    return this.seller("GET", `/v1/orders/${this.orderId}`);
  }

  /** What she has to pay, in cents. */
  total(code, blocked = this.blocked, country = this.fields.country) {
    const price = PRICE * this.quantity;
    const { ten, big, last } = this.codes;
    const discounts = { [ten]: price / 10, [big]: price >= 5_000 ? 1_500 : 0, [last]: price / 5 };
    return price + POSTAGE[country] - (blocked.has(code) ? 0 : (discounts[code] ?? 0));
  }

  isCode(text) {
    return Object.values(this.codes).includes(text.toUpperCase());
  }

  /** The code that counts if she pays now. */
  wantedCode() {
    return this.isCode(this.typedCode) ? this.typedCode.toUpperCase() : this.code;
  }
}

/** Registers the buyer whose carts compete for a code. */
export async function registerRival(request) {
  const account = { email: `${crypto.randomUUID()}@example.com`, password: PASSWORD };
  const created = await request.post("/v1/accounts", { data: { ...account, display_name: "Ben", role: "buyer" } });
  await expect(created).toBeOK();
  return apiClient(account.email, PASSWORD);
}
