"""Adds numbers, and reads them all."""
from ordain_client import Lines, Set


class Client(Set):
    def add(self, value):
        Lines(self.server, 7000).call(str(value))

    def read(self):
        return map(int, Lines(self.server, 7000).call("?").split())


Client(["db"], pause=0.2).run()
