"""The family of the strict comparison that gives commands to every subcommand.

Each row is tried in each of its subcommand's forms of output, then with random options, and then
with mistakes. No command starts a server: `serve` always has --write.
"""
import dataclasses
import functools
import json
import random
import shlex
import string

import running
from commands import RELEASED, Command

# The files of an older release have old rules for both programs, even if their engines differ.
PLACES = {'old': RELEASED / '0.12', 'histories': RELEASED.parent / 'histories',
          'programs': RELEASED / '0.8/programs'}
FILES = {name: json.dumps(tree) for name, tree in {
    'story.json': {'protocol': 'raft', 'nodes': 3, 'seed': 1, 'events': [
        {'put': {'x': 1}}, {'crash': 'leader', 'for': '200ms'}, {'drop': {'message': 'TimeoutNow'}},
        {'get': 'x', 'expect': 1}]},
    'unmet.json': {'protocol': 'raft', 'nodes': 3, 'seed': 1, 'events': [
        {'put': {'x': 1}}, {'get': 'x', 'expect': 2}]},
    'wrong.json': {'protocol': 'raft', 'nodez': 3, 'duration': 'soon', 'faults': [{'crash': 'n9'}]},
    'alone.json': {'protocol': 'ping', 'nodes': 1, 'seed': 1, 'duration': '20ms',
                   'liveness': False}}.items()}
FILES |= {'cut.json': '{"protocol": "raft",\n "nodes": [', 'secret': 'a secret for this course\n',
          'flaky.sh': 'byte=$(od -An -N1 -tu1 /dev/urandom)\necho "$byte"\n[ "$byte" -gt 99 ]\n'}

TEXT = ['', '--color always']
REPORT = [*TEXT, '--quiet', '--format json', '--format json --quiet']
NODE = '--bin /usr/bin/python3 --arg -S --arg $programs/node.py'
TEST = f'-w g-set --node-count 2 --time-limit 2 --seed $seed {NODE}'
CAMPAIGN = '$old/campaign.json --seed 1 --runs 24'
SHARDS = '; '.join(f'fuzz {CAMPAIGN} --jobs 1 --shard {k}/2 --report shards/' for k in (0, 1))
PACKAGE = 'package $old/more/lab/lab.json --secret-file secret --lang python'
SUBMISSION = '$old/more/lab --submission $old/more/submissions/hw1_blue_node.py'
SETTINGS = ['--nodes 5', '--loss 5%', '--delay 1ms..9ms', '--faults crash,partition',
            '--faults pause,bitflip', '--set /buggify=20%']
OUTPUTS = ['--trace t.ndjson', '--trace t.perfetto.json', '--trace t.shiviz.log', '--trace t.mmd',
           '--history h.edn', '--report r.html', '--html run.html', '--save-repro saved.json']


@dataclasses.dataclass
class Subcommand:
    rows: list  # in "A; B", the whole command A comes first, and B has this subcommand's arguments
    forms: list = dataclasses.field(default_factory=lambda: REPORT)
    options: list = dataclasses.field(default_factory=list)
    always: str = ''
    others: tuple = ()  # arguments that are tried once, and may be refused


