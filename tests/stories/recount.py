"""Recounts what a report states, from the exported trace alone.

A fault counts once if the trace has an event of it, however many nodes it hits. A partition or a
hold counts only if a message is dropped or held on one of its links while it lasts. Losses, drops,
delays and duplicates count messages, and so do a Byzantine server's deviations. Each such server
counts once.

A server is partitioned while it can exchange messages with
at most half of its group's servers, or of all servers; it always reaches itself. A crash counts
as a cut, unless the crashes alone leave no majority.
"""
import collections
import itertools
import re

RANDOM_LOSSES = ('loss', 'burst', 'checksum', 'queue_full')
DEVIATIONS = {'begins': 'byzantine', 'lies': 'lie', 'omits': 'omission', 'replays': 'replay',
              'equivocates': 'equivocation'}
SERVER = re.compile(r'(.*\.)?n\d+$')


def kind_of_fault(event):
    """The kind of the fault that an event with a `strike` belongs to, or None."""
    kind = event['kind']
    if kind == 'disk_fault':
        return 'wipe' if 'wiped' in event else {'changed': 'disk'}.get(event['fault'], 'restart')
    if kind in ('heal', 'release') or 'selects' in event:
        return None
    return 'kill' if 'killed' in event else {'start': 'restart'}.get(kind, kind)


