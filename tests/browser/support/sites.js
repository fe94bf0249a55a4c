// Sites of other origins, as creators have them.
import { once } from "node:events";
import { createServer } from "node:http";

import { test as base } from "./fixtures.js";

/** A server with one page, whose `html` the test sets, and with `scripts` by path. */
// biome-ignore lint/correctness/noEmptyPattern: Playwright reads the dependencies of a fixture from this pattern.
async function staticSite({}, use) {
  const site = { html: "", scripts: {} };
  const server = createServer((request, response) => {
    const script = site.scripts[request.url];
    const type = script ? "text/javascript" : "text/html";
    response.writeHead(200, { "content-type": `${type}; charset=utf-8` }).end(script ?? site.html);
  });
  await once(server.listen(0, "localhost"), "listening");
  site.origin = `http://localhost:${server.address().port}`;
  await use(site);
  server.close();
  server.closeAllConnections();
}

export const test = base.extend({ site: staticSite, unlistedSite: staticSite });

/** Clicks a button and returns the window that it opens. */
export async function openPopup(page, name) {
  const [popup] = await Promise.all([page.waitForEvent("popup"), page.getByRole("button", { name }).click()]);
  return popup;
}
