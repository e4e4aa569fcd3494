"""Generates histories of any length, as NDJSON events, for growth.py."""
import random
from collections import deque
from collections.abc import Callable, Iterator
from typing import Any

Event = dict[str, Any]
# An operation's function, its argument, its result, and perhaps further fields of its events.
Operation = tuple[Any, ...]


def event(process: int, kind: str, operation: Operation) -> Event:
    function, argument, result, *fields = operation
    value = result if kind == "ok" else argument
    return {"process": process, "type": kind, "f": function, "value": value, **dict(*fields)}


def alone(*operation: Any) -> Iterator[Event]:
    """Yields an operation of client 0 that overlaps no other one."""
    yield event(0, "invoke", operation)
    yield event(0, "ok", operation)


def concurrent(count: int, clients: int, lost: float,
               execute: Callable[[int, random.Random, int], Operation]) -> Iterator[Event]:
    """Yields overlapping operations, which take effect between their two events.

    `execute` gets an operation's number and its client. A share `lost` of the responses is
    indeterminate.
    """
    rng = random.Random(1)
    processes = list(range(clients))
    pending: dict[int, list[Operation]] = {}  # the list is empty until the operation takes effect
    events: deque[tuple[int, str, list[Operation]]] = deque()
    started = executed = 0
    while started < count or pending:
        client = rng.randrange(clients)
        if client not in pending:
            if started < count:
                started += 1
                events.append((processes[client], "invoke", pending.setdefault(client, [])))
        elif not pending[client]:
            executed += 1
            pending[client].append(execute(executed, rng, client))
        elif client > 0 and rng.random() < lost:
            events.append((processes[client], "info", pending.pop(client)))
            processes[client] += clients
        else:
            events.append((processes[client], "ok", pending.pop(client)))
        while events and events[0][2]:
            process, kind, (operation,) = events.popleft()
            yield event(process, kind, operation)


def queue(count: int, overtake: bool) -> Iterator[Event]:
    """Yields a growing queue's history. With `overtake`, its newest element is dequeued last."""
    elements: deque[int] = deque()

    def execute(number: int, rng: random.Random, _: int) -> Operation:
        if rng.random() < 0.4:
            return "dequeue", None, elements.popleft() if elements else None
        elements.append(number)
        return "enqueue", number, number

    yield from concurrent(count, 10, 0.01, execute)
    if overtake:
        yield from alone("dequeue", None, elements[-1])


def transactions(count: int, write: str, stale: str, clients: int = 5,
                 lost: float = 0) -> Iterator[Event]:
    """Yields serializable transactions on a moving window of keys; `write` is "w" or "append".

    `stale` is "never"; "initial" or "first", for a last transaction that reads that version of an
    early key; or "often", for one transaction in a hundred that reads a recent key's old version.
    """
    versions: dict[int, list[int]] = {}

    def read(key: int, writes: int | None = None) -> list[Any]:
        seen = versions.get(key, [])[:writes]
        return ["r", key, seen if write == "append" else seen[-1] if seen else None]

    def execute(number: int, rng: random.Random, _: int) -> Operation:
        steps = []
        if stale == "often" and number % 100 == 0:
            steps.append(read(max(0, number // 20 - 10), 1))
        else:
            versions.pop(number // 20 - 20 if number > 600 else -1, None)
            for i, offset in enumerate(rng.sample(range(6), 3)):
                key = number // 20 + offset
                if rng.random() < 0.5:
                    versions.setdefault(key, []).append(number * 4 + i)
                    steps.append([write, key, number * 4 + i])
                else:
                    steps.append(read(key))
        return "txn", [[f, k, None if f == "r" else v] for f, k, v in steps], steps

    yield from concurrent(count, clients, lost, execute)
    if stale in ("initial", "first"):
        yield from alone("txn", [["r", 3, None]], [read(3, int(stale == "first"))])
