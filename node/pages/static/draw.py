import hashlib, json, sys

def sha(*parts): return hashlib.sha256(b"".join(parts)).digest()

def tree(lines):  # RFC 6962, section 2.1
    if len(lines) < 2: return sha(b"\0", lines[0].encode()) if lines else sha()
    half = 1 << (len(lines) - 1).bit_length() - 1
    return sha(b"\1", tree(lines[:half]), tree(lines[half:]))

def note(*words): print(*words, file=sys.stderr)

def check_offers(room, order, ledger):  # nobody gets a variant while an earlier entrant waits for it
    if ledger["drop_id"] != room["drop_id"]: sys.exit("this is the ledger of another drop")
    if tree(ledger["lines"]).hex() != ledger["root"]: sys.exit("the ledger was changed")
    exempt, ranks, choices, queues, log = set(room["passed_over"]), {}, {}, {}, {}
    for rank, (alias, first, *rest) in reversed(list(enumerate(map(str.split, order)))):
        further = rest[-1].removeprefix("choices=").split(",") if rest[-1].startswith("choices=") else []
        ranks[alias], choices[alias] = rank, [] if alias in exempt else [first, *further]
        for variant in choices[alias]: queues.setdefault(variant, []).append(alias)
    for index, _, kind, variant, _, alias in map(str.split, ledger["lines"]):
        log.setdefault(int(index), []).append((kind, variant, alias))
    served = set()
    for index, changes in log.items():
        takers, preferred_by = [], {}
        only_takes = all(kind in ("offered", "held") for kind, _, _ in changes)
        for kind, variant, alias in changes:
            if kind == "offered" and alias in ranks and alias not in served:
                served.add(alias)
                takers.append((variant, ranks[alias]))
                for better in choices[alias] if only_takes else []:
                    if better == variant: break
                    preferred_by[better] = min(preferred_by.get(better, len(order)), ranks[alias])
            elif kind in ("offered", "held"): takers.append((variant, len(order)))
        if takers and index > int(room["through"]): sys.exit("the ledger is newer: download the waiting room again")
        for variant, rank in takers:
            queue = queues.get(variant, [])
            while queue and queue[-1] in served: queue.pop()
            first = min(ranks[queue[-1]] if queue else rank, preferred_by.get(variant, rank))
            if first < rank: sys.exit(f"the order was changed: log entry {index} passes {order[first].split()[0]}")
    note("the ledger follows the order; entrants with an offer:", len(served))

draw = json.load(open(sys.argv[1]))
root = tree(draw["entries"])
if root.hex() != draw["root"]: sys.exit("this is not the list that was closed")
if "key" in draw:  # a waiting room
    seed = bytes.fromhex(draw["key"])
    if sha(seed).hex() != draw["key_hash"]: sys.exit("this is not the key whose hash was published")
    if tree(draw["passed_over"]).hex() != draw["passed_over_root"]: sys.exit("passed_over was changed")
    note("the hash published before the opening must be", draw["key_hash"])
    note("passed over, according to the shop:", len(draw["passed_over"]))
else:
    if "signature" not in draw: sys.exit("this is the list that was closed, and its number has not come yet")
    randomness = sha(bytes.fromhex(draw["signature"]))
    note("round", draw["round"], "of the beacon must be", randomness.hex())
    seed = sha(draw["drop_id"].encode(), root, randomness)
place = lambda line: (int.from_bytes(sha(seed, line.split()[0].encode())[:8], "big") >> 1, line)
order = sorted((line for line in draw["entries"] if line.split()[3] == "in"), key=place)
if "key" in draw and sys.argv[2:]: check_offers(draw, order, json.load(open(sys.argv[2])))
for line in order: print(line)
