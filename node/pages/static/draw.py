import hashlib, json, sys
from collections import defaultdict, deque

def sha(*parts): return hashlib.sha256(b"".join(parts)).digest()

def tree(lines):  # RFC 6962, section 2.1
    if len(lines) < 2: return sha(b"\0", lines[0].encode()) if lines else sha()
    half = 1 << (len(lines) - 1).bit_length() - 1
    return sha(b"\1", tree(lines[:half]), tree(lines[half:]))

def note(*words): print(*words, file=sys.stderr)

LATE = float("inf")  # the round of latecomers and purchases

class Entrant:
    def __init__(self, rank, line, exempt):
        self.alias, item, units, *rest = line.split()
        fields = {name: value.split(",") for name, _, value in (word.partition("=") for word in rest)}
        items = [item, *fields.get("choices", [])]
        self.missing = dict(zip(items, map(int, [units, *fields.get("quantities", [units] * len(items))])))
        self.up_to = int(fields.get("up_to", [1])[0])
        self.may_be_old = "up_to" not in fields  # 0.4.0 offered part of a first choice, and kept no place for the rest
        self.is_exempt = self.alias in exempt
        self.rank, self.turns, self.begun_in = rank, 0, {}

    def round_for(self, item, units):  # the rest of a pick keeps its round
        if units > self.missing.get(item, 0): return LATE
        return self.begun_in.get(item, self.turns if self.turns < self.up_to else LATE)

    def waits_in(self, item):
        return LATE if self.is_exempt or self.may_be_old and item in self.begun_in else self.round_for(item, 1)

    def better_items(self, item, units, free):  # what this turn should have served instead
        is_partial, is_earlier = units < self.missing[item], True
        for other, missing in self.missing.items():
            if other == item: is_earlier = False
            elif other in self.begun_in: continue
            elif is_earlier and free[other] >= (1 if is_partial else missing): yield other
            elif is_partial and not self.may_be_old and free[other] >= missing: yield other

def has_sale(changes):  # in a swap, the buyer gives back as many units as they get
    gains = defaultdict(int)
    for kind, _, units, alias in changes:
        if kind == "offered": return True
        if kind == "held": gains[alias] += units
        if kind == "given_back": gains[alias] -= units
    return any(units > 0 for units in gains.values())

def check_offers(room, order, ledger):  # each item goes to the entrant with the fewest turns, then the earliest rank
    if ledger["drop_id"] != room["drop_id"]: sys.exit("this is the ledger of another drop")
    if tree(ledger["lines"]).hex() != ledger["root"]: sys.exit("the ledger was changed")
    if "passed_over" not in room: sys.exit("this file does not say who was passed over: download it after the drop's end")
    exempt, entrants, served = set(room["passed_over"]), {}, set()
    queues, log, free = defaultdict(deque), defaultdict(list), defaultdict(int)
    for rank, line in enumerate(order):
        entrant = entrants[line.split()[0]] = Entrant(rank, line, exempt)
        for item in entrant.missing: queues[item].append((0, entrant))
    for index, _, kind, item, units, alias in map(str.split, ledger["lines"]):
        log[int(index)].append((kind, item, int(units), alias))
    last_sale = max((index for index, changes in log.items() if has_sale(changes)), default=0)

    def fail(entrant): sys.exit(f"the order was changed: log entry {index} passes {entrant.alias}")

    def check_place(item, place):  # returns whether an entrant waits for the item
        queue = queues[item]
        while queue and queue[0][1].waits_in(item) != queue[0][0]:
            turns, entrant = queue.popleft()
            if entrant.waits_in(item) != LATE: queue.append((turns + 1, entrant))
        if queue and (queue[0][0], queue[0][1].rank) < place: fail(queue[0][1])
        return bool(queue)

    for index, changes in log.items():  # only offers are in the order of time; the rest is taken in the shop's favour
        on_sale = {item for kind, item, _, _ in changes if kind in ("offered", "held")}  # others may be taken down
        if on_sale and index > int(room.get("through", index)): sys.exit("the ledger is newer: download the waiting room again")
        if index > last_sale: continue  # the drop may be over, and then a swap passes nobody
        for kind, item, units, _ in changes:
            if kind == "stocked": free[item] = units
            if kind == "set_aside": free[item] -= units
        for _, item, units, alias in (change for change in changes if change[0] == "offered"):
            entrant = entrants.get(alias)
            place = (entrant.round_for(item, units), entrant.rank) if entrant else (LATE, 0)
            is_contested = check_place(item, place)
            if entrant: served.add(alias)
            if place[0] != LATE and item not in entrant.begun_in:
                if not entrant.is_exempt and on_sale.intersection(entrant.better_items(item, units, free)): fail(entrant)
                entrant.begun_in[item] = entrant.turns
                if is_contested or not entrant.is_exempt: entrant.turns += 1  # else they may have got it as a latecomer
            if place[0] != LATE: entrant.missing[item] -= units
            free[item] -= units
        for kind, item, units, _ in changes:
            if kind in ("restocked", "given_back"): free[item] += units
            if kind == "held":
                free[item] -= units
                check_place(item, (LATE, 0))
    note("the ledger follows the order in every round; entrants with an offer:", len(served))

draw = json.load(open(sys.argv[1]))
root = tree(draw["entries"])
if root.hex() != draw["root"]: sys.exit("this is not the list that was closed")
if "key" in draw:  # a waiting room
    seed = bytes.fromhex(draw["key"])
    if sha(seed).hex() != draw["key_hash"]: sys.exit("this is not the key whose hash was published")
    note("the hash published before the opening must be", draw["key_hash"])
else:
    if "signature" not in draw: sys.exit("this is the list that was closed, and its number has not come yet")
    randomness = sha(bytes.fromhex(draw["signature"]))
    note("round", draw["round"], "of the beacon must be", randomness.hex())
    seed = sha(draw["drop_id"].encode(), root, randomness)
if "passed_over" in draw:
    if tree(draw["passed_over"]).hex() != draw["passed_over_root"]: sys.exit("passed_over was changed")
    note("passed over, according to the shop:", len(draw["passed_over"]))
place = lambda line: (int.from_bytes(sha(seed, line.split()[0].encode())[:8], "big") >> 1, line)
order = sorted((line for line in draw["entries"] if line.split()[3] == "in"), key=place)
if sys.argv[2:]: check_offers(draw, order, json.load(open(sys.argv[2])))
for line in order: print(line)
