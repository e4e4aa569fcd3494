#!/usr/bin/env python3
"""Tests compare.py on a program and wrappers that change it. Usage: compare_test.py ORDAIN"""
import contextlib
import io
import json
import pathlib
import shutil
import sys
import tempfile
import unittest
from multiprocessing.pool import ThreadPool
from unittest import mock

import compare
import subcommands
from commands import FAULT_ROWS, NEMESES_OF_SERVERS, Command

HERE = pathlib.Path(__file__).resolve().parent


def wrapped(folder, subcommand, change):
    """Returns a program in which `change`, which is Bash, precedes the subcommand."""
    with tempfile.NamedTemporaryFile('w', dir=folder, delete=False) as file:
        file.write(f'#!/bin/bash\nreal="{PROGRAM}"\n'
                   f'if [ "$1" = {subcommand} ]; then {change}; fi\nexec "$real" "$@"\n')
    pathlib.Path(file.name).chmod(0o755)
    return file.name


def compared(*words):
    """Returns the status and the output of compare.py."""
    with (mock.patch('sys.argv', ['', *map(str, words)]),
          mock.patch('multiprocessing.Pool', ThreadPool),
          contextlib.redirect_stdout(io.StringIO()) as output):
        try:
            compare.main()
        except SystemExit as end:
            return end.code, output.getvalue()


class Planted(unittest.TestCase):
    def compare(self, subcommand, change, line='run mutants/raft/no_uptodate'):
        command = Command([*line.split(), '--save-repro', 'saved.json'])
        with (tempfile.TemporaryDirectory() as folder,
              mock.patch('commands.faults', lambda *_: [command])):
            return compared(wrapped(folder, subcommand, change), PROGRAM, 'faults', '--only', 0,
                            '--verbose')

    def test_an_unchanged_program_passes(self):
        status, output = self.compare('run', 'true')
        self.assertEqual(status, 0, output)
        self.assertIn('numberings of steps (1), repros (1)', output)
        self.assertNotIn('changed:', output)

    def test_each_change_is_counted(self):
        for change, expected in (
                ('set -- "$@" --seed 77', r'report/digest was.*changed: report \(1\)'),
                ('"$real" "$@" | sed s/wall_ms/ms/; exit 4',
                 r'report/wall_ms is missing.*report/ms is new.*changed: status 0 to 4 \(1\)')):
            with self.subTest(change):
                status, output = self.compare('run', change, 'run ping/lossy')
                self.assertEqual(status, 0, output)
                self.assertRegex(output, f'(?s){expected}')

    def test_a_saved_failure_must_recur(self):
        status, output = self.compare('replay', 'set -- "$@" --set /mutants=[]')
        self.assertEqual(status, 1, output)
        self.assertIn('and then ordain replay', output)

    def test_each_kind_of_fault_is_generated(self):
        schema = json.loads((HERE.parents[1] / 'scenarios/scenario.schema.json').read_text())
        keys = list(schema['definitions']['faults_element']['properties'])
        generated = {key for row in FAULT_ROWS for rule in row for key in rule}
        generated |= {name.partition('=')[0].replace('-', '_') for name in NEMESES_OF_SERVERS}
        self.assertEqual(set(keys[keys.index('crash'):]) - generated, set())


class Strict(unittest.TestCase):
    RUN = 'run story.json --faults pause,bitflip --save-repro saved.json'
    WITH_REAL_TIMES = ['fuzz story.json --runs 2 --jobs 1', 'run ping/happy --format json',
                       'fuzz story.json --runs 2 --jobs 1 --shard 0/1 --report shards/']

    def compare(self, program, baseline, *lines):
        commands = [Command(line.split(), subcommands.FILES, has_report=False) for line in lines]
        with mock.patch('subcommands.subcommands', lambda *_: commands):
            return compared(program, baseline, 'subcommands', '--strict', '--only', 0)

    def test_another_build_in_another_tree_passes(self):
        with tempfile.TemporaryDirectory(prefix='a_long_name' * 5) as folder:
            pathlib.Path(folder, 'scenarios').symlink_to(HERE.parents[1] / 'scenarios')
            with open(shutil.copy(PROGRAM, folder), 'ab') as copy:
                copy.write(b'another hash')
            status, output = self.compare(copy.name, PROGRAM, self.RUN, '--help',
                                          *self.WITH_REAL_TIMES)
        self.assertEqual(status, 0, output)

    def test_one_changed_word_fails(self):
        for change, expected in (
                ('"$real" "$@" | sed s/PASSED/PASSES/', 'stdout .*PASSED.*PASSES'),
                ('"$real" "$@" | sed -E "s/ 0[.]([0-9]{3})s / 1.\\1s /"', r'stdout .* 1\.\d{3}s'),
                ('{ "$real" "$@" 2>&1 >&3 | sed s/warning/notice/ >&2; } 3>&1', 'stderr .*notice'),
                ('"$real" "$@"; sed -i s/leader/follower/ saved.json', 'saved.json .*follower'),
                ('"$real" "$@"; mv saved.json kept.json', 'file saved.json is missing')):
            with self.subTest(change), tempfile.TemporaryDirectory() as folder:
                status, output = self.compare(wrapped(folder, 'run', f'{change}; exit'),
                                              wrapped(folder, 'run', 'true'), self.RUN)
                self.assertEqual(status, 1, output)
                self.assertRegex(output, expected)

    def test_a_subcommand_without_a_generator_fails(self):
        with mock.patch.dict(subcommands.SUBCOMMANDS):
            del subcommands.SUBCOMMANDS['merge']
            self.assertIn('no command for: merge', self.compare(PROGRAM, PROGRAM)[0])


if __name__ == '__main__':
    PROGRAM = pathlib.Path(sys.argv.pop(1)).resolve()
    unittest.main()
