# shellcheck shell=bash
. "$CASES/prelude.sh"

# The repro of each quirk keeps its digest, and needs its engine's rules for that or for its
# only violation.
case_quirks() { # slow
  exits 0 "$ORDAIN" run ping/happy --format json
  current=$(value "r['engine']")
  for f in "$SCENARIOS"/../tests/released/*/quirks/*.json; do
    [[ $f != */lost_votes_choose.json && $f != */slow_runs_hang.json ]] || continue
    "$ORDAIN" replay "$f" --strict --quiet >stdout 2>&1 ||
      fail "${f##*/} does not replay: $(head -n 1 stdout)"
    exits 0,1,2,4 "$ORDAIN" replay "$f" --strict --format json --set "/fault_semantics=$current"
    ((status != 0)) || holds "len(r['violations']) > 1"
    ((status != 2)) || grep -qE "${f##*/}:[0-9]+:" stderr # the current rules refuse a line of it
  done
}

# A false alarm about correct Multi-Paxos opens, and no longer fails.
case_saved_false_alarm() {
  exits 1 "$ORDAIN" replay "$SCENARIOS/../tests/released/0.11/quirks/lost_votes_choose.json" \
    --format json
  holds "not r['violations']"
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

# The bundled playgrounds and labs use the current engine.
case_bundled_files_are_current() {
  for f in "$SCENARIOS"/playgrounds/*.json; do
    exits 0 "$ORDAIN" run "$f" --quiet --format json
    if grep -q old_rules stdout; then fail "$f has old rules"; fi
  done
  current=$(value "r['engine']")
  for f in "$SCENARIOS"/../tools/labs/*/lab.json; do
    grep -qF "\"engine\": \"$current\"" "$f" || fail "raise the engine in $f"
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

# The old files of the replaced scenarios are those of release 0.10.0.
case_replaced_files() {
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.10/scenarios.tar.xz" old
  files=("$SCENARIOS"/until_0_10/*/*.json)
  ((${#files[@]} == 7))
  for f in "${files[@]}"; do
    name=${f#*/until_0_10/}
    diff -I '"\$schema"' "$f" "old/scenarios/$name"
    exits 0 "$ORDAIN" run "until_0_10/${name%.json}" --quiet
  done
}

# Those of release 0.14.0 are unchanged too. No list or suggestion has them.
case_files_of_0_14() {
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.14/scenarios.tar.xz" old
  while read -r name; do
    diff -I '"\$schema"' "$SCENARIOS/until_0_14/$name" "old/scenarios/$name"
  done < <(find "$SCENARIOS/until_0_14" -type f -printf '%P\n')
  exits 0 "$ORDAIN" run until_0_14/hashing/join_and_leave --quiet
  exits 2 "$ORDAIN" run learners
  grep -qF 'did you mean "raft/learners"' stderr
}

# The token, the resume file and the shard reports of 0.14 find the earlier version of their scenario.
case_campaign_of_replaced_file() {
  released=$SCENARIOS/../tests/released/0.14
  mkdir until_0_14
  cp "$released/campaign.json" until_0_14
  cp -r "$released"/{campaign.resume,shards} .
  echo '{"protocol": "raft", "nodes": 3}' >campaign.json
  read -r token digest _ <"$released/tokens.txt"
  exits 1 "$ORDAIN" run campaign.json --seed "$token" --format json
  holds "r['digest'] == '$digest'"
  exits 1 "$ORDAIN" fuzz campaign.json --seed 1 --runs 25 --no-shrink --resume campaign.resume \
    --format json
  holds "r['resumed_runs'] == 24 and r['runs'] == 25"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 160"
}

# A plain seed cannot find that version, so the command of a saved failure names it.
case_seed_of_replaced_file() {
  released=$SCENARIOS/../tests/released/0.11
  mkdir until_0_14
  cp "$released/campaign.json" until_0_14
  exits 1 "$ORDAIN" merge "$released/random_shard" --no-shrink --format json
  holds "'until_0_14/campaign.json --seed 3 ' in r['failures'][0]['seed_command']"
}

# A bundled name finds it as well, even with a setting that only the earlier version accepts.
case_token_of_replaced_name() {
  options=(--mutant rf.no_uptodate --faults 'crash,partition' --set /config/admin/0/after=900ms)
  exits 1 "$ORDAIN" fuzz until_0_14/raft/learners "${options[@]}" --seed 1 --runs 40 --no-shrink \
    --format json
  read -r token digest < <(value "next(f['seed_token'] + ' ' + json.load(open(f['repro']))['repro']['digest']
    for f in r['failures'] if '-' in f['seed_token'])")
  exits 1 "$ORDAIN" run raft/learners "${options[@]}" --seed "$token" --format json
  holds "r['digest'] == '$digest'"
}

# No option selects the earlier version of a story. Its name does, also with a system's alias.
case_replaced_only_by_name() {
  for set in clients.operations=10 fault_semantics=0.10; do
    exits 0 "$ORDAIN" validate --print raft/membership_single --set $set
    grep -q '"events"' stdout
  done
  exits 0 "$ORDAIN" run until_0_10/2pc/cooperative_termination --quiet
}

# A playground has the current rules, whatever the command sets, unless its file looks like a
# download of 0.11.
case_rules_of_playgrounds() {
  echo '{"protocol": "raft", "nodes": 3, "seed": 1, "duration": "3s", "playground": {},
    "events": [{"at": "2s", "never": {"fact": "elected"}, "for": "500ms"}]}' >new.json
  exits 0 "$ORDAIN" run new.json --set name=a --set about=b --format json
  holds "'old_rules' not in r"
  sed 's/^{/{"name": "a", "about": "b", /' new.json >old.json
  exits 1 "$ORDAIN" run old.json --format json
  holds "r['old_rules'] == '0.11'"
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

# The token and the resume file of a playground of 0.11 still fit it.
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
