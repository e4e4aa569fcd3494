"""The coordinator and a worker. README.md describes the parts, and machine.py the calls.

Give each class a method `on_X(self, message)` for each message type X that it receives.
"""
from __future__ import annotations

from machine import Machine

TYPE_CHECKING = False  # importing `typing` would slow down every restart of the node
if TYPE_CHECKING:
    from typing import Any


class Coordinator:
    def __init__(self, node: Machine) -> None:
        """Runs once, on n0. Keep track of the workers, attempts and computed partitions."""
        self.node = node

    def submit(self, job: dict[str, Any]) -> None:
        """Takes the next job. Have the workers run its tasks, and then call `node.finish`."""


class Worker:
    def __init__(self, node: Machine) -> None:
        """Runs at every start and restart. Get orders from n0, and pass them to `node.execute`."""
        self.node = node
