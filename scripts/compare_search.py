#!/usr/bin/env python3
"""Compares the speed of search in two builds: one node of each with the same products, measured in alternating rounds
by `livedropctl bench search`. Fails if the second build is slower than the first by more than the limit."""

import argparse
import contextlib
import json
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any

Report = dict[str, Any]

CONFIG = """
[node]
data_dir = "{data}"
[cluster]
id = "compare"
members = [{{ id = 1, peer = "127.0.0.1:{peer_port}", http = "{url}" }}]
[draws]
beacon_urls = ""
[sellers]
approval = "open"
[limits]
enabled = false
"""
START_SECONDS = 60
INDEX_SECONDS = 600
FIGURES = ["p50", "p90", "p99"]


def free_ports() -> tuple[int, int]:
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        return one.getsockname()[1], other.getsockname()[1]


class Node:
    def __init__(self, livedropd: Path, livedropctl: Path, folder: Path) -> None:
        http_port, peer_port = free_ports()
        self.url = f"http://127.0.0.1:{http_port}"
        self.livedropctl = str(livedropctl)
        self.log = folder / "log"
        config = folder / "node.toml"
        config.write_text(CONFIG.format(data=folder / "data", peer_port=peer_port, url=self.url))
        with self.log.open("w") as log:
            self.process = subprocess.Popen([livedropd, "--config", config], stdout=log, stderr=log)

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()

    def wait_for_products(self, count: int, seconds: int) -> None:
        deadline = time.monotonic() + seconds
        while self.process.poll() is None and time.monotonic() < deadline:
            url = f"{self.url}/v1/search?limit=1&consistency=linearizable"
            with contextlib.suppress(OSError), urllib.request.urlopen(url, timeout=10) as response:
                if json.load(response)["total"] >= count:
                    return
            time.sleep(0.5)
        sys.exit(f"the node does not find {count} products:\n{self.log.read_text()}")

    def bench(self, *flags: str | int) -> str:
        command = [self.livedropctl, "--endpoints", self.url, "--output", "json", "bench", "search", *map(str, flags)]
        done = subprocess.run(command, capture_output=True, text=True)
        if done.returncode != 0:
            sys.exit(f"livedropctl failed:\n{done.stdout}{done.stderr}")
        return done.stdout


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", type=Path, help="a livedropd")
    parser.add_argument("new", type=Path, help="another livedropd; the livedropctl beside it measures both")
    parser.add_argument("--products", type=int, default=100_000)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seconds", type=int, default=10, help="of each round")
    parser.add_argument("--rate", type=int, default=100, help="searches per second")
    parser.add_argument("--limit", type=float, default=1.2, help="for the ratio of each percentile of all searches")
    parser.add_argument("--data", default="/var/tmp", help="a folder for the nodes' data, which is deleted at the end")
    return parser.parse_args()


def measure(arguments: argparse.Namespace) -> list[list[Report]]:
    """The reports of the old and of the new build, one for each round."""
    with contextlib.ExitStack() as stack:
        nodes = []
        for livedropd in [arguments.old, arguments.new]:
            folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="livedrop-search-", dir=arguments.data))
            node = Node(livedropd.resolve(), arguments.new.resolve().with_name("livedropctl"), Path(folder))
            stack.callback(node.stop)
            node.wait_for_products(0, START_SECONDS)
            print(f"creating {arguments.products} products with {livedropd}", file=sys.stderr)
            node.bench("--products", arguments.products, "--duration", 0)
            node.wait_for_products(arguments.products, INDEX_SECONDS)
            nodes.append(node)
        reports: dict[Node, list[Report]] = {node: [] for node in nodes}
        # Round 0 is not counted: the indexes may still be merging.
        for number in range(arguments.rounds + 1):
            print(f"round {number} of {arguments.rounds}", file=sys.stderr)
            for node in nodes if number % 2 else reversed(nodes):
                reports[node].append(json.loads(node.bench("--rate", arguments.rate, "--duration", arguments.seconds)))
        return [reports[node][1:] for node in nodes]


def compare(name: str, old: list[float], new: list[float]) -> float:
    """Prints the medians of the rounds, and returns the median of their ratios."""
    ratio = statistics.median(after / before for before, after in zip(old, new, strict=True))
    print(f"{name:16}{statistics.median(old):8.2f}{statistics.median(new):8.2f}{ratio:8.2f}")
    return ratio


def main() -> None:
    arguments = parse_arguments()
    builds = measure(arguments)
    print(f"{'ms':16}{'old':>8}{'new':>8}{'ratio':>8}")
    for kind in builds[0][0]["by_kind"]:
        compare(f"{kind}, p50", *([report["by_kind"][kind]["p50"] for report in build] for build in builds))
    ratios = [
        compare(f"all, {figure}", *([report["latency_ms"][figure] for report in build] for build in builds))
        for figure in FIGURES
    ]
    if max(ratios) > arguments.limit:
        sys.exit(f"the new build takes up to {max(ratios):.2f} times as long")


if __name__ == "__main__":
    main()
