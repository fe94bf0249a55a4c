// What buyers do.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createDrop, fromNow, placeOrder } from "../support/api.js";
import { healthyCluster, killNode } from "../support/cluster.js";
import { scaled, TIMEOUT_MS } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import {
  isLiveStreamOf,
  paidOrder,
  pay,
  payButton,
  recordAppearance,
  reserve,
  reserveButton,
  signInAs,
  signUpFromDrop,
  waitForHtmx,
  watchDrop,
} from "../support/steps.js";

/**
 * Creates a drop that opens soon and runs `prepare` with its id before it does. A machine that was too slow gets
 * another drop and more time. Returns the opening time and the fields that `prepare` returned.
 */
async function beforeOpening(seller, prepare) {
  for (let leadMs = 4_000; leadMs < TIMEOUT_MS; leadMs *= 2) {
    const drop = await createDrop(seller, { stock: 5, starts_at: fromNow(leadMs) });
    const opensAt = Date.parse(drop.starts_at);
    const prepared = await prepare(drop.id);
    if (Date.now() < opensAt) return { opensAt, ...prepared };
  }
  throw new Error("the page was never ready before its drop opened");
}

test("a new buyer buys", { tag: "@first-tier" }, async ({ page, nora }) => {
  const drop = await createDrop(nora, { stock: 10 });
  await page.goto(`/drops/${drop.id}`);
  await signUpFromDrop(page, `${crypto.randomUUID()}@example.com`, "a-lamp-for-every-9-ships");
  await reserve(page);
  await pay(page);
  await page.goto("/orders");
  await expect(page.locator("main li")).toHaveCount(1);
});

test("a sell-out appears in another window without a reload", async ({ page, nora, ben }) => {
  const drop = await createDrop(nora, { stock: 1 });
  await watchDrop(page, drop.id);
  const soldOut = await recordAppearance(page, ".state.sold-out .pill");
  await placeOrder(ben, drop.id);
  await soldOut();
  await expect(page.getByRole("button", { name: "Join the waitlist" })).toBeVisible();
  await expect(reserveButton(page)).toBeHidden();
});

test("a countdown opens the drop", async ({ page, nora }) => {
  await signInAs(page, "buyer");
  const { opensAt, offeredAt, wasUpcoming } = await beforeOpening(nora, async (dropId) => {
    await watchDrop(page, dropId);
    return {
      offeredAt: await recordAppearance(page, ".add"),
      wasUpcoming: await page.locator(".state.upcoming").isVisible(),
    };
  });
  expect(wasUpcoming, "the page shows a countdown first").toBe(true);
  expect(await offeredAt(), "the drop is not offered before it opens").toBeGreaterThanOrEqual(opensAt);
  await reserve(page);
  await pay(page);
});

test("a countdown opens the drop without live updates", async ({ page, nora }) => {
  await page.route(/\/live\?/, (route) => route.abort());
  await beforeOpening(nora, async (dropId) => {
    await Promise.all([page.waitForEvent("requestfailed", isLiveStreamOf(dropId)), page.goto(`/drops/${dropId}`)]);
  });
  // The page asks at a random time after the countdown has ended.
  await expect(reserveButton(page)).toBeVisible({ timeout: 2 * TIMEOUT_MS });
});

test("a search works after one that failed", async ({ page, request }) => {
  await page.goto("/search");
  await waitForHtmx(page);
  // An error response is a whole page, which must not be inserted into this one.
  const body = await (await request.get("/nothing", { headers: { accept: "text/html" } })).text();
  await page.route(/\/search\?/, (route) => route.fulfill({ status: 503, contentType: "text/html", body }), {
    times: 1,
  });
  const field = page.locator("main [name=q]");
  await Promise.all([page.waitForResponse((response) => response.status() === 503), field.fill("lamp")]);
  await field.fill("qwertzuiop");
  await expect(page.locator("#found").getByText("qwertzuiop")).toBeVisible();
  await expect(page.locator("main")).toHaveCount(1);
});

test("buying works without JavaScript", { tag: "@first-tier" }, async ({ newVisitor, nora }) => {
  const page = await newVisitor({ javaScriptEnabled: false });
  const drop = await createDrop(nora, { stock: 2 });
  await page.goto(`/drops/${drop.id}`);
  await page.getByRole("link", { name: "Sign in", exact: true }).click();
  await page.getByRole("button", { name: "Ada buys" }).click();
  await page.waitForURL((url) => url.pathname === `/drops/${drop.id}`);
  await reserve(page);
  // The page reloads itself until the order is settled.
  await pay(page);
});

test("without JavaScript, a button that gives something up ignores taps on a new page", async ({ newVisitor }) => {
  const page = await newVisitor({ javaScriptEnabled: false, reducedMotion: "reduce" });
  const styles = readFileSync(join(__dirname, "../../../node/pages/static/layout.css"), "utf8");
  await page.setContent(`<style>${styles} #new { animation-play-state: paused !important }</style>
    <button id="new" data-confirm>Remove</button> <button id="later" data-confirm>Remove</button>`);
  await expect(page.locator("#new")).toHaveCSS("pointer-events", "none");
  await expect(page.locator("#later")).toHaveCSS("pointer-events", "auto");
});

test("an order is paid once although the leader is killed during checkout", async ({ newVisitor, nora }) => {
  const drop = await createDrop(nora, { stock: 3 });
  const page = await newVisitor({ baseURL: (await healthyCluster()).follower.http });
  await signInAs(page, "buyer");
  await page.goto(`/drops/${drop.id}`);
  await reserve(page);
  const orderUrl = page.url();
  killNode((await healthyCluster()).leaderId);
  await payButton(page).click();

  // Until there is a new leader, the buyer tries again.
  const error = page.getByRole("heading", { name: /can't respond|can't show|We don't know whether/ });
  await expect(async () => {
    if (await error.isVisible()) await page.goto(orderUrl);
    // A live update may remove the button before it is clicked.
    if (await payButton(page).isVisible()) await payButton(page).click({ timeout: scaled(5_000) });
    expect(await paidOrder(page).isVisible(), "the order is paid").toBe(true);
  }).toPass();
  const { items } = await nora("GET", `/v1/drops/${drop.id}?consistency=linearizable`);
  expect(items).toMatchObject([{ available: 2, held: 0, sold: 1 }]);
});
