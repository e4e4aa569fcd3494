#!/usr/bin/env python3
"""Tests the differences from a real machine. Usage: differences_test.py ORDAIN"""
import json
import re
import shutil
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

from command_test import Project, flat, long_test, row

QUIRKS = Path(__file__).resolve().parents[1] / "released/0.13/quirks"
# Like pytest, it does other work if its cache or the cache's folder exists.
CACHED = """#!/bin/sh
if [ -e "$1" ]; then head -c 1 /dev/urandom >/dev/null; fi
if [ -e .cache/v/last ]; then cat .cache/v/last; fi
[ "$(od -An -N1 -tu1 /dev/urandom)" -gt 40 ]
"""
# After many delays, it sleeps instead of joining a thread. With an argument, that bug is a hang.
RACE = """#include <pthread.h>
#include <unistd.h>
static volatile int ready;
static void* work(void* calls) {
  for (long i = 0; i < (long)calls; ++i) access("/", R_OK);
  ready = (long)calls == 4;
  return 0;
}
int main(int count, char** words) {
  pthread_t thread;
  pthread_create(&thread, 0, work, (void*)4000);
  pthread_join(thread, 0);
  sleep(1);
  pthread_create(&thread, 0, work, (void*)4);
  usleep(1000);
  if (!ready && count > 1) pause();
  return !ready;
}
"""
# Prints modes and times, and "now" for a time of this century.
STATUS = """import os, subprocess
def show(*names):
    for each in map(os.lstat, names):
        times = each.st_atime_ns, each.st_mtime_ns
        print(oct(each.st_mode), *(time if time < 10**18 else "now" for time in times))
os.umask(0o122)
os.close(os.open("file", os.O_CREAT, 0o566))
os.mkdir("folder", 0o1577)
os.mkfifo("fifo", 0o260)
os.symlink("file", "link")
show("file", "folder", "fifo")
for mode in 0, 0o200, 0o4555:
    os.chmod("file", mode)
    show("file")
for times in (-1_250_000_000, 0), (0, -5), (7, 8):
    os.utime("file", ns=times)
    show("file")
os.utime("link", ns=(1, 2), follow_symlinks=False)
show("link", "file")
for flags in ["-a"], ["-d", "@3"], ["-m"]:
    subprocess.check_call(["touch", *flags, "file"])
    show("file")
os.utime("folder", ns=(5, 0))
os.chmod("folder", 0o700)
os.mkdir("folder/new")
show("folder")
"""


class Compiled(Project):
    def build(self, quirk, *flags):
        """Compiles the program of a quirk's saved run."""
        shutil.copytree(QUIRKS / quirk, self.folder, dirs_exist_ok=True)
        subprocess.check_call(["gcc", "-g", *flags, "main.c", "-o", "main"], cwd=self.folder)

    def assert_only_old_rules_fail(self, words):
        replay = "replay repro.json --lenient {} -- ./main " + words
        self.assertIn("REPRODUCED", self.ordain(replay.format("")))
        self.assertIn("did not reproduce",
                      self.ordain(replay.format("--set fault_semantics=0.14"), 1))


class LeakChecker(Compiled):
    def test_it_is_turned_off_and_the_report_says_so(self):
        for sanitizer in "leak", "address":
            self.build("leak_checker_fails", f"-fsanitize={sanitizer}")
            self.assertIn("not checked", row(self.ordain("test --runs 2 -j 1 -- ./main"), "leaks"))
        for name in "ASAN_OPTIONS", "LSAN_OPTIONS":
            self.assertIn("cannot run", self.ordain(f"test -- {name}=detect_leaks=1 ./main", 2))
            self.assertNotIn("\nleaks", self.ordain(f"test -- {name}=detect_leaks=0 ./main"))
        (self.folder / "run.sh").write_text('ASAN_OPTIONS=detect_leaks=1 exec ./main "$@"')
        self.assertIn("remove that option", flat(self.ordain("test -- sh run.sh", 4)))
        self.assertIn("heap-use-after-free", self.ordain("test -- sh run.sh freed", 1))
        self.assertIn("did not reproduce", self.ordain("replay repro.json --lenient -- ./main", 1))

    def test_another_sanitizer_has_none(self):
        self.build("leak_checker_fails", "-fsanitize=thread")
        self.assertNotIn("\nleaks", self.ordain("test -- ./main"))


