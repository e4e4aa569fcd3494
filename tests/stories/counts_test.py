#!/usr/bin/env python3
"""Compares the counts and the chart in a run's reports with a recount from its trace.

It covers seeds of the eight systems, their further swarms, and generated stories with faults on
messages. Each disagreement comes with the arguments of its run.
"""
import argparse
import collections
import functools
import json
import multiprocessing
import os
import pathlib
import random
import re
import sys
import tempfile

import running
from generator import SYSTEMS, Generator
from recording import text_of
from recount import Recount

MAIN_SYSTEMS = 'raft paxos 2pc 3pc hashing sharding mapreduce spark'.split()
SWARMS = sorted((pathlib.Path(__file__).resolve().parents[2] / 'scenarios').glob('*/swarm_*.json'))
REPAIRS = ('restart', 'resume', 'heal', 'release')
NOUNS = {'crashe': 'crash', 'disk wipe': 'wipe', 'lost message': 'loss', 'network delay': 'hold',
         'link fault': 'link', 'slowdown': 'slow', 'clock error': 'clock', 'disk stall': 'stall',
         'duplicated message': 'duplicate', 'corrupted message': 'corrupt', 'full disk': 'full',
         'dropped message': 'drop', 'delayed message': 'delay', 'disk degradation': 'disk',
         'ignored fsync': 'lying_fsync', 'disk corruption': 'bit_rot', 'BUGGIFY fault': 'buggify',
         'Byzantine server': 'byzantine', 'twin message': 'equivocation',
         'withheld message': 'omission', 'replayed message': 'replay',
         'crash lost synced write': 'lost_write', 'crashe lost synced write': 'lost_write'}
# A sample that lacks one of these has tested too little.
REQUIRED = ('crash partition pause loss drop delay duplicate hold link stall proposal hit '
            're-executed cas txn marked').split()


def row(text, label):
    found = re.search(rf'^{label} +(.*(\n {{11}}.*)*)', text, re.MULTILINE)
    return ' '.join(found[1].split()) if found else ''


def numbers(text):
    """Reads '3 tasks (1 data-local), 2 hits' as {'task': 3, 'data-local': 1, 'hit': 2}."""
    return collections.Counter({
        re.sub(r'(?<!s)s\b', '', words.strip()): int(number)
        for number, words in re.findall(r'(\d+) ([A-Za-z][A-Za-z -]*)', text)})


def stated_faults(text):
    """Returns the counts and the details of the row `faults`, by kind."""
    counts, details = collections.Counter(), {}
    for part in filter(None, re.split('[,;] ', re.sub(r' \(in .*', '', row(text, 'faults')))):
        head, nodes, one_way = re.fullmatch(
            r'(.*?)(?:(?: \(the largest)? of (\d+) nodes\)?| \((\d*) ?one-way\))?', part).groups()
        noun, times = next(iter(numbers(head).items()))
        kind = NOUNS.get(noun, noun.replace(' ', '_'))
        counts[kind] = times
        details[kind] = times if one_way == '' else int(nodes or one_way or 0)
    return counts, details


def compare_json(report, trace):
    faults = +collections.Counter(report['faults'])
    yield 'delayed messages', faults.pop('delay', 0) in trace.possible_delays(), True
    yield 'faults', faults, trace.faults_near(faults)
    yield 'events', report['events'], len(trace.events)
    yield 'operations', report['operations'], trace.operations()
    yield 'messages', {key: report['messages'][key] for key in trace.messages()}, trace.messages()


def compare_faults(text, report, trace, is_brief):
    wanted = trace.faults_near(report['faults'])
    wanted += collections.Counter(delay=report['faults'].get('delay', 0))
    if wanted['loss']:
        wanted['loss'] += wanted.pop('drop', 0)
    for kind in REPAIRS + ('lost_write',) * is_brief:
        del wanted[kind]
    counts, details = stated_faults(text)
    if is_brief and 'other_kind' in counts:
        wanted['other_kind'] = len([wanted.pop(kind) for kind in wanted.keys() - counts.keys()])
    yield 'faults', counts, wanted
    yield 'details of faults', details, {kind: trace.detail(kind) for kind in details}


