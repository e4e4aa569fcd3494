"""Builds the nodes under test, and runs `ordain test` on them."""
import functools
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import running

HERE = Path(__file__).resolve().parent
EXAMPLES = HERE.parent.parent / "tools/examples/maelstrom"
scratch = tempfile.TemporaryDirectory(prefix="ordain-programs-")


def tool(name):
    return shutil.which(name) or running.skip(f"{name} is not installed")


@functools.cache
def built(language):
    """Returns a folder with the compiled nodes."""
    folder = Path(scratch.name, language)
    folder.mkdir()
    if language == "go":
        subprocess.run([tool("go"), "build", "-buildvcs=false", "-o", folder, "./..."],
                       cwd=EXAMPLES / "go", env={**os.environ, "CGO_ENABLED": "0"}, check=True)
    else:
        subprocess.run([tool("c++"), "-std=c++20", "-O1", HERE / "broadcast.cpp", "-o",
                        folder / "broadcast"], check=True)
    return folder


def example(language, name, bug=None):
    """Returns the command of an example node, or of its faulty twin."""
    file = f"{name}_{bug}" if bug else name
    if language == "python":
        return [sys.executable, EXAMPLES / f"python/{file}.py"]
    if language == "javascript":
        return [tool("node"), EXAMPLES / f"javascript/{file}.mjs"]
    return [built(language) / name, *([bug] if bug else [])]


def test_node(name):
    """Returns the command of a class in nodes.py."""
    return [sys.executable, HERE / "nodes.py", name]


def ordain(program, flags, node):
    """Runs Ordain in the scratch folder. It must print a JSON report."""
    done = running.ordain(program, *flags.split(), "--format", "json", "--bin", *node,
                          skip=running.skip, cwd=scratch.name)
    if not done.stdout:
        sys.exit(f"{' '.join(done.args)}: status {done.returncode}\n{done.stderr}")
    return done
