"""Adds numbers to a table, with a checkpoint after each. Usage: duckdb_client.py HOST"""
import sys

import ordain_client


class Client(ordain_client.Set):
    def connect(self, server: str) -> ordain_client.Lines:
        return ordain_client.Lines(server, 7000)

    def add(self, value: int) -> None:
        self.connection.call(f"insert into numbers values ({value}); checkpoint")

    def read(self) -> list[int]:
        response = self.connection.call("select string_agg(value, ' ') from numbers")
        return [int(value) for value in response.split()]


Client(sys.argv[1:], timeout=0.2).run()
