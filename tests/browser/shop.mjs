// A browser with the nodes of a demo, and steps that many tests share.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const require = createRequire(join(process.env.BROWSER_TOOLS, "tools.js"));
const { chromium } = require("playwright-core");
export const axe = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");

export const nodes = process.env.NODES.split(" ");
/// A timeout, longer where `LIVEDROP_TIME_FACTOR` says so: `scripts/check` sets it for tests that share a machine.
export const stretched = (ms) => ms * Number(process.env.LIVEDROP_TIME_FACTOR ?? 1);
/// For states that are reached in a second or two on an idle machine.
export const TIMEOUT_MS = stretched(20_000);

/// Where it is installed, the browser without an interface does: it takes two thirds of the processor time, and shows no
/// alerts.
export async function open({ withAlerts = false } = {}) {
  const programs = withAlerts ? ["chromium"] : ["chromium-headless-shell", "chromium"];
  const folders = process.env.PATH.split(":");
  const executablePath = programs.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-dev-shm-usage"] });
  const contexts = [];
  /// Opens a window with its own cookies.
  const person = async (options = {}) => {
    const context = await browser.newContext({ reducedMotion: "reduce", baseURL: nodes[0], ...options });
    context.setDefaultTimeout(TIMEOUT_MS);
    contexts.push(context);
    return context.newPage();
  };
  return { person, contexts, close: () => browser.close() };
}

export function ensure(holds, otherwise) {
  if (!holds) throw new Error(typeof otherwise === "string" ? otherwise : JSON.stringify(otherwise));
}

/// Repeats `ask` until it returns a value, or fails after a timeout, also if `ask` does not return.
export async function until(what, ask, timeout = TIMEOUT_MS) {
  const late = Date.now() + timeout;
  let reason = "no answer";
  const timedOut = sleep(timeout, undefined, { ref: false });
  while (Date.now() < late) {
    const answer = await Promise.race([ask(), timedOut]).catch((error) => { reason = error.message; });
    if (answer) return answer;
    await sleep(50);
  }
  throw new Error(`${what}: timed out; ${reason}`);
}

export async function signIn(page, button, leadsTo) {
  await page.goto("/sign-in");
  await page.getByRole("button", { name: button }).click();
  await page.waitForURL(`**${leadsTo}`);
}

/// Fills in the page for new accounts.
export async function createAccount(page, email, password) {
  await page.getByLabel("Name").fill("Mara");
  await page.getByLabel("E-mail").fill(email);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Create account" }).click();
}

/// From the page of a drop, for people who were never here, and back to it.
export async function signUp(page, email, password, link = /^Buy for/) {
  const drop = new URL(page.url()).pathname;
  await page.getByRole("link", { name: link }).click();
  await page.getByRole("link", { name: "Create an account" }).click();
  await createAccount(page, email, password);
  await page.waitForURL(`**${drop}`);
}

/// What buying takes, from a drop's page to a paid order.
export async function buy(page) {
  await page.locator("form.buy button").click();
  await page.waitForURL("**/orders/*");
  await page.getByRole("button", { name: /^Pay / }).click();
}

/// The REST API for an account, at a node that is up. A body is an object, or the bytes of a file.
export async function api(email, password) {
  const call = async (method, path, body, token) => {
    const isFile = body instanceof Uint8Array;
    let last;
    for (const node of [...nodes, ...nodes]) {
      const headers = { "content-type": isFile ? "application/octet-stream" : "application/json", "idempotency-key": key, ...(token && { authorization: `Bearer ${token}` }) };
      const answer = await fetch(node + path, { method, headers, body: isFile ? body : body && JSON.stringify(body) }).catch((error) => (last = error, undefined));
      if (answer?.ok) return answer.status === 204 ? undefined : answer.json();
      last = answer ? new Error(`${method} ${path}: ${answer.status} ${await answer.text()}`) : last;
      if (answer && answer.status < 500) break;
    }
    throw last;
  };
  let key = "sign-in";
  const session = await call("POST", "/v1/sessions", { email, password });
  return (method, path, body) => {
    key = crypto.randomUUID();
    return call(method, path, body, session.access_token);
  };
}

export const nora = () => api("nora@demo.example", "demo-harbor-atelier-7");
export const ben = () => api("ben@demo.example", "demo-copper-kettle-7");

/// A new product of Nora's with a drop of its own, for one test. `more` has further fields.
export async function drop(stock, startsInMs = 0, more = {}) {
  const creator = await nora();
  const price = { amount: 2_400, currency: "EUR" };
  const product = await creator("POST", "/v1/products", { name: `Lantern ${crypto.randomUUID().slice(0, 8)}`, price, tags: ["home"] });
  const starts_at = startsInMs ? new Date(Date.now() + startsInMs).toISOString() : undefined;
  return creator("POST", "/v1/drops", { product_id: product.id, stock, per_customer_limit: 5, starts_at, ...more });
}