SUBCOMMANDS = {
    'run': Subcommand(
        ['story.json', 'unmet.json', '$system --seed $seed --duration 1s',
         'raft/leader_crash --state n1 --at 1s', 'ping/happy --verbose', 'mapreduce/short_story',
         '$old/repros/placed_crash.json --why',
         'story.json --seeds 1..3 --jobs 1', 'story.json unmet.json',
         'story.json --sweep nodes=3,5 --runs 2 --jobs 1',
         'raft --duration 1s --faults crash --compare raft,multi_paxos --seeds 1..2 --jobs 1',
         'story.json --set /limits/events=20'],
        options=[*SETTINGS, *OUTPUTS, '--verify', '--timeline', '--junit j.xml', '--format csv'],
        others=('wrong.json', 'cut.json', 'story.json --seeds 1..2 --jobs 1 --format csv',
                'story.json --sweep nodes=3,5 --runs 2 --jobs 1 --format csv',
                'story.json --compare raft,multi_paxos --runs 2 --jobs 1 --format csv',
                *(f'unmet.json {each}' for each in OUTPUTS))),
    'test': Subcommand(
        [f'{TEST} --arg correct', f'{TEST} --arg rewrite --faults kill --runs 3',
         '--cluster $programs --var mode=correct --time-limit 2 --seed $seed',
         '--cluster $old/more/job --seed $seed', '--runs 5 -- sh flaky.sh', '-- sh -c "exit 3"',
         '--bin /usr/bin/false'],
        options=['--no-store', '--junit j.xml', '--save-scenario s.json', '--verify',
                 '--faults partition', '--history h.edn', '--log-stderr'],
        always='--jobs 1 --shrink-replays 3'),
    'replay': Subcommand(
        ['$old/repros/px.promise_volatile.json', '$old/more/repros/explore_raft.json --expect-pass',
         'run unmet.json --save-repro bug.json; bug.json',
         'run story.json --save-repro pass.json; pass.json --nodes 5',
         '$old/more/job_repro.json --cluster $old/more/job --lenient',
         f'fuzz {CAMPAIGN} --no-shrink --jobs 1; ordain-failures'],
        options=[*OUTPUTS, '--strict', '--timeline', '--why', '--state n1', '--verbose'],
        others=('$old/recording', '$old/recording --state n1 --format json')),
    'explore': Subcommand(
        ['$system --max-states 300', 'paxos --mutant px.ignore_accepted --max-states 1000',
         '$system/short_story --runs 20 --jobs 1', '2pc --depth 4',
         'story.json --mutant rf.log_volatile --runs 60 --jobs 1'],
        options=['--save-repro saved.json', '--report r.html', '--all', '--order depth_first']),
    'fuzz': Subcommand(
        ['$system/swarm --seed $seed --runs 4', f'{CAMPAIGN} --shrink-replays 10',
         f'{CAMPAIGN} --shard 0/2 --report shards/', 'story.json unmet.json --runs 3 --no-shrink',
         f'fuzz {CAMPAIGN} --jobs 1 --no-shrink --resume r; {CAMPAIGN} --no-shrink --resume r'],
        options=[*SETTINGS, '--verify', '--until-failure', '--junit j.xml', '--out found',
                 '--report r.html', '--strategy random'],
        always='--jobs 1'),
    'merge': Subcommand(
        [f'{SHARDS}; shards', '$old/shards'],
        options=['--junit j.xml', '--out found', '--report r.html'],
        always='--jobs 1 --shrink-replays 10', others=('$old/shards/shard-0-of-2',)),
    'shrink': Subcommand(
        ['$old/repros/px.promise_volatile.json', 'unmet.json', 'story.json'],
        options=['--out small.json', '--diagram', '--verbose', '--steps 0', '--report r.html'],
        always='--jobs 1 --replays 20'),
    'list': Subcommand(
        ['', '$system', 'vote_once', 'mutants vote', 'protocols', 'stories', 'scenarios',
         'properties', 'faults', 'workloads', 'actions', 'strategies'], options=['--long']),
    'validate': Subcommand(
        ['story.json', '$system', '$old/more/lab/lab.json', '$old/more/job/cluster.json'],
        options=SETTINGS,
        others=('$system --print', *(f'wrong.json cut.json unmet.json {each}' for each in REPORT))),
    'check': Subcommand(
        ['$histories/holds_jepsen_history.edn', '$histories/violated_jepsen_history.edn',
         '$histories/violated_elle_append.edn', '$histories/unknown_initial.edn',
         '$old/results', '$histories/holds_pretty.json $histories/violated_pretty.json'],
        options=['--report r.html', '--property sequential', '--max-steps 2', '--order file'],
        always='--jobs 1', others=('$history', '$histories', '$histories --format json')),
    'new': Subcommand(['a.json', 'a.json --story --protocol $system', 'my_kv', 'db --cluster'],
                      others=('story.json',)),
    'lab': Subcommand(['list', 'new at-most-once --lang python', 'new paxos --lang go --out own'],
                      others=(PACKAGE, f'{PACKAGE} --format json')),
    'grade': Subcommand(
        [SUBMISSION, f'{SUBMISSION} --secret-file secret', 'lab new break-it; break-it',
         '$old/more/lab --class $old/more/submissions --gradebook $old/more/roster.csv '
         '--secret-file secret'],
        options=['--test 1', '--reveal', '--out marks'],
        always='--jobs 1 --no-shrink',
        others=(f'{SUBMISSION} --format junit', f'{SUBMISSION} --format gradescope')),
    'serve': Subcommand(['--write site', '$system --write one.html', 'story.json --write site'],
                        [''], others=('--write site --bin /usr/bin/true',)),
    'live': Subcommand(['alone.json'], others=('wrong.json',)),
    'complete': Subcommand(['-- ""', '-- run --', '-- run $system/', '-- fuzz raft --mutant ""',
                            '-- run story.json --set /'], ['']),
    'manual': Subcommand(['', '--of run'], [''])}
