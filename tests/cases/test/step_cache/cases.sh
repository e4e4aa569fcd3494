# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# The repros are byte-identical with the step cache, without it, and with few descriptors.
case_same_repros() { # slow
  lost_gossip 1 --out with
  grep -q '"shrunk"' with/*.json
  ORDAIN_NO_STEP_CACHE=1 lost_gossip 1 --out without
  diff -r -x '*.html' with without
  ulimit -n 100
  lost_gossip 1 --out few
  diff -r -x '*.html' with few
}

# Verification compares cold processes with the run that failed, so stored outputs hide no
# nondeterminism.
case_nondeterminism() {
  mkdir found
  lost_gossip 3 --out found --arg "$PWD/found"
  grep -q 'not deterministic' stderr
}

# A report says when the budget has ended the shrinking, and its command shrinks the run further.
case_continue() { # slow
  ordain() { "$ORDAIN" "$@"; }
  for flags in '--shrink-replays 2' '--shrink-time 1ms --runs 2 --jobs 2'; do
    read -ra argv <<<"$flags"
    lost_gossip 1 --out found "${argv[@]}"
    grep -q 'shrinking stopped early' stdout
    exits 0 eval "$(sed -n 's/^continue  *//p' stdout | head -n 1) --format json"
    holds "r['shrunk']['operations'] < r['original']['operations'] and r['in_budget']"
  done
}

# Repeated heartbeats are counted in one entry, a handler with an fsync is one step, and the lost
# message stays visible.
case_heartbeats() { # slow
  lost_gossip 1 --out found --format json
  holds "r['shrunk']['steps'] == r['counterexample']['count'] <= 25"
  value "r['counterexample']['steps']" >steps
  grep -q 'steps of heartbeats or retries until' steps
  grep -q 'receives ping from' steps
  holds "any(s.get('message') == 'broadcast' and 'gossip to' in str(s['reports'])
    for s in r['counterexample']['steps'])"
  if grep -q 'until after the end' steps; then fail 'a folded delivery counts as lost'; fi
}
