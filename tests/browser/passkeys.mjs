// People who sign in without a password, or by more than that. Chromium has a device for tests, which is always touched.
import { createHmac } from "node:crypto";

import { createAccount, nodes } from "./shop.mjs";

const { PERSON, CREATOR, PASSWORD } = process.env;

/// Gives a window a device that checks fingers.
async function plugIn(page) {
  const browser = await page.context().newCDPSession(page);
  await browser.send("WebAuthn.enable");
  const user = { hasUserVerification: true, isUserVerified: true, automaticPresenceSimulation: true };
  const options = { protocol: "ctap2", transport: "internal", hasResidentKey: true, ...user };
  await browser.send("WebAuthn.addVirtualAuthenticator", { options });
}

async function addPasskey(page, name) {
  await page.goto("/settings/sign-in");
  await page.getByLabel("Name").fill(name);
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await page.getByRole("heading", { name }).waitFor();
}

const signedIn = (page) => page.locator("details.me").waitFor();

/// Leaves, and comes back to the page for signing in.
async function signOut(page) {
  await page.locator("details.me summary").click();
  await page.getByRole("button", { name: "Sign out" }).click();
  await page.getByRole("link", { name: "Sign in", exact: true }).click();
}

const press = (page) => page.locator("main").getByRole("button", { name: "Sign in", exact: true }).click();

async function enterPassword(page) {
  await page.getByLabel("E-mail").fill(CREATOR);
  await page.getByLabel("Password").fill(PASSWORD);
  await press(page);
}

/// What an authenticator app shows (RFC 6238). The shop takes each code once, and that of the next half minute already.
function codesOf(secret) {
  const place = (letter) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter).toString(2).padStart(5, "0");
  const key = Buffer.from([...secret].map(place).join("").match(/.{8}/g).map((byte) => parseInt(byte, 2)));
  let step = 0;
  return () => {
    step = Math.max(step + 1, Math.floor(Date.now() / 30_000));
    const time = Buffer.alloc(8);
    time.writeBigUInt64BE(BigInt(step));
    const hash = createHmac("sha1", key).update(time).digest();
    const number = hash.readUInt32BE(hash[19] & 15) & 0x7fffffff;
    return String(number % 1_000_000).padStart(6, "0");
  };
}

export async function a_passkey_brings_people_back_with_one_press({ person }) {
  const page = await person();
  await plugIn(page);
  await page.goto(`${nodes[0].replace("localhost", "127.0.0.1")}/sign-in`);
  await page.getByRole("link", { name: "Open this page at localhost" }).click();
  await page.waitForURL(`${nodes[0]}/sign-in`);
  await page.getByRole("link", { name: "Create an account" }).click();
  await createAccount(page, PERSON, PASSWORD);
  await signedIn(page);
  await addPasskey(page, "Phone");
  await signOut(page);
  await page.getByRole("button", { name: "Sign in with a passkey" }).click();
  await signedIn(page);
}

export async function a_creator_signs_in_by_two_steps({ person }) {
  const page = await person();
  await plugIn(page);
  await page.goto("/sign-in?next=/studio");
  await enterPassword(page);
  await page.getByText("Your shop is worth a second lock").waitFor();
  await page.goto("/settings/sign-in/app");
  const nextCode = codesOf(await page.locator("code[data-copy]").innerText());
  await page.getByRole("textbox", { name: "Code" }).fill(nextCode());
  await page.getByRole("button", { name: "Use this app" }).click();
  await page.waitForURL("**/settings/sign-in");

  await signOut(page);
  await enterPassword(page);
  await page.getByRole("heading", { name: "One more step" }).waitFor();
  await page.getByRole("textbox", { name: "Code" }).fill(nextCode());
  await press(page);
  await signedIn(page);

  await addPasskey(page, "Laptop");
  await signOut(page);
  await enterPassword(page);
  await page.getByRole("button", { name: "Use a passkey" }).click();
  await signedIn(page);
}
