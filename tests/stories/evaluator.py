"""Derives a story's verdict from its finished trace, by "Stories" in tools/docs/scenarios.md.

It walks down the list once, and computes when each entry is due, begins and ends. The manual does
not order independent events of one instant. A story whose verdict depends on that raises Tie.
"""
import collections
import dataclasses
import itertools
import json
import math
import operator

from recording import ACTIONS, FIRST_LINE, listed, words_of

PATIENCE = 5 * 10**9
# The event that each fault leaves in the trace.
FAULTS = {'crash': 'crash', 'kill': 'crash', 'restart': 'start', 'pause': 'pause',
          'resume': 'resume', 'wipe': 'disk_fault', 'slow': 'slow', 'clock': 'clock',
          'partition': 'partition', 'cut': 'partition', 'heal': 'heal', 'hold': 'hold',
          'release': 'release', 'drop': 'link', 'delay': 'link', 'duplicate': 'link',
          'link': 'link'}
VERBS = [*ACTIONS, *FAULTS, 'restore', 'fire', 'cancel', 'end', 'never', 'expect', 'wait']
SOURCES = {'fact': 'fact', 'sent': 'send', 'received': 'deliver'}
ORDERS = {'<': operator.lt, '<=': operator.le, '>': operator.gt, '>=': operator.ge}
# Whether an entry can happen. UNKNOWN: the trace does not show it, as for an armed timer.
NO, LATER, UNKNOWN, YES = range(4)

# At least `count` events precede a moment, and no others if it is exact.
Moment = collections.namedtuple('Moment', 'time count exact', defaults=(0, False))
START, NEVER = Moment(0, 0, True), Moment(math.inf)
# `kind` is failed, missed (the entry cannot happen) or wrong (the trace breaks a rule).
Finding = collections.namedtuple('Finding', 'time line kind why')


class Tie(Exception):
    pass


def ns(text):
    number = text.rstrip('nms')
    return int(number) * {'ns': 1, 'ms': 10**6, 's': 10**9}[text[len(number):]]


def verb_of(entry):
    return next(verb for verb in VERBS if verb in entry)


def after(event, exact=False):
    return Moment(event['time_ns'], event['event'] + 1, exact)


def later(moment, delay):
    return Moment(moment.time + delay) if delay else moment


def follows(event, moment):
    if event['time_ns'] == moment.time and event['event'] >= moment.count and not moment.exact:
        raise Tie
    return (event['time_ns'], event['event']) >= moment[:2]


def txn_name(number):
    return f't{number >> 16}' + (f'.{number & 0xff}' if number & 0xff else '')


@dataclasses.dataclass
class Step:
    entry: dict
    line: int
    verb: str
    trigger: Moment = NEVER
    due: Moment = NEVER
    begin: Moment = NEVER
    end: Moment = NEVER
    bound: Moment = NEVER  # when its name gets its servers
    servers: tuple = ()
    waits: tuple = ()  # the intervals in which it waits for its `when` or its target
    identity: str = ''  # the same for equal expects
    required: tuple = ()
    result: object = 'no response'


