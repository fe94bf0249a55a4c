// A random walk through the checkout with the double of Stripe and its wallet. tests/external/sale.rs runs it.
import { apiClient } from "../support/api.js";
import { test } from "../support/fixtures.js";
import { walk } from "../support/walk/walk.js";

const { CREATOR, PASSWORD } = process.env;

test("a checkout with a card field and a wallet keeps its promises", async ({ browser, baseURL, request }) => {
  const seller = await apiClient(CREATOR, PASSWORD);
  await walk(request, { browser, baseURL, seller, hasStripe: true }, 4);
});
