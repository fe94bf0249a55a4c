"""What an operator and a seller do once, done with the accounts of `make demo`."""

from datetime import UTC, datetime, timedelta

from livedrops import LiveDrops, call
from records import ARTICLES

OPERATOR = {"email": "operator@demo.example", "password": "demo-lantern-keeper-7"}
SELLER = {"email": "depot@demo.example", "password": "demo-quiet-workshop-7"}


def create_keys(nodes: list[str]) -> LiveDrops:
    def create_key(account: dict[str, str], scopes: list[str]) -> str:
        token = call(nodes, "", "POST", "/v1/sessions", account)["access_token"]
        key = {"name": "Own shop", "rights": scopes, "expires_in_days": 1}
        return str(call(nodes, token, "POST", "/v1/me/api_keys", key)["key"])

    return LiveDrops(nodes, create_key(OPERATOR, ["customers"]), create_key(SELLER, ["read", "sell"]))


def create_drop(live_drops: LiveDrops, checkout_url: str, opens_in: timedelta) -> str:
    """A waiting room for ten shirts of each size. The shop ships them itself, so the drop needs no addresses."""
    nodes, key = live_drops.nodes, live_drops.seller_key
    variants = [{"name": sku.rpartition("-")[2], "sku": sku} for sku in ARTICLES]

    # A SKU belongs to one product, which an earlier run may have created.
    known = call(nodes, key, "GET", f"/v1/me/products?sku={variants[0]['sku']}&consistency=linearizable")["items"]
    new = {"name": "Tour shirt", "price": {"amount": 3500, "currency": "EUR"}, "variants": variants}
    product = known[0] if known else call(nodes, key, "POST", "/v1/products", new)

    drop = {
        "product_id": product["id"],
        "items": [{"sku": variant["sku"], "variant": variant["name"], "stock": 10} for variant in variants],
        "per_customer_limit": 1,
        "waiting_room": True,
        "starts_at": (datetime.now(UTC) + opens_in).isoformat(),
        "checkout_url": checkout_url,
        "use_defaults": False,
    }
    return str(call(nodes, key, "POST", "/v1/drops", drop)["id"])
