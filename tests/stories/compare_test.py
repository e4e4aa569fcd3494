#!/usr/bin/env python3
"""Tests compare.py on a program and wrappers that change it. Usage: compare_test.py ORDAIN"""
import contextlib
import io
import json
import pathlib
import sys
import tempfile
import unittest
from multiprocessing.pool import ThreadPool
from unittest import mock

import compare
import corrections
from commands import FAULT_ROWS, NEMESES_OF_SERVERS

HERE = pathlib.Path(__file__).resolve().parent
CHEAP_FAULT = '11'  # a clock of Paxos drifts
OLD_RULES = r'--set /fault_semantics=\"0.12\"'
DELAY = 'set -- "$@" --set /faults/0/after=1ns'
DELAY_UNDER_NEW_RULES = f'[[ $* == *fault_semantics* ]] || {DELAY}'


class Planted(unittest.TestCase):
    def compare(self, subcommand, change):
        """`change` is Bash that precedes the subcommand. Returns the status and the output."""
        with tempfile.TemporaryDirectory() as folder:
            wrapper = pathlib.Path(folder, 'ordain')
            wrapper.write_text(f'#!/bin/bash\nreal="{PROGRAM}"\n'
                               f'if [ "$1" = {subcommand} ]; then {change}; fi\n'
                               'exec "$real" "$@"\n')
            wrapper.chmod(0o755)
            words = ['', str(wrapper), str(PROGRAM), 'faults', '--only', CHEAP_FAULT]
            with (mock.patch('sys.argv', words), mock.patch('multiprocessing.Pool', ThreadPool),
                  contextlib.redirect_stdout(io.StringIO()) as output,
                  self.assertRaises(SystemExit) as end):
                compare.main()
        return end.exception.code, output.getvalue()

    def test_an_unchanged_program_passes(self):
        status, output = self.compare('run', 'true')
        self.assertEqual(status, 0, output)
        self.assertIn('numberings of steps (1), repros (1)', output)

    def test_each_change_is_reported(self):
        for subcommand, change, expected in (
                ('run', DELAY_UNDER_NEW_RULES, 'report/digest was'),
                ('run', '"$real" "$@" | sed s/wall_ms/ms/; exit 4',
                 r'status was \[0\].*report/wall_ms is missing.*report/ms is new'),
                ('run', '"$real" "$@"; sed -i /seed/s/11/12/ saved.json; exit',
                 'explorer/steps was.*explorer/step_of_event'),
                ('run', '"$real" "$@" | sed s/on_time/unchecked/; exit "${PIPESTATUS[0]}"',
                 'report/liveness/outcome was'),
                ('replay', DELAY, 'and then ordain replay')):
            with self.subTest(change):
                status, output = self.compare(subcommand, change)
                self.assertEqual(status, 1, output)
                self.assertRegex(output, f'(?s){expected}')

    def test_a_listed_change_must_keep_the_old_rules(self):
        with mock.patch.dict(compare.CHANGES, {'any change': lambda _: True}):
            self.assertEqual(self.compare('run', DELAY_UNDER_NEW_RULES)[0], 0)
            self.assertEqual(self.compare('run', DELAY)[0], 1)

    def test_each_kind_of_fault_is_generated(self):
        schema = json.loads((HERE.parents[1] / 'scenarios/scenario.schema.json').read_text())
        keys = list(schema['definitions']['faults_element']['properties'])
        generated = {key for row in FAULT_ROWS for rule in row for key in rule}
        generated |= {name.partition('=')[0].replace('-', '_') for name in NEMESES_OF_SERVERS}
        self.assertEqual(set(keys[keys.index('crash'):]) - generated, set())


class Corrections(unittest.TestCase):
    PATTERNS = {
        corrections.RolesAfterTheFact: [{'fact': 'elected', 'node': 'follower'}],
        corrections.EqualBySpelling: [{'fact': 'elected'}, {'fact': 'elected', 'node': 'any'}],
        corrections.WholeElements: [{'sent': 'AppendEntries', 'where': {'entries': [{'term': 1}]}}]}

    def recognised(self, patterns, flags=''):
        """The program gets `flags`, and plays the baseline under the old rules."""
        story = {'protocol': 'raft', 'nodes': 3, 'seed': 1, 'events': [
            {'put': {'x': 1}}, *({'expect': each, 'timeout': '1ms'} for each in patterns)]}
        with tempfile.TemporaryDirectory() as folder:
            runs = mock.Mock(folder=pathlib.Path(folder))
            runs.command.files = {'story.json': json.dumps(story)}
            for name, words in ('program', flags), ('baseline', OLD_RULES):
                wrapper = runs.folder / name
                wrapper.write_text(f'#!/bin/sh\nexec "{PROGRAM}" "$@" {words}\n')
                wrapper.chmod(0o755)
                setattr(runs.options, name, wrapper)
            return [each for each in self.PATTERNS if corrections.is_corrected(each, runs)]

    def test_each_correction_explains_only_its_own_difference(self):
        for reading, patterns in self.PATTERNS.items():
            with self.subTest(reading.__name__):
                self.assertEqual(self.recognised(patterns), [reading])
                self.assertEqual(self.recognised(patterns, '--seed 2'), [])


if __name__ == '__main__':
    PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
