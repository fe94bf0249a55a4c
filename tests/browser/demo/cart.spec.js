// A potter publishes thirty one-off pieces, and a stranger on a phone buys three with one payment.
import { accessibilityViolations, horizontalScroll } from "../support/audits.js";
import { expect, test } from "../support/fixtures.js";
import { expectDemand, setLimit } from "../support/month.js";
import * as selling from "../support/selling.js";
import { isLiveStreamOf } from "../support/steps.js";

const { addButton, capture, cell, expectInCart, PHONE } = selling;
const PIECES = 30;
const DESK = { width: 1280, height: 800 };

const audit = async (page) =>
  expect([...(await accessibilityViolations(page)), ...(await horizontalScroll(page))]).toEqual([]);

test("thirty pieces go from photos to a parcel", async ({ page: potter, newVisitor }) => {
  const photos = await selling.takePhotos(newVisitor, ["cup", "vessel", "pot"], PIECES);
  await potter.setViewportSize(DESK);
  await selling.signUpAsSeller(potter, "Pottery");
  let screens = 1;
  potter.on("load", () => {
    screens += 1;
  });
  await selling.startWithPhotos(potter, photos);
  for (let row = 1; row <= PIECES; row += 1) {
    await cell(potter, "Name", row).fill(`Piece ${row}`);
    await cell(potter, "Price", row).fill(String(40 + row));
    await cell(potter, "Description", row).fill(`Stoneware with an ash glaze, fired with wood. ${8 + row} cm high.`);
  }
  await potter.getByLabel("Title (optional)").fill("Spring firing");
  await expectDemand(potter, "rush");
  await setLimit(potter, 4);
  await selling.shipToGermany(potter, "6.90", "1.50");
  await selling.waitForUploads(potter);
  await capture(potter, "planner-thirty-desk", { fullPage: true });
  const bottom = await potter.locator(".pieces").evaluate((table) => table.getBoundingClientRect().bottom + scrollY);
  expect(bottom, "the end of the table on the page").toBeLessThanOrEqual(2 * DESK.height);
  await potter.setViewportSize(PHONE.viewport);
  await capture(potter, "planner-thirty-phone", { fullPage: true });
  await audit(potter);
  await potter.setViewportSize(DESK);
  await potter.getByRole("button", { name: "Preview" }).click();
  await expect(potter.locator("#preview")).toContainText("Piece 30");
  await capture(potter, "potter-preview");
  const dropId = await selling.publish(potter);
  expect(screens, "screens from the studio's start to the published drop").toBeLessThanOrEqual(4);
  await capture(potter, "potter-published", { fullPage: true });

  const onlooker = await newVisitor();
  await Promise.all([onlooker.waitForResponse(isLiveStreamOf(dropId)), onlooker.goto(`/drops/${dropId}`)]);
  const availability = (piece) => onlooker.locator(`.pick[data-item="${piece - 1}"] .avail`);

  const buyer = await newVisitor(PHONE);
  await buyer.goto(`/drops/${dropId}`);
  await capture(buyer, "potter-grid");
  await selling.addAsStranger(buyer, "Piece 2");
  for (const [index, piece] of [9, 17, 28].entries()) {
    await addButton(buyer, `Piece ${piece}`).click();
    await expectInCart(buyer, index + 2);
  }
  await expect(buyer.locator("#item-27"), "a press keeps the place in the grid").toBeInViewport();
  await expect(buyer.getByRole("link", { name: "Checkout" })).toBeInViewport({ ratio: 1 });
  await expect(availability(17)).toHaveText("In someone's cart");
  await capture(buyer, "potter-cart");
  await capture(onlooker, "potter-onlooker");
  await audit(buyer);

  await selling.goToCheckout(buyer);
  await selling.fillAddress(buyer);
  buyer.once("dialog", (question) => question.accept());
  await buyer.getByRole("group", { name: "Piece 17" }).getByRole("button", { name: "Remove" }).click();
  await expect(availability(17)).toHaveText("Only one");
  await expect(buyer.getByRole("group", { name: "Piece 17" })).toHaveCount(0);
  await expect(buyer.locator("#checkout [name=city]")).toHaveValue("Dresden");
  await capture(buyer, "potter-checkout", { fullPage: true });
  await audit(buyer);
  // 42 + 49 + 68, and shipping of 6.90 + 2 × 1.50.
  await selling.payTotal(buyer, "€168.90");
  await capture(buyer, "potter-paid", { fullPage: true });
  for (const piece of [2, 9, 28]) await expect(availability(piece)).toHaveText("Sold");

  await selling.shipOrder(potter);
});
