#!/usr/bin/env python3
"""A replicated store on a consistent-hashing ring. See README.md."""
from host import Host
from ordain_lab import Message


class Ring:
    def __init__(self, members: list[str]) -> None:
        """Places the members on the ring."""

    def replicas(self, key: str, count: int) -> list[str]:
        """Returns the first `count` different members for `key`, or all if there are fewer."""
        return []


class Server(Host):
    """Keeps its data in `self.store`. Add a handler for each message type of your own."""

    def start(self) -> None:
        """Runs at every start and restart, before the first view."""

    def on_view(self, message: Message) -> None:
        """Adopts a view, and starts to move the keys whose replicas have changed."""

    def on_put(self, message: Message) -> None:
        """Stores a version on the key's replicas, and then replies `put_ok`."""

    def on_get(self, message: Message) -> None:
        """Reads the key from a replica, and replies `get_ok`."""


if __name__ == "__main__":
    Server(Ring).run()
