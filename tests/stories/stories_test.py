#!/usr/bin/env python3
"""Compares the verdicts of generated stories with those of an independent evaluator.

A story depends only on its number and the program, so `--first N --stories 1` repeats one.
"""
import argparse
import collections
import contextlib
import functools
import multiprocessing
import os
import pathlib
import random
import re
import sys
import tempfile
import traceback

import account
from alterations import ALTERATIONS, altered
from evaluator import Evaluator
from generator import SYSTEMS, Generator, inverted
from recording import Recording, text_of, words_of
from steps import NEVER, Tie

STORIES_PER_PLOT = 4
USUAL_STORIES = 180  # these are also altered


def without_names(oracle):
    """The story with servers for the names that have them in time, and without unused names."""
    entries = []
    for step in oracle.steps:
        entry = dict(step.entry)
        for key in sorted(entry.keys() & {'expect', 'never', 'crash', 'kill', 'restart', 'pause',
                                          'resume', 'wipe', 'slow', 'to'}):
            uses_names = oracle.names.keys() & set(words_of(entry[key]))
            if uses_names and oracle.named_at(entry[key])[:2] <= step.due[:2] < NEVER[:2]:
                entry[key] = oracle.unnamed(entry[key])
        entries.append(entry)
    if entries != oracle.run.story['events']:
        words = words_of(entries)
        entries = [{key: value for key, value in entry.items()
                    if key != 'name' or words.count(value) > 1} for entry in entries]
    return {**oracle.run.story, 'events': entries}


def with_other_keys(value, keys, parent=None):
    if isinstance(value, dict):
        has_keys = parent in ('put', 'cas', 'write', 'values', 'expect')
        return {keys.get(key, key) if has_keys else key: with_other_keys(part, keys, key)
                for key, part in value.items()}
    if isinstance(value, list):
        return [with_other_keys(part, keys, parent) for part in value]
    return keys.get(value, value) if parent in ('get', 'read', 'key', 'move', 'split') else value


def compare_variants(oracle, generator, counts):
    run = oracle.run
    variants = {'names replaced': without_names(oracle)}
    if 'put' in generator.actions and generator.keys != list('xyz'):
        # A key that looks like a number is placed by that number, and any other by its first use.
        is_placed = not generator.roles or 'clients' in run.story
        keys = {key: new for key, new in zip(generator.keys, 'qpr')
                if not (is_placed and re.match(r'k?\d', key))}
        variants['keys renamed'] = with_other_keys(run.story, keys)
    for what, story in variants.items():
        if story != run.story:
            counts['variants', what] += 1
            other = Recording(run.program, story, run.folder, traced=False)
            # A server may show at once what a name shows only in the run: it cannot happen.
            if other.verdict == 'refused' and what == 'names replaced':
                counts['variants', 'refused'] += 1
            elif (other.verdict, other.line) != (run.verdict, run.line):
                yield f'with {what}, the verdict is {other.verdict}: {other.output}'


def compare(run, generator, counts):
    """Yields the disagreements about one story."""
    if run.verdict == 'another property':
        counts['not checked', 'decided by another property'] += 1
        return
    if not run.digest:
        yield 'the story is valid'
        return
    try:
        oracle = Evaluator(run)
    except Tie:
        counts['not checked', 'depend on the order within an instant'] += 1
        return
    if not oracle.is_in_scope():
        counts['not checked', 'disturbed, with an entry that cannot happen'] += 1
        return
    if (run.verdict, run.line) not in oracle.verdicts():
        yield f'the evaluator requires {sorted(oracle.verdicts())}: {sorted(oracle.findings)[:2]}'
        return
    counts['agreed', run.verdict] += 1
    counts.update(('entries', row['outcome']) for row in run.account)
    yield from account.disagreements(oracle)
    if run.story['seed'] % 16 == 0:
        counts['variants', 'campaigns'] += 1
        yield from account.disagreements_of_campaign(run)
    yield from compare_variants(oracle, generator, counts)


