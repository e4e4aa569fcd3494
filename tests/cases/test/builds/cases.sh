# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A test runs the program that its build has just made, whatever the name of the variable that
# changed the build.
case_build_variable_is_ignored() { # cpu=20
  procfile 'build: cc -DKEEP=$WINDOW_SIZE -o server server.c' 'db: ./server'
  WINDOW_SIZE=1000 test_project 0
  WINDOW_SIZE=2 test_project 1
}

# After chmod of an outdated binary in the project, the test still runs the current source.
case_old_binary_replaces_the_new() { # slow cpu=20
  printf 'server: server.c\n\tcc -o server server.c\n' >project/Makefile
  make -sC project
  procfile 'build: make' 'db: ./server'
  test_project 0
  sed -i 's/KEEP 1000/KEEP 2/' project/server.c
  test_project 1
  chmod 700 project/server
  test_project 1
}

# A changed recipe takes effect, even if its reader writes files or the build fails in between. An
# edit of a source stays incremental.
case_changed_recipe() { # slow cpu=30
  echo 'int other;' >project/other.c
  echo 'server: server.o other.o' >project/Makefile
  recipe() { echo "echo >stamp; make CFLAGS=-DKEEP=$1 >log" >project/recipe; }
  echo '. ./recipe' >project/build.sh
  procfile 'build: true && sh build.sh' 'db: ./server'
  recipe 1000
  test_project 0
  echo >>project/other.c
  test_project 0
  if grep -q 'from scratch' stderr; then fail 'the build was not incremental'; fi
  recipe 2
  echo error >project/other.c
  test_project 2
  echo 'int other;' >project/other.c
  test_project 1
}

# Sources that do not build are an error, even if the project has a newer binary.
case_binary_hides_no_error() { # slow cpu=30
  make -sC project server
  cp project/server.c good.c
  procfile 'build: make server' 'db: ./server'
  for line in '#error wrong' 'int wrong(void); int f(void) { return wrong(); }'; do
    {
      cat good.c
      echo "$line"
    } >project/server.c
    touch project/server
    test_project 2
    grep -q wrong stderr
  done
  CFLAGS=--wrong test_project 2
  for compiler in no-compiler 'true && no-compiler'; do
    CC=$compiler test_project 2
    grep -q 'remove the line .build:' stderr
  done
}

# A campaign does not continue on an earlier build if a variable that the build names has changed.
case_campaign_with_changed_variable() { # slow cpu=30
  dated_project '$SIZE'
  export SIZE=1000
  test_project 0 --save-scenario s.json
  with_project 0 fuzz s.json --runs 1 --resume saved
  SIZE=2 with_project 2 fuzz s.json --runs 2 --resume saved
  BUILD_NUMBER=2 with_project 0 fuzz s.json --runs 2 --resume saved
  with_project 0 fuzz s.json --runs 2 --shard 0/2 --report shards/
  SIZE=2
  with_project 2 fuzz s.json --runs 2 --shard 0/2 --report shards/
  with_project 1 fuzz s.json --runs 2 --shard 1/2 --report shards/
  with_project 2 merge shards
}

# While the sources are unchanged, a repro runs its own build and says so. A check of a fix runs the
# new build.
case_repro_selects_its_build() { # slow cpu=30
  dated_project '$SIZE'
  BUILD_NUMBER=1 SIZE=2 test_project 1 --out found
  export BUILD_NUMBER=2 SIZE=1000
  touch project/*
  with_project 0 replay found --format json
  holds "r['earlier_build']"
  with_project 0 replay found --expect-pass
  cp project/server.c old.c
  echo '#include <math.h>' >>project/server.c
  with_project 1 replay found
  mv old.c project/server.c
  echo '# edited' >>project/client.py
  with_project 0 replay found --lenient --format json
  holds "r['earlier_build']"
  holds "[path.split('/')[-1] for path in r['changed_files']] == ['client.py']"
}

# A resumed campaign, a later shard and their merge keep the first build, until a source changes.
case_campaign_selects_its_build() { # slow
  dated_project 1000
  test_project 0 --save-scenario s.json
  with_project 0 fuzz s.json --runs 1 --resume saved
  with_project 0 fuzz s.json --runs 2 --resume saved --format json
  holds "r['earlier_build']"
  for shard in 0 1; do with_project 0 fuzz s.json --runs 2 --shard $shard/2 --report shards/; done
  with_project 0 merge shards --format json
  holds "r['earlier_build']"
  echo >>project/server.c
  with_project 2 fuzz s.json --runs 3 --resume saved
}

# Shards that start together share one build, but the next campaign in their folder tests its own.
case_shards_start_together() { # slow cpu=30
  dated_project '$KEEP'
  export KEEP=1000
  test_project 0 --save-scenario s.json
  shard() {
    "$ORDAIN" fuzz s.json --runs 2 --shard "$1/2" --report shards/ --cluster project/Procfile
  }
  shard 0 &
  shard 1
  wait $!
  with_project 0 merge shards
  rm shards/*
  KEEP=2
  shard 0 &
  exits 0,1 shard 1
  wait $! || (($? == 1))
  with_project 1 merge shards --no-shrink
}
