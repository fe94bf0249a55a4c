// Links to the shop as chats show them. With SCREENSHOTS=DIR it leaves pictures of that, and of pages, to be looked at;
// with PHOTOS="FILE …" the products have these photos, otherwise drawings.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { ben, ensure, nodes, nora, signIn, until } from "./shop.mjs";

const { SCREENSHOTS, PHOTOS = "" } = process.env;
const DAY_MS = 86_400_000;
/// WhatsApp leaves out larger ones.
const IMAGE_BYTES_MAX = 300_000;

/// Links of all kinds, each with what its title and its description must say.
async function makeLinks() {
  const creator = await nora();
  const photos = [];
  for (const file of PHOTOS.split(" ").filter(Boolean)) photos.push((await creator("POST", "/v1/pictures", readFileSync(file))).id);
  const make = async (name, fields) => {
    const price = { amount: 4_900, currency: "EUR" };
    const description = "Thrown by hand, glazed twice, and no two are alike.";
    const product = await creator("POST", "/v1/products", { name, price, description, pictures: photos.slice(0, 8) });
    // The next one begins with another photo.
    photos.push(...photos.splice(0, 1));
    return creator("POST", "/v1/drops", { product_id: product.id, stock: 40, ...fields });
  };
  const upcoming = await make("Tide Clock", { starts_at: new Date(Date.now() + DAY_MS).toISOString() });
  const live = await make("Harbor Mug", {});
  const soldOut = await make("Night Bowl", { stock: 2 });
  await (await ben())("POST", "/v1/orders", { drop_id: soldOut.id, quantity: 2, payment_method: "pm_card_ok" });
  const cancelled = await make("Fog Bell", {});
  await creator("POST", `/v1/drops/${cancelled.id}/cancel`);
  const reaches = (drop, status) => until(`a drop to be ${status}`, async () => (await creator("GET", `/v1/drops/${drop.id}`)).status === status);
  await reaches(soldOut, "sold_out");
  await reaches(cancelled, "cancelled");
  const { display_name: name } = await creator("GET", `/v1/creators/${live.creator_id}`);
  return {
    upcoming: [`/drops/${upcoming.id}`, "Tide Clock · €49", "Opens "],
    live: [`/drops/${live.id}`, "Harbor Mug · €49", "On sale now"],
    "sold out": [`/drops/${soldOut.id}`, "Sold out: Night Bowl", "waiting list"],
    cancelled: [`/drops/${cancelled.id}`, "Cancelled: Fog Bell", "cancelled"],
    creator: [`/creators/${live.creator_id}`, name, ""],
    home: ["/", "", ""],
  };
}

/// The tags that a chat finds by one request, without cookies and scripts.
async function readTags(page, path) {
  const answer = await fetch(nodes[0] + path);
  ensure(answer.ok, `${path}: ${answer.status}`);
  return page.evaluate((html) => {
    const tags = new DOMParser().parseFromString(html, "text/html").head.querySelectorAll("meta[property^='og:']");
    return Object.fromEntries([...tags].map((tag) => [tag.getAttribute("property").slice(3), tag.content]));
  }, await answer.text());
}

/// Fails unless every chat shows the picture.
async function checkImage(page, what, address) {
  const answer = await fetch(address);
  const [type, bytes] = [answer.headers.get("content-type"), (await answer.arrayBuffer()).byteLength];
  ensure(answer.ok && ["image/jpeg", "image/png"].includes(type), `${what}: ${address} is ${answer.status} ${type}`);
  ensure(bytes <= IMAGE_BYTES_MAX, `${what}: the picture has ${bytes} bytes`);
  const size = await page.evaluate(async (src) => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    return `${image.naturalWidth} × ${image.naturalHeight}`;
  }, address);
  ensure(size === "1200 × 630", `${what}: the picture has ${size} pixels`);
}

const escape = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/// The boxes that three chats draw for the same tags.
const CHATS = {
  whatsapp: ({ title, description, url, image }) => `<article style="width:330px;background:#d9fdd3;border-radius:8px;padding:4px">
    <div style="background:#cdf1c8;border-radius:6px;overflow:hidden"><img src="${image}" style="width:100%;display:block">
    <div style="padding:8px 10px"><b class="lines">${title}</b><div class="lines grey">${description}</div><small class="grey">${new URL(url).host}</small></div></div>
    <a style="display:block;padding:6px 8px;color:#027eb5">${url}</a></article>`,
  slack: ({ site_name, title, description, image }) => `<article style="width:400px;border-left:4px solid #ddd;padding-left:12px">
    <b>${site_name}</b><div><a style="color:#1264a3;font-weight:700">${title}</a></div><div>${description}</div>
    <img src="${image}" style="width:360px;border-radius:8px;margin-top:8px"></article>`,
  discord: ({ site_name, title, description, image }) => `<article style="width:400px;background:#2b2d31;color:#dbdee1;border-left:4px solid #1e1f22;border-radius:4px;padding:12px 16px">
    <small>${site_name}</small><div><a style="color:#00a8fc;font-weight:600">${title}</a></div><div style="font-size:14px">${description}</div>
    <img src="${image}" style="width:100%;border-radius:4px;margin-top:12px"></article>`,
};

async function drawChats(page, previews) {
  await page.setViewportSize({ width: 1_320, height: 900 });
  for (const [chat, draw] of Object.entries(CHATS)) {
    const boxes = previews.map((tags) => draw(Object.fromEntries(Object.entries(tags).map(([name, text]) => [name, escape(text)]))));
    await page.setContent(`<style>body{font:15px/1.4 sans-serif;display:flex;flex-wrap:wrap;gap:24px;padding:16px;align-items:start}
      .lines{display:-webkit-box;-webkit-line-clamp:2;-webkit-box-orient:vertical;overflow:hidden}.grey{color:#667781;font-size:13px}
      a{overflow-wrap:anywhere}</style>${boxes.join("")}`, { waitUntil: "load" });
    await page.screenshot({ path: join(SCREENSHOTS, `${chat}.png`), fullPage: true });
  }
}

/// Pages in light and dark, on phones and desktops.
async function photographPages(person, drop, creator) {
  const [visitor, seller] = [await person(), await person()];
  await signIn(seller, "Nora sells", "/studio");
  const { product } = await (await nora())("GET", `/v1${drop}`);
  await visitor.goto("/");
  const legal = visitor.locator("footer a[href^='/pages/']").first();
  const pages = [["home", visitor, "/"], ["drop", visitor, drop], ["creator", visitor, creator], ["studio", seller, `/studio/products/${product.id}`]];
  if (await legal.count()) pages.push(["legal", visitor, await legal.getAttribute("href")]);
  for (const [name, page, address] of pages) {
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      for (const width of [390, 1_280]) {
        await page.setViewportSize({ width, height: 844 });
        await page.goto(address, { waitUntil: "load" });
        await page.screenshot({ path: join(SCREENSHOTS, `${name}-${colorScheme}-${width}.png`), fullPage: true });
      }
    }
  }
}

export async function every_chat_shows_the_shop({ person }) {
  const [links, page, previews] = [await makeLinks(), await person(), []];
  for (const [what, [path, title, description]] of Object.entries(links)) {
    const tags = await readTags(page, path);
    const says = tags.title?.startsWith(title) && tags.description?.includes(description) && tags.site_name;
    ensure(says && new URL(tags.url).pathname === path, `${what}: ${JSON.stringify(tags)}`);
    await checkImage(page, what, tags.image);
    previews.push(tags);
  }
  if (!SCREENSHOTS) return;
  await drawChats(page, previews);
  await photographPages(person, links.live[0], links.creator[0]);
}
