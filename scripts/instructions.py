#!/usr/bin/env python3
"""Counts the instructions of the most frequent requests in all threads of one node, from the socket to the disk and
without the kernel. With several folders of binaries, it compares each with the first. It needs valgrind and cc.

Valgrind slows a node down, but not its timers. So the work of timers is subtracted, writes are converted to a fixed
number in each log entry, and the wall clock stands still during views, so that cached pages do not expire."""

import argparse
import contextlib
import gzip
import html
import http.client
import json
import os
import re
import secrets
import shutil
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = dict[str, Any]

# The rate limits stay on, since they are part of each path.
CONFIG = """
[node]
data_dir = "{data}"
[cluster]
id = "count"
members = [{{ id = 1, peer = "127.0.0.1:{peer_port}", http = "{url}" }}]
[draws]
beacon_urls = ""
[clock]
tolerance_ms = 86400000
[auth]
password_memory_kib = 64
password_passes = 1
[sellers]
approval = "open"
[limits]
account_burst = 1000000
address_burst = 1000000
[telemetry]
slow_request_ms = 3600000
"""
# Preloaded into the node. While the file STOPPED_CLOCK has a number other than 0, that is the wall clock, in seconds.
CLOCK_SOURCE = """
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const volatile long long *stopped_at;

__attribute__((constructor)) static void map_file(void) {
    stopped_at = mmap(NULL, sizeof *stopped_at, PROT_READ, MAP_SHARED, open(getenv("STOPPED_CLOCK"), O_RDONLY), 0);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    long long seconds = clock == CLOCK_REALTIME && stopped_at ? *stopped_at : 0;
    if (seconds == 0) return syscall(SYS_clock_gettime, clock, time);
    *time = (struct timespec){.tv_sec = seconds};
    return 0;
}
"""
# The leader's search for due work, and the dashboard's samples. The first runs more often while the log grows and the
# second in rare bursts, so the rate of an idle node would fit neither.
TIMER_TASKS = re.compile(r"(ticker::run_ticker|monitor::run)::\{\{?closure(#0)?\}\}?$")
# The first of them is woken at this interval, so its calls tell how long the node ran between two commands of vgdb.
CLOCK_TASK = "ticker::run_ticker"
CLOCK_TASK_SECONDS = 0.1
PASSWORD = "some-unusual-words-77"
CONNECTIONS = 64
WRITES_PER_ENTRY = 16
PIECES = 60
LINES_PER_CART = 4
WAITERS = 256
PLENTY = 1_000_000
BACKGROUND_SECONDS = 2
TIMEOUT_SECONDS = 300


@dataclass
class Response:
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    def json(self) -> Json:
        parsed: Json = json.loads(self.body)
        return parsed

    def text(self) -> str:
        is_compressed = self.headers["Content-Encoding"] == "gzip"
        return (gzip.decompress(self.body) if is_compressed else self.body).decode()

    def cookies(self) -> list[str]:
        return [line.split(";")[0] for line in self.headers.get_all("Set-Cookie", [])]


@dataclass
class Request:
    method: str
    path: str
    headers: dict[str, str]
    body: str = ""
    check: Callable[[Response], bool] = lambda _: True

    def encode(self) -> bytes:
        """In one piece: a body that follows its head would cost the node a second read, but only now and then."""
        headers = {"Host": "127.0.0.1", **self.headers} | ({"Content-Length": len(self.body)} if self.body else {})
        lines = [f"{self.method} {self.path} HTTP/1.1", *(f"{name}: {value}" for name, value in headers.items())]
        return "\r\n".join([*lines, "", self.body]).encode()


@dataclass
class Count:
    """The work between two moments, without that of `TIMER_TASKS`."""

    instructions: float = 0
    seconds: float = 0
    entries: int = 0


def api(method: str, path: str, token: str | None, body: Json | None = None) -> Request:
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    if body is None:
        return Request(method, path, headers)
    headers["Content-Type"] = "application/json"
    if method == "POST" and token:
        headers["Idempotency-Key"] = secrets.token_hex(16)
    return Request(method, path, headers, json.dumps(body))


