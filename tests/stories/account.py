"""Derives each entry's outcome and evidence, by "The account of a story" in scenarios.md."""
import collections
import json

from faults import end_of, messages_under
from recording import ACTIONS, listed, words_of
from steps import FAULTS, NEVER

HELD, IN_PART, IDLE = 'held', 'in_part', 'not_exercised'
ROLES = {'any', 'leader', 'follower', 'majority'}
# The event that each of these faults leaves on a message.
MARKS = {'drop': {'kind': 'drop', 'cause': 'loss', 'selected': True}, 'delay': {'kind': 'hold'},
         'hold': {'kind': 'hold'}, 'duplicate': {'kind': 'duplicate'},
         'partition': {'cause': 'partition'}, 'cut': {'cause': 'partition'}}


def marked_messages(run, step):
    start, end = step.events[0], end_of(run, step.events[0]) or {'event': len(run.events)}
    return {events[0]['event'] for events in messages_under(run, step) for e in events
            if MARKS[step.verb].items() <= e.items() and start['event'] < e['event'] < end['event']}


def of_fault(oracle, step):
    run, out = oracle.run, {'outcome': {HELD}}
    if step.verb in ('heal', 'release'):
        kind, count = 'partition' if step.verb == 'heal' else 'hold', step.events[0]['event']
        starts = [e for e in run.kinds[kind] if e['event'] < count and 'strike' in e]
        if not any((end_of(run, e) or step.events[0])['event'] >= count for e in starts):
            is_single = any('#' in str(s.entry.get(kind)) for s in oracle.steps)
            out['outcome'] = {IDLE, HELD} if is_single else {IDLE}
    elif step.verb in MARKS:
        # The trace does not say which of two overlapping faults has met a message.
        marked = marked_messages(run, step)
        shared = {events[0]['event'] for other in oracle.steps if other.links and other is not step
                  for events in messages_under(run, other)}
        shared &= {events[0]['event'] for events in messages_under(run, step)}
        counts = range(len(marked - shared), len(marked | shared) + 1)
        out['outcome'] = {HELD if count else IDLE for count in counts}
        if FAULTS[step.verb] == 'link':
            out['messages'] = counts
    elif step.verb == 'link':
        if all(events[0]['event'] < step.events[0]['event']
               for events in messages_under(run, step)):
            out['outcome'] = {IDLE}
    elif not step.links and 'every' not in step.entry:
        out['servers'] = [list(step.servers)]
    return out


def is_impossible(wanted):
    """A negative size is the only contradiction in generated patterns."""
    return isinstance(wanted, dict) and (wanted.get('size') == {'<': 0} or any(
        is_impossible(part) for key, part in wanted.items() if key != '!='))


def of_never(oracle, step):
    run, pattern = oracle.run, step.entry['never']
    target = pattern.get('node', pattern.get('to' if 'received' in pattern else 'from', 'any'))
    target = oracle.servers_of_state(pattern) if 'state' in pattern else target
    named = oracle.members([word for word in listed(target) if word not in ROLES], run.worlds[0])
    servers = set(run.servers) if ROLES & set(listed(target)) else named
    first, last = step.window.time, step.end.time
    counts = range(run.count_before(first + 1), run.count_before(last) + 1)
    down = {node for node in servers if all(node in run.worlds[n].down for n in counts)}
    if is_impossible(pattern) or 'same' in words_of(pattern) and len(servers - down) < 2:
        return {'outcome': {IDLE}}
    if 'state' not in pattern:
        down |= {node for node in servers if all(node in run.worlds[n].paused for n in counts)}
    elif target == 'majority' and 2 * len(down) >= len(servers):
        down = servers
    acts = [s.begin.time for s in oracle.steps if s.verb not in ('wait', 'expect', 'never')]
    is_early = last <= min(acts)
    if down == servers or is_early and not any(e['time_ns'] < last for e in run.kinds['send']):
        return {'outcome': {IDLE}}
    return {'outcome': {IN_PART if is_early or down & named else HELD},
            'servers': [sorted(servers - down)]}


def of_expect(oracle, step):
    run, pattern = oracle.run, step.entry['expect']
    if 'state' not in pattern or oracle.servers_of_state(pattern) != 'all':
        return {'outcome': {HELD}}
    first = max(step.end.count, run.count_before(step.end.time))
    running = [sorted(set(run.servers) - world.down)
               for world in run.worlds[first:run.count_before(step.end.time + 1) + 1]]
    least = 2 if 'same' in words_of(pattern) else 0
    return {'outcome': {HELD if each == run.servers else IN_PART if len(each) >= least else IDLE
                        for each in running},
            'servers': running}


