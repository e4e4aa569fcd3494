#!/usr/bin/env python3
"""Tests lone commands: `ordain test -- COMMAND`. Usage: command_test.py ORDAIN"""
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import running

ORDAIN = str(Path(sys.argv.pop(1)).resolve())
PATH = "/usr/bin:/bin"
long_test = unittest.skipUnless("ORDAIN_THOROUGH" in os.environ, "`./dev accept long` runs it")
OLD_JOB = Path(__file__).resolve().parents[1] / "released/0.12/quirks/lone_job_is_batch_job"
QUIRKS_OF_0_13 = Path(__file__).resolve().parents[1] / "released/0.13/quirks"
# Takes two seconds, prints a random byte, and fails if that is below its argument.
FLAKY = """#!/bin/sh
sleep 2
byte=$(($(od -An -N1 -tu1 /dev/urandom)))
echo "the byte is $byte"
[ $byte -ge "$1" ] || exit 3
"""
# Prints TAP. One test always fails, and two others depend on a random byte each.
SUITE = """#!/bin/sh
echo 1..3
echo "not ok 1 - always"
for test in left right; do
  [ $(od -An -N1 -tu1 /dev/urandom) -ge 128 ] || printf "not "
  echo "ok 2 - $test"
done
exit 1
"""
# Ends with one of so many words, and with numbers that differ in each run. No reader knows this.
UNREADABLE = """#!/bin/sh
set -- $(od -An -N3 -tu1 /dev/urandom) $1
echo "at 0xc$2f, after $3ms: $(echo $(($1 % $4)) | tr 0-9 q-z) went wrong"
exit 1
"""
# Draws a byte, and makes that many system calls within the timeout. Fails if the byte is too small.
BUSY = """#!/usr/bin/python3 -IS
import os, signal, sys
calls, timeout, least = map(float, sys.argv[1:])
byte = os.urandom(1)[0]
signal.signal(signal.SIGALRM, lambda *_: sys.exit("timed out" + "\\nline" * 100))
signal.setitimer(signal.ITIMER_REAL, timeout)
for _ in range(int(calls)):
    os.sched_getscheduler(0)
sys.exit(byte < least)
"""
GO_TESTS = """package raft

import ("flag"; "os"; "testing"; "time")

var size = flag.Int("size", 0, "")

func TestElection(t *testing.T) {
    t.Run("late", func(t *testing.T) { t.Log("size", *size, flag.Args()) })
    for _, path := range []string{"raft_test.go", "../go.mod"} {
        if _, err := os.Stat(path); err != nil { t.Fatal(err) }
    }
}

func TestSlow(t *testing.T) { time.Sleep(time.Hour) }
"""


def row(report, label):
    return re.search(rf"(?m)^{label} +(.*)", report)[1]


def flat(report):
    return " ".join(report.split())


class Project(unittest.TestCase):
    def setUp(self):
        self.home = Path(tempfile.mkdtemp(prefix="with space ")).resolve()
        self.addCleanup(shutil.rmtree, self.home)
        self.folder = self.home / "lab/src/raft"
        self.errors = ""  # of the last command
        self.variables = {}  # of Ordain's own environment
        self.write("flaky", FLAKY)

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755 if text.startswith("#!") else 0o644)

    def ordain(self, line, status=0):
        """Runs a command line, with or without its first word, and returns the report."""
        words = shlex.split(line.removeprefix("ordain "))
        variables = {"PATH": PATH, "HOME": self.home, "COLUMNS": "80", "OWN": "mine",
                     "GOCACHE": os.environ.get("GOCACHE", f"{Path.home()}/.cache/go-build")}
        done = running.ordain(ORDAIN, *words, statuses=[status], skip=self.skipTest,
                              cwd=self.folder, env=variables | self.variables)
        self.errors = done.stderr
        return done.stderr if status == 2 else done.stdout

    def output(self, line):
        """Returns the lines that a passing command prints."""
        log = self.folder / row(self.ordain(line), "output")
        lines = [each.partition("s  ")[2] for each in log.read_text().splitlines()]
        return [each for each in lines if not each.startswith("ordain: ")]


