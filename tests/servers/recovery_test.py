#!/usr/bin/env python3
"""Compares the verdicts on generated clusters with those that their parameters imply.

Some servers of recovery/server.c are killed once, and are then broken for a while or permanently.
  - A cluster that is correct or only slow, or that recovers, must pass.
  - If a server permanently refuses what another one does, the run must pass and quote the refusal.
  - If it is silent instead, the run must pass if an admin task has removed it, and be undecided
    after a task that does not say whether it removes a server.
  - Any other permanent breakage must fail.
  - The names of the files and of the Procfile's lines must not matter.
"""
import argparse
import collections
import itertools
import json
import random
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import running

FOREVER = 1_000_000  # seconds
# With "leader", only the leader serves. With "replicas", the follower also serves reads.
TOPOLOGIES = ["single", "gateways", "shards", "leader", "replicas"]
MANNERS = ["hang", "error", "close", "not_listening", "stale", "slow"]
CLIENTS = {"resp": "RespStore({})",
           "http": "HttpStore({}, read='GET /{{key}}/0', write='PUT /{{key}}/{{value}}')"}
# The settings of an admin task. Its target is the first killed server, or else the idle worker.
TASKS = {"removes": {"removes": True}, "removes_worker": {"removes": True},
         "keeps": {"removes": False}, "undeclared": {}}
Names = list[tuple[str, str]]
# The lines and files of servers 0 to 2, and of an idle worker.
NAMES = [[("db", "store"), ("left", "west"), ("right", "east"), ("worker", "idle")],
         [("node1", "app"), ("node2", "app"), ("node3", "app"), ("node4", "app")]]


@dataclass
class Cluster:
    seed: int
    topology: str
    others: str  # what a server does with the requests for which it is not responsible
    client: str
    killed: list[int]
    manner: str
    functions: list[str]
    keys: list[int]
    seconds: int
    task: str  # empty: none

    def servers(self) -> list[int]:
        return [0] if self.topology == "single" else [1, 2]

    def responsible(self, function: str, key: int) -> set[int]:
        """Returns the servers that should serve a request after the restarts."""
        if self.topology == "shards":
            return {key % 2 + 1}
        if self.topology == "leader" or (self.topology, function) == ("replicas", "write"):
            return {2 if 1 in self.killed else 1}
        return set(self.servers())

    def right_verdicts(self) -> set[str]:
        if self.seconds < FOREVER or self.manner == "slow":
            return {"passed"}
        is_deaf = self.manner == "not_listening"
        broken = (["read", "write"], [0, 1, 2]) if is_deaf else (self.functions, self.keys)
        duties = [self.responsible(*each) for each in itertools.product(*broken)]
        if not is_deaf and not any(servers & set(self.killed) for servers in duties):
            return {"passed"}
        if self.manner == "stale" or not all(servers - set(self.killed) for servers in duties):
            return {"failed"}
        if self.manner == "error":
            return {"quoted"}
        silent = {"removes": "passed", "undeclared": "undecided"}.get(self.task, "failed")
        never_answered = (self.topology, self.others, self.killed) == ("leader", "ignored", [2])
        return {"passed", silent} if never_answered else {silent}


def generate(seed: int) -> Cluster:
    """Any 30 consecutive seeds have each pair of a topology and a manner."""
    choose = random.Random(seed).choice
    topology, manner = TOPOLOGIES[seed % len(TOPOLOGIES)], MANNERS[seed % len(MANNERS)]
    is_stale = manner == "stale"  # that is a violation, however short
    return Cluster(seed, topology, choose(["refused", "refused", "ignored"]), choose(list(CLIENTS)),
                   [0] if topology == "single" else choose([[1], [2], [1, 2]]), manner,
                   ["read"] if is_stale else choose([["read"], ["write"], ["read", "write"]]),
                   choose([[0], [1], [2], [0, 1, 2], [0, 1, 2]]),
                   FOREVER if is_stale else choose([0, 20, 100, 250, *[FOREVER] * 4]),
                   choose([*TASKS, "", "", ""]))