class Delays(Compiled):
    """The arguments are the milliseconds of a sleep, the rounds, their timeout, and a bug."""

    def setUp(self):
        super().setUp()
        self.build("delays_excuse_nothing", "-pthread")

    def test_their_sum_leaves_a_run_undecided(self):
        self.ordain("test -- ./main 0 100 100")
        for sleep in 0, 60_000:
            report = flat(self.ordain(f"test -- ./main {sleep} 1000 100", 4))
            self.assertRegex(report, r"passed when .* delays had added 0\.[01]\d\ds.* SIGALRM")
            self.assertNotIn("busy_seconds", report)
        self.assert_only_old_rules_fail("0 1000 100")

    def test_the_rerun_of_a_busy_command_has_short_delays_too(self):
        self.write("Procfile", "job: ./main 0 5000 500\n")
        self.write("cluster.json", '{"procfile": "Procfile", "limits": {"busy_seconds": 1}}')
        self.assertRegex(flat(self.ordain("test --cluster .", 4)), "but passed .* stayed busy")

    def test_a_hang_stays_a_failure(self):
        self.ordain("test -- ./main 0 400 300 deadlock", 1)
        self.ordain("test -- ./main 0 999999999 50", 1)

    def test_a_deadline_that_one_delay_misses_stays_a_failure(self):
        self.assertRegex(self.ordain("test --runs 12 -j 1 -- ./main 0 20 2", 1),
                         r"FAILED: \d+ of 12 runs failed \([\d.]+%\)\n")

    @long_test
    def test_a_race_or_a_hang_after_many_delays_stays_a_failure(self):
        self.write("race.c", RACE)
        subprocess.check_call(["gcc", "-pthread", "race.c", "-o", "race"], cwd=self.folder)
        for words in "", "hang":
            report = self.ordain(f"test --runs 40 -j 1 -- ./race {words}", 1)
            failed, undecided = re.match(r"FAILED: (\d+) .*\)(?:; (\d+) undec)?", report).groups(0)
            self.assertGreater(int(failed), int(undecided))
        self.assertEqual(undecided, 0)

    def test_a_frequent_race_after_many_delays_stays_a_failure(self):
        self.write("race.c", RACE.replace("*)4)", "*)30)").replace("== 4;", "== 30;"))
        subprocess.check_call(["gcc", "-pthread", "race.c", "-o", "race"], cwd=self.folder)
        report = self.ordain("test --runs 12 -j 1 -- ./race", 1)
        failed, undecided = re.match(r"FAILED: (\d+) .*\)(?:; (\d+) undec)?", report).groups(0)
        self.assertGreater(int(failed), 3 * int(undecided))

    @long_test
    def test_a_rare_failure_after_many_delays_stays_a_failure(self):
        report = self.ordain("test --runs 60 -j 1 -- ./main 0 400 9000 race", 1)
        failed, undecided = re.match(r"FAILED: (\d+) .*\)(?:; (\d+) undecided)?", report).groups(0)
        self.assertGreater(int(failed), int(undecided))


class LockConvoys(Project):
    """The arguments are the threads, the rounds of each, and their limit in virtual seconds."""

    def setUp(self):
        super().setUp()
        is_old = "import sys; sys.exit(sys.version_info < (3, 11))"
        if subprocess.call(["/usr/bin/python3", "-c", is_old]):
            self.skipTest("this Python does not read the clock when it takes a lock")
        shutil.copytree(QUIRKS / "lock_convoys_last", self.folder, dirs_exist_ok=True)

    def test_contention_for_a_lock_takes_little_time(self):
        for words in "2 40000 1", "8 4000 1", "16 4000 1":
            self.ordain(f"test --verify -- /usr/bin/python3 convoy.py {words}")

    def test_a_convoy_of_many_threads_dissolves_with_every_seed(self):
        self.ordain("test --runs 6 -j 1 -- /usr/bin/python3 convoy.py 16 4000 1")

    def test_a_saved_run_keeps_its_convoy(self):
        replay = "replay repro.json --lenient {} -- /usr/bin/python3 convoy.py 2 8000 0.25"
        self.assertIn("REPRODUCED", self.ordain(replay.format("")))
        self.assertIn("did not reproduce",
                      self.ordain(replay.format("--set fault_semantics=0.14"), 1))

    def test_threads_that_only_share_the_interpreter_keep_their_run(self):
        self.write("files.py", "import os, threading\ndef work():\n"
                   "  for _ in range(100): os.close(os.open('f', os.O_CREAT))\n"
                   "for _ in range(100): threading.Thread(target=work).start()\n")
        line = "test --set fault_semantics={} -- /usr/bin/python3 files.py"
        old, new = (row(self.ordain(line.format(rules)), "seed 1") for rules in ("0.13", "0.14"))
        self.assertEqual(old, new)

    @long_test
    def test_an_endless_convoy_still_uses_up_its_free_work(self):
        self.write("Procfile", "job: /usr/bin/python3 convoy.py 2 999999999 0\n")
        self.write("cluster.json", '{"procfile": "Procfile", "limits": {"busy_seconds": 1}}')
        self.assertIn("stayed busy", flat(self.ordain("test --cluster . --time-limit 10", 1)))


