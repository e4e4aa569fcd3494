"""Publishes numbers with QoS 2 at one broker, and fetches them from another at the end.

Usage: mosquitto_client.py SOURCE_HOST TARGET_HOST
"""
import subprocess
import sys

import ordain_client

SOURCE, TARGET = sys.argv[1:]
PUBLISH = ["mosquitto_pub", "-h", SOURCE, "-t", "numbers", "-q", "2"]
SUBSCRIBE = ["mosquitto_sub", "-h", TARGET, "-t", "numbers", "-q", "2", "-c", "-i", "reader"]


class Messages(ordain_client.Set):
    def setup(self) -> None:
        subprocess.run([*SUBSCRIBE, "-E"], check=True)  # the broker then queues the messages

    def add(self, value: int) -> None:
        subprocess.run([*PUBLISH, "-m", str(value)], check=True)

    def read(self) -> list[int]:
        output = subprocess.run([*SUBSCRIBE, "-W", "5"], stdout=subprocess.PIPE).stdout
        numbers = [int(line) for line in output.split()]
        repeated = sorted({number for number in numbers if numbers.count(number) > 1})
        ordain_client.always(not repeated, "no message arrives twice", repeated)
        return numbers


Messages([SOURCE], errors=subprocess.CalledProcessError, pause=0.2).run()