def write_project(folder: Path, cluster: Cluster, names: Names) -> None:
    lines = [f"{names[3][0]}: ./{names[3][1]}"]
    for number in sorted({0, *cluster.servers()}):
        topology = cluster.topology if number else "single"
        lines.append(f"{names[number][0]}: ./{names[number][1]} {number} {topology} "
                     f"{cluster.others} {cluster.manner} {','.join(cluster.functions)} "
                     f"{''.join(map(str, cluster.keys))} {cluster.seconds}")
    (folder / "Procfile").write_text("\n".join(lines) + "\nclient: /usr/bin/python3 -S load.py\n")
    client = CLIENTS[cluster.client].format([f"localhost:{7000 + n}" for n in cluster.servers()])
    (folder / "load.py").write_text(f"import ordain_common\nordain_common.{client}.run()\n")
    admin = {"work": {"command": ["/bin/true"], **TASKS.get(cluster.task, {})}}
    (folder / "admin.json").write_text(json.dumps({"procfile": "Procfile", "admin": admin}))
    for _, file in names:
        shutil.copy(folder / "server", folder / file)


def verdict(options: argparse.Namespace, cluster: Cluster, names: Names) -> tuple[str, str]:
    """Returns the verdict, and a text for a disagreement."""
    folder = options.out / f"{cluster.seed}_{names[0][0]}"
    shutil.copytree(options.out / "template", folder)
    write_project(folder, cluster, names)
    faults: list[object] = [{"at": "7s", "kill": names[number][0], "for": "500ms"}
                            for number in cluster.killed]
    if cluster.task:
        target = names[3 if cluster.task == "removes_worker" else cluster.killed[0]][0]
        faults.append({"at": "6s", "admin": {"task": "work", "target": target}})
    done = running.ordain(
        options.program, "test", "--cluster", "admin.json" if cluster.task else "Procfile",
        "--seed", cluster.seed, "--jobs", 1, "--time-limit", 8, "--set",
        f"/faults={json.dumps(faults)}", "--no-shrink", "--no-store", skip=running.skip, cwd=folder)
    result = {0: "passed", 1: "failed", 4: "undecided"}.get(done.returncode, "error")
    is_quoted = "out of order" in " ".join(done.stdout.split())
    if result == "passed" and cluster.seconds == FOREVER and is_quoted:
        result = "quoted"
    if "is not retried after" in " ".join(done.stdout.split()):
        result += ", with an untried server"
    return result, done.stdout + done.stderr


def check(options: argparse.Namespace, seed: int) -> tuple[str, str, bool]:
    cluster = generate(seed)
    right = cluster.right_verdicts()
    result, output = verdict(options, cluster, NAMES[0])
    if result in right and seed % 7 == 0:
        renamed, output = verdict(options, cluster, NAMES[1])
        result = result if renamed == result else f"{result}, but {renamed} with other names"
    if options.list:
        sys.stdout.write(f"cluster {seed}: {result}\n")
    if result not in right:
        print(f"{cluster}\nshould be {sorted(right)}, and is {result}:\n{output}", flush=True)
    return " or ".join(sorted(right)), result, result in right


def main(scratch: str) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("--first", type=int, default=1, help="the first cluster's seed")
    parser.add_argument("--clusters", type=int, default=12)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--list", action="store_true", help="prints each cluster's verdict")
    parser.add_argument("--out", type=lambda path: Path(path).resolve(), default=scratch,
                        help="keeps the projects in this new folder")
    options = parser.parse_args()
    template = options.out / "template"
    running.ordain(options.program, "new", template, "--cluster", statuses=[0])
    subprocess.run(["cc", "-pthread", Path(__file__).parent / "recovery/server.c", "-o",
                    template / "server"], check=True)
    with ThreadPoolExecutor(options.jobs) as pool:
        seeds = range(options.first, options.first + options.clusters)
        counts = collections.Counter(pool.map(lambda seed: check(options, seed), seeds))
    for (right, result, _), count in sorted(counts.items()):
        print(f"{count:5} should be {right}, and are {result}")
    return 0 if all(agrees for *_, agrees in counts) else 1


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="ordain-recovery-") as temporary:
        sys.exit(main(temporary))
