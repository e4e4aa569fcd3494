#!/usr/bin/env python3
"""Runs each protocol with its numeric settings at their maxima, alone and in pairs.

Prints each run that crashes, ends with status 3 or ignores SIGTERM. Needs Linux.
"""
import argparse
import itertools
import json
import os
import random
import resource
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

SCHEMA = json.loads((Path(__file__).parents[2] / "scenarios/scenario.schema.json").read_text())
MEMORY_BYTES = 1_024_000_000
SECONDS_BEFORE_SIGTERM, SECONDS_AFTER_SIGTERM = 0.7, 5.0  # of CPU time
BASE = {"name": "extremes", "nodes": 3, "seed": 1, "duration": "1s", "limits": {"events": 3000}}
# A valid element of each list of objects, whose numbers are then raised.
ELEMENTS = {
    "/network/links": {"from": "n1", "to": "n2"},
    "/machines/nodes": {"node": "n1"},
    "/clocks/nodes": {"node": "n1"},
    "/faults": {"every": "100ms", "crash": "any", "for": "10ms"},
    "/swarm/faults": {"every": "100ms", "crash": "any", "for": "10ms"},
}
FAULTS = {kind: {"at": "100ms", kind: {} if kind == "link" else {"target": "n1"}}
          for kind in ("slow", "disk", "clock", "link")}
SKIPPED = ("/nodes", "/clients", "/explore", "/limits/events")  # by protocol, or not for a run
Setting = tuple[str, ...]  # the values of --set


def maxima(schema: Any, pointer: str, before: Setting = ()) -> Iterator[Setting]:
    for part in schema.get("allOf", []) + schema.get("anyOf", [])[:1]:
        yield from maxima(part, pointer, before)
    if schema.get("type") == "integer":
        yield (*before, f"{pointer}={schema.get('maximum', 2**64 - 1)}")
    elif schema.get("$ref", "").endswith("/duration"):
        yield (*before, f"{pointer}={'1h' if pointer.endswith(('/duration', '/bound')) else '24h'}")
    elif schema.get("type") == "array" and schema["items"].get("type") == "object":
        element = f"{pointer}={json.dumps([ELEMENTS.get(pointer, {})])}"
        yield from maxima(schema["items"], pointer + "/0", (*before, element))
    for key, inner in schema.get("properties", {}).items():
        if pointer == "/faults/0" and key in FAULTS:
            yield from maxima(inner, f"{pointer}/{key}", (f"/faults=[{json.dumps(FAULTS[key])}]",))
        elif key == "bursts":  # its keys are required together
            yield (*before, f'{pointer}/{key}={{"every": "24h", "length": "24h"}}')
        elif key == "workload":  # so that pairs reach the keys of every workload
            yield from ((f"{pointer}/{key}={name}",) for name in inner.get("enum", []))
        else:
            yield from maxima(inner, f"{pointer}/{key}", before)


def run(program: str, file: Path, settings: Setting) -> tuple[str, str]:
    """Returns how the run ended, and its output."""
    words = [program, "run", str(file), "--format=json"] + [f"--set={one}" for one in settings]
    with tempfile.TemporaryFile("w+", errors="replace") as errors:
        child = subprocess.Popen(
            words, stdout=errors, stderr=errors,
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES,) * 2))
        terminated = False
        while child.poll() is None:
            ticks = Path(f"/proc/{child.pid}/stat").read_text().split()[13:15]
            seconds = sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
            if seconds > SECONDS_BEFORE_SIGTERM + SECONDS_AFTER_SIGTERM:
                child.kill()
                child.wait()
                return "ignored SIGTERM", ""
            if seconds > SECONDS_BEFORE_SIGTERM and not terminated:
                child.terminate()
                terminated = True
            time.sleep(0.01)
        errors.seek(0)
        stopped = terminated and child.returncode in (130, -15)
        return "stopped" if stopped else f"status {child.returncode}", errors.read()


def cases_of(rule: Any, pairs: int | None) -> list[Setting]:
    """Each setting alone, and pairs; a sample prefers pairs of the protocol's own settings."""
    own = list(dict.fromkeys(maxima({"properties": rule["then"]["properties"]}, "")))
    shared = [one for one in maxima(SCHEMA, "") if not one[-1].startswith(SKIPPED)]
    both = list(itertools.combinations(own + shared, 2))
    random.Random(0).shuffle(both)
    both.sort(key=lambda pair: pair[1] not in own)
    return own + shared + [first + second for first, second in both[:pairs]]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--only", nargs="*", help="protocols")
    parser.add_argument("--pairs", type=int, help="a sample of so many pairs for each protocol")
    arguments = parser.parse_args()
    counts: Counter[str] = Counter()
    for rule in SCHEMA["allOf"]:
        protocol = rule["if"]["properties"]["protocol"]["const"]
        if arguments.only and protocol not in arguments.only:
            continue
        cases = cases_of(rule, arguments.pairs)
        clients = {"clients": {"count": 2}} if "/clients/workload=" in str(cases) else {}
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "extremes.json")
            file.write_text(json.dumps(BASE | clients | {"protocol": protocol}))
            if run(arguments.program, file, ())[0] == "status 2":
                print(protocol, "is skipped: it does not run by itself")
                continue
            for settings in cases:
                end, errors = run(arguments.program, file, settings)
                fine = end in ("stopped", "status 0", "status 1", "status 2", "status 4")
                fine = fine and '"property":"no_crash"' not in errors
                counts[end if fine else "wrong"] += 1
                if not fine:
                    print(protocol, *settings, end, errors[:200], flush=True)
    print(dict(counts))
    return 1 if counts["wrong"] else 0


if __name__ == "__main__":
    sys.exit(main())
