#!/usr/bin/env python3
"""Compares a repeated test of a Procfile with and without 30,000 unused files in its project.

Usage: unused_files.py ORDAIN. Exits with 1 if they more than double the CPU time.
"""
import os
import shutil
import statistics
import sys
import tempfile
import time
from pathlib import Path

import running

PROJECT = Path(__file__).resolve().parents[1] / "released/0.11/more/procfile"


def cpu_seconds(project: Path) -> float:
    return running.ordain(
        sys.argv[1], "test", "--cluster", project, "--no-store", "--jobs", 1, "--time-limit", 1,
        "--concurrency", 1, statuses=[0],
        env={**os.environ, "XDG_CACHE_HOME": str(project.parent / "cache")}).cpu_seconds


def tested_project(home: Path, files: int) -> Path:
    project = home / "project"
    shutil.copytree(PROJECT, project)
    for number in range(files):
        path = project / f"node_modules/package{number // 30}/file{number}.js"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"exports.number = {number};\n")
    for _ in range(2):
        cpu_seconds(project)
        time.sleep(1)  # a file is read again until it is a second old
    return project


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        projects = [tested_project(Path(scratch, str(files)), files) for files in (0, 30_000)]
        small, large = running.paired(cpu_seconds, projects, 9, statistics.median)
    print(f"{large:.2f} CPU s, {large / small:.2f} times {small:.2f}")
    sys.exit(large > 2 * small)
