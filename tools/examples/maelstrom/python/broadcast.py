#!/usr/bin/env python3
"""Forwards each new message to its neighbours, and repeats it until they acknowledge it."""
from node import Body, Error, Node


class Broadcast(Node):
    def __init__(self) -> None:
        super().__init__()
        self.neighbours: list[str] = []
        self.messages: set[int] = set()

    async def on_topology(self, src: str, body: Body) -> None:
        self.neighbours = body["topology"][self.id]

    async def on_read(self, src: str, body: Body) -> Body:
        return {"messages": sorted(self.messages)}

    async def on_broadcast(self, src: str, body: Body) -> None:
        if body["message"] in self.messages:
            return
        self.messages.add(body["message"])
        for peer in self.neighbours:
            if peer != src:
                self.spawn(self.forward(peer, body["message"]))

    async def forward(self, peer: str, message: int) -> None:
        while True:
            try:
                await self.call(peer, {"type": "broadcast", "message": message})
                return
            except Error as error:
                self.log(f"retrying {message}: {error}")


if __name__ == "__main__":
    Broadcast().run()
