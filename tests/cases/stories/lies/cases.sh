# shellcheck shell=bash
. "$CASES/prelude.sh"

prints() { cat stdout stderr | tr -s ' \n' ' ' | grep -qF -- "$1" || fail "missing: $1"; }

# Runs Raft's story with one key of its lie replaced.
with_lie() {
  exits "$1" "$ORDAIN" run raft/one_liar --set '/expect={"verdict": "pass"}' \
    --set "/events/1/lie/$2" "${@:3}"
}

# An unknown field or a value of the wrong type is an error.
case_refused() {
  with_lie 2 'set={"trem": 3}'
  prints 'did you mean "term"?'
  with_lie 2 'set={"term": "high"}'
  prints 'term is a whole number from 0, not "high"'
  with_lie 2 'set={"term": null}'
  prints 'expected a value for term'
  with_lie 2 'set={}'
  prints 'fields with their new values'
  with_lie 2 'set={"signed_by": "n9"}'
  prints "signed_by is a node's name"
}

# A lie that changes no message says why.
case_never_told() {
  with_lie 4 from=n2
  prints 'n2 is honest; add {"byzantine": "n2"} first'
  with_lie 4 'where={"term": 9}'
  prints 'was not exercised: it selected no message'
  with_lie 4 'set={"entries.0.command.valeu": 1}'
  prints 'AppendEntries.entries.0.command has no field "valeu"'
}

# The liar is chosen by its role, and the reports print its lie beside the truth.
case_names_roles_and_reports() {
  with_lie 1 from=liar --set '/events/0={"at": "150ms", "name": "liar", "byzantine": "leader"}' \
    --save-repro repro.json
  prints 'n1 becomes Byzantine, but this cluster tolerates no such server'
  prints 'n1 lies to n3 in AppendEntries: entries.0.command.value=blue (truth: red)'
  exits 0 "$ORDAIN" replay repro.json --why
  prints 'A lie arrives in step'
}

# A message is changed while it is held, and then once more. Its copy says the same.
case_held_and_duplicated() {
  exits 0 "$ORDAIN" run playgrounds/pbft --verbose --set /duration=40ms --set '/events=[
    {"at": "1ms", "byzantine": "n1"}, {"at": "1ms", "put": {"x": "red"}, "to": "n1"},
    {"at": "12ms", "duplicate": {"message": "PrePrepare", "to": "n4"}},
    {"at": "12ms", "hold": {"message": "PrePrepare", "to": "n4"}},
    {"at": "13ms", "lie": {"from": "n1", "to": "n4", "nth": 1, "set": {"view": 5}}},
    {"at": "14ms", "lie": {"from": "n1", "to": "n4", "nth": 1, "set": {"view": 6}}},
    {"at": "15ms", "release": "all"}]'
  prints '0.014000s n1 lies to n4 in PrePrepare: view=6 (truth: 0)'
  [[ $(grep -c 'deliver PrePrepare from n1: view=6' stdout) == 2 ]] || fail 'a copy differs'
}

# A pattern can test the signer of a message, and whether its signature is forged.
case_conditions_on_signatures() {
  for signer in n2:0 n1:1; do
    exits "${signer#*:}" "$ORDAIN" run pbft/one_liar --set '/events=[{"byzantine": "n1"},
      {"lie": {"message": "Commit", "from": "n1", "set": {"signed_by": "n2"}}}, {"put": {"x": 1}},
      {"expect": {"received": "Commit", "where": {"forged": true}}}]' \
      --set "/events/3/expect/where/signed_by=${signer%:*}"
  done
}

# The Byzantine server n1 follows its protocol.
with_idle_liar() {
  exits "$1" "$ORDAIN" "${@:2}" --set '/faults=[{"byzantine": {"target": "n1", "behaviours": []}}]'
}

