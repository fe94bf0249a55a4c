// node run.mjs TEST   runs one test. If it fails, the exit code is 1, and there is a screenshot of every window.
import { tmpdir } from "node:os";
import { join } from "node:path";

import * as buying from "./buying.mjs";
import * as draws from "./draws.mjs";
import * as languages from "./languages.mjs";
import * as layout from "./layout.mjs";
import * as ownSite from "./own_site.mjs";
import * as passkeys from "./passkeys.mjs";
import * as pictures from "./pictures.mjs";
import * as previews from "./previews.mjs";
import * as reach from "./reach.mjs";
import * as running from "./running.mjs";
import * as sale from "./sale.mjs";
import { open } from "./shop.mjs";

const name = process.argv[2];
const test = { ...buying, ...draws, ...languages, ...running, ...layout, ...ownSite, ...passkeys, ...pictures, ...previews, ...reach, ...sale }[name];
if (!test) throw new Error(`there is no test ${name}`);
const browser = await open({ withAlerts: test.withAlerts });
try {
  await test(browser);
} catch (error) {
  console.error(`${name}: ${error.stack}`);
  for (const [place, page] of browser.contexts.flatMap((context) => context.pages()).entries()) {
    const picture = join(tmpdir(), `livedrop-${name}-${place}.png`);
    await page.screenshot({ path: picture, fullPage: true }).catch(() => {});
    console.error(`window ${place} at ${page.url()}: ${picture}`);
  }
  process.exitCode = 1;
} finally {
  await browser.close();
}
