// Records the page Now during a rush, and saves it in SCREENSHOTS as an animation. `scripts/screenshots` runs this.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";

import { expect, test } from "../support/fixtures.js";
import { signInAs } from "../support/steps.js";

const { LIVEDROPD, DEMO_DIR, SCREENSHOTS } = process.env;
/** A frame is a second, so the recording is four times as fast as the rush. */
const FRAME_MS = 250;
const LAST_FRAME_MS = 4_000;

test.use({ viewport: { width: 1280, height: 1080 }, locale: "en-GB", timezoneId: "UTC", colorScheme: "light" });

test("the rush", async ({ page }, testInfo) => {
  test.setTimeout(240_000);
  await signInAs(page, "operator");
  const rush = spawn(LIVEDROPD, ["demo", "rush", "--dir", DEMO_DIR], { stdio: ["ignore", "pipe", "inherit"] });
  let printed = "";
  rush.stdout.on("data", (text) => {
    printed += text;
  });
  const ended = once(rush, "exit");
  await expect.poll(() => printed, { timeout: 120_000 }).toContain("countdown:");

  const frames = [];
  const time = page.locator(".health small");
  const clip = await page.locator(".now").boundingBox();
  while (rush.exitCode === null) {
    await expect(time).not.toHaveText(await time.textContent());
    const path = testInfo.outputPath(`${frames.length}.png`);
    await page.screenshot({ path, clip: { x: clip.x - 16, y: clip.y - 16, width: clip.width + 32, height: 1_000 } });
    frames.push(path);
  }
  expect(await ended, printed).toEqual([0, null]);

  const last = frames.pop();
  const options = ["-min_size", "-lossy", "-q", "60", "-d", `${FRAME_MS}`];
  const recording = join(SCREENSHOTS, "rush.webp");
  execFileSync("img2webp", [...options, ...frames, "-d", `${LAST_FRAME_MS}`, last, "-o", recording]);
});
