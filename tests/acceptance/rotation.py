#!/usr/bin/env python3
"""Samples a list so that successive releases check different items.

`rotation.py PART` prints that sample of the lines on standard input.
"""
import sys
from pathlib import Path

# The position of this version among all. It stays the same when "Unreleased" gets its number.
RELEASE = (Path(__file__).resolve().parents[2] / "CHANGELOG.md").read_bytes().count(b"\n## ")


def sample(items, part, release=RELEASE):
    """Returns one item in `part`, and at least one. So many releases cover all items."""
    return items[release % min(part, len(items))::part] if items else []


if __name__ == "__main__":
    sys.stdout.writelines(sample(sys.stdin.readlines(), int(sys.argv[1])))
