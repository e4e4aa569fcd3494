#!/usr/bin/env python3
"""A linearizable store with one CASPaxos register (Rystsov, 2018) for each key.

It tolerates partitions. Its state is in memory, so it does not tolerate restarts.
"""
import asyncio
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from operator import itemgetter
from typing import Any

from node import NO_SUCH_KEY, PRECONDITION_FAILED, TIMEOUT, UNAVAILABLE, Body, Error, Node


@dataclass
class Register:
    promised: int = 0
    accepted: int = 0  # the ballot of `value`
    value: Any = None


def existing(value: Any) -> Any:
    if value is None:
        raise Error(NO_SUCH_KEY, "no such key")
    return value


class LinKv(Node):
    def __init__(self) -> None:
        super().__init__()
        self.registers: dict[Any, Register] = defaultdict(Register)
        self.highest_ballot = 0

    async def on_read(self, src: str, body: Body) -> Body:
        return {"value": existing(await self.propose(body["key"], lambda old: old))}

    async def on_write(self, src: str, body: Body) -> None:
        await self.propose(body["key"], lambda old: body["value"])

    async def on_cas(self, src: str, body: Body) -> None:
        found = await self.propose(
            body["key"], lambda old: body["to"] if old == body["from"] else old)
        if existing(found) != body["from"]:
            raise Error(PRECONDITION_FAILED, f"the value is {found}")

    async def propose(self, key: Any, change: Callable[[Any], Any]) -> Any:
        """Applies `change` to a key's value, and returns the previous value."""
        count = len(self.node_ids)
        ballot = (self.highest_ballot // count + 1) * count + self.node_ids.index(self.id)
        self.highest_ballot = ballot
        request = {"key": key, "ballot": ballot}
        promises = await self.majority({"type": "prepare", **request}, UNAVAILABLE)
        old = max(promises, key=itemgetter("accepted"))["value"]
        # A value that only a minority accepts may still be chosen later: the outcome is unknown.
        await self.majority({"type": "accept", **request, "value": change(old)}, TIMEOUT)
        return old

    async def majority(self, request: Body, error_code: int) -> list[Body]:
        """Sends a request to all nodes, and returns as soon as a majority has agreed."""
        async def vote(node: str) -> Body | None:
            try:
                return await self.call(node, request, timeout=0.4)
            except Error:
                return None

        replies = []
        # Tasks start in this order. Given coroutines, as_completed starts them in hash order.
        votes = [asyncio.create_task(vote(node)) for node in self.node_ids]
        for next_vote in asyncio.as_completed(votes):
            if reply := await next_vote:
                replies.append(reply)
            if 2 * len(replies) > len(self.node_ids):
                return replies
        raise Error(error_code, "no majority")

    async def on_prepare(self, src: str, body: Body) -> Body:
        register = self.promise(body["key"], body["ballot"])
        return {"accepted": register.accepted, "value": register.value}

    async def on_accept(self, src: str, body: Body) -> None:
        register = self.promise(body["key"], body["ballot"])
        register.accepted, register.value = body["ballot"], body["value"]

    def promise(self, key: Any, ballot: int) -> Register:
        self.highest_ballot = max(self.highest_ballot, ballot)
        register = self.registers[key]
        if ballot < register.promised:
            raise Error(UNAVAILABLE, "preempted")
        register.promised = ballot
        return register


if __name__ == "__main__":
    LinKv().run()