# No report counts a property that needs the faulty server's facts as checked.
case_unchecked_properties() {
  echo '{"protocol": "raft", "nodes": 3, "clients": {"count": 1}, "duration": "1s",
    "properties": ["election_safety", "log_matching", "leader_completeness"]}' >raft.json
  for command in 'fuzz --runs 2' 'run --seeds 1..2' run; do
    read -ra words <<<"$command"
    with_idle_liar 0 "${words[@]}" raft.json --junit out.xml
    prints 'unchecked once a server is Byzantine: leader_completeness'
    [[ $(grep -c '<skipped' out.xml) == 1 ]] || fail "JUnit of $command"
  done
  prints 'checked election safety, log matching unchecked'
  exits 4 "$ORDAIN" explore pbft --max-states 10
  prints 'has no small model'
  prints '; Byzantine servers'
}

# A run is undecided if no property hears from an honest node.
case_nothing_checked() {
  with_idle_liar 4 run rdd --set /liveness=false
  prints 'no input from an honest node'
  exits 4 "$ORDAIN" run pbft/normal_case \
    --set '/faults=[{"byzantine": {"count": 4, "behaviours": []}}]'
  prints 'every server is Byzantine'
}

# Beyond the tolerance, undecided liveness does not end the search for a safety violation.
case_search_beyond_tolerance() {
  echo '{"protocol": "pbft", "nodes": 4, "clients": {"count": 1}, "duration": "100ms",
    "faults": [{"byzantine": {"count": "f+1", "behaviours": []}}]}' >pbft.json
  exits 4 "$ORDAIN" fuzz pbft.json --runs 12 --until-failure --no-shrink --jobs 1
  prints '12 runs had a faulty server'
}

# A disturbed story keeps as many liars as the protocol tolerates, and no more.
case_disturbed_story() {
  exits 0 "$ORDAIN" run pbft/two_liars --set /disturbed=true --set '/expect={"verdict": "pass"}' \
    --format json
  holds 'r["faults"]["byzantine"] == 1 and r["faults"]["lie"] > 0'
}

# A server that turns faulty later shares max_down with the crashed ones.
case_late_liar_within_max_down() {
  echo '{"protocol": "pbft", "nodes": 4, "clients": {"count": 1}, "duration": "100ms", "max_down": 1,
    "expect": {"blocked": true},
    "faults": [{"at": "10ms", "crash": "n2", "for": "40ms"},
      {"at": "20ms", "byzantine": "n3"}]}' >pbft.json
  exits 4 "$ORDAIN" run pbft.json --format json
  holds 'r["faults"]["crash"] == 1 and "byzantine" not in r["faults"]'
  exits 0 "$ORDAIN" run pbft.json --set /faults/1/at=90ms --format json
  holds 'r["faults"]["byzantine"] == 1'
}

# The default swarm's liars stay only if --faults selects them.
case_unselected_liars() {
  local liars=(0 0) words=(partition auto) i seed
  for i in 0 1; do
    for seed in 1 2 3; do
      exits 0 "$ORDAIN" run pbft/swarm --faults "${words[i]}" --seed $seed --format json
      if grep -q '"byzantine": *[1-9]' stdout; then liars[i]=1; fi
    done
  done
  [ "${liars[*]}" = '0 1' ]
}

# A twin has the timers that its server set while it was honest, so both send the next heartbeat
# at the same time, whatever their clock's errors.
case_late_twin_keeps_timers() {
  for clocks in '{}' '{"skew": "1m", "drift_ppm": 250000}'; do
    exits 0,1 "$ORDAIN" run late_twin.json --seed 1 --set "/clocks=$clocks" --format json \
      --trace t.ndjson
    begun=$(value 'min(e["time_ns"] for e in trace("t.ndjson") if e["kind"] == "byzantine")')
    for peer in n2 n4; do
      value "min(e['time_ns'] for e in trace('t.ndjson') if e['kind'] == 'send'
        and (e['node'], e['peer']) == ('n1', '$peer') and e['time_ns'] > $begun + 60e6)" >$peer
    done
    holds "abs($(<n2) - $(<n4)) < 10"
  done
}
