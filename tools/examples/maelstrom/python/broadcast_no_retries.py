#!/usr/bin/env python3
"""Bug: forwards each message only once, so a partition loses it."""
from broadcast import Broadcast


class NoRetries(Broadcast):
    async def forward(self, peer: str, message: int) -> None:
        self.log(f"forwarding {message} to {peer}")
        self.send(peer, {"type": "broadcast", "message": message})


if __name__ == "__main__":
    NoRetries().run()
