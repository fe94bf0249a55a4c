// Screenshots for the documentation.
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/** Runs in the page. */
function isScreenComplete() {
  const isOnScreen = (image) => image.checkVisibility() && image.getBoundingClientRect().top < innerHeight;
  return document.fonts.status === "loaded" && [...document.images].filter(isOnScreen).every((image) => image.complete);
}

/** Waits for the fonts, and for the photos down to the end of the screen. */
export const waitForScreen = (page) => page.waitForFunction(isScreenComplete, undefined, { polling: 250 });

/** Runs in the page, since Playwright cannot write WebP. Both files are in Base64. */
async function pngToWebp({ png, quality }) {
  const image = new Image();
  image.src = `data:image/png;base64,${png}`;
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width: image.width, height: image.height });
  canvas.getContext("2d").drawImage(image, 0, 0);
  return canvas.toDataURL("image/webp", quality).split(",")[1];
}

/** Saves a WebP file with a quality from 0 to 1. */
export async function saveScreen(page, path, quality) {
  await waitForScreen(page);
  const png = await page.screenshot({ animations: "disabled" });
  const webp = await page.evaluate(pngToWebp, { png: png.toString("base64"), quality });
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, webp, "base64");
}
