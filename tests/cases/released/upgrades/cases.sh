# shellcheck shell=bash
. "$CASES/prelude.sh"

# The repro of each quirk keeps its digest, and needs its engine's rules for that.
case_quirks() { # slow
  exits 0 "$ORDAIN" run ping/happy --format json
  current=$(value "r['engine']")
  for f in "$SCENARIOS"/../tests/released/*/quirks/*.json; do
    "$ORDAIN" replay "$f" --strict --quiet >stdout 2>&1 ||
      fail "${f##*/} does not replay: $(head -n 1 stdout)"
    exits 1,2,4 "$ORDAIN" replay "$f" --strict --quiet --set "/fault_semantics=$current"
    ((status != 2)) || grep -qE "${f##*/}:[0-9]+:" stderr # the current rules refuse a line of it
  done
}

# The version of the rules needs no quotes. A file with newer rules is refused as such.
case_rules_as_typed() {
  exits 0 "$ORDAIN" run ping/happy --set fault_semantics=0.10 --format json
  holds "r['old_rules'] == '0.10'"
  exits 2 "$ORDAIN" run ping/happy --set fault_semantics=0.1
  for pair in '0.11.0:rules "0.11"' '0.12.0:rules "0.12"' '0.9:rules "0.8"' 0.100:upgrade; do
    exits 2 "$ORDAIN" run ping/happy --set "fault_semantics=${pair%:*}"
    tr -s ' \n' ' ' <stderr | grep -q "${pair#*:}"
  done
  echo '{"protocol": "ping", "fault_semantics": "0.100", "later_key": 1}' >newer.json
  exits 2 "$ORDAIN" run newer.json
  grep -q 'newer version of Ordain' stderr
}

# The bundled playgrounds and labs name the current engine.
case_bundled_files_are_current() {
  for f in "$SCENARIOS"/playgrounds/*.json; do
    exits 0 "$ORDAIN" run "$f" --quiet --format json
    if grep -q old_rules stdout; then fail "raise fault_semantics in $f"; fi
  done
  current=$(value "r['engine']")
  for f in "$SCENARIOS"/../tools/labs/*/lab.json; do
    grep -qF "\"engine\": \"$current\"" "$f" || fail "raise the engine in $f"
  done
  for f in "$SCENARIOS"/../tools/labs/*/stories/playground.json; do
    grep -qF "\"fault_semantics\": \"$current\"" "$f" || fail "raise fault_semantics in $f"
  done
}

# JSON and JUnit reports, pages and Perfetto traces record the engine.
case_reports_name_the_engine() {
  engine=$("$ORDAIN" --version | sed -nE 's/.*engine ([0-9.]+).*/\1/p')
  for command in 'run --trace t.perfetto.json' 'run --runs 2' 'run --runs 1 --sweep nodes=3,4' \
    'fuzz --runs 2 --report r.html --junit j.xml'; do
    read -ra argv <<<"$command"
    exits 0 "$ORDAIN" "${argv[0]}" ping/happy "${argv[@]:1}" --format json
    holds "r['engine'] == '$engine'"
  done
  grep -qF "\"engine\":\"$engine\"" t.perfetto.json
  grep -qF "name=\"ordain-engine\" content=\"$engine\"" r.html
  grep -qF "<property name=\"engine\" value=\"$engine\"/>" j.xml
  exits 0 "$ORDAIN" run raft/happy_path --history h.edn
  exits 0 "$ORDAIN" check h.edn --format json
  holds "r['engine'] == '$engine'"
}

# An ambiguous fault has the meaning of release 0.10.0, with a warning.
case_ambiguous_fault() {
  scenario() {
    echo "{\"protocol\": \"raft\", \"nodes\": 3, \"clients\": 1, \"seed\": 1, \"faults\": [{\"when\": {\"fact\": \"elected\"}, $1}]}" >s.json
  }
  scenario '"drop": {"message": "AppendEntries", "first": 3}'
  exits 0 "$ORDAIN" run s.json --format json
  digest=$(value "r['digest']")
  scenario '"drop": {"message": "AppendEntries"}, "times": 3'
  exits 0 "$ORDAIN" run s.json --format json
  holds "r['digest'] == '$digest'"
  grep -q 'warning: s.json:1:.*"times"' stderr
  exits 0 "$ORDAIN" fuzz s.json --runs 2
  grep -q 'warning: .*"times"' stderr
}

# The old files of the replaced scenarios are those of release 0.10.0, and its rules select them.
case_replaced_files() {
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.10/scenarios.tar.xz" old
  files=("$SCENARIOS"/until_0_10/*/*.json)
  ((${#files[@]} == 7))
  for f in "${files[@]}"; do
    name=${f#*/until_0_10/}
    diff -I '"\$schema"' "$f" "old/scenarios/$name"
    exits 0 "$ORDAIN" run "${name%.json}" --quiet --set fault_semantics=0.10
    grep -q until_0_10 stderr
  done
}

