#!/usr/bin/env python3
"""Edits projects at random. After each edit, a test must have the verdict and the server's output
that it has with an empty cache. Usage: edits_test.py ORDAIN [SEED...]"""
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv[1]).resolve())
SEEDS = sys.argv[2:] or range(24 if os.environ.get("ORDAIN_THOROUGH") else 1)
# The server prints all that went into it, and crashes if the sum is odd.
SERVER = """#include <listed.h>
#include <unlisted.h>
#include <linked.h>
int dprintf(int, const char *, ...), pause(void), parts;
int main(void) {
  int values[] = {SOURCE, LISTED, UNLISTED, LINKED, VARIABLE, MODE, NAMES, parts}, sum = 0;
  for (int i = 0; i < 8; sum += values[i++]) dprintf(2, "value %d\\n", values[i]);
  return sum % 2 ? 1 : pause();
}
"""
PART = "extern int parts; __attribute__((constructor)) static void add(void) { parts += %s; }\n"
COMPILE = ("cc -I$S/first -I$S -DVARIABLE=$WINDOW_SIZE+0 -DMODE=`sh $S/mode $S` -DNAMES=%s "
           "$S/*.c -o server")
# Like most Makefiles, it misses itself, variables, modes, removed files and some headers.
MAKEFILE = """-include $S/local.mk $(wildcard $S/extra*.mk)
FLAGS := OWN $(LOCAL) + $(shell cat $S/setting) + $(words $(wildcard $S/marker))
server: $(wildcard $S/*.c) $S/listed.h $S/linked.h flags.o
\t%s flags.o
flags.o: $S/flags.in
\tcc "-DN=$(FLAGS)" -xc -c $< -o $@
""" % (COMPILE.replace("$", "$$") % 0)
BUILDS = {"make": "make -sf $S/Makefile", "script": COMPILE % "`ls $S/names | wc -l`"}
CLIENT = """
echo '{"type": "invoke", "f": "write", "key": 0, "value": 1}'; sleep 0.1; echo '{"type": "ok"}'
read final
echo '{"type": "invoke", "f": "read", "key": 0}'; sleep 0.1; echo '{"type": "ok", "value": 1}'
"""


