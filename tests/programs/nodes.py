#!/usr/bin/env python3
"""Correct and faulty nodes for the workloads that the examples leave out. Usage: nodes.py CLASS"""
import asyncio
import copy
import itertools
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tools/examples/maelstrom/python"))
from counter import Counter  # noqa: E402
from node import NO_SUCH_KEY, PRECONDITION_FAILED, UNAVAILABLE, Error, Node  # noqa: E402


class EchoOfFirstRequest(Node):
    """Bug: reuses its reply."""
    reply = None

    async def on_echo(self, src, body):
        self.reply = self.reply or {"echo": body["echo"]}
        return self.reply


class UniqueIds(Node):
    numbers = itertools.count()

    async def on_generate(self, src, body):
        return {"id": [self.id, next(self.numbers)]}


class TimestampIds(Node):
    """Bug: two requests can arrive in the same millisecond."""

    async def on_generate(self, src, body):
        return {"id": time.time_ns() // 10**6}


class GSet(Node):
    elements = set()

    async def on_init(self, src, body):
        await super().on_init(src, body)
        self.spawn(self.gossip())

    async def on_add(self, src, body):
        self.elements.add(body["element"])

    async def on_read(self, src, body):
        return {"value": sorted(self.elements)}

    async def on_merge(self, src, body):
        self.elements.update(body["elements"])

    def news(self):
        return self.elements

    async def gossip(self):
        while True:
            await asyncio.sleep(1)
            request = {"type": "merge", "elements": sorted(self.news())}
            for peer in self.node_ids:
                if peer != self.id:
                    self.send(peer, request)


class GSetOfDeltas(GSet):
    """Bug: gossips each element only once."""
    sent = frozenset()

    def news(self):
        news, self.sent = self.elements - self.sent, frozenset(self.elements)
        return news


class CounterWithSignedSums(Counter):
    """Bug: keeps one sum for each node, whose decrements a merge by maximum undoes."""

    async def on_add(self, src, body):
        self.sums["+" + self.id] = self.sums.get("+" + self.id, 0) + body["delta"]


class Stored(Node):
    """Keeps its state in the lin-kv service."""

    async def load(self, key, default):
        try:
            return (await self.call("lin-kv", {"type": "read", "key": key}))["value"]
        except Error as error:
            if error.code != NO_SUCH_KEY:
                raise
            return default

    async def store(self, key, old, new):
        await self.call("lin-kv", {"type": "cas", "key": key, "from": old, "to": new,
                                   "create_if_not_exists": True})

    async def update(self, key, default, change):
        """Applies `change`, which modifies its argument, atomically. Returns its result."""
        for _ in range(5):
            old = await self.load(key, default)
            new = copy.deepcopy(old)
            result = change(new)
            try:
                await self.store(key, old, new)
                return result
            except Error as error:
                if error.code != PRECONDITION_FAILED:
                    raise
        raise Error(UNAVAILABLE, "too many conflicts")


class BlindWrites(Stored):
    """Bug: reads and then writes, without compare-and-set."""

    async def store(self, key, old, new):
        await self.call("lin-kv", {"type": "write", "key": key, "value": new})


class Transactions(Stored):
    async def on_txn(self, src, body):
        def execute(data):
            done = []
            for function, key, value in body["txn"]:
                if function == "r":
                    value = data.get(str(key))
                else:
                    data[str(key)] = value if function == "w" else data.get(str(key), []) + [value]
                done.append([function, key, value])
            return {"txn": done}

        return await self.update("data", {}, execute)


class Kafka(Stored):
    async def on_send(self, src, body):
        def append(log):
            log.append(body["msg"])
            return {"offset": len(log) - 1}

        return await self.update("log " + body["key"], [], append)

    async def on_poll(self, src, body):
        return {"msgs": {key: list(enumerate(await self.load("log " + key, [])))[first:]
                         for key, first in body["offsets"].items()}}

    async def on_commit_offsets(self, src, body):
        await self.update("committed", {}, lambda committed: committed.update(
            {key: max(offset, committed.get(key, 0)) for key, offset in body["offsets"].items()}))

    async def on_list_committed_offsets(self, src, body):
        committed = await self.load("committed", {})
        return {"offsets": {key: committed[key] for key in body["keys"] if key in committed}}


class TransactionsWithBlindWrites(BlindWrites, Transactions):
    pass


class KafkaWithBlindWrites(BlindWrites, Kafka):
    pass


if __name__ == "__main__":
    globals()[sys.argv[1]]().run()
