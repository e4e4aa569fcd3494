#!/usr/bin/env python3
"""Bug: a peer's older sums overwrite newer ones, so additions are lost."""
from counter import Counter
from node import Body


class Overwrite(Counter):
    async def on_merge(self, src: str, body: Body) -> None:
        self.sums.update(body["sums"])


if __name__ == "__main__":
    Overwrite().run()
