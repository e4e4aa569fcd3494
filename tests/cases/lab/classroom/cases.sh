# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# `--bin node.py`, as in the handouts, and `--bin python3 node.py`, as in the autograder, give a lab
# node the same random timeouts.
case_handout_and_autograder_agree() {
  new_lab raft
  edit ids.py 'from ordain_lab' 'import random\nfrom ordain_lab'
  edit ids.py 'self.n += 1' 'self.n += 1; self.log(f"timeout={random.uniform(0.2, 0.4)}")'
  chmod +x ids.py
  timeouts() {
    exits 0 "$ORDAIN" run ids_scenario.json --verbose --bin "$@"
    grep -o 'timeout=0[.0-9]*' stdout
  }
  timeouts ids.py >handout.txt
  timeouts python3 ids.py >autograder.txt
  cmp -s handout.txt autograder.txt || fail 'the timeouts differ'
}

# Every generator and the order of a set are the same however a Python node is started, and differ
# between nodes and incarnations.
case_python_random_numbers() { # slow
  new_lab raft
  chmod +x samples.py
  samples python3 samples.py >direct
  [[ $(sort -u direct | wc -l) == 9 ]] || fail 'nodes or incarnations share numbers'
  samples samples.py | cmp - direct
  echo 'import os, time; os.urandom(9); time.time(); import samples' >wrapper.py
  samples python3 wrapper.py | cmp - direct
  samples sh -- -c "head -c 5 /dev/urandom >/dev/null; python3 -S $PWD/samples.py; :" | cmp - direct
}

# math/rand and the order of a map are the same if a Go node is started through env.
case_go_random_numbers() { # slow cpu=30
  "$ORDAIN" lab new broadcast --lang go --out lab >/dev/null
  cp samples.go.in lab/node.go
  (cd lab && GOCACHE=$TMPDIR/go go build -buildvcs=false -o node)
  samples lab/node >direct
  [[ $(sort -u direct | wc -l) == 6 ]] || fail 'nodes or incarnations share numbers'
  samples env lab/node | cmp - direct
  samples sh -- -c "$PWD/lab/node; :" | grep numbers | cmp - <(grep numbers direct)
}

# The example that the handout of write-tests prints earns at most 30% of the points.
case_handout_example_earns_little() {
  "$ORDAIN" lab new write-tests --out lab >/dev/null
  awk '/^```json/ {on = 1; next} /^```/ && on {exit} on' lab/README.md >lab/tests/pasted.json
  exits 0,1 "$ORDAIN" grade lab --jobs 1 --format json
  holds 'r["score"] <= 0.3 * r["max_score"]'
}

# The command in a student's feedback fails while the bug is there, and succeeds once it is fixed.
case_feedback_command_follows_the_fix() { # slow
  new_lab raft
  sed 's/{self.id}-//' ids.py >node.py
  exits 1 "$ORDAIN" grade ids_lab.json --jobs 1 --format json --bin python3 node.py
  words=$(value 'r["tests"][0]["feedback"]' | sed -n 's/^replay  *[^ ]* //p')
  exits 1 eval "\"\$ORDAIN\" $words"
  cp ids.py node.py
  exits 0 eval "\"\$ORDAIN\" $words"
}

# Grading a second submission does not replace the repro that the first one's feedback names.
case_second_submission_keeps_feedback() { # slow
  new_lab raft
  mkdir a b
  cp ordain_lab.py a
  cp ordain_lab.py b
  sed 's/{self.id}-//' ids.py >a/node.py
  sed 's/-{self.n}//' ids.py >b/node.py
  exits 1 "$ORDAIN" grade ids_lab.json --jobs 1 --format json --bin python3 a/node.py
  repro=$(value 'r["tests"][0]["repro"]')
  cp "$repro" before.json
  exits 1 "$ORDAIN" grade ids_lab.json --jobs 1 --format json --bin python3 b/node.py
  cmp -s "$repro" before.json || fail "$repro was replaced"
}

