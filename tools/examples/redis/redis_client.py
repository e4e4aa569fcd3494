"""Adds numbers to a Redis set on the primary that a sentinel names, and reads the set at the end.

Usage: [WAIT=REPLICAS] redis_client.py SENTINEL_HOST:PORT...
"""
import os
import sys
from contextlib import closing

import ordain_client
from ordain_common import Resp


class Redis(ordain_client.Set):
    def connect(self, server: str) -> Resp:
        return Resp(server)

    def primary(self) -> Resp:
        return Resp(":".join(self.connection.call("SENTINEL get-master-addr-by-name main")))

    def add(self, value: int) -> None:
        with closing(self.primary()) as primary:
            primary.call(f"SADD numbers {value}")
            primary.wait(int(os.environ.get("WAIT", 0)))

    def read(self) -> list[int]:
        with closing(self.primary()) as primary:
            return [int(number) for number in primary.call("SMEMBERS numbers")]


Redis(sys.argv[1:], pause=0.5).run()
