# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./common.sh

# A join gives the same lines for every separator, and keeps quoted fields whole across blocks.
case_join_of_tables() {
  for s in ',' ';' '|' $'\t'; do
    printf 'name,surname\r\nada,"King ""A""\nof L"\n\nmary, Somerville\n' | tr , "$s" >left.csv
    exits 0 "$ORDAIN" run join.json --input left=left.csv --output out
    test ! -s stderr
    test "$(cat out/part-*)" = 'ada "King ""A""\nof L" 3 bolts'$'\n''mary Somerville 1 comet'
  done
}

# Both protocols warn of a join that matches nothing.
case_join_matches_nothing() {
  echo 'bob Smith' >left.txt
  exits 0 "$ORDAIN" run join.json --quiet --input left=left.txt
  grep -q 'matches nothing' stderr
  exits 0 "$ORDAIN" run sum.json \
    --set '/config/program=["a = text().map(pair)", "a.map(swap).join(a).count()"]'
  grep -q 'matches nothing' stderr
}

# The results of actions are in the report, in JSON and in the output folder.
case_results_are_shown() {
  exits 0 "$ORDAIN" run sum.json --output out
  grep -q '^ *ada 3.5$' stdout
  test "$(cat out/results/*.collect)" = $'ada\t3.5'
  exits 0 "$ORDAIN" run "$SCENARIOS/rdd/sales.json" --format json
  holds "sorted(r['results'][0]['elements']) == ['Lovelace, Ada\t7.75', 'Mary Somerville\t-3']"
  holds "r['results'][1] == {'job': 1, 'action': 'reduce', 'size': 1, 'elements': ['4.75']}"
}

# A long result is cut in the report and in JSON.
case_results_are_bounded() {
  seq 1500 >lines.txt
  run=("$ORDAIN" run sum.json --input sales=lines.txt --set /config/block=9999
    --set '/config/program=["text().collect()"]')
  exits 0 "${run[@]}"
  grep -q 'and 1490 more' stdout
  exits 0 "${run[@]}" --format json
  holds "(r['results'][0]['size'], len(r['results'][0]['elements'])) == (1500, 1000)"
}

# A field that is no number is an error with its file and line, with or without the comparison.
case_bad_number() {
  for bad in '"1,200"' n/a '' 1e99; do
    for compare in true false; do
      printf 'name,amount\n"a\nb",1\n\nada,%s\nbob,2\n' "$bad" >sales.csv
      exits 2 "$ORDAIN" run sum.json --input sales=sales.csv --set /config/compare=$compare
      grep -q 'sales.csv, line 5' stderr
    done
  done
}

# The line of a bad number is found after a shuffle, and a line that is filtered out is not blamed.
case_bad_number_after_shuffle() {
  printf 'bob n/a\nada 1\nada n/a\n' >sales.txt
  program='["text().filter(contains ada).map(pair).distinct().reduce_by_key(sum).count()"]'
  exits 2 "$ORDAIN" run sum.json --input sales=sales.txt --set "/config/program=$program"
  grep -q 'sales.txt, line 3' stderr
}

# A field that no line has, and missing or surplus arguments, are errors.
case_wrong_arguments() {
  for call in 'field 9' field 'field 0' 'pair 1 9' 'pair x' contains 'words 2' 'nearest nobody'; do
    exits 2 "$ORDAIN" run sum.json --set "/config/program=[\"text().map($call).count()\"]"
    grep -q "${call%% *}" stderr
  done
  exits 2 "$ORDAIN" run join.json --set /config/job=top_k --set /config/argument=ten
}

# A second save to a folder does not replace the first.
case_two_saves() {
  exits 0 "$ORDAIN" run sum.json --output out \
    --set '/config/program=["text().map(field 1).save(a)", "text().map(field 2).save(./a)"]'
  grep -q a-2 stderr
  test "$(cat out/a/part-* out/a-2/part-* | xargs)" = 'ada ada 1 2.5'
}

# Words are split at Unicode white space, and measured in characters.
case_unicode_words() {
  printf '\xc3\xa9t\xc3\xa9\xe3\x80\x80\xc3\xa9\xc2\xa0x,y\n' >text.txt
  exits 0 "$ORDAIN" run "$SCENARIOS/mapreduce/word_count.json" --set '/inputs={"text":"none"}' \
    --input text=text.txt --set /config/job=mean_length --output out
  test "$(LC_ALL=C sort out/part-*)" = $'x\t300\n\xc3\xa9\t200'
  exits 0 "$ORDAIN" run sum.json --input sales=text.txt --format json \
    --set '/config/program=["text().flat_map(words).count()"]'
  holds "r['results'][0]['elements'] == ['3']"
}

