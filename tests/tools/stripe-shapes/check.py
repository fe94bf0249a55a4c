"""Checks a recording of the Stripe double against the types in Stripe's own Python package.

    python check.py RECORDING.json VIRTUAL_ENVIRONMENT...

Each environment has one release of the package, and a request is checked against the release for its `Stripe-Version`.
Prints one line for each error, and exits with 1 if there is any.
"""

import json
import sys
from pathlib import Path
from typing import Any, TypedDict

from shapes import Checker, decode_form
from stripe_package import Package


class Exchange(TypedDict):
    method: str
    path: str
    query: str
    version: str | None
    body: str
    status: int
    response: dict[str, object]


def check_exchange(exchange: Exchange, packages: dict[str, Package]) -> list[str]:
    package = packages.get(exchange["version"] or "")
    if package is None:
        return [f"there are no types for Stripe-Version {exchange['version']}"]
    route = package.route(exchange["method"], exchange["path"])
    if route is None:
        return ["unknown route"]
    is_form = exchange["path"].startswith("/v1/")
    try:
        form = "&".join([exchange["query"], exchange["body"]])
        parameters = decode_form(form) if is_form else json.loads(exchange["body"])
    except ValueError as error:
        return [f"request: {error}"]
    errors = Checker(is_form=is_form).check(parameters, route.parameters, "request")
    if exchange["status"] == 200:
        errors += Checker().check(exchange["response"], route.response, "response")
    elif is_form:
        # This class is generated from the schema of errors. The package has none for those of API v2.
        intent = package.resource("payment_intent")
        error_type = intent.scope.resolve("PaymentIntent").fields()["last_payment_error"]
        errors += Checker().check(exchange["response"].get("error", "nothing"), error_type, "response.error")
    return errors


def check_event(event: dict[str, Any], packages: dict[str, Package]) -> list[str]:
    package, about = packages[event["api_version"]], event["data"]["object"]
    errors = Checker().check(event, package.resource("event"), "event")
    return errors + Checker().check(about, package.resource(about["object"]), "event.data.object")


def main() -> int:
    path, *environments = map(Path, sys.argv[1:])
    installed = [Package(next(folder.glob("lib/*/site-packages/stripe"))) for folder in environments]
    packages = {package.api_version: package for package in installed}
    recording = json.loads(path.read_text())
    lines = []
    for index, exchange in enumerate(recording["exchanges"]):
        name = f"exchange {index}: {exchange['method']} {exchange['path']}"
        lines += [f"{name}: {error}" for error in check_exchange(exchange, packages)]
    for index, event in enumerate(recording["events"]):
        lines += [f"event {index}: {event['type']}: {error}" for error in check_event(event, packages)]
    for line in lines:
        print(line)
    return 1 if lines else 0


if __name__ == "__main__":
    sys.exit(main())
