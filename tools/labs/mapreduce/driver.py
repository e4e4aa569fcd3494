"""Submits the jobs, simulates the workers' processors and storage, and checks what they do.

All work passes through this program, so no verdict depends on a node's claim. Its parameters:

jobs              a plan for each job, as in jobs.py; a story needs none. Its optional keys:
  seconds           how long the first attempts of some tasks take: {"map1.0": [5, 5]}
  evict             partitions to evict when an attempt is about to fetch them, once for each entry
  parallel          whether every worker must start on each large dataset at once
straggler_chance  the probability that an attempt is a straggler
eviction_chance   the probability that one input of an attempt is evicted
rest              the seconds for which the cluster is healthy and idle before the final job
"""
from __future__ import annotations

import random

from attempts import NORMAL_SECONDS, Attempt, has_known_result, may_repeat
from jobs import Jobs, partitions_of
from ordain_driver import Driver, ServerMessage

TYPE_CHECKING = False  # importing `typing` would slow down every run
if TYPE_CHECKING:
    from typing import Any

    from ordain_lab import Message

COORDINATOR = "n0"
OUTPUT_FOLDER = "out/"
RENAME_SECONDS = 0.1
OVERDUE_SECONDS = 2.0
JOB_SECONDS = 20.0
STRAGGLER_SECONDS = (1.0, 4.0)
PARALLEL_SECONDS = 0.9  # so long that no worker takes a second task before each has had its turn
SECONDS_BETWEEN_JOBS = 0.6


