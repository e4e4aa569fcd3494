#!/usr/bin/env python3
"""Tests the fault `switch`. Usage: switch_test.py ORDAIN"""
import json
import platform
import re
import shutil
import subprocess
import unittest

from command_test import PATH, Project, flat, row
from races.programs import command_of

IN_TURNS = "--set /config/shuffle_threads=false"  # so there are no random delays
# Both threads take the lock a thousand times. It fails if that takes a millisecond.
TIMED = """#include <pthread.h>
#include <time.h>
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static void* work(void* unused) {
  for (int i = 0; i < 1000; ++i) pthread_mutex_lock(&mutex), pthread_mutex_unlock(&mutex);
  return unused;
}
int main(void) {
  struct timespec from, to;
  pthread_t thread;
  clock_gettime(CLOCK_MONOTONIC, &from);
  pthread_create(&thread, 0, work, 0);
  work(0);
  pthread_join(thread, 0);
  clock_gettime(CLOCK_MONOTONIC, &to);
  return (to.tv_sec - from.tv_sec) * 1000000000 + to.tv_nsec - from.tv_nsec > 1000000;
}
"""
# A sender spins, and counts its rounds, while the receiver is within the channel.
CHANNEL = """fn main() {
    let (sender, receiver) = std::sync::mpsc::sync_channel(1);
    for _ in 0..3 {
        let sender = sender.clone();
        std::thread::spawn(move || (0..30).for_each(|i| sender.send(i).unwrap()));
    }
    drop(sender);
    assert_eq!(receiver.iter().count(), 90);
}
"""
# Passes only if random delays hold up its calls.
LATE = """import os, sys, threading, time
thread = threading.Thread(target=int)
thread.start()
thread.join()
threading.Thread(target=time.sleep, args=[9], daemon=True).start()
time.sleep(1)
start = time.monotonic()
for _ in range(2000): os.access("/", os.R_OK)
sys.exit(time.monotonic() - start < 0.02)
"""


@unittest.skipUnless(platform.machine() == "x86_64", "only x86-64 programs have sites")
class Switches(Project):
    def command(self, name):
        words = command_of(name, self.folder)
        return " ".join(words) if words else self.skipTest(f"nothing can compile {name}")

    def check_race(self, name, runs_of_twin):
        """Returns the report of the race, which must replay. Its corrected twin must pass."""
        command = self.command(name)
        search = "test --runs 400 -j 1 --until-failure --faults switch"
        report = self.ordain(f"{search} -- {command}", 1)
        self.assertNotIn("no effect", flat(self.errors))
        replay = self.ordain(row(report, "reproduce"))
        self.assertIn("the digest is the same", flat(replay))
        self.assertEqual(*(text.split("Ordain switched")[1].split("\n\n")[0]
                           for text in (report, replay)))
        self.ordain(f"test --runs {runs_of_twin} -j 1 --verify --faults switch -- {command} fixed")
        self.assertNotIn("no effect", self.errors)
        return report

    def test_a_lost_wakeup_in_c(self):
        self.assertRegex(self.check_race("shutdown.c", 60), r"thread \d in serve \(shutdown.c:15\)")

    def test_a_lost_update_in_go(self):
        self.assertRegex(self.check_race("deposit.go", 20), r"thread \d in .* \(deposit.go:2[12]\)")

    def test_a_check_and_an_act_in_rust(self):
        self.assertRegex(self.check_race("claim.rs", 20), r"thread \d in .* \(claim.rs:12\)")

    def test_the_last_switches_of_unoptimised_rust_are_in_its_own_code(self) -> None:
        if not shutil.which("rustc"):
            self.skipTest("nothing can compile Rust")
        self.write("fails.rs", CHANNEL.replace("90", "91"))
        subprocess.check_call(["rustc", "-g", "fails.rs"], cwd=self.folder)
        report = self.ordain("test --faults switch --seed 1 -- ./fails", 1)
        places = re.findall(r"(?m)^  thread \d+ in (.*)", report)
        self.assertTrue(places)
        self.assertEqual([place for place in places if "fails" not in place], [])

    def test_a_channel_of_unoptimised_rust_is_left_alone(self):
        if not shutil.which("rustc"):
            self.skipTest("rustc is missing")
        self.write("channel.rs", CHANNEL)
        subprocess.check_call(["rustc", "-g", "channel.rs"], cwd=self.folder)
        self.ordain("test --runs 10 -j 1 --faults switch -- ./channel")

    def test_a_lost_update_in_python(self):
        self.write("py-spy", "#!/bin/sh\necho 'Thread 1 (idle)\n    add (tally.py:17)'\n")
        self.variables["PATH"] = f"{PATH}:{self.folder}"  # the real py-spy takes precedence
        self.assertRegex(flat(self.check_race("tally.py", 2)),
                         r"in Python handover \d+ of \d+ holds a thread back in \S+ at \S+\.py:\d+")

    def test_a_failure_in_the_step_of_its_switches_counts_them(self):
        command = f"sh -c '{self.command('shutdown.c')} fixed; false'"
        report = self.ordain(f"test {IN_TURNS} --faults switch --runs 1 -- {command}", 1)
        self.assertIn("Ordain switched", report)
        self.assertNotIn("no effect", flat(self.errors))

    def test_a_python_thread_that_has_ended_leaves_the_random_delays_on(self):
        self.write("late.py", LATE)
        self.ordain("test --runs 8 -j 1 --faults switch -- python3 -S late.py")

    def test_they_take_no_time(self):
        self.write("timed.c", TIMED)
        subprocess.check_call(["gcc", "-pthread", "timed.c", "-o", "timed"], cwd=self.folder)
        line = "test --runs 20 -j 1 --no-shrink " + IN_TURNS + " --faults {} -- ./timed"
        self.ordain(line.format("switch"))
        self.assertNotIn("no effect", self.errors)
        self.ordain(line.format("stall"), 1)

    def test_a_single_thread_is_undecided(self):
        for runs in "", "--runs 3":
            report = self.ordain(f"test {runs} --faults switch -- true", 4)
            self.assertIn("no second thread", flat(report))

    def test_a_pass_suggests_switches_and_then_stalls(self):
        report = self.ordain(f"test --runs 2 -- {self.command('shutdown.c')} fixed")
        for fault in "switch", "stall":
            self.assertEqual(row(report, "next"),
                             f"ordain test --runs 2 --faults {fault} -- ./racing fixed")
            report = self.ordain(row(report, "next"))
        self.assertNotIn("not tried", report)

    def test_they_combine_with_stalls_and_are_no_part_of_auto(self):
        # `true` ends before a fault can act, which only `auto` permits.
        for words, status, kinds in [("switch,stall", 4, ["stall", "switch"]),
                                     ("auto", 0, ["stall"])]:
            self.ordain(f"test --faults {words} -- true", status)
            rules = json.loads((self.folder / "store/latest/scenario.json").read_text())["faults"]
            self.assertEqual([key for rule in rules for key in rule if key in ("stall", "switch")],
                             kinds)


if __name__ == "__main__":
    unittest.main()
