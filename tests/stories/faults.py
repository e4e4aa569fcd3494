"""Rule 2, after the injection: a fault lasts for its `for`, and affects exactly its messages."""
import collections
import itertools
import math

from steps import FAULTS, NEVER, Finding, ns

NETWORK_FAULTS = ('partition', 'hold', 'link')
ENDINGS = {'crash': ['start'], 'pause': ['resume', 'crash'], 'partition': ['heal'],
           'hold': ['release'], 'link': ['link'], 'slow': ['slow']}


def end_of(run, start):
    """The event that ends a fault's event, or None. Another fault may restart or resume a node."""
    keys = {'node', 'strike'} if start['kind'] in NETWORK_FAULTS else {'node'}
    return next((e for e in run.events[start['event'] + 1:]
                 if e['kind'] in ENDINGS[start['kind']] and 'peer' not in e
                 and all(e.get(key, start[key]) == start[key] for key in start.keys() & keys)),
                None)


def links_between(sides, is_one_way):
    pairs = [sides] if is_one_way else itertools.permutations(sides, 2)
    return {(a, b) for senders, receivers in pairs for a in senders for b in receivers if a != b}


def wrong_lengths(run, steps):
    """Yields the time and the Step of each fault that ends before or after its `for`."""
    for step in steps:
        for start in step.events if FAULTS.get(step.verb) in ENDINGS else ():
            # Faults of one node overlap until the last one ends.
            peers = [s for s in steps if s is step or start['kind'] not in NETWORK_FAULTS and any(
                (e['kind'], e.get('node')) == (start['kind'], start['node']) for e in s.events)]
            due = start['time_ns'] + ns(step.entry['for']) if 'for' in step.entry else math.inf
            end = end_of(run, start)
            time = end['time_ns'] if end else run.end
            is_own = end and end.get('name') == step.entry['name'] and not any(
                s.entry.get('end') == step.entry['name'] for s in steps)
            if len(peers) == 1 and (time > due or is_own and time < due):
                yield min(time, due), step


def messages_under(run, step):
    """The events of each message that is sent on the fault's links while it lasts, or in flight."""
    subject, start = step.entry[step.verb], step.events[0]
    wanted = subject.get('message') if isinstance(subject, dict) else None
    end = end_of(run, start) or {'event': math.inf}
    for (*link, _), events in run.messages.items():
        before = collections.Counter(e['kind'] for e in events if e['event'] < start['event'])
        if (tuple(link) in step.links and wanted in (None, events[0]['type'])
                and events[0]['event'] < end['event']
                and before['deliver'] + before['drop'] <= before['duplicate']):
            yield events


def culprit(event):
    """The verbs of which one must have caused this event of a message."""
    if event['kind'] != 'drop':
        return {'duplicate': ['duplicate'], 'hold': ['hold', 'delay']}.get(event['kind'])
    return {'partition': ['partition', 'cut'],
            'loss': ['drop' if 'selected' in event else 'link']}.get(event['cause'])


def is_held(run, send):
    return any(send['node'] in start.get('side', ()) and start['event'] < send['event']
               < (end_of(run, start) or {'event': math.inf})['event']
               for start in run.kinds['hold'])


def escapes(run, step, events):
    """Whether a message that was sent under the fault has arrived as if there were none."""
    arrival = next((e for e in events if e['kind'] == 'deliver'), None)
    if not arrival or events[0]['event'] < step.events[0]['event']:
        return False
    if step.verb == 'hold':
        return arrival['event'] < (end_of(run, step.events[0]) or {'event': math.inf})['event']
    if FAULTS[step.verb] == 'link' and is_held(run, events[0]):
        return False  # only a lie selects held messages
    if step.verb == 'delay':
        return arrival['time_ns'] < events[0]['time_ns'] + ns(step.entry['delay']['by'])
    if step.verb == 'duplicate':
        return all(e['kind'] != 'duplicate' for e in events)
    if step.verb == 'drop':
        return 'first' not in step.entry['drop']
    link = {arrival['node'], arrival['peer']}
    return step.verb != 'link' and not any(
        set(entry.get('restore', ())) == link for entry in run.story['events'])


def wrong_effects(run, steps):
    """Yields a Finding for each effect that is missing, or that no entry asks for."""
    for time, step in wrong_lengths(run, [s for s in steps if s.begin != NEVER]):
        yield Finding(time, step.line, 'wrong', 'another length')
    causes = collections.defaultdict(set)
    for step in steps:
        for events in messages_under(run, step) if step.links else ():
            causes[events[0]['event']].add(step.verb)
            if escapes(run, step, events):
                yield Finding(events[0]['time_ns'], step.line, 'wrong', 'an effect on a message')
    for (sender, receiver, number), events in run.messages.items():
        verbs = causes[events[0]['event']] | {
            s.verb for s in steps if s.entry[s.verb] == f'{sender}>{receiver}#{number}'}
        for event in events:
            if culprit(event) and not verbs.intersection(culprit(event)):
                yield Finding(event['time_ns'], 0, 'wrong', f'no event {event["event"]}')
