"""python device.py ALGORITHM: a device with one passkey, made of Yubico's fido2. ES256, EdDSA or RS256.

Each line of the input is a challenge as the shop gives it. One with a `user_id` makes the passkey, the others are signed
with it. What a browser would send is printed. `origin`, `user_handle`, `counter` and `verified` change an answer.
"""

import json
import os
import sys

from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256
from fido2.cose import CoseKey
from fido2.utils import sha256, websafe_encode
from fido2.webauthn import Aaguid, AttestationObject, AttestedCredentialData, AuthenticatorData, CollectedClientData

FLAG = AuthenticatorData.FLAG
# How a key is made, and what it needs to sign.
ALGORITHMS = {
    "ES256": (lambda: ec.generate_private_key(ec.SECP256R1()), [ec.ECDSA(SHA256())]),
    "EdDSA": (ed25519.Ed25519PrivateKey.generate, []),
    "RS256": (lambda: rsa.generate_private_key(65537, 2048), [padding.PKCS1v15(), SHA256()]),
}


class Device:
    def __init__(self, algorithm):
        generate, self.scheme = ALGORITHMS[algorithm]
        self.key, self.id, self.user, self.counter = generate(), os.urandom(32), None, 0
        self.public_key = CoseKey.for_name(algorithm).from_cryptography_key(self.key.public_key())

    def respond(self, wish):
        is_new = "user_id" in wish
        self.user, self.counter = wish.get("user_id", self.user), self.counter + 1
        kind = CollectedClientData.TYPE.CREATE if is_new else CollectedClientData.TYPE.GET
        origin = wish.get("origin", f"http://{wish['rp_id']}:8080")
        client_data = CollectedClientData.create(kind, wish["challenge"], origin)
        flags = FLAG.UP | (FLAG.UV if wish.get("verified", True) else 0) | (FLAG.AT if is_new else 0)
        credential = AttestedCredentialData.create(Aaguid.NONE, self.id, self.public_key) if is_new else b""
        site, counter = sha256(wish["rp_id"].encode()), wish.get("counter", self.counter)
        data = AuthenticatorData.create(site, flags, counter, credential)
        if is_new:
            response = {"attestationObject": websafe_encode(AttestationObject.create("none", data, {}))}
        else:
            signature = self.key.sign(data + sha256(client_data), *self.scheme)
            response = {"authenticatorData": websafe_encode(data), "signature": websafe_encode(signature)}
            response["userHandle"] = wish.get("user_handle", self.user)
        response["clientDataJSON"] = websafe_encode(client_data)
        return {"id": websafe_encode(self.id), "type": "public-key", "response": response}


device = Device(sys.argv[1])
for line in sys.stdin:
    print(json.dumps(device.respond(json.loads(line))), flush=True)
