"""Reads a JSON list of [public key, round, signature], and prints which are genuine, by drand-verify."""

import json
import sys

from drand_verify import verify_bls_unchained_g1_rfc9380


def is_genuine(public_key, round, signature):
    try:
        return bool(verify_bls_unchained_g1_rfc9380(round, signature, public_key))
    except ValueError:
        return False


print(json.dumps([is_genuine(*beacon) for beacon in json.load(sys.stdin)]))
