// node screenshots.mjs FOLDER   takes the README's screenshots of a new demo. `scripts/screenshots` starts one for it.
import { join } from "node:path";

import { nora, open, signIn } from "./shop.mjs";

const folder = process.argv[2];
const WINDOW = { viewport: { width: 1120, height: 630 }, locale: "en-GB", timezoneId: "UTC", colorScheme: "light" };

async function capture(page, path, file) {
  await page.goto(path);
  await page.getByRole("heading", { name: "Harbor Lantern" }).first().waitFor();
  await page.screenshot({ path: join(folder, file) });
  console.log(join(folder, file));
}

const creator = await nora();
const drops = await creator("GET", "/v1/drops?status=live&consistency=linearizable");
const drop = drops.items.find((item) => item.product.name === "Harbor Lantern");
if (!drop) throw new Error("the demo has no live drop of the Harbor Lantern");

const browser = await open();
try {
  const buyer = await browser.person(WINDOW);
  await signIn(buyer, "Ada buys", "/");
  await capture(buyer, `/drops/${drop.id}`, "drop.png");

  const seller = await browser.person(WINDOW);
  await signIn(seller, "Nora sells", "/studio");
  await capture(seller, `/studio/drops/${drop.id}`, "studio.png");
} finally {
  await browser.close();
}
