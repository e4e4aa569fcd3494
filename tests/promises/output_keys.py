"""Lists the keys of the reports and files that a fixed set of commands writes, as in input_keys.py.

A key that no command here produces is not listed, so add a command with each new kind of report.
"""
import json
import re
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import running

OLD = "tests/released/0.12"
BUG = f"{OLD}/repros/placed_crash.json"
MUST_FAIL = "--set /expect/verdict=violation"
ONE_SEED = "--seed 1 --runs 1 --jobs 1"
NODE = f"--bin /usr/bin/python3 --arg -S --arg {OLD}/programs/node.py"

# Each row has a report's name, its command, and the name and path of each file that it saves. The
# rows of a table run in order in one folder, in which `tests` is that of the tree.
Command = tuple[str, str, dict[str, str]]
SIMULATOR: list[Command] = [
    ("run", "run raft/put_crash_get --seed 1 --history history.ndjson",
     {"history": "history.ndjson"}),
    ("run", "run ping/lossy --trace t.perfetto.json", {"perfetto": "t.perfetto.json"}),
    ("run", "run ping/happy --set /limits/events=5", {}),
    ("run", "run mapreduce/short_story --seed 1", {}),
    ("run", "run groups/planted_in_one", {}),
    ("run", f"run {BUG} --why --save-repro run.json", {"repro": "run.json"}),
    ("run", "run raft/put_crash_get --seed 1 --mutant revote", {}),
    ("run-state", "run ping/happy --state n1", {}),
    ("run-seeds", f"run paxos/short_story --seeds 1..2 --jobs 1 {MUST_FAIL}", {}),
    ("run-several", f"run ping/happy ping/crash --jobs 1 {MUST_FAIL}", {}),
    ("run-compare", f"run 2pc/short_story --compare 2pc,3pc {ONE_SEED}", {}),
    ("run-sweep", f"run raft/short_story --sweep /nodes=3,5 {ONE_SEED}", {}),
    ("replay", f"replay {BUG}", {}),
    ("replay-fix", "replay run.json --expect-pass", {}),
    ("shrink", "shrink run.json --out shrunk.json --diagram --replays 3 --steps 50 --jobs 1",
     {"repro": "shrunk.json"}),
    ("fuzz", f"fuzz paxos/short_story {ONE_SEED} --resume progress", {}),
    ("fuzz", "fuzz paxos/short_story --runs 3 --jobs 1 --resume progress", {}),
    ("fuzz", "fuzz mutants/paxos/promise_lost --runs 1 --jobs 1 --shrink-replays 3", {}),
    ("fuzz", f"fuzz raft/rolling_crashes {ONE_SEED} --set /max_down/recovering_until=halted", {}),
    ("fuzz", "fuzz ping --jobs 1", {}),
    ("fuzz-shard", f"fuzz ping/happy {ONE_SEED} --shard 0/1 --report shard", {}),
    ("merge", f"merge {OLD}/shards --no-shrink --jobs 1", {}),
    ("explore", "explore paxos --depth 3", {}),
    ("explore", "explore raft --mutant rf.revote --save-repro path.json", {"repro": "path.json"}),
    ("explore-story", "explore paxos/short_story --mutant px.ignore_accepted --faults 1 --jobs 1",
     {}),
    ("check", "check tests/histories/violated_jepsen_history.edn", {}),
    ("check", "check tests/histories/violated_elle_append.edn", {}),
    ("check", "check tests/histories/unknown_initial.edn", {}),
    ("check-several", "check history.ndjson tests/histories/refused_results.edn", {}),
    ("validate", "validate run.json missing.json", {}),
    ("list-system", "list 3pc", {}),
    *((f"list-{name}", f"list {name}", {})
      for name in "protocols properties mutants faults workloads actions strategies".split()),
    ("new", "new story.json --story", {}),
    ("lab-list", "lab list", {}),
    ("lab-new", "lab new raft --lang python", {}),
]
PROGRAMS: list[Command] = [
    ("test", f"test -w g-counter --node-count 2 --time-limit 1 --jobs 1 {NODE}",
     {"results": "store/latest/results.json"}),
    ("test", "test --jobs 1 --no-store --save-repro false.json -- false", {"repro": "false.json"}),
    ("test-runs", "test --runs 1 --jobs 1 --no-store -- true", {}),
    ("replay", "replay false.json -- true", {}),
    ("grade", f"grade {OLD}/more/lab --test calm --jobs 1 "
              f"--submission {OLD}/more/submissions/hw1_s1_node.py", {}),
]

# The keys of these objects are names of probes, clients, files and the like.
NAMED = re.compile(r"\.(probes|faults|outputs|files|cluster_sizes|nemesis_for|by_client"
                   r"|by_function|counts_by_type\.\w+)$")
# A protocol chooses these keys, and the scenario's schema has those of the rest of a repro.
FOREIGN = re.compile(r".*\.(payload|fields)\.|run-state\.(before|state)\.|repro\.(?!repro)")


def keys_of(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, list):
        for element in value:
            yield from keys_of(element, f"{path}[]")
    elif isinstance(value, dict):
        for key, member in value.items():
            if NAMED.search(path):
                yield from keys_of(member, f"{path}.*")
            elif not FOREIGN.match(f"{path}.{key}"):
                yield f"{path}.{key}"
                # Its keys depend on the kinds of steps, so all reports contribute to one set.
                yield from keys_of(member, key if key == "counterexample" else f"{path}.{key}")


def documents(text: str) -> list[Any]:
    """Reads one JSON value, or one from each line."""
    try:
        return [json.loads(text)]
    except json.JSONDecodeError:
        return [json.loads(line) for line in text.splitlines()]


def output_keys(root: Path, program: str, folder: Path, commands: list[Command]) -> set[str]:
    (folder / "tests").symlink_to(root / "tests")
    keys: set[str] = set()
    for report, command, saved in commands:
        subcommand, *words = shlex.split(command)
        done = running.ordain(program, subcommand, "--format", "json", *words, cwd=folder,
                              statuses=[0, 1, 2, 4], skip=running.skip)
        if not done.stdout:
            raise running.Unexpected(f"ordain {command} prints no report:\n{done.stderr}")
        texts = {name: (folder / path).read_text(encoding="utf-8") for name, path in saved.items()}
        for name, text in {report: done.stdout, **texts}.items():
            for document in documents(text):
                keys.update(keys_of(document, name))
    return keys
