#!/usr/bin/env python3
"""A linearizable key-value store on top of your Raft. README.md describes the parts."""
from __future__ import annotations

from ordain_lab import Message
from raft import Raft

TYPE_CHECKING = False  # importing `typing` would slow down every restart of the node
if TYPE_CHECKING:
    from typing import Any

RETRY_INTERVAL = 0.2  # seconds


class Store(Raft):
    def __init__(self) -> None:
        super().__init__()
        # Add the replicated state (values, sessions) and the requests that wait for a reply.

    def on_read(self, request: Message) -> None:
        """Part 1: answer with the latest value of request["key"]."""

    def on_write(self, request: Message) -> None:
        """Part 1: set request["key"] to request["value"]."""

    def on_cas(self, request: Message) -> None:
        """Part 1: set request["key"] to request["to"] if its value is request["from"]."""

    def on_forward(self, message: Message) -> None:
        """Part 1: as the leader, propose a command that another server has received."""

    def apply(self, command: Any) -> None:
        """Part 1: execute a committed command; None is a no-op. Part 3: skip duplicates."""

    def snapshot(self) -> str:
        """Part 1, since your Raft calls it: return the replicated state, as json.dumps does."""
        return ""

    def restore(self, snapshot: str) -> None:
        """Part 1: replace the replicated state with one that `snapshot` returned."""


if __name__ == "__main__":
    Store().run()