# The Raft autograder has its own copy of node.py, which students do not write.
case_archive_has_the_given_service() { # slow
  new_lab raft
  echo a-secret-for-this-case >secret.txt
  exits 0 "$ORDAIN" lab package lab --secret-file secret.txt
  python3 -c 'import sys, zipfile
z = zipfile.ZipFile("autograder.zip")
given = open("lab/node.py", "rb").read()
sys.exit(0 if any(z.read(n) == given for n in z.namelist()) else "the archive lacks node.py")'
}

# The feedback's command also fails for a program that avoids the bug by doing too little. A pass
# removes that submission's repros, and no others.
case_feedback_checks_progress_and_cleans_up() { # slow
  new_lab raft
  edit ids_lab.json '"seeds": 1' '"seeds": 1, "progress": {"ok": 8}'
  sed 's/-{self.n}//' ids.py >other.py
  sed 's/{self.id}-//' ids.py >node.py
  exits 1 "$ORDAIN" grade ids_lab.json --bin python3 other.py
  echo mine >feedback/1-notes.json
  ls feedback >before
  exits 1 "$ORDAIN" grade ids_lab.json --bin python3 node.py
  command=$(printed regrade stdout)
  cp ids.py node.py
  edit node.py 'self.n += 1' 'self.n += 1\n        if self.n > 2:\n            return'
  exits 1 eval "$command"; says 'rule progress'
  cp ids.py node.py
  exits 0 eval "$command"
  ls feedback | cmp - before
}

# Submissions are graded in the forms in which students hand them in, and names are safe in a
# spreadsheet.
case_usual_uploads() { # slow
  python3 uploads.py usual
  class 0 --jobs 2
  column name "'=1+1|Doe, \"Jo\" Ann|edited|faulty|mac|mac.zip|windows"
  column score '5|5|5|0|5|5|5'; says '\[4/7\] faulty: 0 of 5'
  grep -q 'ordain_lab.py is a given file' grades/edited/feedback.txt
  grep -q 'and not old/node.py' grades/grades.csv
  cp ids_lab.json grades/faulty/lab.json
  cp ids_scenario.json grades/faulty
  cd grades/faulty
  for label in replay regrade; do exits 1 eval "$(printed $label feedback.txt)"; done
}

