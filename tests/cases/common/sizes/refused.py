"""Checks that ARGV[1] refuses each oversized scenario with its place, its product and the limit."""
import json
import subprocess
import sys
from pathlib import Path

MANY = {"lines": 10_000_000}
CHANGES = [{"leave": ["n1"]}, {"join": ["n1"]}] * 50


def rdd(*program, **config):
    return {"protocol": "rdd", "nodes": 3, "config": {"program": program, **config}}


def job(nodes=3, **config):
    return {"protocol": "mapreduce", "nodes": nodes, "config": config}


def groups(protocol, count, **group):
    return {"protocol": protocol, "groups": {"g": {"count": count, **group}}}


CASES = [
    (groups("raft", 1000, nodes=101), "/groups/g/count", "1000 groups x (101 servers", 25000),
    (groups("raft", 30, nodes=3, clients={"count": 1000}), "/groups/g/count", "= 30090", 25000),
    (groups("raft", 200, nodes=100) | {"hosts": {"count": 10000}}, "/count", "30000 in", 25000),
    ({"protocol": "raft", "groups": {f"g{i}_": {"count": 1000, "nodes": 1} for i in range(9000)}},
     "/groups/g5_/count", "6000 in the whole", 5000),
    (groups("ping", 3, nodes=1000), "/groups/g/count", "1000 servers x 1000 servers", 2000000),
    ({"protocol": "two_phase_commit", "nodes": 3, "clients": {"count": 1000, "outstanding": 101}},
     "/clients/outstanding", "1000 clients x 101 outstanding", 100000),
    (groups("multi_paxos", 20, nodes=3, clients={"count": 10, "outstanding": 1000}),
     "/groups/g/count", "= 200000", 100000),
    ({"protocol": "placement", "nodes": 1000, "config": {"keys": 1000000, "tokens": 1000}},
     "/config/keys", "1000000 requests x", 500000000),
    ({"protocol": "placement", "nodes": 200, "config": {"keys": 1000000, "changes": CHANGES}},
     "/config/changes", "201 placements x", 20000000000),
    (job(text=MANY, block=1), "/config/block", "blocks of 1 bytes", 1000000),
    (job(text=MANY, reduces=100000), "/config/reduces", "x 100000 reduce tasks", 10000000),
    (job(job="page_rank", argument="1000", reduces=200), "/reduces", "in 1000 rounds", 10000000),
    (job(10000, text=MANY, replicas=9999), "/config/replicas", "x 9999 replicas", 10000000),
    (job(block=1, reduces=100000) | {"inputs": {"a": {"text": "x\n" * 101}}},
     "/config/reduces", "101 map tasks x", 10000000),
    (groups("rdd", 2, nodes=3, config={"text": MANY}), "/groups/g/count", "lines", 10000000),
    (rdd("text().count()", text=MANY, block=1), "/config/block", "blocks", 1000000),
    (rdd("text().repartition().distinct().count()", partitions=10000),
     "/config/program/0", "shuffle pieces", 10000000),
    (rdd("text().distinct().count()", text=MANY, partitions=10000),
     "/config/program/0", "shuffle pieces", 10000000),
    (rdd("a = text()", "repeat 40:", "  a = a.union(a).repartition()", "a.count()"),
     "/config/program/2", "copies of its data", 100000),
    (groups("raft", 3, nodes=101) | {"swarm": {"config": {"/groups/g/count": [3, 1000]}}},
     "/swarm/config", "too many nodes", 25000),
]

for scenario, place, product, limit in CASES:
    Path("s.json").write_text(json.dumps({"name": "s", **scenario}))
    for command in ("validate", "run"):
        done = subprocess.run([sys.argv[1], command, "s.json"], capture_output=True, text=True)
        said = " ".join(done.stderr.split()) + " "
        if done.returncode != 2 or not all(part in said for part in (place, product, str(limit))):
            sys.exit(f"{command}, {place}, {product}: status {done.returncode}: {said}")