class Verdicts(Project):
    def test_the_failing_share_is_that_of_the_single_seeds(self):
        bytes_of_seeds = [int(self.output(f"test --seed {seed} -- ./flaky 0")[0].split()[-1])
                          for seed in range(1, 11)]
        failing = [byte for byte in bytes_of_seeds if byte < 100]
        self.assertTrue(0 < len(failing) < 10, bytes_of_seeds)
        report = self.ordain("test --runs 10 -j 1 -- ./flaky 100", 1)
        self.assertIn(f"FAILED: {len(failing)} of 10 runs failed ({len(failing)}0%)\n", report)
        self.assertIn(f"With seed {bytes_of_seeds.index(failing[0]) + 1}, the command exited with "
                      "status 3", report)
        self.assertIn(f"\n  the byte is {failing[0]}\n", report)
        self.assertNotRegex(report, "in the same way|server|client|workload|cluster")
        self.write("Procfile", "job: ./flaky 100\n")
        self.assertEqual(self.ordain("test --runs 10 -j 1 --cluster .", 1).split("\noutput")[0],
                         report.split("\noutput")[0])

    def test_the_printed_commands_repeat_a_failure(self):
        report = self.ordain("test --runs 50 --until-failure -j 1 -- OWN=mine ./flaky 60 '{{'", 1)
        self.assertTrue(row(report, "reproduce").endswith(" -- 'OWN=$OWN' ./flaky 60 '{{'"), report)
        replay = self.ordain(row(report, "reproduce"))
        self.assertRegex(flat(replay), "^REPRODUCED.*the digest is the same")
        self.assertIn(re.search(r"  the byte is \d+\n", report)[0], replay)
        debugger = "--debugger 'xargs -0 -a /proc/{pid}/cmdline' --debug"
        self.assertIn("flaky 60 {{", self.ordain(row(report, "debug").replace("--debug", debugger)))
        result = json.loads(self.ordain("test --runs 9 -j 1 --format json -- ./flaky 200", 1))
        self.assertEqual(result["failures"][0]["property"], "exits_with_0")
        self.ordain(result["failures"][0]["again"])
        self.ordain(result["failures"][0]["seed_command"], 1)

    def test_a_command_that_always_fails_is_not_flaky(self):
        self.write("ask", "#!/usr/bin/python3 -IS\nimport socket\nsocket.socket().connect_ex("
                   "('localhost', 5432))\nsocket.gethostbyname('db.invalid')\n")
        self.assertRegex(flat(self.ordain("test --runs 2 -j 1 -- ./ask", 1)),
                         r"2 of 2 runs failed \(100%\) .* in the same way.*"
                         "refused db.invalid, localhost:5432")
        self.assertRegex(flat(self.ordain("test --runs 2 -j 1 -- unshare -U true", 1)),
                         "in the same way.*refused.* unshare")

    def test_only_the_exit_status_decides(self):
        self.ordain("test --runs 2 -j 1 -- sh -c 'date +%N; echo FAIL; date +%N >out'")
        self.write("abort", "#!/usr/bin/python3 -IS\nimport os\nos.abort()\n")
        self.ordain("test -- sh -c './abort; true'")
        self.ordain("test -- sh -c 'sleep 9999 & true'")
        report = self.ordain("test -- sh -c 'kill -9 $$'", 1)
        self.assertIn("killed by SIGKILL", report)
        self.assertNotIn("\nstack", report)

    def test_a_failure_has_one_headline_and_short_rows(self):
        for flags, notice in ("", ""), ("--runs 2", "found: the command fails with seed 1\n"):
            report = self.ordain(f"test -j 1 {flags} -- sh flaky 256", 1)
            self.assertEqual(self.errors, notice)
            self.assertLessEqual(len(row(report, "reproduce")) + len("reproduce  "), 80)
            self.assertLessEqual(len(row(report, "output")) + len("reproduce  "), 80)
            self.assertIn("the byte is", (self.folder / row(report, "output")).read_text())

    def test_each_kind_of_failure_has_its_own_commands(self):
        self.write("flaky", FLAKY.replace("exit 3", "exit $((byte % 2 + 1))"))
        report = self.ordain("test --runs 6 -j 1 -- ./flaky 256", 1)
        replays = [self.ordain(line) for line in re.findall("(?m)^reproduce +(.*)", report)]
        self.assertCountEqual(re.findall(r"status (\d)", "".join(replays)), "12")

    def test_a_missing_terminal_is_named(self):
        self.write("pty", "#!/usr/bin/python3 -IS\nimport os\nos.openpty()\n")
        self.assertIn("no pseudo-terminals", row(self.ordain("test -- ./pty", 1), "refused"))

    def test_a_flood_of_output_asks_for_no_installed_debugger(self):
        self.write("flood", "#!/usr/bin/python3 -IS\nprint('x' * 20_000_000)\n")
        report = flat(self.ordain("test -- ./flood", 4))
        self.assertIn('"step_output_mib": 64', report)
        self.assertEqual("or gdb" in report, not any(
            shutil.which(name, path=PATH) for name in ("gdb", "dlv", "py-spy")))

    def test_a_command_must_exit_within_the_time_limit(self):
        self.ordain("test -- sleep 890")
        self.ordain("test --time-limit 1000 -- sleep 990")
        report = self.ordain("test --time-limit 5 -- sh -c 'printf waiting; exec sleep 6'", 1)
        self.assertRegex(flat(report), "had not exited after 5s .*--time-limit.* waiting")

    def test_a_deadlock_is_named_and_shows_the_line_that_waits(self) -> None:
        self.write("lost.cc", "#include <future>\nint main() {\n"
                   "  return std::promise<int>().get_future().get();\n}\n")
        subprocess.check_call(["c++", "-g", "-pthread", "lost.cc"], cwd=self.folder)
        report = flat(self.ordain("test -- ./a.out", 1))
        self.assertIn("It is in a deadlock", report)
        self.assertNotIn("--time-limit", report)
        if shutil.which("gdb", path=PATH):
            self.assertIn("1 thread in std::future::get main at lost.cc:3", report)

    def test_the_report_has_the_end_of_the_output_and_an_earlier_panic(self):
        report = self.ordain("test -- sh -c 'echo panic: late; seq 100; false'", 1)
        lines = "".join(f"  {number}\n" for number in range(76, 101))
        self.assertIn(f"ends with:\n  panic: late\n  ...\n{lines}\n", report)

    def test_faults_need_a_flag(self):
        def faults():
            scenario = json.loads((self.folder / "store/latest/scenario.json").read_text())
            return [sorted(set(rule) - {"at", "share_of_runs"}) for rule in scenario["faults"]]
        report = self.ordain("test --runs 3 -j 1 --time-limit 60 -- ./flaky 0")
        self.assertEqual(faults(), [])
        self.assertIn("--faults stall", row(report, "next"))  # it has no thread to switch
        report = self.ordain("test --runs 3 --faults stall --time-limit 60 -- ./flaky 0")
        self.assertNotIn("--faults stall", report)
        self.assertEqual(faults(), [["stall"]])
        self.ordain("test --faults auto -- true")
        self.assertEqual(faults(), [["stall"]])

    def test_a_repro_of_0_12_keeps_the_schedule_of_a_batch_job(self):
        shutil.copytree(OLD_JOB, self.folder, dirs_exist_ok=True)
        self.assertIn("REPRODUCED", self.ordain("replay repro.json --cluster . --lenient"))
        repro = (self.folder / "repro.json").read_text()
        self.write("repro.json", repro.replace('"0.12"', '"0.13"'))
        self.ordain("replay repro.json --cluster . --lenient", 1)

    def test_the_test_runner_of_node(self):
        if not shutil.which("node", path=PATH):
            self.skipTest("Node.js is missing")
        self.write("wait.test.js", "require('node:test')('waits', async () => { await new Promise("
                   "done => setTimeout(done, 60000)); if (process.env.FAIL) throw 'late'; });\n")
        self.ordain("test -j 1 -- node --test")
        self.assertIn("# fail 1", self.ordain("test -j 1 -- FAIL=1 node --test", 1))

    def test_the_seed_schedules_a_command_that_never_sleeps(self):
        line = "sh -c 'echo a & echo b & echo c; wait'"
        orders = {tuple(self.output(f"test --seed {seed} -- {line}")) for seed in range(1, 9)}
        self.assertGreater(len(orders), 1)

    def test_a_stall_exposes_a_race(self):
        self.write("race", "#!/bin/sh\n(echo 1 >done) &\nsleep 0.01\n[ -s done ]\n")
        self.ordain("test --runs 5 -j 1 -- ./race")
        report = self.ordain("test --runs 200 --until-failure -j 1 --faults stall -- ./race", 1)
        self.assertRegex(row(report, "stalls"), "stalls for")
        self.ordain(row(report, "reproduce"))

    def test_an_edit_does_not_look_like_a_fix(self):
        report = self.ordain("test --runs 99 --until-failure -j 1 --time-limit 9 -- ./flaky 9", 1)
        self.write("flaky", FLAKY.replace("exit 3", "true"))
        for flag, status in ("", 1), ("--lenient", 1), ("--expect-pass", 0):
            replay = self.ordain(row(report, "reproduce").replace(" -- ", f" {flag} -- "), status)
            self.assertIn("whether that is a fix" if status else "a new search", flat(replay))

    def test_an_edited_job_with_a_result_gets_a_search_too(self):
        self.write("Procfile", "job: sleep 2; cat out\nw: ./worker\n")
        self.write("cluster.json", json.dumps({"procfile": "Procfile", "output": ["-"]}))
        worker = "#!/bin/sh\nsleep 1.5; echo 1 >out; exec sleep 99\n"
        self.write("worker", worker)
        pause = shlex.quote('/faults=[{"at": "1200ms", "pause": "w", "for": "9s"}]')
        report = self.ordain(f"test --cluster . --no-shrink --set {pause}", 1)
        repro = row(report, "reproduce").split()[-1]
        self.write("Procfile", "job: sleep 12; cat out\nw: ./worker\n")
        self.assertIn("a new search",
                      flat(self.ordain(f"replay --cluster . {repro} --expect-pass")))


