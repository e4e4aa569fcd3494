"""Rules 3 and 4: which events and results match what a story writes."""
import json
import operator

from recording import FIRST_LINE, listed, words_of
from steps import SOURCES, Finding, Moment, Tie, ns, verb_of

ORDERS = {'<': operator.lt, '<=': operator.le, '>': operator.gt, '>=': operator.ge}


def txn_name(number):
    return f't{number >> 16}' + (f'.{number & 0xff}' if number & 0xff else '')


def keys_of(entry):
    if 'transaction' in entry:
        return [key for part in entry['transaction'].values() for key in part]
    return [entry['get']] if 'get' in entry else list(entry[verb_of(entry)])


def ballot_name(ballot):
    return f"{ballot['round']}.{ballot['node']}"


def is_set(values):
    """Generated patterns have no lists of words but those of servers."""
    return all(isinstance(value, str) for value in values)


def plainly(wanted):
    """One spelling for equal conditions."""
    if isinstance(wanted, dict):
        parts = {key: plainly(part) for key, part in wanted.items()}
        return parts.get('=', parts)
    return [] if wanted == 'empty' else wanted


def part_of(actual, key):
    if isinstance(actual, list):
        return len(actual) if key == 'size' else [element[key] for element in actual]
    return actual.get(key)


def compared_parts(wanted, actual):
    """The values of a state for which the pattern says `same`."""
    return [actual if key == 'same' else compared_parts(part, part_of(actual, key))
            for key, part in wanted.items() if 'same' in words_of({key: part})]


class Patterns:
    def __init__(self, run):
        self.run, self.names, self.keys, self.findings = run, {}, {}, []
        self.read_keys()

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
                for key, part in zip(keys_of(entry), invoked.get('transaction', [invoked])):
                    if self.keys.setdefault(part['key'], key) != key:
                        self.findings.append(Finding(0, line, 'wrong', 'distinct keys'))

    def members(self, target, world):
        servers = set(self.run.servers)
        roles = {'all': servers, 'any': servers, 'leader': {world.leader} - {None},
                 'paused': world.paused,
                 'follower': servers - world.down - {world.leader}, 'crashed': world.down & servers}
        return {node for word in listed(self.unnamed(target)) for node in roles.get(word, [word])}

    def unnamed(self, value):
        """The value with servers instead of names."""
        if isinstance(value, dict):
            return {key: self.unnamed(part) for key, part in value.items()}
        if isinstance(value, list) and not is_set(value):
            return [self.unnamed(part) for part in value]
        if isinstance(value, list):
            return sorted({word for part in value for word in listed(self.unnamed(part))})
        if value not in self.names:
            return value
        servers = list(self.names[value].servers)
        return servers[0] if len(servers) == 1 else servers

    def named_at(self, pattern):
        return max((self.names[word].bound for word in words_of(pattern) if word in self.names),
                   default=Moment(0))

    def tie(self):
        raise Tie

    def follows(self, event, moment):
        if event['time_ns'] == moment.time and event['event'] >= moment.count and not moment.exact:
            self.tie()
        return (event['time_ns'], event['event']) >= moment[:2]

    def meets(self, key, wanted, actual, field):
        """Whether the value meets one member of a condition that is an object."""
        if key in ('=', '!='):
            return self.fits(wanted, actual, field) == (key == '=')
        if key == 'same' or actual is None:
            return key == 'same'
        if key in ORDERS:
            return ORDERS[key](actual, ns(wanted) if field == 'lasted' else wanted)
        if key == 'contains':
            return any(self.fits(wanted, element) for element in actual)
        if field == 'values' and isinstance(actual, list):
            actual = {self.keys.get(stored, stored): value for stored, value in actual}
        return self.fits(wanted, part_of(actual, key), key)

    def fits(self, wanted, actual, field=None):
        if isinstance(wanted, dict):
            return all(self.meets(key, part, actual, field) for key, part in wanted.items())
        if isinstance(wanted, list) and not is_set(wanted):
            return len(wanted) == len(actual) and all(map(self.fits, wanted, actual))
        if wanted == 'empty':
            return actual == []
        if isinstance(actual, int) and field in ('key', 'txn'):
            actual = self.keys.get(actual) if field == 'key' else txn_name(actual)
        if field == 'writer':
            actual = f'c{actual - len(self.run.servers) + 1}'
        return self.unnamed(wanted) == (ballot_name(actual) if field == 'ballot' else actual)

    def selects(self, pattern, event):
        world = self.run.worlds[event['event'] + 1]
        ends = {'node': 'node', 'from': 'node', 'to': 'peer'}
        if 'received' in pattern:
            ends = {'from': 'peer', 'to': 'node'}
        return all(event[end] in self.members(pattern[key], world)
                   or event.get('former_role') in listed(pattern[key])
                   for key, end in ends.items() if key in pattern) and self.fits(
            pattern.get('where', {}), event.get('fields', event.get('payload')))

    def identity(self, pattern):
        """A text that is the same for equal patterns."""
        out = plainly(self.unnamed(pattern))
        for key in ('node', 'from', 'to'):
            if key not in out:
                continue
            nodes = listed(out.pop(key))
            if nodes == ['any'] or set(nodes) >= set(self.run.servers):
                nodes = ['any']
            # Clients also send and receive, but only servers report the generated facts.
            if nodes != ['any'] or 'fact' not in pattern:
                out['receivers' if key == 'to' else 'senders'] = nodes
        return json.dumps(out, sort_keys=True)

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
                    and self.selects(pattern, event) and self.follows(event, origin)):
                handler = event['step'] if source == 'sent' else None
                yield event

    # Rule 4: background clients excuse only another value of a key that they wrote

    def is_expected(self, step, written):
        """`written` returns the further values that a key may have."""
        wanted = step.entry['expect']
        has_choice = step.verb in ('get', 'propose') and isinstance(wanted, dict)
        return any(self.is_result(step, one, written)
                   for one in (wanted['any'] if has_choice else [wanted]))

    @staticmethod
    def is_result(step, wanted, written):
        result, subject = step.result, step.entry[step.verb]
        if 'no response' in (wanted, result):
            return wanted == result
        if isinstance(result, list):
            return set(listed(wanted)) == set(result) or written(subject) & set(result)
        if isinstance(result, dict) and isinstance(wanted, dict):
            return all(result.get(key) in {value, *written(key)}
                       for key, value in wanted.items())
        if (step.verb, result) == ('cas', 'failed'):
            return wanted == result or written(*subject)
        return wanted in ('ok', 'committed') if isinstance(result, dict) else wanted == result

    def written(self, key, last):
        """The values that background clients have tried to write."""
        background = [f'c{i + 1}' for i in range(self.run.story.get('clients', {}).get('count', 0))]
        return {part.get('new_value', part['value']) for event in self.run.kinds['operation']
                if event['node'] in background and event['event'] < last['event']
                for part in event.get('transaction', [event]) if self.keys.get(part['key']) == key
                and part.get('function', part['kind']) not in ('get', 'read', 'compare')}
