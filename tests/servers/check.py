#!/usr/bin/env python3
"""Runs the shipped cluster files: correct servers pass, and known bugs are found and shrunk."""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "acceptance"))
import running  # noqa: E402
from regression import keeps_costs  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
MOST_SEEDS = 20
MOST_FAULTS = 2
AIMED_SPEED = 5
NOBODY = 65534
ALL_FAULTS = "--nemesis partition,kill,power-loss"
options = argparse.Namespace()
scratch = tempfile.TemporaryDirectory(prefix="ordain-servers-")


def example(name, variable=None):
    """Provides an example's programs as ./dev does, and returns the flags that select it."""
    file = ROOT / f"tools/examples/{name}/cluster.json"
    script = ('set -eu; root=$0; say() { echo "$*" >&2; }; . "$root/tools/setup/packages.sh"; '
              'need_example "$1" >&2; env -0')
    variables = subprocess.check_output(["bash", "-c", script, ROOT, file], text=True)
    os.environ.update(pair.split("=", 1) for pair in variables.split("\0")[:-1])
    return ["--cluster", str(file), *(["--var", variable] if variable else [])]


def ordain(flags, cluster, statuses=(0,), program=None):
    return running.ordain(program or options.program, *flags.split(), *cluster, "--format", "json",
                          statuses=statuses, cwd=scratch.name)


