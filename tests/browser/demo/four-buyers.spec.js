// Strangers on phones buy from the demo's three creators while the leader is killed. At each step the screen must say
// where they stand and what to do next, without scrolling. SCREENSHOTS=DIR saves each step.
import { copyDrop, demoDrop, fromNow } from "../support/api.js";
import { healthyCluster, killNode } from "../support/cluster.js";
import { scaled } from "../support/environment.js";
import { isInView } from "../support/first-screen.js";
import { expect, test } from "../support/fixtures.js";
import { addButton, capture, expectInCart, fillAddress, goToCheckout, PHONE, payTotal } from "../support/selling.js";
import { checkoutEmail, mailedCode, sizeButton } from "../support/steps.js";

const MINUTE = 60_000;

/** Somebody without an account, on a node that is not the leader. */
class Stranger {
  email = `${crypto.randomUUID()}@example.com`;
  steps = 0;

  constructor(name, page, { baseURL, javaScriptEnabled }) {
    this.name = javaScriptEnabled ? name : `plain-${name}`;
    this.page = page;
    this.node = baseURL;
    this.hasJavaScript = javaScriptEnabled;
  }

  button = (name) => this.page.getByRole("button", { name, exact: true });
  link = (name) => this.page.getByRole("link", { name, exact: true });
  heading = (name) => this.page.getByRole("heading", { name });
  field = (name) => this.page.getByRole("textbox", { name });
  text = (text) => this.page.locator("main").getByText(text).filter({ visible: true }).first();

  /** Checks that these texts and locators are on the screen. */
  async sees(step, ...expected) {
    const why = `${this.name}, ${step}`;
    for (const one of expected) {
      const isText = typeof one === "string" || one instanceof RegExp;
      const locator = isText ? this.text(one) : one;
      await expect(locator, why).toBeVisible();

      // Without JavaScript, a page can reload itself during the check, which is then repeated.
      const check = async () => expect(await isInView(locator), `${why}: ${locator} is in view`).toBe(true);
      await expect.soft(check).toPass({ timeout: scaled(10_000) });
    }

    this.steps += 1;
    await capture(this.page, `${this.name}-${String(this.steps).padStart(2, "0")}-${step}`);
  }

  /** Answers the question that follows a first pick. */
  async giveEmail() {
    await this.sees("email", "Where can we reach you?", this.field("Email"), this.button("Continue"));
    await this.field("Email").fill(this.email);
    await this.button("Continue").click();
  }

  async enterCode() {
    await this.sees("code", "Check your email", this.field("Code"), this.button("Continue"));
    await this.field("Code").fill(await mailedCode(this.node, this.email));
    await this.button("Continue").click();
  }

  /** With JavaScript the result comes by itself. Without it, she loads the drop again. */
  async waitForResult(drop) {
    const result = this.heading(/^(It's yours|Not this time)/);
    await expect(async () => {
      if (!this.hasJavaScript) await this.page.goto(`/drops/${drop.id}`);
      expect(await result.isVisible(), `the result of ${this.name}`).toBe(true);
    }).toPass();
  }

  /** Waits for an email whose plain text has all of these parts. */
  async receives(...parts) {
    await expect(async () => {
      const { items } = await (await fetch(`${this.node}/v1/outbox`)).json();
      const texts = items.filter(({ to }) => to === this.email).map(({ text }) => text.replace(/\s+/g, " "));
      const hasAllParts = (text) => parts.every((part) => text.includes(part));
      expect(texts.some(hasAllParts), `${parts.join(" + ")} in one of:\n${texts.join("\n")}`).toBe(true);
    }).toPass();
  }
}

/** Returns functions that open a drop for a new stranger, and that kill the leader. */
async function prepare(newVisitor, javaScriptEnabled) {
  const { leaderId, follower } = await healthyCluster();
  const options = { ...PHONE, javaScriptEnabled, baseURL: follower.http };
  const arrive = async (name, drop) => {
    const page = await newVisitor(options);
    await page.goto(`/drops/${drop.id}`);
    return new Stranger(name, page, options);
  };
  return { arrive, killLeader: () => killNode(leaderId) };
}

async function follow(buyer) {
  const reminder = buyer.page.locator(".reminder summary");
  await buyer.sees("announced", buyer.heading("River Firing"), reminder);
  await reminder.click();
  await buyer.sees("remind", buyer.field("Your email address"), buyer.button("Remind me"));
  await buyer.field("Your email address").fill(buyer.email);
  await buyer.button("Remind me").click();
  await buyer.sees("following", buyer.heading("You're following"), buyer.link("Continue"));
}

/** A follower has given her address already. */
async function join(buyer, [first, ...others], { isFollower = false } = {}) {
  await buyer.sees("not-in", buyer.heading("You're not in yet."), "Tap the heart");
  await buyer.button(`Choose: ${first}`).click();
  if (!isFollower) await buyer.giveEmail();
  await buyer.enterCode();

  const entered = buyer.page.locator(".dock").getByText("You're in the waiting room.");
  await buyer.sees("in", entered);
  for (const name of others) {
    await buyer.button(`Choose: ${name}`).click();
    await expect(buyer.page.locator("#cart-picks")).toContainText(name);
    await buyer.sees("picked", entered);
  }

  // Further picks are backups until she says that she wants them too.
  for (let wanted = 2; wanted <= 1 + others.length; wanted += 1) {
    await buyer.page.locator(".wanted .raise").click();
    await expect(buyer.page.locator(".wanted b")).toHaveText(String(wanted));
  }
}

async function takeLeftoverAndPay(buyer) {
  const missed = "Cobalt vase and Moon jar went to others.";
  await buyer.sees("won", buyer.heading("It's yours."), "Celadon jug", missed, buyer.link("Checkout"));
  await expect(buyer.text("What's left is yours to choose")).toBeVisible();

  await addButton(buyer.page, "Rust mug").click();
  await expectInCart(buyer.page, 2);
  await buyer.sees("leftover", buyer.link("Checkout"));
  await buyer.receives("Celadon jug", missed);

  await goToCheckout(buyer.page);
  await buyer.sees("checkout", buyer.heading("It's yours."), missed);
  await fillAddress(buyer.page);
  // 96 + 44, and shipping of 4.90.
  await payTotal(buyer.page, "€144.90");
  await buyer.sees("paid", buyer.heading("Order confirmed"));
  await buyer.receives("Thank you", "Celadon jug", "Rust mug", "€144.90");
}

/** First picks are served before second ones. So in any order Mara gets only the jug, and one rival gets nothing. */
async function openKiln({ arrive, killLeader }, { nora, ben }) {
  const terms = { waiting_room: true, starts_at: fromNow(24 * 60 * MINUTE) };
  const drop = await copyDrop(nora, await demoDrop(nora, "River Firing"), terms);
  const mara = await arrive("winner", drop);
  await follow(mara);

  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(20 * MINUTE) });
  await mara.link("Continue").click();
  await join(mara, ["Celadon jug", "Cobalt vase", "Moon jar"], { isFollower: true });
  const rivals = [await arrive("rival-1", drop), await arrive("rival-2", drop)];
  for (const rival of rivals) await join(rival, ["Cobalt vase"]);
  await ben("PUT", `/v1/drops/${drop.id}/entry`, { picks: [{ sku: "piece-3" }] });

  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(2_000) });
  killLeader();
  for (const buyer of [mara, ...rivals]) await buyer.waitForResult(drop);

  const loser = (await rivals[0].heading("It's yours.").isVisible()) ? rivals[1] : rivals[0];
  await loser.sees(
    "lost",
    loser.heading("Not this time."),
    "You're next for Cobalt vase.",
    loser.link("See what's left"),
  );
  for (const rival of rivals) await rival.page.close();
  await takeLeftoverAndPay(mara);

  const { items } = await nora("GET", `/v1/drops/${drop.id}?consistency=linearizable`);
  expect(items.map((item) => item.sold)).toEqual([1, 0, 0, 1, 0, 0, 0, 0]);
}

