#!/usr/bin/env python3
"""Reliable broadcast and a replicated counter. See README.md."""
from ordain_lab import Message, Node


class Replica(Node):
    def start(self) -> None:
        """Runs before any handler. Create your state here."""
        self.neighbours: list[str] | None = None  # stays None in the counter's tests

    def on_topology(self, message: Message) -> None:
        self.neighbours = message["topology"][self.id]
        self.reply(message, "topology_ok")

    def on_read(self, message: Message) -> None:
        if self.neighbours is None:
            self.read_counter(message)
        else:
            self.read_messages(message)

    # Broadcast.

    def on_broadcast(self, message: Message) -> None:
        """Delivers a client's message here, and sees to it that every other node does."""

    def on_gossip(self, message: Message) -> None:
        """Delivers the messages that another node has sent."""

    def read_messages(self, message: Message) -> None:
        """Replies with all messages that this node has delivered."""

    # The counter.

    def on_add(self, message: Message) -> None:
        """Adds a client's delta to this replica."""

    def on_merge(self, message: Message) -> None:
        """Merges another replica's state into this one."""

    def read_counter(self, message: Message) -> None:
        """Replies with this replica's value."""


if __name__ == "__main__":
    Replica().run()
