# shellcheck shell=bash
. "$CASES/prelude.sh"
. "$CASES/stories/stories/story.sh"

# by_steps MOST: shrinks s.json to at most so many steps. Both repros must replay, and the correct
# protocol must violate nothing in those steps. Leaves small.json in `stdout`.
by_steps() {
  exits 0 "$ORDAIN" shrink s.json --replays 200 --out small.json --format json
  holds "r['by_steps'] and r['shrunk']['steps'] <= $1 and r['shrunk_story'] == 'small.story.json'"
  exits 0 "$ORDAIN" replay small.story.json
  exits 0 "$ORDAIN" replay small.json
  exits 0,4 "$ORDAIN" run small.json --set '/mutants=[]' --set '/expect={"verdict": "pass"}'
  cp small.json stdout
}

# A failure that `explore` finds in a story loses its heartbeats and needless elections.
case_story_failure_shrinks_by_steps() { # slow cpu=30
  exits 1 "$ORDAIN" explore raft/short_story --mutant rf.no_uptodate --faults 1 --jobs 1 \
    --save-repro found.json
  exits 0 "$ORDAIN" replay found.json --unshrunk --save-repro s.json
  by_steps 15
}

# stale_read KEYS ENTRY...: an isolated leader answers a read. The entries precede that read.
stale_read() {
  keys='"mutants": ["rx.read_no_round"], "config": {"reads": "read_index"}, '$1 story \
    '"get": "window"' '"name": "old", "partition": {"isolate": "leader"}' '"wait": "2s"' \
    '"name": "close", "put": {"door": "shut"}, "client": "c2"' "${@:2}" \
    '"get": "door", "to": "old", "client": "c3", "expect": "shut"'
}

# The steps keep the story's names, keys, values and clients. The story beside them keeps its roles.
case_words() { # slow cpu=30
  stale_read '"properties": ["linearizable"],'
  by_steps 40
  holds '[(e.get("name"), e.get("put") or e["get"], e["client"]) for e in r["events"]]
    == [("close", {"door": "shut"}, "c2"), (None, "door", "c3")]'
  exits 0 "$ORDAIN" replay small.json; prints 'put door = shut'
  grep -q '"isolate": "leader"' <(run_of small.story.json)
  cp small.story.json kept
  exits 0 "$ORDAIN" shrink small.json --replays 5 --out small.json
  cmp kept small.story.json
}

# A story beside a workload has a client for each timed entry, which renumbers later nodes.
case_background_clients() { # slow cpu=30
  stale_read '"properties": ["linearizable"], "clients": {"count": 1, "operations": 2},'
  by_steps 40
}

# A role becomes the server for which it stood, and a recurring entry one entry for each time.
case_roles_and_repeats() { # slow cpu=30
  keys='"mutants": ["rx.config_on_commit"],' story '"wait": "1s"' '"leave": "follower"'
  by_steps 15
  holds 'r["events"][0]["leave"] in ("n1", "n2", "n3")'
  keys='"mutants": ["rx.config_on_commit"],' story '"every": "1s", "times": 2, "leave": "follower"'
  by_steps 15
  holds 'len(r["events"]) == 1 and "every" not in r["events"][0]'
}

# A client begins its next action only after the timeout of the previous one, which is a step.
case_timeout() { # slow cpu=30
  slow='"network": {"links": [{"to": "c1", "delay": "60s"}]},'
  protocol=paxos keys='"mutants": ["px.ignore_accepted"], '$slow story \
    '"name": "cut", "partition": {"isolate": "n3"}' \
    '"propose": "red", "to": "n1", "timeout": "10ms"' '"wait": "1s"' '"end": "cut"' \
    '"propose": "blue", "to": "n3"'
  by_steps 25
  holds '[e["propose"] for e in r["events"]] == ["red", "blue"]'
  exits 0 "$ORDAIN" replay small.json --timeline; prints 'propose red -> no response'
}

