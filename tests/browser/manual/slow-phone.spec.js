// Prints how a drop of 60 photos loads on a slow phone. It sets no limits, because machines differ.
// The aims are a largest contentful paint within 2 s, and a layout shift below 0.05.
import { fromNow } from "../support/api.js";
import { test } from "../support/fixtures.js";
import { takePhoto } from "../support/photos.js";
import { waitForScreen } from "../support/screenshots.js";
import { PHONE } from "../support/selling.js";
import { waitForHtmx } from "../support/steps.js";

const PHOTOS = 60;
const VISITS = Number(process.env.VISITS ?? 5);
const MINUTE = 60_000;
/** 1.6 Mbit/s down and 750 kbit/s up, in bytes per second, with a round trip of 150 ms. */
const NETWORK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 };
const CPU_SLOWDOWN = 4;

/** Each item has a picture of its own, which the node has converted like any upload. */
async function createItems(camera, seller) {
  const photos = [];
  for (const subject of ["pot", "vessel", "cup"]) {
    for (const number of [0, 1]) photos.push(await takePhoto(camera, `${subject}/${number}`));
  }

  const items = [];
  for (let number = 1; number <= PHOTOS; number += 1) {
    const picture = await seller("POST", "/v1/pictures", photos[number % photos.length]);
    const price = { amount: 4_000 + 100 * number, currency: "EUR" };
    const product = await seller("POST", "/v1/products", { name: `Piece ${number}`, price, pictures: [picture.id] });
    items.push({ sku: `piece-${number}`, stock: 1, product_id: product.id });
  }
  return items;
}

/** Runs in the page. The sum of all shifts is at least the "cumulative layout shift", which counts the worst burst. */
function observePaints() {
  const observe = (type, record) =>
    new PerformanceObserver((list) => list.getEntries().forEach(record)).observe({ type, buffered: true });

  window.measured = { paintMs: 0, element: "", shift: 0 };
  observe("largest-contentful-paint", (entry) => {
    window.measured.paintMs = Math.round(entry.startTime);
    window.measured.element = entry.url || entry.element?.tagName;
  });
  observe("layout-shift", (entry) => {
    window.measured.shift += entry.value;
  });
}

/** Opens a page with an empty cache. */
async function measureVisit(newVisitor, path) {
  const page = await newVisitor({ ...PHONE, deviceScaleFactor: 2 });
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", NETWORK);
  await session.send("Emulation.setCPUThrottlingRate", { rate: CPU_SLOWDOWN });
  await page.addInitScript(observePaints);

  await page.goto(path);
  await waitForScreen(page);
  await waitForHtmx(page);
  // A screenshot waits until the last photo is painted.
  await page.screenshot({ type: "jpeg" });
  const measured = await page.evaluate(() => window.measured);
  await page.context().close();
  return measured;
}

test("a drop of 60 photos on a slow phone", async ({ newVisitor, nora }) => {
  const items = await createItems(await newVisitor({ viewport: { width: 960, height: 1200 } }), nora);
  const states = {
    upcoming: { starts_at: fromNow(600 * MINUTE) },
    "waiting room": { starts_at: fromNow(25 * MINUTE), waiting_room: true },
    live: {},
  };

  for (const [state, fields] of Object.entries(states)) {
    const terms = { product_id: items[0].product_id, title: "Sixty Pots", cart: true, items, ...fields };
    const drop = await nora("POST", "/v1/drops", terms);
    const visits = [];
    while (visits.length < VISITS) visits.push(await measureVisit(newVisitor, `/drops/${drop.id}`));

    visits.sort((a, b) => a.paintMs - b.paintMs);
    const median = visits[visits.length >> 1];
    const shift = Math.max(...visits.map((visit) => visit.shift));
    console.log(`${state}: largest paint: median ${median.paintMs} ms, maximum ${visits.at(-1).paintMs} ms`);
    console.log(`${state}: largest element: ${median.element}`);
    console.log(`${state}: layout shift: maximum ${shift.toFixed(3)}`);
  }
});
