"""The commands of the comparison with the baseline, in families.

A family maps a number to commands. They depend only on that number and on the baseline.
"""
import dataclasses
import functools
import json
import pathlib
import random
import shlex

import running
from generator import SYSTEMS
from recording import text_of
from stories_test import stories_of

RELEASED = pathlib.Path(__file__).resolve().parents[1] / 'released'
SAVE = ['--save-repro', 'saved.json']
CAMPAIGN = ['--jobs', 1, '--out', '.']
# A fact and a message that occur in most runs of a system or a scenario.
SUBJECTS = {**{name: row[1:3] for name, row in SYSTEMS.items()},
            'pbft': ('prepared', 'Prepare'), 'paxos_commit': ('voted', '*'),
            'cas_paxos': ('promised', '*'), 'fast_paxos': ('accepted', '*'),
            'groups/hosts': ('committed', 'AppendEntries'),
            'groups/multi_raft': ('committed', 'AppendEntries')}
WITH_LEADER = ('raft', 'multi_paxos')
NEMESES = ('partition delay kill process-kill power-loss pause clock bitflip truncate loss '
           'duplicate corrupt slow').split()
NEMESES_OF_NODES = ('auto partition delay process-kill power-loss pause clock disk-error disk-full '
                    'disk-stuck bitflip truncate loss duplicate').split()
NEMESES_OF_SERVERS = ['stall', 'reset', 'terminate', 'rolling-restart', 'upgrade=next',
                      'admin=compact', 'switch']
PROGRAM_TESTS = [*(('cluster', name) for name in NEMESES_OF_SERVERS + NEMESES_OF_NODES),
                 *(('bin', name) for name in NEMESES_OF_NODES), ('job', 'auto')]


@dataclasses.dataclass
class Command:
    words: list
    files: dict = dataclasses.field(default_factory=dict)
    tested: tuple = ()  # the options that name a program or a cluster
    subject: tuple = ()  # of a campaign: the words with which `run` takes its seed tokens
    earlier: tuple = ()  # the words of commands that come first, in the same folder
    has_report: bool = True  # it gets `--format json`, and its report and repros are read
    may_be_refused: bool = False  # as for a deliberate mistake

    def __post_init__(self):
        self.words = [str(word) for word in self.words]

    def __str__(self):
        return '; '.join(shlex.join(['ordain', *map(str, words)]) for words in self.lines())

    def lines(self):
        return [*self.earlier, [*self.words, *['--format', 'json'] * self.has_report, *self.tested]]


@functools.cache
def listed(baseline, what):
    return running.ordain(baseline, 'list', what, '--format', 'json', statuses=[0], cwd='/').report


def name_of(scenario):
    return scenario['path'].rpartition('scenarios/')[2].removesuffix('.json')


def bundled(baseline, number, _):
    """Each program reads its own copy of the scenario, so an edit that changes a run shows too."""
    entry = listed(baseline, 'scenarios')[number]
    tree, name = json.loads(pathlib.Path(entry['path']).read_bytes()), name_of(entry)
    yield Command(['run', name, '--seed', tree.get('seed', 1), *SAVE])
    if 'explore' in tree:
        yield Command(['explore', name, '--max-states', 5000, *SAVE])


def stories(baseline, number, folder):
    for _, run, _ in stories_of(baseline, number, folder):
        yield Command(['run', 'story.json', *SAVE], {'story.json': text_of(run.story)})


