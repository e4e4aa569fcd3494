"""Adds numbers to a set in one Redis or Valkey server, and reads them at the end.

Usage: [APPENDFSYNC=everysec] [TRANSACTIONS=yes] aof_client.py HOST:PORT
"""
import os
import sys

import ordain_client
from resp import Connection


class Durable(ordain_client.Set):
    def connect(self, server: str) -> Connection:
        return Connection(server)

    def add(self, value: int) -> None:
        commands = [f"SADD numbers {value}"]
        if os.environ.get("TRANSACTIONS") == "yes" and self.random.random() < 0.25:
            commands = ["MULTI", *commands, f"SET page {'x' * 4096}", "EXEC"]
        if os.environ.get("APPENDFSYNC") == "everysec":
            commands.append("WAITAOF 1 0 0")  # blocks until the local file is synced
        try:
            for command in commands:
                self.connection.call(command)
        except ordain_client.Rejected as error:  # an earlier command may have taken effect
            raise ordain_client.Indeterminate(error) from error

    def read(self) -> list[int]:
        return [int(number) for number in self.connection.call("SMEMBERS numbers")]


Durable(sys.argv[1:], pause=0.05, timeout=2).run()
