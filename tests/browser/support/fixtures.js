// Playwright's `test`, with the fixtures of the shop.
import { test as base } from "@playwright/test";

import { apiClient } from "./api.js";

export { expect } from "@playwright/test";

const demoAccount =
  (email, password) =>
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
  async ({}, use) =>
    use(await apiClient(email, password));

export const test = base.extend({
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

  // API clients for the accounts of a demo. Nora sells; Ada and Ben buy.
  nora: demoAccount("nora@demo.example", "demo-harbor-atelier-7"),
  ada: demoAccount("ada@demo.example", "demo-willow-teapot-7"),
  ben: demoAccount("ben@demo.example", "demo-copper-kettle-7"),
});
