// node check.mjs   reads a JSON list of [public key, round, signature], and prints which are genuine, by drand-client.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const program = join(process.env.DRAND_CLIENT, "build/esm/index.mjs");
const { fetchBeacon } = await import(pathToFileURL(program));

async function isGenuine([public_key, round, signature]) {
  const randomness = Buffer.from(await crypto.subtle.digest("SHA-256", Buffer.from(signature, "hex"))).toString("hex");
  // Its client would ask the network: this one has the answer.
  const chain = { info: async () => ({ public_key, schemeID: "bls-unchained-g1-rfc9380" }) };
  const client = { options: {}, chain: () => chain, get: async () => ({ round, randomness, signature }) };
  return fetchBeacon(client, round).then(() => true, () => false);
}

const answers = [];
for (const beacon of JSON.parse(readFileSync(0, "utf8"))) answers.push(await isGenuine(beacon));
console.log(JSON.stringify(answers));
