// A random walk through the checkout with the test gateway, whose cards also work without JavaScript.
import { test } from "../support/fixtures.js";
import { walk } from "../support/walk/walk.js";

test("a checkout keeps its promises on a random walk", { tag: "@first-tier" }, ({ browser, baseURL, request, nora }) =>
  walk(request, { browser, baseURL, seller: nora, hasStripe: false }, 3),
);
