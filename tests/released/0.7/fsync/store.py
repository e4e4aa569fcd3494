"""A map on the disk. Each mode calls fsync, and each but `correct` has one bug."""
import json
import os


def sync(path):
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


class Store:
    def __init__(self, mode):
        self.mode, self.values, self.writes = mode, {}, 0
        self.log = open("log", "a+")
        sync("log")
        sync(".")
        self.log.seek(0)
        self.values.update(json.loads(line) for line in self.log if line.endswith("\n"))

    def write(self, key, value, acknowledge):
        self.values[key] = value
        self.writes += 1
        entries = [(key, value)]
        if self.mode == "early_ack":  # a power loss during the fsync loses the write
            acknowledge()
        if self.mode == "rewrite":  # a power loss between the two fsyncs loses everything
            self.log.truncate(0)
            os.fsync(self.log)
            entries = self.values.items()
        self.log.write("".join(json.dumps(entry) + "\n" for entry in entries))
        if self.mode != "late_flush":
            self.log.flush()
        if self.mode != "batch" or self.writes % 2 == 0:  # a power loss loses the odd write
            os.fsync(self.log)
        if self.mode == "late_flush" and self.writes % 2 == 0:  # so does a kill
            self.log.flush()
        if self.mode != "early_ack":
            acknowledge()
