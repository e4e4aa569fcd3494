"""Adds numbers as fields of a hash in one Redis or Valkey server, and reads them at the end.

Usage: aof_client.py HOST:PORT always|everysec plain|multi|hpersist
"""
import sys

import ordain_client
from ordain_common import Resp

ADDRESS, APPENDFSYNC, WRITES = sys.argv[1:]


class Fields(ordain_client.Set):
    def connect(self, server: str) -> Resp:
        return Resp(server)

    def update(self, *commands: str) -> object:
        """Returns the last response. An error does not undo the operation's earlier commands."""
        try:
            return [self.connection.call(command) for command in commands][-1]
        except ordain_client.Rejected as error:
            raise ordain_client.Indeterminate(error) from error

    def add(self, value: int) -> None:
        if WRITES == "hpersist":
            self.update(f"HSETEX numbers EX 1 FIELDS 1 {value} x")
            if self.update(f"HPERSIST numbers FIELDS 1 {value}") != [1]:
                raise ordain_client.Indeterminate("the field has already expired")
        elif WRITES == "multi" and self.random.random() < 0.25:
            self.update("MULTI", f"HSET numbers {value} x", f"SET page {'x' * 4096}", "EXEC")
        else:
            self.update(f"HSET numbers {value} x")
        if APPENDFSYNC == "everysec":
            response = self.update("WAITAOF 1 0 0")
            assert response == [1, 0], response  # synced here, and on no replica

    def read(self) -> list[int]:
        return [int(number) for number in self.connection.call("HKEYS numbers")]


Fields([ADDRESS], pause=0.05, timeout=2).run()