ROWS = [(name, row) for name, each in SUBCOMMANDS.items() for row in each.rows]
SYSTEMS = 'raft paxos 2pc 3pc hashing sharding mapreduce spark'.split()


@functools.cache
def offered(program, *words):
    """Returns what the program completes the last word to."""
    done = running.ordain(program, 'complete', '--', *words, statuses=[0])
    return [line.partition('\t')[0] for line in done.stdout.splitlines()]


def without_generator(program):
    names = offered(program, '')
    assert names, f'{program} lists no subcommand'
    return [name for name in names if name not in SUBCOMMANDS]


def with_options(words, options):
    end = words.index('--') if '--' in words else len(words)
    return [*words[:end], *options, *words[end:]]


def mistakes(source, words, flags):
    def misspelt(word):
        at = source.randrange(len(word) // 2, len(word))
        return word[:at] + 'q' + word[at + 1:]

    at = source.randrange(len(words))
    yield [*words[:at], misspelt(words[at] or '?'), *words[at + 1:]]
    for flag in source.sample(flags, min(len(flags), 2)):
        yield with_options(words, source.choice([[flag, '?'], [flag, '-1'], [misspelt(flag)]]))


def subcommands(baseline, number, _):
    source = random.Random(f'subcommands {number}')
    name, row = ROWS[number % len(ROWS)]
    subcommand = SUBCOMMANDS[name]
    values = {**PLACES, 'system': source.choice(SYSTEMS), 'seed': source.randrange(1000),
              'history': source.choice(sorted(PLACES['histories'].iterdir()))}

    def split(text):
        return [string.Template(word).substitute(values) for word in shlex.split(text)]

    *earlier, arguments = map(split, row.split('; '))
    plain = [name, *split(subcommand.always), *arguments]
    command = functools.partial(Command, files=FILES, earlier=earlier, has_report=False)
    for form in subcommand.forms:
        yield command(with_options(plain, split(form)))
    for count in (1, 2)[:len(subcommand.options)]:
        options = [source.choice(subcommand.forms), *source.sample(subcommand.options, count)]
        yield command(with_options(plain, split(' '.join(options))), may_be_refused=True)
    for words in mistakes(source, plain, offered(baseline, name, '--')):
        yield command(words, may_be_refused=True)
    if row == subcommand.rows[0]:
        for each in subcommand.others:
            yield command([name, *split(subcommand.always), *split(each)], earlier=(),
                          may_be_refused=True)
        for words in [name, '--help'], [name, '-h'], ['manual', '--of', name]:
            yield Command(words, has_report=False)
    if number == 0:
        for words in ['--version'], ['--help'], ['-h'], ['help', 'run'], [], ['story.json']:
            yield command(words, may_be_refused=True)
