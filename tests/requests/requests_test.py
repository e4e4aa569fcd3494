#!/usr/bin/env python3
"""Generates commands, and checks in their traces that each request was met or reported as unmet."""
import argparse
import collections
import functools
import json
import math
import multiprocessing
import os
import pathlib
import random
import re
import shlex
import sys
import tempfile

import running
from observed import SYNONYMS, Trace

SYSTEMS = ['raft', 'paxos', '2pc', '3pc', 'hashing', 'sharding', 'mapreduce', 'spark']
WORDS = ['partition', 'pause', 'clock', 'loss', 'duplicate', 'slow', 'corrupt', 'crash', 'kill',
         'drop', 'delay', 'hold', 'wipe', 'link', 'disk', 'bitflip']
COMPARED = [('raft/leader_crash', 'raft'), ('raft/leader_crash', 'multi_paxos'),
            ('2pc/coordinator_crash', '2pc'), ('3pc/happy_path', '3pc'),
            ('2pc', '2pc'), ('2pc', '3pc'), ('raft', 'raft'), ('hashing', 'hashing')]
MS = 1_000_000


class Run:
    def __init__(self, program, words, has_trace=True):
        with tempfile.TemporaryDirectory() as folder:
            path = pathlib.Path(folder, 'trace.ndjson')
            result = running.ordain(
                program, *words, '--format', 'json', *(['--trace', path] if has_trace else []),
                cwd=folder, timeout=300)
            self.status, self.errors = result.returncode, ' '.join(result.stderr.split())
            self.warnings = self.errors.split('warning: ')[1:]
            if self.status in (0, 1, 4):
                self.report = result.report
                lines = path.read_bytes().splitlines() if has_trace else []
                self.trace = Trace(json.loads(b'[' + b','.join(lines) + b']'))

    def lacks(self, word):
        """A sampled fault of a single seed gets a warning, and any other one decides the status."""
        said = [reason['text'] for reason in self.report['reasons'] if reason['rule'] == 'faults']
        return any(f'the fault {word} had no effect' in text for text in said + self.warnings)


def generate(number):
    draw = random.Random(number)
    options = {'--seed': draw.randrange(1, 10**6)}
    if draw.random() < 0.8:
        words = draw.sample(WORDS, draw.choice([0, 1, 1, 2, 3, 4]))
        options['--faults'] = ','.join({SYNONYMS.get(w, w): w for w in words}.values()) or 'none'
    for name, values in [('--nodes', [3, 4, 5, 6, 7]), ('--loss', ['0%', '3%', '10%', '25%']),
                         ('--delay', ['1ms', '7ms', '20ms']), ('--duration', ['1s', '2s', '4s'])]:
        if draw.random() < 0.4:
            options[name] = draw.choice(values)
    return SYSTEMS[number % len(SYSTEMS)], options


def check_faults(run, options, counts):
    words = [word for word in options['--faults'].split(',') if word != 'none']
    certain, possible = run.trace.faults()
    for word in words:
        is_met = SYNONYMS.get(word, word) in certain
        counts['--faults', is_met] += 1
        name = 'loss' if word == 'drop' else word
        if run.report['verdict'] == 'pass' and is_met == run.lacks(name):
            yield f'{word} took effect: {is_met}, but the report says otherwise'
        if not is_met and run.status == 0:
            yield f'it passes without {word}'
    added = possible - {SYNONYMS.get(w, w) for w in words}
    if options.get('--loss', '0%') != '0%':
        added.discard('loss')
    if 'corrupt' in words:
        added.discard('link')  # a link fault raises the rate
    named = re.findall(r'--faults also injected ([^:]*):', run.errors)
    named = {SYNONYMS.get(word, word) for word in ', '.join(named).split(', ') if word}
    # A damaged server must be down, and may be unable to rejoin.
    named &= {'crash', 'kill', 'shutdown'} if {'wipe', 'bitflip'} & set(words) else set()
    if added - named:
        yield f'it added {sorted(added - named)}'


def check_settings(run, options, counts):
    trace = run.trace
    words = options.get('--faults', 'auto').split(',')
    changes_links = bool({'link', 'auto'} & set(words))  # with their own delays and losses
    checks = {
        '--nodes': trace.has_servers,
        '--delay': lambda value: changes_links or trace.has_delay(int(value[:-2]) * MS),
        '--loss': lambda value: bool({'loss', 'drop', 'auto'} & set(words)) and value == '0%' or
        trace.has_loss(int(value[:-1]) / 100,
                       value == '0%' or not {'loss', 'drop', 'auto'} & set(words)),
        '--duration': lambda value: bool(run.report['violations']) or
        trace.has_duration(int(value[:-1]) * 1000 * MS)}
    for name in options.keys() & checks.keys():
        is_met = checks[name](options[name])
        counts['settings', is_met] += 1
        if not is_met:
            yield f'{name} was not met'
    if run.report['seed'] != str(options['--seed']):
        yield f'it ran the seed {run.report["seed"]}'


