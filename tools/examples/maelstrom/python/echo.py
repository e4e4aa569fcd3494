#!/usr/bin/env python3
"""Returns what it receives."""
from node import Body, Node


class Echo(Node):
    async def on_echo(self, src: str, body: Body) -> Body:
        return {"echo": body["echo"]}


if __name__ == "__main__":
    Echo().run()