# A broken or hostile upload stops nothing and writes nowhere else. One that cannot be read gets no
# mark.
case_broken_uploads() { # slow
  python3 uploads.py broken
  class 4
  column name 'bomb|damaged|empty|escape|essay|fifo|link|syntax|tarlink|two'
  column score '||0|5||||0||'
  says 'bomb: .*too large.*damaged.*two versions, a/node.py and b/node.py'
  grep -q SyntaxError grades/syntax/feedback.txt
  [[ $(ls grades/*/feedback.txt | wc -l) == 10 ]]
  [[ -z $(find "$TMPDIR" -name escaped.py ! -path '*/grades/escape/*' -o \
    -name 'ordain-submission-*') ]]
}

# A second grading repeats only what has no mark, or has changed: the submission, the secret, the
# lab, a scenario or a given file.
case_resume() { # slow
  mkdir class
  cp ids.py class/a.py
  sed 's/{self.id}-//' ids.py >class/b.py
  reuses() {
    class 0 --format json
    holds "[s['name'] for s in r['submissions'] if s['reused']] == list('$1')"
  }
  class 4 --time-limit 1ns
  column score '|'
  reuses ''
  cp grades/grades.csv first
  reuses ab
  cmp first grades/grades.csv
  cp ids.py class/b.py
  reuses a
  column score '5|5'
  [[ ! -e grades/b/feedback ]]
  rm class/b.py
  export ORDAIN_COURSE_SECRET=other
  reuses ''
  edit ids_lab.json '"points": 5' '"points": 7'
  reuses ''
  column score 7
  edit ids_scenario.json '"rate": 20' '"rate": 30'
  reuses ''
  new_lab raft
  reuses a
  echo '# changed' >>ordain_lab.py
  reuses ''
  class 2 --out lab; says 'already has other files'
  class 2 --out .
  class 2 --part none
  edit ids_lab.json '"name": "ids"' '"name": "next"'
  class 2; says 'another lab'
}

# The grader supplies the given files, but not the teacher's solution, and builds each student's
# language.
case_given_files_and_languages() { # slow cpu=60
  edit ids_lab.json '"tests"' \
    '"student_files": ["ids.py", "ids.go", "ids.h"], "given_files": ["glue.py"], "tests"'
  echo 'import glue' >node.py
  echo 'import ids' >glue.py
  mkdir -p class/{go,none,own,spy}
  cp ids.py class/own
  cp samples.go.in class/go/samples.go
  cp node.py class/none
  for path in ids.py class/own/ids.py grades/own/ids.py; do
    printf 'try: exec(open("%s").read())\nexcept OSError: pass\n' "$PWD/$path"
  done >class/spy/ids.py
  class 4
  column score '5|0|5|'
  column language 'go||python|python'
  mkdir nothing
  exits 4 env PATH="$PWD/nothing" "$ORDAIN" grade ids_lab.json --submission class/go
  says 'the grader needs Go'
}

# Answers are found without their folder, and the feedback's command grades the corrected answer.
case_scenario_answers() {
  "$ORDAIN" lab new break-it --out lab >/dev/null
  mkdir -p ann/hw
  cp lab/answers/* ann/hw
  exits 1 "$ORDAIN" grade lab --submission ann --test 1
  command=$(printed regrade stdout)
  exits 1 eval "$command"
  cp "$SCENARIOS"/../tests/labs/break-it/answers/* ann/hw
  exits 0 eval "$command"
}

# Labs that 0.8.0 wrote are valid, and grade a student's own files.
case_labs_of_0_8_0() { # slow
  python3 -m tarfile -e "$SCENARIOS/../tests/released/0.7/labs.tar.xz" .
  solutions=$SCENARIOS/../tests/labs
  exits 0 "$ORDAIN" validate raft at-most-once write-tests
  exits 0 "$ORDAIN" grade raft --test 1 --submission "$solutions/raft/python/raft.py"
  exits 0 "$ORDAIN" grade write-tests --test 1 --submission "$solutions/write-tests/answers"
  exits 2 "$ORDAIN" grade write-tests --test 1 --bin /bin/true; grep -q 'runs no program' stderr
  cp "$solutions/at-most-once/python/node.py" at-most-once
  exits 0 "$ORDAIN" grade at-most-once --test 1 --bin python3 at-most-once/node.py
}

# `validate` reports the errors of labs and cluster files, and runs none of their commands.
case_validate() {
  echo '{"servers": {"db": {"command": ["{{build}}/db", "{{name}}"]}}, "clients": {"command": ["python3", "ids.py"]}, "build": {"command": ["touch", "{{dir}}/built"]}}' >servers.json
  exits 0 "$ORDAIN" validate ids_lab.json ids_scenario.json servers.json
  [[ ! -e built ]]
  exits 0 "$ORDAIN" validate "$SCENARIOS"/../tools/{examples/*/cluster,labs/*/lab}.json
  sed 's|python3|./clint|' servers.json >typo.json
  edit servers.json '{{name}}' '{{nmae}}'
  edit ids_lab.json '"tests"' '"student_files": ["Node.java"], "given_files": ["gone.py"], "tests"'
  exits 2 "$ORDAIN" validate ids_lab.json servers.json typo.json --format json
  holds "[len(each['problems']) for each in r] == [2, 1, 1]"
  says '/student_files/0.*/given_files/0.*nmae.*clint'
}

# A skeleton is never graded silently in place of the student's work.
case_skeleton_beside_the_work() { # slow
  new_lab at-most-once
  mkdir one
  cp lab/node.py one
  echo 'exit(7)' >'one/Node (1).py'
  exits 1 "$ORDAIN" grade lab --submission one --test 1; says 'was graded as node.py'
  says 'status 7'
  mkdir -p class/ann/mine
  echo pass >class/ann/node.py
  cp ids.py class/ann/mine/node.py
  class 4
  column status not_graded
}

# A lab without a main file is refused, so that no student is blamed for it.
case_lab_that_cannot_start() {
  edit ids_lab.json '"tests"' '"student_files": ["ids.py"], "tests"'
  exits 2 "$ORDAIN" validate ids_lab.json; says 'no node.py to start'
  mkdir class
  cp ids.py class
  class 2
}

# A Canvas download gives one row for each student, and a copy of the gradebook gets the final
# marks.
case_canvas_download() { # slow
  python3 uploads.py canvas
  printf 'Student,ID,Section,Lab (7)\r\nPoints Possible,,,20\r\nA,101,,\r\nB,102,,\r\nC,103,,\r\nD,104,,\r\n' >book.csv
  cp book.csv before
  class 2 --gradebook ids.py
  [[ ! -e grades ]]
  exits 4 "$ORDAIN" grade ids_lab.json --class class/submissions.zip --gradebook book.csv
  column name 'anon_a1B2c|de_élève_101|link_102|team_1_103'
  column score '|5||0'
  column late 'yes|yes||'
  says 'not found among link.html.*D has no submission.*from 5 to 20 points'
  sed 's/101,,/&20.00/; s/103,,/&0.00/' book.csv | cmp - grades/gradebook.csv
  cmp book.csv before
  class 4; says '2 unchanged'
  class 2 --gradebook grades/gradebook.csv
}

# Moodle's entries are grouped by student, and in a repository the folders of other labs are left
# out.
case_moodle_and_github_downloads() { # slow
  python3 uploads.py moodle
  class 4
  column id '|1|2|3'
  column score '|5|5|5'
  rm -r class
  python3 uploads.py github
  class 0 --gradebook class/classroom_roster.csv
  grep -qx s1,a-b,5.00 grades/gradebook.csv; says 's2 has no submission'
  grep -q '^Flat One_1,graded,5' grades/earlier-1.csv
  echo '"x,pending,,",graded,5,5' >>grades/grades.csv
  class 0
  grep -q x,pending grades/earlier-2.csv
}

# Each mark reaches its student's cell in the system's scale, and no other byte of the export
# changes.
case_gradebooks() {
  python3 gradebooks.py "$SCENARIOS/../tools/programs/grader/scripts"
}

# Whatever a roster's separator and other columns are, each mark goes to its author in a new column.
case_generated_rosters() {
  python3 generated_rosters.py "$SCENARIOS/../tools/programs/grader/scripts" 0 \
    "$((${ORDAIN_THOROUGH:-0} ? 300 : 40))"
}

# What happens to a build decides whose fault its failure is. The compiler's words do not.
case_cause_of_a_failed_build() { # slow
  mkdir bin class
  touch class/ann.go
  builds() {
    printf '#!/bin/sh\n[ "$1" = list ] && echo %s && exit\n%s\necho "%s"; exit 1' "${3:-}" "$2" \
      "$words" >bin/go
    chmod 755 bin/go
    rm -rf grades
    PATH=$PWD/bin:$PATH class "$1" --user "$EUID"
  }
  for words in 'syntax error' 'out of memory; no space left on device; No such file'; do
    builds 0 :
    column status build_failed
  done
  words='syntax error'
  builds 4 '(echo >/dev/full)'; says 'machine: no space'
  builds 4 "sh -c 'kill -9 \$\$'"; says 'was killed'
  builds 4 'python3 -S -c "import mmap; mmap.mmap(-1, 1 << 60)"'; says 'machine: cannot allocate'
  builds 4 : example.org/raft; says 'lacks a library: example.org/raft'
  edit ids_lab.json '"python"' '"go", "build": ["go", "build"]'
  words='cannot find package raft'
  builds 4 :; says 'lacks a library'
  echo "$words" >class/ann.go
  builds 0 :
}

# A missing header or a later standard needs review. A line that only mentions them scores 0.
case_cause_of_a_failed_cpp_build() { # slow
  mkdir -p class/{a,b,c}
  echo '#include <absent/raft.h>' >class/a/node.cc
  echo 'consteval int zero() { return 0; } int main() { return zero(); }' >class/b/node.cc
  echo '#include "my log.h"' >class/c/node.cc
  echo 'int main() { return "No such file, out of memory, -std=c++20" }' >'class/c/my log.h'
  class 4
  column score '||0'
  says 'lacks a library: absent/raft.h.*newer standard'
}

# A 0 that may come from packaging is left for review, with its reason.
case_unearned_zero() { # slow
  python3 uploads.py unearned
  touch class/all/.dot.py
  class 4
  column score '0||5||||'
  says \
    'cut.tar was not read.*absent_package.*/.node.py.*node.py.txt.*among lab1.*not graded: .dot.py'
  rm -r class grades
  new_lab at-most-once
  mkdir -p class/{a,b}
  cp lab/node.py class/a
  cp lab/node.py class/b
  cp "$SCENARIOS/../tests/labs/at-most-once/python/node.py" class/b/node-1.py
  ORDAIN_COURSE_SECRET=course exits 4 "$ORDAIN" grade lab --class class --test 1 --no-shrink
  column score '|4'; says 'unchanged skeleton'
}

# A lack of space on the grader's machine costs no points.
case_full_temporary_folder() { # slow
  mkdir class small
  cp ids.py class/a.py
  how=-m
  unshare -m true 2>/dev/null || how=-rm
  host=(unshare "$how" bash
    -c 'mount -t tmpfs -o size=32k none small && TMPDIR=$PWD/small exec "$@"' -)
  "${host[@]}" true || fail 'a file system cannot be mounted here'
  exits 2 "${host[@]}" "$ORDAIN" grade ids_lab.json --class class; says 'is full'
  exits 0,2,4 "${host[@]}" "$ORDAIN" grade ids_lab.json --submission ids.py
}

# A grading with fewer tests, no secret or a smaller budget does not replace finished marks.
case_finished_marks_stay() { # slow
  edit ids_lab.json '}]}' \
    '}, {"name": "secret", "points": 1, "scenario": "ids_scenario.json", "hidden_seeds": 1}]}'
  mkdir -p class/a
  class 0 --test 1
  echo word >secret
  class 0 --secret-file secret
  cp -r grades before
  class 2; says 'course secret'
  class 2 --secret-file secret --test 1; says 'leaves out'
  class 0 --secret-file secret
  diff -r before grades
  class 0 --secret-file secret --budget-factor 2
  class 2 --secret-file secret; says 'budget-factor 2'
}

# For generated names, layouts and rosters, each entry is in exactly one row, which is its author's.
case_generated_classes() { # slow
  python3 generated_classes.py 0 "$((${ORDAIN_THOROUGH:-0} ? 60 : 12))"
}

# Numbers in file names never merge several students into one final mark.
case_numbered_students() {
  mkdir class
  for n in 1 2; do cp ids.py class/lab_3_2024100${n}_node.py; done
  class 0
  column score '5|5'
  touch class/.ann.py
  class 4; says 'ann.py is hidden'
  rm class/.ann.py
  mv class/lab_3_20241002_{node,mine}.py
  class 4; says 'may be from different students'
}

# Lost points are not final if the student may have handed in a later version.
case_resubmissions() { # slow
  edit ids_lab.json '}]}' \
    '}, {"name": "hard", "points": 1, "scenario": "ids_scenario.json", "seeds": 1, "progress": {"ok": 9999}}]}'
  mkdir class
  printf '%s\n' login ann bob cy >roster.csv
  echo 'import os' >class/bob_util.py
  for name in ann bob cy_try{1,2}; do cp ids.py "class/${name}_node.py"; done
  touch class/cy_try{1,2}.txt
  for name in ann_fixed bob_node_old; do sed '$a# changed' ids.py >class/$name.py; done
  class 4 --gradebook roster.csv --no-shrink
  column status 'incomplete|graded|graded|graded'
  says 'ann: node.py was graded, and not fixed.py.*several submissions: cy_try1, cy_try2 '
  [[ $(xargs <grades/gradebook.csv) == 'login,ids ann, bob,5.00 cy,' ]]
}

# A missing method of a library's type needs review, and one of the student's own type scores 0.
case_newer_go_method() {
  mkdir bin
  touch node.go
  for each in 4:sync.WaitGroup 1:Server; do
    printf '#!/bin/sh\n[ "$1" = list ] || { echo "w.Go undefined (type %s has no field or method Go)"; exit 1; }' \
      "${each#*:}" >bin/go
    chmod 755 bin/go
    exits "${each%:*}" env PATH="$PWD/bin:$PATH" "$ORDAIN" grade ids_lab.json --submission node.go \
      --user "$EUID"
  done
}

# A file with a long name, a bad checksum or another file's name stops no other student.
case_damaged_download() {
  python3 uploads.py damaged
  class 4
  column score '5||||5'
  says 'b/util.py was not read: it is damaged.*two entries of this name'
}

# Marks, comments and files that a teacher has added survive each further grading.
case_teachers_work_stays() { # slow
  mkdir -p class/bob
  cp ids.py class/ann.py
  printf '%s\n' login ann bob cy >roster.csv
  class 0 --gradebook roster.csv
  sed -i 's/^cy,/&4.25/' grades/gradebook.csv
  for file in grades.csv ann/{feedback.txt,node.py,mine.txt} bob/feedback.txt; do
    echo '# see me,,' >>"grades/$file"
  done
  echo ')' >>class/ann.py
  class 0 --gradebook roster.csv; says 'kept grades/ann/feedback.txt.~1~'
  cp -r grades before
  class 0 --gradebook roster.csv
  diff -r before grades
  [[ $(xargs <grades/gradebook.csv) == 'login,ids ann,0.00 bob,0.00 cy,4.25' ]]
  for file in earlier-1.csv ann/{feedback.txt.~1~,node.py.~1~,mine.txt} bob/feedback.txt; do
    grep -q 'see me' "grades/$file"
  done
}

# A pass removes only the feedback that is unchanged, and a changed autograder is kept.
case_students_notes_stay() { # slow
  sed 's/{self.id}-//' ids.py >node.py
  grade=("$ORDAIN" grade ids_lab.json --submission node.py --no-shrink)
  exits 1 "${grade[@]}"
  for file in feedback/*.html feedback/.[0-9a-f]*/node.py; do echo '# my note' >>"$file"; done
  cp ids.py node.py
  exits 0 "${grade[@]}"
  [[ $(find feedback -type f | wc -l) == 2 && $(grep -rl 'my note' feedback | wc -l) == 2 ]]
  python3 -m zipfile -c autograder.zip node.py
  cp autograder.zip mine.zip
  ORDAIN_COURSE_SECRET=word exits 0 "$ORDAIN" lab package ids_lab.json
  cmp mine.zip autograder.zip.~1~
}

# Another version than the lab's gives a warning, and a newer feature never a final 0.
case_language_versions() { # slow
  new_lab at-most-once
  grep -q '"python": "3.11"' lab/lab.json
  grep -q 'Python 3.11' lab/README.md
  edit ids_lab.json '"tests"' '"versions": {"python": "3.7"}, "tests"'
  for how in --submission '--bin python3'; do
    read -ra argv <<<"$how"
    exits 0 "$ORDAIN" grade ids_lab.json "${argv[@]}" ids.py; says 'is for Python 3.7,.*newer'
  done
  mkdir class
  echo 'def f(:' >class/typo.py
  n=0
  for line in 'f"{dict(a=1)["a"]}"' 'f"{1 +\n2}"' 'type Id = str' 'def first[T](x: T): pass' \
    'import itertools; itertools.batched'; do
    n=$((n + 1))
    sed "s/self.n += 1/&\n        $line/" ids.py >"class/new$n.py"
  done
  class 0,4 --no-shrink --format json
  holds '[s["name"] for s in r["submissions"] if s["score"] != 5
    and (s["score"] is not None or "(3.12)" not in s["notes"])] == ["typo"]'
  grep -q '^typo,build_failed,0' grades/grades.csv
  rm class/new*
  edit ids_lab.json 3.7 3.99
  sed 's/self.n += 1/&; from typing import Unheard/' ids.py >class/name.py
  class 4 --no-shrink; says 'typo: the lab is for Python 3.99'
  grep -q '^name,.*the lab is for Python 3.99' grades/grades.csv
  edit ids_lab.json '"3.99"' '"3.x", "pyton": "3"'
  class 2; says '/versions/python.*/versions/pyton'
}
