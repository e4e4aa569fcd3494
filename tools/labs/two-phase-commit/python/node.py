#!/usr/bin/env python3
"""Two-phase commit. Every node is a coordinator and a participant. See README.md."""
from ordain_lab import Message, Node


class Site(Node):
    def start(self) -> None:
        """Runs at every start and restart. Recovers from what this node has saved."""

    def owner(self, key: int) -> str:
        """Returns the node that stores `key`."""
        return self.node_ids[key % len(self.node_ids)]

    # The coordinator.

    def on_txn(self, message: Message) -> None:
        """Begins a client's transaction: sends prepare to the owners of its keys."""

    def on_vote(self, message: Message) -> None:
        """Counts a participant's vote, and decides if that is now possible."""

    def on_decision_request(self, message: Message) -> None:
        """Tells an uncertain participant the outcome, if there is one."""

    # The participant.

    def on_prepare(self, message: Message) -> None:
        """Locks this node's keys of the transaction, reads them, and votes."""

    def on_decision(self, message: Message) -> None:
        """Commits or aborts this node's part of the transaction, and releases its locks."""


if __name__ == "__main__":
    Site().run()
