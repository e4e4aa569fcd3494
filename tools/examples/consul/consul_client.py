"""Reads and writes Consul's keys. Usage: consul_client.py consistent|default|stale HOST..."""
import sys

from ordain_common import HttpStore

QUERY = "raw" if sys.argv[1] == "default" else f"raw&{sys.argv[1]}"

HttpStore([f"{host}:8500" for host in sys.argv[2:]], read="GET /v1/kv/{key}?" + QUERY,
          write="PUT /v1/kv/{key} {value}", failover=False, pause=0.2, keys=1).run()
