// Run by tests/external/cut_off.rs. `SHOP` leads to all three nodes, and a POST to `CUT`/ID cuts one off from the others.
import { apiClient, createDrop, fromNow } from "../support/api.js";
import { nodes, scaled } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import { PHONE } from "../support/selling.js";
import { giveEmail, isLiveStreamOf, mailedCode, pay } from "../support/steps.js";

const { SHOP, CUT, PASSWORD } = process.env;

test("an entrant whose node is cut off sees her win, and pays", async ({ newVisitor }) => {
  const potter = await apiClient("potter@example.com", PASSWORD);
  const drop = await createDrop(potter, { stock: 1, waiting_room: true, starts_at: fromNow(900_000) });
  const page = await newVisitor({ ...PHONE, baseURL: SHOP, ignoreHTTPSErrors: true });

  await page.goto(`/drops/${drop.id}`);
  await page.getByRole("button", { name: "Join the waiting room" }).click();
  await giveEmail(page, "kim@example.com");
  await page.getByLabel("Code").fill(await mailedCode(nodes[0], "kim@example.com"));
  await page.getByRole("button", { name: "Continue" }).click();
  await expect(page.locator("#room .entered")).toBeAttached();

  await page.goto("about:blank");
  const [stream] = await Promise.all([page.waitForResponse(isLiveStreamOf(drop.id)), page.goto(`/drops/${drop.id}`)]);
  const herNode = stream.headers()["livedrop-node"];
  expect((await fetch(`${CUT}/${herNode}`, { method: "POST" })).ok).toBe(true);
  const cutAt = Date.now();
  const [herUrl] = nodes.splice(Number(herNode) - 1, 1);
  // The time must still be ahead when the others have elected a leader.
  await expect(() => potter("PATCH", `/v1/drops/${drop.id}`, { starts_at: fromNow(2_000) })).toPass();

  await expect(page.getByRole("heading", { name: /^It's yours/ })).toBeInViewport({ timeout: scaled(20_000) });
  console.log(`she saw her win ${Date.now() - cutAt} ms after node ${herNode} was cut off`);
  await page.getByRole("link", { name: /checkout/i }).click();
  await pay(page);

  expect((await fetch(`${herUrl}/livez`)).status).toBe(200);
  expect((await fetch(`${herUrl}/readyz`)).status).toBe(503);
});
