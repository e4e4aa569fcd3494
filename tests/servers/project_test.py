#!/usr/bin/env python3
"""Tests that a Procfile's project behaves as it does in a shell. Usage: project_test.py ORDAIN"""
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import running
from procfile_test import ORDAIN, Project, contents

ROOT = Path(__file__).resolve().parents[2]
PRINT_VARIABLES = "env -0 | grep -z ^V | basenc --base16"
SEEDS = range(20 if os.environ.get("ORDAIN_THOROUGH") else 1)


def variables_in(text):
    return dict(each.split("=", 1) for each in bytes.fromhex(text).decode().split("\0")[:-1])


def line_that_sh_accepts(rng):
    plain = [*"ab1=:/,.%é", "x#", "{{x}}"]
    quoted = [*plain, *" \t\n#;&*~", "\nV0=inner"]
    quote, pieces = rng.choice([
        ("", plain), ("'", [*quoted, *'"\\$`', r"\n"]),
        ('"', [*quoted, "'", r"\"", r"\\", r"\\n", r"\$", r"\`", r"\d", "\\\n"])])
    return (rng.choice(["", "  ", "export ", "\n", "# it's\\\n"]) + f"V{rng.randrange(300)}="
            + quote + "".join(rng.choices(pieces, k=rng.randrange(7))) + quote
            + rng.choice(["", " ", ' # "', "\t#"]) + "\n")


def any_line(rng, number):
    """Varies every part of an assignment, and often makes it invalid."""
    quote = rng.choice(["", "'", '"'])
    pieces = [*"\"'\\ \t\f#$`=nrté&\r\n", *("\\" + each for each in 'nrtd"\\$`\n')]
    parts = [["", "", " \t", "export ", " export\t ", "export", "export export ", "#"],
             [*3 * [f"V{number}"], f"{number}v", f"_.{number}", "V", "export", "a-b", "é", ""],
             ["=", "=", "=", " = ", "\t=\t", "==", ": "],
             [quote + "".join(rng.choices(pieces, k=rng.randrange(5))) + quote],
             ["", "", " ", "#", " # '", "x"], ["\n", "\r\n", "\r"]]
    return "".join(map(rng.choice, parts))


class DotEnv(Project):
    def shell(self, name, script):
        return variables_in(subprocess.check_output(
            [name, "-euc", script], cwd=self.project, text=True, env={"PATH": "/usr/bin:/bin"}))

    def read_in_start_script(self):
        script = (ROOT / "tools/programs/clusters/start_servers.sh").read_text()
        reader = re.findall(r"(?ms)^declare -A dot_env.*?^}$", script)[0]
        return self.shell("bash", reader + r"""
            read_dot_env .env
            for name in "${!dot_env[@]}"; do printf '%s\0' "$name=${dot_env[$name]}"; done |
              basenc --base16""")

    def whole_environment(self):
        """Uses no shell, which would drop some names."""
        self.write("variables", r"""#!/usr/bin/python3 -ISu
import os, time
for name, value in os.environb.items():
    print((name + b"=" + value + b"\0").hex())
time.sleep(99)
""")
        self.run_lines("a: ./variables")
        return variables_in("".join(self.log("a")))

    def read(self, text):
        """Returns the variables, on which a node, the build and start.sh must agree."""
        self.write(".env", text)
        self.run_lines(f"build: {PRINT_VARIABLES} >built\na: {PRINT_VARIABLES}; sleep 99\n"
                       "b: cat built; sleep 99")
        found = variables_in("".join(self.log("a")))
        self.assertEqual(variables_in("".join(self.log("b"))), found)
        self.assertEqual(self.read_in_start_script(), found)
        return found

    def test_generated_lines_mean_what_they_mean_in_sh(self):
        for seed in SEEDS:
            rng = random.Random(seed)
            found = self.read("".join(line_that_sh_accepts(rng) for _ in range(200)))
            self.assertGreater(len(found), 100)
            self.assertEqual(found, self.shell("sh", f"set -a; . ./.env; {PRINT_VARIABLES}"), seed)

    def test_start_script_agrees_on_any_lines(self):
        usual = self.whole_environment()
        for seed in SEEDS:
            rng = random.Random(seed)
            text = "".join(any_line(rng, number) for number in range(300))
            self.write(".env", rng.choice(["", "\ufeff"]) + text[:-rng.randint(1, 4)])
            found = {name: value for name, value in self.whole_environment().items()
                     if name not in usual}
            self.assertGreater(len(found), 40)
            self.assertEqual(self.read_in_start_script(), found, seed)

    def test_lines_on_which_sh_differs(self):
        lines = ['\ufeffV1="a\\nb', 'c"', "V2 = ${HOST} x", "V3=C:\\data\\", "secret",
                 "V4='a'secret", 'V5="secret', "V6=last"]
        self.assertEqual(self.read("\r\n".join(lines)),
                         {"V1": "a\nb\nc", "V2": "${HOST} x", "V3": "C:\\data\\", "V6": "last"})
        output = self.ordain("validate", ".")
        self.assertEqual(re.findall(r"\.env:(\d+)", output), ["5", "6", "7", "3"])
        self.assertNotIn("secret", output)

    def test_references_get_a_warning(self):
        lines = ["A=${HOST}:7000", 'export B="a\n$secret"', r'C="\\${_X:-1}"', "D='${HOST}'",
                 r'E="\$HOST"', "F=5$ # $HOST", 'G="$2$" # $HOST', "# H=$HOST"]
        self.write(".env", "\n".join(lines))
        output = self.run_lines("a: sleep 99")
        self.assertEqual(re.findall(r"\.env:(\d+): (\w+) refers to a variable", output),
                         [("1", "A"), ("2", "B"), ("4", "C")])
        self.assertIn("single quotes", output)
        self.assertNotIn("secret", output)