def try_alterations(run, counts):
    for alteration in ALTERATIONS:
        given = altered(run.story, alteration)
        if given == run.story:
            continue
        other = Recording(run.program, run.story, run.folder, given=given)
        if other.digest and other.verdict != 'another property':
            counts['altered', alteration.__name__] += 1
            with contextlib.suppress(Tie):
                is_noticed = (other.verdict, other.line) not in Evaluator(other).verdicts()
                counts['noticed', alteration.__name__] += is_noticed


class BadPlot(Exception):
    """The program refuses a plot, or its trace lacks an event."""


def stories_of(program, plot_number, folder):
    """Yields the number, the Recording and the Generator of each story of a plot."""
    source, plot = random.Random(plot_number), None
    while not plot:
        generator = Generator(source, list(SYSTEMS)[plot_number % len(SYSTEMS)])
        run = Recording(program, generator.plot(), folder)
        if not run.digest:
            raise BadPlot(f'{run.output}\n{text_of(run.story)}')
        try:
            plot = Evaluator(run)
        except Tie:
            pass
        except (LookupError, TypeError, AttributeError) as error:
            raise BadPlot(traceback.format_exc(limit=-1) + text_of(run.story)) from error
    for number in range(plot_number * STORIES_PER_PLOT, (plot_number + 1) * STORIES_PER_PLOT):
        story = run.verdict == 'failed' and inverted(run.story, run.line)
        run = Recording(program, story or generator.with_expectations(plot), folder)
        yield number, run, generator


def check_plot(options, plot_number):
    counts, reports = collections.Counter(), []
    with tempfile.TemporaryDirectory() as folder:
        try:
            stories = list(stories_of(options.program, plot_number, pathlib.Path(folder)))
        except BadPlot as problem:
            return counts, [f'plot {plot_number}: {problem}']
        for number, run, generator in stories:
            if options.first <= number < options.first + options.stories:
                try:
                    problems = list(compare(run, generator, counts))
                    if number < USUAL_STORIES and not problems and 'disturbed' not in run.story:
                        try_alterations(run, counts)
                except (LookupError, TypeError, AttributeError):  # the trace lacks an event
                    problems = [traceback.format_exc(limit=-1)]
                reports += [f'story {number}: {problem}\nthe program gives {run.verdict}: '
                            f'{run.output}\n{text_of(run.story)}' for problem in problems]
    return counts, reports


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program')
    parser.add_argument('--stories', type=int, default=USUAL_STORIES)
    parser.add_argument('--first', type=int, default=0, help="the first story's number")
    parser.add_argument('--jobs', type=int, default=1)
    options = parser.parse_args()
    plots = range(options.first // STORIES_PER_PLOT,
                  (options.first + options.stories - 1) // STORIES_PER_PLOT + 1)
    counts, disagreements = collections.Counter(), 0
    with multiprocessing.Pool(options.jobs) as pool:
        for some, reports in pool.imap(functools.partial(check_plot, options), plots):
            counts += some
            disagreements += len(reports)
            for report in reports:
                print(report, flush=True)
    for group in sorted({group for group, _ in counts}):
        print(f'{group}:', ', '.join(f'{count} {what}' for (of, what), count
                                     in sorted(counts.items()) if of == group))
    print(f'{options.stories} stories, {disagreements} disagreements, '
          f'{sum(os.times()[:4]) * 1000 / options.stories:.0f} ms of CPU for each')
    agreed = [counts['agreed', verdict] / options.stories
              for verdict in ('pass', 'failed', 'undecided')]
    if options.stories >= 100 and (sum(agreed) < 0.9 or min(agreed) < 0.05):
        sys.exit('90% of the stories must agree, and each verdict must have 5%')
    if options.first == 0 and options.stories >= USUAL_STORIES and not all(
            counts['noticed', alteration.__name__] for alteration in ALTERATIONS):
        sys.exit('the evaluator must notice each alteration')
    sys.exit(disagreements > 0)


if __name__ == '__main__':
    main()
