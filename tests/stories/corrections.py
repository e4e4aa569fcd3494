"""Recognises a story whose run differs from the baseline's because of a corrected pattern."""
import json

from evaluator import Evaluator
from recording import Recording, listed
from steps import START


class Corrected(Evaluator):
    has_tie = False

    def tie(self):
        self.has_tie = True

    def agrees(self):
        return self.has_tie or not self.is_in_scope() or (
            (self.run.verdict, self.run.line) in self.verdicts())

    def course(self):
        """What happens to the entries, each with its time first."""
        out = set(self.findings)
        for step in self.steps:
            out |= {(*step.trigger, step.line), (*step.end, step.line, *step.servers)}
            # A match can add a step of the explorer, even before its entry begins.
            if step.verb in ('expect', 'never') and 'state' not in step.entry[step.verb]:
                out |= {(event['time_ns'], event['event'], step.line)
                        for event in self.matches(step.entry[step.verb], START, own=True)}
        return out


class RolesAfterTheFact(Corrected):
    def selects(self, pattern, event):
        return super().selects(pattern, {**event, 'former_role': None})


class EqualBySpelling(Corrected):
    def identity(self, pattern):
        return json.dumps(self.unnamed(pattern), sort_keys=True)


class WholeElements(Corrected):
    def selects(self, pattern, event):
        return super().selects(pattern, event) and not any(
            isinstance(wanted, list) and isinstance(element, dict)
            for wanted in pattern.get('where', {}).values() for element in listed(wanted))


class Uncorrected(RolesAfterTheFact, EqualBySpelling, WholeElements):
    pass


def is_corrected(old_reading, runs):
    """Each program follows its own rules, and the traces are equal until those rules disagree."""
    if 'story.json' not in runs.command.files:
        return False
    story = json.loads(runs.command.files['story.json'])
    old, new = (Recording(program, story, runs.folder)
                for program in (runs.options.baseline, runs.options.program))
    if not old.digest or not new.digest:
        return False
    was, now = Uncorrected(old), Corrected(new)
    changed = Uncorrected(new).course() ^ now.course()
    if not changed or old_reading(new).course() == now.course():
        return False
    time = min(each[0] for each in changed)
    return was.agrees() and now.agrees() and (
        old.events[:old.count_before(time)] == new.events[:new.count_before(time)])
