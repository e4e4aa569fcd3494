#!/usr/bin/env python3
"""Bug: writes its file without fsync, so a crash loses acknowledged additions."""
from pathlib import Path

from durable_counter import DurableCounter


class NoFsync(DurableCounter):
    def sync(self, path: Path) -> None:
        pass


if __name__ == "__main__":
    NoFsync().run()
