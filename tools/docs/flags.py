#!/usr/bin/env python3
"""Fails if flags.md differs from the program's help. With ORDAIN_REWRITE=1, rewrites the page.

The help is read from the man pages, because the layout of --help depends on the version of CLI11.
"""
import argparse
import difflib
import os
import re
import subprocess
import sys
from pathlib import Path

PAGE = Path(__file__).resolve().with_name("flags.md")
INTRODUCTION = """# Flags

This page lists the arguments and flags of each subcommand, and is generated from the program's
help. `ordain SUBCOMMAND --help` adds examples. [Command line](cli.md) describes the exit statuses
and the JSON output. A subcommand takes the flags in its own section, and the
[shared flags](#shared-flags) below its name.
"""
Flag = tuple[str, str]  # its term and its description
ROFF_ESCAPES = {r"\e": "\\", r"\-": "-", r"\(aq": "'", r"\(ga": "`", r"\&": ""}


def from_roff(text: str) -> str:
    return re.sub(r"\\(\(..|.)", lambda escape: ROFF_ESCAPES[escape[0]], text)


def man_sections(program: str, subcommand: str) -> dict[str, str]:
    page = subprocess.check_output([program, "manual", "--of", subcommand], encoding="utf-8")
    parts = re.split(r"^\.SH (.*)\n", page, flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2]))


def entries(section: str) -> list[Flag]:
    """Returns the terms of a man page's list, each with its description."""
    found = re.findall(r"\.TP\n\\fB(.*)\n\\fR(.*)\n", section)
    if not found or len(found) != section.count(".TP\n"):
        sys.exit(f"cannot read this list of a man page:\n{section}")
    return [(from_roff(term), from_roff(description)) for term, description in found]


def to_markdown(text: str) -> str:
    """Escapes the characters that Markdown would interpret, except in code spans."""
    return re.sub(r"(`[^`]*`)|[\\*<$]", lambda match: match[1] or "\\" + match[0], text)


def table_row(term: str, text: str) -> str:
    cells = [f"`{term.replace(',-', ', -')}`", to_markdown(text)]
    return "| " + " | ".join(cell.replace("|", r"\|") for cell in cells) + " |"


def shared_rows(owners: dict[Flag, list[str]]) -> list[str]:
    """Lists each flag of several subcommands once, below a row that names them."""
    groups: dict[str, list[Flag]] = {}
    for flag, names in owners.items():
        if len(names) > 1:
            groups.setdefault(", ".join(names), []).append(flag)
    return [row for names, flags in groups.items()
            for row in (f"| | **{names}** |", *(table_row(*flag) for flag in flags))]


def generate(program: str) -> str:
    subcommands = entries(man_sections(program, "")["SUBCOMMANDS"])
    pages = {name: man_sections(program, name) for name, _ in subcommands}
    owners: dict[Flag, list[str]] = {}  # the subcommands that have each flag
    for name, sections in pages.items():
        for flag in entries(sections["OPTIONS"]):
            if not flag[0].endswith("--help"):
                owners.setdefault(flag, []).append(name)

    lines = [INTRODUCTION, ",\n".join(f"[{name}](#{name})" for name, _ in subcommands)]
    lines += ["", "## Shared flags", "", "| Flag | Meaning |", "|---|---|", *shared_rows(owners)]
    for name, purpose in subcommands:
        lines += ["", f"## {name}", "", f"`{from_roff(pages[name]['SYNOPSIS']).strip()}`", "",
                  f"{to_markdown(purpose)}.", "", "| Argument or flag | Meaning |", "|---|---|"]
        lines += [table_row(*flag) for flag in entries(pages[name]["OPTIONS"])
                  if owners.get(flag) == [name]]
    return "\n".join(lines) + "\n"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="an ordain program that has all subcommands")
    generated = generate(parser.parse_args().program)
    if os.environ.get("ORDAIN_REWRITE"):
        PAGE.write_text(generated, encoding="utf-8")
    committed = PAGE.read_text(encoding="utf-8")
    if committed == generated:
        return 0
    sys.stdout.writelines(difflib.unified_diff(
        committed.splitlines(True), generated.splitlines(True), PAGE.name, "the help", n=0))
    print(f"{PAGE.name} is out of date; run ORDAIN_REWRITE=1 ./dev test -R Documents.flags")
    return 1


if __name__ == "__main__":
    sys.exit(main())
