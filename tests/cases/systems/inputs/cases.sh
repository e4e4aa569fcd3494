# shellcheck shell=bash
. "$CASES/prelude.sh"

# An input with CRLF line ends gives the same result as one with LF.
case_crlf_join() {
  tr -d '\r' <crlf_input.txt >clean.txt
  exits 0 "$ORDAIN" run job_rdd_join.json --input names=clean.txt --output expected
  exits 0 "$ORDAIN" run job_rdd_join.json --input names=crlf_input.txt --output actual
  cat expected/out/part-* >expected.txt
  test -s expected.txt
  test "$(cat actual/out/part-*)" = "$(<expected.txt)"
}

# A byte order mark at the start of an input does not change the result.
case_bom_join() {
  tail -c +4 <bom_input.txt >clean.txt
  exits 0 "$ORDAIN" run job_join.json --input names=clean.txt --output expected
  exits 0 "$ORDAIN" run job_join.json --input names=bom_input.txt --output actual
  cat expected/part-* >expected.txt
  test -s expected.txt
  test "$(cat actual/part-*)" = "$(<expected.txt)"
}

# 3.50 + 4.25 is 7.75, or the input is refused; a number is never silently read as 0.
case_sum_of_decimals() {
  exits 0,2 "$ORDAIN" run job_rdd_sum.json --input sales=sum_of_decimals.txt --output sums
  or_refused 'sum_of_decimals.txt|sales|3.50'
  read -r _ sum < <(cat sums/out/part-*)
  python3 -c "assert float('$sum') in (7.75, 7.75e6), 'the sum is $sum'"
}

# 10 + -3 is 7, or the input is refused; a number is never silently read as 0.
case_sum_with_negative() {
  exits 0,2 "$ORDAIN" run job_rdd_sum.json --input sales=sum_with_negative.txt --output sums
  or_refused 'sum_with_negative.txt|sales|-3'
  read -r _ sum < <(cat sums/out/part-*)
  python3 -c "assert float('$sum') in (7, 7e6), 'the sum is $sum'"
}

# 1,200 + 5 is 1205, or the input is refused; a number is never silently read as 0.
case_sum_with_separator() {
  exits 0,2 "$ORDAIN" run job_rdd_sum.json --input sales=sum_with_separator.txt --output sums
  or_refused 'sum_with_separator.txt|sales|1,200'
  read -r _ sum < <(cat sums/out/part-*)
  python3 -c "assert float('$sum') in (1205, 1205e6), 'the sum is $sum'"
}

# A UTF-16 input is decoded or refused; its raw bytes are not counted as words.
case_undecoded_input() {
  exits 0,2 "$ORDAIN" run job_word_count.json --input text=undecoded_input.txt --output actual
  or_refused 'utf.?16|undecoded_input'
  printf 'the cat\nthe dog\n' >clean.txt
  exits 0 "$ORDAIN" run job_word_count.json --input text=clean.txt --output expected
  cat expected/part-* >expected.txt
  test "$(cat actual/part-*)" = "$(<expected.txt)"
}

# An empty input folder is refused or gives an empty result; it is not replaced by generated text.
case_empty_input_folder() {
  mkdir nothing
  exits 0,2 "$ORDAIN" run job_word_count.json --input text=nothing --output counts --format json
  or_refused 'nothing|text'
  holds "r['verdict'] == 'pass'"
  test -z "$(cat counts/part-* 2>/dev/null)"
}

# A scenario saved as UTF-16 is read, or the error names the encoding.
case_scenario_encoding() {
  exits 0,2 "$ORDAIN" run scenario_encoding.json --format json
  or_refused 'utf.?(8|16)'
  holds "r['verdict'] == 'pass'"
}

# The ratio 1e-05 is accepted, or the error names the real cause instead of the range 0 to 1.
case_ratio_as_python_writes_it() {
  exits 0,2 "$ORDAIN" run ratio.json --format json
  or_refused 'exponent|scientific'
  holds "r['events'] > 0"
}