def compare_summaries(text, protocol, trace, has_all):
    """A swarm's overview has only the first row of a summary."""
    rows = {'mapreduce': {'attempts': trace.attempts},
            'rdd': {'attempts': trace.attempts, 'cache': trace.cache},
            'paxos': {'clients': trace.proposals}, 'fast_paxos': {'clients': trace.proposals},
            'two_phase_commit': {'deadlocks': trace.deadlocks},
            'three_phase_commit': {'deadlocks': trace.deadlocks}}.get(protocol, {})
    for label, recount in list(rows.items())[:None if has_all else 1]:
        stated = re.sub(r', of which \d+ finished first', '', row(text, label))
        yield label, +numbers(stated), +recount()


def compare_timeline(text, report, trace):
    yield from compare_faults(text, report, trace, False)
    yield from compare_summaries(text, report['protocol'], trace, True)
    yield 'events', numbers(row(text, 'ran'))['event'], len(trace.events)
    for label, wanted in [('messages', trace.messages()), ('operations', trace.operations())]:
        stated = numbers(re.sub(r' \(\d+ never sent\)', '', row(text, label)))
        yield label, +stated, +collections.Counter(wanted)


def compare_clients(text, trace):
    stated, wanted = numbers(row(text, 'clients')), trace.operations()
    if 'proposal' in stated:
        return
    reasons = {'cas': stated['failed a ca comparison'], 'txn': stated['aborted']}
    failed = sum(reasons.values()) + stated['rejected'] + stated['never sent']
    yield 'operations', [stated['operation'], stated['succeeded'], failed,
                         stated['with unknown outcome']], list(wanted.values())
    if not stated['never sent']:  # the trace does not say which those are
        yield 'reasons', reasons, {function: trace.failures()[function] for function in reasons}


def compare_chart(text, trace, seen):
    """Checks the columns in which no partition begins or ends, and no other fault is drawn."""
    changes = trace.partitioned()
    axis = re.search(r'^( +)(\|0s +)\|([\d.]+)s', text, re.MULTILINE)
    if not changes or not axis:
        return
    length = round(float(axis[3]) * 10**9) // len(axis[2])
    chart = text[axis.start():].split('\n\n')[0]
    marks = re.findall(r'(\S) partitioned', chart)
    for node, lane in re.findall(r'^ *((?:\w+\.)?n\d+)  (\S+)$', chart, re.MULTILINE):
        for column, letter in enumerate(lane[:-1]):
            earlier = [change for change in changes if change[0] <= (column + 1) * length]
            time, nodes = earlier[-1]
            if time < column * length and letter not in '#x=_':
                seen['marked'] += node in nodes
                yield f'{node} is partitioned in column {column}', letter in marks, node in nodes


def compare_overview(text, report, trace, is_story, seen):
    yield from compare_faults(text, report, trace, True)
    yield from compare_summaries(text, report['protocol'], trace, is_story)
    yield from compare_clients(text, trace)
    yield from compare_chart(text, trace, seen)
    yield 'events', numbers(row(text, 'digest'))['event'], len(trace.events)
    for node, times in re.findall(r'(\S+) has (\d+) crashes in all', ' '.join(text.split())):
        yield f'crashes of {node}', int(times), trace.crashes_of(node)