def fault_table(pick, target, message):
    """Has a row for each fault of a protocol. A row's later faults need its first one."""
    some = {'message': message, **pick([{}, {'first': 3}, {'nth': 2}, {'chance': '30%'}])}
    links = [{'loss': '30%'}, {'duplicate': '30%'}, {'corrupt': '20%'}, {'delay': ['1ms', '90ms']},
             {'bandwidth': 20000, 'queue': 4}, {'fifo': True},
             {'bursts': {'every': '100ms', 'length': '30ms', 'loss': '90%'}}]
    disks = [{'stall': '30%'}, {'torn': '100%', 'latency': '40ms'}, {'lying': '90%'},
             {'bit_rot': '30%'}, {'read_error': '50%'}, {'write_error': '10%'}, {'capacity': 5}]
    clocks = [{'jump': ['-1s', '1s']}, {'drift_ppm': [-200000, 200000]}]
    shapes = ['ring', 'random', {'isolate': target}, {'bridge': 'any'},
              {'one_way': {'from': target, 'to': 'all'}}]
    lie = {'message': pick(['PrePrepare', 'Commit']), 'from': 'n1', 'set': {'sequence': 2}}
    return [
        [{'crash': target}, {'wipe': 'crashed'}, {'restart': 'crashed'}],
        [{'crash': target, 'unsent_to': pick(['any', 'all'])}],
        [{'kill': target}, {'restart': 'all'}], [{'pause': target}, {'resume': 'paused'}],
        [{'slow': {'target': target, 'service_time': '5ms'}}],
        [{'hold': {**some, 'from': target}}, {'release': 'all'}], [{'drop': some}],
        [{'delay': {**some, 'by': ['5ms', '200ms']}}], [{'duplicate': {**some, 'by': '20ms'}}],
        [{'clock': {'target': target, 'freeze': True}}, {'clock': {'target': 'all', 'thaw': True}}],
        *([{'clock': {'target': target, **clock}}] for clock in clocks),
        *([{'partition': shape}, {'heal': 'all'}] for shape in shapes),
        *([{'link': {'from': target, **link}}] for link in links),
        *([{'disk': {'target': 'all', **disk}}, {'crash': target, 'for': '50ms'}]
          for disk in disks),
        [{'byzantine': 'any'}], [{'byzantine': {'target': 'n1', 'behaviours': []}}, {'lie': lie}],
        [{'byzantine': {'target': pick(['n1', 'n4']), 'twins': [['n2'], ['n3']]}}]]


FAULT_ROWS = fault_table(lambda options: options[0], 'any', '*')


def fault_rules(source, subject, row):
    pick, (fact, message) = source.choice, SUBJECTS[subject]
    targets = ['any', 'any', 'minority', 'majority', 'all']
    targets += ['leader', 'follower', 'followers'] * (subject in WITH_LEADER)
    first, *later = fault_table(pick, pick(targets), message)[row]
    start = source.randint(1, 400)
    trigger = {'at': f'{start}ms'}
    if 'byzantine' in first:
        trigger = pick([trigger, {'at': '0s'}])
    else:
        event = pick([{'fact': fact}, {'sent': message}, {'received': message}, {'step': 'start'}])
        trigger = pick([
            trigger, {'every': ['50ms', '400ms'], 'from': f'{start}ms', 'times': pick([0, 3])},
            {'when': {**event, 'nth': pick([1, 2]), 'times': pick([1, 3])},
             **pick([{}, {'after': ['0ms', '30ms']}])}])
        if 'jump' not in first.get('clock', ()):
            trigger.update(pick([{}, {'for': '300ms'}, {'for': ['10ms', '900ms']}]))
    return [{**trigger, **first},
            *({'at': f'{start + 200 * (i + 1)}ms', **rule} for i, rule in enumerate(later))]


def faults(_, number, __):
    """Takes the rows of the table in turn, alone or with others."""
    source, row = random.Random(f'faults {number}'), number % len(FAULT_ROWS)
    subject = 'pbft' if 'byzantine' in FAULT_ROWS[row][0] else source.choice(list(SUBJECTS))
    benign = [i for i, other in enumerate(FAULT_ROWS) if 'byzantine' not in other[0]]
    rules = [rule for each in [row, *source.sample(benign, source.choice([0, 0, 1, 2]))]
             for rule in fault_rules(source, subject, each)]
    limit = source.choice([[], [], [], ['--set', '/max_down=1']])
    yield Command(['run', subject, '--faults', 'none', '--duration', '2s', '--seed', number,
                   '--set', f'/faults={json.dumps(rules)}', '--set', '/limits/events=100000',
                   *limit, *SAVE])