# A lesson that starts with a byte order mark is valid.
case_lesson_with_bom() {
  exits 0 "$ORDAIN" validate lesson_with_bom.md --format json
  holds "r[0]['valid']"
}

# The command that fuzz reports for a failure of a scenario with a non-ASCII input file replays that
# failure.
case_repro_with_input_file() {
  cd own_files
  ordain() { "$ORDAIN" "$@"; }
  exits 1 "$ORDAIN" fuzz job.json --runs 5 --no-shrink --jobs 1 --out found --format json
  eval "exits 0 $(value "r['failures'][0]['again']") --format json"
  holds "r['recurs']"
}

# The shards of a campaign over a scenario with a non-ASCII input file can be merged, with --input
# if need be.
case_merge_with_input_file() {
  cd own_files
  exits 0,1 "$ORDAIN" fuzz job.json --runs 5 --shard 0/1 --report reports/ --jobs 1
  exits 1,2 "$ORDAIN" merge reports --no-shrink --out found --format json
  ((status == 1)) ||
    exits 1 "$ORDAIN" merge reports --input text=words.txt --no-shrink --out found --format json
  holds "r['runs'] == 5"
}

# The HTML page of a run depends on the files given with --input, or the command warns or refuses.
case_page_with_input_file() {
  exits 0 "$ORDAIN" run job_word_count.json --trace plain.html
  echo 'other words' >mine.txt
  exits 0,2 "$ORDAIN" run job_word_count.json --input text=mine.txt --trace mine.html --quiet
  or_refused 'input|mine.txt'
  test -s mine.html
  test -s stderr || test "$(cksum <mine.html)" != "$(cksum <plain.html)"
}

# --runs 010 means 10 runs or is refused; it is not read as octal.
case_leading_zero() {
  exits 0,2 "$ORDAIN" run ping.json --runs 010 --format json
  or_refused --runs
  holds "r['runs'] == 10"
}

# A story's job starts when it is submitted, survives a restart of n1, and returns its counts.
case_submitted_text() {
  story() {
    echo "{\"protocol\": \"$p\", \"nodes\": 3, \"events\": ["$'\n'"$2]}" >s.json
    exits "$1" "$ORDAIN" run s.json --seed 1 "${@:3}"
  }
  count='"submit": "word_count", "text": ["a b a", "b a"]'
  for p in mapreduce rdd; do
    story 0 \
      '{"never": {"fact": "task_started"}, "for": "1s"}, {'"$count"', "expect": {"a": 3, "b": 2}}' \
      --set liveness=true
    story 1 '{'"$count"', "expect": {"a": 2}}'
    story 0 '{'"$count"', "expect": {"a": 3}}, {"when": {"fact": "task_started"}, "after": "20ms", "crash": "n1", "for": "1s"}'
    story 0 '{"crash": ["n2", "n3"]}, {'"$count"', "timeout": "2s", "expect": "no response"}'
    for bad in '{"submit": "word_cont"}' '{"submit": 7}' '{"submit": "word_count", "text": []}' \
      '{'"$count"'}, {"submit": "word_count", "text": "c"}'; do
      story 2 "$bad"
      grep -q s.json:2: stderr
    done
  done
  story 2 '{"every": "1s", "submit": "word_count"}'
  exits 0 "$ORDAIN" run rdd/lost_partition
  grep -q '1 cached again' stdout
  p=mapreduce
  story 0 '{"submit": "grep", "argument": "b", "text": ["a b", "c"], "expect": {"a b": 1}}'
  p=rdd
  story 0 '{"submit": "n = text().persist()", "text": ["1", "2"]}, {"submit": "n.reduce(sum)", "expect": {"reduce": 3}}, {"never": {"fact": "job_started", "nth": 2}, "for": "1s"}, {"submit": "n.map(one).save(out)", "expect": {"2": 1}}'
}
