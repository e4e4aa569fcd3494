"""Runs a command, and keeps all of its result that does not depend on real time.

Wording counts only in the strict comparison.
"""
import array
import collections
import contextlib
import http.client
import json
import os
import re
import shutil
import subprocess

import outputs
import running

# Other strings are sentences or paths, so only their keys count.
NAMES = set('''digest original_digest fingerprint part_of verdict property rule outcome seed
    first_seed last_seed node kind kinds mutant protocol scenario strategy cut_by unchecked
    old_rules'''.split())
MEASUREMENTS = re.compile(r'.*/(wall_ms|\w+_per_second|bytes_per_state)$')
# These lists hold the lines in which a report describes a step.
WORDING = re.compile(r'.*/(reports|key_reports|changes)/')
MOST_OPENED_EVENTS = 200_000
SHOWN_BYTES = 60  # on each side of a line's first difference
MOST_SECONDS = 1200  # a command that takes longer is taken to hang


def flatten(value, path, out):
    """Maps the path of each key to its values. The elements of a list share their path."""
    values = out[path]
    if isinstance(value, dict):
        for key, part in value.items():
            flatten(part, f'{path}/{key}', out)
    elif isinstance(value, list):
        for part in value:
            flatten(part, path, out)
    elif isinstance(value, str) and path.rpartition('/')[2] not in NAMES:
        if path == 'report/reasons/text':  # no key has the deciding line of a story
            values += re.findall(r'^(?:story: )?(line \d+)', value)
    elif not MEASUREMENTS.match(path) and not WORDING.match(path):
        values.append(value)


def explorer_steps(program, scenario, folder):
    """Returns the explorer's numbering of a run's steps, which links store."""
    # A server simulates natively if its folder has the scenario of a library.
    folder.mkdir()
    (folder / 'index.html').touch()
    (folder / 'library.json').write_text('{"protocol": "libraft", "nodes": 3}')
    with subprocess.Popen([program, 'serve', folder, '--port', '0'], cwd=folder, text=True,
                          env={**os.environ, 'ORDAIN_PAGE': str(folder)},
                          stdout=subprocess.PIPE) as server:
        try:
            port = int(re.match(r'http://127\.0\.0\.1:(\d+)/', server.stdout.readline())[1])

            def ask(*request):
                connection = http.client.HTTPConnection('127.0.0.1', port, timeout=MOST_SECONDS)
                connection.request(*request, headers={'Content-Type': 'application/json'})
                with contextlib.closing(connection), connection.getresponse() as response:
                    assert response.status == 200, response.read()
                    return response.read()

            opened = json.loads(ask('POST', '/cores/a',
                                    json.dumps({'do': 'open', 'scenario': scenario})))
            if not (events := opened.get('events')):
                return {'explorer/refused': []}
            columns = ask('GET', f'/cores/a/columns/0-{events - 1}')
        finally:
            server.kill()
    return {'explorer/digest': [opened['digest']], 'explorer/steps': [opened['steps']],
            'explorer/time_of_event': array.array('d', columns[:8 * events]).tolist(),
            'explorer/step_of_event': array.array('I', columns[8 * events:12 * events]).tolist()}


def environment(folder):
    """Progress lines depend on real time, so they are as rare as the program allows."""
    out = {**os.environ, 'XDG_CACHE_HOME': str(folder / 'cache'), 'ORDAIN_PROGRESS_MS': '60000'}
    for name in 'ORDAIN_PAGE', 'ORDAIN_CHART_JS', 'ORDAIN_SPEED_ADVICE':
        out.pop(name, None)
    return out


class Observation:
    """The result of a Command. `scratch` is emptied first, so that no cache serves two programs.

    With `masks`, the observation is strict.
    """

    def __init__(self, program, command, scratch, engine, masks=None):
        shutil.rmtree(scratch, ignore_errors=True)
        folder = scratch / 'work'
        folder.mkdir(parents=True)
        for name, text in command.files.items():
            (folder / name).write_text(text, encoding='utf-8')
        self.values, self.report, self.repros = collections.defaultdict(list), {}, []
        streams = []
        for words in command.lines():
            # Pipes of text would translate the ends of lines.
            with open(scratch / 'stdout', 'w+b') as out, open(scratch / 'stderr', 'w+b') as errors:
                self.status = running.ordain(
                    program, *words, cwd=folder, env=environment(scratch), timeout=MOST_SECONDS,
                    input='', stdout=out, stderr=errors).returncode
            self.values['status'].append(self.status)
            streams += [(name, (scratch / name).read_bytes()) for name in ('stdout', 'stderr')]
        output, self.errors = (data.decode(errors='replace') for _, data in streams[-2:])
        if masks:
            self.saved_files = sum(each.is_file() for each in folder.rglob('*')) - len(command.files)
            parts = [*streams, *outputs.saved_files(folder, program)]
            live = outputs.LIVE_TIMES if command.words[:1] == ['live'] else []
            for name, lines in outputs.lines_of(parts, masks + live):
                self.values[name] += lines
        if command.has_report:
            self.read_report(output, program, command, folder, engine)

    def read_report(self, output, program, command, folder, engine):
        own_rules = ('old_rules', engine)  # for the baseline, they are not old
        self.report = json.loads(output or '{}', object_pairs_hook=lambda pairs: dict(
            pair for pair in pairs if pair != own_rules))
        flatten(self.report, 'report', self.values)
        self.repros = [path.read_text(encoding='utf-8') for path in sorted(folder.glob('*.json'))
                       if path.name not in command.files]
        for text in self.repros:
            flatten(json.loads(text)['repro'], 'repro', self.values)
        if self.repros and not command.tested and 'digest' in self.report and (
                self.report['events'] <= MOST_OPENED_EVENTS):
            self.values.update(explorer_steps(program, self.repros[0], folder / 'served'))


def excerpts(was, now):
    """Takes two lists of at most one value, and shortens lines to where they differ."""
    if not all(each and isinstance(each[0], bytes) for each in (was, now)):
        return was, now
    at = len(os.path.commonprefix(was + now))
    return (each[0][max(at - SHOWN_BYTES, 0):at + SHOWN_BYTES] for each in (was, now))


def differences(old, new):
    """Maps each path that differs between two Observations to its first difference."""
    out = {}
    for path in {**old.values, **new.values}:
        was, now = old.values.get(path), new.values.get(path)
        if was is None or now is None:
            out[path] = 'is new' if was is None else 'is missing'
        elif was != now:
            at = next(i for i in range(len(was) + 1) if was[i:i + 1] != now[i:i + 1])
            place = f'at index {at} ' if len(was) > 1 else ''
            out[path] = '{}was {}, and is {}'.format(place, *excerpts(was[at:at + 1],
                                                                      now[at:at + 1]))
    return out
