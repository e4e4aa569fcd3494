"""Compares what the product offers with a sorted list of promises, which can only grow."""
import os
from collections.abc import Set
from pathlib import Path


def section(heading: str, lines: Set[str]) -> str:
    return f"{heading}\n" + "".join(f"  {line}\n" for line in sorted(lines)) if lines else ""


def check(path: Path, offered: Set[str], tolerated: Set[str] = frozenset()) -> str:
    """Returns the differences, or "". With ORDAIN_REWRITE, it adds the new lines to the list.

    A line of `tolerated` keeps a promise, but makes no new one.
    """
    lines = path.read_text(encoding="utf-8").splitlines()
    listed = set(lines)
    if os.environ.get("ORDAIN_REWRITE", "") not in ("", "0"):
        listed |= offered
        lines = sorted(listed)
        path.write_text("".join(line + "\n" for line in lines), encoding="utf-8")
    remedy = "run ORDAIN_REWRITE=1 ./dev test promises cli -R Promises"
    gone = section(f"{path.name} promises these, but they are gone. Restore them;\n"
                   "only a line that was never released may be deleted instead:",
                   listed - offered - tolerated)
    new = section(f"{path.name} lacks these; if they are to stay forever,\n{remedy}",
                  offered - listed)
    return gone + new + ("" if lines == sorted(listed) else f"{path.name} is unsorted; {remedy}\n")
