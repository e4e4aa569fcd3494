"""Adds numbers to a space, and reads it at the end. Usage: tarantool_client.py HOST"""
import sys

import ordain_client


class Client(ordain_client.Set):
    def connect(self, server: str) -> ordain_client.Lines:
        return ordain_client.Lines(server, 7000)

    def call(self, request: str) -> list[int]:
        response = self.connection.call(request)
        if not response.startswith("ok"):
            raise ordain_client.Indeterminate(response)
        return [int(word) for word in response.split()[1:]]

    def add(self, value: int) -> None:
        self.call(str(value))

    def read(self) -> list[int]:
        return self.call("read")


Client(sys.argv[1:]).run()
