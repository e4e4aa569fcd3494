"""Counts the words of a file with MapReduce, and writes the counts to counts.txt.

With --no-retry it has a bug: it forgets the task of a worker that has crashed.
"""
import json
import queue
import socket
import sys
import threading
from typing import Any

REDUCERS = 2
tasks: "queue.Queue[tuple[str, Any]]" = queue.Queue()
results: list[Any] = []


def serve(worker: socket.socket) -> None:
    """Gives tasks to one worker until it fails."""
    worker.settimeout(5)
    with worker, worker.makefile() as responses:
        while True:
            task = tasks.get()
            try:
                worker.sendall(json.dumps(task).encode() + b"\n")
                results.extend(json.loads(responses.readline()))
            except (OSError, ValueError):
                print(f"a worker has failed in a {task[0]} task", file=sys.stderr)
                if "--no-retry" not in sys.argv:
                    tasks.put(task)
                return
            finally:
                tasks.task_done()


def accept_workers() -> None:
    with socket.create_server(("127.0.0.1", 7000)) as listener:
        while True:
            threading.Thread(target=serve, args=[listener.accept()[0]], daemon=True).start()


def run_phase(kind: str, inputs: list[Any]) -> list[Any]:
    results.clear()
    for each in inputs:
        tasks.put((kind, each))
    tasks.join()
    return sorted(results)


threading.Thread(target=accept_workers, daemon=True).start()
with open(sys.argv[1]) as text:
    pairs = run_phase("map", text.readlines())
shares = [[pair for pair in pairs if ord(pair[0][0]) % REDUCERS == i] for i in range(REDUCERS)]
with open("counts.txt", "w") as output:
    output.writelines(f"{word} {count}\n" for word, count in run_phase("reduce", shares))