# A timer that the story fires early stays an entry.
case_fired_timer() { # slow cpu=30
  keys='"mutants": ["rx.config_on_commit"], "config": {"election_timeout": ["100s", "200s"]},' \
    story '"fire": "election", "node": "any"' '"at": "1s", "leave": "follower"'
  by_steps 15
  holds 'r["events"][0]["fire"] == "election" and r["events"][0]["node"] != "any"'
}

# A message that met a crash stays lost after healing, although its link loses no other.
case_message_to_crashed_server() { # slow cpu=30
  protocol=two_phase_commit keys='"mutants": ["tp.no_resolution"], "liveness": true,' story \
    '"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"' \
    '"when": {"fact": "votes_requested"}, "crash": "n3", "for": "1s"'
  by_steps 10
}

# A program's story loses its needless messages too.
case_program() { # slow cpu=30
  protocol=maelstrom keys='"network": {"delay": ["1ms", "10ms"]},' story '"put": {"x": "red"}' \
    '"get": "x", "to": "n2", "after": "1s"'
  # With some other seeds, the servers' staggered start keeps the steps from being replayed.
  exits 0 "$ORDAIN" shrink s.json --seed 4 --format json --bin /usr/bin/python3 -- -SB gossip.py
  holds 'r["by_steps"] and "receives gossip" not in r["story"] and "write x = red" in r["story"]'
}

# A generated workload never replaces the story's actions, although it would fail too.
case_no_generated_workload() { # slow cpu=30
  protocol=maelstrom keys='"clients": {"workload": "lin-kv"},' story '"put": {"x": "red"}' \
    '"get": "x", "to": "n2", "after": "1s"'
  exits 0 "$ORDAIN" shrink s.json --format json --bin /usr/bin/python3 -- -SB gossip.py
  holds '"write x = red" in r["story"]'
}

# The shrunk story never replaces a file of the user's.
case_story_file_is_taken() { # slow
  keys='"mutants": ["rx.config_on_commit"],' story '"wait": "1s"' '"leave": "follower"'
  cp s.json small.story.json
  exits 0 "$ORDAIN" shrink s.json --replays 50 --out small.json; prints warning
  cmp s.json small.story.json
}

# Steps can pass over the messages that a `drop` has selected, although their links lose no others.
case_twins_and_dropped_messages() { # slow cpu=30
  protocol=pbft keys='"mutants": ["pbft.oldest_view"], "network": {"delay": "10ms"},' story \
    '"byzantine": {"target": "n2", "twins": [["n1", "n3", "c1"], ["n4"]]}' \
    '"drop": {"message": "Prepare", "to": ["n1", "n2", "n3"], "where": {"view": 0}}' \
    '"put": {"x": "red"}, "timeout": "100ms"' '"crash": "n4"' '"put": {"x": "blue"}' \
    '"drop": {"from": "n2"}' '"restart": "n4"' '"get": "x"'
  sed -i 's/"nodes": 3/"nodes": 4/' s.json
  by_steps 160
}

# Each needed lie becomes a fault that selects one message.
case_chosen_lies() { # slow cpu=30
  exits 0 "$ORDAIN" shrink pbft/two_liars --replays 200 --out small.json --format json
  holds 'r["by_steps"] and r["shrunk"]["steps"] <= 30'
  exits 0 "$ORDAIN" replay small.json
  prints 'n1 lies to n4 in PrePrepare: sequence=1 (truth: 2)'
  cp small.json stdout
  holds 'all("lie" not in entry for entry in r["events"])'
}

# A lie's own word keeps its meaning.
case_invented_word() { # slow cpu=30
  exits 0 "$ORDAIN" shrink raft/one_liar --replays 200 --out small.json --format json
  holds 'r["by_steps"] and r["shrunk"]["steps"] <= 15'
  exits 0 "$ORDAIN" replay small.json
  prints 'entries.0.command.value=blue'
  prints 'truth: red'
}
