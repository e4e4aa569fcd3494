#!/usr/bin/env python3
"""Fails if a benchmark's figure that has an aim is worse than the baseline's."""
import argparse
import json
import subprocess
import sys

from regression import keeps_costs


def figures_of(bench, name):
    done = subprocess.run([bench, name, "--json"], stdout=subprocess.PIPE, check=False)
    if done.returncode != 0:
        sys.exit(done.returncode)
    return json.loads(done.stdout)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bench")
    parser.add_argument("baseline")
    parser.add_argument("filter", nargs="?", default="")
    parser.add_argument("--json", action="store_true")
    parser.add_argument("--gate", action="store_true", help="as `./dev bench` passes it on")
    options = parser.parse_intermixed_args()
    output, new = sys.stdout, {}
    if options.json:
        sys.stdout = sys.stderr

    def measure():
        new.update(figures_of(options.bench, options.filter))
        old, ratios = figures_of(options.baseline, options.filter), {}
        for name, figure in new.items():
            if "aim" in figure:  # the aim stands in for a figure that the baseline lacks
                ratios[name] = figure["value"] / old.get(name, {"value": figure["aim"]})["value"]
                print(f"{name}: {figure['value']:.2f} {figure['unit']} (aim: {figure['aim']})")
        return ratios

    passes = keeps_costs(measure)
    if options.json:
        print(json.dumps(new), file=output)
    return 0 if passes else 1


if __name__ == "__main__":
    sys.exit(main())