def of_vote_no(oracle, step):
    """The site must refuse a transaction before it gets the next such request."""
    if 'every' in step.entry:
        return {'outcome': {HELD, IDLE}}
    run, request = oracle.run, oracle.run.events[step.begin.count - 1]
    successor = run.following(request, 'log', node=request['node'], verb='vote_no', ends=False)
    votes = [e for e in run.events[request['event']:successor['event'] if successor else None]
             if e.get('fact') == 'voted' and e['node'] == request['node']]
    return {'outcome': {HELD if any(e['fields']['reason'] == 'refused' for e in votes) else IDLE}}


def of_entry(oracle, step):
    """Maps keys of the entry's account to the values that the rules allow."""
    run = oracle.run
    if run.verdict == 'failed' and run.line == step.line:
        return {'outcome': {'failed'}}
    # The evaluator does not follow the entries of a run that is already undecided.
    if run.verdict == 'undecided' and oracle.findings:
        if step.end.time >= min(oracle.findings).time:
            return {'outcome': {IDLE, IN_PART} | ({HELD} if step.line != run.line else set())}
    if run.verdict == 'undecided' and 'required' in step.entry and any(
            above.line == run.line < step.line and (oracle.findings or above.begin == NEVER)
            for above in oracle.steps):
        return {'outcome': {IDLE}}  # as after a skipped entry
    is_check = step.verb == 'never' or 'expect' in step.entry
    if step.begin.time > run.end or step.is_moot:
        return {'outcome': {IDLE}}
    if 'every' in step.entry and step.end == NEVER:
        return {'outcome': {IDLE, IN_PART, HELD, 'excused'} if step.verb in ACTIONS else {IN_PART}}
    if step.end == NEVER and (is_check or step.verb in FAULTS):
        return {'outcome': {IDLE, IN_PART} if 'unsent_to' in step.entry else {IDLE}}
    if step.is_excused:
        out = {'outcome': {'excused'}}
    elif step.verb in ('never', 'expect'):
        out = (of_never if step.verb == 'never' else of_expect)(oracle, step)
    elif step.verb == 'vote_no' and 'required' not in step.entry:
        out = of_vote_no(oracle, step)
    else:
        out = of_fault(oracle, step) if step.events else {'outcome': {HELD}}
    # A violation ends the run in the middle of an instant.
    if run.end in (step.begin.time, step.end.time):
        return {'outcome': out['outcome'] | {IDLE}}
    if 'every' not in step.entry:
        out['from_ns'] = [(step.begin if step.window == NEVER else step.window).time]
        if step.end != NEVER and step.verb in (*ACTIONS, 'expect', 'never'):
            out['until_ns'] = [step.end.time]
    return out


def disagreements(oracle):
    account = oracle.run.account
    if [row['entry'] for row in account] != list(range(len(oracle.steps))):
        yield 'the account must have each entry once'
    for step, row in zip(oracle.steps, account):
        for key, allowed in of_entry(oracle, step).items():
            if (sorted(row.get(key, ())) if key == 'servers' else row.get(key)) not in allowed:
                yield f'the {key} of line {step.line} must be among {allowed}: {row}'
    yield from disagreements_about_idle_entries(oracle)


def disagreements_about_idle_entries(oracle):
    """An undisturbed run is undecided by its first idle entry, or else by its first excused one."""
    run = oracle.run
    if run.verdict != 'pass' or run.has_mistake:
        return
    lines = [step.line for outcome in (IDLE, 'excused')
             for step, row in zip(oracle.steps, run.account)
             if row['outcome'] == outcome and 'disturbed' not in run.story
             and step.verb not in ('heal', 'release', 'wait')]
    if run.idle_line != next(iter(lines), None):
        yield f'the lines {lines} keep the run from passing, but its reason names {run.idle_line}'


def disagreements_of_campaign(run):
    """The account of several seeds is the sum of theirs."""
    def rows(*flags):
        return json.loads(run.run(*flags).stdout)['account']

    wanted = collections.Counter((row['entry'], row['outcome'])
                                 for seed in '123' for row in rows('--seed', seed))
    counted = {(row['entry'], each['outcome']): each['runs']
               for row in rows('--seeds', '1..3', '--jobs', '1') for each in row['outcomes']}
    if counted != wanted:
        yield f'the account of the seeds 1 to 3 must be {dict(wanted)}, but is {counted}'
