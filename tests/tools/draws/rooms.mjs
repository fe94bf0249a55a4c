// node rooms.mjs SCRIPT FOLDER COUNT   makes up waiting rooms and their ledgers, and has the script of the page check them.
// Writes room-N.json and ledger-N.json, and prints a JSON list of { isChanged, isAccepted }.
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";

const [script, folder, count] = process.argv.slice(2);
const SKUS = ["S", "M", "L"];
const ENTRANTS = 12;

const sha = (...parts) => parts.reduce((hash, part) => hash.update(part), createHash("sha256")).digest();

function tree(lines) {
  if (lines.length < 2) return lines.length ? sha("\x00", lines[0]) : sha();
  const half = 2 ** Math.floor(Math.log2(lines.length - 1));
  return sha("\x01", tree(lines.slice(0, half)), tree(lines.slice(half)));
}

/** The entrants in their order. Their choices follow from the key. */
function rankedEntrants(key) {
  const entrants = Array.from({ length: ENTRANTS }, (_, number) => {
    const alias = `als_${String(number).padStart(26, "0")}`;
    const [first, length, luck] = sha("choices", key, alias);
    const choices = Array.from({ length: 1 + (length % 3) }, (_, at) => (first + at) % SKUS.length);
    return { alias, choices, isPassedOver: luck < 40 };
  });
  return entrants.sort((one, other) => Buffer.compare(sha(key, one.alias), sha(key, other.alias)));
}

/** The opening offers two units of each variant. Then one winner gives theirs back. */
function sell(waiting) {
  const available = SKUS.map(() => 2);
  const lines = SKUS.map((_, variant) => `1 - stocked ${variant} 2 -`);
  const winners = new Map();
  const offer = (index) => {
    for (const { alias, choices } of waiting.filter(({ alias }) => !winners.has(alias))) {
      const variant = choices.find((choice) => available[choice] > 0);
      if (variant === undefined) continue;
      available[variant] -= 1;
      winners.set(alias, variant);
      lines.push(`${index} - offered ${variant} 1 ${alias}`);
    }
  };
  offer(10);
  const [[alias, variant]] = [...winners].sort();
  available[variant] += 1;
  lines.push(`20 - given_back ${variant} 1 ${alias}`);
  offer(20);
  const items = SKUS.map((sku, at) => ({ sku, stock: 2, available: available[at], held: 0, sold: 2 - available[at] }));
  return { items, lines, root: tree(lines).toString("hex") };
}

/** In every second room, the shop serves the last entrant first. */
function makeFiles(number) {
  const key = sha(`room ${number}`);
  const entrants = rankedEntrants(key);
  const waiting = entrants.filter(({ isPassedOver }) => !isPassedOver);
  const sales = sell(number % 2 ? [waiting.at(-1), ...waiting.slice(0, -1)] : waiting);
  const line = ({ alias, choices: [first, ...further] }) =>
    `${alias} ${first} 1 in mail${further.length ? ` choices=${further}` : ""}`;
  const entries = entrants.map(line).sort();
  const passedOver = entrants.flatMap(({ alias, isPassedOver }) => (isPassedOver ? [alias] : [])).sort();
  const common = { drop_id: "drp_1", through: "20", skus: SKUS, statement: "", statement_key: "" };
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
  const isChanged = `${sales.lines.toSorted()}` !== `${sell(waiting).lines.toSorted()}`;
  const { alias, choices } = entrants.at(-1);
  const place = entrants.filter((entrant) => entrant.choices.includes(choices[0])).length;
  return { files: { room, ledger: { ...common, set_aside: 0, ...sales } }, visitor: { alias, place }, isChanged };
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
  const { files, visitor, isChanged } = makeFiles(number);
  for (const name of ["room", "ledger"])
    writeFileSync(join(folder, `${name}-${number}.json`), JSON.stringify(files[name]));
  verdicts.push({ isChanged, isAccepted: await isAcceptedByPage(files, visitor) });
}
console.log(JSON.stringify(verdicts));
