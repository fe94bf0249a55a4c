"""Calls the API of the demo that `add` has started."""
import json
import os
import sys
import time
import urllib.error
import urllib.request
import uuid

url = os.environ["LIVEDROPCTL_ENDPOINTS"]
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
PASSWORD = "some-unusual-words-77"
HOME = {"name": "Eve Adams", "line1": "Hauptstraße 5", "postal_code": "01067", "city": "Dresden", "country": "DE"}


def call(token, method, path, body=None, **headers):
    is_file = isinstance(body, bytes)
    headers = {name.replace("_", "-"): value for name, value in headers.items()}
    headers |= {"Content-Type": "application/octet-stream" if is_file else "application/json", "Idempotency-Key": uuid.uuid4().hex}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    data = body if is_file or body is None else json.dumps(body).encode()
    try:
        with opener.open(urllib.request.Request(url + path, data, headers, method=method)) as response:
            return json.loads(response.read() or "null")
    except urllib.error.HTTPError as error:
        sys.exit(f"{method} {path}: {error.read().decode()}")


def wait(find):
    for _ in range(600):
        if found := find():
            return found
        time.sleep(0.2)
    sys.exit("a state was not reached in two minutes")


def link_for(email, prefix):
    """The token in a mail's link."""
    mails = lambda: call(None, "GET", "/v1/outbox")["items"]
    links = lambda: [mail["link"] for mail in mails() if mail["to"] == email and (mail.get("link") or "").startswith(prefix)]
    return wait(links)[0].split("/")[-1]


def person(name, role="buyer"):
    email = f"{name.lower()}@release.example"
    call(None, "POST", "/v1/accounts", {"email": email, "password": PASSWORD, "display_name": name, "role": role})
    call(None, "PUT", f"/v1/email_verifications/{link_for(email, '/confirm/')}")
    return call(None, "POST", "/v1/sessions", {"email": email, "password": PASSWORD})["access_token"]


def guest(name):
    return call(None, "POST", "/v1/guests", {"email": f"{name}@release.example"})["access_token"]


def demo_operator():
    credentials = {"email": "operator@demo.example", "password": "demo-lantern-keeper-7"}
    return call(None, "POST", "/v1/sessions", credentials)["access_token"]


def euros(amount):
    return {"amount": amount, "currency": "EUR"}


def sell(creator, name, pictures=(), **terms):
    product = call(creator, "POST", "/v1/products", {"name": name, "price": euros(3_000), "pictures": pictures})["id"]
    return product, call(creator, "POST", "/v1/drops", {"product_id": product, **terms})["id"]


def pay(buyer, order, card="pm_card_ok"):
    call(buyer, "POST", f"/v1/orders/{order}/pay", {"payment_method": card})
    wait(lambda: call(buyer, "GET", f"/v1/orders/{order}")["status"] == "confirmed")
    return order


def reserve(buyer, drop):
    return call(buyer, "POST", "/v1/orders", {"drop_id": drop, "quantity": 1})["id"]


def buy(buyer, drop, address=None):
    order = reserve(buyer, drop)
    if address:
        call(buyer, "PUT", f"/v1/orders/{order}/address", address)
    return pay(buyer, order)


def in_seconds(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + seconds))
