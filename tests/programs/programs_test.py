#!/usr/bin/env python3
"""For each workload, a correct node passes and a node with a typical bug fails."""
import argparse
import json
import sys
from pathlib import Path

sys.dont_write_bytecode = True
import running  # noqa: E402
from harness import HERE, example, ordain, scratch, test_node  # noqa: E402

CLUSTER = "test --no-store --node-count 3 --time-limit 6 --rate 10"
PARTITIONS = "--nemesis partition --nemesis-interval 2"
PAIR = f"--node-count 2 {PARTITIONS}"  # starting a Python node takes most of a short run's time
CONTENTION = f"{PAIR} --time-limit 3 --rate 20 --concurrency 2n --latency 10"
MOST_SEEDS = 20
MOST_SEEDS_FOR_FSYNC = 8
options = argparse.Namespace()


def run_and_check(node, flags):
    """Runs one test, and requires the same status from `check` of its history."""
    run = ordain(options.program, f"{CLUSTER} {flags} --history saved.edn", node)
    if all(found["property"] != "election_safety" for found in run.report["violations"]):
        running.ordain(options.program, "check", "saved.edn", statuses=[run.returncode],
                       cwd=scratch.name)
    return run


def passes(node, flags):
    if options.seeds > 1:
        run = ordain(options.program, f"{CLUSTER} {flags} --runs {options.seeds}", node)
    else:
        run = run_and_check(node, f"{flags} --seed 1")
    assert run.returncode == 0 and run.report["statistics"]["operations"]["ok"] > 10, run


def first_failure(node, flags, violated, most_seeds):
    for seed in range(1, most_seeds + 1):
        run = run_and_check(node, f"{flags} --seed {seed}")
        if run.returncode != 0:
            assert run.returncode == 1 and run.report["violations"][0]["property"] == violated, run
            return seed
    raise AssertionError(f"{flags}: {node} passes {most_seeds} seeds")


def compare(flags, correct, faulty, violated, most_seeds=MOST_SEEDS):
    passes(correct, flags)
    seed = first_failure(faulty, flags, violated, most_seeds)
    print(f"{flags.split()[1]}: seeds 1..{options.seeds} pass; with the bug, seed {seed} fails")


def examples(language):
    passes(example(language, "echo"), f"-w echo {PAIR}")
    for flags, name, bug, violated in [
        ("-w broadcast", "broadcast", "no_retries", "set_converges"),
        ("-w g-counter", "counter", "overwrite", "counter_converges"),
        ("-w lin-kv --concurrency 2n", "lin_kv", "local_reads", "linearizable"),
    ]:
        compare(f"{flags} {PARTITIONS}", example(language, name), example(language, name, bug),
                violated)


def workloads():
    compare("-w echo --node-count 1", example("python", "echo"), test_node("EchoOfFirstRequest"),
            "echo_matches")
    compare(f"-w pn-counter {PAIR}", example("python", "counter"),
            test_node("CounterWithSignedSums"), "counter_converges")
    for flags, correct, faulty, violated in [
        (f"-w unique-ids --availability total {PAIR}", "UniqueIds", "TimestampIds", "unique_ids"),
        (f"-w g-set {PAIR}", "GSet", "GSetOfDeltas", "set_converges"),
        (f"-w txn-list-append {CONTENTION}", "Transactions", "TransactionsWithBlindWrites",
         "isolation"),
        (f"-w txn-rw-register {CONTENTION}", "Transactions", "TransactionsWithBlindWrites",
         "isolation"),
        (f"-w kafka {CONTENTION}", "Kafka", "KafkaWithBlindWrites", "log_consistent"),
    ]:
        compare(flags, test_node(correct), test_node(faulty), violated)


def fsync():
    flags = "-w g-counter --node-count 2 --nemesis power-loss"
    passes(example("python", "durable_counter"), flags + " --set /config/file_system=xfs")
    # XFS may leave an empty file instead, on which the faulty node crashes.
    compare(flags + " --set /config/file_system=ext4", example("python", "durable_counter"),
            example("python", "durable_counter", "no_fsync"), "counter_converges",
            MOST_SEEDS_FOR_FSYNC)


def facts():
    node = [sys.executable, HERE / "reporter.py"]
    compare("-w echo --time-limit 3", node, [*node, "two"], "election_safety", 1)


def shrink():
    node = example("go", "broadcast", "no_retries")
    flags = f"-w broadcast --node-count 5 --time-limit 10 --rate 5 {PARTITIONS}"
    seed = first_failure(node, flags, "set_converges", MOST_SEEDS)
    report = ordain(options.program, f"test {flags} --seed {seed} --shrink-time 1h", node).report
    print("before:", report["original"], "\nafter: ", report["shrunk"])
    scenario = json.loads(Path(scratch.name, report["repro"]).read_text())
    assert report["original"]["faults"] > 1 and report["shrunk"]["faults"] == 1
    assert scenario["nodes"] <= 3 and ["partition" in rule for rule in scenario["faults"]] == [True]
    assert len(scenario["clients"]["only"]) == 1, "one lost broadcast is enough"
    replay = ordain(options.program, f"replay {report['repro']}", node)
    assert replay.returncode == 0, "the repro does not reproduce the failure"


PARTS = {
    "python": lambda: examples("python"),
    "go": lambda: examples("go"),
    "javascript": lambda: examples("javascript"),
    "workloads": workloads,
    "fsync": fsync,
    "facts": facts,
    "shrink": shrink,
}

if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("part", choices=PARTS)
    parser.add_argument("--seeds", type=int, default=1, help="that a correct node must pass")
    parser.parse_args(namespace=options)
    PARTS[options.part]()
