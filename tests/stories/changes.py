"""The intended differences from the baseline. Any other difference fails the comparison.

A change excuses a command only if its function recognises both the input and the effect, and the
programs agree again under the baseline's `fault_semantics`. None excuses a saved run.
"""

CHANGES = {}