def generated_story(number):
    source = random.Random(number)
    generator = Generator(source, list(SYSTEMS)[number % len(SYSTEMS)])
    story = generator.plot()
    story['faults'] = []
    if generator.chance(0.3):
        story['network'] = {'loss': '5%', 'duplicate': '5%'}
    for verb in source.sample(['drop', 'delay', 'duplicate'], source.randint(1, 3)):
        selection = {'message': source.choice([generator.message, generator.message, '*']),
                     **source.choice([{'first': 1}, {'first': 20}, {'chance': '20%'}, {'nth': 3}])}
        if verb == 'delay':
            selection['by'] = generator.span(30)
        story['faults'].append({'at': generator.span(40), verb: selection})
    repeated = source.choice(
        [{'crash': generator.servers[-2:]}, {'pause': 'n2'}, {'partition': 'random'}])
    story['faults'].append({'every': '40ms', 'times': 4, 'for': generator.span(200), **repeated})
    if generator.protocol == 'rdd':
        for entry in story['events']:
            if 'submit' in entry:
                entry['submit'] = ['lines = text().persist()', 'lines.count()', 'lines.count()']
    return story


def check_run(program, case):
    """Returns what the run has exercised, and its disagreements."""
    name, seed = case
    seen, label = collections.Counter(), f'{name} --seed {seed}'
    with tempfile.TemporaryDirectory() as folder:
        arguments = [name, '--seed', str(seed)]
        if name == 'story':
            label, arguments = f'story {seed}', ['story.json']
            pathlib.Path(folder, 'story.json').write_text(text_of(generated_story(seed)), 'utf-8')

        def run(*flags):
            return running.ordain(program, 'run', *arguments, *flags, cwd=folder,
                                  env={**os.environ, 'COLUMNS': '80'})

        result = run('--format', 'json', '--trace', 'trace.ndjson')
        if result.returncode not in (0, 1, 4):
            return seen, [f'{label}: {result.stderr}']
        report = result.report
        lines = pathlib.Path(folder, 'trace.ndjson').read_bytes().splitlines()
        trace = Recount(json.loads(b'[' + b','.join(lines) + b']'))
        outputs = {'JSON': compare_json(report, trace)}
        if not report['violations']:
            overview = run().stdout
            outputs['overview'] = compare_overview(overview, report, trace, name == 'story', seen)
            outputs['--timeline'] = compare_timeline(run('--timeline').stdout, report, trace)
            if name in MAIN_SYSTEMS:
                widths = list(map(len, overview.splitlines()))
                outputs['screen'] = [('fits', len(widths) <= 40 and max(widths) <= 80, True)]
    seen.update(report['faults'])
    seen += trace.failures() + trace.attempts() + trace.cache()
    seen['proposal'] += report['protocol'] == 'paxos'
    return seen, [f'{label}, {output}: {what}: stated {stated}, but the trace has {wanted}'
                  for output, claims in outputs.items() for what, stated, wanted in claims
                  if stated != wanted]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=os.path.abspath)
    parser.add_argument('--seeds', type=int, default=1, help='of each of the eight systems')
    parser.add_argument('--swarm-seeds', type=int, default=0, help='of each further swarm')
    parser.add_argument('--stories', type=int, default=27)
    parser.add_argument('--first', type=int, default=23, help='the first seed, and story number')
    parser.add_argument('--jobs', type=int, default=1)
    options = parser.parse_args()
    cases = [(str(name), options.first + i) for names, count in [
        (MAIN_SYSTEMS, options.seeds), (SWARMS, options.swarm_seeds), (['story'], options.stories)]
        for name in names for i in range(count)]
    seen, wrong_runs = collections.Counter(), 0
    with multiprocessing.Pool(options.jobs) as pool:
        for some, problems in pool.imap(functools.partial(check_run, options.program), cases):
            seen += some
            wrong_runs += bool(problems)
            for problem in problems[:8]:
                print(problem, flush=True)
    print(f'{len(cases)} runs, {wrong_runs} with disagreements; they had', ', '.join(sorted(seen)))
    missing = [name for name in REQUIRED if not seen[name]]
    sys.exit(f'no run had {missing}' if missing else wrong_runs > 0)


if __name__ == '__main__':
    main()
