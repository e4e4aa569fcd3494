"""The intended differences from the baseline. Any other difference fails the comparison.

A change excuses a command only if its function recognises both the input and the effect. For those
of CHANGES, the programs must also agree again under the baseline's `fault_semantics`. None excuses
a saved run's result.
"""
import functools
import json

import running
from commands import DRIFT_BOUND, listed
from corrections import EqualBySpelling, RolesAfterTheFact, WholeElements, is_corrected

RECOVERY_PROPERTIES = {'ac5_termination', 'decided_in_core', 'durability', 'promise_monotonic'}
DISK_LOSSES = {'wipe', 'bit_rot', 'lying_fsync'}


def without_additions(part):
    """Takes an object of a report, and removes what the baseline lacks."""
    part.pop('runs_still_recovering', None)
    part.pop('account', None)
    part.pop('shrunk_story', None)
    if 'reasons' in part:
        part['reasons'] = [each for each in part['reasons'] if each['rule'] != 'account']
    return part


def violated(observation):
    report = observation.report
    return {each['property'] for each in report.get('violations', report.get('failures', []))}


def distrusts_recovery(runs):
    """A node can forget, one of these properties is violated, and nothing differs without them."""
    report, names = runs.old.report, violated(runs.new) & RECOVERY_PROPERTIES
    can_forget = ('--mutant' in runs.command.words or 'planted' in report
                  or DISK_LOSSES & set(report.get('faults', ())))
    others = json.dumps(['all', *(f'-{name}' for name in sorted(names))])
    return can_forget and names and runs.agrees_with(f'/properties={others}')


def bounds_drift(runs):
    """The command sets a bound, and nothing differs without the default swarm's drift."""
    return DRIFT_BOUND in runs.command.words and runs.agrees_with('/swarm/without=["clock_drift"]')


def copies_timers(runs):
    """The first entry makes a running server Byzantine, and nothing differs without its twin."""
    scenario = json.loads(runs.old.repros[0]) if runs.old.repros else {}
    key = 'events' if 'events' in scenario else 'faults'
    first = (scenario.get(key) or [{}])[0]
    return 'byzantine' in first and first.get('at') != '0s' and runs.agrees_with(
        f'/{key}/0/byzantine={{"target": "n1", "behaviours": ["omit", "lie", "replay"]}}')


def has_more_invariants(runs):
    """A model check has the same states, and only the properties keep more distinct records."""
    return (set(runs.differences) == {'report/ledgers'}
            and runs.new.report['ledgers'] > runs.old.report['ledgers'])


def marks_requests(runs):
    """Only the marks of PBFT's steps differ, and the evidence has gained only operations.

    A violation now quotes the requests. That is no part of the result, so it applies to saved runs.
    """
    def evidence(observation):
        return {step['event']: {each['kind'] for each in step['reports']}
                for step in observation.report['counterexample']['steps'] if step.get('witness')}

    marks = {f'report/counterexample/steps/{key}' for key in ('highlighted', 'witness')}
    if runs.old.report.get('protocol') != 'pbft' or runs.differences.keys() - marks:
        return False
    was, now = evidence(runs.old), evidence(runs.new)
    return was.keys() < now.keys() and all('op' in now[event] for event in now.keys() - was.keys())


def claims_no_recovery(runs):
    """The scenario selects no liveness property, and only the claims of a recovery have gone.

    That changes no status, so it applies to saved runs.
    """
    claims = {'outcome': 'unchecked', 'recovered_runs': 0, 'late_runs': 0, 'longest_recovery_ns': 0}
    for path in runs.differences:
        wanted = claims.get(path.rpartition('/liveness/')[2])
        if wanted is None or set(runs.new.values.get(path, [None])) != {wanted}:
            return False
    baseline = runs.options.baseline
    tree = running.ordain(baseline, 'validate', '--print', runs.command.words[1], statuses=[0],
                          cwd=runs.folder).report
    names = tree.get('properties', ['all'])
    has_all = 'all' in names or all(name.startswith('-') for name in names)
    goals = {each['name'] for each in listed(baseline, 'properties')
             if each['protocol'] == tree['protocol'] and each['kind'] == 'eventually'}
    return not any(f'-{name}' not in names and (has_all or name in names) for name in goals)


def shrinks_further(runs):
    """A campaign's counterexamples are no longer, and nothing differs without shrinking.

    No saved result depends on the shrinker, so `fault_semantics` does not bring back the old one.
    """
    def steps(observation):
        return observation.values.get('report/failures/shrunk/steps', [])

    words, was, now = runs.command.words, steps(runs.old), steps(runs.new)
    if '--shrink-replays' not in words or runs.old.status != runs.new.status:
        return False
    at = words.index('--shrink-replays')
    return (len(was) == len(now) > 0 and all(new <= old for old, new in zip(was, now))
            and runs.agrees_as([*words[:at], '--no-shrink', *words[at + 2:]]))


CHANGES = {
    'the bundled systems have more invariants': has_more_invariants,
    'a property no longer believes what a restarted node says it has kept': distrusts_recovery,
    "a scenario's bound on clock drift limits the default swarm": bounds_drift,
    'a twin has the timers that its server set while it was honest': copies_timers,
    'a change of leadership also matches the former role':
        functools.partial(is_corrected, RolesAfterTheFact),
    'two spellings of a pattern are equal': functools.partial(is_corrected, EqualBySpelling),
    "a message's list matches by some fields of its elements":
        functools.partial(is_corrected, WholeElements),
}
