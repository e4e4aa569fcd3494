"""Writes each number as a point, and queries all at the end. Usage: influxdb_client.py HOST:PORT"""
import sys
from typing import Any
from urllib.parse import quote

import ordain_client
from ordain_common import http


class Client(ordain_client.Set):
    def query(self, text: str) -> list[Any]:
        result = http(self.server, f"POST /query?db=test&q={quote(text)}")["results"][0]
        if "error" in result:
            raise ordain_client.Indeterminate(result["error"])
        return [row for series in result.get("series", []) for row in series["values"]]

    def setup(self) -> None:
        self.query("CREATE DATABASE test")

    def add(self, value: int) -> None:
        # Only a record that crosses a block can be cut, and the log is compressed.
        padding = self.random.randbytes(500).hex()
        http(self.server, f'POST /write?db=test numbers value={value}i,pad="{padding}" {value}')

    def read(self) -> list[int]:
        return [value for _, value in self.query("SELECT value FROM numbers")]


Client(sys.argv[1:]).run()
