"""Runs a story, and reads what happened from its trace. It knows no rule of stories."""
import bisect
import collections
import json
import re

import running

# The cluster between two events. `busy` has the nodes that perform an action.
World = collections.namedtuple('World', 'down killed paused slow busy leader had_leader')
ACTIONS = ('put get cas propose transaction vote_no join leave transfer move split submit').split()
VERDICTS = {0: 'pass', 1: 'failed', 2: 'refused', 4: 'undecided'}
FIRST_LINE = 2
# The facts that declare the role follower.
STEPPING_DOWN = ('stepped_down', 'preempted', 'resigned', 'retired', 'became_backup')


def text_of(story):
    head = json.dumps({key: value for key, value in story.items() if key != 'events'})
    entries = ',\n'.join(json.dumps(entry, ensure_ascii=False) for entry in story['events'])
    return f'{head[:-1]}, "events": [\n{entries}]}}\n'


def listed(value):
    return value if isinstance(value, list) else [value]


def words_of(value):
    """The words of an entry or of the line that announces it, by which the two are paired."""
    if isinstance(value, dict):
        value = [list(pair) for pair in value.items()]
    if isinstance(value, list):
        return sorted(word for part in value for word in words_of(part))
    return sorted(w for w in re.findall(r'[^\s,;\[\]="]+', str(value)) if w not in ('from', 'to'))


class Recording:
    def __init__(self, program, story, folder, traced=True, given=None):
        """To test the evaluator, the program may be `given` another story."""
        self.program, self.story, self.folder = program, story, folder
        self.given = given or story
        trace = folder / 'trace.ndjson'
        result = self.run(*(['--trace', trace] if traced else []))
        self.verdict = VERDICTS.get(result.returncode, f'status {result.returncode}')
        report = json.loads(result.stdout or '{}')
        reasons, self.account = report.get('reasons', []), report.get('account', [])
        # The account has the rule about idle entries. The evaluator sees the verdict without it.
        idle = [each for each in reasons if each['rule'] in ('story', 'scenario')
                and not each['text'].startswith('the required')]
        self.idle_line = next((int(re.search(r'(?:line |^)(\d+)', each['text'])[1])
                               for each in idle), None)
        self.has_mistake = any(each['rule'] == 'scenario' for each in idle)
        if self.verdict == 'undecided' and idle == reasons:
            self.verdict = 'pass'
        reason = next((each['text'] for each in reasons if each not in idle), '')
        self.output = result.stderr + reason
        self.digest, self.end = report.get('digest'), report.get('virtual_time_ns')
        line = re.match(r'(?:story: |the required expectation of )?line (\d+)', reason)
        self.line = int(line[1]) if line else None
        if any(v['property'] != 'story' for v in report.get('violations', [])) or (
                self.verdict == 'undecided' and not reason.startswith(('story', 'the required'))):
            self.verdict = 'another property'
        self.servers = [f'n{i + 1}' for i in range(story['nodes'])]
        self.states = {}
        if traced and self.digest:
            events = json.loads(b'[' + b','.join(trace.read_bytes().splitlines()) + b']')
            self.events = [event for event in events if event['kind'] != 'violation']
            self.times = [event['time_ns'] for event in self.events]
            self.index()
            self.mark_changes_of_role()

    def run(self, *flags):
        path = self.folder / 'story.json'
        path.write_text(text_of(self.given), encoding='utf-8')
        return running.ordain(self.program, 'run', path, '--format', 'json', *flags)

    def index(self):
        """Gives each event its handler's `step`. worlds[n] is the cluster before event n."""
        world = World(*[frozenset()] * 5, None, False)
        self.worlds, self.kinds = [world], collections.defaultdict(list)
        self.messages = {}  # the events of each (sender, receiver, number)
        step, ballot = 0, (0, '')
        for event in self.events:
            kind, node = event['kind'], event.get('node')
            self.kinds[kind].append(event)
            if 'n' in event and 'peer' in event:
                link = (node, event['peer'])[::-1 if kind in ('deliver', 'drop') else 1]
                self.messages.setdefault((*link, event['n']), []).append(event)
            if kind in ('deliver', 'timer', 'start', 'durable', 'crash'):
                step = event['event']
            if kind == 'crash':
                killed = world.killed | {node} if 'killed' in event else world.killed - {node}
                world = world._replace(down=world.down | {node}, killed=killed,
                                       paused=world.paused - {node},
                                       leader=None if world.leader == node else world.leader)
            elif kind == 'start':
                world = world._replace(down=world.down - {node}, killed=world.killed - {node})
            elif kind == 'pause':
                world = world._replace(paused=world.paused | {node})
            elif kind == 'resume':
                world = world._replace(paused=world.paused - {node})
            elif kind == 'slow':
                slow = world.slow | {node} if 'speed_ppm' in event else world.slow - {node}
                world = world._replace(slow=slow)
            elif kind == 'log':
                # Results and verdicts follow the arrow, and are discarded here.
                text, arrow, _ = re.sub(r'^c\d+: ', '', event.pop('text')).partition(' -> ')
                text = re.sub('^expect not to see', 'never', re.sub('^waiting for', 'when', text))
                event.update(verb=text.split()[0], ends=bool(arrow),
                             words=words_of(text.split(', sent to')[0]))
                if event['verb'] in ACTIONS:
                    step = step if arrow else event['event']
                    busy = world.busy - {node} if arrow else world.busy | {node}
                    world = world._replace(busy=busy)
            elif kind == 'fact' and event['fact'] == 'elected':
                claim = (next(iter(event['fields'].values())), node)
                if claim >= ballot or (claim[0] == ballot[0] and not world.leader):
                    ballot, world = claim, world._replace(leader=node, had_leader=True)
            event['step'] = step
            self.worlds.append(world)

    def mark_changes_of_role(self):
        """Gives a `former_role` to each fact by which a server gains or gives up leadership."""
        leading = set()
        for event, before, then in zip(self.events, self.worlds, self.worlds[1:]):
            node, fact = event.get('node'), event.get('fact')
            leading -= then.down
            if fact == 'elected':
                leading.add(node)
                if before.leader != then.leader:
                    event['former_role'] = 'follower'
            elif fact in STEPPING_DOWN and node in leading:
                leading.remove(node)
                event['former_role'] = 'leader'

    def count_before(self, time):
        return bisect.bisect_left(self.times, time)

    def following(self, event, kind, **fields):
        """The first later event of this kind with these fields, or None."""
        return next((e for e in self.kinds[kind]
                     if e['event'] > event['event'] and fields.items() <= e.items()), None)

    def invocation(self, log):
        return self.following(log, 'operation', node=log['node'], phase='invoke')

    def state(self, node, count):
        """What --state prints for the node after `count` events."""
        last = next((e['event'] for e in reversed(self.events[:count])
                     if e.get('node') == node
                     and (e['kind'] != 'log' or e['verb'] == 'vote_no')), 0)
        if (node, last) not in self.states:
            result = self.run('--state', node, '--at', str(last))
            self.states[node, last] = json.loads(result.stdout)['state']
        return self.states[node, last]

    def raft_state(self, node, count):
        """A Raft server's role and term according to its facts, which needs no further run."""
        roles = {'became_candidate': 'candidate', 'elected': 'leader', 'stepped_down': 'follower',
                 'recovered': 'follower'}
        state = {'role': 'follower', 'current_term': 0}
        for event in self.kinds['fact']:
            if event['node'] == node and event['event'] < count:
                state['role'] = roles.get(event['fact'], state['role'])
                if event['fact'] in ('term_advanced', 'recovered'):
                    state['current_term'] = event['fields']['term']
        return state
