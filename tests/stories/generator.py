"""Generates stories in two stages.

A plot has only actions, faults and waits. Its trace then supplies the expectations, so that they
concern events that really occur, just inside or outside their windows.
"""
import copy
import re

from patterns import ballot_name, txn_name
from recording import ACTIONS, FIRST_LINE, words_of
from steps import NEVER, SOURCES, verb_of

STORE = ['put', 'put', 'get', 'get']
COMMIT = STORE + ['cas', 'transaction', 'transaction', 'transaction']
REPLICATED = STORE + STORE + ['cas', 'transfer', 'join', 'leave']
# Each system's actions, a fact and a message that most of them cause, and a timer.
SYSTEMS = {
    'raft': (REPLICATED, 'committed', 'AppendEntries', 'election'),
    'multi_paxos': (REPLICATED, 'accepted', 'Accept', 'election'),
    'paxos': (['propose'], 'promised', 'Accept', None),
    'two_phase_commit': (COMMIT + ['vote_no'], 'voted', 'Prepare', None),
    'three_phase_commit': (COMMIT + ['vote_no'], 'voted', 'VoteRequest', None),
    'ring_store': (STORE + STORE + ['join'], 'hosts_chosen', 'Gossip', 'gossip'),
    'sharded_store': (COMMIT + ['move', 'split', 'join'], 'work_began', 'Request', None),
    'mapreduce': (['submit'], 'task_started', 'Orders', 'ping'),
    'rdd': (['submit'], 'task_started', 'TaskOrders', 'ping'),
}
# Here n1 has a task of its own, so another server may lack its facts and fields.
WITH_MASTER = ('mapreduce', 'rdd', 'sharded_store')
ODD_KEYS = [['01', '001', '1'], ['k1', '1', 'k01'], ['007', '7', 'x'], ['0x10', '16', 'k0'],
            ['101', '20241001', '-1'], ['n1', 'leader', 'null'], ['X', 'x', 'größe']]
VALUES = [1, 2, 3, 7, 65536, 10**12, 'red', 'Red', 'blue', 'k0', 'x', 'a-b', 'é', 'pending']
SETS = ('voters', 'participants', 'members', 'hosts')
# The lists of structs in messages, with a field of their elements.
LISTS = {('raft', 'entries'): 'term', ('multi_paxos', 'pvalues'): 'slot'}
NODE = re.compile(r'n\d')


def inverted(story, line):
    """The story with the opposite expectation on this line, so that its run gets further."""
    story = copy.deepcopy(story)
    entry = story['events'][line - FIRST_LINE]
    if verb_of(entry) in ACTIONS:
        del entry['expect']
        entry.pop('required', None)
    elif 'never' in entry:
        entry.update(expect=entry.pop('never'), timeout=entry.pop('for'))
    elif words_of(story).count(entry['name']) == 1:
        entry.update({'never': entry.pop('expect'), 'for': entry.pop('timeout')})
    else:
        return None
    return story


def as_same(pattern):
    """Requires equal values of the field that a pattern of states tests."""
    key = next(iter(pattern)) if isinstance(pattern, dict) else ''
    if not key.isidentifier() or key == 'contains':
        return {'same': True}
    return {key: as_same(None if key == 'values' else pattern[key])}