class Output(Project):
    def test_each_failing_test_has_its_count_and_a_seed(self):
        self.write("suite", SUITE)
        singles = {seed: self.ordain(f"test --seed {seed} -- ./suite", 1) for seed in range(1, 13)}
        self.assertTrue(any(text.count("not ok") == 3 for text in singles.values()))
        report = self.ordain("test --runs 12 -j 1 -- ./suite", 1)
        self.assertIn("12 of 12 runs failed", report)
        self.assertNotIn("in the same way", report)
        for test in "always", "left", "right":
            seeds = [seed for seed in singles if re.search(f"not ok . - {test}", singles[seed])]
            runs, seed = re.search(rf" {test}: (\d+) runs, seed (\d+)\n", report).groups()
            self.assertEqual(int(runs), len(seeds))
            self.assertIn(int(seed), seeds)
        replays = re.findall("(?m)^reproduce +(.*)", report)
        self.assertEqual(len(replays), 4)
        self.assertEqual(len(list(self.folder.glob("store/latest/*exits_with_0*.json"))), 4)
        for line in replays:
            self.assertIn("the digest is the same", flat(self.ordain(line)))
        result = json.loads(self.ordain("test --runs 12 -j 1 --format json -- ./suite", 1))
        self.assertEqual(sum(each["count"] for each in result["failures"]), 12)

    def test_each_ending_of_unreadable_output_keeps_a_run(self):
        self.write("suite", UNREADABLE)
        self.assertIn("in the same way", flat(self.ordain("test --runs 3 -j 1 -- ./suite 1", 1)))
        report = self.ordain("test --runs 8 -j 2 -- ./suite 2", 1)
        self.assertNotIn("in the same way", flat(report))
        paths = re.findall("(?m)^output +(.*)", report)
        logs = [(self.folder / path).read_text() for path in paths]
        self.assertCountEqual(re.findall(r"(\w) went wrong", "".join(logs)), "qr")
        for word, line in zip(re.findall(r"\w went wrong", report),
                              re.findall("(?m)^reproduce +(.*)", report), strict=True):
            self.assertIn(word, self.ordain(line))

    @long_test
    def test_endings_beyond_the_limit_keep_their_seeds(self):
        self.write("suite", UNREADABLE)
        line = "test --runs 48 -j 1 --format json -- ./suite 256"
        result = json.loads(self.ordain(line, 1))
        self.assertEqual(len(result["failures"]), 11)
        seeds = [seed for each in result["failures"] for seed in each["seeds"]]
        self.assertLess(len(seeds), 20)  # no run stands for the endings counted as one
        self.assertCountEqual(seeds + result["scenarios"][0]["unsaved_seeds"],
                              map(str, range(1, 49)))

    @long_test
    def test_shrinking_turns_no_failure_into_another_ending(self):
        self.write("race", "#!/bin/sh\n(echo 1 >done) &\nsleep 0.01\n"
                   "[ -s done ] || echo too late\necho known\nexit 1\n")
        line = "test -j 1 --faults stall --format json --runs {} --seed {} -- ./race"
        found = json.loads(self.ordain(line.format("60 --no-shrink", 1), 1))["failures"]
        seed = next(each["seed"] for each in found if "too late" in each["reason"])
        first = json.loads(self.ordain(line.format(4, seed), 1))["failures"][0]
        self.assertIn("too late", self.ordain(first["again"]))

    def test_a_repro_of_0_13_recurs_with_another_fingerprint(self):
        shutil.copytree(QUIRKS_OF_0_13 / "failing_tests_unread", self.folder, dirs_exist_ok=True)
        saved = json.loads((self.folder / "repro.json").read_text())["repro"]["fingerprint"]
        line = "replay repro.json --lenient --format json -- sh tap.sh"
        self.assertNotEqual(json.loads(self.ordain(line))["violations"][0]["fingerprint"], saved)

    def test_junit_has_no_case_about_servers(self):
        for flags, command, status in ("", "true", 0), ("--runs 2 -j 1", "false", 1):
            self.ordain(f"test {flags} --junit ../report.xml -- {command}", status)
            xml = (self.folder / "../report.xml").read_text()
            self.assertEqual(re.findall('<testcase [^>]* name="(.*?)"', xml), ["exits_with_0"])

    def test_junit_has_one_case_for_all_failures(self):
        self.write("suite", SUITE)
        self.ordain("test --runs 10 -j 1 --junit ../report.xml -- ./suite", 1)
        xml = (self.folder / "../report.xml").read_text()
        self.assertEqual(re.findall('<failure message="(.*?)"', xml),
                         ["exits_with_0 violated in 10 runs"])
        self.assertEqual(xml.count("reproduce: "), 4)

    def test_only_a_lack_of_stalls_in_every_run_is_undecided(self):
        self.assertIn("the command ended too soon",
                      flat(self.ordain("test --seed 1 --faults stall -- true", 4)))
        self.ordain("test --runs 20 -j 1 --faults stall -- true")
        self.assertEqual(self.errors, "")


