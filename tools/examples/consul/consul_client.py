"""Reads and writes Consul's keys. Usage: consul_client.py consistent|default|stale HOST..."""
import http.client
import sys

import ordain_client

READ_QUERY = "raw" if sys.argv[1] == "default" else f"raw&{sys.argv[1]}"


class Client(ordain_client.Register):
    def connect(self, server: str) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(server, 8500)

    def call(self, method: str, path: str, body: str | None = None) -> str:
        """Returns the response's body, which is empty for a missing key."""
        self.connection.request(method, f"/v1/kv/{path}", body)
        response = self.connection.getresponse()
        text: str = response.read().decode().strip()
        if response.status not in (200, 404):
            raise ordain_client.Indeterminate(text)
        return text

    def read(self, key: int) -> int | None:
        text = self.call("GET", f"{key}?{READ_QUERY}")
        return int(text) if text else None

    def write(self, key: int, value: int) -> None:
        if (text := self.call("PUT", str(key), str(value))) != "true":
            raise ordain_client.Indeterminate(text)


Client(sys.argv[2:], pause=0.2, keys=1).run()
