"""A node's processor and file system, which driver.py simulates. README.md describes the calls.

This file is complete. Your work goes into mapreduce.py.
"""
from __future__ import annotations

from ordain_lab import Node

TYPE_CHECKING = False  # importing `typing` would slow down every restart of the node
if TYPE_CHECKING:
    from collections.abc import Callable

COORDINATOR = "n0"
DRIVER = "driver"
NO_TIMEOUT = 3600.0  # the link to the driver loses nothing


class Machine(Node):
    def start(self) -> None:
        self.workers = [node for node in self.node_ids if node != COORDINATOR]
        self.incarnation: int = self.load("lab_incarnation", 0) + 1
        self.save("lab_incarnation", self.incarnation)
        self.send(DRIVER, "lab_boot")

    def execute(self, task: str, sources: dict[str, str], file: str,
                done: Callable[[list[str]], None]) -> None:
        """Starts an attempt. At its end, `done` gets the missing inputs: none after a success."""
        self.rpc(DRIVER, "lab_execute", {"task": task, "sources": sources, "file": file or ""},
                 lambda reply: done(reply["missing"]), NO_TIMEOUT)

    def rename(self, old: str, new: str, done: Callable[[], None]) -> None:
        """Renames a file of the shared file system, and then calls `done`."""
        self.rpc(DRIVER, "lab_rename", {"old": old, "new": new}, lambda _: done(), NO_TIMEOUT)

    def finish(self, job_id: int) -> None:
        """Declares that the job's output is complete."""
        self.send(DRIVER, "lab_finish", {"job": job_id})
