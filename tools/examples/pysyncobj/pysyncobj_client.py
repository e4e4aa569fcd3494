"""Adds numbers, and reads them from every server at the end. Usage: pysyncobj_client.py HOST..."""
import sys

import ordain_client


class Client(ordain_client.Set):
    def connect(self, server: str) -> ordain_client.Lines:
        return ordain_client.Lines(server, 7000)

    def add(self, value: int) -> None:
        self.connection.call(str(value))

    def read(self) -> set[int]:
        """Adds 0 first, so that the result is not stale."""
        return set(map(int, self.connection.call("0").split())) - {0}


Client(sys.argv[1:], pause=0.05).run()
