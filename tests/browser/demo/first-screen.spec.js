// What a stranger sees first when a creator posts the link of a drop with many items.
import { expectDropStatus, fromNow, SHIPS_TO } from "../support/api.js";
import { expectFirstScreen, expectInView } from "../support/first-screen.js";
import { expect, test } from "../support/fixtures.js";
import { photograph } from "../support/photos.js";
import { PHONE } from "../support/selling.js";

const PORTRAIT = { width: 600, height: 800 };
const LANGUAGES = ["en", "de", "fr", "es"];
const PIECES = ["Ash mug", "Wheel-thrown serving bowl with wood ash glaze", "Tall vase", "Milk jug", "Cup", "Teapot"];
const TITLE = "The winter firing: thirty wood-fired pieces from the new kiln by the harbour";
const LAST_WORDS = "Everything is safe in the dishwasher.";
const DESCRIPTION = `Three days of stoking, a week of cooling, and the best ash glaze that I have had in years.
Each piece is one of a kind.\n\n${"The clay comes from the cliff behind the workshop. ".repeat(3)}\n\n${LAST_WORDS}`;

async function createKiln(newVisitor, seller) {
  const items = [];
  for (const [index, name] of PIECES.entries()) {
    const motif = `${["cup", "vessel", "pot"][index % 3]}/${index}`;
    const pictures = [await photograph(newVisitor, seller, PORTRAIT, motif)];
    const price = { amount: 4_200 + 600 * index, currency: "EUR" };
    const product = await seller("POST", "/v1/products", { name, price, pictures });
    items.push({ sku: `piece-${index}`, stock: 1, product_id: product.id });
  }
  return seller("POST", "/v1/drops", {
    product_id: items[0].product_id,
    title: TITLE,
    description: DESCRIPTION,
    cover_sku: "piece-4",
    cart: true,
    items,
    ships_to: SHIPS_TO,
    tax_percent: "19",
    waiting_room: true,
    starts_at: fromNow(20 * 60_000),
  });
}

test("the first screen of a grid has a whole photo with its price in every language", async ({ newVisitor, nora }) => {
  const drop = await createKiln(newVisitor, nora);
  for (const locale of LANGUAGES) {
    const page = await newVisitor({ ...PHONE, locale });
    await page.goto(`/drops/${drop.id}`);
    await expect(page.locator("html")).toHaveAttribute("lang", locale);
    const tile = page.locator(".tile").first();
    const photo = tile.locator("img");
    const heading = page.locator("#statement").getByText(TITLE);
    await expect.poll(() => photo.evaluate((image) => image.naturalWidth)).toBeGreaterThan(0);
    await expectFirstScreen(page, `first-screen-${locale}`, page.locator(".maker"), heading, tile.getByText("42"));

    const bar = await page.locator(".dock").boundingBox();
    const frame = await photo.boundingBox();
    expect(bar.height, "the bar takes at most a fifth").toBeLessThanOrEqual(Math.ceil(PHONE.viewport.height / 5));
    expect(frame.y + frame.height, "the photo ends above the bar").toBeLessThanOrEqual(bar.y);
    expect(frame.width / frame.height, "the photo is not cut").toBeCloseTo(PORTRAIT.width / PORTRAIT.height, 1);
    await expect(page.getByRole("timer").filter({ visible: true })).toHaveCount(1);
    const mainButtons = page.locator(".dock :is(button, .button):not(.secondary, .plain)");
    await expect(mainButtons.filter({ visible: true })).toHaveCount(1);
  }

  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(1_500) });
  await expectDropStatus(nora, drop.id, "live");
  const page = await newVisitor({ ...PHONE, javaScriptEnabled: false });
  await expect(async () => {
    await page.goto(`/drops/${drop.id}`);
    expect(await page.getByText("Open now").isVisible()).toBe(true);
  }).toPass();
  await expectInView(page.getByRole("heading", { level: 1 }), "the title");
  await expectInView(page.locator(".tile img").first(), "the first photo");
  await expect(page.locator(".preface").getByText("includes 19% tax")).toBeInViewport();
  await expect(page.getByText(LAST_WORDS)).not.toBeInViewport();
  await page.getByText("About this drop").tap();
  await expectInView(page.getByText(LAST_WORDS), "the end of the description");
  await page.getByText("Show less").tap();
  await page.getByText("Shipping and terms").tap();
  await expectInView(page.locator("#about").getByText("includes 19% tax"), "shipping and tax");
});

test("a stranger can put off the email question, and sees the terms at the opening", async ({ newVisitor, nora }) => {
  const drop = await createKiln(newVisitor, nora);
  const page = await newVisitor(PHONE);
  await page.goto(`/drops/${drop.id}`);
  const heart = page.locator(".pick > button").filter({ visible: true }).first();
  const question = page.getByText("Where can we reach you?");

  for (const dismiss of [() => page.getByRole("link", { name: "Close" }).tap(), () => page.keyboard.press("Escape")]) {
    await heart.tap();
    await expectInView(question, "the question");
    await expectInView(page.locator(".dock").getByRole("timer"), "the countdown");
    await dismiss();
    await expect(question).toBeHidden();
    await expect(heart).toBeFocused();
  }

  await nora("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(1_500) });
  await expect(page.locator("#statement").getByText("includes 19% tax")).toBeVisible();
});
