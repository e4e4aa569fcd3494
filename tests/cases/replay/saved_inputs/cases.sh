# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./common.sh

# A repro carries short UTF-8 inputs, and replays without their files.
case_short_text_is_carried() {
  printf 'café 東京 \177 words\n' >words.txt
  exits 0,1 ordain run job.json --input text=words.txt --save-repro r.json
  rm words.txt
  again 0
}

# A repro finds a long input from another directory, in a moved tree, when moved alone, and beside
# itself.
case_long_input_is_found_again() {
  mkdir -p tree/data tree/out far/away
  long a >tree/data/a.txt
  long é >tree/data/b.txt
  exits 1 ordain run job.json --input text=tree/data --save-repro tree/out/r.json
  test "$(wc -c <tree/out/r.json)" -lt 3000
  cp tree/out/r.json far/away
  (
    cd far
    exits 0 ordain replay away/r.json
  )
  mv tree moved
  (
    cd far
    exits 0 ordain replay ../moved/out/r.json
  )
  mv moved/data/* far/away
  exits 0 ordain replay far/away/r.json
}

# A changed or missing input is named with --input, nothing of it is shown, and a renamed copy
# serves.
case_changed_or_missing_input() {
  mkdir out
  long a >words.txt
  cp words.txt copy.txt
  exits 1 ordain run job.json --input text=words.txt --save-repro out/r.json
  long secret >words.txt
  exits 2 ordain replay out/r.json; says '"words.txt" has changed'; says '--input text='
  if grep -q secret stdout stderr; then fail 'the contents are shown'; fi
  exits 2 ordain replay out/r.json --input text=words.txt; says 'not the files that'
  rm words.txt
  exits 2 ordain replay out/r.json; says '"words.txt" is missing'
  mkfifo words.txt
  exits 2 ordain replay out/r.json
  exits 0 ordain replay out/r.json --input text=copy.txt
  exits 0 ordain validate out/r.json --input text=copy.txt
  exits 0 ordain shrink out/r.json --input text=copy.txt --replays 3
  again 0
}

# A repro of a folder with very many files stays small and replays.
case_many_files() {
  mkdir data
  for i in $(seq 1100); do echo "w$i" >"data/$i.txt"; done
  exits 0,1 ordain run job.json --input text=data --set /duration=60s --set /limits/events=200 \
    --set '/expect={"verdict":"undecided"}' --save-repro r.json
  test "$(wc -c <r.json)" -lt 3000
  again 0
  rm data/77.txt
  exits 2 ordain replay r.json; says data/77.txt
}

# Repros and printed commands work for a scenario, an input and a key file from a pipe.
case_piped_inputs() { # slow
  exits 1 ordain run job.json --input text=<(long a) --save-repro r.json
  again 0
  same_again 1 ordain run job.json --input text=<(long a)
  same_again 0 ordain run <(cat job.json)
  same_again 0 ordain replay /dev/stdin <r.json
  exits 1 ordain run <(cat job.json) --input text=<(long a) --seeds 1..2
  again 1
  echo '{"name": "keys", "protocol": "placement", "nodes": 3}' >keys.json
  same_again 0 ordain run keys.json --set /config/given=@<(printf 'é\nb\n')
  exits 1 ordain fuzz job.json job.json --input text=<(long a) --runs 1 --no-shrink
  again 0
}

# An input that is too long to carry and has no path is copied beside the repro.
case_input_without_a_usable_path() {
  mkdir out
  python3 -c 'print(("x" * 999 + "\n") * 3100)' >$'\xb4\xca.txt'
  exits 0 ordain run job.json --input text=$'\xb4\xca.txt' --set /config/block=9000000 \
    --set /config/map_speed=1000000000 --set /config/job=grep --save-repro out/r.json
  rm $'\xb4\xca.txt'
  mv out moved
  exits 0 ordain replay moved/r.json
}

# A repro holds the keys of --set /x=@FILE.
case_key_file_travels() {
  echo '{"name": "keys", "protocol": "placement", "nodes": 3}' >keys.json
  printf 'é\nb\n' >keys.txt
  exits 0 ordain run keys.json --set /config/given=@keys.txt --save-repro r.json
  rm keys.txt
  again 0
}

# Printed commands work for paths with blanks, quotes, a leading dash, line breaks or another
# encoding.
case_odd_paths() { # slow
  long a >"it's \$a é.txt"
  input="text=it's \$a é.txt"
  for name in "-a 'b\" é" $'%s\t\n\\\xb4\xca'; do
    cp job.json "./$name.json"
    same_again 1 ordain run "./$name.json" --input "$input" --set '/about=a "b" & c'
    exits 1 ordain fuzz job.json --input "$input" --runs 1 --no-shrink "--out=$name" --junit j.xml
    again 0
    exits 0 sh -c "$(python3 -c 'import xml.etree.ElementTree as x; print(x.tostring(x.parse("j.xml").find(".//failure"), "unicode", "text").split("again: ")[1].splitlines()[0])')"
    exits 0 ordain explore "$SCENARIOS/mutants/raft/revote.json" --set /nodes=3 \
      --operations 0 "--save-repro=$name.r"
    again 0
  done
}

# The command that replay prints checks in the same mode.
case_replay_keeps_its_mode() {
  exits 0 ordain run job.json --save-repro r.json
  exits 0 ordain replay r.json --lenient --set /network/delay=7ms
  again 0
}

# --input goes to the scenarios that have that input; a name that none has is refused.
case_fuzz_takes_input() {
  long a >words.txt
  exits 1 ordain fuzz job.json "$SCENARIOS/ping/happy.json" --input text=words.txt --runs 2 \
    --shrink-replays 3
  again 0
  exits 2 ordain fuzz job.json --input txet=words.txt --runs 2; says 'did you mean "text"'
  exits 2 ordain validate job.json --input txet=words.txt
}

# merge finds the input of shards that ran in different folders, and refuses another one.
case_shards_find_their_input() {
  mkdir one two
  long a >one/words.txt
  cp one/words.txt two
  long b >other.txt
  shard() { (
    cd "$1"
    exits "$4" ordain fuzz "$OLDPWD/job.json" --input "text=$2" --runs 2 --shard "$3/2" \
      --report reports/
  ); }
  shard one words.txt 0 1
  shard two words.txt 1 0,1
  shard one ../other.txt 0 2
  mv two moved
  rm one/words.txt
  exits 1 ordain merge one/reports moved/reports --no-shrink
  again 0
  mv moved/words.txt kept.txt
  exits 2 ordain merge one/reports moved/reports; says words.txt; says --input
  exits 2 ordain merge one/reports moved/reports --input text=other.txt; says 'not the files that'
  exits 1 ordain merge one/reports moved/reports --input text=kept.txt --no-shrink
  again 0
  shard . other.txt 1 0,1
  exits 2 ordain merge one/reports reports; says 'different input'
}

# A resume file continues over the same input in a moved tree, and refuses another one.
case_resume_keeps_its_input() {
  mkdir tree
  long a >tree/words.txt
  resume() {
    exits "$1" ordain fuzz job.json --input "text=$2/words.txt" --resume "$2/runs" --runs "$3" \
      --no-shrink --format json
  }
  resume 1 tree 1
  mv tree moved
  resume 1 moved 2
  holds "r['runs'] == 2"
  long b >moved/words.txt
  before=$(cksum <moved/runs)
  resume 2 moved 3; says words.txt; says --input
  test "$(cksum <moved/runs)" = "$before"
}

# A live recording replays with the input that it was given, also through a pipe.
case_recording_with_input() { # slow
  live() { exits 0 ordain live job.json --set '/mutants=[]' --set /duration=200ms "$@"; }
  mkdir tree
  long a >tree/words.txt
  live --input text=tree/words.txt --record tree/recorded
  mv tree moved
  exits 0 ordain replay moved/recorded
  mv moved/words.txt .
  mv words.txt kept.txt
  exits 2 ordain replay moved/recorded; says words.txt
  exits 0 ordain replay moved/recorded --input text=kept.txt
  live --input text=<(echo café au lait) --record piped
  again 0
  exits 0 ordain replay piped
}

# The scenario in a one-file page gives the same run without any file; a larger input is refused.
case_page_holds_its_inputs() {
  mkdir page
  echo '<head></head>' | tee page/index.html >page/run.html
  export ORDAIN_PAGE=$PWD/page
  {
    long é
    echo '</script>'
  } >words.txt
  exits 1 ordain run job.json --input text=words.txt --trace run.html --save-repro r.json \
    --format json
  digest=$(value "r['digest']")
  exits 0 ordain replay r.json --html replay.html
  rm words.txt
  for page in run.html replay.html; do
    python3 -c 'import json, sys
print(json.loads(sys.stdin.read().split("inside\">")[1].split("</script>")[0])["scenarios"][0]["text"])' \
      <$page >inside.json
    exits 0,1 ordain run inside.json --format json
    holds "r['digest'] == '$digest'"
  done
  python3 -c 'print(("x" * 999 + "\n") * 3100)' >large.txt
  exits 2 ordain run job.json --input text=large.txt --trace large.html; says 'at most 3 MB'
  test ! -e large.html
}

# The error for a missing input names where it was and where else it was looked for.
case_missing_input_names_its_places() {
  mkdir data out far
  long a >data/words.txt
  exits 1 ordain run job.json --input 'text=data/*.txt' --save-repro out/r.json
  again 0
  mv out/r.json far
  mv data gone
  exits 2 ordain replay far/r.json
  says "$(pwd -P)/data/words.txt"; says far/words.txt
}
