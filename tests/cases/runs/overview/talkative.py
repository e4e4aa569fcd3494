import json
import os
import sys

from ordain_lab import Node


class Talkative(Node):
    def __init__(self):
        super().__init__()
        self.writes = 0

    def on_write(self, message):
        self.writes += 1
        print("about to save", file=sys.stderr, flush=True)
        assertion = {"assert_type": "sometimes", "hit": True, "must_hit": True,
                     "condition": self.writes > 1, "message": "a second write"}
        with open(os.environ["ANTITHESIS_SDK_LOCAL_OUTPUT"], "a") as output:
            print(json.dumps({"antithesis_assert": assertion}), file=output)
        self.save("value", message["value"])
        self.reply(message, "write_ok")


Talkative().run()
