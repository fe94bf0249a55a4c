"""Calls the API of the demo that `add` has started."""

import json
import os
import sys
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Callable, Sequence
from typing import Any, TypeAlias

url = os.environ["LIVEDROPCTL_ENDPOINTS"]
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
Json: TypeAlias = Any
PASSWORD = "some-unusual-words-77"
HOME = {"name": "Eve Adams", "line1": "Hauptstraße 5", "postal_code": "01067", "city": "Dresden", "country": "DE"}


def call(token: str | None, method: str, path: str, body: object = None, **headers: str) -> Json:
    headers = {name.replace("_", "-"): value for name, value in headers.items()}
    headers["Content-Type"] = "application/octet-stream" if isinstance(body, bytes) else "application/json"
    headers["Idempotency-Key"] = uuid.uuid4().hex
    if token:
        headers["Authorization"] = f"Bearer {token}"
    data = body if isinstance(body, bytes) or body is None else json.dumps(body).encode()
    try:
        with opener.open(urllib.request.Request(url + path, data, headers, method=method)) as response:
            return json.loads(response.read() or "null")
    except urllib.error.HTTPError as error:
        sys.exit(f"{method} {path}: {error.read().decode()}")


def wait(find: Callable[[], Json]) -> Json:
    for _ in range(600):
        if found := find():
            return found
        time.sleep(0.2)
    sys.exit("a state was not reached in two minutes")


def link_for(email: str, prefix: str) -> str:
    """The token in a mail's link."""

    def links() -> list[str]:
        mails = call(None, "GET", "/v1/outbox")["items"]
        return [mail["link"] for mail in mails if mail["to"] == email and (mail.get("link") or "").startswith(prefix)]

    return str(wait(links)[0].split("/")[-1])


def person(name: str, role: str = "buyer") -> str:
    email = f"{name.lower()}@release.example"
    call(None, "POST", "/v1/accounts", {"email": email, "password": PASSWORD, "display_name": name, "role": role})
    call(None, "PUT", f"/v1/email_verifications/{link_for(email, '/confirm/')}")
    return str(call(None, "POST", "/v1/sessions", {"email": email, "password": PASSWORD})["access_token"])


def guest(name: str) -> str:
    return str(call(None, "POST", "/v1/guests", {"email": f"{name}@release.example"})["access_token"])


def demo_operator() -> str:
    credentials = {"email": "operator@demo.example", "password": "demo-lantern-keeper-7"}
    return str(call(None, "POST", "/v1/sessions", credentials)["access_token"])


def euros(amount: int) -> dict[str, int | str]:
    return {"amount": amount, "currency": "EUR"}


def sell(creator: str, name: str, pictures: Sequence[Json] = (), **terms: Json) -> tuple[str, str]:
    product = call(creator, "POST", "/v1/products", {"name": name, "price": euros(3_000), "pictures": pictures})["id"]
    return product, call(creator, "POST", "/v1/drops", {"product_id": product, **terms})["id"]


def pay(buyer: str, order: str, card: str = "pm_card_ok") -> str:
    call(buyer, "POST", f"/v1/orders/{order}/pay", {"payment_method": card})
    wait(lambda: call(buyer, "GET", f"/v1/orders/{order}")["status"] == "confirmed")
    return order


def reserve(buyer: str, drop: str) -> str:
    return str(call(buyer, "POST", "/v1/orders", {"drop_id": drop, "quantity": 1})["id"])


def buy(buyer: str, drop: str, address: dict[str, str] | None = None) -> str:
    order = reserve(buyer, drop)
    if address:
        call(buyer, "PUT", f"/v1/orders/{order}/address", address)
    return pay(buyer, order)


def in_seconds(seconds: float) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + seconds))
