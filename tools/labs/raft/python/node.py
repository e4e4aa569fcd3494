#!/usr/bin/env python3
"""A service on top of your Raft: a replicated counter that hands out unique ids.

This file is complete. Your work goes into raft.py.
"""
from __future__ import annotations

from ordain_lab import UNAVAILABLE, Message
from raft import Raft

TYPE_CHECKING = False  # importing `typing` would slow down every restart of the node
if TYPE_CHECKING:
    from typing import Any


class Counter(Raft):
    def __init__(self) -> None:
        super().__init__()
        self.last_id = 0  # the replicated state
        self.waiting: dict[str, Message] = {}  # the requests of this server's clients, by command

    def on_generate(self, request: Message) -> None:
        if self.leader_id is None:
            self.reply_error(request, UNAVAILABLE, "no leader is known")
            return
        command = f"{request.src}#{request.msg_id}"
        self.waiting[command] = request
        if self.leader_id == self.id:
            self.propose(command)
        else:
            self.send(self.leader_id, "forward", {"command": command})

    def on_forward(self, message: Message) -> None:
        if self.leader_id == self.id:
            self.propose(message["command"])

    def apply(self, command: Any) -> None:
        if command is None:
            return
        self.last_id += 1
        if request := self.waiting.pop(command, None):
            self.reply(request, "generate_ok", {"id": self.last_id})

    def snapshot(self) -> str:
        return str(self.last_id)

    def restore(self, snapshot: str) -> None:
        self.last_id = int(snapshot)


if __name__ == "__main__":
    Counter().run()
