#!/usr/bin/env python3
"""Compares each lie that a run prints with the two messages in its trace.

The printed fields are exactly those in which the messages differ, each with both values, and the
receiver gets the false message. A chosen lie changes only the fields that it names, and invalidates
exactly the other nodes' signatures around them.
"""
import argparse
import collections
import copy
import itertools
import json
import os
import pathlib
import random
import re
import sys
import tempfile

import running
from counts_test import compare_faults, compare_json
from recount import Recount

PROTOCOLS = ('pbft', 'raft', 'pbft', 'multi_paxos')
ABSENT = object()
REQUIRED = ('chosen', 'sampled', 'forgery', 'absent', 'word')


def members(value):
    if isinstance(value, dict):
        return value.items()
    return enumerate(value) if isinstance(value, list) else ()


def leaves(value, path=()):
    yield path, value
    for key, inner in members(value):
        yield from leaves(inner, (*path, key))


def dotted(path):
    return '.'.join(map(str, path))


def differences(told, truth, path=()):
    if isinstance(told, dict) and isinstance(truth, dict):
        for key in {**told, **truth}:
            yield from differences(told.get(key, ABSENT), truth.get(key, ABSENT), (*path, key))
    elif isinstance(told, list) and isinstance(truth, list):
        common = len(list(itertools.takewhile(lambda pair: pair[0] == pair[1],
                                              zip(told[::-1], truth[::-1]))))
        pairs = itertools.zip_longest(told[:len(told) - common], truth[:len(truth) - common],
                                      fillvalue=ABSENT)
        for index, pair in enumerate(pairs):
            yield from differences(*pair, (*path, index))
    elif told != truth:
        yield path, told, truth


def spelling(path, value, keys):
    """A pattern for a printed value. Containers are abbreviated, so only their bracket counts."""
    if value is ABSENT or value is None:
        return 'absent' if value is ABSENT else 'none'
    if isinstance(value, (dict, list)):
        return r'[\[{][^()]*'
    if path[-1] == 'key':
        return keys.get(value, rf'(k{value}|check\d+)')
    return '"?' + re.escape(json.dumps(value).strip('"')) + '"?'


def expected_text(lie, keys, seen):
    parts, forgery = [], ''
    for path, told, truth in differences(lie['payload'], lie['truth']):
        if path[-1] == 'forged' and told is True and not forgery:
            forgery = f"; the signature{' on ' * (len(path) > 1)}{dotted(path[:-1])} is invalid"
            continue
        seen.update(absent=told is ABSENT, word=told == 'teal')
        parts.append(rf'{dotted(path)}(=| is ){spelling(path, told, keys)} '
                     rf'\(truth: {spelling(path, truth, keys)}\)')
    seen['forgery'] += bool(forgery)
    if len(parts) > 5:
        parts[4:] = [f'and {len(parts) - 4} more fields']
    return (', '.join(parts) or 'it changes a part that is not printed') + forgery


def falsified(message, edits, liar):
    out = copy.deepcopy(message)
    for path, value in edits.items():
        outer = [out]
        for step in path[:-1]:
            outer.append(outer[-1][step])
        outer[-1][path[-1]] = value
        for part in outer:
            if isinstance(part, dict) and part.get('signed_by', liar) != liar:
                part['forged'] = True
    return out


