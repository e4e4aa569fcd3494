"""Starts an atomic migration of one key's slot to another shard. It needs Valkey 9.

Usage: move_slot.py HOST:PORT
"""
import random
import socket
import sys

from ordain_common import Resp
from sharded_client import KEYS

socket.setdefaulttimeout(1)
node = Resp(sys.argv[1])
slot = node.call(f"CLUSTER KEYSLOT {random.choice(KEYS)}")
ranges = node.call("CLUSTER SLOTS")  # each is [first, last, [host, port, id, ...], replicas...]
host, port, source = next(r[2][:3] for r in ranges if r[0] <= slot <= r[1])
target = random.choice([r[2][2] for r in ranges if r[2][2] != source])
Resp(f"{host}:{port}").call(f"CLUSTER MIGRATESLOTS SLOTSRANGE {slot} {slot} NODE {target}")
