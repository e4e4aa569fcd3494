#!/usr/bin/env python3
"""Measures how many random changes to each system's handlers `fuzz SYSTEM` detects.

A change negates a condition, shifts a comparison or drops a statement. One program for each system
has all of its changes behind a switch. It is linked against an up-to-date build folder, which
stays unchanged. A survivor may be harmless, so the check prints the survivors, and fails only if
too few changes are detected.
"""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import running
from mutation_sites import in_drawn_order, rewritten, sites_of, texts_of

# The folders of each system, with the name that fuzzes them. They belong to one library.
SYSTEMS = {
    "raft": {"raft": "raft"},
    "paxos": {"paxos": "paxos", "paxos/synod": "paxos", "paxos/multi": "multi_paxos"},
    "2pc": {"commit": "2pc", "commit/two_phase": "2pc"},
    "3pc": {"commit/three_phase": "3pc"},
    "hashing": {"sharding/ring": "hashing"},
    "sharding": {"sharding/store": "sharding"},
    "mapreduce": {"mapreduce": "mapreduce"},
    "spark": {"rdd": "spark"},
}
# Only the sharded store runs commit/moving.cc.
LEFT_OUT = {"mutants.cc", "properties.cc", "registration.cc", "tell.cc", "moving.cc"}
SWITCH = """#include <cstdio>
#include <cstdlib>
inline bool mechanical_mutant(int number) {
  static const int chosen = std::atoi(std::getenv("MUTANT_NUMBER"));
  if (number != chosen) return false;
  static const int marked = std::fclose(std::fopen(std::getenv("MUTANT_EXECUTED"), "w"));
  return true;
}
namespace ordain::three_phase {  // its Election has only operator<
template <class T> bool operator<=(const T& a, const T& b) { return !(b < a); }
}
"""


def compile_library(build, library, sites, work, *flags):
    """Returns the object files of the library with the sites' changes."""
    copies = {}
    for number, path in enumerate({site.path for site in sites}):
        copies[path] = work / f"{number}_{path.name}"
        copies[path].write_text(f'#line 1 "{path}"\n' + rewritten(path, sites))
    objects = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        words, source = shlex.split(entry["command"]), Path(entry["file"])
        if not re.search(rf"/{library}\.dir/.*\.o$", words[words.index("-o") + 1]):
            continue
        files = re.findall(r'#include "(.*\.cc)"', source.read_text()) or [source]
        unit = work / f"unit{len(objects)}.cc"
        unit.write_text(SWITCH + "".join(f'#include "{copies.pop(Path(file), file)}"\n'
                                         for file in files))
        objects.append(unit.with_suffix(".o"))
        subprocess.run([*words[:words.index("-o")], "-w", *flags, "-o", objects[-1], "-c", unit],
                       cwd=build, check=True)
    if not objects:
        raise SystemExit(f"{build} merges {library} with other layers; use a build with GCC")
    assert not copies, f"{library} does not compile {list(copies)}"
    return objects


def link(build, library, objects, program):
    commands = subprocess.check_output(["ninja", "-t", "commands", "-s", "ordain"], cwd=build,
                                       text=True)
    words = shlex.split(next(part for part in commands.split("&&") if " -o " in part))
    # The command has the library's archive, and may also have its objects; see ordain_linked_first.
    replaced = re.compile(rf"lib{library}\.a$|.*/{library}\.dir/|-Wl,--dependency-file")
    words = [word for word in words if not replaced.match(word)]
    at = words.index("-o")
    subprocess.run([*words[:at], *objects, "-o", program, *words[at + 2:]], cwd=build, check=True)