class FileStatus(Project):
    def test_it_has_the_modes_and_times_that_the_command_has_set(self):
        self.write("status.py", STATUS)
        with tempfile.TemporaryDirectory() as folder:
            native = subprocess.check_output(["/usr/bin/python3", self.folder / "status.py"],
                                             cwd=folder, text=True)
        self.assertEqual(self.output("test -- python3 -IS status.py"), native.splitlines())

    def test_a_repro_of_a_wrong_mode_opens_and_no_longer_fails(self):
        shutil.copytree(QUIRKS / "inexact_file_status", self.folder, dirs_exist_ok=True)
        self.assertIn("did not reproduce",
                      self.ordain("replay repro.json --lenient -- sh mode.sh", 1))

    def test_a_refusal_at_the_root_is_not_blamed_for_every_slash(self):
        report = self.ordain("test -- sh -c 'rmdir / 2>/dev/null; sleep 9; echo a/b; false'", 1)
        self.assertIn("rmdir(/)", row(report, "refused"))
        self.assertNotIn("The cause may be", report)


class Stop(Project):
    def test_a_stopped_command_can_be_continued(self):
        shutil.copytree(QUIRKS / "stopped_command_fails", self.folder, dirs_exist_ok=True)
        self.ordain("test -- sh stop.sh")
        self.assertIn("had not exited", flat(self.ordain("test -- sh -c 'kill -STOP $$'", 1)))
        self.assertIn("did not reproduce",
                      self.ordain("replay repro.json --lenient -- sh stop.sh", 1))


class Limits(Project):
    def test_the_advice_for_a_typed_command_works(self):
        command = "sh -c 'for i in $(seq 80); do sleep 9 & done; wait'"
        report = flat(self.ordain(f"test -- {command}", 4))
        limits, procfile, line = re.search(
            r'set ("limits": {.*?}) in a cluster.json with (".*?"), write "job: " and the command '
            r"in that Procfile, and run `(.*?)`", report).groups()
        self.write("cluster.json", f"{{{limits}, {procfile}}}")
        self.write("Procfile", f"job: {command}\n")
        self.ordain(line)

    def test_only_the_debugger_that_could_read_the_stack_is_recommended(self):
        self.variables["PATH"] = self.folder / "empty"
        for command, advice in (("/usr/bin/python3 -c 'while 1: print(9999 * \"y\")'", ["py-spy"]),
                                ("/usr/bin/yes " + 9999 * "y", ["gdb"]),
                                ("/bin/sh -c 'while :; do echo; /bin/sleep 1; done'", [])):
            flags = "" if advice else "--set /limits/events=50"
            report = flat(self.ordain(f"test {flags} -- {command}", 4))
            self.assertEqual(re.findall(r"program was, install (\S+)", report), advice)


class Date(Project):
    def test_the_user_chooses_it(self):
        for date, shown in (("1971-01-01", "1971-01-01T00:00"),
                            ("2028-02-29T23:58:10", "2028-02-29T23:58"),
                            ("2100-03-01T01:02:03Z", "2100-03-01T01:02"),
                            ("2199-12-31", "2199-12-31T00:00")):
            script = "sh -c 'date +%FT%R; sleep 1; touch new; date -r new +%FT%R'"
            self.assertEqual(self.output(f"test --date {date} -- {script}"), [shown] * 2)

    def test_the_repro_and_the_printed_commands_keep_it(self):
        before = int(time.time())
        report = self.ordain("test --date now -- sh -c 'date +%s; false'", 1)
        printed = re.search(r"\n  (\d+)\n", report)
        self.assertGreater(int(printed[1]), before)
        self.assertRegex(row(report, "next"), r"--date \d")
        self.assertIn(printed[0], self.ordain(row(report, "reproduce")))
        result = self.ordain("test --date now --runs 2 -j 1 --format json -- false", 1)
        self.assertRegex(json.loads(result)["failures"][0]["seed_command"], r"--date \d")

    def test_a_server_has_it_after_a_restart(self):
        self.write("Procfile", "db: date +year=%Y; exec sleep 999\nclient: sleep 9\n")
        self.ordain("""test --cluster . --date 2040-05-05 --time-limit 5 """
                    """--set '/faults=[{"at": "2s", "kill": "db", "for": "1s"}]'""", 4)
        log = (self.folder / "store/latest/node-logs/db.log").read_text()
        self.assertEqual(re.findall(r"year=(\d+)", log), ["2040"] * 2)

    def test_bad_input(self):
        for date in ("today", "2030-1-31", "2100-02-29", "2030-13-01", "2030-00-01", "1970-12-31",
                     "2200-01-01", "2030-01-31T24:00:00", "2030-01-31T12:00:00+01:00"):
            self.assertRegex(flat(self.ordain(f"test --date {date} -- true", 2)),
                             "--date.*such as 2030-01-31")
        self.assertIn("no effect with --bin", self.ordain("test --date now --bin flaky", 2))
        self.write("Procfile", "job: echo 1\n")
        self.write("cluster.json", '{"procfile": "Procfile", "output": ["-"]}')
        self.assertIn("omit --date", flat(self.ordain("test --cluster . --date now", 2)))