class BusyTime(Project):
    """8,000 calls are free, and 160,000 in a rerun. A further 2,000 take 0.12 s."""

    def setUp(self):
        super().setUp()
        self.write("busy", BUSY)
        self.write("cluster.json", '{"procfile": "Procfile", "limits": {"busy_seconds": 1}}')

    def run_busy(self, words, flags, status):
        self.write("Procfile", f"job: ./busy {words}\n")
        return self.ordain(f"test --cluster . -j 1 {flags}", status)

    def test_charged_time_alone_leaves_a_run_undecided(self):
        report = self.run_busy("10000 0.05 0", "--seed 2 --save-repro ../saved.json", 4)
        self.assertIn("UNDECIDED: the command failed, perhaps only because", report)
        self.assertRegex(flat(report), r"but passed when .* slowed it down by 0\.0\d\ds")
        self.assertRegex(flat(report), 'busy Ordain slows .* "busy_seconds" in')
        self.assertIn("but passed when", flat(self.ordain("replay ../saved.json --cluster .")))
        self.assertIn("2 of 2 runs undecided", self.run_busy("10000 0.05 0", "--runs 2", 4))

    @long_test
    def test_the_advice_frees_more_calls_than_a_step_may_have_by_default(self):
        report = self.ordain(
            "test --runs 1 --time-limit 9s --env OWN -- 'A=b c' ./busy 210000 0.05 0", 4)
        self.assertIn("variables in a file .env", flat(report))
        procfile, cluster, search = map(str.strip, report.splitlines()[-3:])
        self.assertEqual(search, "ordain test --cluster . --runs 1 --time-limit 9s")
        self.write("Procfile", procfile)
        self.write("cluster.json", cluster)
        self.ordain(search)

    def test_so_does_a_time_limit_that_the_charge_exhausts(self):
        self.assertIn("had not exited", flat(self.run_busy("12000 99 0", "--time-limit 200ms", 4)))

    def test_a_failure_stands_if_the_rerun_fails(self):
        share = self.run_busy("0 99 128", "--runs 6", 1).splitlines()[0]
        self.assertRegex(share, "[1-5] of 6 runs failed")
        self.assertEqual(self.run_busy("10000 99 128", "--runs 6", 1).splitlines()[0], share)
        report = self.run_busy("10000 0.05 256", "", 1)
        self.assertRegex(flat(report), "Its output ends with: .* In a rerun without the slowdown, "
                         "the command exited with status 1 after .* It printed nothing")
        self.assertIn("the digest is the same", flat(self.ordain(row(report, "reproduce"))))

    @long_test
    def test_failures_that_stand_are_told_apart_by_their_tests(self):
        self.write("busy", BUSY.replace(
            "sys.exit(byte < least)", 'sys.exit("not ok 1 - " + ("low", "high")[byte >= least])'))
        report = flat(self.run_busy("10000 99 128", "--runs 6", 1))
        self.assertIn("In a rerun without the slowdown, the same tests failed.", report)
        for test in "low", "high":
            self.assertRegex(report, test + r": \d runs?, seed")

    @long_test
    def test_a_failure_stands_if_the_rerun_is_charged_too(self):
        report = self.run_busy("1e18 0.05 0", "", 1)
        self.assertNotIn("rerun", report)
        self.assertIn("Ordain slows down", row(report, "busy"))


