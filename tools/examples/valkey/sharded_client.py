"""Adds numbers to sets in several shards of Valkey or Redis Cluster, and reads them at the end.

Usage: [WAIT=REPLICAS] sharded_client.py HOST:PORT...
"""
import os
import sys
from contextlib import closing
from typing import Any

import ordain_client
from ordain_common import Resp

KEYS = "abcdef"  # their slots are spread over the shards
owners: dict[str, str] = {}


class Sharded(ordain_client.Set):
    def route(self, key: str, command: str, replicas: int = 0) -> Any:
        """Follows MOVED to the owner of the key's slot."""
        address = owners.pop(key, None) or self.random.choice(self.servers)
        for _ in range(4):
            try:
                with closing(Resp(address)) as server:
                    response = server.call(command)
                    server.wait(replicas)
                owners[key] = address
                return response
            except ordain_client.Rejected as error:
                if not str(error).startswith("MOVED "):
                    raise
                address = str(error).split()[2]
                if address.startswith(":"):  # the server no longer knows the owner's address
                    raise
        raise ordain_client.Rejected("too many redirections")

    def add(self, value: int) -> None:
        key = self.random.choice(KEYS)
        self.route(key, f"SADD {key} {value}", int(os.environ.get("WAIT", 0)))

    def read(self) -> list[int]:
        return [int(number) for key in KEYS for number in self.route(key, f"SMEMBERS {key}")]


if __name__ == "__main__":
    Sharded(sys.argv[1:], pause=0.2, failover=True).run()