def page(path: str, cookies: Sequence[str] = (), showing: Sequence[str] = ()) -> Request:
    headers = {"Accept": "text/html", "Accept-Encoding": "gzip", "Accept-Language": "en"}
    headers["Sec-Fetch-Site"] = "same-origin"
    if cookies:
        headers["Cookie"] = "; ".join(cookies)
    return Request("GET", path, headers, check=lambda response: all(text in response.text() for text in showing))


def read_profile(profile: Path, count: Count) -> None:
    """Sets the instructions and the time of a count."""
    of_timers = 0
    is_timer = False
    calls_clock = False
    with profile.open(errors="replace") as lines:
        for line in lines:
            if line.startswith("fn="):
                is_timer = TIMER_TASKS.search(line) is not None
            elif line.startswith("cfn="):
                calls_clock = CLOCK_TASK in line and TIMER_TASKS.search(line) is not None
            elif calls_clock and line.startswith("calls="):
                count.seconds += int(line.removeprefix("calls=").split()[0]) * CLOCK_TASK_SECONDS
            elif line.startswith("totals:"):
                count.instructions = int(line.split()[1])
            elif is_timer and line[0].isdigit():
                of_timers += int(line.split()[1])
    if count.seconds == 0:
        sys.exit(f"the profile lacks {CLOCK_TASK}: was it renamed, or is the binary stripped?")
    count.instructions -= of_timers


def free_ports() -> tuple[int, int]:
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        return one.getsockname()[1], other.getsockname()[1]


