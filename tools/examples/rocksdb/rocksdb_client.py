"""Adds numbers as keys, and lists them at the end. Usage: rocksdb_client.py HOST FLUSH"""
import sys

import ordain_client


class Client(ordain_client.Set):
    def connect(self, server: str) -> ordain_client.Lines:
        return ordain_client.Lines(server, 7000)

    def add(self, value: int) -> None:
        self.connection.call(str(value))
        if sys.argv[2] == "often" and self.random.random() < 0.5:
            self.connection.call("flush")

    def read(self) -> list[int]:
        return [int(key) for key in self.connection.call("list").split()]


Client(sys.argv[1:2]).run()
