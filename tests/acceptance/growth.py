"""Measures what ten times the input costs, as ratios of CPU time and of peak memory.

A round runs both sizes, and the round with the median time ratio counts. A process inherits its
parent's peak memory, so no run counts as smaller than this script.
"""
import argparse
import functools
import itertools
import json
import sys
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import growth_histories as histories
import growth_stores as stores
import running

MOST_RATIO = 15.0
MOST_RATIO_PER_EVENT = 1.5


@dataclass
class Case:
    name: str
    size: int  # of the smaller input
    # Writes the input of a size to a file without a suffix, and returns the program's arguments.
    prepare: Callable[[int, Path], list[str]]
    status: int = 0
    per_event: bool = False  # the protocol's own work is superlinear


@dataclass
class Cost:
    seconds: float
    megabytes: float
    events: int


def run_case(name: str, size: int, scenario: Callable[[int], dict[str, Any]],
             per_event: bool = False) -> Case:
    def prepare(count: int, path: Path) -> list[str]:
        path = path.with_suffix(".json")
        path.write_text(json.dumps({"name": "growth", "seed": 1} | scenario(count)))
        return ["run", str(path)]

    return Case(name, size, prepare, per_event=per_event)


def check_case(name: str, size: int, status: int,
               history: Callable[[int], Iterator[histories.Event]], *options: str) -> Case:
    def prepare(count: int, path: Path) -> list[str]:
        path = path.with_suffix(".ndjson")
        with path.open("w") as file:
            file.writelines(json.dumps(event) + "\n" for event in history(count))
        return ["check", str(path), "--jobs", "1", *options]

    return Case(name, size, prepare, status)


def queue_case(name: str, clients: dict[str, Any], faults: list[dict[str, Any]]) -> Case:
    return run_case(f"queue: {name}", 5000, lambda count: {
        "protocol": "raft", "nodes": 3, "faults": faults, "duration": f"{count // 30}s",
        "config": {"snapshot": {"every": 1000}} if faults else {},
        "clients": {"count": 4, "workload": "queue", "operations": count} | clients})


def transaction_cases(name: str, write: str) -> list[Case]:
    def case(what: str, stale: str, clients: int = 5, lost: float = 0) -> Case:
        return check_case(f"{name}: {what}", 4000, int(stale != "never"),
                          lambda count: histories.transactions(count, write, stale, clients, lost))

    return [case("no anomaly", "never"), case("read of the initial value", "initial"),
            case("read of an old value", "first"), case("1% stale reads", "often"),
            case("20 clients, timeouts", "initial", 20, 0.02)]


def store_cases() -> Iterator[Case]:
    """Yields a passing and a failing case for each check and shape."""
    for check in stores.CHECKS:
        for shape, fails in itertools.product(check.shapes, (False, True)):
            yield check_case(f"{check.name}, {shape}, {'fails' if fails else 'holds'}", check.size,
                             int(fails), functools.partial(stores.history, check, shape, fails),
                             *check.options)


def recovery_case(protocol: str, snapshots: bool) -> Case:
    name = f"recovery: {protocol}, {'snapshots' if snapshots else 'no snapshots'}"
    return run_case(name, 200 if snapshots else 50, lambda seconds: {
        "protocol": protocol, "nodes": 3, "duration": f"{seconds}s",
        "config": {"snapshot": {"every": 20}} if snapshots else {},
        "clients": {"count": 3, "workload": "kv", "operations": 100 * seconds},
        "faults": [{"every": "1s", "crash": "any", "for": "300ms"}]}, per_event=not snapshots)


def rdd_case(name: str, *body: str) -> Case:
    return run_case(f"rdd: {name}", 100, lambda rounds: {
        "protocol": "rdd", "nodes": 5, "duration": f"{rounds}s",
        "config": {"program": ["b = text().flat_map(words).map(one).reduce_by_key(sum).persist()",
                               "a = b.map_values(rank_one)", f"repeat {rounds}:",
                               *(f"  {line}" for line in body), "a.count()"]}})


