"""Reads and writes keys over HTTP. Usage: workload.py HOST:PORT...

Ordain's manual has the clients for other protocols and for job queues in workloads.md.
"""
import sys

from ordain_common import HttpStore

HttpStore(sys.argv[1:], read="GET /kv/{key}", write="PUT /kv/{key} {value}").run()