def share(count):
    return max(1, count // options.share)


def passes(cluster, seeds, flags=""):
    ordain(f"test --no-store --no-shrink --runs {seeds} {flags}", cluster)
    print(f"{seeds} seeds pass")


def first_failure(cluster):
    for seed in range(1, MOST_SEEDS + 1):
        run = ordain(f"test --no-store --no-shrink --seed {seed}", cluster, (0, 1))
        if run.returncode == 1:
            violation = run.report["violations"][0]
            assert violation["property"] == "consistent", violation
            print(f"seed {seed} fails: {violation['reason'].splitlines()[0][-200:]}")
            return seed
    sys.exit(f"{MOST_SEEDS} seeds pass")


def finds_and_shrinks(cluster):
    report = ordain(f"test --seed {first_failure(cluster)} --shrink-time 1h", cluster, (1,)).report
    print("before:", report["original"], "\nafter: ", report["shrunk"])
    assert report["shrunk"]["faults"] <= MOST_FAULTS
    ordain(f"replay {report['repro']}", cluster)


def etcd_repeats():
    cluster = example("etcd")
    digests = [ordain("test --no-store --seed 1", cluster).report["digest"]
               for _ in range(max(2, share(10)))]
    print(f"{digests.count(digests[0])} of {len(digests)} runs have the digest {digests[0]}")
    assert len(set(digests)) == 1, digests


def etcd_speed_of(program, seeds):
    """CPU time is that of the whole command, with the servers and the clients."""
    cluster = example("etcd")
    # The first run may fetch the package.
    ordain("test --no-store --seed 1 --time-limit 6", cluster, program=program)
    runs = [ordain(f"test --no-store --seed {seed}", cluster, program=program) for seed in seeds]
    virtual_seconds = sum(run.report["virtual_time_ns"] for run in runs) / 1e9
    return virtual_seconds / sum(run.cpu_seconds for run in runs)


def etcd_speed():
    def measure():
        new, old = (etcd_speed_of(program, range(1, share(5) + 1))
                    for program in (options.program, baseline))
        print(f"{new:.1f} times real time (aim: {AIMED_SPEED}), and {old:.1f} in the baseline")
        return {"a virtual second": old / new}

    baseline = subprocess.check_output(ROOT / "tools/setup/baseline", text=True).strip()
    assert keeps_costs(measure)


def travels(name):
    """Only root can become another user; anyone else changes only the folders."""
    with tempfile.TemporaryDirectory(prefix="colleague-") as home:
        ordain(f"test --no-store --no-shrink --seed 1 --time-limit 2 --nemesis-interval 1 "
               f"--save-repro {home}/repro.json", example(name), (0, 1))
        shutil.copytree(ROOT / "tools/examples", f"{home}/a longer name", copy_function=shutil.copy)
        user = {"user": NOBODY, "group": NOBODY, "extra_groups": []} if os.getuid() == 0 else {}
        if user:
            subprocess.run(["chown", "-R", str(NOBODY), home], check=True)
        variables = {"HOME": home, "XDG_CACHE_HOME": f"{home}/cache",
                     "PATH": f"{home}/bin:{os.environ['PATH']}"}
        running.ordain(shutil.copy(options.program, home), "replay", "repro.json", "--strict",
                       "--quiet", "--cluster", f"a longer name/{name}",
                       statuses=[0], cwd=home, env=os.environ | variables, **user)


def shop_bugs():
    for bug, rule in {"dual_write": "each order is charged", "early_ack": "each order is charged",
                      "no_idempotency_key": "charged twice", "race": "the stock matches"}.items():
        report = ordain(f"test --no-store --no-shrink --seed 1 --test-count {MOST_SEEDS}",
                        example("shop", f"bug={bug}"), (1,)).report
        assert rule in json.dumps(report["failures"]), report["failures"]
        print(f"{bug} is found in {report['runs']} runs")


def check_spark_recovery(results):
    """Reads Spark's own log. The second job has the map stage 2 and the reduce stage 3."""
    timeline, log = ((results / name).read_text() for name in ("timeline.txt", "node-logs/c1.log"))
    kill = float(re.search(r"([\d.]+)s +spot1 is killed", timeline)[1])

    def times(text):
        return [float(time) for time in re.findall(rf"^ *([\d.]+)s +{text}", log, re.M)]

    maps = times(r"Finished task \S+ in stage 2\.0 ")
    reads = times(r"Starting task \S+ in stage 3\.0 ")
    assert len(maps) == 4 and max(maps) <= min(reads) < kill < max(reads), (maps, reads, kill)
    lost = re.findall(r"Finished task (\d)\.0 in stage 2\.0 .* on 10\.0\.0\.3 ", log)  # spot1
    again = re.findall(r"Starting task \S+ in stage 2\.[1-9].* partition (\d)", log)
    assert lost and sorted(lost) == sorted(again), (lost, again)
    print(f"the kill at {kill} s is in the shuffle; lost and recomputed: {', '.join(lost)}")


def spark():
    report = ordain("test --seed 2", example("spark")).report
    check_spark_recovery(Path(scratch.name, report["results"]))
    assert report["operations"]["invoked"] == report["operations"]["ok"] == 3, report["operations"]
    for probe in ("each number is counted once", "a lost partition is recomputed"):
        assert report["probes"][f'"{probe}"'] > 0, probe
    rerun = ordain("test --no-store --seed 2", example("spark")).report
    assert rerun["digest"] == report["digest"], (rerun["digest"], report["digest"])
    print(f"the sums are right, and both runs have the digest {report['digest']}")


def etcd_story() -> None:
    """The story differs only in its system, and shows the stale read of a serializable client."""
    story = ROOT / "tools/examples/etcd/story.json"
    Path(scratch.name, "etcd.json").write_text(story.read_text())
    Path(scratch.name, "raft.json").write_text(story.read_text().replace('"cluster"', '"raft"'))
    ordain("run raft.json --seeds 1..100", [])
    ordain("run etcd.json --seeds 1..3", example("etcd"))
    stale = ordain("run etcd.json --seed 1", example("etcd", "reads=serializable"), statuses=(1,))
    assert "but got red" in stale.stdout, stale.stdout
    print("one story passes on Raft and on etcd")


def ci():
    first_failure(example("asio"))
    passes(example("asio", "version=fixed"), 5)
    report = ordain("test --no-store --seed 1 --time-limit 6 --verify", example("etcd")).report
    print("etcd passes, and a second run is identical:", report["statistics"]["operations"])
    assert report["statistics"]["operations"]["ok"] > 10
    etcd_story()


PARTS = {
    "ci": ci,
    "etcd_repeats": etcd_repeats,
    "etcd_passes": lambda: passes(example("etcd"), share(50)),
    "etcd_speed": etcd_speed,
    "etcd_story": etcd_story,
    "etcd_stale_read": lambda: finds_and_shrinks(example("etcd", "reads=serializable")),
    "redis_lost_write": lambda: finds_and_shrinks(example("redis")),
    "redis_without_faults": lambda: passes(example("redis"), share(5), "--nemesis none"),
    "asio_bug": lambda: finds_and_shrinks(example("asio")),
    "asio_fixed": lambda: passes(example("asio", "version=fixed"), share(50), ALL_FAULTS),
    "etcd_travels": lambda: travels("etcd"),
    "redis_travels": lambda: travels("redis"),
    "sqlite_travels": lambda: travels("sqlite"),
    "spark": spark,
    "shop_bugs": shop_bugs,
    "shop_passes": lambda: passes(example("shop"), share(100)),
    "nats_passes": lambda: passes(example("nats", "server=debian/trixie:nats-server"), share(5)),
}

if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("part", choices=PARTS)
    parser.add_argument("--share", type=int, default=1, help="divides the numbers of runs")
    parser.parse_args(namespace=options)
    PARTS[options.part]()
