"""Finds the checks of a bash script that cannot fail it, because `set -e` ignores their status.

- `! A` and `A && B` stop nothing unless something reads their status.
- `set -e` is off throughout a function or group that runs as a condition, or under `exits`.
"""
import json
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Node = dict[str, Any]  # of shfmt's syntax tree
CHECK_COMMANDS = {"[", "cmp", "diff", "grep", "test"}


def without_positions(node: Node) -> Node | tuple[int, int]:
    """Turns a position into (line, offset), so that searches skip it."""
    return (node["Line"], node["Offset"]) if "Line" in node else node


def descendants(tree: Node | list[Node]) -> Iterator[Node]:
    for child in tree.values() if isinstance(tree, dict) else tree:
        if isinstance(child, dict):
            yield child
        if isinstance(child, (dict, list)):
            yield from descendants(child)


def words_of(command: Node) -> list[str]:
    """Returns the literal start of each word of a simple command."""
    if command.get("Type") != "CallExpr":
        return []
    return [word["Parts"][0].get("Value", "") for word in command.get("Args", [])]


class Script:
    def __init__(self, path: str) -> None:
        self.path = path
        self.text = Path(path).read_bytes()
        parsed = subprocess.run(["shfmt", "-ln", "bash", "--to-json"], input=self.text,
                                stdout=subprocess.PIPE, check=True)
        self.tree: Node = json.loads(parsed.stdout, object_hook=without_positions)
        self.functions = [n for n in descendants(self.tree) if n.get("Type") == "FuncDecl"]
        self.conditions: set[str] = set()  # the commands that run without `set -e`
        self.findings: set[tuple[int, str]] = set()

    def visit_all(self, statements: list[Node], is_read: bool, errexit: bool) -> None:
        """`is_read`: whether something reads the status of the last statement."""
        for statement in statements:
            self.visit(statement, is_read and statement is statements[-1], errexit)

    def visit(self, statement: Node, is_read: bool, errexit: bool) -> None:
        command, line = statement.get("Cmd", {}), statement["Pos"][0]
        if statement.get("Negated"):
            if not is_read:
                self.findings.add((line, "`! A` cannot fail here; add `|| fail REASON`"))
            is_read, errexit = True, False
        kind, words = command.get("Type"), words_of(command)
        if kind == "BinaryCmd":
            operator = self.text[command["OpPos"][1]:][:2]
            if operator == b"&&" and not is_read:
                self.findings.add((line, "the A of `A && B` cannot fail here; write two lines"))
            self.visit(command["X"], True, errexit and operator not in (b"&&", b"||"))
            self.visit(command["Y"], is_read, errexit)
        elif kind in ("Block", "Subshell"):
            self.visit_all(command["Stmts"], is_read or (kind == "Subshell" and errexit), errexit)
        elif kind == "CaseClause":
            for item in command.get("Items", []):
                self.visit_all(item.get("Stmts", []), is_read, errexit)
        elif kind in ("IfClause", "WhileClause", "ForClause"):
            while command:
                self.visit_all(command.get("Cond", []), True, False)
                self.visit_all(command.get("Then", []), is_read, errexit)
                self.visit_all(command.get("Do", []), False, errexit)
                command = command.get("Else")
        elif kind in ("TestClause", "ArithmCmd") or CHECK_COMMANDS.intersection(words[:1]):
            if not (is_read or errexit):
                self.findings.add((line, "`set -e` is off for this check; add `|| fail REASON`"))
        elif words[:1] == ["exits"]:
            self.conditions.update(words[2:3])
        elif not errexit:
            self.conditions.update(words[:1])

    def search(self, conditions: set[str]) -> None:
        self.visit_all(self.tree.get("Stmts", []), False, True)
        for function in self.functions:
            name = function["Name"]["Value"]
            # The last line of a case gets no credit, since the next edit may add one after it.
            self.visit(function["Body"], not name.startswith("case_"), name not in conditions)


def ignored_failures(files: list[str]) -> str:
    """Returns the findings. The scripts of a folder may call each other's functions."""
    report = ""
    for folder in sorted({Path(file).parent for file in files}):
        try:
            scripts = [Script(file) for file in files if Path(file).parent == folder]
        except subprocess.CalledProcessError:
            report += f"{folder}: a script has a syntax error\n"
            continue
        conditions: set[str] = set()
        known = -1
        while known < len(conditions):
            known = len(conditions)
            for script in scripts:
                script.search(conditions)
                conditions |= script.conditions
        report += "".join(f"{script.path}:{line}: {text}\n"
                          for script in scripts for line, text in sorted(script.findings))
    return report
