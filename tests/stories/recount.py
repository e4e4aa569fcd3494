"""Recounts what a report states, from the exported trace alone.

A fault counts once if the trace has an event of it, however many nodes it hits. Losses, drops,
delays and duplicates count messages. A server is partitioned while it can exchange messages with
at most half of its group's servers, or of all servers; it always reaches itself. A crash counts
as a cut, unless the crashes alone leave no majority.
"""
import collections
import itertools
import re

RANDOM_LOSSES = ('loss', 'burst', 'checksum', 'queue_full')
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

    def logged(self, pattern):
        return sum(bool(re.match(pattern, event['text'])) for event in self.kinds['log'])

    def messages(self):
        return {name: len(self.kinds[kind]) for name, kind in [
            ('sent', 'send'), ('delivered', 'deliver'), ('dropped', 'drop'),
            ('duplicated', 'duplicate')]}

    def faults(self):
        """Lacks `delay`, because the trace shows a delayed message like a held one."""
        out = collections.Counter({kind: len(strikes) for kind, strikes in self.struck.items()})
        out['hold'] += self.logged(r'hold \S+#')
        out['buggify'] = self.logged('ordain: BUGGIFY')
        for kind in ('heal', 'release'):
            out[kind] = sum('strike' not in event for event in self.kinds[kind])
        for kind in ('duplicate', 'corrupt'):
            out[kind] = len(self.kinds[kind])
        out.update('drop' if 'selected' in event else 'loss'
                   for event in self.kinds['drop'] if event['cause'] in RANDOM_LOSSES)
        out.update(event['fault'] for event in self.kinds['disk_fault']
                   if event['fault'] not in ('changed', 'restored') and 'wiped' not in event)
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
        servers = list(dict.fromkeys(e['node'] for e in self.kinds['start']
                                     if SERVER.match(e['node'])))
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
                if 'sides' in event or 'to' in event:
                    sides = event.get('sides') or [event['side'], event['to']]
                    pairs = [pair for two in itertools.combinations(sides, 2)
                             for pair in itertools.product(*two)]
                elif any(group.values()):
                    return None  # a ring within an unknown group
                else:
                    pairs = [(a, b) for (i, a), (j, b) in itertools.combinations(
                        enumerate(servers), 2) if 1 < j - i < len(servers) - 1]
                cuts[event['strike']] = {frozenset(pair) for pair in pairs if pair[0] != pair[1]}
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
