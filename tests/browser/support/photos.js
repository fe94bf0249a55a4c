// Uploading photos, and waiting for a node to convert them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@playwright/test";

import { TIMEOUT_MS } from "./environment.js";

/** Nodes convert photos at a low priority, which takes long on a busy machine. */
export const CONVERSION = { timeout: 5 * TIMEOUT_MS };

/** Waits until a submitted product form has led to the planner. Fails as soon as it shows an error or another page. */
export async function expectPlannerAfterUpload(page) {
  const error = page.locator("main .error:visible");
  const nextPage = page.locator("body:has(footer.end):not(:has(#pictures))");
  await error.or(nextPage).first().waitFor(CONVERSION);
  expect(await error.allTextContents(), "errors of the product form").toEqual([]);
  expect(page.url(), `the page "${await page.title()}"`).toContain("/studio/drops/new?product=");
  await page.waitForLoadState("load", CONVERSION);
}

/** Does not wait for a photo that the loaded page lacks: a form that is submitted after a failed upload has none. */
export async function expectPhoto(page) {
  const photos = page.locator("main img[src*='/pictures/']");
  expect(await photos.count(), "photos on the page").toBeGreaterThan(0);
  await expect(photos.first()).toBeVisible();
}

/** The file of one of the demo's pictures, such as "jug". */
export const sampleFile = (name) => readFileSync(join(__dirname, `../../../node/demo/pictures/${name}.jpg`));

/** Uploads one of the demo's pictures, which a demo stores without converting it. Returns its id. */
export const uploadSample = async (seller, name) => (await seller("POST", "/v1/pictures", sampleFile(name))).id;

/** The demo's pictures, by what they show. */
const SUBJECTS = {
  cup: ["mug-oat", "mug-blue", "cup", "mug-red", "cup-white"],
  vessel: ["vase-blue", "vase-red", "bottle", "jar", "bottle-dark"],
  pot: ["jug", "bowl-dark", "jug-white", "bowl-green", "jar-green"],
  bread: ["loaf", "bun", "focaccia", "rye", "baguette", "cookie"],
  wear: ["tee-1", "tee-2", "tee-3", "tee-4", "tee-5", "tee-6"],
};

/** A new JPEG in the size of the page's viewport, which a node has to convert. A motif is like "cup/2". */
export async function takePhoto(page, motif) {
  const [subject, number] = motif.split("/");
  const names = SUBJECTS[subject];
  const source = `data:image/jpeg;base64,${sampleFile(names[number % names.length]).toString("base64")}`;
  await page.setContent(
    `<body style="margin: 0"><img src="${source}" style="display: block; width: 100vw; height: 100vh; object-fit: cover">`,
  );
  return page.screenshot({ type: "jpeg" });
}

/** Uploads a photo in the size of `viewport`, and returns its id. */
export async function photograph(newVisitor, seller, viewport, motif) {
  const page = await newVisitor({ viewport });
  const { id } = await seller("POST", "/v1/pictures", await takePhoto(page, motif));
  await page.context().close();
  return id;
}
