"""An echo node that passes a JSON value to its peers, and through any services named after it."""
import json
import sys

from wire import Node

WRITE = '"type": "write", "key": 1, "msg_id": 1'


class Echo(Node):
    def on_echo(self, request, body):
        for dest in self.peers + sys.argv[2:]:
            fields = '"type": "note"' if dest in self.peers else WRITE
            print(f'{{"src": "{self.me}", "body": {{"value": {sys.argv[1]}, {fields}}},'
                  f' "dest": "{dest}"}}')
        self.reply(request, echo=body["echo"])

    def on_note(self, request, body):
        assert body["value"] == json.loads(sys.argv[1])

    def on_write_ok(self, request, body):
        self.send("lin-kv", type="read", key=1, msg_id=2)

    on_read_ok = on_note


Echo().run()