class Evaluator:
    def __init__(self, run):
        self.run, self.steps, self.names, self.findings = run, [], {}, []
        self.paired, self.keys = set(), {}
        self.read_keys()
        for line, entry in enumerate(run.story['events'], FIRST_LINE):
            step = Step(entry, line, verb_of(entry))
            ends = [self.carry_out(step, due) for due in self.schedule(step)]
            step.end = max(ends) if max(ends).time <= run.end else NEVER
            self.steps.append(step)
            if 'name' in entry:
                self.names[entry['name']] = step

    def verdicts(self):
        """The (verdict, line) pairs that the rules allow."""
        first = min((f.time for f in self.findings), default=math.inf)
        found = [f for f in self.findings if f.time == first]
        waiting = {s.line for s in self.steps if any(a <= first <= b for a, b in s.waits)}
        stuck = {s.line for s in self.steps
                 if s.end == NEVER and (s.waits or s.trigger != NEVER)}
        if not found:
            last = max(step.end.time for step in self.steps)
            length = self.run.story.get('duration')
            if self.run.end < (ns(length) if length else PATIENCE if stuck else last + 5 * 10**8):
                return {('a longer run', None)}
            return {('undecided', line) for line in stuck} or {('pass', None)}
        out = set()
        for finding in found:
            if finding.kind == 'wrong':
                out.add((finding.why, finding.line))
            elif finding.kind == 'missed' or any(line < finding.line for line in waiting):
                out |= {('undecided', line) for line in stuck | waiting | {finding.line}}
            if finding.kind == 'failed' and not any(
                    a < first < b or a == first == 0 < b
                    for s in self.steps[:finding.line - FIRST_LINE] for a, b in s.waits):
                out.add(('failed', finding.line))
        return out

    def note(self, step, time, kind, why):
        if time <= self.run.end:
            self.findings.append(Finding(time, step.line, kind, why))
        return NEVER

    # The order of entries

    def schedule(self, step):
        entry = step.entry
        if 'at' in entry:
            moments = [Moment(ns(entry['at']), 0, True)]
        elif 'every' in entry:
            moments = [Moment(ns(entry.get('from', '0s')) + ns(entry['every']) * (i + 1))
                       for i in range(entry['times'])]
        elif 'when' in entry:
            moments = [self.await_trigger(step)]
        elif self.steps:
            above = self.steps[-1]
            moment = above.begin if above.entry.get('wait') is False else above.end
            moments = [moment._replace(exact=False)]
        else:
            moments = [Moment(0)]
        delay = ns(entry.get('after', '0s'))
        step.trigger, step.due = moments[0], later(moments[0], delay)
        return [later(moment, delay) for moment in moments]

    def await_trigger(self, step):
        pattern = step.entry['when']
        origin = next((s.begin for s in reversed(self.steps) if 'when' not in s.entry), START)
        matches = self.matches(pattern, origin, own=False)
        match = next(itertools.islice(matches, pattern.get('nth', 1) - 1, None), None)
        moment = after(match, exact=True) if match else NEVER
        if match and moment < self.named_at(pattern):
            moment = self.note(step, self.named_at(pattern).time, 'missed', 'name')
        step.waits += ((0, moment.time),)
        return moment

    def carry_out(self, step, due):
        """Returns the entry's end."""
        if due.time > self.run.end:
            return NEVER
        if step.verb in ACTIONS:
            return self.act(step, due)
        if step.verb not in ('wait', 'expect', 'never'):
            return self.inject(step, due)
        step.begin = due._replace(exact=False)
        if step.verb == 'wait':
            return later(due, ns(step.entry['wait']))
        return self.judge(step)

    # Rule 1: the list reads downwards

    def origin(self, step):
        entry, is_never = step.entry, step.verb == 'never'
        if 'since' in entry:
            return START if entry['since'] == 'start' else self.names[entry['since']].begin
        if is_never and 'after' in entry:
            return step.begin
        if 'at' in entry or 'when' in entry:
            return step.trigger
        for above in reversed(self.steps):
            if is_never and above.verb == 'wait':
                return min(above.end, step.begin)
            if above.verb not in ('wait', 'expect', 'never'):
                return above.begin if above.begin.time <= step.begin.time else step.begin
        return START

    def taken(self, step):
        if step.verb == 'never' and 'nth' in step.entry['never']:
            return set()
        return {match for above in self.steps for match in above.required
                if step.verb == 'never' or above.identity == step.identity}

    def judge(self, step):
        entry, pattern = step.entry, step.entry[step.verb]
        deadline = later(step.begin, ns(entry.get('timeout', entry.get('for', '5s'))))
        named = self.named_at(pattern)
        if named > deadline:
            return self.note(step, deadline.time, 'missed', 'name')
        if 'state' in pattern:
            seen = self.find_state(step, max(step.begin, named), deadline)
        else:
            seen = max(self.find_event(step, deadline), step.begin, named)
        if step.verb == 'never':
            return deadline if seen == NEVER else self.note(step, seen.time, 'failed', 'never')
        step.bound = seen
        return self.note(step, deadline.time, 'failed', 'expect') if seen == NEVER else seen

    def find_event(self, step, deadline):
        pattern = {'nth': 1, **step.entry[step.verb]}
        step.identity = json.dumps([self.unnamed(pattern), step.entry.get('since')], sort_keys=True)
        origin = self.origin(step)
        found = list(itertools.islice(self.matches(pattern, origin, True, self.taken(step)),
                                      pattern['nth']))
        if step.verb == 'expect':
            step.required = [e['event'] for first in found for e in self.broadcast(pattern, first)]
        if len(found) < pattern['nth'] or follows(found[-1], deadline):
            return NEVER
        step.servers = [found[-1]['node']]
        return after(found[-1])

    def find_state(self, step, begin, deadline):
        run, pattern = self.run, step.entry[step.verb]
        by_facts = run.story['protocol'] == 'raft' and 'disk' not in run.story and (
            pattern['state'].keys() <= {'role', 'current_term'})
        observe = run.raft_state if by_facts else run.state
        combine = all if step.verb == 'expect' and 'node' in pattern else any

        def holds(count):
            world, target = run.worlds[count], pattern.get('node', 'all')
            nodes = self.members(target, world) - (world.down if target == 'all' else set())
            return bool(nodes) and combine(
                node not in world.down and self.fits(pattern['state'], observe(node, count))
                for node in sorted(nodes))

        first = max(begin.count, run.count_before(begin.time))
        settled, last = run.count_before(begin.time + 1), run.count_before(deadline.time + 1)
        counts = [n for n in range(max(first, 1), last + 1)
                  if n in (last, settled) or run.events[n]['step'] == n]
        count = next(filter(holds, counts), None)
        if count is None:
            return NEVER
        if (count < settled and not holds(settled)) or run.times[count - 1] == deadline.time:
            raise Tie
        return begin if count <= settled else after(run.events[run.events[count - 1]['step']])

    # Rule 2: an entry happens as written, or the run is undecided

    def begins(self, step, due, event, target, client=lambda count: YES):
        """Checks that `event` is the entry's first opportunity. The functions take event counts."""
        def ability(count):
            return min(target(count), client(count))

        run, limit = self.run, due.time + PATIENCE
        time = event['time_ns'] if event else math.inf
        first = max(due.count, run.count_before(due.time))
        settled = run.count_before(due.time + 1)
        if event and (time, event['event']) < due[:2]:
            self.note(step, time, 'wrong', 'a later beginning')
            return False
        if time > due.time:
            instants = sorted({due.time, *run.times[settled:run.count_before(min(time, limit))]})
            for instant, until in zip(instants, [*instants[1:], time]):
                last = run.count_before(instant + 1)
                if target(last) < YES:
                    step.waits += ((instant, until),)
                able = [ability(n) for n in range(first if instant == due.time else last, last + 1)]
                if (NO in able and not event) or able[-1] == NO:
                    self.note(step, instant, 'missed', 'target')
                    return False
                if able[-1] == YES:
                    self.note(step, instant, 'wrong', 'an earlier beginning')
                    return False
        if time > limit or ability(event['event']) < UNKNOWN:
            self.note(step, min(time, limit), 'missed', 'target')
            return False
        step.begin = min(step.begin, after(event, exact=True))
        return True

    def choices(self, target, verb, count):
        """Whether the target can be hit after `count` events, and the sets that it may mean."""
        world, servers = self.run.worlds[count], set(self.run.servers)
        nodes = {event['node'] for event in self.run.kinds['start']}
        fit = {'crash': nodes - world.down, 'kill': nodes - world.down, 'restart': world.down,
               'wipe': world.down, 'pause': nodes - world.down - world.paused,
               'resume': world.paused}.get(verb, nodes)
        able, fixed, open_roles = YES, set(), []
        for word in listed(target):
            members = self.members(word, world)
            if word in self.names and (not members or self.names[word].bound.count > count):
                able = min(able, LATER)
            elif word in ('any', 'follower'):
                pool = servers if word == 'any' else servers - {world.leader}
                open_roles.append(pool & fit if word == 'any' or world.leader else ())
            elif word in ('all', 'crashed', 'paused', 'leader'):
                fixed |= members & fit
                able = min(able, YES if members & fit else NO if members else LATER)
            else:
                fixed |= members
                able = min(able, YES if members <= fit else NO)
        sets = [fixed | set(chosen) for chosen in itertools.product(*open_roles)
                if len(fixed | set(chosen)) == len(fixed) + len(chosen)]
        return min(able, YES if sets else LATER), sets

    def inject(self, step, due):
        verb, target = step.verb, step.entry[step.verb]
        if verb not in FAULTS or '#' in str(target):
            return self.intervene(step, due)
        kinds = ('hold', 'link') if verb == 'hold' else (FAULTS[verb],)
        events = [e for kind in kinds for e in self.run.kinds[kind]
                  if e.get('name') == step.entry['name'] and e['event'] not in self.paired
                  and (kind != 'slow' or 'speed_ppm' in e)]
        events = [e for e in events if e['time_ns'] == events[0]['time_ns']]
        self.paired |= {event['event'] for event in events}
        if isinstance(target, dict):
            target = target.get('target', target.get('isolate', target))
        if target == 'reporter':
            target = self.run.events[step.trigger.count - 1]['node']
        on_links = isinstance(target, dict) or verb in ('heal', 'release', 'cut')

        def ability(count):
            if not isinstance(target, dict):
                return self.choices(target, verb, count)[0]
            sides = target.get('groups') or [target[k] for k in ('from', 'to') if k in target]
            found = [self.choices(side, verb, count) for side in sides]
            able = min((able for able, _ in found), default=YES)
            overlap = able == YES and len(found) == 2 and found[0][1][0] & found[1][1][0]
            return NO if overlap else able

        if not self.begins(step, due, events[0] if events else None, ability):
            return NEVER
        hit = {node for event in events for node in event.get('side', [event.get('node')])}
        if not on_links and hit not in self.choices(target, verb, events[0]['event'])[1]:
            return self.note(step, events[0]['time_ns'], 'wrong', 'other targets')
        step.servers, step.bound = sorted(hit - {None}), after(events[0])
        return after(events[-1])

    def announcement(self, step, words):
        event = next((e for e in self.run.kinds['log']
                      if e['verb'] == step.verb and not e['ends'] and e['event'] not in self.paired
                      and words in (None, e['words'])), None)
        if event:
            self.paired.add(event['event'])
        return event

    def intervene(self, step, due):
        run, verb, subject = self.run, step.verb, step.entry[step.verb]
        if verb == 'end':
            marks = [e for e in run.events if e.get('name') == subject]
            kind = {'crash': 'start', 'pause': 'resume', 'partition': 'heal', 'hold': 'release'}
            effect = {'kind': kind.get(marks[0]['kind'], marks[0]['kind']) if marks else None}
        elif '#' in subject:
            sender, receiver, number = subject.replace('>', '#').split('#')
            marks = [e for e in run.events if e.get('n') == int(number) and 'peer' in e
                     and (e['node'], e['peer']) == ((receiver, sender) if e['kind'] in (
                         'deliver', 'drop') else (sender, receiver))]
            effect = {'kind': verb, 'n': int(number)}
        else:
            effect = {'kind': {'fire': 'timer', 'cancel': 'log'}.get(
                verb, 'heal' if isinstance(subject, list) else 'slow')}

        def ability(count):
            world = run.worlds[count]
            if verb == 'cancel':
                return YES if subject in world.busy else LATER
            if verb == 'fire':
                return UNKNOWN if self.members(step.entry['node'], world) - world.down else LATER
            if verb == 'restore':
                return UNKNOWN if isinstance(subject, list) else (
                    YES if subject in world.slow else LATER)
            past = [e['kind'] for e in marks if e['event'] < count]
            if verb == 'end':
                return UNKNOWN if past else LATER
            return YES if past == ['send'] else UNKNOWN if past else LATER

        event = self.announcement(step, None)
        if not self.begins(step, due, event, ability):
            return NEVER
        world = run.worlds[event['event']]
        if not run.following(event, time_ns=event['time_ns'], **effect) and not world.paused:
            return self.note(step, event['time_ns'], 'wrong', 'an effect')
        return after(event)

    def act(self, step, due):
        run, entry, verb = self.run, step.entry, step.verb
        on_servers = verb in ('join', 'leave', 'transfer', 'vote_no')
        target = entry[verb] if on_servers else entry.get('to', [])

        def ability(count):
            able, sets = self.choices(target, verb, count)
            absent = run.worlds[count].down | run.worlds[count].paused
            return UNKNOWN if verb == 'vote_no' and able == YES and sets[0] & absent else able

        def client(count):
            absent = run.worlds[count].busy | run.worlds[count].down
            if 'client' in entry:
                return LATER if entry['client'] in absent else YES
            return UNKNOWN if absent - set(run.servers) else YES

        words = None if on_servers or verb in ('move', 'submit') else words_of([verb, entry[verb]])
        first = self.announcement(step, words)
        if not self.begins(step, due, first, ability, client):
            return NEVER
        node, limit = first['node'], first['time_ns'] + ns(entry.get('timeout', '5s'))
        if 'to' in entry and verb != 'move':
            step.servers = [run.following(first, 'send', node=node)['peer']]
            step.bound = after(first)
            if set(step.servers) not in self.choices(target, verb, first['event'])[1]:
                return self.note(step, first['time_ns'], 'wrong', 'other targets')
        for stop in (run.following(first, 'crash', node=node),
                     run.following(first, 'log', node=node, verb='cancel')):
            limit = min(limit, stop['time_ns'] if stop else limit)
        last = run.following(first, 'log', node=node, verb=verb, ends=True)
        if not last or last['time_ns'] > limit:
            return self.note(step, limit, 'wrong', 'an earlier end')
        step.result = self.result(step, first, last, limit)
        if step.result != 'no response' and not step.servers:
            step.servers, step.bound = [run.events[last['step']].get('peer')], after(last)
        if 'expect' in entry and not self.is_expected(step, last):
            return self.note(step, last['time_ns'], 'failed', 'result')
        return after(last)

    def result(self, step, first, last, limit):
        run, verb = self.run, step.verb
        reply = run.events[last['step']]
        if verb == 'vote_no':
            return 'ok'
        if last['time_ns'] == limit and (reply['kind'], reply['node'], reply['time_ns']) != (
                'deliver', first['node'], limit):
            return 'no response'
        if verb == 'submit':
            text = step.entry['text']
            return ({'count': len(text)} if run.story['protocol'] == 'rdd'
                    else dict(collections.Counter(' '.join(text).split())))
        if verb == 'propose':
            return reply['payload']['value']
        if verb not in ('put', 'get', 'cas', 'transaction'):
            return 'ok' if reply.get('payload', {}).get('status', 'done') == 'done' else 'failed'
        done = run.following(run.invocation(first), 'operation', node=first['node'])
        if done['phase'] != 'ok':
            return ('no response' if done['phase'] != 'failed'
                    else 'aborted' if verb == 'transaction' else 'failed')
        reads = [part['value'] if part['has_value'] else None
                 for part in done.get('transaction', []) if part['kind'] == 'read']
        if verb == 'transaction':
            return dict(zip(step.entry[verb].get('read', []), reads))
        siblings = [e['fields']['value'] for e in run.events[last['step']:last['event']]
                    if e.get('fact') == 'found']
        return (reads or siblings or [done['value']]) if verb == 'get' else 'ok'

    # Rule 3: values, keys, names and roles

    def read_keys(self):
        """Pairs the story's keys with those of the operations."""
        for line, entry in enumerate(self.run.story['events'], FIRST_LINE):
            verb = verb_of(entry)
            if verb not in ('put', 'get', 'cas', 'transaction'):
                continue
            words = words_of([verb, entry[verb]])
            log = self.run.following({'event': 0}, 'log', words=words, ends=False)
            invoked = log and self.run.invocation(log)
            if invoked:
                parts = entry[verb].values() if verb == 'transaction' else [entry[verb]]
                keys = [entry[verb]] if verb == 'get' else [key for part in parts for key in part]
                for key, part in zip(keys, invoked.get('transaction', [invoked])):
                    if self.keys.setdefault(part['key'], key) != key:
                        self.findings.append(Finding(0, line, 'wrong', 'distinct keys'))

    def members(self, target, world):
        servers = set(self.run.servers)
        roles = {'all': servers, 'leader': {world.leader} - {None}, 'paused': world.paused,
                 'follower': servers - world.down - {world.leader}, 'crashed': world.down & servers}
        return {node for word in listed(self.unnamed(target)) for node in roles.get(word, [word])}

    def unnamed(self, value):
        """The value with servers instead of names."""
        if isinstance(value, dict):
            return {key: self.unnamed(part) for key, part in value.items()}
        if isinstance(value, list):
            return sorted({word for part in value for word in listed(self.unnamed(part))})
        if value not in self.names:
            return value
        servers = list(self.names[value].servers)
        return servers[0] if len(servers) == 1 else servers

    def named_at(self, pattern):
        return max((self.names[word].bound for word in words_of(pattern) if word in self.names),
                   default=Moment(0))

    def fits(self, wanted, actual, field=None):
        if isinstance(wanted, dict):
            if isinstance(actual, list) and '!=' not in wanted:
                actual = {self.keys.get(key, key): value for key, value in actual}
            return all(not self.fits(part, actual, field) if key == '!='
                       else ORDERS[key](actual, part) if key in ORDERS
                       else actual is not None and self.fits(part, actual.get(key), key)
                       for key, part in wanted.items())
        if isinstance(actual, int) and field in ('key', 'txn'):
            actual = self.keys.get(actual) if field == 'key' else txn_name(actual)
        return self.unnamed(wanted) == actual

    def selects(self, pattern, event):
        world = self.run.worlds[event['event'] + 1]
        ends = {'node': 'node', 'from': 'node', 'to': 'peer'}
        if 'received' in pattern:
            ends = {'from': 'peer', 'to': 'node'}
        return all(event[end] in self.members(pattern[key], world)
                   for key, end in ends.items() if key in pattern) and self.fits(
            pattern.get('where', {}), event.get('fields', event.get('payload')))

    def broadcast(self, pattern, first):
        """All the events of the match that begins with `first`."""
        if 'sent' not in pattern:
            return [first]
        return [e for e in self.run.kinds['send'] if e['step'] == first['step']
                and pattern['sent'] in ('*', e['type']) and self.selects(pattern, e)]

    def matches(self, pattern, origin, own, taken=()):
        source = next(key for key in SOURCES if key in pattern)
        handler = None
        for event in self.run.kinds[SOURCES[source]]:
            if (pattern[source] in ('*', event.get('fact', event.get('type')))
                    and event['time_ns'] >= origin.time and event['event'] not in taken
                    and (own or event['node'] != event.get('peer')) and event['step'] != handler
                    and self.selects(pattern, event) and follows(event, origin)):
                handler = event['step'] if source == 'sent' else None
                yield event

    # Rule 4: background clients excuse only another value of a key that they wrote

    def is_expected(self, step, last):
        wanted, result = step.entry['expect'], step.result
        if isinstance(result, list) and wanted != 'no response':
            return set(listed(wanted)) == set(result) or self.is_excused(step.entry['get'], last)
        if isinstance(result, dict) and isinstance(wanted, dict):
            return all(result.get(key) == value or self.is_excused(key, last)
                       for key, value in wanted.items())
        if step.verb == 'cas' and {wanted, result} == {'ok', 'failed'}:
            return self.is_excused(*step.entry['cas'], last)
        return wanted in ('ok', 'committed') if isinstance(result, dict) else wanted == result

    def is_excused(self, key, last):
        background = [f'c{i + 1}' for i in range(self.run.story.get('clients', {}).get('count', 0))]
        return any(self.keys.get(part['key']) == key
                   and part.get('function', part['kind']) not in ('get', 'read', 'compare')
                   for event in self.run.kinds['operation']
                   if event['node'] in background and event['event'] < last['event']
                   for part in event.get('transaction', [event]))
