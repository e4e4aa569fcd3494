"""Checks that the explorer's folders import in one direction, and that its files form no cycle.

Imports of types count, and so do exempt files. ESLint's plugins for cycles skip the former, and
ESLint does not run on the latter."""
import graphlib
import os
import re
from pathlib import Path

SOURCE = Path("tools/explorer/web/src")
# A folder may import from those before it. The files directly in SOURCE come last.
FOLDERS = ["core", "model", "draw", "ui", "views", "pages"]
TEST_SUPPORT = SOURCE / "core/in_node.ts"
RELATIVE_IMPORT = re.compile(r"""\b(?:from|import)\s*\(?\s*['"](\.[^'"?]*)""")


def rank_of(file: Path) -> int:
    """Shared code outside SOURCE comes before all folders."""
    if SOURCE not in file.parents:
        return -1
    folder = file.relative_to(SOURCE).parts[0]
    return FOLDERS.index(folder) if folder in FOLDERS else len(FOLDERS)


def imports_of(file: Path) -> list[Path]:
    """Omits the file itself, since a component may contain itself."""
    found = []
    for name in RELATIVE_IMPORT.findall(file.read_text(encoding="utf-8")):
        stem = os.path.normpath(file.parent / name)
        candidates = (Path(stem + ending) for ending in (".ts", "", ".js", "/index.ts"))
        found += [path for path in candidates if path.is_file()][:1]
    return [path for path in found if path != file]


def misplaced_imports(_new_files: list[str]) -> str:
    """Reads all files but the tests, because a change to any of them can close a cycle."""
    pending = [file for file in sorted(SOURCE.rglob("*")) if ".test." not in file.name
               and file != TEST_SUPPORT]
    graph: dict[Path, list[Path]] = {}
    while pending:
        file = pending.pop()
        if file not in graph and file.suffix in (".ts", ".js", ".svelte"):
            graph[file] = imports_of(file)
            pending += graph[file]
    findings = [f"{file}: imports {other}, against the order {', '.join(FOLDERS)}\n"
                for file in sorted(graph) for other in graph[file]
                if rank_of(other) > rank_of(file)]
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        cycle = "\n  imports ".join(str(file) for file in reversed(error.args[1]))
        findings.append(f"a cycle of imports: {cycle}\n")
    return "".join(findings)
