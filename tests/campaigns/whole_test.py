#!/usr/bin/env python3
"""Checks what a system's whole campaign requires, on the project of lamp.cpp.

Usage: whole_test.py LAMP_PROGRAM
"""
import collections
import json
import os
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import running

PROGRAM = Path(sys.argv.pop(1)).resolve()
FAULTS = {"faults": [{"every": ["500ms", "2s"], "crash": "any", "for": "100ms"}]}
# The fewest runs that make a campaign whole. The default would take four times as long.
WHOLE = "--runs 1000"


class Project(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "scenarios").mkdir()
        self.scenario("swarm", swarm=FAULTS)
        self.scenario("swarm_hot", swarm=FAULTS, config={"watts": 200})
        self.scenario("calm")

    def scenario(self, name: str, **keys: Any) -> None:
        tree = {"name": name, "protocol": "lamp", "nodes": 3, "duration": "3s"} | keys
        (self.folder / "scenarios" / f"{name}.json").write_text(json.dumps(tree))

    def lamp(self, status: int, command: str, words: str = "") -> Any:
        return running.ordain(PROGRAM, *command.split(), statuses=[status], cwd=self.folder,
                              env=os.environ | {"LAMP": words})

    def text(self, status: int, command: str, words: str = "") -> str:
        return " ".join(self.lamp(status, command, words).stdout.split())

    def report(self, status: int, command: str, words: str = "") -> Any:
        return self.lamp(status, f"{command} --format json", words).report

    def merged(self, status: int, command: str, words: str = "") -> Any:
        for shard in range(2):
            self.lamp(0, f"{command} --shard {shard}/2 --report reports/", words)
        return self.report(status, "merge reports", words)

    def failed_cases(self) -> list[str]:
        cases = ElementTree.parse(self.folder / "junit.xml").iter("testcase")
        return [case.attrib["name"] for case in cases if case.find("failure") is not None]


class SingleScenarios(Project):
    def test_each_runs_once_and_counts_as_no_run_of_a_swarm(self) -> None:
        self.scenario("of_another", protocol="ping")
        self.scenario("with_a_bug", swarm=FAULTS, expect={"verdict": "violation"})
        self.scenario("short", limits={"events": 2}, expect={"verdict": "undecided"})
        report = self.report(0, "fuzz lamp")
        self.assertEqual([each["scenario"] for each in report["single_runs"]],
                         ["scenarios/calm.json", "scenarios/short.json"])
        self.assertEqual([(each["name"], each["runs"]) for each in report["scenarios"]],
                         [("swarm", 4000), ("swarm_hot", 1200)])
        self.assertEqual(report["runs"], 5200)

    def test_a_bundled_protocol_keeps_its_own_default_runs(self) -> None:
        self.assertEqual(self.report(0, "fuzz ping/happy")["runs"], 1000)

    def test_an_unexpected_result_has_the_status_of_run(self) -> None:
        for status, keys in [(1, {"expect": {"verdict": "violation"}}),
                             (1, {"config": {"watts": 0}}), (4, {"limits": {"events": 2}})]:
            self.scenario("calm", **keys)
            self.lamp(status, "run scenarios/calm.json", "crashes")
            text = self.text(status, f"fuzz lamp {WHOLE} --junit junit.xml", "crashes")
            self.assertRegex(text, r"reproduce \S+ run scenarios/calm.json")
            self.assertEqual(self.failed_cases(), ["scenarios/calm.json"])

    def test_merge_and_a_resumed_campaign_run_them(self) -> None:
        self.scenario("calm", expect={"verdict": "violation"})
        self.assertEqual(self.merged(1, f"fuzz lamp {WHOLE}")["single_runs"][0]["status"], 1)
        for _ in range(2):
            self.lamp(1, f"fuzz lamp {WHOLE} --resume saved")

    def test_no_option_leaves_them_out(self) -> None:
        self.scenario("calm", expect={"verdict": "violation"})
        for options in ["", "--nodes 4", "--set watts=50", "--faults crash"]:
            self.assertIn("single_runs", self.report(1, f"fuzz lamp --runs 20 {options}"))
        self.lamp(0, f"fuzz scenarios/swarm.json {WHOLE}")
        self.lamp(0, f"fuzz lamp {WHOLE}", "no_folder excepts")

    def test_a_file_without_a_known_protocol_is_an_error(self) -> None:
        for keys in {}, {"swarm": FAULTS}:
            self.scenario("typo", protocol="lamb", **keys)
            self.assertIn('unknown protocol "lamb"', self.lamp(2, "fuzz lamp").stderr)
        (self.folder / "scenarios/typo.json").write_text('{"nodes": 3}')
        self.assertIn("scenarios/typo.json", self.lamp(2, "fuzz lamp").stderr)

    def test_a_broken_file_and_a_missing_folder_are_errors(self) -> None:
        self.lamp(0, "fuzz lamp --runs 2 --shard 0/1 --report report")
        (self.folder / "scenarios/calm.json").write_text("{")
        self.assertIn("scenarios/calm.json:1", self.lamp(2, "fuzz lamp").stderr)
        self.lamp(0, "run lamp")
        (self.folder / "scenarios/swarm.json").unlink()
        for command in "fuzz lamp", "merge report":
            self.assertIn("a swarm.json for lamp", self.lamp(2, command).stderr)