def check_command(program, number):
    system, options = generate(number)
    words = ['run', system, *(str(word) for pair in options.items() for word in pair)]
    run, counts, problems = Run(program, words), collections.Counter(), []
    if run.status not in (0, 1, 4):
        counts['refused'] += 1
        if run.status != 2 or '--nodes' not in run.errors:
            problems.append(f'status {run.status}: {run.errors}')
    else:
        if '--faults' in options:
            problems += check_faults(run, options, counts)
        problems += check_settings(run, options, counts)
        again = Run(program, shlex.split(run.report['replay'])[1:], has_trace=False)
        if again.status != run.status or again.report['digest'] != run.report['digest']:
            problems.append('its printed command gives another run')
    return counts, [f'ordain {shlex.join(words)}: {problem}' for problem in problems]


def percentiles(values):
    values = sorted(values) or [0]
    return {name: values[math.ceil(len(values) * percent / 100) - 1]
            for name, percent in [('p50', 50), ('p90', 90), ('p99', 99), ('max', 100)]}


def check_comparison(program, number):
    draw = random.Random(number)
    scenario, protocol = COMPARED[number % len(COMPARED)]
    delay = draw.choice([2, 10, 15])
    words = ['run', scenario, '--seed', str(draw.randrange(1, 10**6)), '--delay', f'{delay}ms']
    if '/' not in scenario:
        words += ['--faults', draw.choice(['none', 'crash', 'loss,duplicate']), '--duration', '2s']
    # A comparison omits the operations of the liveness check, which the trace does not mark.
    words += ['--set', 'liveness=false', '--compare', protocol]
    run = Run(program, words)
    stated = Run(program, words + ['--runs', '1'], has_trace=False).report['contenders'][0]
    operations = list(run.trace.operations())
    counted = [(latency, hops) for latency, hops in operations if hops is not None]
    wanted = {'first_digest': run.report['digest'],
              'latency_ns': percentiles(latency for latency, _ in operations),
              'message_delays': percentiles(hops for _, hops in counted)}
    problems = [f'{key} is {stated[key]}, but the trace has {value}'
                for key, value in wanted.items() if stated[key] != value]
    table = running.ordain(program, *words).stdout
    omitted = re.search(r'another operation: (\d+) of', ' '.join(table.split()))
    if (int(omitted[1]) if omitted else 0) != len(operations) - len(counted):
        problems.append(f'it does not say that {len(operations) - len(counted)} have no hops')
    if run.trace.has_delay(delay * MS):
        problems += [f'{hops} hops cannot take {latency} ns'
                     for latency, hops in counted if hops * delay * MS > latency][:1]
    return (collections.Counter(operations=len(counted)),
            [f'ordain {shlex.join(words)}: {problem}' for problem in problems])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=os.path.abspath)
    parser.add_argument('--commands', type=int, default=80)
    parser.add_argument('--first', type=int, default=0, help='the number of the first command')
    parser.add_argument('--jobs', type=int, default=1)
    options = parser.parse_args()
    counts = collections.Counter()
    with multiprocessing.Pool(options.jobs) as pool:
        for check, size in [(check_command, options.commands),
                            (check_comparison, max(options.commands // 10, len(COMPARED)))]:
            for some, problems in pool.imap(functools.partial(check, options.program),
                                            range(options.first, options.first + size)):
                counts += some + collections.Counter(problems=len(problems))
                for problem in problems:
                    print(problem, flush=True)
    print(f'{options.commands} commands, {counts["refused"]} refused;',
          f'{counts["operations"]} operations recounted; {counts["problems"]} disagreements')
    for name in ['--faults', 'settings']:
        print(f'{name}: {counts[name, True]} requests met, {counts[name, False]} unmet')
    if counts['--faults', True] < max(1, 19 * counts['--faults', False]):
        sys.exit('--faults must meet 19 of 20 requests')
    if 5 * counts['refused'] > options.commands or not counts['operations']:
        sys.exit('too few commands ran')
    sys.exit(counts['problems'] > 0)


if __name__ == '__main__':
    main()
