// Prints how fast the pages of a demo are. It sets no limits, because machines differ.
import { createDrop, fromNow, placeOrder } from "../support/api.js";
import { test } from "../support/fixtures.js";
import { pagesByRole } from "../support/pages.js";
import { recordAppearance, signInAs, waitForHtmx, watchDrop } from "../support/steps.js";

/** Opens a page and returns the milliseconds from its request to its first paint. */
async function firstPaint(page, path) {
  await page.goto(path);
  const time = await page.waitForFunction(() => performance.getEntriesByType("paint")[0]?.startTime);
  return Math.round(await time.jsonValue());
}

test("first paint", async ({ newVisitor, nora, ada }) => {
  const times = { "in a new browser": [], "coming from another page": [], "of plain text, for comparison": [] };
  const [cold, warm, plain] = Object.values(times);
  for (const path of (await pagesByRole({ nora, ada })).guest) {
    const page = await newVisitor();
    cold.push(await firstPaint(page, path));
    await page.goto("/sign-up");
    await waitForHtmx(page);
    warm.push(await firstPaint(page, path));
    await page.context().close();
    const baseline = await newVisitor();
    plain.push(await firstPaint(baseline, "/robots.txt"));
    await baseline.context().close();
  }
  for (const [name, values] of Object.entries(times)) {
    values.sort((a, b) => a - b);
    console.log(`first paint ${name}: median ${values[values.length >> 1]} ms, maximum ${values.at(-1)} ms`);
  }
});

test("delay of a sell-out", async ({ page, nora, ben }) => {
  const drop = await createDrop(nora, { stock: 1 });
  await watchDrop(page, drop.id);
  const soldOutAt = await recordAppearance(page, ".state.sold-out .pill");
  const orderedAt = Date.now();
  await placeOrder(ben, drop.id);
  console.log(`another window showed the sell-out ${(await soldOutAt()) - orderedAt} ms after the order was sent`);
});

test("delay of an opening", async ({ page, nora }) => {
  await signInAs(page, "buyer");
  const drop = await createDrop(nora, { stock: 1, starts_at: fromNow(10_000) });
  await watchDrop(page, drop.id);
  const offeredAt = await recordAppearance(page, ".add");
  console.log(`the buy button appeared ${(await offeredAt()) - Date.parse(drop.starts_at)} ms after the opening`);
});
