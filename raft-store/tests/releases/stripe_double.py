"""The part of Stripe's API that `use-connect` needs. It charges every card."""

import http.server
import json
import threading
import time
import urllib.parse
import uuid
from typing import Any

objects: dict[str, dict[str, Any]] = {}
# By account id: the status of its card payments, if they are not active.
statuses: dict[str, str] = {}


def create(prefix: str, **fields: object) -> dict[str, Any]:
    name = f"{prefix}_{uuid.uuid4().hex[:16]}"
    objects[name] = {"id": name, "created": int(time.time()), **fields}
    return objects[name]


def respond(method: str, path: str, form: dict[str, str]) -> dict[str, Any] | None:
    """The object to respond with, or None for an unknown route."""
    metadata = {
        name.removeprefix("metadata[")[:-1]: value for name, value in form.items() if name.startswith("metadata[")
    }
    match [method, *path.split("/")[2:]]:
        case "POST", "accounts":
            return create("acct")
        case "POST", "account_links":
            return {"url": "https://connect.example/onboarding"}
        case "GET", "accounts", name:
            status = statuses.get(name, "active")
            return {"id": name, "charges_enabled": status == "active", "capabilities": {"card_payments": status}}
        case "POST", "payment_method_domains":
            return create("pmd")
        case "GET", "payment_methods", name:
            return {"type": "card", "card": {"fingerprint": name}}
        case "POST", "payment_intents":
            charge = {"amount": int(form["amount"]), "currency": form["currency"], "metadata": metadata}
            return create("pi", status="requires_payment_method", **charge)
        case "POST", "payment_intents", name, "confirm":
            objects[name].update(status="succeeded", amount_received=objects[name]["amount"])
            return objects[name]
        case "GET", "payment_intents", name:
            return objects[name]
        case "POST", "refunds":
            refund = {"amount": int(form["amount"]), "payment_intent": form["payment_intent"], "metadata": metadata}
            return create("re", status="succeeded", **refund)
        case "GET", "refunds":
            refunds = [one for one in list(objects.values()) if one.get("payment_intent") == form["payment_intent"]]
            return {"data": refunds, "has_more": False}
        case "GET", "events":
            return {"data": [], "has_more": False}
    return None


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        form = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode() or query
        found = respond(self.command, path, dict(urllib.parse.parse_qsl(form)))
        body = json.dumps(found or {"error": {"type": "invalid_request_error", "code": "resource_missing"}}).encode()
        self.send_response(200 if found else 404)
        self.send_header("Request-Id", "req_double")
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, format: str, *args: object) -> None:
        pass


def start(port: int) -> None:
    server = http.server.ThreadingHTTPServer(("127.0.0.1", port), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
