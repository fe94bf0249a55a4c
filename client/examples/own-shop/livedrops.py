"""All that the shop needs of Live Drops."""

import itertools
import json
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from dataclasses import dataclass
from http.client import HTTPException
from typing import Any

Json = dict[str, Any]

# It outlasts an election.
RETRY_SECONDS = 30


class Refused(Exception):
    """Live Drops has not done what was asked."""

    def __init__(self, code: str, detail: str) -> None:
        super().__init__(detail)
        self.code = code


class Unanswered(Exception):
    """Live Drops may or may not have done what was asked."""


def call(nodes: list[str], token: str, method: str, path: str, body: Json | None = None) -> Json:
    """Sends a request to one node after another until it has a result. The idempotency key makes that safe."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": str(uuid.uuid4())}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    data = None if body is None else json.dumps(body).encode()

    deadline = time.monotonic() + RETRY_SECONDS
    for node in itertools.cycle(nodes):
        pause = 0.2
        try:
            request = urllib.request.Request(node + path, data, headers, method=method)
            with urllib.request.urlopen(request, timeout=10) as response:
                result: Json = json.load(response)
                return result
        except urllib.error.HTTPError as error:
            if error.code < 500 and error.code != 429:
                problem = json.load(error)
                raise Refused(problem["code"], problem["detail"]) from None
            pause = float(error.headers.get("Retry-After", pause))
        except (OSError, HTTPException):
            pass

        if time.monotonic() + pause > deadline:
            break
        time.sleep(pause)
    raise Unanswered(f"no node has answered {method} {path}")


@dataclass(frozen=True)
class LiveDrops:
    nodes: list[str]
    # An operator's key with the scope `customers`.
    customers_key: str
    # The seller's key with the scopes `read` and `sell`.
    seller_key: str

    def sign_in_url(self, member_id: str, email: str, name: str, next_path: str) -> str:
        customer = {"external_id": member_id, "email": email, "display_name": name, "next": next_path}
        return str(call(self.nodes, self.customers_key, "POST", "/v1/admin/customer_sessions", customer)["url"])

    def read_order(self, order_id: str) -> Json:
        return self._call_order("GET", order_id, "")

    def extend_hold(self, order_id: str) -> Json:
        return self._call_order("POST", order_id, "/extension")

    def cancel(self, order_id: str) -> None:
        self._call_order("POST", order_id, "/cancel")

    def confirm(self, order_id: str, reference: str, amount: int) -> None:
        """Can be repeated with the same reference. It is refused if the buyer has changed the order meanwhile."""
        payment = {"method": "Own checkout", "reference": reference, "expected_amount": amount}
        self._call_order("POST", order_id, "/outside_payment", payment)

    def _call_order(self, method: str, order_id: str, action: str, body: Json | None = None) -> Json:
        # The id comes from the buyer's browser, so it must not be able to name another route.
        path = f"/v1/orders/{urllib.parse.quote(order_id, safe='')}{action}"
        return call(self.nodes, self.seller_key, method, path, body)