class Coverage(Project):
    def test_one_swarm_suffices_and_so_does_the_liveness_phase(self) -> None:
        report = self.report(0, f"fuzz lamp {WHOLE}", "listens")
        self.assertEqual(report["scenarios"][0]["never_occurred"]["facts"], ["dimmed"])
        self.assertFalse(any(report["never_occurred"].values()))

    def test_a_dead_feature_is_undecided_also_after_merging_or_resuming(self) -> None:
        reasons = [{"rule": "reach", "text": "in swarm, no run of the whole campaign had the "
                    "message Seen, the timer dim, the fact dimmed, the record Colour or the "
                    "probe cooled"}]
        for _ in range(2):
            report = self.report(4, f"fuzz lamp {WHOLE} --resume saved --junit junit.xml",
                                 "mute bright")
            self.assertEqual(report["reasons"], reasons)
        self.assertEqual(self.failed_cases(), ["reach"])
        self.assertEqual(self.merged(4, f"fuzz lamp {WHOLE}", "mute bright")["reasons"], reasons)

    def test_an_exception_excuses_only_itself(self) -> None:
        self.lamp(0, f"fuzz lamp {WHOLE}", "bright excepts listens")
        self.assertIn("had the message Seen or the record Flash swarms",
                      self.text(4, f"fuzz lamp {WHOLE}", "mute volatile excepts"))

    def test_a_property_needs_input_in_a_campaign_of_any_size(self) -> None:
        command = "fuzz scenarios/swarm.json --runs 4"
        for report in self.report(4, command, "listens"), self.merged(4, command, "listens"):
            self.assertEqual([each["rule"] for each in report["reasons"]], ["property_input"])
        self.lamp(0, f"{command} scenarios/swarm_hot.json", "listens")

    def test_any_other_campaign_only_lists_what_it_missed(self) -> None:
        for command, words in [(f"lamp {WHOLE}", "lenient"), ("lamp --seed random --runs 999", ""),
                               (f"lamp {WHOLE} --nodes 3", ""),
                               (f"lamp {WHOLE} --strategy random", ""),
                               (f"scenarios/swarm.json {WHOLE}", "")]:
            text = self.text(0, f"fuzz {command}", f"mute {words}")
            self.assertIn("messages never received: Seen", text)


class DrawnStories(Project):
    def test_an_action_waits_on_the_time_scale_of_its_protocol(self) -> None:
        (self.folder / "scenarios/calm.json").unlink()
        self.scenario("swarm", swarm=FAULTS, duration="30s")
        self.scenario("swarm_hot", swarm=FAULTS, duration="30s", config={"watts": 200})
        command = f"fuzz lamp {WHOLE}"
        names = [each["name"] for each in self.report(0, command, "waits slow")["scenarios"]]
        self.assertIn("lamp_actions", names)
        self.assertIn("no response", self.text(1, command, "waits slow forgets"))


class Counts(Project):
    def test_they_equal_those_of_a_trace(self) -> None:
        self.scenario("hot", config={"watts": 200})
        self.lamp(0, "run scenarios/hot.json --seed 5 --trace trace.ndjson")
        recount: Any = collections.defaultdict(collections.Counter)
        for line in (self.folder / "trace.ndjson").read_text().splitlines():
            event = json.loads(line)
            for kind, key, name in [("fact", "fact", "facts"), ("deliver", "type", "messages"),
                                    ("timer", "timer", "timers")]:
                if event["kind"] == kind:
                    recount[name][event[key]] += 1
            if event["kind"] == "write":
                recount["writes"]["Flash"] += event["records"]
        report = self.report(0, "fuzz scenarios/hot.json --seed 5 --runs 1 --strategy random")
        self.assertEqual(report["counts_by_type"], recount)

    def test_they_do_not_depend_on_jobs_shards_or_resuming(self) -> None:
        command = "fuzz scenarios/swarm_hot.json --runs 300"
        counts = self.report(0, f"{command} --jobs 1")["counts_by_type"]
        self.lamp(0, "fuzz scenarios/swarm_hot.json --runs 100 --resume saved")
        for report in self.report(0, f"{command} --jobs 3 --resume saved"), self.merged(0, command):
            self.assertEqual(report["counts_by_type"], counts)


class OneSize(Project):
    def test_a_long_campaign_says_what_has_fixed_its_size(self) -> None:
        self.scenario("fixed", swarm="default", config={"watts": 50})
        command = "fuzz scenarios/fixed.json --runs 200"
        advice = "every run had 3 servers, because /config may depend on that number"
        self.assertIn(advice, self.text(0, command))
        self.merged(0, command)
        self.assertIn(advice, self.text(0, "merge reports"))
        self.assertIn("every run had 3 servers; to try", self.text(0, f"fuzz lamp {WHOLE}"))
        for quiet in [f"{command} --nodes 3", "fuzz scenarios/fixed.json --runs 20",
                      "fuzz scenarios/calm.json --runs 200"]:
            self.assertNotIn("every run had", self.text(0, quiet))

    def test_its_advice_works(self) -> None:
        command = "fuzz scenarios/fixed.json --runs 20"
        self.scenario("fixed", swarm="default", config={"watts": 50})
        self.assertIn("5", self.report(0, command, "checks_config")["cluster_sizes"])
        self.scenario("fixed", swarm={"base": "default", "config": {"/nodes": [3, 5]}},
                      config={"watts": 50})
        self.assertIn("5", self.report(0, command)["cluster_sizes"])


if __name__ == "__main__":
    unittest.main()
