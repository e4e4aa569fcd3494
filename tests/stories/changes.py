"""The intended differences from the baseline. Any other difference fails the comparison.

CHANGES maps a reason to a function that takes a Comparison, and must recognise both the input and
the effect. The programs must also agree again under the baseline's `fault_semantics`. No change
excuses a saved run's result.
"""
CHANGES = {}
