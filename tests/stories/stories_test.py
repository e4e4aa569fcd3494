#!/usr/bin/env python3
"""Compares the verdicts of generated stories with those of an independent evaluator.

A story depends only on its number and the program, so `--first N --stories 1` repeats one.
"""
import argparse
import collections
import functools
import multiprocessing
import os
import pathlib
import random
import re
import sys
import tempfile
import traceback

from changes import WINDOW, classify
from evaluator import Evaluator
from generator import SYSTEMS, Generator, inverted
from recording import Recording, text_of, words_of
from steps import NEVER, Tie

STORIES_PER_PLOT = 4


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


def compare_baseline(oracle, baseline, counts):
    run = oracle.run
    old = Recording(baseline, run.story, run.folder)
    if old.verdict == 'refused':
        return
    counts['baseline', 'accepted'] += 1
    kept = Recording(run.program, {**run.story, 'fault_semantics': '0.11'}, run.folder, False)
    if (kept.digest, kept.verdict, kept.line) != (old.digest, old.verdict, old.line):
        yield (f'fault_semantics 0.11 gives {kept.verdict}, {kept.digest}: {kept.output}\n'
               f'the baseline gives {old.verdict}, {old.digest}: {old.output}')
    if old.verdict == 'another property':
        return
    on_old = Evaluator(old)
    counts['baseline', 'contradict the evaluator'] += (
        (old.verdict, old.line) not in on_old.verdicts())
    if old.verdict != run.verdict:
        rule = classify(on_old, oracle)
        counts[f'changed by {rule}', f'{old.verdict} to {run.verdict}'] += 1
        if rule is None:
            yield f'no rule explains the change from {old.verdict}: {old.output}'
        elif rule == WINDOW and 'since' not in run.output:
            yield f'no hint of `since`, although the baseline gives {old.verdict}: {old.output}'


def compare(run, generator, baseline, counts):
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
    if (run.verdict, run.line) not in oracle.verdicts():
        yield f'the evaluator requires {sorted(oracle.verdicts())}: {sorted(oracle.findings)[:2]}'
        return
    counts['agreed', run.verdict] += 1
    yield from compare_variants(oracle, generator, counts)
    try:
        yield from compare_baseline(oracle, baseline, counts) if baseline else ()
    except Tie:
        counts['baseline', 'depend on the order within an instant'] += 1


def check_plot(options, plot_number):
    counts, reports = collections.Counter(), []
    source = random.Random(plot_number)
    with tempfile.TemporaryDirectory() as name:
        folder, plot = pathlib.Path(name), None
        while not plot:
            generator = Generator(source, list(SYSTEMS)[plot_number % len(SYSTEMS)])
            run = Recording(options.program, generator.plot(), folder)
            if not run.digest:
                return counts, [f'plot {plot_number}: {run.output}\n{text_of(run.story)}']
            try:
                plot = Evaluator(run)
            except Tie:
                pass
            except (LookupError, TypeError, AttributeError):
                problem = traceback.format_exc(limit=-1)
                return counts, [f'plot {plot_number}: {problem}{text_of(run.story)}']
        for number in range(plot_number * STORIES_PER_PLOT, (plot_number + 1) * STORIES_PER_PLOT):
            story = run.verdict == 'failed' and inverted(run.story, run.line)
            story = story or generator.with_expectations(plot)
            run = Recording(options.program, story, folder)
            if options.first <= number < options.first + options.stories:
                try:
                    problems = list(compare(run, generator, options.baseline, counts))
                except (LookupError, TypeError, AttributeError):  # the trace lacks an event
                    problems = [traceback.format_exc(limit=-1)]
                reports += [f'story {number}: {problem}\nthe program gives {run.verdict}: '
                            f'{run.output}\n{text_of(story)}' for problem in problems]
    return counts, reports


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program')
    parser.add_argument('--stories', type=int, default=180)
    parser.add_argument('--first', type=int, default=0, help="the first story's number")
    parser.add_argument('--jobs', type=int, default=1)
    parser.add_argument('--baseline', metavar='PROGRAM', help='also compare with release 0.11.0')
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
    for group in sorted({group for group, _ in counts}, key=lambda g: ('changed' not in g, g)):
        print(f'{group}:', ', '.join(f'{count} {what}' for (of, what), count
                                     in sorted(counts.items()) if of == group))
    print(f'{options.stories} stories, {disagreements} disagreements, '
          f'{sum(os.times()[:4]) * 1000 / options.stories:.0f} ms of CPU for each')
    agreed = [counts['agreed', verdict] / options.stories
              for verdict in ('pass', 'failed', 'undecided')]
    if options.stories >= 100 and (sum(agreed) < 0.9 or min(agreed) < 0.05):
        sys.exit('90% of the stories must agree, and each verdict must have 5%')
    sys.exit(disagreements > 0)


if __name__ == '__main__':
    main()
