// A draw as people see it: they enter, one is drawn, pays and checks it, and another moves up when the winner does not pay.
import { api, ensure, signUp } from "./shop.mjs";

const { DROP, PEOPLE = "", PASSWORD } = process.env;
/// In the order in which they were drawn, once they are.
const people = PEOPLE.split(" ");

/// Signs in, and comes to the drop.
async function arrive(person, email, options) {
  const page = await person(options);
  await page.goto(`/sign-in?next=/drops/${DROP}`);
  await page.getByLabel("E-mail").fill(email);
  await page.getByLabel("Password").fill(PASSWORD);
  await page.locator("main").getByRole("button", { name: "Sign in", exact: true }).click();
  await page.waitForURL(`**/drops/${DROP}`);
  return page;
}

async function payOffer(page) {
  await page.getByRole("link", { name: "Go to checkout" }).click();
  await page.getByRole("button", { name: /^Pay / }).click();
  await page.locator("#order.good").waitFor();
}

export async function three_people_enter_a_draw({ person }) {
  const enter = async (email, place) => {
    // The last one without scripts.
    const page = await person({ javaScriptEnabled: place < 2 });
    await page.goto(`/drops/${DROP}`);
    ensure(!(await page.getByRole("link", { name: /^Buy for/ }).isVisible()), "it can be bought before the draw");
    await signUp(page, email, PASSWORD, "Enter the draw");
    await page.getByRole("button", { name: "Enter the draw" }).click();
    await page.getByRole("button", { name: "Leave the draw" }).waitFor();
  };
  await Promise.all(people.map(enter));
}

export async function the_winner_pays_and_checks_the_draw({ person }) {
  const page = await arrive(person, people[0]);
  await payOffer(page);
  await page.goto(`/drops/${DROP}`);
  await page.getByRole("link", { name: "Check the draw" }).click();
  await page.getByRole("button", { name: "Check it here" }).click();
  const findings = page.locator("#findings");
  await findings.getByText("All is right.").waitFor();
  const text = await findings.innerText();
  for (const finding of ["The list has 3 entries", "The number is that of round", "You are 1st"]) {
    ensure(text.includes(finding), `${finding} is not among the findings: ${text}`);
  }
}

export async function another_one_waits_behind_the_winner({ person }) {
  const page = await arrive(person, people[1]);
  await page.getByText("You are 2nd of 3.").waitFor();
  ensure(!(await page.getByRole("link", { name: "Go to checkout" }).isVisible()), "the second one has an offer, too");
}

export async function the_next_one_buys_what_was_not_paid({ person }) {
  await payOffer(await arrive(person, people[1]));
}

export async function the_last_one_is_sold_out_and_a_buyer_reads_why({ person }) {
  // Without scripts the page still offers what is gone.
  const page = await arrive(person, people[2], { javaScriptEnabled: false });
  const faster = await api(people[0], PASSWORD);
  await faster("POST", "/v1/orders", { drop_id: DROP, quantity: 1, payment_method: "pm_card_ok" });
  await page.locator("form.buy button").click();
  await page.getByRole("button", { name: "Why?" }).click();
  await page.getByRole("heading", { name: "Why it was sold out" }).waitFor();
  const text = await page.locator("main .lead").innerText();
  ensure(/^You asked in entry [\d,]+\. The last one had gone in /.test(text), text);
}
