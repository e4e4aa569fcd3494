"""Builds the programs of this folder. Each has a race, and is correct if it gets an argument."""
import shutil
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
BUILDS = {
    "shutdown.c": ["gcc", "-O2", "-g", "-pthread"],
    "deposit.go": ["go", "build"],
    "claim.rs": ["rustc", "-O", "-g"],
}
NAMES = [*BUILDS, "tally.py"]


def command_of(name, folder):
    """Returns the words that run a program in the folder, or None if its compiler is missing."""
    if name not in BUILDS:
        shutil.copy(HERE / name, folder)
        return ["/usr/bin/python3", "-S", name]
    if not shutil.which(BUILDS[name][0]):
        return None
    subprocess.check_call([*BUILDS[name], "-o", Path(folder, "racing"), name], cwd=HERE)
    return ["./racing"]
