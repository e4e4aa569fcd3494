"""Adds numbers to a table, and reads it at the end. Usage: sqlite_client.py HOST [PAUSE]"""
import json
import sys

import ordain_client


class Client(ordain_client.Set):
    def connect(self, server: str) -> ordain_client.Lines:
        return ordain_client.Lines(server, 7000)

    def add(self, value: int) -> None:
        self.connection.call(f"insert into numbers values ({value})")

    def read(self) -> list[int]:
        return [row[0] for row in json.loads(self.connection.call("select value from numbers"))]


Client(sys.argv[1:2], pause=float(sys.argv[2]) if sys.argv[2:] else 0.1).run()
