# shellcheck shell=bash
. "$CASES/prelude.sh"

# shard EXPECTED 'VARIABLES' OPTIONS...: EXPECTED is K/N, or a part of the error message.
shard() {
  read -ra argv <<<"$2"
  exits 0,2 env "${argv[@]}" "$ORDAIN" fuzz ping.json --runs 1 --report "${report-reports}" "${@:3}"
  if [[ $1 == [0-9]*/[0-9]* ]]; then
    grep -q "^shard $1: " stdout
  else
    grep -q -- "$1" stderr
  fi || fail "$*: $(cat stdout stderr)"
}

slurm() { echo SLURM_ARRAY_TASK_{ID="$1",MIN="$2",MAX="$3",COUNT="$4",STEP="${5-1}"}; }

fresh() {
  rm -rf reports
  shard "$@"
}

# Each launcher's variables give the shard that its numbering implies.
case_launchers() {
  fresh 7/8 "$(slurm 8 1 8 8)"
  fresh 2/4 "$(slurm 4 0 6 4 2)"
  fresh 1/2 "$(slurm 9 2 9 2)"
  fresh 'list of tasks' "$(slurm 2 1 22 4)"
  fresh 'does not fit' "$(slurm 2 1 22 4)" --shard /4
  fresh 2/3 'SGE_TASK_ID=10 SGE_TASK_FIRST=2 SGE_TASK_LAST=11 SGE_TASK_STEPSIZE=4'
  fresh 'is no shard' 'SGE_TASK_ID=undefined LSB_JOBINDEX=0 LSB_JOBINDEX_END=0 CI_NODE_TOTAL=1'
  fresh 2/5 'LSB_JOBINDEX=5 LSB_JOBINDEX_END=10 LSB_JOBINDEX_STEP=2'
  fresh 0/8 PBS_ARRAY_INDEX=8 --shard /8
  fresh 3/8 PBS_ARRAYID=3 --shard /8
  fresh 'shard /N' PMIX_RANK=1
  fresh 1/4 PMIX_RANK=1 --shard /4
  fresh 3/4 AWS_BATCH_JOB_ARRAY_INDEX=3 --shard /4
  fresh 3/4 'SYSTEM_JOBPOSITIONINPHASE=4 SYSTEM_TOTALJOBSINPHASE=4'
  fresh 1/3 'BUILDKITE_PARALLEL_JOB=1 BUILDKITE_PARALLEL_JOB_COUNT=3'
  fresh 'does not fit' 'CI_NODE_INDEX=0 CI_NODE_TOTAL=2'
  fresh 'not a task number' 'PMI_RANK=x PMI_SIZE=2'
}

# Nested launchers combine, aliases count once, and contradictions are refused.
case_nested_launchers() {
  srun='SLURM_PROCID=2 SLURM_STEP_NUM_TASKS=3'
  fresh 5/12 "$(slurm 2 1 4 4) $srun PMI_RANK=2 PMI_SIZE=3 PMIX_RANK=2"
  grep -q 'chosen by SLURM_ARRAY_TASK_ID=2 and PMI_RANK=2' stdout
  shard 5/12 "$(slurm 2 2 2 1) $srun" --shard /12
  fresh 'groups of 3' "$(slurm 2 1 4 4) $srun" --shard /4
  fresh 2/3 "$srun OMPI_COMM_WORLD_RANK=0 OMPI_COMM_WORLD_SIZE=1 PMIX_RANK=0"
  fresh 7/12 \
    "$srun SLURM_STEP_NUM_NODES=3 OMPI_COMM_WORLD_RANK=7 OMPI_COMM_WORLD_SIZE=12 PMIX_RANK=7"
  fresh differently "$srun SLURM_STEP_NUM_NODES=1 OMPI_COMM_WORLD_RANK=0 OMPI_COMM_WORLD_SIZE=2"
  fresh 1/4 "$(slurm 1 0 3 4) PBS_ARRAYID=1 SLURM_PROCID=0"
  fresh 5/8 'JOB_COMPLETION_INDEX=2 PMI_RANK=1 PMI_SIZE=2' --shard /8
  CI_NODE_INDEX=2 CI_NODE_TOTAL=2 PMI_RANK=0 PMI_SIZE=2 exits 0 "$ORDAIN" fuzz ping.json --runs 1 \
    --report r/ --format json
  holds "(r['shard'], r['of'], r['shard_variables']) == (2, 4, ['CI_NODE_INDEX=2', 'PMI_RANK=0'])"
}

