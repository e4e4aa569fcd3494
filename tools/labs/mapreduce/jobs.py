"""Builds the driver's jobs from the plans in a scenario's `parameters`."""
from __future__ import annotations

import random

TYPE_CHECKING = False  # importing `typing` would slow down every run
if TYPE_CHECKING:
    from typing import Any
    Json = dict[str, Any]


def dataset(name: str, partitions: int, **parents: list[str]) -> Json:
    return {"name": name, "partitions": partitions, "narrow": [], "wide": [], **parents}


def partitions_of(data: Json) -> list[str]:
    return [f"{data['name']}.{index}" for index in range(data["partitions"])]


def random_dataset(name: str, earlier: list[Json]) -> Json:
    parents = random.sample(earlier, min(len(earlier), random.randint(1, 2)))
    size = parents[0]["partitions"] if parents and random.random() < 0.7 else random.randint(1, 3)
    new = dataset(name, size)
    for parent in parents:
        is_narrow = parent["partitions"] == size and random.random() < 0.7
        new["narrow" if is_narrow else "wide"].append(parent["name"])
    return new


class Jobs:
    """The jobs of one run so far."""

    def __init__(self) -> None:
        self.count = 0
        self.datasets: list[Json] = []  # of the current job; the last is its output
        self.outputs: set[str] = set()  # the output tasks of all jobs
        self.inputs: dict[str, list[str]] = {}  # by task

    def add(self, plan: Json) -> Json:
        """Returns the next job. A plan has `maps` and `reduces`, or extends the previous job's
        graph by a list of `datasets` or a number of `random_datasets`."""
        self.count += 1
        if "maps" in plan:
            maps = dataset(f"map{self.count}", plan["maps"])
            graph = [maps, dataset(f"reduce{self.count}", plan["reduces"], wide=[maps["name"]])]
        else:
            graph = self.datasets[:-1] + [dataset(**each) for each in plan.get("datasets", [])]
            for index in range(plan.get("random_datasets", 0)):
                graph.append(random_dataset(f"rdd{self.count}_{index}", graph[-3:]))
        tasks = {each["name"]: partitions_of(each) for each in graph}
        for each in graph:
            shuffled = [task for parent in each["wide"] for task in tasks[parent]]
            for index, task in enumerate(tasks[each["name"]]):
                self.inputs[task] = [tasks[parent][index] for parent in each["narrow"]] + shuffled
        self.datasets = graph
        self.outputs.update(self.current_outputs())
        return {"id": self.count, "output": graph[-1]["name"], "datasets": graph}

    def current_outputs(self) -> list[str]:
        return partitions_of(self.datasets[-1])
