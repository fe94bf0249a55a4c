// Takes the README's screenshots of a new demo and saves them in SCREENSHOTS. `scripts/screenshots` runs this.
import { join } from "node:path";

import { harborLantern } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { signInAs } from "../support/steps.js";

test.use({ viewport: { width: 1120, height: 630 }, locale: "en-GB", timezoneId: "UTC", colorScheme: "light" });

async function capture(page, path, file) {
  await page.goto(path);
  await expect(page.getByRole("heading", { name: "Harbor Lantern" }).first()).toBeVisible();
  await page.screenshot({ path: join(process.env.SCREENSHOTS, file) });
}

test("drop.png", async ({ page, nora }) => {
  await signInAs(page, "buyer");
  await capture(page, `/drops/${(await harborLantern(nora)).id}`, "drop.png");
});

test("studio.png", async ({ page, nora }) => {
  await signInAs(page, "seller");
  await capture(page, `/studio/drops/${(await harborLantern(nora)).id}`, "studio.png");
});
