"""Compares JSON values and forms with the types of Stripe's package."""

import ast
import re
from dataclasses import dataclass
from urllib.parse import parse_qsl

from stripe_package import Type

SCALARS: dict[str, tuple[type, ...]] = {
    "str": (str,),
    "Decimal": (str,),
    "int": (int,),
    "float": (int, float),
    "bool": (bool,),
}
# How a form writes what is not a string.
FORM_PATTERNS = {"int": r"-?\d+", "float": r"-?\d+(\.\d+)?", "bool": "true|false"}


def decode_form(form: str) -> dict[str, object]:
    """Nests the parameters of a form or a query: `a[b]=1&c[]=2` is `{"a": {"b": "1"}, "c": {"0": "2"}}`."""
    root: dict[str, object] = {}
    for name, value in parse_qsl(form, keep_blank_values=True):
        *parents, last = name.replace("]", "").split("[")
        node = root
        for parent in parents:
            child = node.setdefault(parent, {})
            if not isinstance(child, dict):
                raise ValueError(f"{parent} is both a value and an object")
            node = child
        if last in node:
            raise ValueError(f"{name} is given twice")
        node[last or str(len(node))] = value
    return root


def split(of: Type) -> tuple[str, list[Type]]:
    """The name of a type and its arguments. `A|B` is a `Union`, and quotes are removed."""
    match of.node:
        case ast.Constant(value=str(quoted)):
            return split(Type(ast.parse(quoted, mode="eval").body, of.scope))
        case ast.BinOp(left=left, right=right):
            return "Union", [Type(left, of.scope), Type(right, of.scope)]
        case ast.Subscript(value=name, slice=inner):
            arguments = inner.elts if isinstance(inner, ast.Tuple) else [inner]
            return ast.unparse(name), [Type(argument, of.scope) for argument in arguments]
        case other:
            return ast.unparse(other), []


def literals(of: Type) -> list[object]:
    name, arguments = split(of)
    return [ast.literal_eval(argument.node) for argument in arguments] if name == "Literal" else []


@dataclass(frozen=True)
class Checker:
    """In a form, all scalars are strings, and arrays are objects with numbers as keys."""

    is_form: bool = False

    def check(self, value: object, expected: Type, path: str) -> list[str]:
        """What is wrong with a value. `path` names it in the messages."""
        name, arguments = split(expected)
        match name:
            case "Any":
                return []
            case "Optional":
                return [] if value is None else self.check(value, arguments[0], path)
            case "NotRequired":
                return self.check(value, arguments[0], path)
            case "ExpandableField":
                return [] if isinstance(value, str) else self.check(value, arguments[0], path)
            case "Union":
                return self._union(value, arguments, path)
            case "Literal":
                return [] if value in literals(expected) else [f"{path}: {value!r} is not a known value"]
            case "List":
                return self._list(value, arguments[0], path)
            case "Dict" | "UntypedStripeObject":
                if not isinstance(value, dict):
                    return [f"{path}: {value!r} is not an object"]
                return [error for key in value for error in self.check(value[key], arguments[-1], f"{path}.{key}")]
            case "ListObject":
                return self._page(value, arguments[0], path)
            case _ if name in SCALARS:
                return [] if self._is_scalar(value, name) else [f"{path}: {value!r} is not of type {name}"]
            case _:
                return self._object(value, expected.scope.resolve(name).fields(), path)

    def _is_scalar(self, value: object, name: str) -> bool:
        if self.is_form:
            return isinstance(value, str) and bool(re.fullmatch(FORM_PATTERNS.get(name, ".*"), value, re.DOTALL))
        return type(value) in SCALARS[name]

    def _union(self, value: object, options: list[Type], path: str) -> list[str]:
        # An open enum also allows any string, for future values. A misspelt value must not pass as one.
        if any(any(literals(option)) for option in options):
            options = [option for option in options if split(option)[0] != "str"]
        results = [self.check(value, option, path) for option in options]
        # The errors that point deepest into the value belong to the option that was meant.
        return max(results, key=lambda errors: len(errors[0].split(": ")[0])) if all(results) else []

    def _list(self, value: object, item: Type, path: str) -> list[str]:
        if self.is_form and isinstance(value, dict) and all(key.isdigit() for key in value):
            value = list(value.values())
        if not isinstance(value, list):
            return [f"{path}: {value!r} is not an array"]
        return [error for index, each in enumerate(value) for error in self.check(each, item, f"{path}.{index}")]

    def _page(self, value: object, item: Type, path: str) -> list[str]:
        page = item.scope.package.module("stripe._list_object")
        fields = page.resolve("ListObject").fields()
        del fields["data"]
        if not isinstance(value, dict):
            return [f"{path}: {value!r} is not a list"]
        # The classes leave out the fields that the package itself does not read.
        rest = {key: value[key] for key in value.keys() - {"data", "object"}}
        return self._object(rest, fields, path) + self._list(value.get("data"), item, f"{path}.data")

    def _object(self, value: object, fields: dict[str, Type], path: str) -> list[str]:
        if not isinstance(value, dict):
            return [f"{path}: {value!r} is not an object"]
        errors = [f"{path}.{key}: unknown field" for key in value if key not in fields]
        for key, field in fields.items():
            if key in value:
                errors += self.check(value[key], field, f"{path}.{key}")
            elif split(field)[0] not in ("Optional", "NotRequired"):
                errors.append(f"{path}.{key}: missing field")
        return errors
