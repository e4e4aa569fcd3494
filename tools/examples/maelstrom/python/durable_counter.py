#!/usr/bin/env python3
"""A counter that survives crashes: each addition is on the disk before it is acknowledged."""
import json
import os
from pathlib import Path

from counter import Counter
from node import Body


class DurableCounter(Counter):
    @property
    def file(self) -> Path:
        return Path(f"{self.id}.json")

    async def on_init(self, src: str, body: Body) -> None:
        await super().on_init(src, body)
        if self.file.exists():
            self.sums = json.loads(self.file.read_text())
        self.log(f"starting with {self.sums}")

    async def on_add(self, src: str, body: Body) -> None:
        await super().on_add(src, body)
        draft = self.file.with_suffix(".new")
        draft.write_text(json.dumps(self.sums))
        self.sync(draft)  # the contents
        draft.replace(self.file)
        self.sync(self.file.parent)  # the new name

    def sync(self, path: Path) -> None:
        descriptor = os.open(path, os.O_RDONLY)
        os.fsync(descriptor)
        os.close(descriptor)


if __name__ == "__main__":
    DurableCounter().run()
