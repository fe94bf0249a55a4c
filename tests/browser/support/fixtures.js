// Playwright's `test`, with the fixtures of the shop.
import { once } from "node:events";
import { connect } from "node:net";
import { createInterface } from "node:readline";
import { test as base } from "@playwright/test";

import { apiClient } from "./api.js";

export { expect } from "@playwright/test";

const { DEMO_STARTER_PORT } = process.env;

/** tests/external/browser.rs runs a new demo at `NODES` while this connection is open. Other runs bring their nodes. */
// biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
async function demo({}, use) {
  if (!DEMO_STARTER_PORT) return use();
  const starter = connect(Number(DEMO_STARTER_PORT), "127.0.0.1");
  try {
    const [status] = await once(createInterface({ input: starter }), "line");
    if (status !== "ready") throw new Error(`the demo did not start: ${status}`);
    await use();
  } finally {
    starter.destroy();
  }
}

/** Chromium now and then crashes while it starts. No test has sent anything by then, so a second try hides no bug. */
async function browser({ playwright }, use) {
  const launched = await playwright.chromium.launch().catch((error) => {
    console.error(`the browser did not start, and is started once more: ${error.message}`);
    return playwright.chromium.launch();
  });
  await use(launched);
  await launched.close();
}

const demoAccount =
  (email, password) =>
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
  async ({}, use) =>
    use(await apiClient(email, password));

export const test = base.extend({
  browser: [browser, { scope: "worker" }],
  // An automatic fixture starts before the others and ends after them.
  demo: [demo, { auto: true }],

  /** Opens a page with its own cookies, for tests with several people. Takes the options of `browser.newContext`. */
  newVisitor: async ({ browser }, use) => {
    const contexts = [];
    await use(async (options) => {
      const context = await browser.newContext(options);
      contexts.push(context);
      return context.newPage();
    });
    await Promise.all(contexts.map((context) => context.close()));
  },

  // API clients for the accounts of a demo. Nora, the bakery and the label sell; Ada and Ben buy.
  nora: demoAccount("nora@demo.example", "demo-harbor-atelier-7"),
  bakery: demoAccount("bakery@demo.example", "demo-quiet-workshop-7"),
  label: demoAccount("depot@demo.example", "demo-quiet-workshop-7"),
  ada: demoAccount("ada@demo.example", "demo-willow-teapot-7"),
  ben: demoAccount("ben@demo.example", "demo-copper-kettle-7"),
});