class AddedFiles(Project):
    def save(self, probed):
        """Saves a failure, adds the cache, and returns the command that takes further flags."""
        self.write("cached", CACHED)
        self.ordain(f"test --runs 99 --until-failure -j 1 -- ./cached {probed}", 1)
        self.write(".cache/v/last", "old result\n")
        return f"replay store/latest {{}} -- ./cached {probed}"

    def test_a_replay_hides_a_new_folder_and_says_so(self):
        replay = self.save(".cache")
        for flags in "", "--verbose":
            report = flat(self.ordain(replay.format(flags)))
            self.assertIn("the digest is the same; newer files had to be hidden", report)
            self.assertNotIn("old result", report)
            self.assertTrue(flat(self.errors).endswith(f"hides {self.folder}/.cache"), self.errors)
        self.ordain(replay.format("--debugger true --debug job"))
        self.assertIn("hides", self.errors)

    def test_a_folder_that_existed_stays(self):
        self.write(".cache/other", "")
        self.ordain(self.save(".cache").format(""))
        self.assertTrue(flat(self.errors).endswith("/.cache/v/last"), self.errors)

    def test_a_project_may_have_moved(self):
        replay = self.save(".cache")
        self.folder = self.folder.rename(self.folder.with_name("moved"))
        self.ordain(replay.format(""))
        self.assertTrue(flat(self.errors).endswith(f"hides {self.folder}/.cache"), self.errors)

    def test_the_check_of_a_fix_hides_nothing(self):
        self.write("fixed", "#!/bin/sh\ncat fix\n")
        self.ordain("test -- ./fixed", 1)
        self.write("fix", "1\n")
        self.ordain("replay store/latest --expect-pass -- ./fixed")

    def test_another_failure_is_no_reason_to_hide_a_file(self):
        self.write("fixed", "#!/bin/sh\nexit 1\n")
        self.ordain("test -- ./fixed", 1)
        self.write("fixed", "#!/bin/sh\ncat fix\n")
        self.write("fix", "1\n")
        self.ordain("replay store/latest --lenient -- ./fixed", 1)
        self.assertNotIn("hides", self.errors)

    def test_a_file_is_named_if_hiding_it_does_not_help(self):
        replay = self.save(".cache")
        self.write("cached", CACHED + "true\n")
        result = json.loads(self.ordain(replay.format("--format json"), 1))
        self.assertEqual(result["changed_files"],
                         [f"{self.folder}/cached", f"{self.folder}/.cache/v/last"])
        self.assertNotIn("hides", self.errors)


class Kills(Project):
    def test_a_job_without_a_result_cannot_get_them(self):
        self.write("Procfile", "job: true\n")
        self.assertIn('"output"', self.ordain("test --cluster . --nemesis kill", 2))
        for word in "kill", "process-kill", "power-loss", "pause":
            self.write("cluster.json", json.dumps({"procfile": "Procfile", "nemesis": [word]}))
            self.assertRegex(flat(self.ordain("test --cluster .", 2)),
                             f'"nemesis": "{word}" is not allowed.*"output"')
        self.assertIn("cannot be injected", flat(self.ordain("validate cluster.json", 2)))
        self.write("Procfile", "job: false\n")
        self.ordain("test --cluster . --faults none", 1)
        self.ordain("replay store/latest --cluster .")


if __name__ == "__main__":
    unittest.main()