class Node:
    """A node under callgrind, with an empty shop."""

    def __init__(self, binaries: Path, folder: Path) -> None:
        self.binaries = binaries
        self.folder = folder
        self.port, peer_port = free_ports()
        self.url = f"http://127.0.0.1:{self.port}"
        self.connections: list[socket.socket] = []
        self.is_counting = False
        self.dumps = 0
        self.resting_rate = 0.0
        config = folder / "node.toml"
        config.write_text(CONFIG.format(data=folder / "data", peer_port=peer_port, url=self.url))
        library = folder / "clock.so"
        compiler = ["cc", "-shared", "-fPIC", "-O2", "-x", "c", "-", "-o", str(library)]
        subprocess.run(compiler, input=CLOCK_SOURCE, text=True, check=True)
        (folder / "clock").write_bytes(bytes(8))
        environment = {**os.environ, "LD_PRELOAD": str(library), "STOPPED_CLOCK": str(folder / "clock")}
        # Otherwise a long copy is one repeated instruction, which valgrind counts once for each byte.
        never = 1 << 30
        environment["GLIBC_TUNABLES"] = ":".join(
            f"glibc.cpu.x86_rep_{it}_threshold={never}" for it in ["movsb", "stosb"]
        )
        # jemalloc trims a thread's cache at most every 10 ms, in which a busy node allocates about this much.
        environment["MALLOC_CONF"] = "tcache_gc_incr_bytes:4194304"
        # Valgrind runs one thread at a time anyway. With one CPU, the node starts the same threads on every machine.
        command = ["taskset", "-c", str(max(os.sched_getaffinity(0))), "valgrind", "--tool=callgrind"]
        command += ["--instr-atstart=no", "--separate-recs=1", "--compress-strings=no", "--compress-pos=no"]
        command += [f"--callgrind-out-file={folder}/profile", f"--vgdb-prefix={folder}/vgdb"]
        command += [str(binaries / "livedropd"), "--config", str(config)]
        with (folder / "log").open("w") as log:
            self.process = subprocess.Popen(command, stdout=log, stderr=log, env=environment)

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()

    def wait_until_ready(self) -> None:
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while self.process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(OSError), urllib.request.urlopen(f"{self.url}/readyz", timeout=10):
                return
            time.sleep(0.5)
        sys.exit(f"the node does not start:\n{(self.folder / 'log').read_text()}")

    def reconnect(self) -> None:
        """Replaces the connections, which the node closes when they are idle for long."""
        for connection in self.connections:
            connection.close()
        address = ("127.0.0.1", self.port)
        self.connections = [socket.create_connection(address, TIMEOUT_SECONDS) for _ in range(CONNECTIONS)]
        self.send([api("GET", "/readyz", None)] * CONNECTIONS)

    def send(self, requests: Sequence[Request], at_once: int = CONNECTIONS) -> list[Response]:
        """Sends the requests in waves, and exits unless each one succeeds and passes its check."""
        responses = []
        for start in range(0, len(requests), at_once):
            wave = list(zip(self.connections, requests[start : start + at_once], strict=False))
            for connection, request in wave:
                connection.sendall(request.encode())
            responses += [self.receive(connection, request) for connection, request in wave]
        return responses

    def receive(self, connection: socket.socket, request: Request, tries: int = 10) -> Response:
        with http.client.HTTPResponse(connection) as received:
            received.begin()
            response = Response(received.status, received.headers, received.read())
        # A request can miss its deadline while valgrind translates code that runs for the first time.
        if response.status == 503 and tries > 1 and not self.is_counting:
            connection.sendall(request.encode())
            return self.receive(connection, request, tries - 1)
        if response.status >= 400 or not request.check(response):
            sys.exit(f"{request.method} {request.path} got {response.status}:\n{response.text()[:2000]}")
        return response

    def call(self, request: Request) -> Response:
        return self.send([request])[0]

    def control(self, *command: str) -> None:
        vgdb = ["vgdb", f"--vgdb-prefix={self.folder}/vgdb", f"--pid={self.process.pid}"]
        subprocess.run([*vgdb, *command], check=True, capture_output=True, timeout=TIMEOUT_SECONDS)

    def log_index(self) -> int:
        return int(self.call(api("GET", "/readyz", None)).headers["Livedrop-Index"])

    @contextlib.contextmanager
    def counting(self) -> Iterator[Count]:
        """The count is complete at the end of the block."""
        count = Count()
        self.reconnect()
        first_index = self.log_index()
        self.control("zero")
        self.is_counting = True
        yield count
        self.is_counting = False
        # The readers of the event log catch up.
        time.sleep(1)
        self.control("dump")
        self.dumps += 1
        count.entries = self.log_index() - first_index
        read_profile(self.last_profile(), count)

    @contextlib.contextmanager
    def stopped_clock(self) -> Iterator[None]:
        # The file is changed in place, since the node has it mapped.
        with (self.folder / "clock").open("r+b") as file:
            os.pwrite(file.fileno(), struct.pack("q", int(time.time()) + 1), 0)
            yield
            os.pwrite(file.fileno(), bytes(8), 0)

    def page_renders(self) -> float:
        metrics = self.call(api("GET", "/metrics", None)).text()
        return float(re.findall(r"^livedrop_page_cache_misses_total\S* (\S+)", metrics, re.MULTILINE)[0])

    def last_profile(self) -> Path:
        return self.folder / f"profile.{self.dumps}"

    def idle_rate(self) -> float:
        """The instructions per second without requests."""
        with self.counting() as idle:
            time.sleep(BACKGROUND_SECONDS)
        return idle.instructions / idle.seconds

    def measure_resting_rate(self) -> None:
        self.control("instrumentation", "on")
        self.resting_rate = min(self.idle_rate() for _ in range(3))
        self.control("instrumentation", "off")

    def background_rate(self) -> float:
        """The rate of the empty shop. It first waits for the work that follows earlier writes, such as indexing."""
        if not any(self.idle_rate() < 2 * self.resting_rate for _ in range(30)):
            sys.exit("the node does not come to rest")
        return self.resting_rate

    def sign_up(self, role: str, count: int) -> list["Account"]:
        emails = [f"{secrets.token_hex(6)}@example.com" for _ in range(count)]
        fields = {"password": PASSWORD, "display_name": "Robin Ash", "role": role}
        self.send([api("POST", "/v1/accounts", None, {"email": email, **fields}) for email in emails])
        sessions = self.send([api("POST", "/v1/sessions", None, {"email": it, "password": PASSWORD}) for it in emails])
        return [Account(email, it.json()["access_token"]) for email, it in zip(emails, sessions, strict=True)]

    def sign_in_on_page(self, account: "Account") -> list[str]:
        """The cookies of a browser that has signed in."""
        shown = self.call(page("/sign-in"))
        form = shown.text().split('action="/sign-in"')[1].split("</form>")[0]
        hidden = re.findall(r'type="hidden" name="([^"]+)" value="([^"]*)"', form)
        fields = {name: html.unescape(value) for name, value in hidden}
        body = urllib.parse.urlencode({**fields, "email": account.email, "password": PASSWORD})
        headers = {"Content-Type": "application/x-www-form-urlencoded", "Sec-Fetch-Site": "same-origin"}
        headers["Cookie"] = "; ".join(shown.cookies())
        signed_in = self.call(Request("POST", "/sign-in", headers, body, check=lambda response: response.status == 303))
        cookies = {cookie.split("=")[0]: cookie for cookie in shown.cookies() + signed_in.cookies()}
        # The log index of its last write would have expired by now.
        return [cookie for name, cookie in cookies.items() if name != "livedrop_made"]

    def create_products(self, creator: "Account", names: Sequence[str]) -> list[str]:
        price = {"amount": 4000, "currency": "EUR"}
        requests = [api("POST", "/v1/products", creator.token, {"name": name, "price": price}) for name in names]
        return [response.json()["id"] for response in self.send(requests)]

    def create_drop(self, creator: "Account", fields: Json) -> str:
        body = {"hold_seconds": 86_400, "per_customer_limit": 0, **fields}
        return str(self.call(api("POST", "/v1/drops", creator.token, body)).json()["id"])

    def create_single_drop(self, creator: "Account", stock: int) -> str:
        return self.create_drop(creator, {"product_id": self.create_products(creator, ["Lantern"])[0], "stock": stock})

    def create_grid(self, stock: int) -> str:
        creator = self.sign_up("creator", 1)[0]
        products = self.create_products(creator, [f"Speckled mug {number}" for number in range(PIECES)])
        items = [{"sku": f"mug-{number}", "product_id": it, "stock": stock} for number, it in enumerate(products)]
        return self.create_drop(creator, {"product_id": products[0], "cart": True, "items": items})


