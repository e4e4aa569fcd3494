#!/usr/bin/env python3
"""Fails if cli.md shows a JSON key that Ordain does not write. Usage: json_keys_test.py ORDAIN"""
import json
import re
import shlex
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
import running  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
NODE = ROOT / "tools/examples/maelstrom/python/broadcast.py"
COMMANDS = [
    "run ping/happy --set /limits/events=5",
    "run raft/put_crash_get --seed 1 --verify",
    "run mutants/raft/no_uptodate --why",
    "run paxos/short_story --seeds 1..2 --jobs 1 --verify --set /expect/verdict=violation",
    "run ping/happy ping/crash --set /expect/verdict=violation",
    f"test -w broadcast --node-count 2 --time-limit 1 --jobs 1 --bin /usr/bin/python3 {NODE}",
    "test --jobs 1 -- false",
]
# Only a broken cluster or a rare run has these, so the sources must spell them instead.
RARE = set("""refusals server f answered error setup is_server listening port loopback_only refused
    host unresolved isolated first_exception other_exceptions unhandled original setting""".split())


def documented_keys():
    """Returns the keys in the section's tables and text blocks."""
    manual = (ROOT / "tools/docs/cli.md").read_text(encoding="utf-8")
    section = manual.split("## JSON output")[1].split("\n## ")[0]
    shown = re.findall(r"(?m)^\| `([\w.]+)`", section)
    for block in re.findall(r"(?s)```text\n(.*?)```", section):
        # A key stands alone between punctuation; runs of words are explanations.
        shown += re.findall(r"(?m)(?:^|[,{:])\s*(\w+)(?=\s*[,;}\[{(]|$)", block)
    return {part for key in shown for part in key.split(".")}


def written_keys(program):
    keys = set()
    with tempfile.TemporaryDirectory() as folder:
        for command in COMMANDS:
            subcommand, *words = shlex.split(command)
            done = running.ordain(program, subcommand, "--format", "json", *words, cwd=folder,
                                  statuses=[0, 1, 4], skip=running.skip)
            json.loads(done.stdout, object_hook=keys.update)
    return keys


def main():
    documented = documented_keys()
    assert len(documented) > 50, "the section has lost its keys"
    missing = documented - written_keys(Path(sys.argv[1]).resolve())
    sources = "".join(path.read_text(encoding="utf-8") for folder in ("sim", "tools")
                      for path in (ROOT / folder).rglob("*") if path.suffix in (".cc", ".h"))
    missing -= {key for key in RARE if re.search(rf'"{key}"|[(,]\s*{key}[,)]', sources)}
    sys.exit(f"cli.md shows keys that no report has: {sorted(missing)}" if missing else 0)


if __name__ == "__main__":
    main()
