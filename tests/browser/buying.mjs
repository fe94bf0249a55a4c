// What buyers do.
import { ben, buy, drop, ensure, nodes, nora, signIn, signUp, stretched, TIMEOUT_MS, until } from "./shop.mjs";

const paid = (page) => page.locator("#order.good").waitFor();
const isStreamOf = (id) => (request) => request.url().includes(`/live?drops=${id}`);

export async function a_new_buyer_buys({ person }) {
  const page = await person();
  const { id } = await drop(10);
  await page.goto(`/drops/${id}`);
  await signUp(page, `${crypto.randomUUID()}@example.com`, "a-lamp-for-every-9-ships");
  await buy(page);
  await paid(page);
  await page.goto("/orders");
  ensure((await page.locator("main li").count()) === 1, "her order is not in the list");
}

/// Opens the page of a drop, and waits until it hears of changes.
async function watch(page, id) {
  await Promise.all([page.waitForResponse(isStreamOf(id)), page.goto(`/drops/${id}`)]);
}

/// Has the page note when an element first becomes visible, and returns a function that waits for that time. On a busy
/// machine Playwright learns of it more than a second after the page.
async function noteAppearance(page, selector) {
  await page.evaluate((selector) => {
    const look = () => {
      if (document.querySelector(selector)?.checkVisibility()) window.appearedAt = Date.now();
      else requestAnimationFrame(look);
    };
    window.appearedAt = 0;
    look();
  }, selector);
  return async () => {
    await page.waitForFunction(() => window.appearedAt !== 0);
    const time = await page.evaluate(() => window.appearedAt);
    ensure(time, "the page was loaded again");
    return time;
  };
}

/// Creates a drop that opens soon, and runs `prepare` with its id before it does. A machine that was too slow for that
/// gets another drop and more time. Returns the time of the opening, and the result of `prepare`.
async function beforeAnOpening(prepare) {
  for (let lead = 4_000; lead < TIMEOUT_MS; lead *= 2) {
    const { id, starts_at } = await drop(5, lead);
    const [opensAt, prepared] = [Date.parse(starts_at), await prepare(id)];
    if (Date.now() < opensAt) return { opensAt, prepared };
  }
  throw new Error("the page was never ready before its drop opened");
}

export async function a_sell_out_is_seen_in_another_window_within_two_seconds({ person }) {
  const [{ id }, buyer, watcher] = [await drop(1), await ben(), await person()];
  await watch(watcher, id);
  const soldOutAt = await noteAppearance(watcher, ".state.sold-out");
  await buyer("POST", "/v1/orders", { drop_id: id, quantity: 1, payment_method: "pm_card_ok" });
  const boughtAt = Date.now();
  // The window may be quicker than the answer to the buyer.
  const took = Math.max(0, (await soldOutAt()) - boughtAt);
  console.log(`the other window showed it after ${took} ms`);
  ensure(took < 2_000, `it took ${took} ms`);
  ensure(await watcher.getByRole("link", { name: "Join the waiting list" }).isVisible(), "there is no waiting list");
  ensure(!(await watcher.getByRole("link", { name: /^Buy for/ }).isVisible()), "it is still offered");
}

export async function a_countdown_opens_the_drop({ person }) {
  const page = await person();
  await signIn(page, "Ada buys", "/");
  const { opensAt, prepared } = await beforeAnOpening(async (id) => {
    await watch(page, id);
    return { offeredAt: await noteAppearance(page, "form.buy"), wasUpcoming: await page.locator(".state.upcoming").isVisible() };
  });
  ensure(prepared.wasUpcoming, "it is open already");
  const late = (await prepared.offeredAt()) - opensAt;
  console.log(`the button to buy came ${late} ms after the time`);
  ensure(late >= 0, `it can be bought ${-late} ms too early`);
  ensure(late < 3_000, `it came ${late} ms after the time`);
  await buy(page);
  await paid(page);
}

export async function a_countdown_opens_the_drop_though_the_page_could_not_connect({ person }) {
  const page = await person();
  await page.route(/\/live\?/, (route) => route.abort());
  await beforeAnOpening((id) => {
    const failed = page.waitForEvent("requestfailed", isStreamOf(id));
    return Promise.all([failed, page.goto(`/drops/${id}`)]);
  });
  await page.getByRole("link", { name: /^Buy for/ }).waitFor({ timeout: stretched(60_000) });
}

export async function a_failed_search_is_followed_by_a_good_one({ person }) {
  const page = await person();
  await page.goto("/search");
  await page.waitForFunction(() => window.htmx);
  // An error is a whole page.
  const body = await (await fetch(`${nodes[0]}/nothing`, { headers: { accept: "text/html" } })).text();
  await page.route(/\/search\?/, (route) => route.fulfill({ status: 503, contentType: "text/html", body }), { times: 1 });
  const failed = page.waitForResponse((response) => response.status() === 503);
  await page.locator("main [name=q]").fill("lamp");
  await failed;
  await page.locator("main [name=q]").fill("qwertzuiop");
  await page.locator("#found").getByText("qwertzuiop").waitFor();
  ensure((await page.locator("main").count()) === 1, "the page of the error stands in the other");
}

export async function the_buying_path_works_without_scripts({ person }) {
  const page = await person({ javaScriptEnabled: false });
  const { id } = await drop(2);
  await page.goto(`/drops/${id}`);
  await page.getByRole("link", { name: /^Buy for/ }).click();
  await page.getByRole("button", { name: "Ada buys" }).click();
  await page.waitForURL(`**/drops/${id}`);
  await buy(page);
  // The page asks again by itself until the order is settled.
  await paid(page);
}

export async function an_order_ends_right_though_the_leader_is_killed_during_checkout({ person }) {
  const { leader, kill, follower } = await (await import("./running.mjs")).cluster();
  const { id } = await drop(3);
  const page = await person({ baseURL: follower.http });
  await signIn(page, "Ada buys", "/");
  await page.goto(`/drops/${id}`);
  await page.locator("form.buy button").click();
  await page.waitForURL("**/orders/*");
  const order = page.url();
  kill(leader);
  await page.getByRole("button", { name: /^Pay / }).click();
  // While the shop is busy the buyer tries again, and is charged only once.
  await until("the order to be paid", async () => {
    if (await page.locator("#order.good").isVisible()) return true;
    if (await page.getByRole("heading", { name: /can't respond|can't show|We don't know whether/ }).isVisible()) await page.goto(order);
    const pay = page.getByRole("button", { name: /^Pay / });
    if (await pay.isVisible()) await pay.click({ timeout: 1_000 });
    return false;
  });
  const sold = await (await nora())("GET", `/v1/drops/${id}?consistency=linearizable`);
  const [{ available, held, sold: units }] = sold.items;
  ensure(available === 2 && held === 0 && units === 1, sold.items);
}
