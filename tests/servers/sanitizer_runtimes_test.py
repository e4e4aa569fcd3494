#!/usr/bin/env python3
"""Tests each compiler's sanitizers in depth. Usage: sanitizer_runtimes_test.py ORDAIN"""
import json
import platform
import re
import shutil

from sanitizers_test import ASAN, TSAN, UBSAN, Sanitized, main

GO = "go build -race"


class Circumstances(Sanitized):
    def test_undefined_behaviour_has_a_stack_unless_the_user_declines(self):
        self.build(UBSAN)
        self.assertIn("main (bugs.c:", self.finds("overflow", "db: ./bugs overflow"))
        self.assertNotIn("main (bugs.c:", self.finds(
            "overflow", "db: UBSAN_OPTIONS=print_stacktrace=0 ./bugs overflow"))

    def test_nothing_hides_a_report(self):
        self.build(UBSAN)
        for line in ("./bugs fork overflow", "env -i ./bugs overflow exit 2>/dev/null; sleep 99",
                     "UBSAN_OPTIONS=log_path=log:color=always ./bugs overflow"):
            self.finds("overflow", "db: " + line)
        self.finds("overflow", "db: ./bugs sigterm overflow exit",
                   faults=[{"at": "2s", "terminate": "db", "for": "1s"}])

    def test_a_worker_of_a_job(self):
        self.build(UBSAN)
        self.write("Procfile", "job: sleep 2; echo 1 >out\nw: ./bugs overflow\n")
        for is_shared in False, True:
            self.write("cluster.json", json.dumps({"procfile": "Procfile",
                                                   "shared_machine": is_shared}))
            self.assert_reports(self.ordain("test", "--cluster", ".", "--no-shrink", status=1),
                                "overflow", "w")
        self.assertIn("no worker takes part", self.ordain(
            "test", "--cluster", ".", "--set", "fault_semantics=0.12", status=4))

    def test_an_allowed_exit_excuses_no_report(self):
        self.build(ASAN)
        self.assert_reports(self.run_role(["heap"], 1, {"restart": {"statuses": [1]}}), "heap",
                            "db1")
        self.finds("heap", "db: ./bugs fork heap")
        self.run_lines("db: ORDAIN_CHILD_CRASHES=allow ./bugs fork heap")

    def test_a_known_failure_is_only_counted(self):
        self.build(UBSAN)
        self.run_role(["overflow"], 0, known_failures=[self.place("overflow")])

    def test_a_disk_fault_excuses_an_exit_but_no_report(self):
        self.build(UBSAN)
        faults = [{"at": "1s", "for": "2s", "disk": {"target": "db", "write_error": "100%"}}]
        line = "db: sleep 2; echo 1 >data && sleep 99; ./bugs {} exit; exit 1"
        self.run_lines(line.format(""), faults=faults)
        self.finds("overflow", line.format("overflow"), faults=faults)

    def test_errors_without_debug_information_stay_in_the_program(self):
        self.build("gcc -fsanitize=address")
        self.assertIn("heap-buffer-overflow in act (bugs+0x",
                      self.run_lines("db: ./bugs heap", status=1))


class Races:
    def setUp(self):
        super().setUp()
        self.build(self.compiler)

    def test_each_race_is_one_failure_that_shrinks_and_replays(self):
        fingerprints = set()
        for bug in "race", "other":
            self.write("Procfile", f"db: sleep 2; ./bugs {bug}\nclient: ./client\n")
            self.ordain("test", "--cluster", ".", "--time-limit", "2", "--concurrency", "1",
                        "--jobs", "1", "--runs", "5", "--nemesis", "stall", status=1)
            results = json.loads((self.project / "store/latest/results.json").read_text())
            [failure] = results["failures"]
            self.assert_reports(failure["reason"], bug)
            self.assertEqual((failure["count"], failure["shrunk"]["faults"]), (5, 0))
            self.assertIn("REPRODUCED", self.ordain("replay", "--cluster", ".", failure["repro"]))
            fingerprints.add(failure["fingerprint"])
        self.assertEqual(len(fingerprints), 2)

    def test_a_correct_program_passes_and_stalls_in_its_own_code(self):
        self.write("Procfile", "db: ./bugs locked locked locked locked locked\nclient: ./client\n")
        places = set()
        for seed in range(1, 8):
            self.ordain("test", "--cluster", ".", "--time-limit", "2", "--concurrency", "1",
                        "--nemesis", "stall", "--seed", str(seed))
            timeline = (self.project / "store/latest/timeline.txt").read_text()
            places.update(re.findall(r"db stalls for \S+ m?s (.*)", timeline))
        in_code = {place for place in places if not place.startswith("at the system call")}
        self.assertEqual(bool(in_code), platform.machine() == "x86_64")
        self.assertEqual([place for place in in_code if f"({self.source.name}:" not in place], [])
        self.assertTrue(places - in_code)
        # Only the background thread of ThreadSanitizer makes this call.
        self.assertNotIn("at the system call gettimeofday", places)


class Gcc(Races, Sanitized):
    compiler = TSAN

    def test_static_runtimes(self):
        for flag in "-static-libubsan -s", "-static":
            self.build(f"gcc -fsanitize=undefined {flag}")
            self.finds("overflow", "db: ./bugs quote overflow")


class Clang(Races, Sanitized):
    compiler = "clang -g -fsanitize=thread"

    def setUp(self):
        if not shutil.which("clang") or not shutil.which("llvm-symbolizer"):
            self.skipTest("Clang or its symbolizer is missing")
        super().setUp()

    def test_other_sanitizers(self):
        for name, bug in ("undefined", "overflow"), ("address", "heap"):
            self.build(f"clang -g -fsanitize={name}")
            self.assertIn("main (bugs.c:", self.finds(bug, f"db: ./bugs quote {bug}"))


class Go(Races, Sanitized):
    compiler = GO

    def test_a_stripped_program_and_the_users_option(self):
        self.build(f"{GO} -ldflags=-s")
        self.finds("race", "db: GORACE=log_path=log ./bugs race")
        self.run_lines("db: GORACE='history_size=2 halt_on_error=0' ./bugs race")


if __name__ == "__main__":
    main()
