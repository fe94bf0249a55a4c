// A model of how a shop serves a waiting room, with what makes its ledger hard to check: several commands in one log entry,
// items that are taken down, entrants who give picks up or join again, and a swap after the end. It can break one rule.
export const SKUS = ["XS", "S", "M", "L", "XL"];
export const CHANGES = ["later rank", "second helping", "beyond up_to", "latecomer", "purchase", "worse pick"];

const KINDS = ["restocked", "given_back", "held", "offered"];
const LOG_ENTRIES = 25;
// A place is a round times ROUND, plus a rank. Latecomers count from LATE.
const ROUND = 100;
const LATE = 10_000;

/** Returns the ledger's items and lines, who was passed over, and the rule that was broken. */
export function sell(entrants, { random, isOld, plannedChange }) {
  const stock = SKUS.map(() => random(5));
  const available = [...stock];
  const lines = stock.map((units, item) => `1 - stocked ${item} ${units} -`);
  const buyers = entrants.map(({ alias, picks, upTo = 1 }, rank) => ({
    alias,
    rank,
    upTo,
    turns: 0,
    picks: picks.map(({ item, units }) => ({ item, missing: units, place: rank })),
  }));
  const latecomer = { alias: "als_late", picks: [] };
  const everybody = [...buyers, latecomer];
  // Only these give anything up, so that the others are never passed over.
  const fickle = buyers.filter(() => random(3) === 0);
  const passedOver = new Set();
  const holds = [];
  let nextPlace = LATE;
  let takenDown = random(3) ? undefined : random(SKUS.length);
  let changes = [];
  let change;

  const any = (list) => list[random(list.length || 1)];
  const free = (item) => (item === takenDown ? 0 : available[item]);
  const waiters = () =>
    everybody
      .flatMap((buyer) => buyer.picks.map((pick) => ({ buyer, pick })))
      .filter(({ pick }) => pick.place !== undefined && free(pick.item))
      .sort((one, other) => one.pick.place - other.pick.place);

  const record = (kind, item, units, alias) => {
    const takes = kind === "held" || kind === "offered";
    available[item] += takes ? -units : units;
    if (takes) holds.push({ item, units, alias });
    changes.push({ kind, item, text: `${kind} ${item} ${units} ${alias}` });
  };

  const serve = (buyer, pick) => {
    const units = Math.min(pick.missing, free(pick.item));
    record("offered", pick.item, units, buyer.alias);
    const endsRound = !pick.isBegun && pick.place < LATE;
    pick.isBegun = true;
    pick.missing -= units;
    if (!pick.missing || isOld) pick.place = undefined;
    if (!endsRound) return;
    buyer.turns += 1;
    for (const other of buyer.picks.filter(({ isBegun, place }) => !isBegun && place < LATE)) {
      other.place = buyer.turns < buyer.upTo ? buyer.turns * ROUND + buyer.rank : undefined;
    }
  };

  const openPicks = (buyer) => buyer.picks.filter(({ item, isBegun, place }) => !isBegun && place < LATE && free(item));
  const isWhole = ({ item, missing }) => free(item) >= missing;

  const choose = ({ buyer, pick }) => {
    if (pick.isBegun || pick.place >= LATE) return pick;
    return (!isOld && openPicks(buyer).find(isWhole)) || openPicks(buyer)[0];
  };

  /** Breaks the planned rule at the expense of the first waiter. Returns whether that was possible. */
  const cheat = (first) => {
    const { item, place, isBegun } = first.pick;
    if (place >= LATE || isBegun || fickle.includes(first.buyer)) return false;
    const others = buyers.filter((buyer) => buyer !== first.buyer && !fickle.includes(buyer));
    const wants = (buyer) => buyer.picks.some((pick) => pick.item === item && !pick.isBegun);
    const favourite = {
      "later rank": others.find((buyer) => wants(buyer) && buyer.turns === first.buyer.turns),
      "second helping": others.find(
        (buyer) => wants(buyer) && buyer.turns > first.buyer.turns && buyer.turns < buyer.upTo,
      ),
      "beyond up_to": others.find((buyer) => wants(buyer) && buyer.turns === buyer.upTo),
      latecomer,
    }[plannedChange];
    if (favourite) {
      record("offered", item, 1, favourite.alias);
      return true;
    }
    if (plannedChange === "purchase") {
      record("held", item, 1, latecomer.alias);
      return true;
    }
    // Units that this log entry has freed may have come too late for the turn.
    const [best, worse] = openPicks(first.buyer).filter(isWhole);
    if (plannedChange !== "worse pick" || !worse || changes.some(({ kind }) => kind !== "offered")) return false;
    serve(first.buyer, worse);
    record("offered", best.item, 1, latecomer.alias);
    return true;
  };

  const makeOffers = () => {
    for (let left = 1 + random(8); left && waiters().length && !change; left--) {
      const [first] = waiters();
      if (plannedChange && cheat(first)) change = plannedChange;
      else serve(first.buyer, choose(first));
    }
  };

  const giveUp = (buyer, item) => {
    for (const pick of buyer.picks.filter((other) => other.item === item)) {
      if (pick.place < LATE) passedOver.add(buyer.alias);
      pick.place = undefined;
    }
  };
  const waitsFor = (buyer, item) => buyer.picks.some((pick) => pick.item === item && pick.place !== undefined);
  const join = (buyer, item) => {
    if (!waitsFor(buyer, item)) buyer.picks.push({ item, missing: 1 + random(2), place: nextPlace++ });
  };

  const commands = [
    function restock(item) {
      const units = 1 + random(2);
      stock[item] += units;
      record("restocked", item, units, "-");
    },
    function giveBack() {
      const hold = any(holds);
      const buyer = everybody.find(({ alias }) => alias === hold?.alias);
      if (!buyer || (waitsFor(buyer, hold.item) && !fickle.includes(buyer))) return;
      holds.splice(holds.indexOf(hold), 1);
      giveUp(buyer, hold.item);
      record("given_back", hold.item, hold.units, hold.alias);
    },
    function purchase(item) {
      if (free(item) && !everybody.some((buyer) => waitsFor(buyer, item)))
        record("held", item, 1, any(everybody).alias);
    },
    function joinWaitlist(item) {
      join(any(everybody), item);
    },
    function pickAgain(item) {
      const buyer = any(fickle);
      if (!buyer) return;
      giveUp(buyer, item);
      join(buyer, item);
    },
  ];

  for (let index = 10; index < 10 + LOG_ENTRIES && !change; index++) {
    changes = [];
    if (random(8) === 0) takenDown = undefined;
    makeOffers();
    for (let left = random(4); left && !change; left--) {
      any(commands)(random(SKUS.length));
      makeOffers();
    }
    changes.sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
    lines.push(...changes.map(({ text }) => `${index} - ${text}`));
  }

  // Nobody waits after the end, so a unit that comes back then can be swapped for.
  const [unpaid, paid] = holds;
  if (paid && paid.item !== unpaid.item) {
    changes = [];
    record("given_back", unpaid.item, unpaid.units, unpaid.alias);
    record("given_back", paid.item, 1, paid.alias);
    record("held", unpaid.item, 1, paid.alias);
    lines.push(...changes.map(({ text }) => `${10 + LOG_ENTRIES} - ${text}`));
  }

  const items = SKUS.map((sku, item) => {
    return { sku, stock: stock[item], available: available[item], held: 0, sold: stock[item] - available[item] };
  });
  return { items, lines, passedOver: [...passedOver].sort(), change };
}
