"""The intended differences from the baseline. Any other difference fails the comparison.

CHANGES maps a reason to a function that takes a Comparison, and must recognise both the input and
the effect. The programs must also agree again under the baseline's `fault_semantics`. No change
excuses a saved run's result. REPORT_CHANGES has such functions for the changes that leave every run
and status as it was, and therefore apply under all rules.
"""
import json

import running
from commands import listed


def scenario_of(runs):
    name = runs.command.words[1]
    if name in runs.command.files:
        return json.loads(runs.command.files[name])
    return running.ordain(runs.options.baseline, 'validate', '--print', name, cwd='/',
                          statuses=[0]).report


def claims_no_recovery(runs):
    """The scenario selects no liveness property, and only the claims of a recovery have gone."""
    claims = {'outcome': 'unchecked', 'recovered_runs': 0, 'late_runs': 0, 'longest_recovery_ns': 0}
    for path in runs.differences:
        wanted = claims.get(path.rpartition('/liveness/')[2])
        if wanted is None or set(runs.new.values.get(path, [None])) != {wanted}:
            return False
    scenario = scenario_of(runs)
    names = scenario.get('properties', ['all'])
    has_all = 'all' in names or all(name.startswith('-') for name in names)
    goals = {each['name'] for each in listed(runs.options.baseline, 'properties')
             if each['protocol'] == scenario['protocol'] and each['kind'] == 'eventually'}
    return not any(f'-{name}' not in names and (has_all or name in names) for name in goals)


def counts_recovering_servers(runs):
    """The scenario names a recovery fact, and only the count of runs that lack it is new."""
    return (all(path.endswith('/liveness/runs_still_recovering') for path in runs.differences)
            and 'recovering_until' in str(scenario_of(runs).get('max_down')))


CHANGES = {}
REPORT_CHANGES = {
    'a run without a liveness property does not count as recovered': claims_no_recovery,
    'a campaign counts the runs that end with a server still recovering': counts_recovering_servers,
}
