# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A Python node shows what it prints.
case_python_shows_what_it_prints() { # slow cpu=30
  python3 oracle.py "$ORDAIN" 2 python3 node.py
}

# A Go node shows what it prints, and its awkward values are cut short.
case_go_shows_what_it_prints() { # slow cpu=60
  cp node.go.in node.go # it is a package only together with the library
  go build -o node node.go ordain_lab.go
  python3 oracle.py "$ORDAIN" 1 ./node
  simulate --state n0 --bin ./node
  shows 'v["huge"]["..."] == "900 more" and v["odd"][1:3] == [{"next": "<cycle>"}, "NaN"]'
}

# A C++ node shows what it prints. A broken variables() loses only the variables.
case_cpp_shows_what_it_prints() { # slow cpu=60
  c++ -std=c++17 -o node node.cpp
  python3 oracle.py "$ORDAIN" 1 ./node
  simulate --state n0 --bin ./node
  shows 'v["huge"]["..."] == "900 more"'
  simulate --state n0 --bin ./node abort
  shows '"SIGABRT" in v and r["state"]["timers"]'
  simulate --state n0 --bin ./node loop
  shows '"too much time" in v and r["state"]["timers"]'
}

# No method of a value runs, and a node that has crashed still shows its variables.
case_awkward_values_are_cut_short() {
  simulate --set '/events=[{"fire": "exit", "node": "n0"}]' --state n0 --bin python3 awkward.py
  holds 'not r["up"] and len(str(r["state"])) < 40_000'
  shows 'v["trap"] == {"kept": 1} and v["trapped_list"] == [2] and v["cycle"] == [1, "<cycle>"]'
  shows 'v["huge"]["99999"] == 99999 and len(v["text"]) == 203 and len(v["keys"]) == 3'
  shows '{"1", "\"1\""} < set(v["keys"])'
  shows 'v["role"] == "LEADER" and v["entry"]["term"] == 1 and v["votes"] == ["a", "b"]'
}

# Python takes several steps to exit after an exception. The node shows its state before them.
case_variables_before_an_exception() {
  sed -i 's/^        self.send(.*/        assert self.count < 3 or self.id == "n1"/' node.py
  simulate --set /disk/latency=1ms --state n0 --bin python3 node.py
  shows 'not r["up"] and v["count"] == 3'
}

# A story that fires an unknown timer learns the names of the program's timers.
case_unknown_timer() {
  simulate --set '/events=[{"fire": "exot", "node": "n0"}]' --duration 6s \
    --set /clients/count=1 --set /clients/operations=1 --bin python3 awkward.py
  grep -q 'exot timer is not set; it has .*exit' stdout
}

# A released library gives the same run, without variables.
case_released_library() {
  simulate --bin python3 node.py
  digest=$(value 'r["digest"]')
  tar xOf "$SCENARIOS/../tests/released/0.8/labs.tar.xz" at-most-once/ordain_lab.py >ordain_lab.py
  simulate --bin python3 node.py
  holds "r['digest'] == '$digest'"
  simulate --state n0 --bin python3 node.py
  holds 'list(r["state"]) == ["initialized", "last_log_lines"]'
}

# The feedback's page has a student's attributes, as text.
case_variables_of_a_student() { # slow cpu=30
  exits 0 "$ORDAIN" lab new raft --lang python
  cd raft
  sed -i 's|^        super().__init__()$|&\n        self.phase = "</script>hiber" + "nating"|' raft.py
  exits 1 "$ORDAIN" grade lab.json --test 1 --jobs 1 --bin python3 node.py
  grep -q hibernating feedback/*.html
  if grep -q '</script>hiber' feedback/*.html; then fail "a value became markup"; fi
}