class Surroundings(Project):
    def test_the_words_reach_the_command_unchanged(self):
        words = ["--bin", "--seed", "-h", "--", "", "a b", "[a,b]", "$PORT", "{{dir}}", "*", "++"]
        line = "test -- printf '<%s>\\n' " + shlex.join(words)
        self.assertEqual(self.output(line), [f"<{word}>" for word in words])

    def test_variables_are_passed_only_on_request(self):
        self.write(".env", "A=secret\n")
        show = "sh -c 'echo $A.$B.$OWN$PORT'"
        self.assertEqual(self.output(f"test -- {show}"), [".."])
        self.assertEqual(self.output(f"test --env OWN --env B=2 -- A=1 {show}"), ["1.2.mine"])
        self.assertEqual(self.output("test --env my.var=1 -- printenv my.var"), ["1"])
        self.write("Procfile", f"job: {show}\n")
        self.assertEqual(self.output("test --cluster ."), ["secret..5000"])

    def test_the_input_is_empty(self):
        self.assertEqual(self.output("test -- wc -c"), ["0"])

    def test_the_command_sees_nothing_else_of_tmp(self):
        self.folder = Path(tempfile.mkdtemp(dir="/tmp"))
        self.addCleanup(shutil.rmtree, self.folder)
        with tempfile.NamedTemporaryFile(dir="/tmp", suffix=".py") as other:
            script = f"sh -c 'pwd; ls ..; ! ls ../{Path(other.name).name} 2>&-'"
            self.assertEqual(self.output(f"test -- {script}"), [f"/ordain-node/{self.folder.name}"])

    def test_the_command_sees_its_parents_and_changes_only_copies(self):
        self.write("../data", "old\n")
        self.write("../logs/deep/file", "")
        script = ("sh -c 'pwd; cat ../data; echo new >../data; cat ../data; rm -r flaky ../logs; "
                  "mkdir ../../new; ls ..; ls; [ $(nproc) -gt 1 ]'")
        lines = ["old", "new", "data", "raft"]
        start, *rest = self.output(f"test -- {script}")
        self.assertRegex(start, f"^/ordain-node/(.*/)?{self.home.name}/lab/src/raft$")
        self.assertEqual(rest, lines)
        (self.home / "lab/.git").mkdir()
        self.assertEqual(self.output(f"test -- {script}"), ["/ordain-node/lab/src/raft", *lines])
        self.assertEqual((self.folder / "../data").read_text(), "old\n")
        self.assertTrue((self.folder / "flaky").exists())
        self.assertTrue((self.folder / "../logs/deep/file").exists())
        self.assertFalse((self.home / "lab/new").exists())

    def test_the_command_never_sees_the_results(self):
        for flag in "", "--no-store":
            report = self.ordain(f"test --runs 2 -j 1 {flag} -- sh -c 'ls -R; false'", 1)
            self.assertIn("output:\n  .:\n  flaky\n\n", report)
            self.ordain(row(report, "reproduce"))

    def test_a_replay_exports_the_files_of_a_failure(self):
        report = self.ordain("test -- sh -c 'echo 7 >result; false'", 1)
        self.ordain(row(report, "reproduce").replace(" -- ", " --output ../../out -- "))
        self.assertEqual([path.read_text() for path in self.home.rglob("out/**/result")], ["7\n"])

    def test_a_procfile_may_build_its_command(self):
        self.write("Procfile", "build: cp flaky built\njob: ./built 0 && ls ../raft/built\n")
        self.ordain("test --cluster .")
        self.assertFalse((self.folder / "built").exists())

    def test_bad_input(self):
        for line, text in (
                ("test --", "a command is required"),
                ("test --runs 2 go test -run OK", "a test command after --"),
                ("test -- A=1", "names no program"),
                ("test -- no-such-program", '"no-such-program" was not found'),
                ("test -- 'sleep 1'", "remove the quotes"),
                ("test -- ./missing", "./missing"),
                ("test --faults crash -- true", "stall, auto or none"),
                ("test -w echo -- true", "--workload: this option has no effect on a lone command"),
                ("test --env UNSET -- true", "has no value"),
                ("test --cluster . --env A=1", "excludes"),
                ("run raft --env A=1", "--env requires")):
            self.assertIn(text, flat(self.ordain(line, 2)))
        self.assertIn("flags go before --", row(self.ordain("test -- false --runs 2", 1), "hint"))
        self.assertIn("; add the tested command", flat(self.ordain("replay store/latest", 2)))


