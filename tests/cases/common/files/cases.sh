# shellcheck shell=bash
. "$CASES/prelude.sh"

# check refuses to write its page over the history that it reads.
case_html_onto_history() {
  before=$(cksum <stale_read.edn)
  exits 0,1,2 "$ORDAIN" check stale_read.edn --report stale_read.edn
  test "$(cksum <stale_read.edn)" = "$before" || fail 'stale_read.edn was overwritten'
  ((status == 2))
  or_refused 'stale_read.edn|--report'
}

# replay refuses to write its page over the repro that it reads, however the path is spelled.
case_html_onto_repro() {
  exits 0 "$ORDAIN" run small.json --save-repro r.json
  before=$(cksum <r.json)
  exits 0,1,2 "$ORDAIN" replay r.json --html ./r.json
  test "$(cksum <r.json)" = "$before" || fail 'r.json was overwritten'
  ((status == 2))
  or_refused 'r.json|--html'
}

# A job does not overwrite one of its own input files.
case_output_onto_input() {
  mkdir data
  echo 'the only copy' >data/part-00000
  exits 0,2 "$ORDAIN" run job_word_count.json --input text=data --output data --format json
  test "$(<data/part-00000)" = 'the only copy'
  or_refused 'data|--output'
  holds "r['verdict'] == 'pass'"
}

# An output that the next run would read as a part of its input gets a warning, in the JSON too.
case_output_in_input_folder() {
  mkdir data
  echo 'some words' >data/text
  exits 0 "$ORDAIN" run job_word_count.json --input text=data --trace data/t.ndjson --format json
  holds "'is in the input folder' in r['warnings'][0]"
}

# A second job into the same folder leaves no part files of the first, or is refused.
case_stale_parts() {
  job=(run job_word_count.json --set '/inputs/text/text=a b c d e f g h' --output counts)
  exits 0 "$ORDAIN" "${job[@]}" --set /config/reduces=4
  exits 0,2 "$ORDAIN" "${job[@]}" --set /config/reduces=2
  or_refused 'counts|--output'
  test "$(cat counts/part-* | wc -l)" = 8
}

# Campaigns started at the same time on one --resume file do not count a run more than once.
case_resume_started_twice() {
  campaign=(fuzz small.json --runs 600 --jobs 1 --resume progress --out found --format json)
  for _ in 1 2; do "$ORDAIN" "${campaign[@]}" >/dev/null 2>&1 & done
  wait
  exits 0 "$ORDAIN" "${campaign[@]}"
  holds "r['runs'] == 600"
}

# merge ignores the lost+found folder of a mounted volume among the reports.
case_merge_with_other_entries() {
  for k in 0 1; do
    exits 0 "$ORDAIN" fuzz small.json --runs 200 --jobs 1 --shard $k/2 --report reports/
  done
  mkdir reports/lost+found
  exits 0 "$ORDAIN" merge reports --out found --format json
  holds "r['runs'] == 200"
}

# Task 5 of a Slurm array 1-8, started again alone as documented, runs the same shard as before or
# is refused.
case_slurm_task_again() {
  export SLURM_ARRAY_TASK_ID=5
  task=("$ORDAIN" fuzz small.json --runs 8 --jobs 1 --report reports/ --format json)
  SLURM_ARRAY_TASK_MIN=1 SLURM_ARRAY_TASK_MAX=8 SLURM_ARRAY_TASK_COUNT=8 exits 0,2 "${task[@]}"
  or_refused 'SLURM|--shard'
  first=$(value "r['shard']")
  SLURM_ARRAY_TASK_MIN=5 SLURM_ARRAY_TASK_MAX=5 SLURM_ARRAY_TASK_COUNT=1 exits 0,2 "${task[@]}" \
    --shard /8
  or_refused 'SLURM|--shard'
  holds "(r['shard'], r['of']) == ($first, 8)"
}

# A task of a Slurm array runs its own shard, or is refused, when srun also sets PMI_RANK=0 and
# PMI_SIZE=1.
case_slurm_array_with_pmi() {
  export SLURM_ARRAY_TASK_ID=2 SLURM_ARRAY_TASK_MIN=0 SLURM_ARRAY_TASK_MAX=3 SLURM_ARRAY_TASK_COUNT=4 PMI_RANK=0 PMI_SIZE=1
  exits 0,2 "$ORDAIN" fuzz small.json --runs 8 --jobs 1 --report reports/ --format json
  or_refused 'SLURM|PMI|--shard'
  holds "(r['shard'], r['of']) == (2, 4)"
}

# In a Perfetto trace the end of a partition has the name of its beginning, or none; otherwise
# Perfetto never closes the slice.
case_perfetto_heal() {
  exits 0 "$ORDAIN" run healed_partition.json --trace t.perfetto.json
  python3 - <<'END'
import json
events = json.load(open('t.perfetto.json'))['traceEvents']
def key(e): return e.get('cat'), str(e.get('id', e.get('id2')))
begun = {(key(e), e['name']) for e in events if e['ph'] == 'b'}
unmatched = [e['name'] for e in events if e['ph'] == 'e' and e.get('name') and (key(e), e['name']) not in begun]
assert events and not unmatched, f'ends that close nothing: {unmatched}'
END
}

# Every field in the trace of a run with transactions is allowed by trace.schema.json.
case_trace_schema() {
  exits 0 "$ORDAIN" run "$SCENARIOS/sharded_store/happy_path.json" --trace t.ndjson
  python3 - "$SCENARIOS/trace.schema.json" <<'END'
import json, sys
shapes = json.load(open(sys.argv[1]))['oneOf']
for event in map(json.loads, open('t.ndjson')):
    assert any(event.keys() <= s['properties'].keys() for s in shapes), f'not in the schema: {list(event)}'
END
}
