// What a visitor sees of a drop's page without scrolling.
import { expect } from "@playwright/test";

import { accessibilityViolations, horizontalScroll } from "./audits.js";
import { capture } from "./selling.js";

/** Whether all of an element is on the screen, and nothing covers its upper or lower edge. */
export const isInView = (locator) =>
  locator.evaluate((element) =>
    [...element.getClientRects()].every(({ left, width, top, bottom }) =>
      [top + 2, bottom - 2].every((y) => {
        const found = document.elementFromPoint(left + width / 2, y);
        return element.contains(found);
      }),
    ),
  );

export async function expectInView(locator, why) {
  await expect(locator, why).toBeVisible();
  await expect.poll(() => isInView(locator), `${why}: ${locator} is in view`).toBe(true);
}

/**
 * Checks that these texts and locators are in view at the top of the page, audits it in light and dark, and takes a
 * screenshot.
 */
export async function expectFirstScreen(page, name, ...expected) {
  await page.evaluate(() => scrollTo(0, 0));
  for (const one of expected) {
    const isText = typeof one === "string" || one instanceof RegExp;
    await expectInView(isText ? page.locator(".dock").getByText(one).filter({ visible: true }) : one, name);
  }
  for (const colorScheme of ["dark", "light"]) {
    await page.emulateMedia({ colorScheme });
    const findings = [...(await accessibilityViolations(page)), ...(await horizontalScroll(page))];
    expect.soft(findings, `${name}, ${colorScheme}`).toEqual([]);
  }
  await capture(page, name);
}

const PARTS = ".stage, h1, .price, .stock, .sizes .pick, input:not([type=hidden]), select, .status, .tile, .about";

/** Checks that no part of the page changes its place or size while `change` runs. */
export async function expectNothingMoves(page, change) {
  const boxes = () =>
    page.locator(PARTS).evaluateAll((parts) =>
      parts.map((part) => {
        const { x, y, width, height } = part.getBoundingClientRect();
        return `${part.id || part.tagName} ${[x, y, width, height].map(Math.round)}`;
      }),
    );
  const before = await boxes();
  await change();
  expect.soft(await boxes()).toEqual(before);
}

/** Presses Tab until the focus has left the page, and checks that the dock covers none of what gets it. */
export async function expectFocusIsNeverHidden(page) {
  const isCovered = () => {
    const [focused, dock] = [document.activeElement, document.querySelector(".dock")];
    if (focused === document.body) return null;
    const isFixed = getComputedStyle(dock).position === "fixed";
    const { top, bottom } = focused.getBoundingClientRect();
    const limit = isFixed && !dock.contains(focused) ? dock.getBoundingClientRect().top : innerHeight;
    // A photo can be higher than the room above the dock.
    return bottom > limit + 1 && top > limit / 2 ? focused.outerHTML.slice(0, 120) : false;
  };
  await page.locator(".skip").focus();
  let presses = 0;
  for (let covered = false; covered !== null && presses < 80; presses += 1) {
    expect(covered).toBe(false);
    await page.keyboard.press("Tab");
    covered = await page.evaluate(isCovered);
  }
  expect(presses, "elements that got the focus").toBeGreaterThan(8);
}
