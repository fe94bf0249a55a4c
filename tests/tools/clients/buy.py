"""python buy.py ADDRESS: the same as buy.ts, with the client that openapi-python-client makes."""

import sys
from uuid import uuid4

from live_drops_client import AuthenticatedClient, Client, models
from live_drops_client.api.accounts import create, create_api_key
from live_drops_client.api.drops import create_drop
from live_drops_client.api.orders import place, read_order
from live_drops_client.api.products import create_product
from live_drops_client.api.sessions import sign_in

url = sys.argv[1]


def expect(kind, answer):
    """An answer of this kind; a problem is an error."""
    if not isinstance(answer, kind):
        sys.exit(str(answer))
    return answer


def open_account(role):
    client, email, password = Client(base_url=url), f"{role}-{uuid4()}@example.com", str(uuid4())
    new = models.CreateAccount(email=email, password=password, display_name=role, role=models.PublicRole(role))
    expect(models.Account, create.sync(client=client, body=new))
    session = sign_in.sync(client=client, body=models.SignIn(email=email, password=password))
    return expect(models.Session, session).access_token


def open_drop(token, stock):
    client = AuthenticatedClient(base_url=url, token=token)
    new = models.NewProduct(name="Lantern", price=models.Money(amount=2_400, currency="EUR"))
    product = expect(models.Product, create_product.sync(client=client, body=new))
    new = models.NewDrop(product_id=product.id, stock=stock, per_customer_limit=0)
    return expect(models.Drop, create_drop.sync(client=client, body=new)).id


def create_key(token):
    client = AuthenticatedClient(base_url=url, token=token)
    new = models.NewApiKey(name="Till", rights=[models.Right.READ, models.Right.BUY])
    return expect(models.ApiKey, create_api_key.sync(client=client, body=new)).key


def buy(token, drop_id):
    """Buys a unit. Returns the status of the order, or the code of the problem."""
    client = AuthenticatedClient(base_url=url, token=token)
    body = models.PlaceOrder(drop_id=drop_id, quantity=1, payment_method="pm_card_ok")
    order = place.sync(client=client, idempotency_key=str(uuid4()), body=body)
    if isinstance(order, models.Problem):
        return order.code
    while order.status == "paying":
        order = expect(models.Order, read_order.sync(order.id, client=client, wait="10s"))
    return order.status


creator, buyer = open_account("creator"), open_account("buyer")
drop_id = open_drop(creator, 2)
results = [buy(buyer, drop_id)]
while results[-1] == "confirmed":
    results.append(buy(buyer, drop_id))
results.append(buy(create_key(buyer), open_drop(creator, 1)))
print(*results)
