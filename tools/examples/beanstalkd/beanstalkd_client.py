"""Puts numbers into beanstalkd as jobs that wait, among jobs that are deleted at once.

Usage: beanstalkd_client.py HOST
"""
import socket
import sys

import ordain_client


class Jobs(ordain_client.Set):
    def connect(self, server: str) -> object:
        with socket.create_connection((server, 11300)) as connection:
            return connection.makefile("rwb")  # keeps the connection open

    def call(self, request: str) -> str:
        self.connection.write(f"{request}\r\n".encode())
        self.connection.flush()
        response: str = self.connection.readline().decode()
        if not response.endswith("\r\n"):
            raise ConnectionError("the connection was closed")
        return response[:-2]

    def put(self, body: str) -> int:
        response = self.call(f"put 0 0 60 {len(body)}\r\n{body}")
        if not response.startswith("INSERTED "):
            raise ordain_client.Indeterminate(response)
        return int(response.split()[1])

    def add(self, value: int) -> None:
        self.call(f"delete {self.put('x' * 1000)}")  # garbage for the compaction
        self.put(str(value))

    def read(self) -> list[int]:
        bodies = []
        while (response := self.call("reserve-with-timeout 0")) != "TIMED_OUT":
            bodies.append(self.connection.read(int(response.split()[2]) + 2))
        return [int(body) for body in bodies if body.strip().isdigit()]  # no garbage, no zeros


Jobs(sys.argv[1:], pause=0.05).run()
