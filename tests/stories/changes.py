"""Says which rule explains a verdict that differs from that of release 0.11.0."""
from evaluator import Evaluator
from recording import FIRST_LINE, words_of
from steps import NEVER, START

WINDOW = 'rule 1, the events that an expectation counts'


class OldWindows(Evaluator):
    """Counts all events since the latest action or fault without `when`, as 0.11.0 did."""

    def __init__(self, run, lines=None):
        """If `lines` is given, the other lines follow rule 1."""
        self.lines = lines
        super().__init__(run)

    def is_old(self, step):
        return self.lines is None or step.line in self.lines

    def origin(self, step):
        if not self.is_old(step):
            return super().origin(step)
        causes = [s.begin for s in self.steps
                  if s.verb not in ('wait', 'expect', 'never') and 'when' not in s.entry]
        origin = super().origin(step) if 'since' in step.entry else [START, *causes][-1]
        return origin if origin.time <= step.begin.time else step.begin

    def taken(self, step):
        return set() if self.is_old(step) else super().taken(step)


def window_change(old, new):
    """How rule 1 changed a verdict. It is indirect if the deciding entries' windows do not matter.

    Takes the OldWindows of the old run and the Evaluator of the new one.
    """
    lines = {old.run.line, new.run.line} - {None}
    names = {word for line in lines for word in words_of(new.steps[line - FIRST_LINE].entry)}
    if any(was.verb == 'expect' and was.line not in lines and was.entry.get('name') in names
           and was.servers and now.servers and was.servers != now.servers
           for was, now in zip(old.steps, new.steps)):
        return 'rule 1, indirectly: an earlier expect names another server'
    if not lines or (new.run.verdict, new.run.line) not in OldWindows(new.run, lines).verdicts():
        return WINDOW
    pairs = list(zip(old.steps, new.steps))
    for was, now in pairs[:max(lines) - FIRST_LINE]:
        if was.verb != 'expect' or was.window == now.window or NEVER in (was.end, now.end):
            continue
        below = [(a, b) for a, b in pairs if a.line > was.line]
        if was.begin.time == now.begin.time and was.end.time != now.end.time and any(
                a.due.time != b.due.time for a, b in below):
            return 'rule 1, indirectly: an earlier expect ends at another time'
    return WINDOW


def classify(old, new):
    """Takes the Evaluators of both runs, and returns None if no rule explains the change."""
    verdict = old.run.verdict, old.run.line
    windows = OldWindows(old.run)
    if verdict not in old.verdicts() and verdict in windows.verdicts() and (
            new.run.story['protocol'] != 'rdd'
            or new.run.verdict not in dict(OldWindows(new.run).verdicts())):
        return window_change(windows, new)
    reasons = {'distinct keys': 'rule 3, two keys were one',
               'since': 'rule 2, the entry in `since` has not begun',
               'name': 'rule 3, a name without a server',
               'target': 'rule 2, an entry cannot affect its target',
               'other targets': 'rule 2, an entry missed some targets',
               'an earlier beginning': 'rule 2, an entry began late or never',
               'an earlier end': "rule 2, an action outlived its performer's crash"}
    for finding in sorted(windows.findings)[:1] + sorted(new.findings)[:1]:
        if finding.why in reasons:
            return reasons[finding.why]
    if old.run.verdict == 'failed' and any(kind == 'undecided' for kind, _ in windows.verdicts()):
        return 'rule 2, an entry above still waits'
    lines = {old.run.line, new.run.line, *(finding.line for finding in windows.findings)} - {None}
    for step in [new.steps[line - FIRST_LINE] for line in sorted(lines)]:
        patterns = [step.entry[key] for key in ('when', step.verb)
                    if key in ('when', 'expect', 'never') and key in step.entry]
        if new.names.keys() & set(words_of(patterns)):
            return 'rule 3, a name in a pattern'
        if any(event['node'] == event.get('peer') for pattern in patterns
               for event in old.matches(pattern, START, own=True)):
            return "rule 3, a server's message to itself"
        if any(pattern.get('where', {}).keys() & {'key', 'value'} for pattern in patterns):
            return 'rule 3, a key or value in `where`'
        if step.verb != 'expect' and 'expect' in step.entry and 'clients' in new.run.story:
            return 'rule 4, background clients'
    required = [old.run.events[number] for step in windows.steps for number in step.required
                if step.line < max(lines, default=0)]
    if verdict not in windows.verdicts() and any(e['node'] == e.get('peer') for e in required):
        return "rule 3, a server's message to itself"
    if new.run.story['protocol'] == 'rdd':
        return 'the client that submits an RDD job, and so changes the schedule'
    if any(new.steps[line - FIRST_LINE].window != windows.steps[line - FIRST_LINE].window
           for line in lines):
        return window_change(windows, new)
    if set(old.keys.values()) - set('xyz') and old.run.digest != new.run.digest:
        return 'rule 3, a key was read as a number'
    return None
