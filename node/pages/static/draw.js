// Repeats a draw in the browser: the root of the list, the number of the beacon, and the order that follows from both.
// For a waiting room: its key, and the order that follows from it. For both: whether the ledger keeps to that order.
(() => {
  "use strict";
  const { verifier } = document.currentScript.dataset;
  const [button, progress, findings] = ["check", "progress", "findings"].map((id) => document.getElementById(id));
  const { list, ledger, alias, place } = button.dataset;
  const isRoom = Boolean(document.getElementById("key-hash"));
  const { lang } = document.documentElement;
  const texts = JSON.parse(findings.dataset.texts);
  // Of drand's network for everybody, as drand publishes it.
  const NETWORK = { genesis: 1692803367, period: 3, key: "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a" };
  // Hashes that the browser is asked for at a time, so that the page can be used meanwhile.
  const BATCH = 2048;

  const text = (letters) => new TextEncoder().encode(letters);
  const toHex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
  const fromHex = (digits) => Uint8Array.from(digits.match(/../g), (pair) => parseInt(pair, 16));
  const t = (id, values) => texts[id].replace(/\{(\w+)\}/g, (_, name) => values[name]);
  const number = (count) => count.toLocaleString(lang);
  const rules = new Intl.PluralRules(lang, { type: "ordinal" });
  const ordinal = (count) => texts[rules.select(count)].replace(/\d+/, number(count));
  // As shop.js writes times.
  const language = [...navigator.languages, "en-GB"].find((tag) => tag.split("-")[0] === lang) ?? lang;

  const sha = async (...parts) => {
    const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
    parts.reduce((at, part) => { whole.set(part, at); return at + part.length; }, 0);
    return new Uint8Array(await crypto.subtle.digest("SHA-256", whole));
  };

  // The hashes of as many inputs, one after the other.
  const hashAll = async (count, input) => {
    const hashes = new Uint8Array(count * 32);
    for (let from = 0; from < count; from += BATCH) {
      const batch = Array.from({ length: Math.min(BATCH, count - from) }, (_, index) => sha(...input(from + index)));
      (await Promise.all(batch)).forEach((hash, index) => hashes.set(hash, (from + index) * 32));
      progress.value += batch.length;
    }
    return hashes;
  };

  // The Merkle tree of RFC 6962, section 2.1, level by level.
  const rootOf = async (lines) => {
    let level = await hashAll(lines.length, (index) => [[0], text(lines[index])]);
    while (level.length > 32) {
      const [below, pairs] = [level, level.length >> 6];
      level = new Uint8Array(below.length - pairs * 32);
      level.set(await hashAll(pairs, (index) => [[1], below.subarray(index * 64, index * 64 + 64)]));
      // The last one without a partner moves up as it is.
      level.set(below.subarray(pairs * 64), pairs * 32);
    }
    return level.length ? level : sha();
  };

  // All who take part, in their order.
  const orderOf = async (entries, seed) => {
    const people = [];
    for (const line of entries) {
      const [name, variant, quantity, standing] = line.split(" ");
      if (standing !== "in") continue;
      const field = (key) => line.split(` ${key}=`)[1]?.split(" ")[0].split(",") ?? [];
      const quantities = [quantity, ...field("quantities")];
      const picks = [variant, ...field("choices")].map((item, at) => ({ item, missing: Number(quantities[at] ?? quantity) }));
      people.push({ name, variant, picks, upTo: field("up_to")[0] });
    }
    const hashes = new DataView((await hashAll(people.length, (index) => [seed, text(people[index].name)])).buffer);
    people.forEach((person, index) => { person.at = hashes.getBigUint64(index * 32) >> 1n; });
    const isBefore = (one, other) => (one.at === other.at ? one.name < other.name : one.at < other.at);
    return people.sort((one, other) => (isBefore(one, other) ? -1 : 1));
  };

  // Whether a log entry has an offer or a purchase. In a swap, the buyer gives back as many units as they get.
  const hasSale = (logEntry) => {
    const gains = new Map();
    for (const { kind, units, name } of logEntry) {
      if (kind === "offered") return true;
      if (kind === "held") gains.set(name, (gains.get(name) ?? 0) + units);
      if (kind === "given_back") gains.set(name, (gains.get(name) ?? 0) - units);
    }
    return [...gains.values()].some((units) => units > 0);
  };

  // Nobody gets an item while an entrant waits for it who has had fewer turns, or as many and has an earlier rank. Returns the
  // number of entrants with an offer, or a line that breaks the rules and whom it skips.
  const compareOffers = (order, exempt, changes) => {
    const entrants = new Map();
    const queues = {};
    for (const [rank, person] of order.entries()) {
      const entrant = { ...person, rank, turns: 0, isExempt: exempt.has(person.name) };
      entrants.set(entrant.name, entrant);
      for (const pick of entrant.picks) (queues[pick.item] ??= { places: [], head: 0 }).places.push({ entrant, pick, round: 0 });
    }
    // The round in which an entrant can get these units. The rest of a pick keeps its round.
    const roundFor = ({ turns, upTo = 1 }, pick, units) =>
      pick?.missing >= units ? pick.begunIn ?? (turns < upTo ? turns : undefined) : undefined;
    // The first place at which an entrant is certain to wait. An entry without `up_to` may be of version 0.4.0, which kept no
    // place for the rest of a pick.
    const firstFor = (item) => {
      for (const queue = queues[item]; queue?.places[queue.head]; queue.head++) {
        const { entrant, pick, round } = queue.places[queue.head];
        if (entrant.isExempt || (!entrant.upTo && "begunIn" in pick)) continue;
        const now = roundFor(entrant, pick, 1);
        if (now === round) return { entrant, round };
        if (now > round) queue.places.push({ entrant, pick, round: round + 1 });
      }
    };
    const free = {};
    // The picks that a turn should have served instead.
    const betterPicks = ({ picks, upTo }, chosen, units) => picks.filter((pick, at) => {
      const isPartial = units < chosen.missing;
      const isWhole = free[pick.item] >= pick.missing;
      if (pick === chosen || "begunIn" in pick) return false;
      return at < picks.indexOf(chosen) ? isWhole || (isPartial && free[pick.item] > 0) : upTo && isPartial && isWhole;
    });
    const logEntries = new Map();
    for (const change of changes) {
      if (!logEntries.has(change.index)) logEntries.set(change.index, []);
      logEntries.get(change.index).push(change);
    }
    // After the last sale the drop may be over, and then a swap passes nobody.
    const whileSelling = [...logEntries.values()];
    while (whileSelling.length && !hasSale(whileSelling.at(-1))) whileSelling.pop();
    const served = new Set();
    // Only the offers of a log entry are in the order of time. The rest is taken in the order that favours the shop.
    for (const logEntry of whileSelling) {
      const lastTaken = {};
      for (const { line, kind, item, units, takes } of logEntry) {
        if (kind === "stocked") free[item] = units;
        if (kind === "set_aside") free[item] -= units;
        if (takes) lastTaken[item] = line;
      }
      for (const { line, item, units, name } of logEntry.filter(({ kind }) => kind === "offered")) {
        const entrant = entrants.get(name);
        const pick = entrant?.picks.find((other) => other.item === item);
        const round = pick && roundFor(entrant, pick, units);
        const first = firstFor(item);
        const isInTurn = !first || round < first.round || (round === first.round && entrant.rank <= first.entrant.rank);
        if (!isInTurn) return { line, skipped: first.entrant.name };
        if (entrant) served.add(name);
        if (round !== undefined && !("begunIn" in pick)) {
          // The ledger does not show that an item is taken down. One that this log entry hands out is not.
          const better = !entrant.isExempt && betterPicks(entrant, pick, units).find((other) => lastTaken[other.item]);
          if (better) return { line: Math.max(line, lastTaken[better.item]), skipped: name };
          pick.begunIn = round;
          // An exempt entrant may have given this pick up and got it as a latecomer, which costs no turn.
          if (first || !entrant.isExempt) entrant.turns++;
        }
        if (round !== undefined) pick.missing -= units;
        free[item] -= units;
      }
      for (const { line, kind, item, units } of logEntry) {
        if (kind === "restocked" || kind === "given_back") free[item] += units;
        if (kind !== "held") continue;
        free[item] -= units;
        const first = firstFor(item);
        if (first) return { line, skipped: first.entrant.name };
      }
    }
    return { served: served.size };
  };

  // By the network's own program, which asks no server here.
  const isGenuine = async ({ public_key, round, signature }, randomness) => {
    const { fetchBeacon } = await import(verifier);
    const info = { public_key, schemeID: "bls-unchained-g1-rfc9380" };
    const beacon = { round, randomness: toHex(randomness), signature };
    const client = { options: {}, get: async () => beacon, chain: () => ({ info: async () => info }) };
    return fetchBeacon(client, round).then(() => true, () => false);
  };

  let isRight;
  const say = (isGood, sentence) => {
    isRight &&= isGood;
    findings.append(Object.assign(document.createElement("li"), { className: isGood ? "done" : "wrong", textContent: sentence }));
  };

  const checkBeacon = async (draw, randomness) => {
    const at = new Date((NETWORK.genesis + (draw.round - 1) * NETWORK.period) * 1000);
    const values = { round: number(draw.round), time: at.toLocaleString(language) };
    if (!await isGenuine(draw, randomness)) {
      say(false, t("draw-finds-other-number", values));
    } else if (draw.public_key === NETWORK.key) {
      const isLater = at > new Date(draw.closed_at);
      say(isLater, t(isLater ? "draw-finds-number" : "draw-finds-early-number", values));
    } else {
      say(true, t("demo" in button.dataset ? "draw-finds-demo-number" : "draw-finds-own-number", values));
    }
  };

  const checkPlace = (order, skus, id) => {
    const own = order.find(({ name }) => name === alias);
    if (!own) return;
    const found = order.filter(({ picks }) => picks.some(({ item }) => item === own.variant)).indexOf(own) + 1;
    const isSame = !place || found === Number(place);
    const values = { place: ordinal(found), size: skus[own.variant] };
    const sentence = t(skus.length > 1 ? `${id}-for` : id, values);
    say(isSame, isSame ? sentence : `${sentence} ${t(isRoom ? "shuffle-finds-other-place" : "draw-finds-other-place", { place: ordinal(Number(place)) })}`);
  };

  const checkEntry = (entries) => {
    if (alias && !entries.some((line) => line.startsWith(`${alias} `))) say(false, t("draw-finds-no-entry"));
  };

  const tellPassedOver = (aliases) => {
    if (!aliases.length) return;
    const sentence = t("shuffle-finds-passed-over", { count: number(aliases.length) });
    say(true, aliases.includes(alias) ? `${sentence} ${t("shuffle-finds-you-passed-over")}` : sentence);
  };

  // A draw's file says who was passed over once the drop has ended.
  const checkDrawOffers = async (draw, order) => {
    if (!draw.passed_over) return say(true, t("draw-finds-no-offers"));
    const response = await fetch(ledger);
    if (!response.ok) throw new Error(t("shuffle-finds-nothing"));
    const sales = await response.json();
    progress.max += (draw.passed_over.length + sales.lines.length) * 2;
    if (toHex(await rootOf(draw.passed_over)) !== draw.passed_over_root) return say(false, t("shuffle-finds-other-list"));
    tellPassedOver(draw.passed_over);
    await checkOffers(draw, order, sales);
  };

  const checkDraw = async () => {
    const response = await fetch(list, { cache: "no-cache" });
    if (!response.ok) throw new Error(t("draw-finds-nothing"));
    const draw = await response.json();
    // Leaves, nodes and places.
    progress.max = draw.entries.length * 3;
    const root = await rootOf(draw.entries);
    const isSame = toHex(root) === document.getElementById("root").textContent;
    const values = { count: number(draw.entries.length), root: toHex(root) };
    say(isSame, t(isSame ? "draw-finds-list" : "draw-finds-other-list", values));
    checkEntry(draw.entries);
    if (draw.signature) {
      const randomness = await sha(fromHex(draw.signature));
      await checkBeacon(draw, randomness);
      const seed = await sha(text(draw.drop_id), root, randomness);
      const order = await orderOf(draw.entries, seed);
      checkPlace(order, draw.skus, "draw-finds-place");
      await checkDrawOffers(draw, order);
    } else {
      say(true, t("draw-finds-no-number"));
    }
    say(isRight, t(isRight ? "draw-finds-right" : "draw-finds-wrong"));
  };

  const checkOffers = async (file, order, { lines, root }) => {
    if (toHex(await rootOf(lines)) !== root) return say(false, t("shuffle-finds-other-ledger"));
    const changes = lines.map((line, at) => {
      const [index, , kind, item, units, name] = line.split(" ");
      return { line: at + 1, index, kind, item, units: Number(units), name, takes: kind === "offered" || kind === "held" };
    });
    // A cache may still have the room's file from before the last offers.
    if (isRoom && changes.some(({ takes, index }) => takes && BigInt(index) > BigInt(file.through))) {
      throw new Error(t("shuffle-finds-nothing"));
    }
    const { served, line, skipped } = compareOffers(order, new Set(file.passed_over), changes);
    if (skipped) say(false, t("shuffle-finds-overtaken", { count: number(line), alias: skipped }));
    else say(true, t("shuffle-finds-offers", { count: number(served) }));
  };

  const checkRoom = async () => {
    // The ledger comes first, so that the room's file names all who were passed over in it. It is refused with 409 until
    // the drop has ended.
    const ledgerResponse = await fetch(ledger);
    const response = await fetch(list, { cache: "no-cache" });
    if (!response.ok || !(ledgerResponse.ok || ledgerResponse.status === 409)) throw new Error(t("shuffle-finds-nothing"));
    const room = await response.json();
    const sales = ledgerResponse.ok ? await ledgerResponse.json() : undefined;
    progress.max = room.entries.length * 3 + (room.passed_over.length + (sales?.lines.length ?? 0)) * 2;
    const key = fromHex(room.key);
    const isKey = toHex(await sha(key)) === document.getElementById("key-hash").textContent;
    say(isKey, t(isKey ? "shuffle-finds-key" : "shuffle-finds-other-key"));
    const isList = toHex(await rootOf(room.entries)) === room.root && toHex(await rootOf(room.passed_over)) === room.passed_over_root;
    say(isList, t(isList ? "shuffle-finds-list" : "shuffle-finds-other-list", { count: number(room.entries.length) }));
    checkEntry(room.entries);
    const order = await orderOf(room.entries, key);
    checkPlace(order, room.skus, "shuffle-finds-place");
    tellPassedOver(room.passed_over);
    if (sales) await checkOffers(room, order, sales);
    else say(true, t("shuffle-finds-offers-later"));
    const verdict = sales ? "shuffle-finds-right" : "shuffle-finds-right-so-far";
    say(isRight, t(isRight ? verdict : "draw-finds-wrong"));
  };

  button.hidden = false;
  button.addEventListener("click", async () => {
    findings.replaceChildren();
    [isRight, progress.value, progress.hidden, button.disabled] = [true, 0, false, true];
    try {
      // Browsers compute hashes on safe connections only.
      if (!crypto.subtle) throw new Error(t(isRoom ? "shuffle-finds-no-https" : "draw-finds-no-https"));
      await (isRoom ? checkRoom() : checkDraw());
    } catch ({ message }) {
      say(false, message);
    }
    [progress.hidden, button.disabled] = [true, false];
  });
})();
