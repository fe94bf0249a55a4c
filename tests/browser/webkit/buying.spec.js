// A purchase in the engine of every browser on an iPhone. That of iOS 16 has no popovers.
import { placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { uploadSample } from "../support/photos.js";
import { withWebKit } from "../support/webkit.js";

const IS_ZOOMED = "Boolean(document.elementFromPoint(30, 30).closest('#photos'))";
const IS_ASKING = "(document.getElementById('cancel-order').offsetHeight > 0)";

for (const hasPopovers of [true, false]) {
  test(`a guest sees the stock fall and buys, ${hasPopovers ? "with" : "without"} popovers`, async ({ nora, ada }) => {
    const price = { amount: 2_400, currency: "EUR" };
    const pictures = [await uploadSample(nora, "jug")];
    const product = await nora("POST", "/v1/products", { name: "Celadon jug", price, pictures });
    const drop = await nora("POST", "/v1/drops", { product_id: product.id, stock: 5 });

    await withWebKit(hasPopovers ? [] : ["--features=-PopoverAttribute,-CommandAttributes"], async (page) => {
      await page.goto(`/drops/${drop.id}`);
      expect(await page.evaluate("'popover' in document.body")).toBe(hasPopovers);
      await page.waitForText("5 of 5 left");
      await placeOrder(ada, drop.id);
      await page.waitForText("4 of 5 left");

      await page.click(".zoom");
      await page.waitFor(IS_ZOOMED);
      await page.click(".zoom");
      await page.waitFor(`!${IS_ZOOMED}`);

      await page.click(".pick .add");
      await page.click(".cancel-order > button");
      await page.waitFor(IS_ASKING);
      await page.click("#cancel-order [command=close]");
      await page.waitFor(`!${IS_ASKING}`);

      await page.type("#order input[type=email]", `kim-${Date.now()}@example.com`);
      await page.click("#pay");
      await page.waitFor("Boolean(document.querySelector('#order.good'))");
    });

    const { items } = await nora("GET", `/v1/drops/${drop.id}?consistency=linearizable`);
    expect(items[0].available).toBe(3);
  });
}