def system_options(source, system):
    nemeses = NEMESES + ['byzantine'] * 6 * (system == 'pbft')
    options = [['--faults', source.choice(['auto', ','.join(source.sample(nemeses, 2))])],
               ['--loss', f'{source.randint(1, 20)}%'], ['--delay', f'{source.randint(1, 30)}ms'],
               ['--duration', f'{source.randint(1, 4)}s'], ['--set', '/buggify=20%'],
               ['--set', '/clocks/drift_ppm=[-1000,1000]']]
    if '/' not in system:
        options.append(['--nodes', source.randint(4, 7)])
    return [word for option in source.sample(options, source.randint(0, 2)) for word in option]


def systems(baseline, number, _):
    """Gives a subcommand a system, options and a seed."""
    source = random.Random(f'systems {number}')
    pick, system = source.choice, list(SUBJECTS)[number % len(SUBJECTS)]
    has_story = system in SYSTEMS or system == 'pbft'
    verb = pick(['run', 'run', 'run', 'runs', 'fuzz', 'fuzz'] + ['explore'] * has_story)
    seed = ['--seed', source.randrange(10**6)]
    mutants = [each['name'] for each in listed(baseline, 'mutants') if each['protocol'] == system]
    is_mutated = source.random() < (0.8 if verb == 'fuzz' else 0.3)  # only a failure has a token
    mutant = ['--mutant', pick(mutants)] if mutants and is_mutated else []
    scenarios = [name_of(each) for each in listed(baseline, 'scenarios')
                 if name_of(each).startswith(f'{system}/') and 'swarm' in each['name']]
    story = f'{system}/short_story' if system in SYSTEMS else 'pbft/normal_case'
    subject = pick([[system, *system_options(source, system)]] * 3 + [[pick(scenarios or [system])]]
                   + [[story, '--faults', 'auto']] * has_story) + mutant
    if verb == 'run':
        yield Command(['run', *subject, *seed, *SAVE])
    elif verb == 'runs':
        yield Command(['run', *subject, *seed, '--runs', 3, '--jobs', 1])
    elif verb == 'fuzz':
        if subject[0] == system and scenarios:  # the name would run all swarms
            subject[0] = min(scenarios, key=len)
        strategy = pick([[], ['--strategy', pick(listed(baseline, 'strategies'))['name']]])
        shrinking = pick([['--no-shrink'], ['--no-shrink'], ['--shrink-replays', 10]])
        yield Command(['fuzz', *subject, *seed, '--runs', 6, *strategy, *shrinking, *CAMPAIGN],
                      subject=subject)
    else:
        yield Command(['explore', story, *mutant, *seed, '--runs', 300, '--jobs', 1, *SAVE])


def programs(_, number, __):
    """Tests released programs, which never change, under each of their faults in turn."""
    kind, nemesis = PROGRAM_TESTS[number % len(PROGRAM_TESTS)]
    mode = random.Random(f'programs {number}').choice(['correct', 'rewrite', 'retry_sync'])
    words = ['test', '--faults', nemesis, '--seed', number + 1, '--no-store', '--no-shrink', *SAVE]
    tested = ['--cluster', RELEASED / '0.8/programs', '--var', f'mode={mode}']
    if kind == 'bin':
        words += ['-w', 'g-set', '--node-count', 2, '--time-limit', 4, '--nemesis-interval', 1]
        tested = ['--bin', '/usr/bin/python3', RELEASED / '0.8/programs/node.py', mode]
    elif kind == 'job':
        tested = ['--cluster', RELEASED / '0.12/more/job']
    elif nemesis in ('stall', 'switch'):  # this server has threads
        tested = ['--cluster', RELEASED / '0.10/cluster', '--var', 'mode=race']
    yield Command(words, tested=tested)