def pattern_cases() -> list[Case]:
    def case(name: str, entries: Callable[[int], list[dict[str, Any]]],
             **keys: Any) -> Case:
        return run_case(f"patterns: {name}", 100, lambda count: {
            "protocol": "raft", "nodes": 3, **keys,
            "events": [{"put": {"x": 1}}, *(each for i in range(count) for each in entries(i))]})

    def at_once(name: str, pattern: Callable[[int], dict[str, Any]]) -> Case:
        return case(f"{name} at once",
                    lambda i: [{"never": pattern(i + 100), "for": "3s", "wait": False}],
                    clients={"count": 2, "operations": 300})

    return [
        at_once("facts", lambda term: {"fact": "committed", "where": {"term": term}}),
        at_once("messages", lambda term: {"sent": "AppendEntries", "where": {"term": term}}),
        at_once("states", lambda term: {"state": {"current_term": term}}),
        case("equal ones in turn", lambda _: [{"expect": {"sent": "AppendEntries"}}]),
        case("different ones in turn", lambda i: [
            {"put": {"x": i}}, {"expect": {"fact": "committed", "where": {"index": i + 3}}}]),
    ]


def all_cases() -> list[Case]:
    shuffle = "a = a.map(key).map(one).reduce_by_key(sum)"
    crashes = [{"every": "1s", "crash": "leader", "for": "300ms"}]
    return [
        queue_case("4 clients", {}, []),
        queue_case("20 clients, one long queue", {"count": 20, "keys": 1, "dequeues": "1/4"}, []),
        queue_case("crashes", {}, crashes),
        check_case("queue: recorded", 10000, 0, lambda count: histories.queue(count, False)),
        check_case("queue: recorded, out of order", 10000, 1,
                   lambda count: histories.queue(count, True)),
        *transaction_cases("register", "w"),
        *transaction_cases("append", "append"),
        *(recovery_case(protocol, snapshots)
          for protocol in ("raft", "multi_paxos") for snapshots in (True, False)),
        rdd_case("a shuffle", shuffle),
        rdd_case("a shuffle and an action", shuffle, "a.count()"),
        rdd_case("a join", "a = b.join(a).map(key).map(one).reduce_by_key(sum)"),
        rdd_case("an action", "b.count()"),
        *pattern_cases(),
        *store_cases(),
    ]


def measure(command: list[str], status: int, output: Path) -> Cost:
    with output.open("w") as file:
        run = running.ordain(*command, "--format", "json", statuses=[status], stdout=file)
    events = json.loads(output.read_text())["events"] if command[1] == "run" else 0
    return Cost(run.cpu_seconds, run.peak_bytes / 2**20, events)


def holds(case: Case, program: str, part: int, rounds: int, folder: Path) -> bool:
    """Prints the case's figures, and returns whether they are within the limits."""
    size = case.size // min(part, 5)
    commands = [[program, *case.prepare(count, folder / str(count))] for count in (size, 10 * size)]
    runs = [[measure(command, case.status, folder / "output") for command in commands]
            for _ in range(rounds)]
    small, large = sorted(runs, key=lambda run: run[1].seconds / run[0].seconds)[rounds // 2]
    time, memory = large.seconds / small.seconds, large.megabytes / small.megabytes
    if case.per_event:
        time *= small.events / large.events
    good = time <= (MOST_RATIO_PER_EVENT if case.per_event else MOST_RATIO) and memory <= MOST_RATIO
    print(f"{case.name:<62} {size:>5} {small.seconds:5.2f} s {large.seconds:5.2f} s  "
          f"{'event' if case.per_event else 'time':<5} x{time:<4.1f}  "
          f"{large.megabytes:4.0f} MB x{memory:.1f}"
          f"{'' if good else '  TOO MUCH'}", flush=True)
    return good


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--only", default="", help="the cases whose names begin with this")
    parser.add_argument("--part", type=int, default=1, help="divides the sizes, by 5 at most")
    parser.add_argument("--rounds", type=int, default=7)
    args = parser.parse_args()
    cases = [case for case in all_cases() if case.name.startswith(args.only)]
    if not cases:
        parser.error(f"no case begins with {args.only!r}")
    with tempfile.TemporaryDirectory(prefix="ordain-growth-") as folder:
        results = [holds(case, args.program, args.part, args.rounds, Path(folder))
                   for case in cases]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