class Cluster(Driver):
    parameter_names = """straggler_chance eviction_chance rest jobs.maps jobs.reduces jobs.seconds
        jobs.evict jobs.parallel jobs.random_datasets jobs.datasets.name jobs.datasets.partitions
        jobs.datasets.narrow jobs.datasets.wide"""

    def start(self) -> None:
        self.workers = [node for node in self.node_ids if node != COORDINATOR]
        self.jobs = Jobs()
        self.finished_jobs = 0
        self.plans: list[dict[str, Any]] = self.parameters.get("jobs", [])
        self.has_faults = True
        self.up: dict[str, ServerMessage] = {}  # the boot message of each node that is up
        self.attempts: dict[str, list[Attempt]] = {}  # by task
        self.running: dict[str, Attempt] = {}  # by worker
        self.files: dict[str, Attempt] = {}  # the writer of each file
        self.action: Message | None = None  # that has submitted the current job
        if self.plans:
            self.submit(self.plans[0])

    # Jobs

    def action_submit(self, action: Message) -> None:
        if self.finished_jobs < max(self.jobs.count, len(self.plans)):
            return self.answer(action, "busy")
        self.action = action
        self.plans.append({"maps": action["submit"], "reduces": action.body.get("reduces", 1)})
        self.submit(self.plans[-1])

    def submit(self, plan: dict[str, Any]) -> None:
        for attempt in self.all_attempts():
            attempt.surplus = not attempt.fetched
        self.plan = plan
        job = self.jobs.add(plan)
        self.report("submitted", {"job": job["id"]})
        self.waiting_for(f"the end of job {job['id']}")
        self.send(COORDINATOR, "lab_submit", {"job": job})
        self.offer(self.jobs.datasets[0])
        self.set_timer("deadline", JOB_SECONDS, self.miss_deadline)

    def miss_deadline(self) -> None:
        """Searches turn the rule off, and keep waiting."""
        task, state = self.waiting_task()
        self.waiting_for(f"the end of job {self.jobs.count}; {JOB_SECONDS:g} s after its"
                         f" submission, {state}", ("task", task))
        self.reject("job_finishes", task, f"job {self.jobs.count} is not finished after"
                    f" {JOB_SECONDS:g} s: {state}")

    def waiting_task(self) -> tuple[str, str]:
        """Returns a task that the job still needs and whose inputs exist, and its state."""
        outputs = self.jobs.current_outputs()
        missing = [task for task in outputs if OUTPUT_FOLDER + task not in self.files]
        if not missing:
            return outputs[-1], "all output files exist, but `finish` has not been called"
        while missing:
            task = missing[0]
            if self.has_result(task):
                return task, f"{task} has succeeded, but its file is not renamed"
            missing = [name for name in self.jobs.inputs[task] if not self.has_result(name)]
        if task not in self.attempts:
            return task, f"{task} is ready, but has not started"
        last = self.attempts[task][-1]
        state = "has failed" if last.failed else "is lost" if last.lost else "is still running"
        return task, f"attempt {last.number} of {task} on {last.worker} {state}"

    def offer(self, dataset: dict[str, Any]) -> None:
        """Starts the deadline of rule 8, for a dataset whose inputs exist."""
        if self.plan.get("parallel") and dataset["partitions"] >= len(self.workers):
            earlier = min(len(self.attempts.get(task, [])) for task in partitions_of(dataset))
            for worker in self.workers:
                self.report("offered", {"worker": worker, "dataset": dataset["name"],
                                        "attempt": earlier + 1})

    def on_lab_finish(self, message: ServerMessage) -> None:
        job = message.field("job", int)
        if job > self.jobs.count:
            return self.fail("well_formed", f"{message.src} finishes the unknown job {job}")
        if job <= self.finished_jobs:
            return
        for task in self.jobs.current_outputs():
            if OUTPUT_FOLDER + task not in self.files:
                return self.reject("output_complete", task, f"{message.src} finishes job {job},"
                                   f" but {OUTPUT_FOLDER}{task} does not exist")
        self.finished_jobs = job
        self.cancel_timer("deadline")
        self.report("finished", {"job": job})
        if self.action:
            self.answer(self.action)
            self.action = None
            self.await_rest()
        elif job < len(self.plans):
            self.set_timer("job", SECONDS_BETWEEN_JOBS, lambda: self.submit(self.plans[job]))
        elif job == len(self.plans):
            self.heal()
            self.await_rest()
        else:
            self.finish()

    def healed(self) -> None:
        self.has_faults = False
        self.await_rest()

    def await_rest(self) -> None:
        """Restarts the wait for the final job, which shows whether every worker is still in use."""
        if self.finished_jobs == self.jobs.count == len(self.plans):
            self.waiting_for("all workers to be idle after the jobs")
            self.set_timer("job", self.parameters.get("rest", 1), self.submit_final_job)

    def submit_final_job(self) -> None:
        if not self.has_faults and not self.running and len(self.up) == len(self.node_ids):
            self.submit({"maps": len(self.workers), "reduces": 1, "parallel": True})

    # Crashes

    def on_lab_boot(self, message: ServerMessage) -> None:
        self.up[message.src] = message
        self.report("booted", {"server": message.src})
        self.await_rest()

    def crashed(self, server: str) -> None:
        self.up.pop(server, None)
        self.running.pop(server, None)
        self.cancel_timer(f"attempt on {server}")
        for attempt in self.all_attempts():
            is_published = attempt.is_old_success() and OUTPUT_FOLDER + attempt.task in self.files
            if attempt.worker == server and not is_published:
                attempt.lost = True

    # Attempts

    def on_lab_execute(self, message: ServerMessage) -> None:
        worker, task = message.src, message.field("task", str)
        sources, file = message.field("sources", dict), message.field("file", str)
        if worker not in self.up:  # it has crashed since it sent this
            return
        if error := self.invalid_call(worker, task, sources, file):
            rule, reason = error
            return self.reject(rule, task, f"{worker} starts {task}, but {reason}")
        earlier = self.attempts.setdefault(task, [])
        self.check_economy(worker, task, earlier)

        seconds = self.duration(task, len(earlier))
        attempt = self.running[worker] = Attempt(task, len(earlier) + 1, worker, seconds)
        earlier.append(attempt)
        self.report_attempt("started", attempt)
        if task in self.jobs.outputs:
            self.files[file] = attempt
            self.report("created", {"worker": worker, "file": file})
        missing = self.fetch(sources)
        self.set_timer(f"attempt on {worker}", seconds, lambda: self.end(attempt, missing, message))
        self.set_timer(f"overdue {task}", OVERDUE_SECONDS, lambda: self.expect_backup(attempt))

    def invalid_call(self, worker: str, task: str, sources: dict[str, Any],
                     file: str) -> tuple[str, str] | None:
        """Returns the rule that a call of `execute` breaks, and the reason."""
        if task not in self.jobs.inputs:
            return "well_formed", "no job has such a task"
        if worker == COORDINATOR:
            return "one_attempt_per_worker", "it is the coordinator"
        if worker in self.running:
            return "one_attempt_per_worker", f"it is still running {self.running[worker].task}"
        for name in self.jobs.inputs[task]:
            if name not in sources:
                return "inputs_computed", f"names no source for its input {name}"
        for name, source in sources.items():
            if name not in self.jobs.inputs[task]:
                return "inputs_computed", f"{name} is not one of its inputs"
            if not self.copies(name, source):
                return "inputs_computed", f"the source {source} has not computed {name}"
        if task in self.jobs.outputs and file.startswith(OUTPUT_FOLDER):
            return "atomic_output", f"writes directly to {file}"
        return None

    def check_economy(self, worker: str, task: str, earlier: list[Attempt]) -> None:
        """Scenarios in which a healthy worker can seem dead turn these two rules off."""
        if not may_repeat(earlier):
            last = earlier[-1]
            state = "has succeeded and is not lost" if last.succeeded else "is not overdue"
            self.reject("no_repeated_work", task, f"{worker} starts {task} again, but attempt"
                        f" {last.number} on {last.worker} {state}")
        elif not self.may_be_needed(task):
            self.reject("only_needed_tasks", task, f"{worker} starts {task}, but job"
                        f" {self.jobs.count} can be finished without another result of it")

    def may_be_needed(self, task: str) -> bool:
        if has_known_result(self.attempts.get(task, [])):
            return False
        readers = (other for other, inputs in self.jobs.inputs.items() if task in inputs)
        return task in self.jobs.current_outputs() or any(map(self.may_be_needed, readers))

    def duration(self, task: str, earlier_attempts: int) -> float:
        planned: list[float] = self.plan.get("seconds", {}).get(task, [])
        if earlier_attempts < len(planned):
            return planned[earlier_attempts]
        if self.plan.get("parallel"):
            return PARALLEL_SECONDS
        straggles = self.happens("straggler_chance")
        return random.uniform(*(STRAGGLER_SECONDS if straggles else NORMAL_SECONDS))

    def fetch(self, sources: dict[str, str]) -> list[str]:
        """Returns the inputs that their source does not have."""
        evictions = self.plan.setdefault("evict", [])
        if sources and self.happens("eviction_chance"):
            evictions.append(random.choice(sorted(sources)))
        missing = []
        for name, source in sorted(sources.items()):
            copies = [each for each in self.copies(name, source) if not each.lost]
            evicts = bool(copies) and name in evictions
            if evicts:
                evictions.remove(name)
                self.report("evicted", {"worker": source, "task": name})
            for copy in copies:
                copy.fetched, copy.lost = True, evicts
            if evicts or not copies:
                missing.append(name)
        return missing

    def end(self, attempt: Attempt, missing: list[str], request: ServerMessage) -> None:
        del self.running[attempt.worker]
        attempt.succeeded, attempt.failed = not missing, bool(missing)
        if attempt is self.attempts[attempt.task][-1] or attempt.succeeded:
            self.cancel_timer(f"overdue {attempt.task}")
        self.report_attempt("failed" if missing else "succeeded", attempt)
        self.reply(request, "lab_execute_ok", {"missing": missing})
        maps = partitions_of(self.jobs.datasets[0])
        if attempt.task in maps and all(map(self.has_succeeded, maps)):
            self.offer(self.jobs.datasets[-1])
        self.await_rest()

    def expect_backup(self, attempt: Attempt) -> None:
        """Starts the last second of the deadline of rule 6."""
        is_any_free = any(each in self.up and each not in self.running for each in self.workers)
        if is_any_free and not self.has_succeeded(attempt.task):
            self.report_attempt("overdue", attempt)

    # The shared file system

    def on_lab_rename(self, message: ServerMessage) -> None:
        node, old, new = message.src, message.field("old", str), message.field("new", str)
        boot = self.up.get(node)

        def complete() -> None:
            if boot and boot is self.up.get(node):  # the node has not crashed in the meantime
                self.rename(node, old, new)
                self.reply(message, "lab_rename_ok")

        self.set_timer(f"rename {node} {message.msg_id}", RENAME_SECONDS, complete)

    def rename(self, node: str, old: str, new: str) -> None:
        if old not in self.files:
            return
        writer = self.files[new] = self.files.pop(old)
        task, action = writer.task, f"{node} renames {old} to {new}"
        if old.startswith(OUTPUT_FOLDER) and old != new:
            self.reject("atomic_output", task, f"{action}, which removes an output file")
        elif new.startswith(OUTPUT_FOLDER) and new != OUTPUT_FOLDER + task:
            self.reject("atomic_output", task, f"{action}, but it has the output of {task}")
        elif new.startswith(OUTPUT_FOLDER) and not writer.succeeded:
            self.reject("atomic_output", task, f"{action}, but it is incomplete: attempt"
                        f" {writer.number} on {writer.worker} has not succeeded")
        else:
            self.report("renamed", {"worker": writer.worker, "file": new, "job": self.jobs.count})

    # Helpers

    def reject(self, rule: str, task: str, text: str) -> None:
        self.fail(rule, text, ("task", task))

    def has_result(self, task: str) -> bool:
        return any(each.succeeded and not each.lost for each in self.attempts.get(task, []))

    def all_attempts(self) -> list[Attempt]:
        return [each for attempts in self.attempts.values() for each in attempts]

    def copies(self, task: str, worker: str) -> list[Attempt]:
        return [each for each in self.attempts.get(task, [])
                if each.succeeded and each.worker == worker]

    def has_succeeded(self, task: str) -> bool:
        return any(each.succeeded for each in self.attempts.get(task, []))

    def happens(self, chance: str) -> bool:
        return self.has_faults and random.random() < float(self.parameters.get(chance, 0))

    def report_attempt(self, fact: str, attempt: Attempt) -> None:
        self.report(fact, {"worker": attempt.worker, "task": attempt.task,
                           "attempt": attempt.number, "dataset": attempt.task.split(".")[0],
                           "output": attempt.task in self.jobs.outputs, "job": self.jobs.count})


if __name__ == "__main__":
    Cluster().run()
