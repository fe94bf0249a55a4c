import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig } from "@playwright/test";

import { launchOptions, nodes, scaled, TIMEOUT_MS } from "./support/environment.js";

export default defineConfig({
  outputDir: join(tmpdir(), "livedrop-playwright"),
  reporter: [["list", { printFailuresInline: true }]],
  // Tests change the cluster that they run on, and a failure that a retry would hide is a bug.
  workers: 1,
  retries: 0,
  // Most failures take a whole timeout, so a fault that breaks every test would otherwise take hours.
  maxFailures: 5,
  forbidOnly: true,
  reportSlowTests: null,
  timeout: scaled(600_000),
  expect: { timeout: TIMEOUT_MS, toPass: { timeout: TIMEOUT_MS } },
  use: {
    baseURL: nodes[0],
    actionTimeout: TIMEOUT_MS,
    navigationTimeout: TIMEOUT_MS,
    contextOptions: { reducedMotion: "reduce" },
    // The headless shell needs two thirds of the CPU time, but not every distribution has it.
    launchOptions: launchOptions("chromium-headless-shell", "chromium"),
    screenshot: { mode: "only-on-failure", fullPage: true },
  },
});
