// A page that a cache has kept.
import { createDrop } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";

test("the countdown of an old page shows the time that is left now", async ({ page, nora }) => {
  const drop = await createDrop(nora, { stock: 5, starts_at: new Date(Date.now() + 600_000).toISOString() });
  const url = `${nodes[0]}/drops/${drop.id}`;
  await expect.poll(async () => (await page.request.get(url)).status()).toBe(200);
  await page.route(url, async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(/data-now="(\d+)"/, (_, now) => `data-now="${now - 300_000}"`);
    await route.fulfill({ response, body });
  });
  const corrected = page.waitForResponse("**/livez");
  await page.goto(url);
  expect((await corrected).headers()["cache-control"]).toContain("no-store");
  await expect(page.locator("time[data-until]").first()).toHaveText(/^0?9:/);
});