class Recount:
    def __init__(self, events):
        self.events = [event for event in events if event['kind'] != 'violation']
        self.kinds, self.facts = collections.defaultdict(list), collections.defaultdict(list)
        self.struck = collections.defaultdict(lambda: collections.defaultdict(list))
        for event in self.events:
            self.kinds[event['kind']].append(event)
            if event['kind'] == 'fact':
                self.facts[event['fact']].append(event['fields'])
            if 'strike' in event and kind_of_fault(event):
                self.struck[kind_of_fault(event)][event['strike']].append(event)
        self.healing = next((e['event'] for e in self.kinds['phase']), len(self.events))
        self.servers = list(dict.fromkeys(e['node'] for e in self.kinds['start']
                                          if SERVER.match(e['node'])))
        self.unsure = collections.Counter()  # cuts whose effect the trace leaves open, by kind
        self.forget_idle('partition', 'heal')
        self.forget_idle('hold', 'release')

    def links(self, event):
        """The (sender, receiver) pairs of a partition or hold; None if the trace omits them."""
        if 'to' in event:
            return {(a, b) for a in event['side'] for b in event['to'] if a != b}
        if 'sides' in event:
            return {pair for two in itertools.permutations(event['sides'], 2)
                    for pair in itertools.product(*two) if pair[0] != pair[1]}
        if event['kind'] == 'hold' or any('.' in node for node in self.servers):
            return None  # a selection of messages, or a ring within an unknown group
        return {(a, b) for (i, a), (j, b) in itertools.permutations(enumerate(self.servers), 2)
                if 1 < abs(j - i) < len(self.servers) - 1}

    def forget_idle(self, kind, repair):
        for strike, (begin, *_) in list(self.struck[kind].items()):
            end = min((e['event'] for e in self.kinds[repair] + self.kinds['phase']
                       if e['event'] > begin['event'] and e.get('strike', strike) == strike),
                      default=len(self.events))
            during = self.events[begin['event']:end]
            if kind == 'hold':
                met = {(e['node'], e['peer']) for e in during if e['kind'] == 'hold' and 'n' in e}
            else:
                met = {(e['peer'], e['node']) for e in during if e.get('cause') == 'partition'}
            links = self.links(begin)
            if links is None and met:
                self.unsure[kind] += 1
            elif not met or not met & links:
                del self.struck[kind][strike]

    def logged(self, pattern):
        return sum(bool(re.match(pattern, event['text'])) for event in self.kinds['log'])

    def messages(self):
        return {name: len(self.kinds[kind]) for name, kind in [
            ('sent', 'send'), ('delivered', 'deliver'), ('dropped', 'drop'),
            ('duplicated', 'duplicate')]}

    def faults(self):
        """Lacks `delay`, because the trace shows a delayed message like a held one."""
        out = collections.Counter({kind: len(strikes) for kind, strikes in self.struck.items()})
        out['hold'] += self.logged(r'hold message \d+ ')
        out['buggify'] = self.logged('ordain: BUGGIFY')
        for kind in ('heal', 'release'):
            out[kind] = sum('strike' not in event for event in self.kinds[kind])
        for kind in ('duplicate', 'corrupt'):
            out[kind] = len(self.kinds[kind])
        out.update(DEVIATIONS[event['deviation']] for event in self.kinds['byzantine']
                   if event['deviation'] in DEVIATIONS)
        out.update('drop' if 'selected' in event else 'loss'
                   for event in self.kinds['drop'] if event['cause'] in RANDOM_LOSSES)
        out.update(event['fault'] for event in self.kinds['disk_fault']
                   if event['fault'] not in ('changed', 'restored') and 'wiped' not in event)
        return +out

    def faults_near(self, stated):
        """As faults(), but takes the stated count where the trace allows several."""
        out = self.faults()
        for kind, unsure in self.unsure.items():
            if out[kind] - unsure <= stated.get(kind, 0) <= out[kind]:
                out[kind] = stated.get(kind, 0)
        return +out

    def possible_delays(self):
        waiting = sum('n' in event for event in self.kinds['hold'])
        return range(0 if self.faults()['hold'] else waiting, waiting + 1)

    def detail(self, kind):
        """The number of one-way partitions, or the most nodes of a fault that hit several."""
        strikes = self.struck[kind].values()
        if kind == 'partition':
            return sum('to' in events[0] for events in strikes)
        most = max(map(len, strikes), default=0)
        has_nodes = kind in ('crash', 'kill', 'pause', 'wipe', 'disk')
        return most if has_nodes and most > 1 else 0

    def crashes_of(self, node):
        return sum(e['node'] == node and e['event'] < self.healing for e in self.kinds['crash'])

    def operations(self):
        phases = collections.Counter(event['phase'] for event in self.kinds['operation'])
        return {'invoked': phases['invoke'], 'ok': phases['ok'], 'failed': phases['failed'],
                'indeterminate': phases['invoke'] - phases['ok'] - phases['failed']}

    def failures(self):
        """The failed operations by their function."""
        return collections.Counter(event['function'] for event in self.kinds['operation']
                                   if event['phase'] == 'failed')

    def proposals(self):
        """Follows the requests and responses of Paxos's clients, and not their operations' ends."""
        out, waiting = collections.Counter(), {}
        for event in self.events:
            node = event.get('node')
            if event['kind'] == 'operation' and event['function'] == 'cas':
                waiting.pop(node, None)
                if event['phase'] == 'invoke':
                    out['proposal'] += 1
                    waiting[node] = event['new_value']
            elif event['kind'] == 'crash':
                waiting.pop(node, None)
            elif event['kind'] == 'deliver' and event['type'] == 'Decided' and node in waiting:
                is_own = event['payload']['value'] == waiting.pop(node)
                out['succeeded' if is_own else 'lost to another value'] += 1
        out['with unknown outcome'] = 2 * out['proposal'] - sum(out.values())
        return out

    def attempts(self):
        started = self.facts['task_started']
        reasons = collections.Counter(task['reason'] for task in started)
        out = collections.Counter(task.get('kind', 'task') for task in started)
        out['data-local'] = sum(task['local'] and task.get('kind') != 'reduce' for task in started)
        out.update({'re-executed': reasons['again'], 'backup': reasons['backup'],
                    'speculative': reasons['speculative']})
        earlier, current = set(), set()  # the tasks of an RDD driver's incarnations
        for event in self.kinds['fact']:
            if event['fact'] == 'program_started':
                earlier |= current
            elif event['fact'] == 'task_started' and 'stage' in event['fields']:
                task = event['fields']['stage'], event['fields']['partition']
                out['re-executed'] += task in earlier and event['fields']['reason'] == 'first'
                current.add(task)
        return out

    def cache(self):
        out, holders = collections.Counter(eviction=len(self.facts['partition_evicted'])), {}
        for event in self.kinds['fact']:
            fields = event['fields']
            if event['fact'] == 'program_started':
                holders = {}
            elif event['fact'] == 'executor_lost':
                holders = {key: nodes - {fields['executor']} for key, nodes in holders.items()}
            elif event['fact'] == 'partition_kept':
                key = fields['dataset'], fields['partition']
                out['partition stored'] += key not in holders
                out['cached again after a loss'] += holders.get(key) == set()
                holders[key] = holders.get(key, set()) | {event['node']}
        out['hit'] = len({
            (event['node'], event['payload']['attempt'], str(block['id']))
            for event in self.kinds['deliver'] if event['type'] == 'FetchedBlocks'
            for block in event['payload']['blocks'] if block['id']['kind'] == 'kept'})
        return out

    def deadlocks(self):
        victims = sum(fact['reason'] == 'deadlock' for fact in self.facts['rolled_back'])
        return collections.Counter({'victim aborted': victims})

    def partitioned(self):
        """Lists (time, partitioned servers) at each change; None if the trace omits some links."""
        servers = self.servers
        group = {node: SERVER.match(node)[1] for node in servers}
        if self.logged('restore'):
            return None

        def lacks_majority(node, cut):
            for peers in (set(servers), {n for n in servers if group[n] == group[node]}):
                lost = {other for other in peers if {node, other} in cut}
                crashed = peers & down - {node}
                if 2 * len(crashed) < len(peers):
                    lost |= crashed
                if 2 * len(lost) >= len(peers):
                    return True
            return False

        out, cuts, down = [(-1, set())], {}, set()
        for event in self.events:
            if event['kind'] == 'partition':
                pairs = self.links(event)
                if pairs is None:
                    return None
                cuts[event['strike']] = set(map(frozenset, pairs))
            elif event['kind'] in ('heal', 'phase'):
                cuts = {strike: links for strike, links in cuts.items()
                        if strike != event.get('strike', strike)}
            elif event['kind'] == 'crash':
                down.add(event['node'])
            elif event['kind'] == 'start':
                down.discard(event['node'])
            else:
                continue
            cut = set().union(*cuts.values())
            out.append((event['time_ns'], {n for n in servers if lacks_majority(n, cut)}))
        return out
