# shellcheck shell=bash
. "$CASES/prelude.sh"

# A scenario gives the same run in each encoding, line end and wrapping, and through a pipe.
case_scenario_in_every_form() {
  digest() { "$ORDAIN" run "$1" --format json | grep -o '"digest": *"[0-9a-f]*"'; }
  expected=$(digest ping.json)
  python3 save_as.py ping.json
  for file in forms/*; do test "$(digest "$file")" = "$expected" || fail "$file"; done
  test "$(digest <(cat ping.json))" = "$expected"
  for name in /dev/stdin -; do test "$(gzip -c ping.json | digest $name)" = "$expected"; done
}

# A job input gives the same run and output in each form.
case_input_in_every_form() {
  count() {
    rm -rf out
    "$ORDAIN" run count.json --input "text=$1" --output out --format json |
      grep -o '"digest": *"[0-9a-f]*"'
    cat out/part-*
  }
  expected=$(count words.txt)
  grep -q '^café.2$' <<<"$expected"
  python3 save_as.py words.txt
  for file in forms/*; do
    mkdir -p one
    cp "$file" one/words.txt
    test "$(count one)" = "$expected" || fail "$file"
  done
  test "$(count <(cat words.txt) | tail -n +2)" = "$(tail -n +2 <<<"$expected")"
}

# A history is refuted in each form, also as a coloured log and from standard input.
case_history_in_every_form() {
  refuted() {
    exits 1 "$ORDAIN" check "$1"
    grep -q '3 operations' stdout
  }
  python3 save_as.py stale.log
  for file in forms/*; do
    refuted "$file"
    refuted - <"$file"
  done
  sed -E \
    's/^(INFO) +(jepsen.util) - (.*)/\x1b[34m\1\x1b[0;39m \x1b[36m\2\x1b[m - \x1b[1m\3\x1b[0m/' \
    stale.log >coloured
  refuted coloured
  refuted <(cat coloured)
  {
    printf 'Retrieving caf\xe9.jar\n'
    cat stale.log
  } | gzip >noisy.log.gz
  refuted noisy.log.gz
}

# A pipe that two options name gives its contents to both.
case_pipe_named_twice() {
  exits 0 "$ORDAIN" validate keys.json keys.json --set /config/given=@<(cat words.txt)
  # shellcheck disable=SC2002  # the input must be a pipe
  cat words.txt |
    exits 0 "$ORDAIN" run count.json --input text=/dev/stdin --input text=- --output out
  grep -q '^café.4$' out/part-*
}

# A file that is not text is refused with its line.
case_other_formats_are_refused() {
  refused() {
    exits 2 "$ORDAIN" run count.json --input text=bad
    grep -q "bad: .*$1" stderr || fail "$(<stderr)"
  }
  printf 'one\r\ncaf\xe9 au lait\r\n' >bad
  refused 'line 2: this is not UTF-8 text'
  iconv -f UTF-8 -t UTF-16LE words.txt >bad
  refused 'line 1: this is not UTF-8 text'
  tar -czf bad stale.log
  refused 'line 1: this is not UTF-8 text'
  exits 2 "$ORDAIN" check bad
  grep -q 'not UTF-8 text' stderr
  gzip -c words.txt >good
  head -c -9 good >bad
  refused truncated
  {
    head -c -8 good
    printf abcd
    tail -c 4 good
  } >bad
  refused damaged
  {
    cat good
    echo more
  } >bad
  refused 'followed by other data'
  {
    cat stale.log
    iconv -f UTF-8 -t UTF-16LE stale.log
  } >bad
  exits 2 "$ORDAIN" check bad
  grep -q 'UTF-16' stderr
}

# An input without text is refused; hidden files and empty parts do not count.
case_empty_input_is_an_error() {
  mkdir -p data/.git
  : >nothing
  echo secret | tee data/.git/config data/.DS_Store >data/_SUCCESS
  exits 2 "$ORDAIN" run count.json --input text=nothing
  grep -q 'nothing: the file is empty' stderr
  exits 2 "$ORDAIN" run count.json --input text=data
  grep -q 'data: .*only hidden files' stderr
  exits 2 "$ORDAIN" run count.json --set /inputs/text=nothing
  grep -q 'is empty' stderr
  : >data/part-0
  exits 2 "$ORDAIN" run count.json --input text=data
  echo word >data/part-1
  exits 0 "$ORDAIN" run count.json --input text=data --output a
  test "$(cut -c1-4 a/part-*)" = word
  exits 0 "$ORDAIN" run count.json --set /inputs/text=data --output b
  diff -r a b
  exits 0 "$ORDAIN" run count.json --set '/inputs/text=data/.DS*' --output c
  grep -q secret c/part-*
}

# Blank lines and padding of a key file are not keys, and it may have more lines than a scenario has
# values.
case_key_files() { # slow
  digest() {
    "$ORDAIN" run keys.json --set "/config/given=$1" --format json |
      grep -o '"digest": *"[0-9a-f]*"'
  }
  printf '\r\nann \r\n\r\n\tbob\r\nzoë' | iconv -f UTF-8 -t UTF-16 >keys.txt
  expected=$(digest '["ann", "bob", "zoë"]')
  test "$(digest @keys.txt)" = "$expected"
  echo >blank
  exits 2 "$ORDAIN" validate keys.json --set /config/given=@blank
  grep -q 'blank: the file is empty' stderr
  seq 200001 >many
  exits 0 "$ORDAIN" validate keys.json --set /config/given=@many
  seq 1000001 >many
  exits 2 "$ORDAIN" validate keys.json --set /config/given=@many
  grep -q 'many: .*at most 1000000' stderr
}

# A file, a pipe and a gzip file beyond the available memory are refused by name.
case_too_large_for_memory() { # slow
  head -c 1000000 /dev/zero | tr '\0' a | gzip >member
  for _ in {1..80}; do cat member; done >bomb.gz
  truncate -s 5G huge.edn
  ulimit -v 250000
  for file in huge.edn bomb.gz; do
    exits 2 "$ORDAIN" check $file
    grep -q "$file: .*too large.*memory" stderr
    exits 2 "$ORDAIN" run count.json --input text=$file
    grep -q "$file: .*too large" stderr
  done
  exits 2 "$ORDAIN" check - < <(yes)
  grep -q 'too large' stderr
  exits 2 "$ORDAIN" validate <(yes)
  grep -q 'at most 4000000 bytes' stderr
}

# Each spelling of a value gives the run of its plain form.
case_values_as_typed() {
  digest() { "$ORDAIN" run "$@" --format json | grep -o '"digest": *"[0-9a-f]*"'; }
  expected=$(digest ping.json --seed 10 --set /nodes=10 --set /duration=1500ms \
    --set /network/loss=1/3 --set /network/duplicate=1/5)
  test "$(digest typed.json)" = "$expected"
  test "$(digest ping.json --seed 1e1 --set /nodes=010 --set '/duration=1s 500ms' --set /network/loss=.3333333333333333 --set /network/duplicate=2e-1)" = "$expected"
  exits 0 "$ORDAIN" run ping.json --set '/name=7#2' --quiet
  exits 0 "$ORDAIN" run ping.json --set /name=007 --quiet
  exits 2 "$ORDAIN" validate ping.json --set /nodes=2.5
  grep -q 'whole number' stderr
  expected=$(digest ping.json --set '/swarm/config/~1network~1loss=["0%", "100%"]')
  test "$(digest ping.json --set '/swarm/config/~1network~1loss=[0.0, 1.0]')" = "$expected"
}

# All numeric options are decimal, take exponents and refuse negative numbers.
case_numeric_options() {
  exits 0 "$ORDAIN" run ping.json --runs 1e1 --format json
  holds "r['runs'] == 10"
  exits 0 "$ORDAIN" fuzz ping.json --runs 010 --jobs 1.0 --time '1m 30s' --format json
  holds "r['runs'] == 10"
  exits 1 "$ORDAIN" check stale.log --max-steps 1e6 --max-memory '1.5 GB'
  for bad in -1 1.5 '' 1e30; do
    exits 2 "$ORDAIN" check stale.log --max-steps "$bad"
    grep -q -- --max-steps stderr
  done
  exits 2 "$ORDAIN" run ping.json --state n1 --at -1
  grep -q 'whole number' stderr
}

# A lesson is recognised under any usual name, and may start with front matter.
case_lesson_in_every_form() {
  cp -r "$SCENARIOS/ping" "$SCENARIOS/playgrounds" .
  mkdir lessons
  cd lessons
  {
    printf '\n---\ntitle: x\n---\n\n<!-- a\nnote -->\n'
    cat "$SCENARIOS/lessons/message.md"
  } | sed 's/$/\r/' >Lesson1.MD
  iconv -f UTF-8 -t UTF-16 Lesson1.MD >lesson.txt
  exits 0 "$ORDAIN" validate Lesson1.MD lesson.txt
  exits 2 "$ORDAIN" validate "$SCENARIOS/README.md"
  grep -q 'not a lesson' stderr
}

# Control characters and invalid UTF-8 from files reach neither the terminal, JUnit XML nor the
# shell.
case_control_characters() {
  for colour in never always; do
    exits 0 "$ORDAIN" run ping.json --set '/about="\u001b[31mred"' --color $colour
    grep -qF 'u001b[31mred' stdout
  done
  name=$(printf '\xb2\xe2.json')
  cp ping.json "$name"
  exits 0 "$ORDAIN" fuzz "$name" --runs 1 --jobs 1 --set '/name="a\uffff"' --junit report.xml
  python3 -c 'import xml.dom.minidom as m; m.parse("report.xml")'
  printf '%s\n' '{"a; $(b)": 1, "c\nd": 2}' >keys.json
  # shellcheck source=tools/completion/ordain.bash
  source "$SCENARIOS/../tools/completion/ordain.bash"
  COMP_WORDS=("$ORDAIN" run keys.json --set /)
  COMP_CWORD=4
  _ordain || true
  test "${COMPREPLY[*]}" = '/a\;\ \$\(b\)='
}
