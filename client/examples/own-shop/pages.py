"""The shop's own pages. `enter_drop` and the checkout are the only ones that know of Live Drops."""

import contextlib
import html
import sqlite3
import urllib.parse
from dataclasses import dataclass
from http import HTTPStatus
from http.cookies import SimpleCookie
from http.server import BaseHTTPRequestHandler

from livedrops import Json, LiveDrops, Refused, Unanswered
from records import ARTICLES, Records
from settling import Settler

COOKIE = "own_shop_session"
FORM_BYTES_MAX = 4096
LAYOUT = """<!doctype html><html lang="en"><meta charset="utf-8"><title>Tour Merch</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>body {{ font: 18px/1.5 sans-serif; max-width: 30em; margin: 2em auto; padding: 0 1em }}
label {{ display: block }} input, button {{ font: inherit; padding: .5em; margin: .25em 0 }}</style>
<nav><a href="/">Tour Merch</a></nav><main>{}</main></html>"""

Fields = dict[str, str]


@dataclass
class Shop:
    records: Records
    live_drops: LiveDrops
    settler: Settler
    drop_id: str


def euros(cents: int) -> str:
    return f"€{cents // 100}.{cents % 100:02}"


def articles_of(hold: Json) -> str:
    return ", ".join(f"{line['quantity']} × {ARTICLES[line['product_sku']]}" for line in hold["lines"])


class Pages(BaseHTTPRequestHandler):
    shop: Shop

    def do_GET(self) -> None:
        self.route(urllib.parse.urlsplit(self.path).query)

    def do_POST(self) -> None:
        length = min(int(self.headers.get("Content-Length", 0)), FORM_BYTES_MAX)
        self.route(self.rfile.read(length).decode(errors="replace"))

    def route(self, encoded: str) -> None:
        fields = dict(urllib.parse.parse_qsl(encoded))
        request = f"{self.command} {urllib.parse.urlsplit(self.path).path}"
        cookie = SimpleCookie(self.headers.get("Cookie", "")).get(COOKIE)
        member = self.shop.records.member(cookie.value if cookie else "")
        pages = {
            "GET /": self.show_home,
            "GET /drop": self.enter_drop,
            "GET /checkout": self.show_checkout,
            "POST /checkout": self.submit_checkout,
        }

        try:
            if request == "POST /sign-in":
                self.sign_in(fields)
            elif request not in pages:
                self.show("<h1>There is no such page.</h1>", HTTPStatus.NOT_FOUND)
            elif member is None:
                self.show_sign_in()
            else:
                pages[request](member, fields)
        except Refused as refusal:
            self.show(f"<h1>That did not work.</h1><p>{html.escape(str(refusal))}", HTTPStatus.CONFLICT)
        except Unanswered:
            self.show("<h1>Please try again.</h1>", HTTPStatus.SERVICE_UNAVAILABLE)

    def show_sign_in(self) -> None:
        self.show(f"""<h1>Sign in</h1><p>This example believes any name and address.
            <form method="post" action="/sign-in"><input type="hidden" name="back" value="{html.escape(self.path)}">
            <label>Name <input name="name" required></label>
            <label>Email <input name="email" type="email" required></label><button>Sign in</button></form>""")

    def sign_in(self, fields: Fields) -> None:
        """A real shop checks a password here, and vouches only for an address that it has confirmed."""
        token = self.shop.records.open_session(fields.get("email", ""), fields.get("name", ""))
        back = urllib.parse.urlsplit(fields.get("back", "/"))
        path = back.path if back.path in ("/drop", "/checkout") else "/"
        query = urllib.parse.urlencode(urllib.parse.parse_qsl(back.query))
        self.redirect(f"{path}?{query}", f"{COOKIE}={token}; HttpOnly; SameSite=Lax")

    def show_home(self, member: sqlite3.Row, _: Fields) -> None:
        page = f"<h1>Hello, {html.escape(member['name'])}</h1><p><a href='/drop'>Go to the drop</a>"
        for order in self.shop.records.orders_of(member["id"]):
            page += f"<p>Order {order['number']}: {html.escape(order['articles'])}, {euros(order['amount'])}. "
            page += f"<b>{order['status'].capitalize()}.</b> {html.escape(order['reason'])}"
            if order["status"] == "charged":
                page += '<meta http-equiv="refresh" content="1">'
        self.show(page)

    def enter_drop(self, member: sqlite3.Row, fields: Fields) -> None:
        """Also serves as `shop.sign_in_url`, where Live Drops names the page to come back to."""
        next_path = fields.get("next", f"/drops/{self.shop.drop_id}")
        self.redirect(self.shop.live_drops.sign_in_url(member["id"], member["email"], member["name"], next_path))

    def own_hold(self, member: sqlite3.Row, fields: Fields) -> Json:
        """Anybody can put an order's id into the URL, so it must be this member's."""
        hold = self.shop.live_drops.read_order(fields.get("order", "none"))
        if hold.get("external_id") != member["id"]:
            raise Refused("not_found", "This order belongs to somebody else.")
        if hold["status"] != "reserved":
            raise Refused("wrong_status", f"This order is {hold['status']}.")
        return hold

    def show_checkout(self, member: sqlite3.Row, fields: Fields) -> None:
        hold = self.own_hold(member, fields)
        # A hold that cannot be extended can still be paid.
        with contextlib.suppress(Refused):
            hold = self.shop.live_drops.extend_hold(hold["id"])

        amount = hold["amount"]["amount"]
        self.show(f"""<h1>Checkout</h1><p>{html.escape(articles_of(hold))}
            <form method="post" action="/checkout"><input type="hidden" name="order" value="{hold["id"]}">
            <input type="hidden" name="amount" value="{amount}">
            <button>Pay {euros(amount)}</button> <button name="cancel" value="yes">Cancel</button></form>""")

    def submit_checkout(self, member: sqlite3.Row, fields: Fields) -> None:
        hold = self.own_hold(member, fields)
        amount = hold["amount"]["amount"]
        if "cancel" in fields:
            self.shop.live_drops.cancel(hold["id"])
        elif fields.get("amount") != str(amount):
            # The cart has changed in another tab, so the member sees the new total first.
            self.redirect(f"/checkout?order={hold['id']}")
            return
        else:
            self.shop.records.charge(member["id"], hold["id"], articles_of(hold), amount)
            self.shop.settler.wake()
        self.redirect("/")

    def show(self, content: str, status: HTTPStatus = HTTPStatus.OK) -> None:
        self.send_response(status)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Cache-Control", "no-store")
        self.end_headers()
        self.wfile.write(LAYOUT.format(content).encode())

    def redirect(self, url: str, cookie: str = "") -> None:
        self.send_response(HTTPStatus.SEE_OTHER)
        self.send_header("Location", url)
        if cookie:
            self.send_header("Set-Cookie", cookie)
        self.end_headers()

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        """The terminal stays free for what goes wrong."""
