#!/usr/bin/env bash
# MapReduce: real files, real jobs, on workers that crash, are slow and lose messages.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"
export LC_ALL=C

folder=$(mktemp -d)
trap 'rm -r "$folder"; exit $failed' EXIT
megabytes=$(share 50)
# Boost's headers in sorted order, with blanks that all tools take for blanks.
find /usr/include/boost -type f | sort | xargs cat 2>/dev/null | tr -d '\r\v\f' |
  head -c "${megabytes}000000" | sed '$a\' >"$folder/text"

# job NAME OPTIONS...: what fifty workers make of it, the parts in their order. A hundred map tasks, and fifty that reduce.
job() {
  local name=$1 speed=$((megabytes * 20000)) # bytes a second: map tasks take half a second
  shift
  "$ordain" run scenarios/mapreduce/your_files.json --quiet --set "/config/job=$name" --output "$folder/$name" \
    --set /config/compare=false --set "/config/block=${megabytes}0000" --set /config/reduces=50 \
    --set "/config/map_speed=$speed" --set "/config/reduce_speed=$speed" "$@" >&2 &&
    cat "$folder/$name"/part-*
}
same() { cmp "$1" "$2" && echo "$megabytes MB in, $(stat -c %s "$1") bytes out, all the same"; }

word_count() {
  job word_count --input "text=$folder/text" | sort >"$folder/ours" || return 1
  tr -s ' \t' '\n' <"$folder/text" | grep . | sort | uniq -c | sed -E 's/^ *([0-9]+) (.*)/\2\t\1/' | sort >"$folder/theirs"
  same "$folder/ours" "$folder/theirs"
}
in_order() {
  job sort --input "text=$folder/text" >"$folder/ours" || return 1
  sort "$folder/text" >"$folder/theirs"
  same "$folder/ours" "$folder/theirs"
}
# Line 17 of one half beside line 17 of the other half.
side_by_side() {
  local half=$(($(wc -l <"$folder/text") / 2))
  head -n "$half" "$folder/text" | nl -ba -w1 >"$folder/left"
  tail -n "$half" "$folder/text" | nl -ba -w1 | sort -r >"$folder/right"
  job join --set '/inputs={"left":{"text":""},"right":{"text":""}}' --input "left=$folder/left" --input "right=$folder/right" \
    >"$folder/ours" || return 1
  join <(sort -k1,1 "$folder/left") <(sort -k1,1 "$folder/right") >"$folder/theirs"
  same "$folder/ours" "$folder/theirs"
}

# Each planted bug in the swarm, where the correct protocol is silent, with its own property alone.
# (A storm of copies takes links that are narrower than the swarm's.)
planted_in_the_swarm() {
  local name property own found=
  while IFS=: read -r name property own; do
    [ -n "$name" ] || continue
    "$ordain" fuzz scenarios/mapreduce/swarm.json --runs 2000 --until-failure --no-shrink --out "$folder/found" --quiet \
      --set "/mutants=[\"$name\"]" --set "/properties=[\"$property\"]" $own >/dev/null
    [ $? = 1 ] || { echo "$name is not found"; return 1; }
    found+="${name#mr.} "
  done < <("$ordain" list mutants mapreduce --format json |
    sed -nE 's/^ *"name": "(.*)",$/\1/p; s/^ *"violates": "(.*)",$/\1/p' | paste -d: - - |
    sed '/^mr.clone_storm/d; s/^mr.combiner_nonassoc.*/&:--set \/config\/job=mean_length/; s/^mr.no_backup.*/&:--set \/config\/within=5s/')
  echo "found: $found" | fold -sw 100
}

# The paper's three sorts (5.3 to 5.5): as it is, without backup tasks, with a ninth of the workers' processes killed.
seconds_of_sort() {
  "$ordain" run scenarios/mapreduce/paper_sort.json "$@" | sed -nE 's/^ *([0-9.]+)s .* completes the job: .*$/\1/p'
}
three_sorts() {
  local killed='[{"at": "3s", "for": "100ms", "crash": ["n10", "n15", "n20", "n25", "n30", "n35", "n40"]}]'
  echo "$(seconds_of_sort) $(seconds_of_sort --set /config/backups=false) $(seconds_of_sort --set "/faults=$killed")" |
    awk '{printf "%.1f s; without backup tasks %.0f %% longer (paper: 44), with workers killed %.0f %% longer (paper: 5)\n",
      $1, ($2 / $1 - 1) * 100, ($3 / $1 - 1) * 100; exit !($2 >= 1.3 * $1 && $2 <= 1.6 * $1 && $3 <= 1.15 * $1)}'
}

line 'scenarios of MapReduce, with any seed' scenarios mapreduce
line 'each planted bug, by the property that notices it' mutants mapreduce
line 'each planted bug in the swarm, by the same property' planted_in_the_swarm
line 'word count over 50 workers, against sort and uniq' word_count
line 'sort over 50 workers, against sort' in_order
line 'join over 50 workers, against join' side_by_side
line "the paper's three sorts" three_sorts
line 'word count against the plain loop' ./dev bench "word_count_$([ "$part" = 1 ] && echo 1g || echo 20m)" --gate
line '100,000 tasks over 1,000 workers' ./dev bench schedule_ratio --gate