class Names(Project):
    def test_the_names_of_other_tools(self):
        nodes = {"a": "a", "b": "b", "c": "c", "1web": "1web", "c1": "server-c1", "7": "server-7",
                 "db.main": "db-main", "w" * 46: "w" * 46, "port": "server-port"}
        self.run_lines("\n".join(f"{name}: ./show" for name in nodes),
                       faults=[{"at": "2s", "kill": node, "for": "1s"} for node in nodes.values()])
        for number, node in enumerate(nodes.values()):
            self.assertEqual(self.log(node), 2 * [f"<><{5000 + 100 * number}> parent 1"])


class Copy(Project):
    def test_siblings(self):
        self.write("../lib/server", "#!/bin/sh\necho sibling; exec sleep 99\n")
        lines = "a: ../lib/server\nb: cd ../lib && ./server\n"
        build = ("build: cp ../lib/server ../made; ln -s ../lib linked\n"
                 "d: ../made\ne: linked/server")
        for text, nodes in (lines, "ab"), (lines + build, "abde"):
            self.assertNotIn("your own", self.run_lines(text))
            for node in nodes:
                self.assertEqual(self.log(node), ["sibling"])
        self.assertFalse((self.home / "made").exists())

    @unittest.skipUnless(shutil.which("git"), "no git")
    def test_git(self):
        for folder, tag in (self.home, "outer"), (self.project, "inner"):
            subprocess.run("git init -q; git add '*show'; git -c user.name=a -c user.email=a@b "
                           f"commit -qm first; git tag {tag}", shell=True, cwd=folder, check=True,
                           env={"PATH": "/usr/bin:/bin"})
            before = contents(folder / ".git")
            output = self.run_lines("build: git describe --tags --dirty >out\na: cat out; sleep 99")
            self.assertEqual(self.log("a"), [tag])
            self.assertNotIn("your own", output)
            self.assertEqual(contents(folder / ".git"), before)

    def test_a_change_of_the_original_is_reported(self):
        own = f"'{self.project}/file'"
        # A connection ends the tracing, even if it fails.
        untraced = "python3 -ISc \"import socket; socket.socket(1).connect_ex('missing')\""
        for command, name in ((f"echo >>{own}", "file"), (f"rm {own}", "file"),
                              (f"{untraced}; echo >>{own}", "file"), ("echo >../file", "../file"),
                              ("cd ../lib; echo >file", "../lib/file")):
            self.write(name, "old")
            self.assertIn(f"changed your own file {name},",
                          self.run_lines(f"build: {command}\na: ./show"))

    def test_only_results_are_hidden(self):
        self.write("migrations/20240101T120000/results.json", "")
        (self.project / "backups/20240101T120000").mkdir(parents=True)
        for build in "", "build: test ! -e store":
            self.run_lines(f"{build}\na: echo */*; sleep 99")
            self.assertEqual(self.log("a"), ["backups/20240101T120000 migrations/20240101T120000"])

    def test_sparse_and_unreadable_files(self):
        with (self.project / "sparse").open("w") as file:
            file.seek(1 << 28)
            file.write("end")
        (self.project / "dump.rdb").touch(0)
        (self.project / "closed").mkdir(0)
        self.addCleanup((self.project / "closed").rmdir)
        self.write("Procfile", "build: test $(tail -c 3 sparse) = end && test ! -r dump.rdb\n"
                               "a: ./show\nclient: ./client\n")
        as_user = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"]
        running.ordain(*(as_user if os.getuid() == 0 else []), ORDAIN, "test", "--cluster", ".",
                       cwd=self.project, env={"PATH": "/usr/bin:/bin", "HOME": str(self.home)},
                       statuses=[0])
        copies = [Path(folder, "sparse").stat() for folder, _, names in os.walk(self.home)
                  if "sparse" in names and not Path(folder, "sparse").is_symlink()]
        self.assertEqual([each.st_blocks < 10_000 for each in copies], 3 * [True])


