"""Adds numbers to the set of store.c."""
from ordain_client import Lines, Rejected, Set


class Client(Set):
    def add(self, value):
        if Lines(self.server, 7000).call(str(value)) != "ok":
            raise Rejected("not now")

    def read(self):
        return map(int, Lines(self.server, 7000).call("read").split())


Client(["db1"]).run()
