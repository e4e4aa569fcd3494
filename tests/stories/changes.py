"""The intended differences from the baseline. Any other difference fails the comparison.

CHANGES maps a reason to a function that takes a Comparison, and must recognise both the input and
the effect. The programs must also agree again under the baseline's `fault_semantics`. No change
excuses a saved run's result. REPORT_CHANGES lists the changes that leave every accepted run and its
status as it was, and therefore apply under all rules. One report may show several of them, so these
functions return the paths of the differences that they explain.
"""
import json
import re

import running
from commands import listed

NEW_KEYS = re.compile(r'report/(warnings|counts_by_type(/.*)?|(scenarios/)?never_occurred/facts)')
REASONS = {'report/reasons/rule', 'report/reasons/text'}


def scenario_of(runs):
    name = runs.command.words[1]
    if name in runs.command.files:
        return json.loads(runs.command.files[name])
    return running.ordain(runs.options.baseline, 'validate', '--print', name, cwd='/',
                          statuses=[0]).report


def claims_no_recovery(runs):
    """The scenario selects no liveness property, and the claims of a recovery have gone."""
    claims = {'outcome': 'unchecked', 'recovered_runs': 0, 'late_runs': 0, 'longest_recovery_ns': 0}
    paths = {path for path in runs.differences for key, claim in claims.items()
             if path.endswith(f'/liveness/{key}') and set(runs.new.values.get(path, ())) == {claim}}
    if not paths:
        return paths
    scenario = scenario_of(runs)
    names = scenario.get('properties', ['all'])
    has_all = 'all' in names or all(name.startswith('-') for name in names)
    goals = {each['name'] for each in listed(runs.options.baseline, 'properties')
             if each['protocol'] == scenario['protocol'] and each['kind'] == 'eventually'}
    is_checked = any(f'-{name}' not in names and (has_all or name in names) for name in goals)
    return set() if is_checked else paths


def counts_recovering_servers(runs):
    """The scenario names a recovery fact, and the count of runs that lack it is new."""
    paths = {path for path in runs.differences if path.endswith('/liveness/runs_still_recovering')}
    has_fact = paths and 'recovering_until' in str(scenario_of(runs).get('max_down'))
    return paths if has_fact else set()


def has_new_keys(runs):
    return {path for path in runs.differences
            if NEW_KEYS.fullmatch(path) and path not in runs.old.values}


def requires_no_probe(runs):
    """A scenario without `reach` has its keys too, and misses nothing."""
    return {path for path in ('report/scenarios/unreached', 'report/scenarios/reach_missed')
            if path not in runs.old.values and not any(runs.new.values.get(path, ()))}


def keeps_other_reasons(runs):
    """Returns whether the reasons are the same, apart from one with the rule `account`."""
    old, new = (run.values.get('report/reasons/rule', []) for run in (runs.old, runs.new))
    return 'account' in new and ([rule for rule in old if rule != 'account']
                                 == [rule for rule in new if rule != 'account'])


def names_an_excuse(runs):
    is_excused = 'excused' in runs.new.values.get('report/account/outcome', ())
    return REASONS if is_excused and keeps_other_reasons(runs) else set()


def changes_no_vote(runs):
    """Each entry with another outcome is a `vote_no`, which held and is now not exercised."""
    if 'report/account/outcome' not in runs.differences:
        return set()
    old, new = (run.report.get('account', ()) for run in (runs.old, runs.new))
    changed = [(was, now) for was, now in zip(old, new) if was['outcome'] != now['outcome']]
    if not changed or len(old) != len(new) or any(
            (was['outcome'], now['outcome']) != ('held', 'not_exercised')
            or 'vote_no' not in scenario_of(runs)['events'][now['entry']] for was, now in changed):
        return set()
    return {'report/account/outcome', 'report/account/reason',
            *(REASONS if keeps_other_reasons(runs) else ())}


def selects_other_steps(runs):
    """The baseline too omitted some steps of a counterexample."""
    examples = [each.get('counterexample')
                for each in (runs.old.report, *runs.old.report.get('failures', ()))]
    if not any(each and len(each['steps']) < each['count'] for each in examples):
        return set()
    return {path for path in runs.differences if '/counterexample/steps/' in path}


def switches_threads(runs):
    """The baseline refuses this fault, so it has no report to compare."""
    is_new = 'switch' in runs.command.words and (runs.old.status, runs.new.status) == (2, 0)
    return set(runs.differences) if is_new else set()


CHANGES = {}
REPORT_CHANGES = {
    'a run without a liveness property does not count as recovered': claims_no_recovery,
    'a campaign counts the runs that end with a server still recovering': counts_recovering_servers,
    'a report lists its warnings, its counts by type and the facts that never occur': has_new_keys,
    "each of a campaign's scenarios lists its missed probes": requires_no_probe,
    "a run's reasons name an excused expectation": names_an_excuse,
    'a vote_no that changes no vote is not exercised': changes_no_vote,
    'a long counterexample keeps the causes of its evidence': selects_other_steps,
    'the fault `switch` is new': switches_threads,
}
