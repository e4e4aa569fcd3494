#!/usr/bin/env python3
"""headline.py BUILD [FIGURE...]: measures and prints the table of tools/docs/results.md."""
import json
import random
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True
sys.path[1:1] = [str(Path(__file__).resolve().parents[1] / name) for name in ("programs", "labs")]
import harness  # noqa: E402
import repeated_work as work  # noqa: E402
import running  # noqa: E402
from submissions import Submission  # noqa: E402

SWARM = work.ROOT / "scenarios/raft/swarm.json"
ROUNDS = 3


def seconds(value):
    return f"{float(f'{value:.2g}'):g} s"


def median_cost(arguments, status=0):
    costs = [work.measure(arguments, status) for _ in range(ROUNDS)]
    return sorted(costs, key=lambda cost: cost.seconds)[ROUNDS // 2]


def event():
    bench = Path(work.options.program).with_name("ordain_bench")
    figures = json.loads(subprocess.check_output([bench, "w1_k1000_", "--json"]))
    return ("Deliver a message, with 1,000 in flight", f"{figures['w1_k1000_ns']['value']:.0f} ns",
            f"{figures['bare_k1000_ns']['value']:.0f} ns in a bare event queue")


def raft():
    cost = median_cost(["run", SWARM, "--seeds=1..1000"])
    duration = json.loads(SWARM.read_text())["duration"]
    return ("Simulate and check 1,000 runs of Raft's swarm", seconds(cost.seconds),
            f"at least {int(duration.removesuffix('s')) * 1000:,} s in real time")


def workers():
    def elapsed(jobs):
        return work.measure(["fuzz", SWARM, "--runs=1000", f"--jobs={jobs}"]).report["wall_ms"]
    one, two = running.paired(elapsed, (1, 2), ROUNDS, statistics.median)
    return ("Fuzz that swarm for 1,000 runs with two workers", f"{seconds(two / 1000)} elapsed",
            f"{seconds(one / 1000)} with one")


def shrinking():
    fuzz = ["fuzz", SWARM, '--set=/mutants=["rf.no_uptodate"]', "--until-failure", "--jobs=1"]
    return ("Find and shrink the bug of "
            "[Getting started](getting-started.md#fuzz-without-a-story)",
            seconds(median_cost(fuzz, 1).seconds),
            f"{seconds(median_cost([*fuzz, '--no-shrink'], 1).seconds)} without shrinking")


def register_history(operations, clients, keys):
    """Yields a linearizable history, in which each operation takes effect as it completes."""
    rng, values, pending = random.Random(1), {}, {}
    while operations or pending:
        client = rng.randrange(clients)
        if call := pending.pop(client, None):
            if call["f"] == "write":
                values[call["key"]] = call["value"]
            yield {**call, "type": "ok", "value": values.get(call["key"])}
        elif operations:
            operations -= 1
            function, value = rng.choice([("read", None), ("write", rng.randrange(5))])
            pending[client] = {"process": client, "type": "invoke", "f": function,
                               "key": rng.randrange(keys), "value": value}
            yield pending[client]


def history():
    with tempfile.NamedTemporaryFile("w+", suffix=".jsonl") as file:
        file.writelines(json.dumps(line) + "\n" for line in register_history(200_000, 20, 5))
        file.seek(0)
        start = time.process_time()
        for line in file:
            json.loads(line)
        parsing = time.process_time() - start
        cost = median_cost(["check", file.name, "--model=register"])
    return ("Read and check 200,000 operations of 20 clients on 5 registers", seconds(cost.seconds),
            f"{seconds(parsing)} for Python to parse the file")


def one_test(task, arguments):
    cost = median_cost(["test", *arguments])
    return task, seconds(cost.seconds), f"{cost.report['virtual_time_ns'] / 1e9:.0f} s in real time"


def broadcast(language, nodes, rate):
    return one_test(f"Test {nodes} `broadcast` nodes in {language} at {rate} requests a second",
                    f"-w broadcast --time-limit 20 --node-count {nodes} --rate {rate} --bin".split()
                    + harness.example(language.lower(), "broadcast"))


def native_cost(program):
    """Returns the CPU time and the elapsed time. The test may fail, since it is flaky."""
    start = time.monotonic()
    return running.ordain(program).cpu_seconds, time.monotonic() - start


def command():
    runs = 100

    def simulated_cost(program):
        start = time.monotonic()
        cost = work.test(f"--runs {runs}", ["--", program])
        return cost.seconds / runs, (time.monotonic() - start) / runs

    def text(measure, program):
        cpu, elapsed = map(statistics.median, zip(*[measure(program) for _ in range(ROUNDS)]))
        return f"{seconds(cpu)}, and {seconds(elapsed)} elapsed"

    with work.flaky_test() as program:
        return (f"One of {runs} runs of [the flaky Go test](../examples/flaky), with one job",
                text(simulated_cost, program), f"natively {text(native_cost, program)}")


def pair(task, costs, baseline):
    return task, seconds(costs[0]), f"{seconds(costs[1])} {baseline}"


def grading():
    costs = []
    for language in ("python", "cpp"):
        solution = Submission(work.options.program, "raft", language).solve()
        program = [solution.folder / word if word.startswith("node") else word
                   for word in solution.program()]
        costs.append(work.measure(["grade", solution.folder, "--jobs=1", *program]).seconds)
    return pair("Grade a correct Raft lab in Python", costs, "in C++")


FIGURES = {
    "event": event, "raft": raft, "workers": workers, "shrinking": shrinking,
    "history": history,
    "python": lambda: broadcast("Python", 3, 10),
    "go": lambda: broadcast("Go", 25, 100),
    "restarts": lambda: pair("Test 3 Python nodes for 20 runs with kills", work.restarts(),
                             "with pauses"),
    "etcd": lambda: one_test("Test the etcd example once, with its faults", work.example("etcd")),
    "command": command, "grading": grading,
}


def main():
    build, *names = sys.argv[1:]
    if not set(names) <= set(FIGURES):
        print("the figures are:", ", ".join(FIGURES), file=sys.stderr)
        return 2
    work.options.program = str(Path(build, "ordain").resolve())
    work.adopt_orphans()
    print("| Task | Cost | Baseline |\n|---|---|---|")
    for name in names or FIGURES:
        print("|", " | ".join(FIGURES[name]()), "|", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