# A setting selects a replaced scenario's old file only if it does not fit the story.
case_replaced_settings() {
  uses() {
    exits 0 "$ORDAIN" run "$1" --seed 3 --quiet --set "$3"
    mv stdout expected
    exits 0 "$ORDAIN" run "$2" --seed 3 --quiet --set "$3"
    cmp stdout expected
  }
  name=sharded_store/one_move
  cp "$SCENARIOS/$name.json" story.json
  for set in /clients/operations=20 operations=20 /config/changes/0/after=1s; do
    uses until_0_10/$name $name $set
    grep -q until_0_10 stderr
  done
  uses until_0_10/$name scenarios/$name.json operations=20
  for set in /duration=9s /clients/count=2 /network/delay=19ms; do uses story.json $name $set; done
  exits 1 "$ORDAIN" run $name --seed 3 --set operations=20 --set fault_semantics=0.11
  exits 2 "$ORDAIN" run $name --set /nodes=x
  if grep -q until_0_10 stderr; then fail 'the error names the old file'; fi
}

# An edited story is never replaced, and the current rules select the story. The warning says so
# once.
case_replaced_only_if_meant() {
  story() {
    exits "$1" "$ORDAIN" run "${@:2}" --quiet
    if grep -q until_0_10 stderr; then fail "old file: $*"; fi
  }
  name=sharded_store/one_move
  story 0 $name --seed 3 --set operations=20 --set fault_semantics=0.15
  story 2 $name --set clients.raeds=50%
  exits 0 "$ORDAIN" run $name --sweep operations=2,3 --runs 1
  (($(grep -c fault_semantics= stderr) == 1))
  for old in sharding/one_move 2pc/cooperative_termination; do
    exits 0 "$ORDAIN" run until_0_10/$old --quiet
  done
  mkdir scenarios
  cp -r "$SCENARIOS"/{raft,until_0_10} scenarios
  file=./scenarios/raft/membership_single.json
  exits 0 "$ORDAIN" run $file --set clients.reads=50%
  grep -q until_0_10 stderr
  sed 's/"events": \[/&{"at": "500ms", "get": "zz", "expect": 5},/' $file >edited
  mv edited $file
  story 1 $file --set clients.reads=50%
}

# A token or a resume file keeps the version of a replaced scenario that its engine used.
case_replaced_tokens() {
  exits 1 "$ORDAIN" run raft/membership_single --nemesis auto --mutant rf.no_uptodate \
    --seed 3-hdfn608c7y6 --format json
  holds "r['old_rules'] == '0.10' and r['violations'][0]['property'] == 'leader_completeness'"
  cp "$SCENARIOS"/../tests/released/0.11/quirks/replaced_scenarios_unused.resume .
  exits 1 "$ORDAIN" fuzz sharded_store/one_move --set /clients/operations=20 --seed 3 --runs 2 \
    --no-shrink --resume replaced_scenarios_unused.resume --format json
  holds "r['resumed_runs'] == 2"
}

# The token and the resume file of a playground of 0.11 still fit it, although it now names its
# rules.
case_playground_campaigns() {
  cp "$SCENARIOS"/../tests/released/0.11/{playground_token.txt,playground.resume,more/playground/raft.json} .
  read -r token digest scenario <playground_token.txt
  read -ra argv <<<"$scenario"
  exits 1 "$ORDAIN" run "${argv[@]}" --seed "$token" --format json
  holds "r['digest'] == '$digest'"
  exits 0 "$ORDAIN" fuzz raft.json --seed 1 --runs 2 --resume playground.resume --format json
  holds "r['resumed_runs'] == 2"
}

# A failure in the shards of an older engine has a seed command, which repeats its run.
case_merged_seed_commands() { # slow
  for shards in 0.10/shards 0.11/{shards,random_shard,more/shards} 0.12/shards; do
    folder=$SCENARIOS/../tests/released/$shards
    cp "$folder/../campaign.json" .
    exits 1 "$ORDAIN" merge "$folder" --no-shrink --format json
    holds "all(f['seed_token'] in f['seed_command'] for f in r['failures'])"
    value "chr(10).join(json.load(open(f['repro']))['repro']['digest'] + ' ' + f['seed_command'].split(' run ')[1] for f in r['failures'])" >commands
    while read -r digest arguments; do
      read -ra argv <<<"$arguments"
      exits 1 "$ORDAIN" run "${argv[@]}" --format json
      holds "r['digest'] == '$digest' and r['old_rules'] == '${shards%%/*}'"
    done <commands
  done
}

# Under the rules of 0.11, and for its campaigns, Raft's playground has no spare server.
case_playground_without_spare() {
  released=$SCENARIOS/../tests/released/0.11
  cp "$released/playground.resume" .
  cp "$released/more/playground/raft.json" stdout
  events=$(value 'json.dumps(r["events"])')
  story=(playgrounds/raft --set "/events=$events" --set /duration=4.001s --format json)
  read -r _ digest _ < <(grep ^raft "$released/more/playground/links.txt")
  exits 0 "$ORDAIN" run "${story[@]}" --set fault_semantics=0.11
  holds "r['digest'] == '$digest'"
  exits 0 "$ORDAIN" fuzz "${story[@]}" --seed 1 --runs 2 --resume playground.resume
  holds "r['resumed_runs'] == 2"
}
