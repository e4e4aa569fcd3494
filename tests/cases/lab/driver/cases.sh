# shellcheck shell=bash
. "$CASES/prelude.sh"

# A driver fails its own rule after a crash that its fact has aimed. The repro needs --driver.
case_judges() { # slow
  . ./setup.sh
  grades 1 /self.save/d; says 'n1 has lost the value'; says '--driver store/driver.py'
  repro=$(value 'r["tests"][0]["repro"]')
  drives 0 replay "$repro"
  exits 2 "$ORDAIN" replay "$repro" --bin python3 work/node.py; says 'add --driver'
  sed /put_ok/d node.py >work/node.py
  sed -i 's/def start(self):/&\n        self.waiting_for("put_ok")/' store/driver.py
  drives 1 run store/crash.json --set /duration=1s --set '/liveness={"bound": "1s", "grace": "0s"}'
  says 'the driver waits for put_ok'
}

# Loss and faults spare the driver. It hears of crashes and healing, and ends the run early.
case_is_spared() { # slow
  . ./setup.sh
  sed -i 's/self.finish()/self.heal()\n\n    crashed, healed = Driver.log, Driver.finish/' \
    store/driver.py
  drives 0 run store/crash.json --verify --set /network/loss=100% --set /duration=1000s \
    --set '/faults/-={"at": "1ms", "crash": "driver"}' --set /expect/idle_faults=true --format json
  holds 'r["virtual_time_ns"] < 3e9 and r["faults"] == {"crash": 1}'
  drives 0 run store/crash.json --timeline; says 'driver logs: n1'
}

# A student cannot forge, read or replace the driver.
case_belongs_to_the_lab() { # slow
  . ./setup.sh
  grades 1 's/self.save.*/self.report("stored", {"server": "n0"})/'; says 'driver may'
  grades 1 's/self.save.*/self.id = "driver"; self.send("n0", "get")/'; says 'in the name of driver'
  grades 1 's/self.save.*/self.id = "n0"/'; says 'in the name of n0'
  echo 'raise SystemExit' | tee work/driver.py store/ordain_driver.py >store/random.py
  grades 0 ''
  cp work/ordain_lab.py store
  rm store/random.py
  sed "1a open('$PWD/store/driver.py')" node.py >store/node.py
  exits 1 "$ORDAIN" grade store --no-shrink --bin python3 store/node.py; says FileNotFoundError
}

# Grading names a test without an injected fault, and a gradebook from some of the tests. A feedback
# folder replaces no file of a test.
case_weak_marks() { # slow
  . ./setup.sh
  sed -i 's|"tests": .|&{"name": "idle", "points": 1, "scenario": "crash.json", "set": ["/faults/0/crash=leader"]},|' store/lab.json
  exits 0 "$ORDAIN" grade store --submission node.py --jobs 2 --format json
  holds 'len(r["notes"]) == 1'; says 'idle.* none of its faults was injected'
  mkdir -p class/ann
  cp node.py class/ann
  touch class/ann/{driver.py,crash.json,own.py}
  printf 'identifier,github_username\nAnn,ann\n' >roster.csv
  exits 0 "$ORDAIN" grade store --class class --gradebook roster.csv --test 1
  says 'count only 1 of'
  [[ -e grades/ann/own.py && ! -e grades/ann/driver.py && ! -e grades/ann/crash.json ]]
}

# A bad reply costs the points, but an error of the driver does not.
case_errors() { # slow
  . ./setup.sh
  grades 1 's/{"value":/{"other":/'; says 'without the field'
  grades 1 s/on_put/on_other/; says 'n1 has no handler for put'
  drives 4 run store/crash.json --set /config/parameters/sever=1
  says 'parameters/sever .*did you mean .*server'
  sed -i 's/self.finish()/1 \/ 0/' store/driver.py
  grades 4 ''; says ZeroDivisionError
  sed -i '$d' store/driver.py
  grades 4 ''; says 'must call run'
  sed -i 's/"seeds"/"limits": {"messages_per_operation": 9}, &/' store/lab.json
  sed -i 's/"nodes": 2/&, "liveness": false/' store/crash.json
  rm store/driver.py
  exits 2 "$ORDAIN" validate store; says /driver/program; says 'needs the liveness phase'
  says 'are not operations'
}

# Correct code passes a shrunk run that ends before one of the lab's deadlines.
case_open_deadline() { # slow cpu=60
  export PATH=/usr/bin:$PATH
  exits 0 "$ORDAIN" lab new three-phase-commit --lang python --out lab
  cp "$SCENARIOS/../tests/labs/three-phase-commit/python/node.py" lab/good.py
  sed 's/"vote", {/"ballot", {/; s/"vote", self/"ballot", self/; s/on_vote/on_ballot/' lab/good.py \
    >lab/node.py
  exits 0 "$ORDAIN" shrink lab/scenarios/participants_crash.json --replays 2 --out small.json \
    --driver lab/driver.py --bin python3 lab/node.py
  sed -i 's/^  "duration": .*/  "duration": "310ms",/' small.json  # --set would cut the lab's run too
  exits 0 "$ORDAIN" replay small.json --expect-pass --driver lab/driver.py \
    --bin python3 lab/good.py
}

# Correct code passes the shrunk run of a driver that needs a crash. Other faults go only if the
# scenario has "keep_faults".
case_needed_faults_stay() { # slow cpu=30
  . ./setup.sh
  sed -i 's/^    def check.*/    def crashed(self, server):\n        self.has_crashed = True\n\n&/; s/!= self.seed:/!= self.seed or not hasattr(self, "has_crashed"):/' store/driver.py
  sed -i 's/"faults": ./&{"at": "0s", "pause": "n0", "for": "1ms"}, /' store/crash.json
  for pauses in 1 0; do
    sed 's/self.load("value")/-1/' node.py >work/node.py
    drives 0 shrink store/crash.json --out small.json --replays 12
    [[ $(grep -c '"pause":' <(run_of small.json)) == "$pauses" ]] || fail "not $pauses pauses"
    cp node.py work
    drives 0,4 replay small.json --expect-pass
    sed -i 's/"nodes": 2/&, "keep_faults": [1]/' store/crash.json
  done
}

# A driver's actions count as operations. A lab's story may also have no request at all.
case_stories_of_a_lab() { # slow
  . ./setup.sh
  exits 0 "$ORDAIN" lab new three-phase-commit --lang python --out lab
  cp "$SCENARIOS/../tests/labs/three-phase-commit/python/node.py" lab
  plays() {
    echo "{\"events\": [$2]}" >lab/story.json
    exits "$1" "$ORDAIN" run lab/story.json --driver lab/driver.py --bin python3 lab/node.py
  }
  plays 0 '{"transaction": true}'; says '1 operation: 1 succeeded'
  plays 4 '{"crash": "n0"}, {"transaction": true}'; says 'no operation succeeded'
  plays 0 '{"never": {"fact": "decided"}, "for": "1s"}'
}
