#!/usr/bin/env python3
"""Measures how soon `ordain test` finds the bugs of the corpus, and tests their corrected twins."""
import argparse
import functools
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

import running

HERE = Path(__file__).resolve().parent
REGISTERS = HERE / "harness/registers"
FAULTS_OF_AUTO = {"none", "partition", "pause", "delay", "reset", "stall"}
MOST_MEDIAN_STEPS = 25
LEAST_SHARE = 0.9
DEFAULT_FLAGS = {"bin": {"-w": "g-set", "--node-count": "1"}, "cluster": {"--cluster": "set.json"}}
ROW = "{:42}{:8}{:>6}{:>8}{:>7}  {}"
options = argparse.Namespace()
scratch = tempfile.TemporaryDirectory(prefix="ordain-corpus-")


def compile_c(*arguments):
    subprocess.run(["cc", "-Wall", "-pthread", "-I", HERE.parents[1], *arguments],
                   cwd=scratch.name, check=True)


@functools.cache
def harness():
    """Builds an archive, so that a program with its own main() takes only the parts it uses."""
    sources = sorted(HERE.glob("harness/*.c"))
    compile_c("-c", *sources)
    subprocess.run(["ar", "rc", "harness.a", *(f"{source.stem}.o" for source in sources)],
                   cwd=scratch.name, check=True)
    return "harness.a"


def uses_registers(name):
    return name.startswith(("threads/", "connections/", "harness/registers/"))


def write_launcher(program, command):
    program.write_text(f'#!/bin/sh\nexec {command} "$@"\n')
    program.chmod(0o755)


@functools.cache
def built(name):
    program = Path(scratch.name, name.replace("/", "-"))
    source, = *HERE.glob(f"{name}.*"), *HERE.glob(f"{name}/main.go")
    if source.suffix == ".go":
        subprocess.run(["go", "build", "-o", program, source], cwd=HERE, check=True,
                       env=os.environ | {"CGO_ENABLED": "0"})
    elif source.suffix == ".java":
        subprocess.run(["javac", "-d", scratch.name, source, REGISTERS / "Registers.java"],
                       check=True)
        write_launcher(program, f"java -Xint -Xmx64m -cp {scratch.name} {source.stem}")
    elif source.suffix == ".py":
        shutil.copy(REGISTERS / "registers.py", scratch.name)
        write_launcher(program, f"/usr/bin/python3 -S {shutil.copy(source, scratch.name)}")
    elif uses_registers(name):
        compile_c("-O1", "-g", source, REGISTERS / "registers.c", "-o", program)
    else:
        compile_c(source, harness(), "-o", program)
    return program


def declared_tests(name, text):
    """Yields a name, a mode and flags for each line `//   MODE: FLAGS` or `//   bug NAME: ...`."""
    for mode, flags in re.findall(r"^(?://|#)   (bin|cluster): (.*)", text, re.M):
        yield name, mode, flags
    for bug in re.findall(r"^//   bug (\w+):", text, re.M):
        yield f"{name}:{bug}", "bin", " ".join(re.findall(r"^//   flags: (.*)", text, re.M))


def selected_tests():
    # The pattern leaves out Python's __pycache__.
    for source in sorted([*HERE.glob("[!_]*/*.*"), *HERE.glob("*/*/main.go")]):
        program = "/".join(source.relative_to(HERE).with_suffix("").parts[:2])
        for name, mode, flags in declared_tests(program, source.read_text()):
            if re.search(options.only, f"{name} {mode}"):
                words = flags.split() + options.flags.split()
                yield name, mode, DEFAULT_FLAGS[mode] | dict(zip(words[::2], words[1::2]))


def run(test, version, *more):
    """Returns the exit status and the JSON report."""
    name, mode, flags = test
    if options.auto:
        flags = flags | {"--nemesis": "auto"}
    words = [options.program, "test", "--no-store", "--until-failure", "--format", "json",
             "--out", options.out / name / mode, *more, *sum(flags.items(), ())]
    if mode == "bin":
        program, _, bug = name.partition(":")
        words += ["--bin", built(program), bug or version, "node"]
    else:
        words += ["--var", f"program={built(name)}", "--var", f"version={version}"]
    if uses_registers(name):
        words += ["--var", f"client={built('harness/registers/client')}"]
    done = running.ordain(*words, statuses=[0, 1, 4], skip=running.skip, cwd=HERE / "harness")
    return done.returncode, done.report


