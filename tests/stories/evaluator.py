"""Derives a story's verdict from its finished trace, by "Stories" in tools/docs/scenarios.md.

It walks down the list once, and computes when each entry is due, begins and ends. The manual does
not order independent events of one instant. A story whose verdict depends on that raises Tie.
"""
import contextlib
import itertools

from account import IDLE, of_entry
from effects import Effects
from faults import wrong_effects
from patterns import compared_parts
from recording import ACTIONS, FIRST_LINE, words_of
from steps import NEVER, MAX_WAIT, START, Moment, Step, Tie, after, later, ns, verb_of


class Evaluator(Effects):
    def __init__(self, run):
        super().__init__(run)
        self.steps = []
        for line, entry in enumerate(run.story['events'], FIRST_LINE):
            step = Step(entry, line, verb_of(entry))
            step.is_moot = 'required' in entry and any(above.is_moot for above in self.steps)
            ends = [self.carry_out(step, due) for due in self.schedule(step)]
            step.end = max(ends) if max(ends).time <= run.end else NEVER
            self.steps.append(step)
            if 'name' in entry:
                self.names[entry['name']] = step
        self.findings += wrong_effects(run, self.steps)

    def verdicts(self):
        """The (verdict, line) pairs that the rules allow."""
        stuck = {('undecided', s.line) for s in self.steps
                 if s.end == NEVER and (s.waits or s.trigger != NEVER)}
        allowed = set()
        for time, line, kind, why in self.findings:
            if time > min(self.findings).time:
                continue
            waits = [(s.line, a, b) for s in self.steps for a, b in s.waits
                     if a <= time <= b and (s.line < line or kind == 'missed')]
            if kind == 'wrong':
                allowed.add((why, line))
            elif kind == 'missed' or waits:
                allowed |= stuck | {('undecided', waiting) for waiting, _, _ in waits}
            if kind == 'failed' and not any(a < time < b for _, a, b in waits):
                allowed.add(('failed', line))
        if self.findings:
            return allowed
        last = max(step.end.time for step in self.steps)
        length = self.run.story.get('duration')
        if self.run.end < (ns(length) if length else MAX_WAIT if stuck else last + 5 * 10**8):
            return {('a longer run', None)}
        # An action or wait that expects nothing has happened once it has begun.
        left = [s for s in self.steps if s.end == NEVER and (
            s.begin == NEVER or s.verb not in (*ACTIONS, 'wait') or 'expect' in s.entry)]
        if left:
            return stuck | {('undecided', left[0].line)}
        required = {s.line: of_entry(self, s)['outcome'] for s in self.steps
                    if 'required' in s.entry}
        return {('undecided', line) for line, outcomes in required.items() if IDLE in outcomes} | (
            set() if {IDLE} in required.values() else {('pass', None)})

    def is_in_scope(self):
        """The manual does not say when a disturbed run skips an entry that cannot happen."""
        return not self.run.story.get('disturbed') or not (
            any(finding.kind == 'missed' for finding in self.findings)
            or not self.findings and any(step.end == NEVER for step in self.steps))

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
        first = next(iter(self.matches(pattern, origin, own=False)), None)
        if first and after(first)[:2] <= self.named_at(pattern)[:2]:
            moment = self.note(step, self.named_at(pattern).time, 'missed', 'name')
        step.waits += ((-1, moment.time),)
        return moment

    def carry_out(self, step, due):
        """Returns the entry's end."""
        if due.time > self.run.end:
            if step.verb == 'expect' and 'state' not in step.entry['expect']:
                with contextlib.suppress(Tie):  # it requires its events even before it begins
                    self.find_event(step, START)
            return NEVER
        if step.verb in ACTIONS:
            return self.act(step, due)
        if step.verb not in ('wait', 'expect', 'never'):
            return self.inject(step, due)
        step.begin = due._replace(exact=False)
        if step.verb == 'wait':
            return later(due, ns(step.entry['wait']))
        return self.check(step)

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

    def check(self, step):
        entry, pattern = step.entry, step.entry[step.verb]
        deadline = later(step.begin, ns(entry.get('timeout', entry.get('for', '5s'))))
        named = self.named_at(pattern)
        if named > deadline:
            return self.note(step, deadline.time, 'missed', 'name')
        if step.verb == 'never' and self.origin(step).time > deadline.time:
            return self.note(step, deadline.time, 'missed', 'since')
        step.window = step.begin if 'state' in pattern else self.origin(step)
        if 'state' in pattern:
            seen = self.find_state(step, max(step.begin, named), deadline)
        else:
            seen = max(self.find_event(step, deadline), step.begin, named)
        if step.verb == 'never':
            return deadline if seen == NEVER else self.unmet(step, seen, 'never')
        step.bound = seen
        return self.unmet(step, deadline, 'expect') if seen == NEVER else seen

    def find_event(self, step, deadline):
        pattern = {'nth': 1, **step.entry[step.verb]}
        step.identity = self.identity(pattern) + step.entry.get('since', '')
        origin, taken = self.origin(step), self.taken(step)
        found = list(itertools.islice(self.matches(pattern, origin, True, taken), pattern['nth']))
        if step.verb == 'expect':
            step.required = [e['event'] for first in found for e in self.broadcast(pattern, first)
                             if deadline == START or e['time_ns'] <= deadline.time]
        if len(found) < pattern['nth'] or self.follows(found[-1], deadline):
            return NEVER
        step.servers = [found[-1]['node']]
        return after(found[-1])

    def servers_of_state(self, pattern):
        return pattern.get('node', 'all' if 'same' in words_of(pattern) else 'any')

    def find_state(self, step, begin, deadline):
        run, pattern = self.run, step.entry[step.verb]
        by_facts = run.story['protocol'] == 'raft' and 'disk' not in run.story and (
            pattern['state'].keys() <= {'role', 'current_term'})
        observe = run.raft_state if by_facts else run.state
        wanted, target = pattern['state'], self.servers_of_state(pattern)
        one_suffices = target == 'any' or step.verb == 'never' and 'same' not in words_of(wanted)

        def holds(count):
            world = run.worlds[count]
            nodes = self.members('all' if target == 'majority' else target, world)
            states = [observe(node, count) for node in sorted(nodes - world.down)]
            enough = (len(nodes) // 2 + 1 if target == 'majority' else 1 if one_suffices
                      else len(states if target == 'all' else nodes))
            if step.verb == 'never' and 'same' in words_of(wanted):
                enough = max(enough, 2)
            values = [compared_parts(wanted, state) for state in states if self.fits(wanted, state)]
            return any(values.count(value) >= enough for value in values)

        first = max(begin.count, run.count_before(begin.time))
        settled, last = run.count_before(begin.time + 1), run.count_before(deadline.time + 1)
        counts = [n for n in range(max(first, 1), last + 1)
                  if n in (last, settled) or run.events[n]['step'] == n]
        count = next(filter(holds, counts), None)
        if count is None:
            return NEVER
        if (count < settled and not holds(settled)) or run.times[count - 1] == deadline.time:
            self.tie()
        return begin if count <= settled else after(run.events[run.events[count - 1]['step']])