# The decimal mark is decided once for an input, and an ambiguous number is an error.
case_decimal_mark_of_an_input() {
  table 2 'name;amount\nA;350\nA;1.200\n'; says '/decimal.*t.csv, line 3'
  job 0 t.csv --set /config/decimal=comma; gives 'A 1550'
  job 0 t.csv --set /config/decimal=point; gives 'A 351.2'
  mkdir m
  mv t.csv m/1.csv
  printf 'name;amount\nA;3,50\n' >m/2.csv
  job 0 m; gives 'A 1553.5'
  table 2 'name;amount\nA;3,5\nA;2.5\n'; says 't.csv, line 3'
  program='map(field 2).reduce(sum)'
  table 0 'item;kg;price\nA;1.250;3,50\nB;2;4,00\n'; gives 1252
  table 0 'item;kg;price\nA;1.250;3.50\nB;2;4.00\n'; gives 3.25
}

# Only columns that are read as numbers lose their decimal commas, also behind a join.
case_keys_stay_as_written() {
  table 0 'id;amount\n1,1;4,00\n192.168;1,50\n'; gives '1,1 4/192.168 1.5'
  program='map(pair).sort_by_key().collect()'
  table 0 'id;tags\n1;3,4\n2;1.200\n'; gives '1 3,4/2 1.200'
  printf 'id;code;amount\nx;1,10;2,5\n' >t.csv
  job 0 t.csv --set '/config/program=["a = text().map(pair)", "a.join(a).map(value).map(pair 1 4).reduce_by_key(sum).collect()"]'
  gives '1,10 2.5'
}

# The files that a pattern finds are aligned by their headers, or refused.
case_files_are_aligned() {
  mkdir m
  printf 'name,qty,amount\nA,1,100\n' >m/1.csv
  printf 'Amount,name,qty\n200,A,2\n' >m/2.csv
  echo x >m/notes.txt
  program='map(field 3).reduce(sum)'
  job 0 'm/*.csv'; gives 300
  program='map(field 2).reduce(sum)'
  job 0 'm/*.csv' --set '/config/columns=[1,3]'; gives 300
  printf 'name,amount\nA,5\n' >m/3.csv
  job 2 'm/*.csv'; says '/columns.*3.csv, line 1'
  job 0 '*/?.csv' --set '/config/columns=["name","amount"]'; gives 305
  printf 'name,pieces,cost\nA,7,1\n' >m/3.csv
  job 2 'm/*.csv'; says 'or to their numbers'
  job 0 'm/*.csv' --set '/config/columns=[1,2]'; gives 10
  job 2 'm/*.tsv'; says 'no file matches'
}

# A first row with a number is refused until `header` says what it is. Its words decide nothing.
case_first_row() {
  for header in ,0 0,1 store,2024; do
    table 2 "$header\na,1\nb,2\n"; says '/header.*line 1'
  done
  job 0 t.csv --set /config/header=true; gives 'a 1/b 2'
  job 0 t.csv --set /config/header=false; gives 'a 1/b 2/store 2024'
  table 2 '0\t1\na\t1\nb\t2\n'; says '"0.t1" may be a header'
  table 0 'item,amount\na,1\nitem,amount\na,−3\n'; gives 'a -2'
  program='map(pair).count()'
  for header in name,city pilot,airport; do
    table 0 "$header\nAda,Oslo\nBo,Rome\n"; gives 2
    test ! -s stderr
  done
}

# A row that may be a total is refused until `total` says what it is.
case_row_of_totals() {
  table 2 'name,amount\na,1\nb,2\n,3\n'; says '/total.*line 4'
  table 2 'name;amount\na;1,5\nb;2\nSumme;3,5\n'; says '/total.*line 4'
  table 2 'name,amount\na,4\nb,2\nc,3\nYhteensä,9\n'; says '/total.*line 5'
  job 0 t.csv --set /config/total=true; gives 'a 4/b 2/c 3'
  job 0 t.csv --set /config/total=false; gives 'Yhteensä 9/a 4/b 2/c 3'
  table 0 'name,amount\na,1\nb,2\nc,3\n'; gives 'a 1/b 2/c 3'
  for rows in 'Total,9\na,4\nb,5:2' 'Summe,9\na,4\nb,5:2' 'a,4\nTotal,9\nb,5:3' \
    'a,4\nSubtotal,4\nb,5\nTotal,5:3'; do
    table 2 "name,amount\n${rows%:*}\n"; says "/total.*line ${rows#*:}"
    job 0 t.csv --set /config/total=true; gives 'a 4/b 5'
  done
}

