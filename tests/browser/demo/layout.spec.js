// Every page in light and dark, on phones and desktops: accessibility, and no requests to other servers.
import { createDropWithLongWords, LONG_NAME, LONG_SKU, placeOrder } from "../support/api.js";
import { accessibilityViolations, horizontalScroll, overflow, withFontSizes } from "../support/audits.js";
import { nodes } from "../support/environment.js";
import { expect, test } from "../support/fixtures.js";
import { pagesByRole } from "../support/pages.js";
import { signInAs, waitForHtmx } from "../support/steps.js";

/** The dark styles differ only in their colors, so two audits cover both layouts and palettes. */
const SCREENS = [
  { colorScheme: "dark", width: 360 },
  { colorScheme: "light", width: 1280 },
];

test("every page is accessible and self-contained", async ({ newVisitor, nora, ada }) => {
  await createDropWithLongWords(nora);
  const foreignRequests = [];
  for (const [role, paths] of Object.entries(await pagesByRole({ nora, ada }))) {
    const page = await newVisitor();
    page.on("request", (request) => {
      const { origin, protocol } = new URL(request.url());
      if (protocol !== "data:" && !nodes.includes(origin)) foreignRequests.push(`${page.url()}: ${request.url()}`);
    });
    if (role !== "guest") await signInAs(page, role);
    for (const path of paths) {
      await page.goto(path);
      await waitForHtmx(page);
      for (const { colorScheme, width } of SCREENS) {
        await page.emulateMedia({ colorScheme });
        await page.setViewportSize({ width, height: 900 });
        const findings = [...(await accessibilityViolations(page)), ...(await horizontalScroll(page))];
        expect.soft(findings, `${path} (${role}, ${colorScheme}, ${width} px)`).toEqual([]);
      }
    }
    await page.context().close();
  }
  expect(foreignRequests, "requests to other servers").toEqual([]);
});

test("nothing is wider than the screen", async ({ newVisitor, nora, ada }) => {
  const drop = await createDropWithLongWords(nora);
  const order = await placeOrder(ada, drop.id, { sku: LONG_SKU });
  const shop = ["/", `/search?q=${LONG_NAME.slice(0, 20)}`, `/drops/${drop.id}`];
  const pathsByRole = {
    guest: [...shop, "/sign-in", "/pages/terms"],
    buyer: [...shop, "/orders", `/orders/${order.id}`, "/following", "/inbox", "/settings"],
    seller: [
      "/studio",
      `/studio/products/${drop.product.id}`,
      `/studio/drops/${drop.id}`,
      `/studio/drops/new?from=${drop.id}&ships=yes`,
      `/studio/drops/new?from=${drop.id}&ships=yes&intent=more`,
      "/studio/products",
      "/studio/webhooks",
      "/studio/customers",
      "/studio/followers",
      "/studio/profile",
    ],
    operator: ["/ops", "/ops/errors", "/ops/cluster", "/ops/requests?id=req_unknown"],
  };
  const visit = async ([role, paths]) => {
    const page = await newVisitor();
    if (role !== "guest") await signInAs(page, role);
    for (const path of paths) {
      await page.goto(path);
      const menu = page.locator("details.me summary");
      if (await menu.count()) await menu.click();
      await withFontSizes(page, [16, 24, 32], async (size) => {
        for (const width of [320, 360, 1280]) {
          await page.setViewportSize({ width, height: 900 });
          expect.soft(await overflow(page), `${path} (${role}, ${width} px, font size ${size})`).toEqual([]);
        }
      });
    }
    await page.context().close();
  };
  await Promise.all(Object.entries(pathsByRole).map(visit));
});

test("the sign-in queue shows its newest update while the page is still loading", async ({ page }) => {
  await page.goto("/sign-in");
  await page.evaluate(() => {
    const styles = [...document.querySelectorAll("style, link[rel=stylesheet]")].map((sheet) => sheet.outerHTML);
    document.open();
    document.write(`<!doctype html>${styles.join("")}<div class="turns"><p>First</p><p>Second</p>`);
  });
  await expect(page.getByText("Second")).toBeVisible();
  await expect(page.getByText("First")).toBeHidden();
});
