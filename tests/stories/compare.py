#!/usr/bin/env python3
"""Gives two programs the same commands, and fails for any difference that changes.py lacks.

It compares exit statuses, JSON keys, digests, counts, and the numbers of events and steps. Both
programs also repeat the repros and seed tokens that the baseline has saved.
"""
import argparse
import collections
import dataclasses
import functools
import multiprocessing
import pathlib
import re
import sys
import tempfile
import traceback

import commands
import running
from changes import CHANGES, claims_no_recovery, marks_requests, shrinks_further
from commands import Command
from observation import Observation, differences

# Each family's numbers in full, and in the smallest sample. A number of `stories` has four stories.
SIZES = {'stories': (5000, 9), 'faults': (4000, len(commands.FAULT_ROWS)), 'systems': (3000, 30),
         'programs': (4 * len(commands.PROGRAM_TESTS), len(commands.NEMESES_OF_SERVERS))}
MOST_REFUSED = 0.2
REFUSED = 2


class Comparison:
    def __init__(self, options, command, folder):
        self.options, self.command, self.folder = options, command, folder
        self.old, self.new = (Observation(program, command, folder, options.engine)
                              for program in (options.baseline, options.program))
        self.differences = differences(self.old, self.new)

    def agrees_with(self, *settings):
        """Returns whether both programs accept these further settings, and then agree."""
        return self.agrees_as(
            self.command.words + [word for each in settings for word in ('--set', each)])

    def agrees_as(self, words):
        other = Comparison(self.options, dataclasses.replace(self.command, words=words),
                           self.folder)
        return other.old.status != REFUSED and not other.differences

    def intended_change(self):
        if marks_requests(self):
            return "PBFT's evidence includes the requests"
        if claims_no_recovery(self):
            return 'a run without a liveness property does not count as recovered'
        if 'old_rules' in self.old.report:
            return None
        if shrinks_further(self):
            return 'a failure shrinks further'
        reason = next((reason for reason, explains in CHANGES.items() if explains(self)), None)
        return reason and self.agrees_with(f'/fault_semantics="{self.options.engine}"') and reason

    def saved_runs(self):
        for text in self.old.repros[:2]:
            yield Command(['replay', 'old.json', '--strict'], {'old.json': text},
                          self.command.tested)
        for failure in self.old.report.get('failures', [])[:2] if self.command.subject else ():
            if '-' in failure.get('seed_token', ''):
                yield Command(['run', *self.command.subject, '--seed', failure['seed_token']])

    def __str__(self):
        lines = [f'  {path} {what}' for path, what in self.differences.items()]
        return '\n'.join([str(self.command), *lines[:8], self.command.files.get('story.json', ''),
                          self.new.errors if self.new.status != self.old.status else '']).strip()


def compare(options, command, folder, counts):
    """Yields the unintended differences of a command and of the runs that it saves."""
    first = Comparison(options, command, folder)
    counts['commands', command.words[0]] += 1
    counts['statuses', str(first.old.status)] += 1
    counts['also compared', 'numberings of steps'] += 'explorer/steps' in first.old.values
    counts.update(('runs with faults', kind) for kind in first.old.report.get('faults', ()))
    if options.verbose:
        print(f'{command}: status {first.old.status}\n{first.old.errors}'.strip(), flush=True)
    if first.differences:
        if reason := first.intended_change():
            counts['intended', reason] += 1
        else:
            yield str(first)
            return
    for saved in first.saved_runs():
        counts['also compared', 'repros' if saved.files else 'seed tokens'] += 1
        again = Comparison(options, saved, folder)
        if again.differences and not (marks_requests(again) or claims_no_recovery(again)):
            yield f'{command} in the baseline, and then {again}'


def check(options, number):
    counts, problems = collections.Counter(), []
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        try:
            for command in getattr(commands, options.family)(options.baseline, number, folder):
                problems += compare(options, command, folder / 'work', counts)
        except Exception:  # a hang or a malformed answer must name its number too
            problems.append(traceback.format_exc(limit=-1))
    return counts, [f'{options.family} --only {number}: {problem}' for problem in problems]


def numbers_of(options):
    if options.family == 'bundled':
        return range(0, len(commands.listed(options.baseline, 'scenarios')), options.part)
    full, least = SIZES[options.family]
    return range(max(full // options.part, least))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ('program', 'baseline'):
        parser.add_argument(name, type=lambda path: pathlib.Path(path).resolve())
    parser.add_argument('family', choices=['bundled', *SIZES])
    parser.add_argument('--part', type=int, default=1, help='divides the number of commands')
    parser.add_argument('--only', type=int, nargs='+', metavar='NUMBER')
    parser.add_argument('--jobs', type=int, default=1)
    parser.add_argument('--verbose', action='store_true', help='print each command')
    options = parser.parse_args()
    version = running.ordain(options.baseline, '--version', statuses=[0]).stdout
    options.engine = re.search(r'engine ([\d.]*\d)', version)[1]
    counts, unintended = collections.Counter(), 0
    with multiprocessing.Pool(options.jobs) as pool:
        for some, problems in pool.imap(functools.partial(check, options),
                                        options.only or numbers_of(options)):
            counts += some
            unintended += len(problems)
            for problem in problems:
                print(problem, flush=True)
    for group in sorted({group for group, _ in counts}):
        print(f'{group}:', ', '.join(f'{what} ({count})' for (of, what), count
                                     in sorted(counts.items()) if of == group))
    total = sum(count for (group, _), count in counts.items() if group == 'commands')
    print(f'{total} commands, {unintended} unintended differences')
    if counts['statuses', str(REFUSED)] >= MOST_REFUSED * total:
        sys.exit('the baseline refuses too many commands; --verbose prints its errors')
    if not options.only and options.family != 'programs' and (
            not counts['also compared', 'numberings of steps']):
        sys.exit("the baseline's explorer has opened no run")
    sys.exit(unintended > 0)


if __name__ == '__main__':
    main()
