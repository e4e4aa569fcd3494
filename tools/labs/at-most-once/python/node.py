#!/usr/bin/env python3
"""A key-value server, n0, and clerks that call it with at-most-once semantics. See README.md."""
from ordain_lab import Message, Node

SERVER = "n0"


class KeyValue(Node):
    def start(self) -> None:
        """Runs at every start and restart. The server loads what it has saved."""

    # The clerk, which runs on every node.

    def call(self, request: Message) -> None:
        """Sends a client's request to SERVER until it answers, then replies to the client."""

    on_read = on_write = on_cas = on_txn = call

    # The server.

    def on_request(self, message: Message) -> None:
        """Executes a clerk's request unless it is a duplicate, and replies with its result."""


if __name__ == "__main__":
    KeyValue().run()