class DataFolders(Project):
    def setUp(self):
        super().setUp()
        self.host = Path(tempfile.mkdtemp(dir="/var/tmp"))
        self.addCleanup(shutil.rmtree, self.host)
        for name in "kept", "changed", "removed":
            (self.host / name).write_text("host\n")

    def test_writes_go_to_the_node_s_disk(self):
        new = [f"{folder}/{self.host.name}" for folder in ("/var/lib", "/run", "/data")]
        self.write(".env", f"OLD={self.host}\nNEW={' '.join(new)}")
        self.write("look", "#!/bin/sh\ncd $OLD; echo $(grep -r . * $NEW 2>&-); exec sleep 99\n")
        self.write("change", """#!/bin/sh -e
if [ -e $OLD/removed ]; then
  echo node >>$OLD/changed; rm $OLD/removed; sync $OLD $OLD/changed
  if rmdir $OLD 2>&-; then exit 1; fi
  for each in $NEW; do mkdir $each; echo synced >$each/f; sync $each/f $each $each/..; done
  for each in $NEW; do echo lost >>$each/f; done
fi
exec ./look
""")
        before = contents(self.host)
        self.run_lines("a: ./change\nb: sleep 1; ./look", "--verify", "--set",
                       "/config/file_system=only_synced",
                       faults=[{"at": "2s", "crash": "a", "for": "1s"}])
        self.assertEqual(self.log("a")[0].count(":lost"), 3)
        self.assertEqual(self.log("a")[1].split(), [
            "changed:host", "changed:node", "kept:host", *(f"{each}/f:synced" for each in new)])
        self.assertEqual(self.log("b"), ["changed:host kept:host removed:host"])
        self.assertEqual(contents(self.host), before)
        self.assertFalse(any(map(os.path.exists, new)))

    def test_a_removed_file_stays_removed_after_a_warm_restart(self):
        self.write("node", f"""#!/usr/bin/python3 -ISu
import json, os, sys
for request in map(json.loads, sys.stdin):
    body = request["body"]
    if body["type"] == "init":
        print(found := os.path.exists(path := "{self.host}/removed"), file=sys.stderr)
        if found:
            os.remove(path)
            os.sync()
    body.update(type=body["type"] + "_ok", in_reply_to=body["msg_id"])
    print(json.dumps(dict(src=request["dest"], dest=request["src"], body=body)))
""")
        self.ordain("test", "-w", "echo", "--bin", "./node", "--node-count", "1",
                    "--time-limit", "3", "--runs", "2", "--jobs", "1",
                    "--set", '/faults=[{"at": "1s", "crash": "all", "for": "100ms"}]')
        log, = self.project.glob("store/latest/node-logs/n*.log")
        self.assertEqual(re.findall("True|False", log.read_text()), ["True", "False"])

    def test_the_start_script_has_the_same_files(self):
        self.write(".env", f'OLD="{self.host}"')
        self.write("server", """#!/bin/sh
cd "${OLD:?}" || exit
if [ ! -e removed ]; then echo $(grep . *); echo again >>changed; exit 1; fi
echo node >changed; rm removed; sync; exec sleep 99
""")
        before = contents(self.host)
        self.run_lines("a: ./server", "--out", str(self.home / "found"), status=1,
                       faults=[{"at": "2s", "crash": "a", "for": "1s"}])
        script = next(self.home.glob("found/*/start.sh"))
        self.assertNotIn(self.host.name, script.read_text())
        if subprocess.call("unshare -rmnpf --mount-proc ip link add x type bridge", shell=True):
            return  # no namespaces here
        output = subprocess.check_output(["bash", script, "true"], stderr=subprocess.STDOUT,
                                         text=True, env={**os.environ, "TMPDIR": str(self.home)})
        self.assertIn("changed:node kept:host\n", output)
        self.assertEqual(contents(self.host), before)


