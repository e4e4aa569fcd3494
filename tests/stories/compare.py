#!/usr/bin/env python3
"""Gives two programs the same commands, and fails if a failure that the baseline has saved, as a
repro or a seed token, does not recur.

It counts the commands whose statuses, JSON keys, digests, counts, or numbers of events and steps
differ. With --strict, each such difference fails, and so does one in any output or saved file.
"""
import argparse
import collections
import dataclasses
import functools
import multiprocessing
import pathlib
import sys
import tempfile
import traceback

import commands
import outputs
import running
import subcommands
from commands import Command
from observation import Observation, differences

# Each family's numbers in full, and in the smallest sample. A number of `stories` has four stories.
SIZES = {'stories': (5000, 9), 'faults': (4000, len(commands.FAULT_ROWS)), 'systems': (3000, 30),
         'programs': (4 * len(commands.PROGRAM_TESTS), len(commands.NEMESES_OF_SERVERS)),
         'subcommands': (10 * len(subcommands.ROWS), len(subcommands.ROWS))}
MOST_REFUSED = 0.2
REFUSED = 2


class Comparison:
    def __init__(self, options, command, folder, is_strict=False):
        self.options, self.command, self.folder = options, command, folder
        if is_strict:
            self.old, self.new = map(self.observe_strictly, options.installations)
        else:
            self.old, self.new = (Observation(program, command, folder, options.engine)
                                  for program in (options.baseline, options.program))
        self.differences = differences(self.old, self.new)

    def observe_strictly(self, installation):
        with installation.at(self.folder.with_name('ordain')) as program:
            return Observation(program, self.command, self.folder, self.options.engine,
                               self.options.masks)

    def loses_a_failure(self):
        was, now = ({each['property'] for each in run.report.get('violations', ())}
                    for run in (self.old, self.new))
        return bool(was - now)

    def saved_runs(self):
        for text in self.old.repros[:2]:
            yield Command(['replay', 'old.json'], {'old.json': text}, self.command.tested)
        for failure in self.old.report.get('failures', [])[:2] if self.command.subject else ():
            if '-' in failure.get('seed_token', ''):
                yield Command(['run', *self.command.subject, '--seed', failure['seed_token']])

    def __str__(self):
        lines = [f'  {path} {what}' for path, what in self.differences.items()]
        story = self.command.files.get('story.json', '') * ('story.json' in self.command.words)
        return '\n'.join([str(self.command), *lines[:8], story,
                          self.new.errors if self.new.status != self.old.status else '']).strip()


def compare(options, command, folder, counts):
    """Yields the unintended differences of a command and of the runs that it saves."""
    first = Comparison(options, command, folder, options.strict)
    if command.may_be_refused:
        counts['doubtful commands', f'status {first.old.status}'] += 1
    else:
        counts['commands', command.words[0]] += 1
        counts['statuses', str(first.old.status)] += 1
    if options.strict:
        counts['also compared', 'warnings'] += 'warning' in first.old.errors
        counts['also compared', 'files'] += first.old.saved_files
    counts['also compared', 'numberings of steps'] += 'explorer/steps' in first.old.values
    counts.update(('runs with faults', kind) for kind in first.old.report.get('faults', ()))
    if options.verbose:
        print(f'{command}: status {first.old.status}\n{first.old.errors}'.strip(), flush=True)
    must_work = options.family == 'subcommands' and not command.may_be_refused
    if must_work and first.old.status == REFUSED:
        yield f'{command} is refused, so it compares no report: {first.old.errors}'
    if first.differences and options.strict:
        yield str(first)
        return
    if first.differences:
        counts['changed', f'status {first.old.status} to {first.new.status}'
               if first.old.status != first.new.status else 'report'] += 1
        if options.verbose:
            print(first, flush=True)
    for saved in first.saved_runs():
        counts['also compared', 'repros' if saved.files else 'seed tokens'] += 1
        # A later engine rightly adds that the saved run has old rules.
        is_strict = options.strict and options.has_same_engine
        again = Comparison(options, saved, folder, is_strict)
        if again.loses_a_failure() or (is_strict and again.differences):
            yield f'{command} in the baseline, and then {again}'


def commands_of(options, number, folder):
    module = subcommands if options.family == 'subcommands' else commands
    for command in getattr(module, options.family)(options.baseline, number, folder):
        yield command
        if options.strict and command.has_report:
            yield dataclasses.replace(command, has_report=False)  # as text


def check(options, number):
    counts, problems = collections.Counter(), []
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        folder.chmod(0o755)  # as root, the grader runs programs as another user
        try:
            for command in commands_of(options, number, folder):
                problems += compare(options, command, folder / 'scratch', counts)
        except Exception:  # a hang or a malformed answer must name its number too
            problems.append(traceback.format_exc(limit=-1))
    return counts, [f'{options.family} --only {number}: {problem}' for problem in problems]


def numbers_of(options):
    if options.family == 'bundled':
        return range(0, len(commands.listed(options.baseline, 'scenarios')), options.part)
    full, least = SIZES[options.family]
    return range(max(full // options.part, least))


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ('program', 'baseline'):
        parser.add_argument(name, type=lambda path: pathlib.Path(path).resolve())
    parser.add_argument('family', choices=['bundled', *SIZES])
    parser.add_argument('--part', type=int, default=1, help='divides the number of commands')
    parser.add_argument('--only', type=int, nargs='+', metavar='NUMBER')
    parser.add_argument('--jobs', type=int, default=1)
    parser.add_argument('--verbose', action='store_true', help='print each command')
    parser.add_argument('--strict', action='store_true', help='also compare output and files')
    options = parser.parse_args()
    if options.family == 'subcommands' and not options.strict:
        parser.error('the family "subcommands" compares output, so it needs --strict')
    return options


def prepare(options, folder):
    programs = options.baseline, options.program
    old, new = (outputs.VERSION.match(running.ordain(each, '--version', statuses=[0]).stdout)
                for each in programs)
    options.engine, options.has_same_engine = old['engine'], old['engine'] == new['engine']
    if not options.strict:
        return
    if missing := {name for each in programs for name in subcommands.without_generator(each)}:
        sys.exit(f'subcommands.py generates no command for: {", ".join(sorted(missing))}')
    options.masks = outputs.REAL_TIMES + outputs.version_masks(old, new)
    options.installations = [outputs.Installation(program, folder / str(i))
                             for i, program in enumerate(programs)]


def compare_all(options):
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
    total_doubtful = sum(count for (group, _), count in counts.items()
                         if group == 'doubtful commands')
    print(f'{total + total_doubtful} commands, {unintended} unintended differences')
    if total and counts['statuses', str(REFUSED)] >= MOST_REFUSED * total:
        sys.exit('the baseline refuses too many commands; --verbose prints its errors')
    if not options.only and options.family not in ('programs', 'subcommands') and (
            not counts['also compared', 'numberings of steps']):
        sys.exit("the baseline's explorer has opened no run")
    sys.exit(unintended > 0)


def main():
    options = parse_options()
    with tempfile.TemporaryDirectory() as folder:
        prepare(options, pathlib.Path(folder))
        compare_all(options)


if __name__ == '__main__':
    main()
