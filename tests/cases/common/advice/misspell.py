"""Misspells valid commands and files at random, and follows the advice in each error.

    misspell.py PROGRAM commands|keys COUNT [SEED]

Most misspellings must get a suggestion, and hardly any suggestion may be refused.
"""
import json
import random
import re
import string
import subprocess
import sys
from pathlib import Path

COMMANDS = [
    "run ping/happy --seed 3 --nodes 4 --loss 1% --duration 200ms --timeline",
    "run raft/put_crash_get --set heartbeat=20ms --set /network/loss=1% --format json",
    "run 2pc/short_story --seeds 1..2 --jobs 1 --delay 5ms --quiet",
    "fuzz ping/happy --runs 2 --time 1m --jobs 1 --until-failure --no-shrink",
    "validate raft/leader_crash --mutant rf.revote --set config.pre_vote=true --print",
    "validate hashing/hinted_handoff --set tokens=4 --set network.duplicate=1%",
    "validate paxos --faults crash,loss --color never",
    "explore raft --depth 2 --max-states 50 --crashes 1",
    "list faults --long --format json",
]
SYSTEMS = ["raft", "paxos", "2pc", "3pc", "hashing", "sharding", "mapreduce", "spark"]
ENTRIES = [{"partition": {"isolate": "n2"}, "for": "1s"}, {"wait": "1s"},
           {"link": {"from": "n1", "loss": "5%"}, "after": "10ms"}]
RAFT_ENTRIES = [{"expect": {"fact": "elected", "where": {"term": 1}}, "timeout": "1s"},
                {"never": {"state": {"role": "leader"}, "node": "n1"}}]


def ordain(*words):
    done = subprocess.run([sys.argv[1], *words], capture_output=True, text=True, check=False)
    assert done.returncode in (0, 1, 2, 4), (words, done.stderr)
    return done.stderr if done.returncode == 2 else ""


def misspelled(word, rng):
    at = rng.randrange(len(word))
    start, end, letter = word[:at], word[at + 1:], rng.choice(string.ascii_lowercase)
    return rng.choice([start + end or letter, start + letter + end, start + letter + word[at:],
                       start + end[:1] + word[at] + end[1:]])


def misspell_command(rng):
    """Returns the error, and that of the advice; None if there is no advice."""
    line = rng.choice(COMMANDS)
    word = rng.choice(list(re.finditer(r"^\w+|(?<=--)[\w-]+|\w+(?==)", line)))
    start, end = line[:word.start()], line[word.end():]
    error = ordain(*(start + misspelled(word[0], rng) + end).split())
    if found := re.search(r'unknown (?:option|key|subcommand) .*mean "(?:--)?(.*)"\?', error):
        if "." in found[1]:
            start = re.sub(r"\S*$", "", start)
        return error, ordain(*(start + found[1] + end).split())
    return error, None


def members(value):
    if isinstance(value, dict):
        yield from ((value, key) for key in value)
        value = list(value.values())
    for item in value if isinstance(value, list) else []:
        yield from members(item)


def misspell_key(rng):
    system = rng.choice(SYSTEMS)
    starter = Path(f"{system}.json")
    if not starter.exists():
        ordain("new", str(starter), "--story", "--protocol", system)
    story = json.loads(starter.read_text())
    story["events"] += json.loads(json.dumps(ENTRIES + (RAFT_ENTRIES if system == "raft" else [])))
    story.update(seed=1, duration="9s", network={"delay": {"uniform": ["1ms", "5ms"]}})

    def validate():
        Path("story.json").write_text(json.dumps(story))
        return ordain("validate", "story.json")

    owner, key = rng.choice(list(members(story)))
    typed, value = misspelled(key, rng), owner.pop(key)
    owner[typed] = value
    error = validate()
    about = rf'(?:key|action|field|distribution) "{typed}".*'
    if found := re.search(about + r'did you mean "(\w+)"', error):
        assert found[1] not in owner, error
        owner[found[1]] = owner.pop(typed)
    return error, validate() if found else None


def main():
    misspell = {"commands": misspell_command, "keys": misspell_key}[sys.argv[2]]
    rng = random.Random(int(sys.argv[4]) if len(sys.argv) > 4 else 1)
    plain = advised = refused = 0
    for _ in range(int(sys.argv[3])):
        error, again = misspell(rng)
        if again:
            refused += 1
            print(f"The advice of\n{error}is refused with\n{again}")
        if error:
            plain += 1
            advised += again is not None
    print(f"{advised} of {plain} misspellings got advice; {refused} suggestions were refused")
    return refused > 0 or advised <= 0.8 * plain


if __name__ == "__main__":
    sys.exit(main())
