#!/usr/bin/env python3
"""A PN-counter (Shapiro et al., 2011), for the workloads g-counter and pn-counter."""
import asyncio

from node import Body, Node


class Counter(Node):
    def __init__(self) -> None:
        super().__init__()
        # "+n0" is the sum of n0's increments and "-n0" that of its decrements. Both only grow.
        self.sums: dict[str, int] = {}

    async def on_init(self, src: str, body: Body) -> None:
        await super().on_init(src, body)
        self.spawn(self.gossip())

    async def on_add(self, src: str, body: Body) -> None:
        key = ("-" if body["delta"] < 0 else "+") + self.id
        self.sums[key] = self.sums.get(key, 0) + abs(body["delta"])

    async def on_read(self, src: str, body: Body) -> Body:
        return {"value": sum(-n if key[0] == "-" else n for key, n in self.sums.items())}

    async def on_merge(self, src: str, body: Body) -> None:
        for key, n in body["sums"].items():
            self.sums[key] = max(self.sums.get(key, 0), n)

    async def gossip(self) -> None:
        while True:
            await asyncio.sleep(1)
            for peer in self.node_ids:
                if peer != self.id:
                    self.send(peer, {"type": "merge", "sums": self.sums})


if __name__ == "__main__":
    Counter().run()
