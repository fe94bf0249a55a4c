// The example `client/examples/own-shop` beside a demo: its member wins in the room, and pays in its checkout.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { fromNow } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { test as base, expect } from "../support/fixtures.js";
import { capture, PHONE } from "../support/selling.js";
import { isLiveStreamOf, sizeButton } from "../support/steps.js";

const EXAMPLE = join(__dirname, "../../../client/examples/own-shop");

const test = base.extend({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
  ownShop: async ({}, use) => {
    const flags = ["--nodes", nodes.join(","), "--port", "0", "--database", ":memory:", "--opens-in", "1500"];
    const shop = spawn("python3", ["-B", EXAMPLE, ...flags], { stdio: ["ignore", "pipe", "inherit"] });
    try {
      const [line] = await Promise.race([once(createInterface({ input: shop.stdout }), "line"), once(shop, "exit")]);
      expect(String(line), "the example starts").toMatch(/^Open /);
      await use({ url: line.match(/http\S+/)[0], dropId: line.match(/drp_\w+/)[0] });
    } finally {
      shop.kill();
    }
  },
});

async function enterRoom(page, ownShop, name, size) {
  await page.goto(ownShop.url);
  await page.getByLabel("Name").fill(name);
  await page.getByLabel("Email").fill(`${name.toLowerCase()}@gmail.com`);
  await page.getByRole("button", { name: "Sign in" }).click();
  const toDrop = page.getByRole("link", { name: "Go to the drop" });
  await Promise.all([page.waitForResponse(isLiveStreamOf(ownShop.dropId)), toDrop.click()]);

  await sizeButton(page, "Choose", size).click();
  await expect(page.getByText("You're in the waiting room.").filter({ visible: true }).first()).toBeVisible();
}

async function openCheckout(page) {
  await page.getByRole("link", { name: /checkout/i }).click();
  await expect(page.getByRole("heading", { name: "Checkout" })).toBeVisible();
}

test("members of another shop pay in its checkout", { tag: "@first-tier" }, async ({ newVisitor, ownShop, label }) => {
  const [kim, lou] = [await newVisitor(PHONE), await newVisitor(PHONE)];
  await enterRoom(kim, ownShop, "Kim", "M");
  await enterRoom(lou, ownShop, "Lou", "L");
  await label("PATCH", `/v1/drops/${ownShop.dropId}`, { starts_at: fromNow(3_000) });

  await openCheckout(kim);
  await expect(kim.getByText("1 × Tour shirt, M")).toBeVisible();
  await capture(kim, "own-checkout");
  const checkoutOfKim = kim.url();

  await test.step("nobody else can open her checkout", async () => {
    await openCheckout(lou);
    await lou.goto(checkoutOfKim);
    await expect(lou.getByText("This order belongs to somebody else.")).toBeVisible();
    await lou.goBack();
  });

  await kim.getByRole("button", { name: "Pay €35.00" }).click();
  await expect(kim.getByText("Confirmed.")).toBeVisible();
  await lou.getByRole("button", { name: "Cancel" }).click();
  await expect(lou.getByRole("heading", { name: "Hello, Lou" })).toBeVisible();

  const { items } = await label("GET", `/v1/drops/${ownShop.dropId}`);
  expect(items.map(({ sku, available, sold }) => [sku, available, sold])).toEqual([
    ["TOUR-TEE-S", 10, 0],
    ["TOUR-TEE-M", 9, 1],
    ["TOUR-TEE-L", 10, 0],
  ]);
  const order = await label("GET", `/v1/orders/${new URL(checkoutOfKim).searchParams.get("order")}`);
  expect(order).toMatchObject({ status: "confirmed", payment: { method: "Own checkout", reference: "order-1" } });
});
