#!/usr/bin/env bash
# Resilient distributed datasets: real files, iterations in memory, and what losing a machine costs.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"
export LC_ALL=C

folder=$(mktemp -d)
trap 'rm -r "$folder"; exit $failed' EXIT
megabytes=$(share 50)
find /usr/include/boost -type f | sort | xargs cat 2>/dev/null | tr -d '\r\v\f' | head -c "${megabytes}000000" |
  sed '$a\' >"$folder/text"

# program NAME LINES...: what fifty executors make of it, with crashes, slow ones and lossy links.
program() {
  local name=$1
  shift
  "$ordain" run scenarios/rdd/your_files.json --quiet --set "/config/program=$*" --output "$folder/$name" \
    --input "text=$folder/text" --set /config/compare=false >/dev/null &&
    cat "$folder/$name"/*/part-*
}
same() { cmp "$1" "$2" && echo "$megabytes MB in, $(stat -c %s "$1") bytes out, all the same"; }

word_count() {
  program count '["text().flat_map(words).map(one).reduce_by_key(sum).save(counts)"]' | sort >"$folder/ours" || return 1
  tr -s ' \t' '\n' <"$folder/text" | grep . | sort | uniq -c | sed -E 's/^ *([0-9]+) (.*)/\2\t\1/' | sort >"$folder/theirs"
  same "$folder/ours" "$folder/theirs"
}
in_order() {
  program sort '["text().sort_by_key().save(lines)"]' >"$folder/ours" || return 1
  sort "$folder/text" >"$folder/theirs"
  same "$folder/ours" "$folder/theirs"
}
log_mining() {
  program mining '["hits = text().filter(contains template).persist()", "hits.filter(contains class).distinct().sort_by_key().save(hits)"]' \
    >"$folder/ours" || return 1
  grep template "$folder/text" | grep class | sort -u >"$folder/theirs"
  same "$folder/ours" "$folder/theirs"
}

# When each job of `iterations` was done: the first parses the points, and in the fourth one of ten executors dies.
iterations() {
  "$ordain" run scenarios/rdd/iterations.json |
    awk '/finishes job/ { t[n++] = $1 + 0 }
      END {
        first = t[0]; later = t[2] - t[1]; lost = t[3] - t[2]; after = t[4] - t[3]
        printf "the first round %.2f s, a later one %.2f s, the one with a loss %.2f s, the next one %.2f s\n", first, later, lost, after
        exit !(n == 8 && later * 5 <= first && lost - later <= first * 2 / 10 && after <= later * 1.25)
      }'
}
versus_mapreduce() {
  "$ordain" run scenarios/rdd/versus_mapreduce.json --compare rdd,mapreduce --quiet --seeds "1..$(share 1000)"
}

line 'scenarios of resilient datasets, with any seed' scenarios rdd
line 'each planted bug, by the property that notices it' mutants rdd
line 'iterations over persistent data, and the loss of one executor of ten' iterations
line 'PageRank in memory, and as MapReduce' versus_mapreduce
line 'word count over 50 executors, against sort and uniq' word_count
line 'sort over 50 executors, against sort' in_order
line 'log mining over 50 executors, against grep' log_mining