class GoTests(Project):
    def setUp(self):
        super().setUp()
        self.write("../go.mod", "module lab\n\ngo 1.19\n")
        self.write("raft_test.go", GO_TESTS)

    def test_the_flags_of_go_test(self):
        lines = self.output("test -- go test -run Election -v -count=2 . -size 3 -args x")
        self.assertEqual(sum("size 3 [x]" in line for line in lines), 2)
        self.assertNotIn("=== RUN   TestSlow", lines)
        self.ordain("test -- go test --run=Election/late -fuzztime 1s")
        self.assertIn("timed out after 10m0s", self.ordain("test -- go test", 1))
        self.assertIn("timed out after 3s", self.ordain("test -- go test -timeout 3s", 1))
        self.assertEqual(sorted(path.name for path in self.folder.iterdir()),
                         ["flaky", "raft_test.go", "store"])

    def test_goflags_has_test_flags_too(self):
        flags = "GOFLAGS='-mod=readonly --test.run=Election -v -count=2 -buildvcs=false'"
        lines = self.output(f"test -- {flags} go test")
        self.assertEqual(lines.count("=== RUN   TestElection"), 2)
        lines = self.output("test -- 'GOFLAGS=-run=Slow -count=2' go test -v -run Elect -count 1")
        self.assertEqual(lines.count("=== RUN   TestElection"), 1)
        self.write("../go.env", "GOFLAGS=-run=Nothing -exec=true\n")
        errors = flat(self.ordain(f"test -- 'GOENV={self.folder.parent}/go.env' go test", 2))
        self.assertIn("-exec in GOFLAGS cannot work", errors)

    def test_a_test_that_skips_itself_is_no_pass(self):
        self.write("db_test.go", 'package raft\nimport ("os"; "testing")\n'
                   'func TestDb(t *testing.T) { if os.Getenv("DB") == "" { t.Skip() } }\n')
        self.assertRegex(flat(self.ordain("test -- go test -run Db", 4)), "SKIP: TestDb.*--env")
        self.assertEqual(self.output("test --env DB=1 -- go test -run Db"), ["PASS"])

    def test_goflags_cannot_change_the_output_of_the_build(self):
        lines = self.output("test -- 'GOFLAGS=-json -n -v' go test -run Elect")
        self.assertIn("=== RUN   TestElection", lines)
        self.assertRegex(flat(self.errors), "ignores -json in GOFLAGS.*ignores -n in GOFLAGS")

    def test_a_replay_names_changed_test_flags(self):
        self.write("../go.env", "GOFLAGS=-timeout=30s\n")
        command = f"-- 'GOENV={self.folder.parent}/go.env' go test -run Slow"
        self.ordain(f"test --save-repro ../saved.json {command}", 1)
        self.write("../go.env", "GOFLAGS=-timeout=20s\n")
        self.ordain(f"replay ../saved.json --expect-pass {command}", 1)
        self.assertIn("was saved: the test flags of GOFLAGS", flat(self.errors))

    def test_a_deadlock_outside_a_test_shows_its_stack(self):
        self.write("main_test.go", 'package raft\nimport "testing"\n'
                   "func TestMain(m *testing.M) { <-make(chan int) }\n")
        self.assertIn("TestMain at main_test.go:3", self.ordain("test -- go test", 1))

    def test_the_timeout_of_go_decides_unless_a_limit_comes_first(self):
        self.write("raft_test.go", GO_TESTS.replace("time.Hour", "20 * time.Minute"))
        self.ordain("test -- go test -timeout 21m")
        self.ordain("test -- go test -args -test.timeout 21m")
        report = self.ordain("test -- go test -timeout 19m", 1)
        self.assertRegex(report, r"TestSlow \(stuck\) at raft_test.go:14\n(.*\n)*"
                         r".*timed out after 19m0s\n(.*\n)* +time.Sleep\n")
        self.assertIn("Go's own timeout had not expired",
                      flat(self.ordain("test -- go test -timeout 0", 4)))
        self.ordain("test -- go test -timeout 2h -count 4", 4)
        self.ordain("test --time-limit 60 -- go test -timeout 0", 1)

    def test_a_hang_outside_the_timeout_of_go_fails(self):
        self.write("main_test.go", 'package raft\nimport ("testing"; "time")\n'
                   "func TestMain(m *testing.M) { m.Run(); time.Sleep(time.Hour) }\n")
        self.assertIn("had not exited", self.ordain("test -- go test -run Election", 1))

    def test_a_repro_of_0_13_ignores_goflags_and_the_timeout(self):
        (self.folder / "raft_test.go").unlink()
        shutil.copytree(QUIRKS_OF_0_13 / "go_settings_unread", self.folder, dirs_exist_ok=True)
        line = "replay repro.json --lenient -- GOFLAGS=-short go test -timeout 0"
        self.assertIn("REPRODUCED", self.ordain(line))
        repro = (self.folder / "repro.json").read_text()
        self.write("repro.json", repro.replace('"0.13"', '"0.14"'))
        self.ordain(line, 1)

    def test_each_package_runs_in_its_folder(self):
        self.write("../kv/kv_test.go", 'package kv\nimport "testing"\n'
                   'func TestElectionOfKv(t *testing.T) { t.Fatal("no leader") }\n')
        self.folder = self.folder.parent
        self.ordain("test -- go test -run Election lab/raft")
        self.ordain("test -- go test ./... -run Election$")
        self.assertRegex(self.ordain("test -- go test ./... -run Election", 1),
                         r"no leader\n  FAIL\n  FAIL kv\n")

    def test_a_failing_package_hides_no_other(self):
        (self.folder / "raft_test.go").unlink()
        self.folder = self.folder.parent
        shutil.copytree(QUIRKS_OF_0_13.parents[1] / "0.14/quirks/some_failing_tests_missed",
                        self.folder, dirs_exist_ok=True)
        self.assertIn("TestB at", self.ordain("test --no-shrink -- go test ./...", 1))
        self.assertNotIn("TestB", self.ordain("test --no-shrink -- go test -failfast ./...", 1))
        report = self.ordain("replay repro.json --lenient -- go test ./...")
        self.assertIn("REPRODUCED", report)
        self.assertNotIn("TestB", report)

    @long_test
    def test_a_pattern_reaches_the_whole_module(self):
        self.write("../kv/kv_test.go", 'package kv\nimport ("os"; "runtime"; "testing"; "lab")\n'
                   'func TestKv(t *testing.T) { _, path, _, _ := runtime.Caller(0)\n'
                   '_, err := os.Stat(path); t.Fatal(lab.Text, path, err) }\n')
        self.write("../lab.go",
                   'package lab\nimport _ "embed"\n//go:embed text\nvar Text string\n')
        self.write("../text", "embedded")
        for pattern in "../...", "lab/...":
            self.assertIn(f"embedded {self.folder.parent}/kv/kv_test.go <nil>",
                          self.ordain(f"test -- go test -run Kv {pattern}", 1))
            self.write("Procfile", f"build: true\njob: go test {pattern}\n")
            self.assertIn("move the Procfile", flat(self.ordain("test --cluster .", 2)))

    def test_go_compiles_what_a_build_line_has_made(self):
        self.write("Procfile", "build: sed -i s/Hour/Second/ raft_test.go\njob: go test ./...\n")
        self.ordain("test --cluster .")

    def test_a_procfile_has_patterns_as_a_shell_does(self):
        for pattern in "^Nothing$", '"^Nothing$" -v':
            self.write("Procfile", f"job: go test -run {pattern}\n")
            self.assertIn('"^Nothing$" of -run selects', flat(self.ordain("test --cluster .", 2)))
        self.write("Procfile", "job: go test -run Elect.*\n")
        self.ordain("validate Procfile")
        self.assertIn("Procfile:1: this line needs a shell", flat(self.errors))

    def test_the_build_neither_edits_the_module_nor_gets_other_variables(self):
        self.write("../go.mod", "module lab\n")  # -mod=mod would add Go's version
        self.write("../bin/go", '#!/bin/sh\n[ -z "$GOOGLE_KEY" ] && exec go "$@"\n')
        for words in "GOOGLE_KEY=1 ../bin/go test -mod=mod", "GOFLAGS=-mod=mod go test":
            self.ordain(f"test -- {words} -run Election")
            self.assertEqual((self.folder / "../go.mod").read_text(), "module lab\n")

    @long_test
    def test_only_a_changed_build_is_traced(self):
        log = self.home / "tracers"
        counters = self.home / "go/telemetry/local/counters"  # which newer versions of Go update
        self.write(counters, "")
        self.write("../bin/go", f'#!/bin/sh\ngrep TracerPid /proc/$$/status >>"{log}"\n'
                   f'echo $$ 1<>"{counters}"\nexec go "$@"\n')

        def is_traced(status=0):
            log.write_text("")
            self.ordain("test -- ../bin/go test -run Election", status)
            return set(log.read_text().split()) != {"TracerPid:", "0"}

        self.assertTrue(is_traced())
        self.assertFalse(is_traced())
        self.write("new_test.go", 'package raft\nimport ("os"; "testing")\n'
                   'func TestElectionFile(t *testing.T) {\n'
                   'if _, err := os.Stat("data"); err != nil { t.Fatal(err) } }\n')
        self.assertTrue(is_traced(1))
        self.write("data", "")
        self.assertFalse(is_traced())
        self.write("../bin/go", (self.folder / "../bin/go").read_text() + "# the same binary\n")
        self.assertTrue(is_traced())

    def test_a_repro_keeps_its_build_when_a_variable_changes_the_binary(self):
        self.write("raft_test.go", 'package raft\nimport "testing"\nvar bug string\n'
                   'func TestBug(t *testing.T) { if bug != "" { t.Fail() } }\n')
        self.variables["GOFLAGS"] = "-ldflags=-X=lab/raft.bug=1"
        line = "test -- go test"
        self.ordain(line, 1)
        self.variables["H"] = "unused"
        replay = row(self.ordain(line, 1), "reproduce")
        self.assertNotIn("from scratch", self.errors)
        del self.variables["GOFLAGS"]
        for _ in range(2):
            self.assertIn("the digest is the same", flat(self.ordain(replay)))
        self.ordain(line)

    @long_test
    def test_a_package_may_hide_its_list_of_tests(self):
        self.folder = self.folder.parent
        for start in 'os.Stdout.WriteString("set up...")', "os.Stdout, _ = os.Create(os.DevNull)":
            self.write("kv/kv_test.go", 'package kv\nimport ("os"; "testing")\n'
                       f"func TestMain(m *testing.M) {{ {start}; os.Exit(m.Run()) }}\n"
                       "func TestElection(t *testing.T) { t.Fail() }\n")
            self.assertIn("FAIL kv", self.ordain("test -- go test -run Election ./...", 1))
        self.ordain("test -- go test -run Election ./kv", 1)

    def test_a_package_without_tests_must_compile(self):
        self.write("tool/main.go", "package main\nfunc main() { missing() }\n")
        self.assertIn("undefined: missing", self.ordain("test -- go test -run Election ./...", 2))

    def test_a_data_race_fails_the_run(self):
        self.write("raft_test.go", 'package raft\nimport ("testing"; "time")\nvar term int\n'
                   "func TestTerm(*testing.T) { go func() { term++ }(); time.Sleep(1e9); term++ }")
        self.assertIn("data race in lab/raft.TestTerm",
                      flat(self.ordain("test -- go test -race", 1)))

    def test_bad_input(self):
        for words, text in (("-run TestElecton", 'selects no test; did you mean "TestElection"'),
                            ("-run Election/early", "selects no test"),
                            ("-run '('", "selects no test"),
                            ("-run '^$' -bench Nothing", "-bench selects no benchmark"),
                            ("-run", "-run has no value"),
                            ("-json", "-json cannot work")):
            self.assertIn(text, flat(self.ordain(f"test -- go test {words}", 2)))
        self.write("raft_test.go", GO_TESTS + "func BenchmarkVote(*testing.B) {}\n")
        self.ordain("test -- go test -run '^$' -bench Vote -benchtime 1x")
        self.write("raft_test.go", GO_TESTS.replace("time.Hour", "hour"))
        self.assertIn("undefined: hour", self.ordain("test -- go test", 2))
        (self.folder / "raft_test.go").unlink()
        self.write("raft.go", "package raft\n")
        self.assertIn("finds no test", self.ordain("test -- go test", 2))


if __name__ == "__main__":
    unittest.main()
