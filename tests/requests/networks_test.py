#!/usr/bin/env python3
"""Gives correct systems natural values of the common options, and no faults.

Each command must pass, print a command that passes, or say why none can.
"""
import argparse
import collections
import functools
import json
import multiprocessing
import os
import random
import re
import shlex
import sys
import tempfile
from pathlib import Path

import running

SYSTEMS = ['raft', 'paxos', '2pc', '3pc', 'hashing', 'sharding', 'mapreduce', 'spark',
           'multi_paxos', 'pbft', 'paxos_commit', 'fast_paxos', 'cas_paxos']
DELAYS_MS = [1, 2, 5, 10, 20, 30, 50, 70, 100, 150, 200, 300, 500, 1000]
LOSSES = [0, 0, 0, 1, 5, 10, 20, 30]


def options_of(number):
    draw = random.Random(number)
    delay = draw.choice(DELAYS_MS)
    words = [SYSTEMS[number % len(SYSTEMS)], '--seed', str(number), '--faults', 'none', '--delay',
             f'{delay}ms' if draw.random() < 0.7 else f'{delay * 500}us..{delay}ms']
    if loss := draw.choice(LOSSES):
        words += ['--loss', f'{loss}%']
    return words + (['--nodes', str(draw.randint(1, 9))] if draw.random() < 0.7 else [])


def rows(output, label):
    return [' '.join(row.split())
            for row in re.findall(rf'^{label} +(.*(?:\n {{11}}.*)*)', output, re.MULTILINE)]


def status_of(program, command, **options):
    return running.ordain(program, *shlex.split(command)[1:], '--quiet', **options).returncode


def outcome_of(program, words):
    run = running.ordain(program, 'run', *words)
    if run.returncode == 0:
        return 'passed'
    if run.returncode == 2:
        is_of_size = re.search(r'does not run on|too few|at least \d+ (servers|nodes)',
                               ' '.join(run.stderr.split()))
        return 'has another size' if is_of_size and '--nodes' in words else None
    if commands := rows(run.stdout, 'passes'):
        names_value = re.search(r'\w \([\d.]+m?s', rows(run.stdout, 'timeouts')[0])
        works = len(commands) <= 3 and all(status_of(program, one) == 0 for one in commands)
        return 'printed a command that passes' if names_value and works else None
    # Only three-phase commit assumes a reliable network.
    is_intolerant = rows(run.stdout, 'network') and words[0] == '3pc'
    return 'does not tolerate the network' if is_intolerant else None


def check_command(program, number):
    words = options_of(number)
    return outcome_of(program, words), f'command {number}: ordain run {shlex.join(words)}'


def check_own_protocol(program, folder):
    path = Path(folder) / 'slow.json'
    path.write_text(json.dumps({'protocol': 'caller', 'nodes': 2, 'duration': '1s', 'seed': 1}))

    def report(bug, *words, verb='run'):
        environment = os.environ | {'CALLER': bug}
        output = running.ordain(program, verb, path, '--delay', '50ms', *words, statuses=[1],
                                cwd=folder, env=environment).stdout
        for command in rows(output, 'passes'):
            assert status_of(program, command, env=environment) == 0, command
        return ' '.join(rows(output, 'timeouts')), ' '.join(rows(output, 'passes'))

    for text, command in (report(''), report('', '--runs', '2'),
                          report('', '--runs', '2', '--no-shrink', verb='fuzz')):
        assert 'takes 100ms' in text and 'reaches beta (90ms).' in text, text
        assert '--set beta=' in command and 'alpha' not in command, command
    text, command = report('crashes')
    assert 'shorter delay' in text and '--set' not in command and '50ms' not in command, command
    text, command = report('forgets')
    assert 'another cause' in text and not command, text
    assert report('unsafe') == ('', '')
    assert report('forgets', '--delay', '5ms') == ('', '')


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=os.path.abspath)
    parser.add_argument('--commands', type=int, default=len(SYSTEMS))
    parser.add_argument('--first', type=int, default=0, help='the number of the first command')
    parser.add_argument('--jobs', type=int, default=1)
    parser.add_argument('--own', action='store_true', help='the program is that of caller.cpp')
    options = parser.parse_args()
    if options.own:
        with tempfile.TemporaryDirectory() as folder:
            return check_own_protocol(options.program, folder)
    counts = collections.Counter()
    with multiprocessing.Pool(options.jobs) as pool:
        for outcome, command in pool.imap(functools.partial(check_command, options.program),
                                          range(options.first, options.first + options.commands)):
            counts[outcome or 'unexplained'] += 1
            if not outcome:
                print('unexplained:', command, flush=True)
    print(f'{options.commands} commands:', ', '.join(f'{n} {what}' for what, n in counts.items()))
    sys.exit(counts['unexplained'] > 0)


if __name__ == '__main__':
    main()
