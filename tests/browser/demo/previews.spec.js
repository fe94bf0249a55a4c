// Link previews in chat apps. With SCREENSHOTS=DIR it saves mock-ups of them and screenshots of the pages. With
// PHOTOS="FILE …" the products have these photos.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { expectDropStatus, fromNow, placeOrder } from "../support/api.js";
import { saveChatMockups } from "../support/chats.js";
import { expect, test } from "../support/fixtures.js";
import { photograph } from "../support/photos.js";
import { signInAs } from "../support/steps.js";

const { SCREENSHOTS, PHOTOS = "" } = process.env;
const DAY_MS = 86_400_000;
/** WhatsApp omits larger images. */
const MAX_IMAGE_BYTES = 300_000;

/** Links of all kinds, each with the start of its title and a part of its description. */
async function createLinks(seller, buyer, newVisitor) {
  const photos = [];
  for (const file of PHOTOS.split(" ").filter(Boolean)) {
    photos.push((await seller("POST", "/v1/pictures", readFileSync(file))).id);
  }
  if (!photos.length) photos.push(await photograph(newVisitor, seller, { width: 800, height: 600 }, "cup/0"));
  const create = async (name, fields) => {
    const price = { amount: 4_900, currency: "EUR" };
    const description = "Thrown by hand, glazed twice, and no two are alike.";
    const product = await seller("POST", "/v1/products", { name, price, description, pictures: photos.slice(0, 8) });
    // The next product starts with another photo.
    photos.push(...photos.splice(0, 1));
    return seller("POST", "/v1/drops", { product_id: product.id, stock: 40, ...fields });
  };
  const upcoming = await create("Tide Clock", { starts_at: fromNow(DAY_MS) });
  const live = await create("Harbor Mug");
  const soldOut = await create("Night Bowl", { stock: 2 });
  await placeOrder(buyer, soldOut.id, { quantity: 2 });
  const cancelled = await create("Fog Bell");
  await seller("POST", `/v1/drops/${cancelled.id}/cancel`);
  await expect.poll(async () => (await seller("GET", `/v1/drops/${soldOut.id}`)).items[0].sold).toBe(2);
  await expectDropStatus(seller, cancelled.id, "cancelled");
  const creator = await seller("GET", `/v1/creators/${live.creator_id}`);
  return {
    upcoming: { path: `/drops/${upcoming.id}`, title: "Tide Clock · €49", description: "Opens " },
    live: { path: `/drops/${live.id}`, title: "Harbor Mug · €49", description: "On sale now" },
    soldOut: { path: `/drops/${soldOut.id}`, title: "Sold out: Night Bowl", description: "waiting list" },
    cancelled: { path: `/drops/${cancelled.id}`, title: "Cancelled: Fog Bell", description: "cancelled" },
    creator: { path: `/creators/${live.creator_id}`, title: creator.display_name, description: "" },
    home: { path: "/", title: "", description: "" },
  };
}

/** The Open Graph tags that a chat app finds with one request, without cookies and scripts. */
async function readTags(page, request, path) {
  const response = await request.get(path);
  await expect(response).toBeOK();
  return page.evaluate(
    (html) => {
      const tags = new DOMParser().parseFromString(html, "text/html").head.querySelectorAll("meta[property^='og:']");
      return Object.fromEntries([...tags].map((tag) => [tag.getAttribute("property").slice(3), tag.content]));
    },
    await response.text(),
  );
}

async function expectPreviewImage(page, request, url) {
  const response = await request.get(url);
  await expect(response).toBeOK();
  expect(response.headers()["content-type"]).toMatch(/^image\/(jpeg|png)$/);
  expect((await response.body()).length).toBeLessThanOrEqual(MAX_IMAGE_BYTES);
  const size = await page.evaluate(async (src) => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    return [image.naturalWidth, image.naturalHeight];
  }, url);
  expect(size).toEqual([1200, 630]);
}

/** Saves the pages in light and dark, on phones and desktops. */
async function saveScreenshots(newVisitor, links, productId) {
  const guest = await newVisitor();
  const seller = await newVisitor();
  await signInAs(seller, "seller");
  await guest.goto("/");
  const pages = [
    ["home", guest, "/"],
    ["drop", guest, links.live.path],
    ["creator", guest, links.creator.path],
    ["studio", seller, `/studio/products/${productId}`],
  ];
  const legal = guest.locator("footer a[href^='/pages/']").first();
  if (await legal.count()) pages.push(["legal", guest, await legal.getAttribute("href")]);
  for (const [name, page, path] of pages) {
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      for (const width of [390, 1_280]) {
        await page.setViewportSize({ width, height: 844 });
        await page.goto(path);
        await page.screenshot({ path: join(SCREENSHOTS, `${name}-${colorScheme}-${width}.png`), fullPage: true });
      }
    }
  }
}

test("links have previews in chat apps", async ({ page, request, newVisitor, nora, ben }) => {
  const links = await createLinks(nora, ben, newVisitor);
  const previews = [];
  for (const [kind, { path, title, description }] of Object.entries(links)) {
    await test.step(kind, async () => {
      const tags = await readTags(page, request, path);
      expect(tags.title.slice(0, title.length)).toBe(title);
      expect(tags.description).toContain(description);
      expect(tags.site_name).toBeTruthy();
      // The canonical link shows the same page.
      expect(await readTags(page, request, tags.url)).toMatchObject({ url: tags.url, title: tags.title });
      await expectPreviewImage(page, request, tags.image);
      previews.push(tags);
    });
  }
  if (!SCREENSHOTS) return;
  await saveChatMockups(page, previews, SCREENSHOTS);
  const { product } = await nora("GET", `/v1${links.live.path}`);
  await saveScreenshots(newVisitor, links, product.id);
});
