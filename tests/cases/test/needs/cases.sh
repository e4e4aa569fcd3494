# shellcheck shell=bash
. "$CASES/prelude.sh"
. ./setup.sh

# A loss that a power loss has shown is reported with the clean restart or the kill that suffices,
# and its repro replays.
case_mildest_stop() { # slow cpu=30
  store memory --set "$(crash_at 350ms '"loss_seed": 1')"; says "needs one clean restart "
  rm -r found
  store buffered --set "$(crash_at 350ms '"loss_seed": 1')" --format json
  holds 'r["counterexample"]["needs"]["faults"] == {"kill": 1}'
  grep -qF 'Needs <b>one kill</b>' found/*-*.html
  exits 0 "$ORDAIN" replay "$(value 'r["repro"]')" --cluster store.json --var bug=buffered
}

# A server that responds before one of its later writes needs only a kill, although a power loss was
# found first.
case_kill_at_another_moment() { # slow cpu=30
  store early --set "$(crash_at 350ms '"loss_seed": 1')"; says "needs one kill "
}

# A file that is emptied and then rewritten needs only a kill, although the power loss came after
# both calls.
case_kill_inside_next_update() { # slow cpu=30
  store rewrite --set "$(crash_at 350ms '"loss_seed": 1')"; says "needs one kill "
}

# Of two power losses, one becomes a kill and the other a clean restart.
case_each_stop_alone() { # slow cpu=30
  store marker --set "$(crash_at 350ms '"loss_seed": 1')" \
    --set '/faults/-={"at": "650ms", "crash": "db1", "for": "50ms"}'
  says 'needs one kill and one clean restart'
}

# A missing sync needs a power loss. The page marks the dropped write and names its bytes.
case_lost_write() { # slow cpu=30
  store unsynced --set "$(crash_at 350ms '"loss_seed": 1')"
  says "needs one power loss on ext4 or XFS [^t]"
  grep -qE 'write data/log-10:00, 2 bytes at 0: .* <mark>dropped' found/*-*.html
  grep -qE 'data/log-10:00: bytes 0 to [0-9] are missing' found/*-*.html
  grep -qE 'response to c1: .*add' found/*-*.html
  grep -qF '[dropped]' found/*/file-calls.txt
  [[ $(grep -F '[dropped]' found/*/file-calls.txt | grep -cv 'write data/log') == 0 ]]
}

# A rename without a sync of the data is reported for XFS alone.
case_file_system() { # slow cpu=30
  store rename --set /config/file_system='"xfs"' --set "$(crash_at 350ms '"loss_seed": 1')"
  says "needs one power loss on XFS "
}

# The terminal names a rename that a power loss has undone.
case_lost_rename() { # slow cpu=30
  store folder --set "$(crash_at 350ms '"loss_seed": 1')"; says 'the rename of new to data/log'
}

# A store that expects pages in order needs a tear between pages, an overwrite inside a page a tear
# between sectors, and one of two pages only a kill.
case_tears() { # slow cpu=30
  for bug in 'page 4 KiB pages' 'sector 512-byte sectors'; do
    store "${bug%% *}" --nemesis power-loss --runs 20 --until-failure
    says "needs one power loss on ext4 or XFS that tears a write between ${bug#* }"
  done
  store cut --nemesis power-loss --runs 20 --until-failure
  says 'needs one kill'
}

# Two losses with one fingerprint are two failures if they need different faults, and otherwise one.
case_different_needs() { # slow cpu=30
  faults='/faults=[{"at": "120ms", "after": ["0s", "900ms"], "crash": "db1", "for": "50ms"}]'
  store two --set "$faults" --runs 12 --format json
  holds 'sorted(list(f["counterexample"]["needs"]["faults"]) for f in r["failures"])
    == [["kill"], ["power_loss"]]'
  holds 'len({f["fingerprint"] for f in r["failures"]}) == 1
    and len({f["repro"] for f in r["failures"]}) == 2'
  store buffered --set "$faults" --runs 6 --format json
  holds '[f["count"] for f in r["failures"]] == [6]'
}

# A failure's folder has portable names and no secret, and its script starts the server on the data
# of the crash.
case_folder_for_a_maintainer() { # cpu=30
  store unsynced --no-shrink --var password=zq7secret --set "$(crash_at 350ms '"loss_seed": 1')"
  kept=$(echo found/*/)
  test -f "$kept/node-files/db1/data/log-10%3A00"
  [[ -z $(find found -name '*[":<>|*?]*') ]]
  test -s "$kept/start.sh"
  if grep -q zq7secret "$kept/start.sh"; then fail 'the script has the secret'; fi
  tar -xf "$kept/crash-1.tar"
  test -d db1/data/empty
  test -f db1/data/log-10:00
  [[ -z $(tr -d '\0' <db1/data/log-10:00) ]]
  grep -B 9 crash-1.tar "$kept/acknowledged.txt" | grep -q 'add.*2'
  unshare -rmnpf --mount-proc ip link add x type veth peer y || exit 0 # no namespaces here
  printf '41\n' >db1/data/log-10:00
  tar -cf "$kept/crash-2.tar" db1
  export VAR_password=x
  exits 0 bash "$kept/start.sh" python3 -S store.py read
  [[ $(<stdout) == 41 ]]
  CRASH=crash-1.tar exits 0 bash "$kept/start.sh" python3 -S store.py read
  [[ $(<stdout) == '' ]]
}

# A failure that needs zeros on ext4, but any power loss on XFS, is reported and saved for XFS.
case_milder_file_system() { # slow cpu=30
  store rename --set /config/file_system='"ext4"' --nemesis power-loss --runs 30 --until-failure \
    --format json
  holds 'r["failures"][0]["counterexample"]["needs"]["text"] == "one power loss on XFS"'
  grep -q '"file_system": "xfs"' "$(value 'r["failures"][0]["repro"]')"
}
