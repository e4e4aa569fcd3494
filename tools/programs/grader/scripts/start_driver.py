"""Runs a lab's driver. The arguments are its file, and the sources of the two helper libraries."""
import os
import sys


def run_module(name: str, file: str, source: "str | bytes") -> None:
    module = sys.modules[name] = type(sys)(name)
    module.__file__ = file
    exec(compile(source, file, "exec"), vars(module))


_, driver, lab_library, driver_library = sys.argv
sys.argv = [driver]
sys.path.append(os.path.dirname(driver))
run_module("ordain_lab", "<ordain_lab>", lab_library)
run_module("ordain_driver", "<ordain_driver>", driver_library)
with open(driver, "rb") as stream:
    text = stream.read()
run_module("__main__", driver, text)