async function orderBread({ arrive, killLeader }, bakery) {
  const buyer = await arrive("bread", await demoDrop(bakery, "Porch Bake"));
  const { page } = buyer;
  await buyer.sees("menu", buyer.heading("Porch Bake"), "Open now", addButton(page, "Country loaf"));
  await addButton(page, "Country loaf").click();
  await expectInCart(page, 1);

  killLeader();
  await addButton(page, "Cinnamon bun").click();

  // A press that reaches the dying leader has an unknown outcome. The buyer then does what the page says.
  const advice = page.getByText("Check this page and try again.");
  const both = page.locator("#cart summary").getByText("2 items");
  // Without JavaScript, the advice is a page of its own.
  const retry = page.getByRole("button", { name: "Try again" });
  await expect(advice.or(both).or(retry).first()).toBeVisible();
  if (await retry.isVisible()) await retry.click();
  await expect(page.locator("#cart")).not.toHaveAttribute("aria-busy");
  if (!(await both.isVisible())) await addButton(page, "Cinnamon bun").click();
  await expectInCart(page, 2);
  await buyer.sees("cart", buyer.link("Checkout"));

  await goToCheckout(page);
  await buyer.sees("checkout", buyer.heading("When will you pick it up?"), "Maple Street");
  await checkoutEmail(page).fill(buyer.email);
  await page.getByLabel("Name for pickup").fill("Mara Lind");
  await page.getByLabel("Pickup time").selectOption({ index: 1 });
  await payTotal(page, "€12");
  await buyer.sees("paid", "Maple Street", /9:00/);
  await buyer.receives("Country loaf", "Cinnamon bun", "Maple Street");
}

async function enterDraw({ arrive, killLeader }, label) {
  const drop = await demoDrop(label, "No Service");
  const buyer = await arrive("draw", drop);
  const heart = sizeButton(buyer.page, "Choose", "M");
  await buyer.sees("open", buyer.heading("No Service"), "You're not in the draw yet.", heart);
  await heart.click();
  await buyer.giveEmail();
  await mailedCode(buyer.node, buyer.email);

  killLeader();
  await buyer.enterCode();
  await buyer.sees("in", buyer.heading("You're in."), "If you win", buyer.page.locator("#cart-picks bdi"));

  const { draw } = await label("GET", `/v1/drops/${drop.id}?consistency=linearizable`);
  expect(draw.entrants).toBe(drop.draw.entrants + 1);
}

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? "with JavaScript" : "without JavaScript", () => {
    test("one stranger wins a piece and adds a leftover, and another loses", async ({ newVisitor, nora, ben }) =>
      openKiln(await prepare(newVisitor, javaScriptEnabled), { nora, ben }));

    test("a stranger orders bread for pickup", async ({ newVisitor, bakery }) =>
      orderBread(await prepare(newVisitor, javaScriptEnabled), bakery));

    test("a stranger enters a draw for a size", async ({ newVisitor, label }) =>
      enterDraw(await prepare(newVisitor, javaScriptEnabled), label));
  });
}
