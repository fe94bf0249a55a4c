// node rooms.mjs SCRIPT FOLDER COUNT   makes up waiting rooms and their ledgers, and has the script of the page check them.
// The first room is a real one of version 0.4.0. Writes room-N.json and ledger-N.json, and prints a JSON list of
// { change, isAccepted }.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { CHANGES, SKUS, sell } from "./shop.mjs";

const [script, folder, count] = process.argv.slice(2);
const ENTRANTS = 8;

const sha = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest();

function tree(lines) {
  if (lines.length < 2) return lines.length ? sha("\x00", lines[0]) : sha();
  const half = 2 ** Math.floor(Math.log2(lines.length - 1));
  return sha("\x01", tree(lines.slice(0, half)), tree(lines.slice(half)));
}

/** Returns a function that gives whole numbers below its argument. They follow from the key. */
function randomNumbers(key) {
  let calls = 0;
  return (below) => sha(key, String(calls++)).readUInt32BE() % below;
}

/** The entrants in their order. Those without `upTo` have entered with choices. */
function rankedEntrants(key, random, isOld) {
  const entrants = Array.from({ length: ENTRANTS }, (_, number) => {
    const alias = `als_${String(number).padStart(26, "0")}`;
    const hasList = !isOld && random(4) > 0;
    const first = random(SKUS.length);
    const units = 1 + random(2);
    const picks = Array.from({ length: 1 + random(4) }, (_, at) => ({
      item: (first + at) % SKUS.length,
      units: hasList ? 1 + random(2) : units,
    }));
    return { alias, picks, upTo: hasList ? 1 + random(picks.length) : undefined };
  });
  return entrants.sort((one, other) => Buffer.compare(sha(key, one.alias), sha(key, other.alias)));
}

function entryLine({ alias, picks: [first, ...further], upTo }) {
  const words = [alias, first.item, first.units, "in", "mail"];
  if (further.length) words.push(`choices=${further.map(({ item }) => item)}`);
  if (further.length && upTo) words.push(`quantities=${further.map(({ units }) => units)}`);
  if (upTo) words.push(`up_to=${upTo}`);
  return words.join(" ");
}

/** In every second room, the shop breaks a rule if it has the opportunity. */
function makeFiles(number) {
  const key = sha(`room ${number}`);
  const random = randomNumbers(key);
  const isOld = number % 7 === 0;
  const entrants = rankedEntrants(key, random, isOld);
  const plannedChange = number % 2 ? CHANGES[(number >> 1) % CHANGES.length] : undefined;
  const { items, lines, passedOver, change } = sell(entrants, { random, isOld, plannedChange });
  const entries = entrants.map(entryLine).sort();
  const common = { drop_id: "drp_1", through: "1000", skus: SKUS, statement: "", statement_key: "" };
  const room = {
    ...common,
    closed_at: "2027-03-05T17:00:00.000Z",
    key: key.toString("hex"),
    key_hash: sha(key).toString("hex"),
    entries,
    passed_over: passedOver,
    root: tree(entries).toString("hex"),
    passed_over_root: tree(passedOver).toString("hex"),
  };
  const ledger = { ...common, set_aside: 0, items, lines, root: tree(lines).toString("hex") };
  const { alias, picks } = entrants.at(-1);
  const place = entrants.filter((entrant) => entrant.picks.some(({ item }) => item === picks[0].item)).length;
  return { files: { room, ledger }, visitor: { alias, place }, change };
}

function releasedFiles() {
  const read = (name) => JSON.parse(readFileSync(new URL(`0.4.0/${name}.json`, import.meta.url), "utf8"));
  return { files: { room: read("room"), ledger: read("ledger") }, visitor: {} };
}

/** Presses the button of a page that has only what the script uses. Each text is its id. */
async function isAcceptedByPage(files, visitor) {
  const source = readFileSync(script, "utf8");
  const ids = [...source.matchAll(/"((?:draw|shuffle)-finds-[a-z-]+)"/g)].flatMap(([, id]) => [id, `${id}-for`]);
  const texts = Object.fromEntries([...ids, "one", "two", "few", "other"].map((id) => [id, id]));
  const said = [];
  let click;
  const elements = {
    check: {
      dataset: { list: "room", ledger: "ledger", ...visitor },
      addEventListener: (_, listener) => {
        click = listener;
      },
    },
    progress: {},
    findings: { dataset: { texts: JSON.stringify(texts) }, append: (item) => said.push(item), replaceChildren() {} },
    "key-hash": { textContent: files.room.key_hash },
  };
  const document = {
    currentScript: { dataset: {} },
    documentElement: { lang: "en" },
    getElementById: (id) => elements[id],
    createElement: () => ({}),
  };
  const fetch = async (name) => Response.json(files[name]);
  runInNewContext(source, { document, navigator: { languages: [] }, fetch, crypto, TextEncoder });
  await click();
  const wrong = said.filter(({ className }) => className === "wrong").map(({ textContent }) => textContent);
  if (said.at(-1).textContent === "shuffle-finds-right") return true;
  if (`${wrong}` === "shuffle-finds-overtaken,draw-finds-wrong") return false;
  throw new Error(`the page says: ${wrong}`);
}

const verdicts = [];
for (let number = 0; number < Number(count); number++) {
  const { files, visitor, change } = number ? makeFiles(number) : releasedFiles();
  for (const name of ["room", "ledger"])
    writeFileSync(join(folder, `${name}-${number}.json`), JSON.stringify(files[name]));
  verdicts.push({ change, isAccepted: await isAcceptedByPage(files, visitor) });
}
console.log(JSON.stringify(verdicts));
