// People enter a draw, the winner pays and checks it, and another moves up when a winner does not pay.
// tests/external/draws.rs runs these tests in order and moves the clocks between them.
import { apiClient, placeOrder } from "../support/api.js";
import { expect, test } from "../support/fixtures.js";
import { pay, reserveButton, signIn, signUpFromDrop } from "../support/steps.js";

const { DROP, PEOPLE = "", PASSWORD } = process.env;
/** Email addresses. After the draw they are in the order in which they were drawn. */
const people = PEOPLE.split(" ");

const openDropAs = (page, email) => signIn(page, email, PASSWORD, `/drops/${DROP}`);
const checkoutLink = (page) => page.getByRole("link", { name: "Checkout" });

test("three people enter a draw", async ({ newVisitor }) => {
  const enter = async (email, index) => {
    const page = await newVisitor({ javaScriptEnabled: index < 2 });
    await page.goto(`/drops/${DROP}`);
    await expect(reserveButton(page)).toBeHidden();
    await signUpFromDrop(page, email, PASSWORD);
    await page.getByRole("button", { name: "Enter the draw" }).click();
    await expect(page.getByRole("button", { name: "Leave the draw" })).toBeVisible();
  };
  await Promise.all(people.map(enter));
});

test("the winner pays and checks the draw", async ({ page }) => {
  await openDropAs(page, people[0]);
  await expect(page.getByRole("heading", { name: "It's yours" })).toBeVisible();
  await checkoutLink(page).click();
  await pay(page);
  await page.goto(`/drops/${DROP}`);
  await page.getByRole("link", { name: "Verify the draw" }).click();
  await page.waitForURL((url) => url.pathname.endsWith("/draw"));
  await page.getByRole("button", { name: "Verify the draw" }).click();
  for (const text of ["Draw verified", "Entries in the list: 3", "The random number is from", "You were drawn 1st"]) {
    await expect(page.locator("#findings")).toContainText(text, { useInnerText: true });
  }
});

test("the runner-up waits behind the winner", async ({ page }) => {
  await openDropAs(page, people[1]);
  await expect(page.locator("main").getByText("You're on the waitlist, 1st in line.")).toBeVisible();
  await expect(checkoutLink(page)).toBeHidden();
});

test("the runner-up buys what the winner did not pay for", async ({ page }) => {
  await openDropAs(page, people[1]);
  await checkoutLink(page).click();
  await pay(page);
});

test("a buyer who is too late reads why", async ({ newVisitor }) => {
  // Without JavaScript the page still offers what is gone.
  const page = await newVisitor({ javaScriptEnabled: false });
  await openDropAs(page, people[2]);
  await placeOrder(await apiClient(people[0], PASSWORD), DROP);
  await reserveButton(page).click();
  await page.getByRole("button", { name: "Why?" }).click();
  await expect(page.getByRole("heading", { name: "Why none were left" })).toBeVisible();
  await expect(page.locator("main .notice")).toHaveText(/^The last one was reserved .* before your request/);
});