def finds_bug(test, lengths):
    """Appends the steps of the shrunk run to `lengths`."""
    shrinking = ["--no-shrink"] if options.no_shrink else []
    status, report = run(test, "buggy", "--runs", str(options.runs), *shrinking)
    if status != 1:
        print(ROW.format(*test[:2], "-", "-", "-", "MISSED" if status == 0 else "UNDECIDED"))
        return False
    failure = report["failures"][0]
    size = failure["shrunk"] or failure["original"]  # a cluster that did not start is not shrunk
    faults = "-" if options.no_shrink else size["faults"]
    steps = size["steps"] if failure["shrunk"] else "-"
    if failure["shrunk"]:
        lengths.append(steps)
    print(ROW.format(*test[:2], failure["runs_to_first"], faults, steps, failure["property"]))
    return options.no_shrink or faults <= options.faults


def passes_twin(test):
    status, report = run(test, "fixed", "--runs", str(max(2, options.twin_runs)), "--no-shrink")
    if status != 0:
        reasons = [f"seed {failure['seed']}: {failure['reason']}" for failure in report["failures"]]
        print(f"{test[0]}, {test[1]}: the twin exits with {status}", *reasons, sep="\n")
    return status == 0


def check_bugs(tests):
    if options.auto:
        tests = [test for test in tests
                 if set(test[2].get("--nemesis", "none").split(",")) <= FAULTS_OF_AUTO]
    if not tests:
        sys.exit("these bugs need faults that --nemesis auto lacks")
    print(ROW.format("Program", "Mode", "Runs", "Faults", "Steps", "Violated"))
    names = {test[0] for test in tests}
    lengths = []
    found = names - {test[0] for test in tests if not finds_bug(test, lengths)}
    shrunk = "" if options.no_shrink else f", and shrink to {options.faults} faults"
    print(f"{len(found)} of {len(names)} bugs are found in each mode",
          f"in {options.runs} runs{shrunk}")
    median = 0
    if lengths:
        median = statistics.median(lengths)
        print(f"the shrunk runs have a median of {median:g} steps (at most {MOST_MEDIAN_STEPS})")
    return len(found) >= options.least_share * len(names) and median <= MOST_MEDIAN_STEPS


def check_twins(tests):
    """The bugs of one program share their twin."""
    twins = [(name.partition(":")[0], mode, flags) for name, mode, flags in tests]
    tests = [twin for i, twin in enumerate(twins) if twin not in twins[:i]][::options.part]
    passed = sum(map(passes_twin, tests))
    print(f"{passed} of {len(tests)} tests of twins pass {max(2, options.twin_runs)} runs")
    return passed == len(tests)


def main():
    parts = {"bugs": check_bugs, "twins": check_twins}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=lambda path: Path(path).resolve(), help="ordain")
    parser.add_argument("parts", nargs="+", choices=parts)
    parser.add_argument("--only", default="", help="a regular expression for 'CLASS/NAME MODE'")
    parser.add_argument("--auto", action="store_true",
                        help="uses --nemesis auto, and skips the bugs that need other faults")
    parser.add_argument("--runs", type=int, default=20, help="within which a bug must be found")
    parser.add_argument("--faults", type=int, default=2, help="to which a failure must shrink")
    parser.add_argument("--twin-runs", type=int, default=100)
    parser.add_argument("--least-share", type=float, default=LEAST_SHARE, help="of bugs to find")
    parser.add_argument("--part", type=int, default=1, help="try one twin in so many")
    parser.add_argument("--no-shrink", action="store_true")
    parser.add_argument("--flags", default="", help="flags of `ordain test`, each with a value")
    parser.add_argument("--out", type=lambda path: Path(path).resolve(), default=scratch.name,
                        help="a folder that keeps the repros")
    parser.parse_args(namespace=options)
    sys.stdout.reconfigure(line_buffering=True)
    tests = list(selected_tests())
    if not tests:
        parser.error(f"no program matches {options.only}")
    return 0 if all([parts[part](tests) for part in options.parts]) else 1


if __name__ == "__main__":
    sys.exit(main())
