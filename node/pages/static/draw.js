// Repeats a draw in the browser: the root of the list, the number of the beacon, and the order that follows from both.
// For a waiting room: its key, the order that follows from it, and whether the ledger keeps to that order.
(() => {
  "use strict";
  const { verifier } = document.currentScript.dataset;
  const [button, progress, findings] = ["check", "progress", "findings"].map((id) => document.getElementById(id));
  const { list, ledger, alias, place } = button.dataset;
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
      const [name, variant, , standing] = line.split(" ");
      const further = line.match(/ choices=(\S+)/)?.[1].split(",") ?? [];
      if (standing === "in") people.push({ name, variant, choices: [variant, ...further] });
    }
    const hashes = new DataView((await hashAll(people.length, (index) => [seed, text(people[index].name)])).buffer);
    people.forEach((person, index) => { person.at = hashes.getBigUint64(index * 32) >> 1n; });
    const isBefore = (one, other) => (one.at === other.at ? one.name < other.name : one.at < other.at);
    return people.sort((one, other) => (isBefore(one, other) ? -1 : 1));
  };

  // Nobody gets a variant while an earlier entrant waits for it. Returns the number of entrants with an offer, or the first
  // line that breaks the rule and whom it skips. A rank is an index in `order`.
  const compareOffers = (order, exempt, changes) => {
    const ranks = new Map(order.map(({ name }, rank) => [name, rank]));
    const wishes = order.map(({ name, choices }) => (exempt.has(name) ? [] : choices));
    // For each variant, the earliest entrant is last.
    const queues = {};
    for (let rank = order.length - 1; rank >= 0; rank--) {
      for (const variant of wishes[rank]) (queues[variant] ??= []).push(rank);
    }
    const logEntries = new Map();
    for (const change of changes) {
      if (!logEntries.has(change.index)) logEntries.set(change.index, []);
      logEntries.get(change.index).push(change);
    }
    const served = new Set();
    // The lines of one log entry count together, since they are sorted by kind and not by time.
    for (const logEntry of logEntries.values()) {
      const takers = logEntry.filter(({ takes }) => takes);
      const preferredBy = {};
      const takerRanks = takers.map(({ kind, variant, name }) => {
        const rank = ranks.get(name);
        if (kind !== "offered" || rank === undefined || served.has(rank)) return Infinity;
        served.add(rank);
        // If the entry also frees units, a better choice may have come back after an entrant took a worse one.
        for (const better of takers.length === logEntry.length ? wishes[rank] : []) {
          if (better === variant) break;
          preferredBy[better] = Math.min(preferredBy[better] ?? rank, rank);
        }
        return rank;
      });
      for (const [at, { line, variant }] of takers.entries()) {
        const queue = queues[variant] ?? [];
        while (served.has(queue.at(-1))) queue.pop();
        const first = Math.min(queue.at(-1) ?? Infinity, preferredBy[variant] ?? Infinity);
        if (first < takerRanks[at]) return { line, skipped: order[first].name };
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
    const found = order.filter(({ choices }) => choices.includes(own.variant)).indexOf(own) + 1;
    const isSame = !place || found === Number(place);
    const values = { place: ordinal(found), size: skus[own.variant] };
    const sentence = t(skus.length > 1 ? `${id}-for` : id, values);
    say(isSame, isSame ? sentence : `${sentence} ${t(ledger ? "shuffle-finds-other-place" : "draw-finds-other-place", { place: ordinal(Number(place)) })}`);
  };

  const checkEntry = (entries) => {
    if (alias && !entries.some((line) => line.startsWith(`${alias} `))) say(false, t("draw-finds-no-entry"));
  };

  const checkDraw = async () => {
    const response = await fetch(list);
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
      checkPlace(await orderOf(draw.entries, seed), draw.skus, "draw-finds-place");
    } else {
      say(true, t("draw-finds-no-number"));
    }
    say(isRight, t(isRight ? "draw-finds-right" : "draw-finds-wrong"));
  };

  const checkOffers = async (room, order, { lines, root }) => {
    if (toHex(await rootOf(lines)) !== root) return say(false, t("shuffle-finds-other-ledger"));
    const changes = lines.map((line, at) => {
      const [index, , kind, variant, , name] = line.split(" ");
      return { line: at + 1, index, kind, variant, name, takes: kind === "offered" || kind === "held" };
    });
    // A cache may still have the room's file from before the last offers.
    if (changes.some(({ takes, index }) => takes && BigInt(index) > BigInt(room.through))) {
      throw new Error(t("shuffle-finds-nothing"));
    }
    const { served, line, skipped } = compareOffers(order, new Set(room.passed_over), changes);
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
    if (room.passed_over.length) {
      const sentence = t("shuffle-finds-passed-over", { count: number(room.passed_over.length) });
      say(true, room.passed_over.includes(alias) ? `${sentence} ${t("shuffle-finds-you-passed-over")}` : sentence);
    }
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
      if (!crypto.subtle) throw new Error(t(ledger ? "shuffle-finds-no-https" : "draw-finds-no-https"));
      await (ledger ? checkRoom() : checkDraw());
    } catch ({ message }) {
      say(false, message);
    }
    [progress.hidden, button.disabled] = [true, false];
  });
})();