class Project:
    def __init__(self, home, kind, tool, seed):
        self.home, self.folder = home, home / "project"
        self.random = random.Random(f"{kind} {tool} {seed}")
        self.env = {"PATH": "/usr/bin:/bin", "HOME": home}
        self.last_number = 0
        for folder in "first", "names", "old":
            (self.folder / folder).mkdir(parents=True)
        for name, text in {"flags.in": PART % "N", "client": CLIENT, "part.c": PART % 2,
                           "mode": '[ -x "$1/mode" ]; echo $?'}.items():
            self.write(name, text)
        for number in range(3):
            self.write(f"old/{number}.h", f"#define LINKED {number}\n", is_old=True)
        for edit in (self.edit_makefile_and_source, self.edit_setting, self.edit_header,
                     self.edit_unlisted_header, self.edit_link):
            edit()
        self.file = kind
        self.write("Procfile", f"build: export S=.; {BUILDS[tool]}\ndb1: ./server\n"
                               "client: sh client\n")
        self.write("cluster.json", json.dumps({
            "build": {"command": ["sh", "-c", "export S=$0; " + BUILDS[tool], "{{dir}}"]},
            "servers": {"db": {"command": ["{{build}}/server"], "count": 1}},
            "clients": {"command": ["sh", "{{dir}}/client"]}}))

    def number(self):
        self.last_number += self.random.randint(1, 2)
        return self.last_number

    def write(self, name, text, is_old=False):
        (self.folder / name).write_text(text)
        if is_old:
            os.utime(self.folder / name, (1, 1))

    def pick(self, pattern):
        """Returns a list of at most one path."""
        paths = sorted(self.folder.glob(pattern))
        return self.random.sample(paths, min(1, len(paths)))

    def edit_source(self):
        self.write("server.c", SERVER.replace("SOURCE", str(self.number())))

    def edit_makefile(self):
        self.write("Makefile", MAKEFILE.replace("OWN", str(self.number())))

    def edit_makefile_and_source(self):
        self.edit_makefile()
        self.edit_source()

    def edit_included_makefile(self):
        name = self.random.choice(["local.mk", f"extra{self.number()}.mk"])
        self.write(name, f"LOCAL += + {self.number()}\n")

    def edit_setting(self):
        self.write("setting", str(self.number()))

    def edit_marker(self):
        self.write("marker", "")

    def edit_header(self):
        self.write("listed.h", f"#define LISTED {self.number()}\n", self.random.random() < 0.5)

    def edit_unlisted_header(self):
        self.write("unlisted.h", f"#define UNLISTED {self.number()}\n")

    def edit_hiding_header(self):
        self.write("first/unlisted.h", f"#define UNLISTED {self.number()}\n")

    def edit_variable(self):
        self.env["WINDOW_SIZE"] = str(self.number())

    def edit_mode(self):
        for path in self.pick("mode") + self.pick("server"):
            path.chmod(path.stat().st_mode ^ (0o111 if path.name == "mode" else 0o020))

    def edit_link(self):
        (self.folder / "linked.h").unlink(missing_ok=True)
        (self.folder / "linked.h").symlink_to(f"old/{self.number() % 3}.h")

    def edit_hard_link(self):
        for path in self.pick("server*"):
            os.link(path, self.home / f"link{self.number()}")

    def edit_time(self):
        for path in self.pick("server*"):
            path.touch()

    def edit_new_source(self):
        self.write(f"part{self.number()}.c", PART % self.number(), self.random.random() < 0.5)

    def edit_new_name(self):
        self.write(f"names/{self.number()}", "")

    def edit_removal(self):
        for path in self.pick(self.random.choice(["part*.c", "part*.c", "first/*", "server"])):
            path.unlink()

    def edit_native_make(self):
        subprocess.run(["make", "-s"], cwd=self.folder, env=dict(self.env, S="."), check=True)

    def test(self, cache):
        done = running.ordain(
            ORDAIN, "test", "--cluster", self.folder / self.file, "--time-limit", 1, "--seed", 1,
            "--concurrency", 1, "--jobs", 1, "--no-shrink", statuses=[0, 1], skip=running.skip,
            cwd=self.home, env=dict(self.env, XDG_CACHE_HOME=self.home / cache))
        log = (self.home / "store/latest/node-logs/db1.log").read_text().splitlines()
        values = [int(line.split()[-1]) for line in log if " value " in line][:8]
        assert len(values) == 8 and done.returncode == sum(values) % 2, done.stdout
        return done.returncode, values


def difference(kind, tool, seed):
    """Applies each kind of edit in a random order, and describes the first wrong result."""
    with tempfile.TemporaryDirectory() as home:
        project = Project(Path(home), kind, tool, seed)
        edits = [name for name in dir(project) if name.startswith("edit_")]
        edits += project.random.choices(edits, k=seed % 12)
        project.random.shuffle(edits)
        if os.environ.get("ORDAIN_QUICK") == "1":
            del edits[4:]
        project.test("kept")
        for count, edit in enumerate(edits, 1):
            getattr(project, edit)()
            found, expected = project.test("kept"), project.test("empty")
            shutil.rmtree(project.home / "empty")
            if found != expected:
                return f"{kind}, {tool}, seed {seed}: {found}, not {expected} after {edits[:count]}"
    return None


if __name__ == "__main__":
    if not all(shutil.which(tool, path="/usr/bin:/bin") for tool in ("cc", "make")):
        sys.exit(77)
    results = [difference(kind, "script" if seed % 4 == 3 else "make", seed)
               for seed in map(int, SEEDS) for kind in ("Procfile", "cluster.json")]
    sys.exit("\n".join(filter(None, results)) or 0)
