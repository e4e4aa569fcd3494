"""Usage: workload.py CLASS OPTIONS PORT..."""
import sys
from contextlib import closing

from ordain_client import Register, Set
from ordain_common import Resp, RespStore

CLASS, OPTIONS, *PORTS = sys.argv[1:]
SERVERS = [f"localhost:{port}" for port in PORTS]


def call(server, command):
    with closing(Resp(server)) as connection:
        return connection.call(command)


class Sharded(Register):
    def read(self, key):
        return call(SERVERS[key % len(SERVERS)], f"GET {key}") or None

    def write(self, key, value):
        call(SERVERS[key % len(SERVERS)], f"SET {key} {value}")


class Numbers(Set):
    """Needs to be the only client."""

    def add(self, value):
        call(self.server, f"SET {value} {value}")

    def read(self):
        with closing(Resp(self.server)) as connection:
            return {connection.call(f"GET {key}") for key in range(self.unique())} - {0}


class OwnFinal(RespStore):
    def final(self):
        super().final()
        self.read = self.write = None


globals()[CLASS](SERVERS, **eval(f"dict({OPTIONS})")).run()