class SavedRuns(Project):
    def test_repros_keep_the_old_rules(self):
        for quirk in ("dot_env_by_lines", "read_only_data_folders", "finished_servers_crash"):
            self.project = self.home / quirk
            shutil.copytree(ROOT / "tests/released/0.11/quirks" / quirk, self.project)
            replay = "replay", "repro.json", "--cluster", ".", "--lenient"
            self.assertIn("REPRODUCED", self.ordain(*replay))
            self.assertIn("did not reproduce",
                          self.ordain(*replay, "--set", "fault_semantics=0.12", status=1))

    def test_a_repro_of_a_hidden_folder_opens_and_no_longer_fails(self):
        self.project = self.home / "saved"
        shutil.copytree(ROOT / "tests/released/0.11/quirks/results_known_by_name", self.project)
        self.assertIn("did not reproduce",
                      self.ordain("replay", "repro.json", "--cluster", ".", "--lenient", status=1))


class Building(Project):
    def test_the_build_works_on_a_current_copy(self):
        text = "build: cat src/* >out\na: cat out; sleep 99"
        self.write("out", "left by a native build\n")
        self.write("src/1", "one\n")
        self.write("src/2", "two\n")
        self.run_lines(text)
        self.assertEqual(self.log("a"), ["one", "two"])
        os.remove(self.project / "src/1")
        self.write("src/2", "zwei\n")
        before = contents(self.project)
        self.run_lines(text)
        self.assertEqual(self.log("a"), ["zwei"])
        self.assertEqual(contents(self.project), before)

    def test_the_nodes_get_the_newest_results_and_files(self):
        def outputs():
            self.run_lines("build: (date +%N; cat src/*; test ! -e flag || echo flag) >out\n"
                           "a: cat out notes/*; sleep 99")
            return self.log("a")

        self.write("src/1", "one\n")
        self.write("notes/1", "removed\n")
        self.write("notes/2", "old\n")
        date = outputs()[0]
        os.remove(self.project / "notes/1")
        self.write("notes/2", "edited\n")
        self.write("notes/3", "added\n")
        self.assertEqual(outputs()[1:], ["one", "edited", "added"])
        self.assertNotIn(date, self.log("a"))
        self.write("src/2", "two\n")
        self.assertIn("two", outputs())
        self.write("flag", "")
        self.assertIn("flag", outputs())
        os.remove(self.project / "src/1")
        self.assertNotIn("one", outputs())

    def test_a_source_that_is_edited_during_the_build_renews_the_next_one(self):
        self.write("source", "old\n")
        self.write("make", "#!/bin/sh\nif mkdir ~/once; then echo newer >~/edit; fi\n"
                           "cp source out\n")
        os.link(self.project / "source", self.home / "edit")
        for word in "old", "newer":
            self.run_lines("build: ./make\na: cat out; sleep 99")
            self.assertEqual(self.log("a"), [word])

    def test_an_edit_that_keeps_the_size_and_the_time_is_noticed(self):
        for word in "one", "ten":
            self.write("source", word + "\n")
            os.utime(self.project / "source", (1, 1))
            self.run_lines("build: cp source out\na: cat out; echo $PORT; sleep 99")
            self.assertEqual(self.log("a"), [word, "5000"])

    @unittest.skipUnless(shutil.which("make"), "no make")
    def test_a_native_binary_is_remade_or_refused(self):
        shutil.copy("/usr/bin/basename", self.project / "tool")
        self.write("Makefile", "tool: Makefile\n\tcp /bin/echo tool\n")
        os.utime(self.project / "Makefile", (1, 1))
        self.run_lines("build: make\na: ./tool a/b; sleep 99")
        self.assertEqual(self.log("a"), ["a/b"])
        self.write("Makefile", "tool: Makefile\n\tno-compiler\n")
        output = self.run_lines("build: make # again\na: ./tool a/b; sleep 99", status=2)
        self.assertIn("remove the line `build:`", " ".join(output.split()))

    def test_go_run_is_built_once(self):
        self.write("../bin/go", '#!/bin/sh\necho "$*" >>"$HOME/calls"; cp show "$3"\n')
        self.run_lines("a: go run -tags x a.go b.go -id 1\nb: go run -tags x a.go b.go -id 2")
        self.assertEqual((self.home / "calls").read_text(),
                         "build -o ./go-run-1 -tags x a.go b.go\n")
        self.assertIn("<-id><2><>", self.log("b")[0])


if __name__ == "__main__":
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else 77 if result.skipped else 0)
