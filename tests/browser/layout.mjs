// Every page in light and dark, on phones and desktops: accessibility, size, and no requests to other servers.
import { api, axe, drop, ensure, nodes, nora, signIn, TIMEOUT_MS } from "./shop.mjs";

const KB = 1024;
const MOST = { document: 30 * KB, stylesheet: 15 * KB, script: 60 * KB };
const WIDTHS = [360, 1280];

async function pages() {
  const list = (await (await nora())("GET", "/v1/drops?limit=100")).items;
  const { items: live } = await (await nora())("GET", "/v1/drops?status=live&limit=20");
  const own = live.find((drop) => drop.product.name === "Harbor Lantern");
  const ada = await api("ada@demo.example", "demo-willow-teapot-7");
  const order = await ada("POST", "/v1/orders", { drop_id: own.id, quantity: 1, payment_method: "pm_card_ok" });
  const draw_at = new Date(Date.now() + 3_600_000).toISOString();
  const draw = await drop(3, 0, { mode: "draw", draw_at });
  const planned = await drop(3, 86_400_000);
  const every = new Map([...list, ...live].map((drop) => [drop.status, `/drops/${drop.id}`]));
  return [
    [undefined, undefined, ["/", "/search", "/search?q=nothing-like-it", `/creators/${own.creator_id}`, `/products/${own.product.id}`, "/sign-in", "/sign-up", "/forgot", "/code", "/nothing", "/pages/terms", `/drops/${draw.id}/draw`, `/drops/${own.id}/ledger`, ...every.values()]],
    ["Ada buys", "/", ["/", `/drops/${own.id}`, `/drops/${draw.id}`, "/orders", "/following", "/inbox", "/settings", `/orders/${order.id}`]],
    ["Nora sells", "/studio", ["/studio", "/studio/drops", "/studio/products/new", `/studio/products/${own.product.id}`, `/studio/drops/${own.id}`, `/studio/drops/${planned.id}`, "/studio/drops/new", `/studio/drops/new?product=${own.product.id}&step=3&stock=9`, "/studio/webhooks", "/studio/followers", "/studio/profile"]],
    ["Run it", "/ops", ["/ops", "/ops/requests?id=req_unknown"]],
  ];
}

// Milliseconds from the request for the page to its first paint, which the browser reports later. Runs in the page.
function firstPaint(timeout) {
  return new Promise((report, fail) => {
    new PerformanceObserver((list) => report(list.getEntries()[0].startTime)).observe({ type: "paint", buffered: true });
    setTimeout(fail, timeout, new Error("nothing was painted"));
  });
}

