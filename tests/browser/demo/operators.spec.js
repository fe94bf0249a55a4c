// What operators do.
import { clusterStatus, healthyCluster } from "../support/cluster.js";
import { nodes } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import { signInAs } from "../support/steps.js";

test("the Find button stays on one line", async ({ page }) => {
  await signInAs(page, "operator");
  await page.goto("/ops/errors");
  await page.setViewportSize({ width: 320, height: 700 });
  const lines = await page.getByRole("button", { name: "Find" }).evaluate((button) => {
    const text = document.createRange();
    text.selectNodeContents(button);
    return text.getClientRects().length;
  });
  expect(lines).toBe(1);
});

test("an operator transfers leadership", async ({ page }) => {
  await signInAs(page, "operator");
  await page.goto("/ops/cluster");
  await expect(page.getByText("3 of 3 voters healthy; survives 1 failure")).toBeVisible();
  const { follower } = await healthyCluster();
  const card = page.locator(`#node-${follower.id}`);
  await card.getByRole("button", { name: "Make leader" }).click();
  await expect(card.getByText("Leader", { exact: true })).toBeVisible();
  await expect(page.getByText(`Node ${follower.id} leads`).first()).toBeVisible();
  await expect.poll(() => clusterStatus(nodes[1])).toMatchObject({ leader: follower.id });
});
