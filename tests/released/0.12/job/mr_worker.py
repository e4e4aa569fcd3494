"""Runs the coordinator's map and reduce tasks, and reconnects after an error."""
import contextlib
import json
import socket
import time

Pairs = list[tuple[str, int]]


def map_line(line: str) -> Pairs:
    return [(word, 1) for word in line.split()]


def reduce_pairs(pairs: Pairs) -> Pairs:
    counts: dict[str, int] = {}
    for word, count in pairs:
        counts[word] = counts.get(word, 0) + count
    return list(counts.items())


while True:
    with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", 7000), 10) as link:
        for request in link.makefile():
            kind, data = json.loads(request)
            result = map_line(data) if kind == "map" else reduce_pairs(data)
            link.sendall(json.dumps(result).encode() + b"\n")
    time.sleep(0.5)
