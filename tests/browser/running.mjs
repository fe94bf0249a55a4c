// What those do who sell and those who run the nodes.
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { ben, ensure, nodes, signIn, until } from "./shop.mjs";

/// Who leads, with the way to kill a node as a power cut would.
export async function cluster() {
  const seen = await until("a leader", async () => {
    const answer = await (await fetch(`${nodes[0]}/v1/cluster`)).json();
    return answer.leader && answer.nodes.every((node) => node.reachable) && answer;
  });
  const kill = (id) => process.kill(Number(readFileSync(join(process.env.DEMO, `node-${id}.pid`), "utf8")), "SIGKILL");
  return { leader: seen.leader, follower: seen.nodes.find((node) => node.id !== seen.leader), kill };
}

export async function a_creator_makes_a_drop_and_watches_it_sell({ person }) {
  const page = await person();
  await signIn(page, "Nora sells", "/studio");
  await page.getByRole("link", { name: "New product" }).click();
  await page.getByLabel("Name").fill("Bottle Lamp");
  await page.getByLabel("Price").fill("24.50");
  await page.getByRole("button", { name: "Save and schedule a drop" }).click();
  await page.getByLabel("How many are there?").fill("20");
  await page.getByLabel("Limit per person").fill("20");
  await page.getByRole("button", { name: "Next" }).click();
  await page.getByRole("button", { name: "Start the drop" }).click();
  await page.waitForURL(/studio\/drops\/drp_/);
  const sold = page.locator("#numbers p").filter({ hasText: "Sold" }).locator("b");
  ensure((await sold.textContent()) === "0", "something is sold already");
  const buyer = await ben();
  const buy = () => buyer("POST", "/v1/orders", { drop_id: page.url().split("/").pop(), quantity: 1, payment_method: "pm_card_ok" });
  await buy();
  await until("the sale to be seen", async () => (await sold.textContent()) === "1");
  await page.getByRole("button", { name: "Pause" }).waitFor();
  ensure(!(await page.getByText("Reschedule").first().isVisible()), "an open drop can be rescheduled");
  const orders = page.locator("#orders tbody tr");
  await orders.locator("summary").click();
  await buy();
  await until("the second order to be seen", async () => (await orders.count()) === 2);
  ensure((await orders.locator("details[open] button").count()) === 1, "the sale has closed a form that was open");
  // The table has the ten newest.
  for (let more = 0; more < 10; more += 1) await buy();
  await until("the order with the open form beside ten newer ones", async () => (await orders.count()) === 11);
  ensure((await orders.last().locator("details[open] button").count()) === 1, "newer orders have taken an open form away");
}

export async function an_operator_transfers_the_leader({ person }) {
  const { follower } = await cluster();
  const page = await person();
  await signIn(page, "Run it", "/ops");
  await page.getByRole("heading", { name: "3 of 3 voters healthy; survives 1 failure" }).waitFor();
  const card = page.locator(`#node-${follower.id}`);
  await card.getByRole("button", { name: "Make leader" }).click();
  await card.getByText("Leader", { exact: true }).waitFor();
  await page.getByText(new RegExp(`Node ${follower.id} leads, term`)).first().waitFor();
  const now = await (await fetch(`${nodes[1]}/v1/cluster`)).json();
  ensure(now.leader === follower.id, now);
}