class Case:
    def __init__(self, program, folder, number):
        self.program, self.folder, self.random = program, folder, random.Random(number)
        self.scenario = {'protocol': PROTOCOLS[number % len(PROTOCOLS)], 'nodes': 4, 'seed': number}

    def run(self, *flags):
        (self.folder / 'run.json').write_text(json.dumps(self.scenario), 'utf-8')
        result = running.ordain(self.program, 'run', 'run.json', *flags, cwd=self.folder)
        if result.returncode not in (0, 1, 4):
            sys.exit(f'{json.dumps(self.scenario)}: {result.stderr}')
        return result.stdout

    def record(self):
        report = json.loads(self.run('--format', 'json', '--trace', 'trace.ndjson'))
        lines = (self.folder / 'trace.ndjson').read_bytes().splitlines()
        return report, Recount([json.loads(line) for line in lines])

    def sample_lies(self):
        self.scenario.update(duration='600ms', clients={'count': 2, 'operations': 6},
                             faults=[{'at': '0s', 'byzantine': 'n1'}])

    def choose_lie(self):
        """Edits a message of an honest run. Returns the true message and the false one."""
        self.scenario['events'] = [{'put': {'x': 'teal'}}, {'put': {'x': 'red'}},
                                   {'crash': 'leader'}, {'get': 'x'}]
        sends = [send for send in self.record()[1].kinds['send']
                 if send['node'][0] == 'n' and send['node'] != send['peer']]
        kind = self.random.choice(sorted({send['type'] for send in sends}))
        send = self.random.choice([send for send in sends if send['type'] == kind])
        nth = sum(all(other[key] == send[key] for key in ('type', 'node', 'peer'))
                  for other in sends if other['event'] <= send['event'])
        edits = {}
        for path, value in leaves(send['payload']):
            if value == 'red':
                edits[path] = 'teal'
            elif isinstance(value, int) and (not edits or self.random.random() < 0.2):
                edits[path] = not value if isinstance(value, bool) else self.random.randint(50, 99)
        lie = {'message': kind, 'from': send['node'], 'to': send['peer'], 'nth': nth,
               'set': {dotted(path): value for path, value in edits.items()}}
        self.scenario['events'][:0] = [{'byzantine': send['node']}, {'lie': lie}]
        return send['payload'], falsified(send['payload'], edits, send['node'])

    def claims(self, is_chosen, seen):
        wanted = self.choose_lie() if is_chosen else self.sample_lies()
        report, trace = self.record()
        lies = [event for event in trace.kinds['byzantine'] if {'payload', 'truth'} <= event.keys()]
        seen['chosen' if is_chosen else 'sampled'] += len(lies)
        if is_chosen:
            yield 'chosen lie', [(lie['truth'], lie['payload']) for lie in lies], [wanted]
        yield from compare_json(report, trace)
        if not report['violations']:
            yield from compare_faults(self.run('--timeline'), report, trace, False)
        lines = dict(re.findall(r'^ *(\d+)  \d+\.\d{6}s  (.*(?:\n {12}.*)*)', self.run('--verbose'),
                                re.MULTILINE))
        for lie in lies:
            printed = ' '.join(lines[str(lie['event'])].split()).partition(': ')[2]
            pattern = expected_text(lie, {0: 'x'} if is_chosen else {}, seen)
            yield 'text', printed, printed if re.fullmatch(pattern, printed) else pattern
            number = next(event['n'] for event in trace.events[lie['event']:] if 'n' in event)
            for arrival in trace.kinds['deliver']:
                if (arrival['peer'], arrival['node'], arrival['n']) == (
                        lie['node'], lie['peer'], number):
                    yield 'delivery', arrival['payload'], lie['payload']


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=os.path.abspath)
    parser.add_argument('--runs', type=int, default=8, help='with chosen, and with sampled lies')
    options = parser.parse_args()
    seen, wrong = collections.Counter(), 0
    for number, is_chosen in itertools.product(range(options.runs), (True, False)):
        with tempfile.TemporaryDirectory() as folder:
            case = Case(options.program, pathlib.Path(folder), number)
            for what, stated, wanted in case.claims(is_chosen, seen):
                if stated != wanted:
                    wrong += 1
                    print(f'{json.dumps(case.scenario)}\n  {what}: {stated}\n  expected: {wanted}')
    print(f'{2 * options.runs} runs, {wrong} disagreements; lies: {dict(seen)}')
    missing = [name for name in REQUIRED if not seen[name]]
    sys.exit(f'no run had {missing}' if missing else wrong > 0)


if __name__ == '__main__':
    main()
