"""Reads routes and types from the source of Stripe's Python package, which is generated from its OpenAPI document.

The package is parsed and never imported: two releases are needed side by side, and many of their annotations can only
be resolved by a type checker.
"""

import ast
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path


@dataclass(frozen=True)
class Scope:
    """A module, and the classes in it that enclose an annotation, outermost first."""

    package: "Package"
    module: ast.Module
    classes: tuple[ast.ClassDef, ...] = ()

    def resolve(self, name: str) -> "Scope":
        """The class with this name, which may have dots."""
        first, *rest = name.split(".")
        scope = self._find(first)
        for part in rest:
            scope = scope._nested(part) if scope else None
        if scope is None:
            raise LookupError(f"the package has no class {name}")
        return scope

    def fields(self) -> dict[str, "Type"]:
        """The annotated attributes of the innermost class."""
        return {
            node.target.id: Type(node.annotation, self)
            for node in self.classes[-1].body
            if isinstance(node, ast.AnnAssign) and isinstance(node.target, ast.Name) and not node.target.id.isupper()
        }

    def _nested(self, name: str) -> "Scope | None":
        for node in self.classes[-1].body if self.classes else self.module.body:
            if isinstance(node, ast.ClassDef) and node.name == name:
                return Scope(self.package, self.module, (*self.classes, node))
        return None

    def _find(self, name: str) -> "Scope | None":
        for depth in range(len(self.classes), -1, -1):
            if found := Scope(self.package, self.module, self.classes[:depth])._nested(name):
                return found
        for node in imports(self.module.body):
            for alias in node.names:
                if (alias.asname or alias.name) == name and node.module:
                    return self.package.module(node.module)._find(alias.name)
        return None


@dataclass(frozen=True)
class Type:
    """An annotation, and where its names are looked up."""

    node: ast.expr
    scope: Scope


@dataclass(frozen=True)
class Route:
    parameters: Type
    response: Type


@dataclass(frozen=True)
class Package:
    """An installed release. `folder` is its folder `stripe`."""

    folder: Path

    @property
    def api_version(self) -> str:
        match = re.search(r'CURRENT = "(.+)"', (self.folder / "_api_version.py").read_text())
        if match is None:
            raise LookupError(f"{self.folder} names no API version")
        return match[1]

    def module(self, name: str) -> Scope:
        return Scope(self, parse(self.folder.parent / f"{name.replace('.', '/')}.py"))

    def resource(self, name: str) -> Type:
        """The class of a v1 object, by the value of its field `object`."""
        return Type(ast.Name(name.title().replace("_", "")), self.module(f"stripe._{name}"))

    def route(self, method: str, path: str) -> Route | None:
        """The types of the service method that sends this request."""
        matches = [
            (template.count("{"), route)
            for verb, template, route in routes(self, "/".join(path.split("/")[:3]))
            if verb == method.lower() and re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", template), path)
        ]
        # `/v1/payment_intents/search` is not an id.
        return min(matches, key=lambda match: match[0])[1] if matches else None


@cache
def parse(path: Path) -> ast.Module:
    return ast.parse(path.read_text())


def imports(body: list[ast.stmt]) -> Iterator[ast.ImportFrom]:
    for node in body:
        if isinstance(node, ast.ImportFrom):
            yield node
        elif isinstance(node, ast.If):
            yield from imports(node.body)


@cache
def routes(package: Package, prefix: str) -> list[tuple[str, str, Route]]:
    """The verb, path and types of each method in the services that mention a path with this prefix."""
    found = []
    for path in package.folder.rglob("*_service.py"):
        if f'"{prefix}' not in path.read_text():
            continue
        module = parse(path)
        for service in (node for node in module.body if isinstance(node, ast.ClassDef)):
            scope = Scope(package, module, (service,))
            for method in (node for node in service.body if isinstance(node, ast.FunctionDef)):
                request = re.search(r"self\._request\('(\w+)', '([^']+)'", ast.unparse(method))
                parameters = next((arg.annotation for arg in method.args.args if arg.arg == "params"), None)
                if request and parameters and method.returns:
                    found.append((request[1], request[2], Route(Type(parameters, scope), Type(method.returns, scope))))
    return found
