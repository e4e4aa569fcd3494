"""Runs Spark jobs with a shuffle, and asserts their results."""
import importlib
import operator
import time
from collections.abc import Iterable, Iterator

from ordain_client import Workload, always, sometimes

pyspark = importlib.import_module("pyspark")  # only the nodes have it

NUMBERS, KEYS, PARTITIONS = 1000, 8, 4
EXPECTED = [(key, sum(range(key, NUMBERS, KEYS))) for key in range(KEYS)]

spark = pyspark.SparkContext("spark://master1:7077", "sums", conf=pyspark.SparkConf().setAll([
    ("spark.ui.enabled", "false"),
    ("spark.ui.showConsoleProgress", "false"),
    ("spark.executor.memory", "512m"),
    ("spark.shuffle.io.maxRetries", "0"),
    # The first job waits for both workers.
    ("spark.cores.max", "2"),
    ("spark.scheduler.minRegisteredResourcesRatio", "1"),
]))
mapped = spark.accumulator(0)  # it also counts the map tasks that Spark repeats


def with_keys(numbers: Iterable[int]) -> Iterator[tuple[int, int]]:
    mapped.add(1)
    return ((number % KEYS, number) for number in numbers)


def sum_by_key(seconds: int) -> list[tuple[int, int]]:
    def slowly(partition: Iterable[tuple[int, int]]) -> Iterable[tuple[int, int]]:
        time.sleep(seconds)  # it stands for a large partition; computing takes no virtual time
        return partition

    mapped.value = 0
    pairs = spark.parallelize(range(NUMBERS), PARTITIONS).mapPartitions(with_keys)
    sums = sorted(pairs.reduceByKey(operator.add, PARTITIONS).mapPartitions(slowly).collect())
    always(sums == EXPECTED, "each number is counted once", sums)
    sometimes(mapped.value > PARTITIONS, "a lost partition is recomputed", mapped.value)
    return sums


class Driver(Workload):
    def job(self, seconds: int) -> None:
        self.perform("sum_by_key", lambda: sum_by_key(seconds), read_only=True)

    def step(self) -> None:
        self.job(0)  # it ends before the faults
        self.job(3)

    def final(self) -> None:
        self.job(0)


Driver(["master1"], timeout=25).run()
