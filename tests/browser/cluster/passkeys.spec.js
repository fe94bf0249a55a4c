// Passkeys and two-factor authentication, with Chromium's virtual authenticator.
// tests/external/passkeys.rs runs these tests.
import { createHmac } from "node:crypto";

import { expect, test } from "../support/fixtures.js";
import { expectSignedIn, signInButton, signInLink, signOut, submitSignIn, submitSignUp } from "../support/steps.js";

const { PERSON, CREATOR, PASSWORD } = process.env;

test.beforeEach(async ({ page }) => {
  const session = await page.context().newCDPSession(page);
  await session.send("WebAuthn.enable");
  await session.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
});

async function addPasskey(page, name) {
  await page.goto("/settings/sign-in");
  await page.getByLabel("Name").fill(name);
  await page.getByRole("button", { name: "Add a passkey" }).click();
  await expect(page.getByRole("heading", { name })).toBeVisible();
}

async function returnToSignIn(page) {
  await signOut(page);
  await signInLink(page).click();
  await page.waitForURL((url) => url.pathname === "/sign-in");
}

/** Returns a function that generates TOTP codes (RFC 6238). The shop accepts each code once, and one step early. */
function authenticatorApp(secret) {
  const bitsOf = (letter) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter).toString(2).padStart(5, "0");
  const bits = [...secret].map(bitsOf).join("");
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => Number.parseInt(byte, 2)));
  let step = 0;
  return () => {
    step = Math.max(step + 1, Math.floor(Date.now() / 30_000));
    const counter = Buffer.alloc(8);
    counter.writeBigUInt64BE(BigInt(step));
    const hash = createHmac("sha1", key).update(counter).digest();
    const number = hash.readUInt32BE(hash[19] & 15) & 0x7fffffff;
    return String(number % 1_000_000).padStart(6, "0");
  };
}

test("a passkey signs in with one click", async ({ page, baseURL }) => {
  await page.goto(`${baseURL.replace("localhost", "127.0.0.1")}/sign-in`);
  await page.getByRole("link", { name: "Open this page at localhost" }).click();
  await page.waitForURL(`${baseURL}/sign-in`);
  await page.getByRole("link", { name: "Create an account" }).click();
  await submitSignUp(page, PERSON, PASSWORD);
  await expectSignedIn(page);
  await addPasskey(page, "Phone");
  await returnToSignIn(page);
  await page.getByRole("button", { name: "Sign in with a passkey" }).click();
  await expectSignedIn(page);
});

test("a seller signs in with two factors", async ({ page }) => {
  const codeField = page.getByRole("textbox", { name: "Code" });
  await page.goto("/sign-in?next=/studio");
  await submitSignIn(page, CREATOR, PASSWORD);
  await expect(page.getByRole("link", { name: "Turn on two-factor authentication" })).toBeVisible();
  await page.goto("/settings/sign-in/app");
  const nextCode = authenticatorApp(await page.locator("code[data-copy]").innerText());
  await codeField.fill(nextCode());
  await page.getByRole("button", { name: "Verify and turn on" }).click();
  await page.waitForURL("**/settings/sign-in");

  await returnToSignIn(page);
  await submitSignIn(page, CREATOR, PASSWORD);
  await expect(page.getByRole("heading", { name: "Two-factor authentication" })).toBeVisible();
  await codeField.fill(nextCode());
  await signInButton(page).click();
  await expectSignedIn(page);

  await addPasskey(page, "Laptop");
  await returnToSignIn(page);
  await submitSignIn(page, CREATOR, PASSWORD);
  await page.getByRole("button", { name: "Use a passkey" }).click();
  await expectSignedIn(page);
});