# Tasks that are submitted again run the shards of the first submission, or are refused.
case_tasks_again() {
  shard 0/4 "$(slurm 10 10 16 4 2)"
  shard 3/4 "$(slurm 16 16 16 1)" --shard /4
  shard 1/4 "$(slurm 12 10 16 3)" --shard /4
  shard 'shard /4' "$(slurm 10 10 12 2 2)"
  rm reports/*
  shard 0/4 "$(slurm 0 0 3 4)"
  shard 3/4 "$(slurm 3 3 3 1)" --shard /4
  shard 'shard /4' "$(slurm 0 0 0 1)"
  shard 'shard /4' 'LSB_JOBINDEX=2 LSB_JOBINDEX_END=2'
  shard 1/4 'LSB_JOBINDEX=2 LSB_JOBINDEX_END=2' --shard /4
  report=other shard 'only task' "$(slurm 5 5 5 1)"
}

# Under a launcher a new plain name is a folder, and a name of a task's own is a file.
case_report_path() {
  for rank in 0 1; do shard $rank/2 "PMI_RANK=$rank PMI_SIZE=2"; done
  grep -q 'shard is empty' stdout
  test -f reports/shard-0-of-2
  for name in report-1 a.report; do
    report=$name shard 1/2 'PMI_RANK=1 PMI_SIZE=2'
    test -f $name
  done
  report=a.report shard 'report of shard 1/2.*FOLDER/' 'PMI_RANK=0 PMI_SIZE=2'
  report=a.report/ shard 'cannot create' '' --shard 0/1
  report=reports shard 0/2 '' --shard 0/2
  if grep empty stdout; then exit 1; fi
}

# Tasks that would all run the same seeds are warned.
case_launcher_without_report() {
  export PMI_RANK=0 PMI_SIZE=4
  fuzz=("$ORDAIN" fuzz ping.json --runs 1 --quiet)
  exits 0 "${fuzz[@]}"
  grep -q PMI_RANK=0 stderr
  grep -q 'same seeds' stderr
  exits 0 "${fuzz[@]}" --shard 0/1
  test ! -s stderr
  PMI_SIZE=1 exits 0 "${fuzz[@]}"
  test ! -s stderr
}

# merge finds reports in subfolders among other files, and counts a repeated shard once.
case_merge_of_artifacts() {
  fuzz=("$ORDAIN" fuzz ping.json --runs 130)
  exits 0 "${fuzz[@]}" --shard 0/2 --report all/job-0/reports/
  exits 0 "${fuzz[@]}" --shard 1/2 --report all/job-1/ --run-memory 512
  cp all/job-1/shard-1-of-2 all/retry.bin
  head -c 40 all/retry.bin >all/cut
  echo log >all/shard-0.log
  : >all/empty
  mkfifo all/pipe
  ln -s .. all/job-1/loop
  exits 0 "$ORDAIN" merge all --format json
  holds "r['runs'] == 130"
  exits 0 "$ORDAIN" merge all/* --format json
  holds "r['runs'] == 130"
  exits 0 "${fuzz[@]}" --shard 1/2 --report all/old/ --seed 9
  exits 2 "$ORDAIN" merge all
  grep -q 'all/old.*different campaign.*all/job-0' stderr
  mkdir none
  exits 2 "$ORDAIN" merge none
  grep -q "no shard report" stderr
}

# merge says that seeds were left out, and is undecided while a shard has not finished.
case_seeds_with_gaps() {
  fuzz=("$ORDAIN" fuzz ping.json --report r/ --set /duration=1ms)
  keep() { python3 -c 'import struct, sys; b = open(sys.argv[1], "rb").read(); n = 0
for _ in range(int(sys.argv[2])): n += struct.unpack_from("<Q", b, n)[0] + 16
open(sys.argv[1], "wb").write(b[:n])' "$@"; }
  "${fuzz[@]}" --time 1ms --shard 0/2 >/dev/null || [[ $? == 4 ]]
  keep r/shard-0-of-2 1
  "${fuzz[@]}" --time 1h --shard 1/2 >/dev/null &
  shard=$!
  until [[ -s r/shard-1-of-2 ]] && (($(wc -c <r/shard-1-of-2) > $(wc -c <r/shard-0-of-2))); do
    sleep 0.01
  done
  kill $shard
  wait $shard || true
  keep r/shard-1-of-2 2
  exits 4 "$ORDAIN" merge r
  grep -q '128 runs, seeds 1 to 256 with gaps' stdout
  exits 4 "$ORDAIN" merge r --format json
  holds "sum('has not finished' in each['text'] for each in r['reasons']) == 2"
  holds "r['last_seed'] == '256' and r['scenarios'][0]['skipped_seeds'] == 128"
}

# With only --time, a report that has lost any of its end is no pass, until its shard runs again.
case_truncated_timed_report() {
  fuzz=("$ORDAIN" fuzz ping.json --set /duration=1ms --time 1s --shard 0/1 --report r)
  exits 0 "${fuzz[@]}"
  exits 0 "$ORDAIN" merge r
  truncate -s -5 r
  exits 4 "$ORDAIN" merge r
  grep -q 'shard 0/1 has not finished' stdout
  exits 0 "${fuzz[@]}"
  exits 0 "$ORDAIN" merge r
}

# Only --shard or a launcher makes a shard, and a shard has the status of its own runs.
case_only_a_shard_writes_a_report() {
  fuzz=("$ORDAIN" fuzz ping/corrupted --runs 20 --jobs 1)
  for pair in 'r.json --format' 'r.xml --junit' 'out/ --out' 'out --shard'; do
    exits 2 "${fuzz[@]}" --report "${pair% *}"
    grep -q -- "${pair#* }" stderr
    test ! -e "${pair% *}"
  done
  CIRCLE_NODE_INDEX=0 CIRCLE_NODE_TOTAL=1 exits 2 "${fuzz[@]}" --report r.json
  CIRCLE_NODE_INDEX=0 CIRCLE_NODE_TOTAL=1 exits 0 "${fuzz[@]}" --report expected/
  exits 2 "${fuzz[@]}" --shard 0/2 --report r/ --junit j.xml
  exits 2 "${fuzz[@]}" --shard 0/2 --report r.html
  for _ in 1 2; do exits 1 "${fuzz[@]}" --set /expect=pass --shard 0/2 --report r/; done
  exits 0 "${fuzz[@]}" --set /expect=pass --shard 1/2 --report r/
  exits 4 "${fuzz[@]}" --set /expect=pass --set /limits/events=2 --shard 0/1 --report cut
}

# Joined or damaged reports and resume files are named, with status 2, and stay as they are.
case_damaged_records() {
  fuzz=("$ORDAIN" fuzz ping.json --runs 3 --shard 0/1)
  for option in --resume --report; do
    rm -f one
    exits 0 "${fuzz[@]}" $option one
    cat one one >joined
    cp joined before
    exits 2 "${fuzz[@]}" $option joined
    grep -q 'joined. is damaged' stderr
    cmp joined before
    head -c 40 one >short
    exits 2 "${fuzz[@]}" $option short
    grep -q 'short. is damaged' stderr
  done
  exits 2 "$ORDAIN" merge joined
  grep -q 'joined: the report is damaged' stderr
  head -c -3 one >./cut
  exits 2 "$ORDAIN" merge cut
  grep -q 'shard 0/1 has not finished' stderr
  exits 2 "$ORDAIN" merge short
  grep -q 'short is truncated or damaged' stderr
}

# The messages name the option that differs, and a packed file that may be the missing report.
case_what_does_not_fit() {
  fuzz=("$ORDAIN" fuzz ping.json)
  for k in 0 1; do exits 0 "${fuzz[@]}" --runs 3 --shard $k/2 --report r/; done
  exits 2 "${fuzz[@]}" --runs 4 --shard 0/2 --report r/
  grep -q 'differ in --runs;' stderr
  exits 0 "${fuzz[@]}" --runs 3 --seed 5 --shard 1/2 --report other/
  exits 2 "$ORDAIN" merge r other
  grep -q 'differ in --seed;' stderr
  gzip -k r/shard-1-of-2
  exits 0 "$ORDAIN" merge r
  test ! -s stderr
  rm r/shard-1-of-2
  exits 2 "$ORDAIN" merge r
  grep -q 'shard-1-of-2.gz must be unpacked' stderr
}
