"""Given code: a server's store, and the hooks through which the driver watches the server."""
from __future__ import annotations

import re

from ordain_lab import Message, Node

TYPE_CHECKING = False  # importing `typing` would slow down every start of the node
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

VALUE = re.compile("val-[0-9a-f]{8}")


class Store:
    """Holds a version and a value for each key, and tells the driver of each change."""

    def __init__(self, node: Node) -> None:
        self._node = node
        self._entries: dict[str, tuple[int, str]] = {}

    def keys(self) -> list[str]:
        return sorted(self._entries)

    def get(self, key: str) -> tuple[int, str] | None:
        """Returns the key's version and value, or None."""
        return self._entries.get(key)

    def put(self, key: str, version: int, value: str) -> None:
        """Replaces the key's entry, whatever its version."""
        if self._entries.get(key) != (version, value):
            self._entries[key] = (version, value)
            self._node.send("driver", "store_put", {"key": key, "version": version, "value": value})

    def delete(self, key: str) -> None:
        if self._entries.pop(key, None):
            self._node.send("driver", "store_delete", {"key": key})


class Host(Node):
    """A node with a `store`. The message types `locate` and `inspect` are reserved."""

    def __init__(self, make_ring: Callable[[list[str]], Any]) -> None:
        super().__init__()
        self.store = Store(self)
        self._make_ring = make_ring
        self._transfers: set[tuple[str, str]] = set()  # receiver and value, since `inspect`

    def send(self, dest: str, kind: str, body: dict[str, Any] | None = None) -> None:
        if dest in self.peers:
            self._transfers.update((dest, value) for value in VALUE.findall(str(body)))
        super().send(dest, kind, body)

    def on_locate(self, message: Message) -> None:
        ring = self._make_ring(message["members"])
        lists = [" ".join(ring.replicas(key, message["count"])) for key in message["keys"].split()]
        self.reply(message, "locate_ok", {"lists": ",".join(lists)})

    def on_inspect(self, message: Message) -> None:
        transfers = [f"{dest} {value}" for dest, value in sorted(self._transfers)]
        self._transfers.clear()
        self.reply(message, "inspect_ok", {"transfers": transfers})
