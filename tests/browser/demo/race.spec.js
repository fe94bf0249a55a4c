// What a page sends in a race. The scenario `opening` sends the same for its crowd.
import FIELDS from "../../scenarios/opening/click.json";
import { createDrop, fromNow, placeOrder } from "../support/api.js";
import { accessibilityViolations } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { capture, PHONE } from "../support/selling.js";
import { reserveButton, signInAs, waitForHtmx, watchDrop } from "../support/steps.js";

/**
 * The requests of a page from now on, without those for files.
 * @param {import("@playwright/test").Page} page
 */
function recordRequests(page) {
  /** @type {string[]} */
  const sent = [];
  page.on("request", (request) => {
    if (!["document", "fetch", "xhr", "eventsource"].includes(request.resourceType())) return;
    const path = new URL(request.url()).pathname.replace(/(drp|ord)_\w+/, "ID");
    // A page that has loaded slowly asks for the time.
    if (path === "/livez") return;
    sent.push([request.method(), path, ...new URLSearchParams(request.postData() ?? "").keys()].join(" "));
  });
  return sent;
}

test("in a race a click is one request, and a late one keeps its page", async ({ newVisitor, nora, ben }) => {
  for (const [who, fields] of Object.entries(FIELDS)) {
    const click = ["POST /drops/ID/buy", ...fields].join(" ");
    for (const isLate of [true, false]) {
      const drop = await createDrop(nora, { stock: 1, per_customer_limit: 1 });
      const page = await newVisitor(PHONE);
      if (who === "signed_in") await signInAs(page, "buyer");
      await watchDrop(page, drop.id);
      await page.route(/\/buy$/, async (route) => {
        if (isLate) await placeOrder(ben, drop.id);
        await route.continue();
      });

      const sent = recordRequests(page);
      await reserveButton(page).click();
      if (!isLate) {
        await expect.poll(() => sent).toEqual([click, "GET /orders/ID", "GET /live"]);
        continue;
      }

      await expect(page.locator("#late")).toContainText("None are left right now.");
      await expect(page.getByRole("button", { name: /waitlist/ })).toBeEnabled();
      expect(sent).toEqual([click]);
      await capture(page, "too-late");
      expect(await accessibilityViolations(page)).toEqual([]);
      await page.getByRole("button", { name: "Why?" }).click();
      await expect(page.getByRole("heading", { name: "Why none were left" })).toBeVisible();
    }
  }
});

test("in a race a stranger gets the last unit after a late click and a lost response", async ({ page, nora, ben }) => {
  const drop = await createDrop(nora, { items: ["S", "M"].map((sku) => ({ sku, stock: 1 })) });
  await page.route(/\/live\?/, (route) => route.abort());
  await page.goto(`/drops/${drop.id}`);
  await placeOrder(ben, drop.id, { sku: "S" });
  await page.locator(".add[value=S]").click();
  await expect(page.locator(".wait[value=S]")).toBeVisible();

  const loseResponse = async (/** @type {import("@playwright/test").Route} */ route) => {
    const headers = { ...route.request().headers(), "sec-fetch-site": "same-origin" };
    expect((await route.fetch({ headers })).status()).toBe(204);
    await page.context().clearCookies();
    await route.abort("connectionreset");
  };
  await page.context().clearCookies();
  await page.route(/\/buy$/, loseResponse, { times: 1 });
  await page.locator(".add[value=M]").click();
  await expect(page).toHaveURL(/\/orders\//);
});

test("before a race a page that has waited renews its session", async ({ page, nora }) => {
  const drop = await createDrop(nora, { stock: 1, starts_at: fromNow(20 * 60_000) });
  await signInAs(page, "buyer");
  await page.clock.install();
  await page.goto(`/drops/${drop.id}`);
  await waitForHtmx(page);

  const renewal = page.waitForResponse(/\/buy$/);
  await page.clock.fastForward("19:40");
  expect((await renewal).status()).toBe(204);
});
