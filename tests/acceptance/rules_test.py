#!/usr/bin/env python3
"""Tests the rules by which the long checks take samples and fail."""
import subprocess
import tempfile
import unittest
from collections import Counter
from pathlib import Path
from types import SimpleNamespace

from mechanical_mutants import describe, detects_enough
from mutation_sites import in_drawn_order, sites_of, texts_of
from regression import keeps_costs
from rotation import sample

HERE = Path(__file__).resolve().parent


class Rules(unittest.TestCase):
    def test_successive_releases_check_each_item_once(self):
        for size, part in ((54, 27), (10, 3), (8, 10), (5, 1)):
            items = list(range(size))
            samples = [sample(items, part, 12 + i) for i in range(min(part, size))]
            self.assertTrue(all(samples))
            self.assertCountEqual(sum(samples, []), items)

    def test_a_draw_of_mutants_survives_edits_elsewhere(self) -> None:
        def draw(first: int, seed: str) -> list[tuple[str, str]]:
            body = "".join(f"  count{i} += 1;\n" for i in range(first, 30))
            path.write_text("void Server::on(Ctx& ctx) {\n" + body + "}\n")
            return [texts_of(site) for site in in_drawn_order(sites_of(path), seed)]

        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "server.cc")
            before, after = draw(0, "1"), draw(5, "1")
            self.assertEqual(len(after), 25)
            self.assertEqual([each for each in before if each in after], after)
            self.assertNotEqual(draw(0, "2"), before)

    def test_a_mutant_is_described_with_its_replacement(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "server.cc")
            path.write_text("void Server::on(Ctx& ctx) {\n  if (late) return take(ctx);\n}\n")
            texts = [describe(SimpleNamespace(source=folder), site) for site in sites_of(path)]
        self.assertEqual(texts, ["server.cc:2\n    negate: late\n    to: !(late)",
                                 "server.cc:2\n    drop: return take(ctx);\n    to: return;"])

    def test_only_a_cost_that_is_too_high_in_each_round_fails(self):
        def passes(*rounds):
            return keeps_costs((dict(zip("ab", each)) for each in rounds).__next__)
        self.assertTrue(passes((1, 1.1)))
        self.assertTrue(passes((2, 1), (1, 2)))
        self.assertFalse(passes((1, 1.2), (1, 1.3), (1, 1.2)))
        self.assertFalse(passes((), (), ()))

    def test_the_gate_follows_the_baseline_and_prints_the_aim(self):
        for values, status in (((9, 9), 0), ((3, 2), 1)):
            with tempfile.TemporaryDirectory() as folder:
                benches = [Path(folder, name) for name in ("new", "old")]
                for bench, value in zip(benches, values):
                    figures = '{"a": {"value": %d, "unit": "times", "aim": 2}}' % value
                    bench.write_text(f"#!/bin/sh\necho '{figures}'\n")
                    bench.chmod(0o755)
                done = subprocess.run([HERE / "bench_gate.py", *benches, "--gate", "a"],
                                      capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, status, done.stderr)
            self.assertIn("(aim: 2)", done.stdout)

    def test_too_few_detected_mutants_fail(self):
        def passes(*detected):
            return detects_enough([Counter(violation=n, SURVIVED=20 - n) for n in detected])
        self.assertTrue(passes(18, 13, 12, 12, 16, 12, 13, 13))
        self.assertFalse(passes(18, 13, 12, 12, 16, 12, 13, 0))
        self.assertFalse(passes(*[9] * 8))
        self.assertFalse(detects_enough([Counter()]))


if __name__ == "__main__":
    unittest.main(buffer=True)
