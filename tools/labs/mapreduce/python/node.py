#!/usr/bin/env python3
"""Runs the coordinator on n0, and a worker on each other node.

This file is complete. Your work goes into mapreduce.py.
"""
from machine import COORDINATOR, Machine
from mapreduce import Coordinator, Worker
from ordain_lab import Message


class Main(Machine):
    def start(self) -> None:
        super().start()
        self.role = Coordinator(self) if self.id == COORDINATOR else Worker(self)
        for name in dir(self.role):
            if name.startswith("on_"):
                setattr(self, name, getattr(self.role, name))

    def on_lab_submit(self, message: Message) -> None:
        assert isinstance(self.role, Coordinator)
        self.role.submit(message["job"])


if __name__ == "__main__":
    Main().run()
