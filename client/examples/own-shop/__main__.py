"""A shop with its own members, articles and checkout, which has Live Drops in front of it. Without the variables
CUSTOMERS_KEY and SELLER_KEY it uses the accounts of `make demo`. It moves no money."""

import argparse
import contextlib
import os
import sys
from datetime import timedelta
from http.server import ThreadingHTTPServer

import demo
from livedrops import LiveDrops, Refused, Unanswered
from pages import Pages, Shop
from records import Records
from settling import Settler


class Server(ThreadingHTTPServer):
    # The winners of a room arrive together.
    request_queue_size = 128


def main() -> None:
    parser = argparse.ArgumentParser(prog="own-shop", description=__doc__)
    parser.add_argument("--nodes", default="http://127.0.0.1:8081,http://127.0.0.1:8082,http://127.0.0.1:8083")
    parser.add_argument("--port", type=int, default=8090, help="0 takes a free one")
    parser.add_argument("--database", default="own-shop.sqlite", help="the file of its members and orders")
    parser.add_argument("--opens-in", type=int, default=60, help="the seconds until its new drop opens")
    options = parser.parse_args()

    server = Server(("127.0.0.1", options.port), Pages)
    # On the same host as the demo, its members are signed in without a question, as with `shop.sign_in_url`.
    url = f"http://127.0.0.1:{server.server_port}"
    nodes = options.nodes.split(",")
    if "CUSTOMERS_KEY" in os.environ or "SELLER_KEY" in os.environ:
        live_drops = LiveDrops(nodes, os.environ["CUSTOMERS_KEY"], os.environ["SELLER_KEY"])
    else:
        live_drops = demo.create_keys(nodes)
    drop_id = demo.create_drop(live_drops, f"{url}/checkout", timedelta(seconds=options.opens_in))

    records = Records(options.database)
    Pages.shop = Shop(records, live_drops, Settler(records, live_drops), drop_id)
    print(f"Open {url} and sign in. The drop {drop_id} opens in {options.opens_in} seconds.", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


try:
    main()
except (OSError, Refused, Unanswered) as error:
    sys.exit(f"own-shop: {error}")
