"""Lists the keys of the files that Ordain reads, as paths such as `.network.links[].from`.

In a path, `[]` is any element of a list, and `*` is a key that the user chooses.
"""
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from running import ordain


def variant(schema: Any) -> str:
    """Names the alternative that a schema selects by a constant, such as `(kind=send)`."""
    keys = schema.get("properties", {}).items()
    return "".join(f"({key}={value['const']})" for key, value in keys if "const" in value)


def schema_keys(schema: Any, path: str, definitions: dict[str, Any]) -> Iterator[str]:
    """Follows references, because the names of definitions are not promised."""
    if not isinstance(schema, dict):
        return
    if "$ref" in schema:
        others = dict(definitions)  # a recursive definition is followed once
        yield from schema_keys(others.pop(schema["$ref"].split("/")[-1], None), path, others)
    for key, value in schema.get("properties", {}).items():
        yield f"{path}.{key}"
        yield from schema_keys(value, f"{path}.{key}", definitions)
    yield from schema_keys(schema.get("additionalProperties"), f"{path}.*", definitions)
    items = schema.get("items")
    for item in items if isinstance(items, list) else [items]:
        yield from schema_keys(item, f"{path}[]", definitions)
    for part in schema.get("allOf", []) + schema.get("anyOf", []):
        yield from schema_keys(part, path, definitions)
    for part in schema.get("oneOf", []):
        yield from schema_keys(part, path + variant(part), definitions)
    if "then" in schema:
        yield from schema_keys(schema["then"], path + variant(schema["if"]), definitions)


def shipped_keys(root: Path) -> set[str]:
    keys: set[str] = set()
    for file in root.glob("scenarios/*.schema.json"):
        schema = json.loads(file.read_text(encoding="utf-8"))
        keys.update(schema_keys(schema, file.name.split(".")[0], schema["definitions"]))
    return keys


def with_unknown_key(steps: tuple[str, ...]) -> Any:
    if not steps:
        return {"?": 0}
    inner = with_unknown_key(steps[1:])
    return [inner] if steps[0] == "[]" else {steps[0].replace("*", "a")[1:]: inner}


def accepted_keys(program: str, folder: Path, name: str, start: dict[str, Any]) -> set[str]:
    """Returns the keys of a file without a schema, which `validate` recognises by `start`.

    An error about an unknown key lists the known ones, so this puts one below each key in turn.
    """
    keys: set[str] = set()
    paths: list[tuple[str, ...]] = [()]
    while paths:
        files = [folder / f"{name}{number}.json" for number in range(len(paths))]
        for file, path in zip(files, paths):
            file.write_text(json.dumps(start | with_unknown_key(path)), encoding="utf-8")
        results = ordain(program, "validate", "--format", "json", *files, statuses=[0, 2]).report
        found = [(*path, f".{key}") for path, result in zip(paths, results)
                 for problem in result["problems"] if problem["message"] == 'unknown key "?"'
                 for key in re.findall(r"[\w$]+", problem["allowed"].partition("keys: ")[2])]
        keys.update(name + "".join(path) for path in found)
        paths = [(*path, *below) for path in found for below in ((), ("[]",), (".*",))]
    return keys


def input_keys(root: Path, program: str, folder: Path) -> set[str]:
    return (shipped_keys(root) | accepted_keys(program, folder, "cluster", {"servers": {}})
            | accepted_keys(program, folder, "lab", {"lab": 1}))
