"""Compares the verdicts of generated stories with a model: generated_stories.py ORDAIN COUNT

A story fails at its first entry whose result is not the expected one, and otherwise passes. The
order of elements matters in a list and a log, but not in a set.
"""
import json
import random
import subprocess
import sys
from pathlib import Path

ACTIONS = {
    "lin-kv": "put get cas", "echo": "echo", "unique-ids": "generate", "kafka": "send poll",
    "broadcast": "broadcast read", "g-set": "add read", "g-counter": "add read",
    "pn-counter": "add read", "txn-list-append": "append get transaction",
    "txn-rw-register": "put get transaction"}


def step(workload, writes, number):
    """Returns a random entry, its result after these (key, value) pairs, and the pair it adds."""
    action, key = random.choice(ACTIONS[workload].split()), random.choice(["x", "x", "7", "k0"])
    value = random.choice([number, -number, f"word{number}"])
    own = [each for name, each in writes if name == key]
    every = [each for _, each in writes]
    has_lists = workload in ("txn-list-append", "kafka")
    stored = own if has_lists else [None, *own][-1]
    if "counter" in workload:
        value = -number if workload == "pn-counter" and number % 2 else number
    if action in ("get", "poll"):
        return {action: key}, stored, None
    if action == "read":
        return {action: True}, sum(every) if "counter" in workload else set(every), None
    if action == "echo":
        return {action: value}, value, None
    old = random.choice([*own, "unused"])
    if action == "cas" and old != stored:
        return {action: {key: [old, value]}}, "failed", None
    argument, result = {
        "cas": ({key: [old, value]}, "ok"),
        "generate": (True, len(writes) + 1),
        "send": ({key: value}, len(own)),
        "add": (value, "ok"),
        "broadcast": (value, "ok"),
        "transaction": ({"read": [key], "append" if has_lists else "write": {key: value}},
                        {key: stored}),
    }.get(action, ({key: value}, "ok"))
    return {action: argument}, result, (key, value)


def altered(result):
    if isinstance(result, dict):
        return {key: altered(value) for key, value in result.items()}
    if isinstance(result, (list, set)):
        items = sorted(result, key=str) if isinstance(result, set) else result
        return type(result)(random.choice([items[::-1], items[::-1], items[1:], [*items, "more"]]))
    if result in ("ok", "failed"):
        return random.choice(["ok", "failed", "no response"])
    return random.choice([None, 0, "other", "failed"])


def generate(workload, is_forgetful):
    """Returns the entries, and the number of the first one that must fail."""
    entries, writes, updates, failing = [], [], 0, None
    for number in range(1, 11):
        entry, result, write = step(workload, writes, number)
        expected = altered(result) if number > 5 and random.random() < 0.2 else result
        if expected != result:
            failing = failing or number
        if isinstance(expected, set):
            expected = random.sample(sorted(expected, key=str), len(expected))
        entries.append({**entry, "expect": expected})
        updates += write is not None
        if write and not (is_forgetful and updates == 2):
            writes.append(write)
    return entries, failing


def check(workload, seed):
    random.seed(f"{workload} {seed}")
    is_forgetful = seed % 2 == 1
    entries, failing = generate(workload, is_forgetful)
    head = {"protocol": "maelstrom", "nodes": 1, "seed": seed, "clients": {"workload": workload},
            "properties": ["no_crash" if is_forgetful else "all"], "liveness": seed % 4 == 2}
    story = json.dumps(head)[:-1] + ', "events": [\n' + ",\n".join(map(json.dumps, entries)) + "]}"
    Path("generated.json").write_text(story)
    run = subprocess.run(
        [sys.argv[1], "run", "generated.json", "--format", "json", "--bin", sys.executable, "--",
         "-SB", "any_workload.py", workload, "forgetful" if is_forgetful else "correct"],
        capture_output=True, text=True, check=False)
    evidence = story + run.stderr + run.stdout
    assert run.returncode == (1 if failing else 0), evidence
    if failing:
        [violation] = json.loads(run.stdout)["violations"]
        assert violation["reason"].startswith(f"line {failing + 1} "), evidence
    return bool(failing)


if __name__ == "__main__":
    failed = [check(workload, seed) for seed in range(int(sys.argv[2])) for workload in ACTIONS]
    assert any(failed) and not all(failed)
    print(f"{len(failed)} verdicts agree, of which {sum(failed)} are failures")