@dataclass
class Account:
    email: str
    token: str


def order(token: str, drop_id: str, sku: str | None = None) -> Request:
    request = api("POST", "/v1/orders", token, {"drop_id": drop_id, "quantity": 1} | ({"sku": sku} if sku else {}))
    request.check = lambda response: response.status == 201 and response.json()["status"] == "reserved"
    return request


def count_writes(node: Node, requests: Callable[[int], list[Request]], number: int) -> dict[str, float]:
    """Writes that are alone in their log entries show what an entry costs. `requests` returns so many new ones."""
    warm_up = requests(4 * CONNECTIONS)
    singles = requests(4 * CONNECTIONS)
    crowd = requests(number)
    node.control("instrumentation", "on")
    node.send(warm_up)
    background = node.background_rate()
    with node.counting() as apart:
        node.send(singles, at_once=1)
    with node.counting() as together:
        node.send(crowd)
    alone = (apart.instructions - background * apart.seconds) / len(singles)
    in_crowd = (together.instructions - background * together.seconds) / number
    entries_each = together.entries / number
    per_entry = (alone - in_crowd) / (apart.entries / len(singles) - entries_each)
    print(f"{1 / entries_each:.0f} writes in each log entry", file=sys.stderr)
    return {"": in_crowd + per_entry * (1 / WRITES_PER_ENTRY - entries_each), ", alone in its log entry": alone}


