#!/usr/bin/env bash
# The bundled protocols pass with any seed, and each mutant violates its property.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

# mutants FOLDER_PATTERN OPTION...
mutants() {
  local file count=0
  # shellcheck disable=SC2231  # $1 is a pattern
  for file in scenarios/mutants/$1/*.json; do
    "$ordain" run "$file" --quiet "${@:2}" >"$work/log" || { cat "$work/log"; return 1; }
    count=$((count + 1))
  done
  echo "$count scenarios"
}

mapreduce_mutants() {
  "$ordain" list mutants mapreduce --format json |
    python3 -c 'import json, sys; [print(m["name"], m["violates"]) for m in json.load(sys.stdin)]'
}

mutants_in_the_swarm() {
  local all name property settings
  all=$(mapreduce_mutants) || return 1
  while read -r name property; do
    case $name in
      mr.clone_storm) continue ;; # needs narrower links than the swarm has
      # The first 80 generated words have the same length.
      mr.combiner_nonassoc) settings=(--set config.job=mean_length --set /config/text/words=300) ;;
      mr.no_backup) settings=(--set /config/within=5s) ;;
      *) settings=() ;;
    esac
    "$ordain" fuzz mapreduce/swarm --runs 2000 --until-failure --no-shrink --out "$work/found" \
      --mutant "$name" --set "/properties=[\"$property\"]" "${settings[@]}" --quiet >/dev/null
    [ $? = 1 ] || { echo "$name is not found"; return 1; }
  done <<<"$all"
}

mutant_in_one_group() {
  "$ordain" run groups/planted_in_one --format json | grep -q '"group": *"odd"' || return 1
  "$ordain" fuzz groups/planted_in_one --set '/expect={"verdict":"pass"}' --runs 20 \
    --out "$work/group" --quiet >/dev/null
  ls "$work"/group/*.json && ! grep -l '^  "groups"' "$work"/group/*.json
}

# Without synchrony, 3PC's sites disagree in most runs. The campaign finds no other violation.
splits() {
  local seeds split
  seeds=$(share 10000)
  split=$("$ordain" run 3pc/swarm_split --seeds "1..$seeds" --format json | json_value expected)
  echo "$split of $seeds runs"
  [ "$split" -ge $((seeds * 3 / 4)) ] &&
    "$ordain" fuzz 3pc/swarm_split --runs "$seeds" --strategy random --no-shrink --quiet \
      --out "$work/splits"
}

# pbft_passes SERVERS
pbft_passes() {
  "$ordain" fuzz pbft/swarm --set "nodes=$1" --runs "$(share 20000)" --out "$work/pbft" --quiet
}

# pbft_violates SERVERS PROPERTY
pbft_violates() {
  "$ordain" fuzz pbft/swarm --set "nodes=$1" --faults byzantine=f+1 --runs 20000 --until-failure \
    --set "/properties=[\"$2\"]" --no-shrink --out "$work/pbft" --format json >"$work/log"
  echo "$(json_value runs <"$work/log") runs"
  grep -q "\"property\": *\"$2\"" "$work/log"
}

explored() { "$ordain" explore "scenarios/explore/$1.json" | grep -B1 -E '^ +complete: '; }

line 'the scenarios of correct protocols pass with any seed' \
  tests/acceptance/scenarios.sh "$(share 10000)"
line 'each mutant violates its property' mutants '*'
line 'those of Paxos Commit do so with any seed' mutants paxos_commit --seeds "1..$(share 10000)"
line 'those of MapReduce do so in its swarm' mutants_in_the_swarm
line '100 groups pass with crashes, partitions and wiped disks' \
  "$ordain" run groups/swarm --set /groups/shard/count=100 --seeds "1..$(share 1000)" --quiet
line 'a mutant in one group is shrunk to that group' mutant_in_one_group
line '3PC splits if messages are late or lost' splits
for servers in 4 5 7; do
  line "PBFT with $servers servers tolerates f faulty ones" pbft_passes $servers
done
line 'two liars of four break its agreement' pbft_violates 4 agreement
line 'so do three of seven' pbft_violates 7 agreement
# Two quorums of four among five servers still share an honest one.
line 'two of five deceive its clients' pbft_violates 5 linearizable
for name in two_phase_commit three_phase_quorum paxos_commit mapreduce rdd; do
  line "$name is explored completely" explored $name
done
