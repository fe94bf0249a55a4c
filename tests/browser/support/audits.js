// Checks of a loaded page. Each returns its findings as a list of strings.
import { readFileSync } from "node:fs";

const AXE = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");

/** What axe finds. */
export async function accessibilityViolations(page) {
  // The content security policy forbids a script tag.
  if (await page.evaluate(() => !window.axe)) await page.evaluate(AXE);
  const options = { resultTypes: ["violations"] };
  const violations = await page.evaluate(async (options) => (await axe.run(document, options)).violations, options);
  return violations.map(({ id, nodes }) => {
    const examples = nodes.slice(0, 3).map((node) => node.html.slice(0, 160));
    return `${id}: ${examples.join(" | ")}`;
  });
}

/** Whether the page can be scrolled sideways. */
export async function horizontalScroll(page) {
  const pixels = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
  return pixels > 0 ? [`${pixels} pixels too wide`] : [];
}

/** Horizontal scrolling, and visible elements outside of the viewport. */
export async function overflow(page) {
  const elements = await page.evaluate(() => {
    const pageWidth = document.documentElement.clientWidth;
    // A backdrop and the pictures of a banner are clipped on purpose. The elements that clip them are still checked.
    const exempt = ".unseen, .skip, .wide, svg, [hidden], .backdrop, .banner img";
    const isHidden = (element) => element.closest(exempt) || !element.checkVisibility();
    const sticksOut = ({ left, right, width }) => width > 0 && (left < -1 || right > pageWidth + 1);
    return [...document.body.querySelectorAll("*")]
      .filter((element) => sticksOut(element.getBoundingClientRect()) && !isHidden(element))
      .slice(0, 3)
      .map((element) => `sticks out: ${element.outerHTML.slice(0, 120)}`);
  });
  return [...(await horizontalScroll(page)), ...elements];
}

/** Runs `check` with each font size of the browser's settings, which differs from zooming. */
export async function withFontSizes(page, sizes, check) {
  const session = await page.context().newCDPSession(page);
  for (const size of sizes) {
    await session.send("Page.setFontSizes", { fontSizes: { standard: size, fixed: size } });
    await check(size);
  }
  await session.detach();
}