def count_views(node: Node, views: list[Request], waves: int) -> dict[str, float]:
    """A crowd shares each render of a cached page among thousands, so none is counted."""
    with node.stopped_clock():
        node.send(views)
        node.control("instrumentation", "on")
        background = node.background_rate()
        # A late log entry of a worker outdates the cache, and then the count is repeated.
        for _ in range(3):
            node.send(views)
            renders = node.page_renders()
            with node.counting() as count:
                node.send(views * waves)
            if node.page_renders() == renders:
                return {"": (count.instructions - background * count.seconds) / (len(views) * waves)}
    sys.exit("the page was rendered again during each count")


def count_purchases(node: Node, *flags: str) -> dict[str, float]:
    tokens_file = node.folder / "tokens"
    command = [str(node.binaries / "livedropctl"), "--endpoints", node.url, "--timeout", str(TIMEOUT_SECONDS)]
    command += ["--token-file", str(node.folder / "data/operator.token"), "--output", "table"]
    command += ["bench", "purchase", "--buyers", str(CONNECTIONS), "--print-tokens", str(tokens_file), *flags]
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"livedropctl failed:\n{done.stderr}")
    tokens = tokens_file.read_text().split()
    drop_id = done.stdout.strip()
    return count_writes(node, lambda number: [order(tokens[it % len(tokens)], drop_id) for it in range(number)], 2048)


def count_protected_purchases(node: Node) -> dict[str, float]:
    return {"": count_purchases(node, "--protected", "--shipping")[""]}


