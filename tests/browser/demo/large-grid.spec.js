// Grids: the largest on a connection that stalls, the filter, and the places of tiles on an open page.
import { once } from "node:events";
import { createServer, request } from "node:http";
import { buffer } from "node:stream/consumers";

import { placeOrder } from "../support/api.js";
import { nodes } from "../support/environment.js";
import { expectNothingMoves } from "../support/first-screen.js";
import { expect, test } from "../support/fixtures.js";
import { capture, expectInCart, PHONE } from "../support/selling.js";
import { signInAs, watchDrop } from "../support/steps.js";

const PRODUCTS = 25;
const ITEMS = 500;
const FIRST_BYTES = 16 * 1024;

async function createGrid(seller) {
  const items = [];
  for (let number = 0; number < PRODUCTS; number += 1) {
    const price = { amount: 4_200, currency: "EUR" };
    const product = await seller("POST", "/v1/products", { name: `Mug ${number + 1}`, price });
    while (items.length < ((number + 1) * ITEMS) / PRODUCTS) {
      items.push({ sku: `p${items.length}`, variant: `No. ${items.length + 1}`, stock: 1, product_id: product.id });
    }
  }
  const terms = { title: "Seconds", cart: true, per_customer_limit: 0 };
  return seller("POST", "/v1/drops", { ...terms, product_id: items[0].product_id, items });
}

/** A proxy of the first node. It sends only the first bytes of the page at `path` until `resume` is called. */
async function stallingProxy(path) {
  const node = new URL(nodes[0]);
  const server = createServer((incoming, outgoing) => {
    const { method, headers, url } = incoming;
    const forwarded = request(
      { host: node.hostname, port: node.port, path: url, method, headers },
      async (response) => {
        outgoing.writeHead(response.statusCode, response.headers);
        if (url !== path) return response.pipe(outgoing);
        const body = await buffer(response);
        outgoing.write(body.subarray(0, FIRST_BYTES));
        await once(server, "resume");
        return outgoing.end(body.subarray(FIRST_BYTES));
      },
    );
    forwarded.on("error", () => outgoing.destroy());
    outgoing.on("close", () => forwarded.destroy());
    incoming.pipe(forwarded);
  });
  await once(server.listen(0, node.hostname), "listening");
  const resume = () => server.emit("resume");
  const close = () => server.close().closeAllConnections();
  return { url: `http://${node.hostname}:${server.address().port}${path}`, resume, close };
}

test("a grid of 500 items is painted before its end arrives, and then works", async ({ newVisitor, nora, ben }) => {
  const drop = await createGrid(nora);
  const proxy = await stallingProxy(`/drops/${drop.id}`);
  try {
    const page = await newVisitor(PHONE);
    await signInAs(page, "buyer");
    await page.goto(proxy.url, { waitUntil: "commit" });
    const item = (index) => page.locator(`#items [data-item="${index}"]`);
    await expect(page.getByRole("heading", { level: 1 })).toBeInViewport();
    await expect(page.locator(".tile img").first()).toBeInViewport();
    const paints = () => page.evaluate(() => performance.getEntriesByName("first-contentful-paint").length);
    await expect.poll(paints).toBe(1);
    await expect(item(ITEMS - 1)).toHaveCount(0);

    proxy.resume();
    await page.waitForLoadState();
    await capture(page, "large-grid");
    await page.locator(".choices summary").last().click();
    await item(ITEMS - 1)
      .locator(".add")
      .click();
    await expectInCart(page, 1);
    await placeOrder(ben, drop.id, { sku: "p250", payment_method: undefined });
    await expect(item(250)).toHaveAttribute("data-state", "held");
  } finally {
    proxy.close();
  }
});

async function createShelf(seller, pieces) {
  const items = [];
  for (let number = 0; number < pieces; number += 1) {
    const name = `${number % 2 ? "Bowl" : "Mug"} ${number}`;
    const product = await seller("POST", "/v1/products", { name, price: { amount: 4_200, currency: "EUR" } });
    items.push({ sku: `p${number}`, stock: 1, product_id: product.id });
  }
  return seller("POST", "/v1/drops", { title: "Shelf", cart: true, product_id: items[0].product_id, items });
}

const shownNames = (page) => page.locator(".tile:visible h2");

test("a grid of 40 pieces is filtered by name, also without JavaScript", async ({ newVisitor, nora }) => {
  const drop = await createShelf(nora, 40);
  for (const javaScriptEnabled of [true, false]) {
    const page = await newVisitor({ ...PHONE, javaScriptEnabled });
    await page.goto(`/drops/${drop.id}`);
    const filterBy = async (text) => {
      await page.getByLabel("Filter by name").fill(text);
      if (!javaScriptEnabled) await page.getByLabel("Filter by name").press("Enter");
    };

    await filterBy("7 bowl");
    await expect(shownNames(page)).toHaveText(["Bowl 7", "Bowl 17", "Bowl 27", "Bowl 37"]);
    await filterBy("teapot");
    await expect(page.getByText("No item has that name.")).toBeVisible();
    await filterBy("");
    await expect(shownNames(page)).toHaveCount(40);
  }
});

test("tiles keep their places while others buy and the seller edits", async ({ newVisitor, nora, ben }) => {
  const drop = await createShelf(nora, 3);
  const page = await newVisitor(PHONE);
  await watchDrop(page, drop.id);
  await expectNothingMoves(page, async () => {
    await placeOrder(ben, drop.id, { sku: "p0" });
    await expect(page.locator("#item-0")).toContainText("Sold");
    await nora("POST", `/v1/drops/${drop.id}/items`, {
      changes: [{ sku: "p1", price: { amount: 3_900, currency: "EUR" } }],
    });
    await expect(page.locator("#item-1")).toContainText("€39");
  });

  await page.reload();
  await expect(shownNames(page)).toHaveText(["Bowl 1", "Mug 2", "Mug 0"]);
});
