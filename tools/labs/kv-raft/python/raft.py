"""Replace this file with raft.py from your Raft lab. It shows only what node.py relies on."""
from __future__ import annotations

from ordain_lab import Node


class Raft(Node):
    def __init__(self) -> None:
        super().__init__()
        self.leader_id: str | None = None  # the leader, if known

    def propose(self, command: object) -> None:
        """Appends `command`, any JSON value, and replicates it. Call it on the leader only."""
