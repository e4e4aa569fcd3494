"""Derives from a trace alone which faults and settings a run had, and what its operations cost."""
import collections
import math

SYNONYMS = {'drop': 'loss'}
DROPS = {'loss': 'loss', 'partition': 'partition', 'checksum': 'corrupt'}
DAMAGE = {'bit_rot': 'bitflip', 'torn_write': 'truncate', 'stall': 'disk', 'changed': 'disk',
          'lying_fsync': 'lying_fsync'}


def is_server(node):
    return node.startswith('n')


class Trace:
    def __init__(self, events):
        self.events = events
        self.healing = next((e for e in events if e['kind'] == 'phase'), None)
        self.before_healing = events[:self.healing['event']] if self.healing else events
        self.sends = [e for e in self.before_healing
                      if e['kind'] == 'send' and e['node'] != e['peer']]

    def faults(self):
        """Returns the faults that certainly took effect, and those that may have."""
        certain, possible, holds = set(), set(), {}
        # The liveness phase cuts off the nodes that it stops or leaves down, such as an operator.
        last = {e['node']: e['kind'] for e in self.events if e['kind'] in ('crash', 'start')}
        shut_down = {node for node, kind in last.items() if kind == 'crash'}
        for e in self.events:
            kind = e['kind']
            if kind == 'crash' and is_server(e['node']):
                is_fault = not self.healing or e['time_ns'] < self.healing['time_ns']
                certain.add(('kill' if e.get('killed') else 'crash') if is_fault else 'shutdown')
            elif kind in ('pause', 'duplicate', 'byzantine', 'slow'):
                certain.add(kind)
            elif kind == 'clock':
                (certain if 'strike' in e else possible).add(kind)
            elif kind == 'partition':
                possible.add(kind)
            elif kind == 'link' and not e.get('selects'):
                certain.add('link')
            elif kind == 'drop':
                if e['event'] < len(self.before_healing) or not {e['node'], e['peer']} & shut_down:
                    certain.add(DROPS.get(e['cause']))
                elif any(map(is_server, {e['node'], e['peer']} & shut_down)):
                    certain.add('shutdown')
            elif kind == 'disk_fault':
                certain.add('wipe' if e.get('wiped') else DAMAGE.get(e['fault']))
            elif kind == 'release':
                holds = {key: hold for key, hold in holds.items() if key != e.get('strike', key)}
            elif kind == 'hold' and 'peer' not in e:
                holds[e.get('strike')] = e
                possible.add('hold')
            elif kind == 'hold':
                is_held = any({e['node'], e['peer']} & set(hold.get('side', [e['node']]))
                              for hold in holds.values())
                certain.add(DROPS.get(e.get('cause')) or ('hold' if is_held else 'delay'))
        certain.discard(None)
        return certain, certain | possible

    def has_servers(self, count):
        started = {e['node'] for e in self.events if e['kind'] == 'start'}
        return sum(map(is_server, started)) == count

    def has_delay(self, delay):
        return all(e['delay_ns'] in (delay, 0) for e in self.sends)  # a lost message has 0

    def has_loss(self, share, is_exact):
        """Allows five standard deviations. A message that another fault stops is not counted."""
        causes = collections.Counter(e['cause'] for e in self.before_healing if e['kind'] == 'drop')
        least = max(0, len(self.sends) - sum(causes.values()) + causes['loss'])
        margin = 5 * math.sqrt(len(self.sends) * share * (1 - share))
        return causes['loss'] >= least * share - margin and (
            not is_exact or causes['loss'] <= len(self.sends) * share + margin)

    def has_duration(self, duration):
        """A job ends its run as soon as it has its output."""
        end = (self.healing or self.events[-1])['time_ns']
        return end == duration or end < duration and any(
            e['kind'] == 'output' for e in self.before_healing)

    def causes(self):
        """Maps each event to the delivery that it follows from, and each delivery to its send."""
        out, handling, sends, writes = {}, {}, {}, {}
        for e in self.events:
            kind, node = e['kind'], e.get('node')
            if kind == 'deliver':
                out[e['event']], handling[node] = sends[e['peer'], node, e['n']], e
                continue
            if kind in ('timer', 'start', 'durable'):
                handling[node] = writes.get((node, e['n'])) if kind == 'durable' else None
            elif kind == 'send':
                sends[node, e['peer'], e['n']] = e
            elif kind == 'write':
                writes[node, e['n']] = handling.get(node)
            out[e['event']] = handling.get(node)
        return out

    def operations(self):
        """Yields each answered operation's latency and hops, or None for hops if it has waited."""
        causes, invocations = self.causes(), {}
        for e in self.events:
            if e['kind'] != 'operation':
                continue
            invocation = invocations.setdefault((e['node'], e['operation']), e)
            if e['phase'] not in ('ok', 'failed'):
                continue
            hops, request, delivery = 0, None, causes[e['event']]
            while delivery and not request:
                send = causes[delivery['event']]
                hops += send['node'] != send['peer']
                if send['node'] != send['peer'] and not is_server(send['node']):
                    request = send
                delivery = causes[send['event']]
            is_own = request and request['node'] == e['node'] and (
                request['time_ns'] >= invocation['time_ns'])
            yield e['time_ns'] - invocation['time_ns'], hops if is_own else None