# Subtotals and means are known by their numbers. Small numbers need a label too.
case_subtotals_and_means() {
  table 2 'name,amount\na,1\nb,2\nc,3\nNorth,6\nd,4\ne,5\nSouth,9\nAll,15\n'
  says '/total.*line 5'; says 'lines 5, 8, 9'
  job 2 t.csv --set /config/total=true; says 'label each such row'
  sed -i -E 's/^(North|South)/Total &/' t.csv
  job 0 t.csv --set /config/total=true; gives 'a 1/b 2/c 3/d 4/e 5'; says 'lines 5, 8, 9'
  table 2 'name,amount\nNorth,412\na,145\nb,267\nSouth,80\nc,33\nd,47\n'; says 'lines 2, 5'
  table 2 'name,amount\na,10\nb,20\nc,30\nSpring,60\nd,40\ne,50\n'; says '/total.*line 5'
  table 2 'name,amount\na,12.50\nb,80.10\nc,7.35\nMittel,33.32\n'; says '/total.*line 5'
  table 2 'name,amount\na,10\nb,20\nc,30\nAverage,20\n'; says '/total.*line 5'
  table 0 'name,amount\na,10\nb,20\nc,30\nd,20\n'
  table 0 "name,amount\n$(printf 'a,%s\\n' 1 2 3 6 8 4 4 4 4 4 9 2)"
}

# A repro of 0.14 keeps its reading of each table, which that release guessed from the words.
case_older_repro() {
  exits 0 "$ORDAIN" replay "$SCENARIOS/../tests/released/0.14/quirks/doubtful_inputs_read.json" \
    --strict --format json
  holds "[each['elements'] for each in r['results']] == [['3'], ['2'], ['2048']]"
}

# Rows that a function skips make the run undecided, unless a filter leaves them out.
case_rows_without_a_field() {
  printf 'a 1\nb\n' >t.txt
  program='map(field 2).reduce(sum)'
  job 4 t.txt --format json; grep -q 't.txt, line 2.*filter(field 2)' stdout
  job 4 t.txt --set '/properties=["-result_equals_serial"]'
  program="filter(field 2).$program"
  job 0 t.txt; gives 1
}

# largest refuses amounts, and warns of other texts with digits except ISO dates.
case_texts_that_look_like_numbers() {
  program='map(pair).reduce_by_key(largest).collect()'
  for amount in '$9.00' 9%; do
    table 2 "name,amount\na,$amount\n"; says 't.csv, line 2'
  done
  table 0 'name,size\na,9kg\na,10kg\n'; says 'character by character'
  table 0 'name,date\na,2024-01-05\na,2024-02-01\n'
  test ! -s stderr
}

# A quoted filter that matches nothing gives a warning. A job refuses a useless argument.
case_arguments_without_effect() {
  program='filter(contains \"Ada\").count()'
  table 0 'a,b\nAda,1\n'; says 'quotes are part'
  table 0 'a,b\nBo,1\nBo,2\n"Ada",1\n'; gives 1
  test ! -s stderr
  exits 2 "$ORDAIN" run join.json --set /config/job=sort --set /config/argument=numeric
  says 'takes no argument'
}

# Errors that come from a wrong separator say so, and the report shows where a key ends.
case_advice_on_separators() {
  printf '"Ada L" 1.5\n"Bo" 2\n' >t.txt
  job 2 t.txt; says 'quotes do not group'
  printf 'Room 12,3\nRoom 14,4\n' >t.txt
  job 2 t.txt; says '"separator"'
  job 0 t.txt --set /config/separator=comma --set /config/header=false
  grep -q 'Room 12 -> 3' stdout
  exits 2 "$ORDAIN" run "$SCENARIOS/rdd/sales.json" --set '/config/separator=;'; says 'in one field'
}

# Repeated doubling is refused for its size, unless no action needs the result.
case_doubling_by_union() {
  seq 1000 >t.txt
  rounds='"a = text()", "repeat 16:", "  a = a.union(a).repartition()"'
  run=("$ORDAIN" run sum.json --input sales=t.txt --set /config/block=9999)
  exits 2 "${run[@]}" --set "/config/program=[$rounds, \"a.count()\"]"
  grep -q 'too much data' stderr
  exits 0 "${run[@]}" --set "/config/program=[$rounds, \"text().count()\"]"
}
