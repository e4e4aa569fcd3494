"""Requires that every operation succeeds."""
import json

history = json.load(open("history.json"))
assert (history[0]["value"], history[0]["result"]) == ({"price": 9.5}, None), history[0]
assert history[-1]["final"] and history[-1]["result"] == 7, history[-1]
failed = [op["index"] for op in history if op["type"] != "ok"]
print(json.dumps({"valid": not failed, "rule": "all succeed", "operations": failed[:1]},
                 indent=2 if failed else None))