def fuzz(options, work, name, number):
    """Returns the class of the result, and its details."""
    marker = work / f"executed{number}"
    done = running.ordain(
        "timeout", "--foreground", "--preserve-status", "--signal=INT", "--kill-after=30",
        options.seconds, work / "ordain", "fuzz", name, "--until-failure", "--no-shrink",
        "--jobs=1", "--run-time=5s", "--format=json", "--out", work / f"out{number}",
        env={**os.environ, "MUTANT_NUMBER": str(number), "MUTANT_EXECUTED": str(marker)},
        cwd=options.source)
    if not done.stdout:
        return "NO REPORT", f"status {done.returncode}: {done.stderr.strip()[:200]}"
    report = done.report
    found = sorted({f"{each['property']} in {each['scenario']}" for each in report["failures"]})
    passed = "SURVIVED" if marker.exists() else "NOT EXECUTED"
    classes = {0: passed, 1: "violation", 3: "nondeterministic", 4: "undecided", 130: "OUT OF TIME"}
    return classes[done.returncode], ", ".join([f"{report['runs']} runs", *found])


def describe(options, site):
    line = site.path.read_text().count("\n", 0, site.start) + 1
    old, new = texts_of(site)
    return (f"{site.path.relative_to(options.source)}:{line}\n    {site.kind}: {old}"
            f"\n    to: {new}")


def measure(options, system, work):
    folders = {options.source / "protocols" / key: name for key, name in SYSTEMS[system].items()}
    library = "protocols_" + next(iter(SYSTEMS[system])).split("/")[0]
    sites = [site for folder in folders for path in sorted(folder.glob("*.cc"))
             if path.name not in LEFT_OUT for site in sites_of(path)]
    print(f"{system} has {len(sites)} sites", flush=True)
    if options.syntax_only:
        compile_library(options.build, library, sites, work, "-fsyntax-only")
        return Counter(site.kind for site in sites)
    sites = in_drawn_order(sites, f"{options.seed} {system}")[:options.mutants]
    objects = compile_library(options.build, library, sites, work)
    link(options.build, library, objects, work / "ordain")
    names = [folders[site.path.parent] for site in sites]
    for name in sorted(set(names)):
        if (control := fuzz(options, work, name, -1))[0] != "NOT EXECUTED":
            sys.exit(f"`fuzz {name}` does not pass without a mutant: {control}")
    counts = Counter()
    with ThreadPoolExecutor(options.jobs) as pool:
        results = pool.map(lambda i: fuzz(options, work, names[i], i), range(len(sites)))
        for site, (result, details) in zip(sites, results):
            counts[result] += 1
            print(f"  {result} {describe(options, site)}\n    {details}", flush=True)
    return counts


def detects_enough(systems):
    """Takes each system's Counter. About two changes in three are detected, and draws vary."""
    def share(counts):
        detected = counts["violation"] + counts["nondeterministic"] + counts["undecided"]
        return detected / max(counts.total(), 1)

    total, lowest = sum(systems, Counter()), min(map(share, systems))
    print(f"detected: {share(total):.0%} (required of 100 or more changes: 55%), "
          f"and at least {lowest:.0%} in each system (required: 25%)")
    return lowest >= 0.25 and (total.total() < 100 or share(total) >= 0.55)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=lambda path: Path(path).resolve())
    parser.add_argument("--systems", nargs="+", choices=SYSTEMS, default=list(SYSTEMS))
    parser.add_argument("--mutants", type=int, default=20, help="for each system")
    parser.add_argument("--seed", default="2027")
    parser.add_argument("--seconds", default="120", help="for each mutant, on one core")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--syntax-only", action="store_true", help="compile every site; run none")
    options = parser.parse_args()
    cache = (options.build / "CMakeCache.txt").read_text()
    options.source = Path(re.search("CMAKE_HOME_DIRECTORY:INTERNAL=(.*)", cache)[1])
    totals = {}
    for system in options.systems:
        with tempfile.TemporaryDirectory() as work:
            totals[system] = measure(options, system, Path(work))
    for system, counts in totals.items():
        print(f"{system}:", ", ".join(f"{n} {name.lower()}" for name, n in counts.most_common()))
    if not options.syntax_only and not detects_enough(totals.values()):
        return 1
    return 1 if any(counts["NO REPORT"] for counts in totals.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
