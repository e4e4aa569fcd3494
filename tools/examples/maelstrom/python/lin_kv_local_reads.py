#!/usr/bin/env python3
"""Bug: reads its own replica without a majority, so a partitioned node returns stale values."""
from lin_kv import LinKv, existing
from node import Body


class LocalReads(LinKv):
    async def on_read(self, src: str, body: Body) -> Body:
        return {"value": existing(self.registers[body["key"]].value)}


if __name__ == "__main__":
    LocalReads().run()
