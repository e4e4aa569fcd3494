#!/usr/bin/env python3
"""Fails if a line of a list in `lists` has disappeared from the product, or if the product has
something that the list lacks. ORDAIN_REWRITE=1 adds lines, but never removes one."""
import argparse
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
from declarations import PUBLIC, declarations, reached  # noqa: E402
from input_keys import input_keys  # noqa: E402
from output_keys import PROGRAMS, SIMULATOR, output_keys  # noqa: E402
from promise_list import check  # noqa: E402
from running import ordain  # noqa: E402

LISTS = Path(__file__).resolve().with_name("lists")
ROOT = LISTS.parents[2]


def check_declarations(root: Path, lists: Path) -> str:
    public = [path.relative_to(root).as_posix() for path in (root / PUBLIC).glob("*.h")]
    installed = (root / "tests/compat/headers.txt").read_text(encoding="utf-8").split()
    lines = declarations(root, reached(root, public + installed))
    exposed = {line for header in reached(root, public) for line in lines[header]}
    exposed.update(f"<ordain/{Path(header).name}>" for header in public)
    others = {line for header in installed for line in lines[header]} - exposed
    # An old header may pass a declaration to a newer, internal one, as long as it includes that.
    return (check(lists / "public_headers.txt", exposed)
            + check(lists / "old_headers.txt", others, tolerated=set().union(*lines.values())))


def check_options(program: str, parser_lines: Path) -> str:
    """The lines come from tests/unit/cli/promised_options_test.cc, whose parser lacks --version."""
    ordain(program, "--version", statuses=[0])
    options = {"ordain --version", *parser_lines.read_text(encoding="utf-8").splitlines()}
    return check(LISTS / "options.txt", options)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=["declarations", "options", "input_keys", "output_keys",
                                         "program_keys"])
    parser.add_argument("program", type=Path, help="an ordain program that has all subcommands")
    parser.add_argument("parser_lines", type=Path, nargs="?", help="for options")
    arguments = parser.parse_args()
    part, program = arguments.part, str(arguments.program.resolve())
    with tempfile.TemporaryDirectory() as folder:
        if part == "declarations":
            differences = check_declarations(ROOT, LISTS)
        elif part == "options":
            differences = check_options(program, arguments.parser_lines)
        elif part == "input_keys":
            differences = check(LISTS / "input_keys.txt", input_keys(ROOT, program, Path(folder)))
        else:
            commands = SIMULATOR if part == "output_keys" else PROGRAMS
            differences = check(LISTS / f"{part}.txt",
                                output_keys(ROOT, program, Path(folder), commands))
    print(differences, end="")
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main())
