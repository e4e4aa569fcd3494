"""Workers report their status every 100 ms, and the coordinator answers with orders."""
import time

from machine import COORDINATOR

PERIOD = 0.1
OVERDUE = 1.6


class Attempt:
    def __init__(self, number, task, used, output):
        self.number = number
        self.task = task
        self.used = used  # input -> (worker, number of the attempt that computed it)
        self.output = output
        self.file = f"tmp/{task}-{number}"
        self.ordered = time.monotonic()
        self.ended = False


class Coordinator:
    def __init__(self, node):
        self.node = node
        self.job = None
        self.count = 0
        self.inputs = {}
        self.outputs = []
        self.seen = {worker: (0, 0) for worker in node.workers}  # incarnation, sequence
        self.running = {}  # worker -> attempt
        self.latest = {}  # task -> attempt
        self.copies = {}  # task -> [(worker, attempt number)], oldest first
        self.written = set()
        self.renamed = set()

    def submit(self, job):
        self.job = job
        sizes = {data["name"]: data["partitions"] for data in job["datasets"]}
        for data in job["datasets"]:
            wide = [f"{name}.{j}" for name in data["wide"] for j in range(sizes[name])]
            for i in range(data["partitions"]):
                narrow = [f"{name}.{i}" for name in data["narrow"]]
                self.inputs[f"{data['name']}.{i}"] = narrow + wide
        self.outputs = [f"{job['output']}.{i}" for i in range(sizes[job["output"]])]
        self.check_finished()

    def needed(self):
        tasks = [task for task in self.outputs if task not in self.written]
        for task in tasks:  # grows as we go
            for name in self.inputs[task]:
                if not self.copies.get(name) and name not in tasks:
                    tasks.append(name)
        return tasks

    def on_status(self, message):
        worker = message.src
        stamp = (message["incarnation"], message["sequence"])
        if stamp <= self.seen[worker]:
            return
        if stamp[0] != self.seen[worker][0]:
            self.restarted(worker)
        self.seen[worker] = stamp
        attempt = self.running.get(worker)
        result = message["result"]
        if attempt and result and result["number"] == attempt.number:
            del self.running[worker]
            attempt.ended = True
            if result["missing"]:
                self.failed(attempt, result["missing"])
            elif result["ran"]:
                self.succeeded(worker, attempt)
        if worker not in self.running:
            self.assign(worker)
        attempt = self.running.get(worker)
        if attempt and message["accepted"] < attempt.number:
            self.node.send(worker, "order", {
                "number": attempt.number, "incarnation": stamp[0], "task": attempt.task,
                "sources": {name: copy[0] for name, copy in attempt.used.items()},
                "file": attempt.file, "obsolete": attempt.task not in self.needed()})

    def restarted(self, worker):
        attempt = self.running.pop(worker, None)
        if attempt:
            attempt.ended = True
        self.forget(worker)

    def forget(self, worker):
        for copies in self.copies.values():
            copies[:] = [copy for copy in copies if copy[0] != worker]

    def failed(self, attempt, missing):
        for name in missing:
            lost = attempt.used[name]
            self.copies[name] = [copy for copy in self.copies.get(name, []) if copy != lost]

    def succeeded(self, worker, attempt):
        task = attempt.task
        if not attempt.output:
            others = [copy for copy in self.copies.get(task, []) if copy[0] != worker]
            self.copies[task] = others + [(worker, attempt.number)]
        elif task not in self.written:
            self.written.add(task)
            self.node.rename(attempt.file, "out/" + task, lambda: self.published(task))

    def published(self, task):
        self.renamed.add(task)
        self.check_finished()

    def check_finished(self):
        if self.job and self.renamed.issuperset(self.outputs):
            self.node.finish(self.job["id"])
            self.job = None

    def assign(self, worker):
        for task in self.needed():
            last = self.latest.get(task)
            if last and not last.ended and time.monotonic() - last.ordered < OVERDUE:
                continue
            if all(self.copies.get(name) for name in self.inputs[task]):
                self.count += 1
                used = {name: self.copies[name][-1] for name in self.inputs[task]}
                attempt = Attempt(self.count, task, used, task in self.outputs)
                self.running[worker] = attempt
                self.latest[task] = attempt
                return


class Worker:
    def __init__(self, node):
        self.node = node
        self.sequence = 0
        self.accepted = 0
        self.result = None
        self.status()

    def status(self):
        self.sequence += 1
        self.node.send(COORDINATOR, "status", {
            "incarnation": self.node.incarnation, "sequence": self.sequence,
            "accepted": self.accepted, "result": self.result})
        self.node.set_timer("status", PERIOD, self.status)

    def on_order(self, message):
        if message["incarnation"] != self.node.incarnation:
            return
        if message["number"] <= self.accepted:
            return
        self.accepted = message["number"]
        if message["obsolete"]:
            self.done([], ran=False)
        else:
            self.node.execute(message["task"], message["sources"], message["file"], self.done)

    def done(self, missing, ran=True):
        self.result = {"number": self.accepted, "missing": missing, "ran": ran}
        self.status()