export async function every_page_is_accessible_small_and_of_this_node({ person }) {
  const wrong = [];
  let looked = 0;
  for (const [who, leadsTo, addresses] of await pages()) {
    const page = await person();
    let bytes = {};
    page.on("request", (request) => {
      const { origin, protocol } = new URL(request.url());
      if (protocol !== "data:" && !nodes.includes(origin)) wrong.push(`${page.url()} asks for ${request.url()}`);
    });
    page.on("response", async (response) => {
      const kind = response.request().resourceType();
      if (kind in MOST && response.status() !== 303) bytes[kind] = (bytes[kind] ?? 0) + (await response.body().catch(() => "")).length;
    });
    if (who) await signIn(page, who, leadsTo);
    for (const address of addresses) {
      bytes = {};
      await page.goto(address, { waitUntil: "load" });
      for (const [kind, most] of Object.entries(MOST)) if (bytes[kind] > most) wrong.push(`${address}: ${bytes[kind]} bytes of ${kind}`);
      // Not by a script tag, which the pages' own policy forbids.
      await page.evaluate(axe);
      for (const colorScheme of ["light", "dark"]) {
        await page.emulateMedia({ colorScheme });
        for (const width of WIDTHS) {
          await page.setViewportSize({ width, height: 900 });
          looked += 1;
          // The styles differ by `light-dark()` alone, which is for colours.
          const runOnly = colorScheme === "dark" ? { type: "rule", values: ["color-contrast", "link-in-text-block"] } : undefined;
          const { violations, wide } = await page.evaluate(async (options) => ({
            violations: (await window.axe.run(document, options)).violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html.slice(0, 160)).slice(0, 3).join(" | ")}`),
            wide: document.documentElement.scrollWidth - document.documentElement.clientWidth,
          }), { resultTypes: ["violations"], runOnly });
          wrong.push(...violations.map((violation) => `${address} (${who ?? "signed out"}, ${colorScheme}, ${width}): ${violation}`));
          if (wide > 0) wrong.push(`${address} (${who ?? "signed out"}, ${width}) is ${wide} pixels too wide`);
        }
      }
    }
    await page.context().close();
  }
  console.log(`${looked} checks`);
  ensure(wrong.length === 0, `${wrong.length} findings:\n${[...new Set(wrong)].join("\n")}`);
}

// A drop with very long words in its names, sizes, tags and texts. `more` has further fields of the drop.
export async function longWords(more = {}) {
  const creator = await nora();
  const name = "Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft";
  const price = { amount: 123_456_789, currency: "CHF" };
  const product = await creator("POST", "/v1/products", { name, price, description: `https://example.com/${"a".repeat(150)}`, tags: ["t".repeat(60)] });
  const sku = "s".repeat(60);
  const { id } = await creator("POST", "/v1/drops", { product_id: product.id, items: [{ sku, stock: 5 }, { sku: "L", stock: 5 }], ...more });
  return { name, sku, drop: id, product: product.id };
}

// Visible elements outside of the page, and how far it can be scrolled sideways. Runs in the page.
export function tooWide() {
  const width = document.documentElement.clientWidth;
  const hidden = (element) => element.closest(".unseen, .skip, .wide, svg, [hidden]") || !element.checkVisibility();
  const sticksOut = ({ left, right, width: own }) => own > 0 && (left < -1 || right > width + 1);
  const outside = [...document.body.querySelectorAll("*")].filter((element) => sticksOut(element.getBoundingClientRect()) && !hidden(element));
  const pushed = document.documentElement.scrollWidth - width;
  return [...(pushed > 0 ? [`${pushed} pixels too wide`] : []), ...outside.slice(0, 3).map((element) => `sticks out: ${element.outerHTML.slice(0, 120)}`)];
}

// Text sizes of the browser's settings, which differ from zooming.
const TEXT_SIZES = [16, 24, 32];

export async function nothing_is_wider_than_the_screen({ person }) {
  const { name, sku, drop, product } = await longWords();
  const ada = await api("ada@demo.example", "demo-willow-teapot-7");
  const { id: order } = await ada("POST", "/v1/orders", { drop_id: drop, sku, quantity: 1, payment_method: "pm_card_ok" });
  const everywhere = ["/", `/search?q=${name.slice(0, 20)}`, `/drops/${drop}`, "/sign-in", "/pages/terms"];
  const visits = [
    [undefined, undefined, everywhere],
    ["Ada buys", "/", [...everywhere.slice(0, 3), "/orders", `/orders/${order}`, "/following", "/inbox", "/settings"]],
    ["Nora sells", "/studio", ["/studio", `/studio/products/${product}`, `/studio/drops/${drop}`, `/studio/drops/new?product=${product}&step=3&stock=9`, "/studio/webhooks", "/studio/followers", "/studio/profile"]],
    ["Run it", "/ops", ["/ops", "/ops/requests?id=req_unknown"]],
  ];
  const wrong = [];
  const visit = async ([who, leadsTo, addresses]) => {
    const page = await person();
    if (who) await signIn(page, who, leadsTo);
    const browser = await page.context().newCDPSession(page);
    for (const address of addresses) {
      await page.goto(address, { waitUntil: "load" });
      const menu = page.locator("details.me summary");
      if (await menu.count()) await menu.click();
      for (const size of TEXT_SIZES) {
        await browser.send("Page.setFontSizes", { fontSizes: { standard: size, fixed: size } });
        for (const width of [320, 360, 1280]) {
          await page.setViewportSize({ width, height: 900 });
          wrong.push(...(await page.evaluate(tooWide)).map((finding) => `${address} (${who ?? "signed out"}, ${width}, text of ${size}): ${finding}`));
        }
      }
    }
    await page.context().close();
  };
  await Promise.all(visits.map(visit));
  ensure(wrong.length === 0, `${wrong.length} findings:\n${wrong.join("\n")}`);
}

// This only reports figures, because machines differ; a page with two lines of text is measured for comparison. These
// windows have no listeners for requests, which would take time.
export async function the_first_paint_is_measured_as_visitors_have_it({ person }) {
  const [inNewBrowser, onTheWay, plain] = [[], [], []];
  const measure = async (page, address, paints) => {
    await page.goto(address, { waitUntil: "load" });
    paints.push(await page.evaluate(firstPaint, TIMEOUT_MS));
  };
  const [[, , addresses]] = await pages();
  for (const address of addresses) {
    const page = await person();
    await measure(page, address, inNewBrowser);
    await page.goto("/sign-up", { waitUntil: "load" });
    // Visitors go on when the page has loaded completely.
    await page.waitForFunction(() => window.htmx);
    await measure(page, address, onTheWay);
    await page.context().close();
    const reader = await person();
    await measure(reader, "/robots.txt", plain);
    await reader.context().close();
  }
  const visits = { "in a new browser": inNewBrowser, "on the way through the shop": onTheWay, "of plain text": plain };
  for (const [visit, paints] of Object.entries(visits)) {
    const [median, most] = [paints.sort((a, b) => a - b)[paints.length >> 1], paints.at(-1)].map(Math.round);
    console.log(`first paint ${visit}: median ${median} ms, at most ${most} ms`);
  }
}