class Generator:
    def __init__(self, random, protocol):
        self.random, self.pick, self.protocol = random, random.choice, protocol
        self.actions, self.fact, self.message, self.timer = SYSTEMS[protocol]
        size = 4 if protocol == 'ring_store' else self.pick([3, 4])
        self.servers = [f'n{i + 1}' for i in range(size)]
        self.modern = self.chance(0.6)  # may use names and roles everywhere, and states
        self.keys = self.pick(ODD_KEYS) if self.chance(0.3) else ['x', 'y', 'z']
        self.values = random.sample(VALUES, len(VALUES))
        self.roles = ['leader', 'follower'] if self.actions is REPLICATED else []
        self.story = {'protocol': protocol, 'nodes': len(self.servers),
                      'seed': random.randrange(10**6)}
        self.entries, self.serial = [], 0

    def chance(self, share):
        return self.random.random() < share

    def span(self, most_ms, least=1):
        """Odd nanoseconds keep an entry apart from the protocols' periodic timers."""
        return f'{self.random.randrange(least, most_ms * 10**6)}ns'

    def named(self, entry):
        self.serial += 1
        return {**entry, 'name': f'entry{self.serial}'}

    def names(self, single=False):
        """The names so far that stand for servers."""
        def has_servers(entry):
            verb = verb_of(entry)
            value = entry[verb].get('isolate') if verb == 'partition' else entry[verb]
            if verb in ('crash', 'kill', 'pause', 'restart', 'partition'):
                many = isinstance(value, list) or not re.match(r'n\d|lead|foll|any', str(value))
                return value not in (None, 'c1') and not (many and (single or not self.modern))
            return verb in STORE + ['propose', 'transaction'] or (
                verb == 'expect' and 'fact' in value)
        return [e['name'] for e in self.entries if 'every' not in e and has_servers(e)]

    def server(self):
        return self.pick(self.servers + self.roles + self.names(single=True))

    def target(self):
        if self.chance(0.2):
            pool = self.servers + (self.roles + self.roles[1:] + self.names()) * self.modern
            return self.random.sample(pool, 2)
        return self.pick(['all', 'any'] + self.names()) if self.chance(0.25) else self.server()

    def plot(self):
        story = self.story
        if self.roles:
            story['config'] = {'election_timeout': ['100ms', '200ms']}
        if self.protocol == 'three_phase_commit':
            story['properties'] = ['all', '-non_blocking']
        if self.chance(0.1) and self.protocol != 'ring_store':  # it would defer the operations
            story['disk'] = {'latency': ['1ms', '9ms']}
        if 'put' in self.actions and self.chance(0.15):
            story['clients'] = {'count': 1, 'operations': 12, 'think': ['1ms', '30ms']}
        if self.chance(0.15):
            self.add(self.fault())
        self.add(self.action())
        for _ in range(self.random.randint(1, 5)):
            self.add(self.pick([self.action] * 3 + [self.fault] * 2 + [self.remedy] * 2
                               + [lambda: {'wait': self.span(200)}])())
        return {**story, 'duration': '1500ms', 'events': self.entries}

    def add(self, entry):
        """The trace must show which entry it announces, so this leaves out look-alikes."""
        def label(entry):
            verb = verb_of(entry)
            if verb in COMMIT + ['propose']:
                return words_of([verb, entry[verb]])
            is_announced = verb in ACTIONS + ['end', 'fire', 'cancel', 'restore']
            return verb if is_announced or '#' in str(entry[verb]) else entry.get('name')
        entry = self.named({**self.trigger(entry), **entry})
        if 'when' in entry and 'crash' in entry and 'fact' in entry['when'] and self.chance(0.4):
            entry['crash'] = 'reporter'
        if 'sent' in entry.get('when', {}) and 'crash' in entry and self.chance(0.5):
            entry.update(crash='reporter', unsent_to='all')
        if label(entry) not in map(label, self.entries):
            self.entries.append(entry)

    def trigger(self, entry):
        verb, out = verb_of(entry), {}
        if self.chance(0.1):
            return {'at': self.span(500)}
        if verb in ('get', 'crash', 'pause') and 'wait' not in entry and self.chance(0.1):
            out = {'every': self.span(200, least=10**6), 'from': self.span(100), 'times': 2}
            return out if verb == 'get' else {**out, 'for': self.span(40)}
        if self.entries and verb_of(self.entries[-1]) in ACTIONS and self.chance(0.2):
            source = self.pick(['fact'] + self.sources())
            out['when'] = {source: self.fact if source == 'fact' else self.message}
            if self.chance(0.2):
                out['when']['nth'] = 2
        if self.chance(0.15):
            out['after'] = self.span(100)
        return out

    def sources(self):
        """A slow disk defers sends, and the trace then does not show their handler."""
        return ['fact', 'received'] + ['sent'] * ('disk' not in self.story)

    def action(self):
        verb = self.pick(self.actions)
        key, other = self.keys[:2] if self.chance(0.5) else self.random.sample(self.keys, 2)
        value = self.values.pop()
        subject = self.server() if self.modern else self.pick(self.servers)
        entry = {verb: {
            'put': {key: value}, 'get': key, 'cas': {key: [self.pick(VALUES), value]},
            'propose': value, 'move': key, 'split': key, 'join': self.servers[-1],
            'transaction': self.pick([{'write': {key: value, other: 5}}, {'read': [key, other]},
                                      {'read': [key], 'write': {other: value}}]),
            'submit': 'text().count()' if self.protocol == 'rdd' else 'word_count',
        }.get(verb, subject), 'timeout': self.span(60 if self.chance(0.1) else 800)}
        if verb == 'submit':
            entry['text'] = [' '.join(self.random.choices(['a', 'b', '01', '1'], k=2))
                             for _ in range(self.pick([1, 2, 3]))]
        elif verb == 'move':
            entry['to'] = self.pick(self.servers[1:])
        elif verb in COMMIT + ['propose']:
            if self.chance(0.3):
                is_sharded = self.protocol == 'sharded_store'
                entry['to'] = self.pick(self.servers[1:]) if is_sharded else self.server()
            if self.chance(0.2) and 'clients' not in self.story:
                entry['client'] = self.pick(['c1', 'c2'])
        if self.chance(0.2):
            entry['wait'] = False
        return entry

    def fault(self):
        one, two, *rest = self.random.sample(self.servers, len(self.servers))
        if self.modern and self.chance(0.3):
            one = self.pick([one] + self.roles[:1] + self.names(single=True))
        selection = {'message': self.message, 'from': one, 'to': two}
        entry = self.pick([
            {'crash': self.target()}, {'crash': self.target()}, {'crash': self.target()},
            {'kill': self.target()}, {'pause': self.target()}, {'pause': self.target()},
            {'partition': {'isolate': self.server()}}, {'partition': {'isolate': self.server()}},
            {'partition': {'groups': [[one], [two, *rest]]}}, {'cut': {'from': one, 'to': two}},
            {'cut': [two, rest[0]]}, {'slow': {'target': self.server(), 'speed': '50%'}},
            {'drop': {**selection, **self.pick([{}, {'first': 2}, {'to': self.servers[:2]}])}},
            {'hold': {'from': one}}, {'partition': {'isolate': [one, two]}},
            self.pick([{'delay': {**selection, 'by': '7ms'}}, {'duplicate': selection},
                       {'link': {'from': one, 'loss': '30%'}}])])
        if self.chance(0.4):
            entry['for'] = self.span(200)
        return entry

    def remedy(self):
        """An entry that needs an earlier one, which is sometimes missing."""
        one, two = self.random.sample(self.servers, 2)
        if self.chance(0.2):
            return self.pick([
                {self.pick(['restart', 'resume', 'wipe']): self.target()},
                {self.pick(['heal', 'release']): 'all'},
                {'clock': {'target': self.server(), 'jump': '1s'}},
                {self.pick(['drop', 'hold']): f'{one}>{two}#{self.random.randint(1, 9)}'},
                {'fire': self.timer, 'node': 'n1' if self.timer == 'ping' else one}
                if self.timer else {'heal': 'all'}])
        options = []
        for entry in self.entries:
            verb, name = verb_of(entry), entry['name']
            hit = [name] * (name in self.names()) + ['all', 'any']
            if verb in COMMIT + ['propose'] and 'wait' in entry and 'clients' not in self.story:
                options += [{'cancel': 'c1'}, {'crash': 'c1', 'for': self.span(50)}]
            if 'for' in entry or '#' in str(entry[verb]):
                continue
            if verb in ('crash', 'kill'):
                options += [{then: self.pick(hit + ['crashed'])}
                            for then in ('restart', 'restart', 'wipe')]
            options += {'pause': [{'resume': self.pick(hit + ['paused'])}],
                        'partition': [{'heal': 'all'}], 'hold': [{'release': 'all'}]}.get(verb, [])
            if verb == 'slow' and entry[verb]['target'] in self.servers:
                options.append({'restore': entry[verb]['target']})
            if verb == 'cut' and isinstance(entry[verb], list):
                options.append({'restore': entry[verb]})
            if self.modern and verb in ('crash', 'pause', 'partition', 'drop', 'hold', 'delay'):
                options.append({'end': name})
        return self.pick(options) if options else self.fault()

    def with_expectations(self, plot):
        """Takes the Evaluator of a plot, and returns a story."""
        self.entries, self.known = [], plot
        steps = plot.steps
        reached = next((i for i, step in enumerate(steps) if step.end == NEVER), len(steps))
        if self.chance(0.6):
            steps = steps[:max(reached, 1)]
        self.has_client = 'clients' in self.story or any(
            step.verb in COMMIT + ['propose', 'submit'] for step in steps)
        if self.chance(0.05):
            early = {'never': {'fact': self.fact}, 'for': self.span(self.pick([20, 150]))}
            self.entries.append(self.named(early))
        for step in steps:
            self.entries.append(copy.deepcopy(step.entry))
            if step.verb in ACTIONS and self.chance(0.4):
                self.entries[-1]['expect'] = self.among_others(step, self.result(step))
            if step is steps[-1] or self.chance(0.15):
                for _ in range(self.pick([1, 1, 2, 3])):
                    self.entries.append(self.named(self.expectation(step)))
        story = {**self.story, 'events': self.entries}
        # Without a duration, an entry that never fires makes a long run.
        may_hang = reached < len(steps) or any('when' in entry for entry in self.entries)
        if self.chance(0.97 if may_hang else 0.2):
            story['duration'] = '1500ms'
        # A disturbed run skips the faults that a protocol does not tolerate.
        if not may_hang and self.chance(0.5) and all(
                s.verb in (*ACTIONS, 'wait') or self.roles and s.verb not in ('wipe', 'clock')
                for s in steps):
            story['disturbed'] = True
            if self.chance(0.3):
                self.entries.insert(0, self.named({'wipe': self.servers[-1]}))
        for entry in self.entries:
            if entry.keys() & {'expect', 'never'} and self.chance(0.3):
                entry['required'] = True
        return story

    def among_others(self, step, wanted):
        place = (self.story['seed'] + len(self.entries)) % 6
        if step.verb not in ('get', 'propose') or wanted == 'no response':
            return wanted
        return {'any': [7, 8][:place] + [wanted] + [7, 8][place:]} if place < 3 else wanted

    def result(self, step):
        result, is_wrong = step.result, self.chance(0.15)
        if step.verb in ('get', 'propose'):
            values = result if isinstance(result, list) else [result]
            if is_wrong or not set(values) <= {*VALUES, 5, None, 'no response'}:
                return self.pick([1, 7, 'no response'] + [None] * (step.verb == 'get'))
            return values if len(values) > 1 else values[0]
        if isinstance(result, dict) and result and self.chance(0.7):
            key = self.pick(sorted(result))
            return {key: 9 if is_wrong else result[key]}
        statuses = ['committed', 'aborted'] if step.verb == 'transaction' else ['ok', 'failed']
        if is_wrong:
            return self.pick(statuses[:2 if step.verb in COMMIT else 1] + ['no response'])
        return statuses[0] if isinstance(result, dict) else result

    def expectation(self, above):
        verb = self.pick(['expect', 'expect', 'never'])
        length = 'timeout' if verb == 'expect' else 'for'
        now = min((above.begin if above.entry.get('wait') is False else above.end).time, 10**9)
        if self.modern and self.chance(0.25):
            return self.state_expectation(verb, length, now)
        boundary = self.pick([min(above.begin.time, now), now])
        event = self.event_near(boundary, ahead=self.chance(0.85 if verb == 'expect' else 0.3))
        entry = {verb: self.pattern(event), length: self.span(200)}
        changes = [e for e in self.known.run.kinds['fact'] if 'former_role' in e]
        if changes and self.chance(0.2):
            event = self.pick(changes + 4 * [e for e in changes if e['fact'] != 'elected'])
            role = self.pick([event['former_role'], *self.roles])
            entry.update({verb: {'fact': event['fact'], 'node': role}, 'since': 'start'})
        lists = [(e, field) for e in self.known.run.kinds['deliver'] for field in e['payload']
                 if (self.protocol, field) in LISTS and e['payload'][field]] if self.roles else []
        if lists and self.chance(0.15):
            event, field = self.pick(lists)
            where = {field: self.pick(self.list_conditions(field, event['payload'][field]))}
            entry[verb] = {self.pick(self.sources()[1:]): event['type'], 'where': where}
        earlier = [e['expect'] for e in self.entries
                   if verb_of(e) == 'expect' and 'state' not in e['expect']]
        if earlier and self.chance(0.35):
            entry[verb] = self.respelled(self.pick(earlier))
        time = event['time_ns']
        if self.chance(0.15):
            now = max(0, time + self.pick([-1, 0, 1, -10**7 - 1]))
            entry['at'] = f'{now}ns'
        elif self.chance(0.1):
            entry['when'] = self.pattern(self.event_near(boundary, ahead=True))
        if self.chance(0.12) and 'at' not in entry:
            entry['after'] = self.span(60)
        if time > now + 1 and self.chance(0.3):
            entry[length] = f'{time - now + self.pick([-1, 1, 1])}ns'
        if self.chance(0.15):
            entry['since'] = self.pick(['start'] + [e['name'] for e in self.entries])
        if self.chance(0.1):
            entry['wait'] = False
        return entry

    def respelled(self, pattern):
        pattern = dict(reversed(pattern.items()))
        if self.chance(0.5):
            return pattern
        if 'where' in pattern and self.chance(0.5):
            pattern['where'] = {key: {'=': wanted} if type(wanted) is int else wanted
                                for key, wanted in pattern['where'].items()}
        if 'fact' in pattern and self.protocol not in WITH_MASTER:
            pattern.setdefault('node', self.pick(['any', self.servers]))
        elif 'sent' in pattern and 'from' in pattern:
            pattern['node'] = pattern.pop('from')
        elif 'fact' not in pattern:
            pattern.setdefault('to', 'any')
        return pattern

    def event_near(self, time, ahead):
        kinds = self.known.run.kinds
        events = kinds[SOURCES[self.pick(['fact'] + self.sources())]]
        if not self.has_client:  # a story cannot name a message type that none of its nodes handles
            events = [e for e in events if NODE.match(e.get('peer', e['node']))]
        events = [e for e in events if NODE.match(e['node'])] or [
            {'kind': 'fact', 'fact': self.fact, 'node': self.servers[-1], 'time_ns': time}]
        place = sum(event['time_ns'] < time for event in events)
        distance = int(self.random.expovariate(0.3))
        return events[max(0, min(place + (distance if ahead else -1 - distance), len(events) - 1))]

    def alias(self, node, roles=()):
        """Another way to write the node, or sometimes a different one."""
        names = [name for name in self.names(single=not roles)
                 if name not in self.known.names or node in self.known.names[name].servers
                 or self.chance(0.15)]
        return self.pick([node, *names, *names, *roles])

    def pattern(self, event):
        source = next(key for key, kind in SOURCES.items() if kind == event['kind'])
        pattern = {source: event.get('fact', event.get('type'))}
        fields = event.get('fields', event.get('payload'))
        if fields is None:
            return pattern
        ends = {'fact': ['node'], 'sent': ['from', 'to'], 'received': ['to', 'from']}[source]
        for key, node in zip(ends, [event['node'], event.get('peer')]):
            if not NODE.match(node) or self.chance(0.55):
                continue
            if source == 'fact' and self.protocol in WITH_MASTER:
                pattern[key] = node
                continue
            pattern[key] = self.alias(node, [node] + self.roles if self.modern else [])
            if self.modern and self.chance(0.2):
                pattern[key] = [pattern[key], self.pick(sorted({*self.servers} - {node}))]
        conditions = [(key, wanted) for key, value in fields.items()
                      for wanted in self.conditions(key, value)]
        if conditions and self.chance(0.5):
            pattern['where'] = dict(self.random.choices(conditions, k=self.pick([1, 2])))
        elif source != 'fact' and self.chance(0.1):
            pattern[source] = '*'
        if self.chance(0.2):
            pattern['nth'] = self.pick([1, 2, 2, 3])
        return pattern

    def conditions(self, field, value):
        """Ways to test a field that has this value, written as the timeline prints it."""
        if field in ('key', 'txn'):
            word = self.known.keys.get(value, value) if field == 'key' else txn_name(value)
            is_known = word in words_of(self.entries) if field == 'key' else self.modern
            return [word] * 3 if is_known and 'clients' not in self.story else []
        if field.endswith('value'):
            is_known = value in VALUES and str(value) in words_of(self.entries)
            return [value, value, {'!=': value}] if is_known else []
        if field == 'ballot':
            return [ballot_name(value)] if self.modern and value['node'] else []
        if field == 'command' and isinstance(value, dict) and value['function'] == 'put':
            return [{part: wanted} for part in ('key', 'value')
                    for wanted in self.conditions(part, value[part])]
        if field == 'lasted':
            return [{self.pick(['<', '>=']): f'{value}ns'}]
        if isinstance(value, bool):
            return [value]
        if field == 'writer':  # the trace has this client's number among all nodes
            return [f'c{value - len(self.servers) + 1}'] * self.modern
        if isinstance(value, int):  # a duration is larger, or 0
            is_count = 0 < value < 1000 and field not in ('first', 'end', 'own')
            return [value, {self.pick(['<', '<=', '>', '>=', '!=']): value}] if is_count else []
        if value in self.servers:
            return [value, self.alias(value) if self.modern else value,
                    {self.pick(['<', '>=']): self.pick(self.servers[1:])}]
        if isinstance(value, list):
            return self.list_conditions(field, value) if self.modern else []
        is_choice = field in ('outcome', 'vote', 'reason', 'kind', 'role', 'phase', 'status')
        return [value, value, {'!=': value}] if is_choice and isinstance(value, str) else []

    def list_conditions(self, field, value):
        size = {'size': self.pick([len(value), {'<': len(value) + self.pick([0, 1])}])}
        if field in SETS and value and all(node in self.servers for node in value):
            old = [value[::-1], [self.alias(value[0]), *value[1:]]]
            new = [size, {'contains': self.alias(self.pick(self.servers))}]
        elif key := LISTS.get((self.protocol, field)):
            column = [element[key] for element in value]
            old = [[{key: each} for each in column or [1]]] * 3
            new = [size, 'empty', {key: column}, {'contains': {key: self.pick([*column, 2])}}]
        else:
            return []
        return [*old, *new, {'!=': self.pick(old + new)}]

    def state_expectation(self, verb, length, now):
        run, node = self.known.run, self.pick(self.servers)
        if self.protocol == 'raft' and 'disk' not in self.story and self.chance(0.5):
            pattern = {'state': self.pick([
                {'role': self.pick(['leader', 'follower', 'candidate'])},
                {'current_term': {self.pick(['>=', '<', '!=']): self.pick([1, 2])}}])}
            if self.chance(0.8):
                pattern['node'] = self.pick([self.alias(node), 'all', self.servers[:2], 'leader'])
            return {verb: pattern, length: self.span(300)}

        def patterns(state):
            for key, value in state.items():
                if key == 'values' and 'clients' not in self.story:
                    pairs = value.items() if isinstance(value, dict) else value
                    yield from ({key: {word: wanted}} for stored, held in pairs
                                for word in self.conditions('key', stored)
                                for wanted in self.conditions('value', held))
                elif key == 'log' and self.protocol == 'raft':
                    yield {key: {'term': [element['term'] for element in value]}}
                    yield {key: {'size': {'<': len(value) + self.pick([0, 1])}}}
                    yield {'votes': {'contains': self.alias(node)}}
                elif isinstance(value, dict) and key.replace('_', '').isalpha():
                    yield from ({key: part} for part in patterns(value))
                elif value and key.replace('_', '').isalpha():
                    yield from ({key: wanted} for wanted in self.conditions(key, value))

        # Each step in the window costs a run with --state, so the window is short.
        count = run.count_before(now + self.pick([1, 10**7]))
        options = list(patterns(run.state(node, count)))
        if not options:
            return {'wait': self.span(50)}
        nodes = [node]
        if self.protocol not in WITH_MASTER:
            other = self.pick(sorted({*self.servers} - {node}))
            nodes += ['all', 'all', [node, other], [other, node], 'majority']
            # A difference between servers separates "all" from "any".
            differing = [each for each in options
                         if not self.known.fits(each, run.state(other, count))]
            options = differing if differing and self.chance(0.6) else options
        pattern = {'state': self.pick(options), 'node': self.pick(nodes)}
        if pattern['node'] != node and self.chance(0.4):
            pattern['state'] = {**self.pick([{}, self.pick(options)]), **as_same(pattern['state'])}
            if pattern['node'] == 'all' and self.chance(0.5):
                del pattern['node']
        return {verb: pattern, length: self.span(10)}
