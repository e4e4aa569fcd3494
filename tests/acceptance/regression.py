"""The rule by which a cost is compared with the baseline's. A missed aim is only printed."""
MOST_GROWTH = 1.15
ROUNDS = 3


def keeps_costs(measure, most=MOST_GROWTH):
    """`measure` returns a dict from each cost's name to its ratio to the baseline's.

    A cost has regressed if it is too high in every round, which noise rarely causes.
    """
    best = {}
    for _ in range(ROUNDS):
        best = {name: min(ratio, best.get(name, ratio)) for name, ratio in measure().items()}
        if passes := bool(best) and max(best.values()) <= most:
            break
    ratios = ", ".join(f"{name} {ratio:.2f}" for name, ratio in best.items())
    print(f"over the baseline (at most {most}): {ratios or 'nothing was measured'}")
    return passes