def count_lines(node: Node) -> dict[str, float]:
    drop_id = node.create_grid(PLENTY)
    buyers = node.sign_up("buyer", CONNECTIONS)

    def add_line(buyer: Account, cart: Response, number: int) -> Request:
        request = api("PUT", f"/v1/orders/{cart.json()['id']}/lines/mug-{number}", buyer.token, {"quantity": 1})
        request.check = lambda response: len(response.json()["lines"]) == number + 1
        return request

    def fill_new_carts(lines: int) -> list[Request]:
        owners = buyers * (lines // LINES_PER_CART // len(buyers))
        carts = list(zip(owners, node.send([order(buyer.token, drop_id, "mug-0") for buyer in owners]), strict=True))
        return [add_line(buyer, cart, 1 + line) for line in range(LINES_PER_CART) for buyer, cart in carts]

    return {"": count_writes(node, fill_new_carts, 1024)[""]}


def count_anonymous_views(node: Node) -> dict[str, float]:
    drop_id = node.create_single_drop(node.sign_up("creator", 1)[0], PLENTY)
    return count_views(node, [page(f"/drops/{drop_id}", showing=["Lantern", "/sign-in"])] * CONNECTIONS, 32)


def count_signed_in_views(node: Node) -> dict[str, float]:
    path = f"/drops/{node.create_grid(1)}"
    browsers = [node.sign_in_on_page(buyer) for buyer in node.sign_up("buyer", CONNECTIONS)]
    node.reconnect()
    return count_views(node, [page(path, cookies, ["Speckled mug 0", "/sign-out"]) for cookies in browsers], 8)


def count_offers(node: Node) -> dict[str, float]:
    """A restock serves the whole waitlist of a drop. The first drop is the warm-up."""
    creator = node.sign_up("creator", 1)[0]
    waiters = node.sign_up("buyer", WAITERS)
    drop_ids = [node.create_single_drop(creator, 1) for _ in range(4)]
    for drop_id, buyer in zip(drop_ids, node.sign_up("buyer", len(drop_ids)), strict=True):
        node.call(order(buyer.token, drop_id))
        node.send([api("PUT", f"/v1/drops/{drop_id}/waitlist", waiter.token, {}) for waiter in waiters])

    def serve(drop_id: str) -> None:
        more = {"changes": [{"sku": "default", "stock": 1 + WAITERS}]}
        node.call(api("POST", f"/v1/drops/{drop_id}/items", creator.token, more))
        deadline = time.monotonic() + TIMEOUT_SECONDS
        stats = api("GET", f"/v1/drops/{drop_id}/stats", creator.token)
        while node.call(stats).json()["waiting"] > 0 and time.monotonic() < deadline:
            time.sleep(0.5)

    node.control("instrumentation", "on")
    serve(drop_ids[0])
    background = node.background_rate()
    with node.counting() as count:
        for drop_id in drop_ids[1:]:
            serve(drop_id)
    node.control("instrumentation", "off")
    node.reconnect()
    places = [api("GET", f"/v1/drops/{it}/waitlist", waiter.token) for it in drop_ids[1:] for waiter in waiters]
    if any(place.json()["status"] != "offered" for place in node.send(places)):
        sys.exit("a waiter got no offer")
    return {"": (count.instructions - background * count.seconds) / len(places)}


@dataclass
class RequestPath:
    title: str
    # It returns the instructions by what follows the title in their row.
    count: Callable[[Node], dict[str, float]]


PATHS = {
    "purchase": RequestPath("a purchase", count_purchases),
    "protected": RequestPath("a purchase, protected and with shipping", count_protected_purchases),
    "line": RequestPath("a cart's line", count_lines),
    "anonymous": RequestPath("an anonymous view", count_anonymous_views),
    "signed-in": RequestPath(f"a signed-in view of {PIECES} pieces", count_signed_in_views),
    "offer": RequestPath("an offer", count_offers),
}


def measure(binaries: Path, names: list[str], profile_prefix: str | None) -> dict[str, float]:
    """The instructions by the title of their row."""
    rows = {}
    with tempfile.TemporaryDirectory(prefix="livedrop-count-") as folder:
        node = Node(binaries, Path(folder))
        try:
            node.wait_until_ready()
            node.measure_resting_rate()
            for name in names:
                path = PATHS[name]
                print(f"{binaries}: {path.title}", file=sys.stderr)
                node.reconnect()
                rows.update({path.title + suffix: count for suffix, count in path.count(node).items()})
                node.control("instrumentation", "off")
                if profile_prefix:
                    shutil.copy(node.last_profile(), f"{profile_prefix}-{name}.callgrind")
        finally:
            node.stop()
    return rows


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folders", type=Path, nargs="+", metavar="FOLDER", help="with livedropd and livedropctl")
    parser.add_argument("--only", action="append", choices=PATHS, help="counts this path; it can be repeated")
    parser.add_argument("--profiles", type=Path, metavar="DIR", help="keeps the profiles, for callgrind_annotate")
    arguments = parser.parse_args()
    for program in ["valgrind", "vgdb", "taskset", "cc"]:
        if not shutil.which(program):
            parser.error(f"{program} is not installed")
    for folder in arguments.folders:
        if not all((folder / program).is_file() for program in ["livedropd", "livedropctl"]):
            parser.error(f"{folder} lacks livedropd or livedropctl")
    return arguments


def main() -> None:
    arguments = parse_arguments()
    # An exit stops the node and deletes its data.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    if arguments.profiles:
        arguments.profiles.mkdir(parents=True, exist_ok=True)
    builds = []
    for number, folder in enumerate(arguments.folders, start=1):
        profile_prefix = f"{arguments.profiles}/{number}" if arguments.profiles else None
        builds.append(measure(folder.resolve(), arguments.only or list(PATHS), profile_prefix))
    first, *others = builds
    names = [f"{folder.resolve().name[-12:]:>12}" for folder in arguments.folders]
    print(f"{'Instructions':42}{names[0]}" + "".join(f"{name}{'ratio':>8}" for name in names[1:]))
    for title, count in first.items():
        compared = "".join(f"{round(build[title], -2):12,.0f}{build[title] / count:8.2f}" for build in others)
        print(f"{title:42}{round(count, -2):12,.0f}{compared}")


if __name__ == "__main__":
    main()
