# shellcheck shell=bash disable=SC2154  # ./dev sets root and library_needs
# `./dev accept`: runs scripts of tests/acceptance, and sums up what failed or was left out.

acceptance_checks() {
  (cd "$root/tests/acceptance" && grep -l '/lines\.sh"$' -- *.sh | sed 's/\.sh$//')
}

# checks_named NAME
checks_named() {
  case $1 in
    release) acceptance_checks ;;
    all) echo ci && acceptance_checks ;;
    ci) echo ci ;;
    *)
      acceptance_checks | grep -Fx -- "$1" && return
      say "./dev accept takes one of: $(checks_named all | xargs) release all" 2>&1 |
        fold -sw 80 >&2
      return 2
      ;;
  esac
}

# install_for NAME
install_for() {
  need python3
  if [[ $1 == cpython && -z ${ORDAIN_CPYTHON:-} ]]; then
    need "lib$(basename "$(readlink -f /usr/bin/python3)")-testsuite"
  elif [[ $1 == corpus || $1 == labs ]]; then
    need golang-go default-jdk-headless
  elif [ "$1" = explorer ]; then
    need firefox-esr
  elif [ "$1" = native ]; then
    need iproute2 strace curl xfsprogs
  elif [ "$1" = arm64 ]; then
    need g++ "${library_needs[@]}" g++-aarch64-linux-gnu qemu-system-arm cpio golang-go
  fi
}

# run_check NAME PART: installs and builds what the check needs, and replaces this process.
run_check() {
  [ "$1" != ci ] || exec "$root/.ci/run"
  install_for "$1"
  [ -n "${ORDAIN:-}" ] || build ordain
  exec "$root/tests/acceptance/$1.sh" "$2"
}

# plan_checks NAMES PART NAMES_TO_OMIT SAMPLES_FILE: prints "NAME PART QUEUE" for each check to run,
# and records the others as left out.
plan_checks() {
  local name part rest
  [ "$2" = 1 ] || echo "all but 1/$2 of the seeds and runs" >>"$ORDAIN_LEFT_OUT"
  for name in $1; do
    read -r _ part rest < <(grep "^$name " "$4") || part=1
    if [ "$part" = - ]; then
      echo "$name ($rest)" >>"$ORDAIN_LEFT_OUT"
    elif [[ ! $part =~ ^[1-9][0-9]*$ ]]; then
      say "${4##*/}: $name has the part \"$part\"; write a positive number or -"
      return 2
    elif [[ ! $rest =~ ^(foreground|background|alone)?$ ]]; then
      say "${4##*/}: $name has the queue \"$rest\"; write background or alone"
      return 2
    elif grep -qFw "$name" <<<"$3"; then
      echo "$name (--without)" >>"$ORDAIN_LEFT_OUT"
    elif [[ $name == arm64 && $HOSTTYPE != x86_64 ]]; then
      echo "$name (needs an x86-64 host)" >>"$ORDAIN_LEFT_OUT"
    else
      echo "$name $((part * $2)) ${rest:-foreground}"
    fi
  done
}

# run_queue QUEUE PLAN SUMMARY_FILE: continues after a failure.
run_queue() {
  local name part queue start verdict
  while read -r -u 3 name part queue; do
    [ "$queue" = "$1" ] || continue
    printf '\n== %s\n' "$name"
    start=$SECONDS verdict=ok
    "$root/dev" accept "$name" "$part" 3<&- || verdict=FAILED
    [ "$part" = 1 ] || name+=", a sample of 1/$part"
    printf '%-7s %5d s  %s\n' "$verdict" $((SECONDS - start)) "$name" >>"$3"
  done 3<<<"$2"
}

# run_checks takes the arguments of plan_checks. It fails unless each planned check has passed.
run_checks() {
  local plan name queue summary=$root/build/accept-summary.txt log=$root/build/accept-background.log
  mkdir -p "$root/build"
  export ORDAIN_LEFT_OUT=$root/build/accept-left-out.txt
  : >"$ORDAIN_LEFT_OUT"
  : >"$summary"
  plan=$(plan_checks "$@") || return
  while read -r name _ queue; do # apt cannot serve both queues at once
    [ "$queue" != background ] || (install_for "$name") || true # the check will fail
  done <<<"$plan"

  set -m # without job control, a background job and its programs ignore SIGINT
  run_queue background "$plan" "$summary" </dev/null &>"$log" &
  set +m
  trap 'kill -- -$! 2>/dev/null || true; exit 130' INT TERM
  run_queue foreground "$plan" "$summary"
  wait
  trap - INT TERM
  cat "$log"
  run_queue alone "$plan" "$summary"

  printf '\n== summary\n%s\n%13d s  in all\n\nLeft out:\n' "$(<"$summary")" "$SECONDS"
  [ -s "$ORDAIN_LEFT_OUT" ] || echo nothing
  sed 's/^/- /' "$ORDAIN_LEFT_OUT" | fold -sw 80
  [ "$(grep -c '^ok ' "$summary")" = "$(grep -c . <<<"$plan")" ]
}

# accept NAME [PART] [--without NAME,...] [--strict COMMIT]
accept() {
  local checks name part=1 without='' samples=/dev/null
  checks=$(checks_named "${1:-}") || exit
  [ "$1" != release ] || samples=$root/tests/acceptance/release.txt
  while shift && [ $# -gt 0 ]; do
    if [[ $1 == --without && $# -gt 1 ]]; then
      shift
      for name in ${1//,/ }; do without+=" $(checks_named "$name")" || exit; done
    elif [ "$1" = --strict ]; then
      [ "$checks" = baseline ] || { say 'only "./dev accept baseline" takes --strict' && exit 2; }
      shift
      git -C "$root" cat-file -e "${1:-}^{commit}" 2>/dev/null ||
        { say "--strict needs a commit, such as HEAD, and \"${1:-}\" is none" && exit 2; }
      export ORDAIN_STRICT=$1
    elif [[ $1 =~ ^[1-9][0-9]*$ || $checks == arm64 ]]; then
      part=$1
    else
      say "unexpected \"$1\"; write ./dev accept NAME [PART] [--without NAME,...]"
      exit 2
    fi
  done
  [[ $checks == *[[:space:]]* || -n $without ]] || run_check "$checks" "$part"
  run_checks "$checks" "$part" "$without" "$samples"
}
