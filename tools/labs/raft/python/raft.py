"""Raft, as in Figures 2 and 13 of the paper. README.md describes the parts and the facts."""
from __future__ import annotations

from ordain_lab import Message, Node

TYPE_CHECKING = False  # importing `typing` would slow down every restart of the node
if TYPE_CHECKING:
    from typing import Any

ELECTION_TIMEOUT = (0.2, 0.4)  # seconds; draw each timeout with random.uniform
HEARTBEAT_INTERVAL = 0.075
SNAPSHOT_AFTER = 20  # applied entries in the log


class Raft(Node):
    def __init__(self) -> None:
        super().__init__()
        self.leader_id: str | None = None  # the leader, if known; node.py reads this
        # Add the state of Figure 2. `log` is a method of Node, so call the log `entries`.

    def start(self) -> None:
        """Part 1: set the election timer. Parts 3 and 4: first load and report the saved state."""

    def election_timeout(self) -> None:
        """Part 1: become a candidate, and send RequestVote."""

    def on_request_vote(self, message: Message) -> None:
        """Part 1: grant or refuse the vote. Part 2: add the election restriction (5.4.1)."""

    def on_request_vote_reply(self, message: Message) -> None:
        """Part 1: become the leader with the votes of a majority."""

    def heartbeat_timeout(self) -> None:
        """Part 1: as the leader, send AppendEntries to every peer."""

    def on_append_entries(self, message: Message) -> None:
        """Part 1: follow the leader. Part 2: check, append, commit and apply entries."""

    def on_append_entries_reply(self, message: Message) -> None:
        """Part 1: check the term. Part 2: update nextIndex, matchIndex and commitIndex."""

    def propose(self, command: Any) -> None:
        """Part 2: append `command`, any JSON value, and replicate it. Called on the leader only."""

    def on_install_snapshot(self, message: Message) -> None:
        """Part 4: replace the state machine's state, unless the snapshot is out of date."""

    def on_install_snapshot_reply(self, message: Message) -> None:
        """Part 4: update nextIndex and matchIndex."""

    # The state machine. node.py implements these three methods, and your code calls them.

    def apply(self, command: Any) -> None:
        """Executes a committed command. None, the command of a no-op, has no effect."""
        raise NotImplementedError

    def snapshot(self) -> str:
        """Returns the state after the commands that were applied so far."""
        raise NotImplementedError

    def restore(self, snapshot: str) -> None:
        """Replaces the state with one that `snapshot` returned, on any server."""
        raise NotImplementedError
