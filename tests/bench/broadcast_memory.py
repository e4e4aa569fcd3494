#!/usr/bin/env python3
"""Measures the peak memory of a one-node broadcast test for each byte of its history.edn."""
import argparse
import sys
import tempfile
from pathlib import Path

import running

MOST_BYTES_PER_BYTE = 4
NODE = Path(__file__).resolve().parents[1] / "cases/test/passes/node.py"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ordain")
    program = parser.parse_args().ordain
    with tempfile.TemporaryDirectory() as store:
        run = running.ordain(program, "test", "-w", "broadcast", "--node-count", 1, "--rate", 100,
                             "--time-limit", 100, "--quiet", "--store", store,
                             "--bin", "/usr/bin/python3", NODE, "correct", statuses=[0])
        history = Path(store, "latest/history.edn").stat().st_size
    peak = run.peak_bytes
    print(f"{peak / 1e6:.0f} MB for a history of {history / 1e6:.0f} MB: "
          f"{peak / history:.1f} bytes per byte, in {run.cpu_seconds:.1f} CPU s")
    return peak > MOST_BYTES_PER_BYTE * history


if __name__ == "__main__":
    sys.exit(main())
