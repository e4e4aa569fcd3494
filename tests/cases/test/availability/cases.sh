# shellcheck shell=bash
. "$CASES/prelude.sh"

# A server that never responds again fails the run, unless servers also ignore requests without
# faults. If the client never returns to it, the test is undecided.
case_hung_server_behind_failover() { # slow cpu=60
  . ./setup.sh
  gateways correct RespStore '' 7001 7002
  isolated 0 --format json
  holds '"refusals" not in r'
  gateways hangs RespStore '' 7001 7002
  isolated 1; says 'at left still fails'
  gateways ignores RespStore '' 7001 7002
  killed 0; says 'left still ignores write'
  use_released_modules
  gateways hangs RespStore '' 7001 7002
  isolated 4; says 'no client returned to left'
  isolated 4 --runs 2; says 'no client returned to left'
}

# A Procfile's server must listen again, also under a set's workload, unless an admin task removes
# it.
case_restarted_server_never_listens() { # slow cpu=60
  . ./setup.sh
  gateways correct Numbers failover=True 7001 7002
  killed 0 --concurrency 1
  gateways stale_lock Numbers failover=True 7001 7002
  killed 1 --concurrency 1; says 'read at left still fails.*refused'
  gateways stale_lock RespStore '' 7001 7002
  killed 1
  removing() {
    echo '{"procfile": "Procfile", "admin": {"work": {"command": ["/bin/true"]'"${3:+, \"removes\": $3}}}}" >admin.json
    exits "$1" "$ORDAIN" test --cluster admin.json --time-limit 4 --no-shrink \
      --set '/faults=[{"at": "3s", "admin": {"task": "work", "target": "'"$2"'"}}, {"at": "4s", "kill": "left", "for": "1s"}]'
  }
  removing 0 left true; says 'left still ignores'
  removing 1 right true
  removing 1 left false
  removing 2 left 7
  removing 4 left; says 'work may have removed left'
}

# A key that can never be written again fails the run, also after a short wait, and with a released
# client module.
case_key_stays_locked() { # slow cpu=60
  . ./setup.sh
  gateways keeps_lock RespStore '' 7001
  sed -i /^right/d Procfile
  isolated 1; says 'write of the key . still fails'
  isolated 1 --set '/liveness={"bound": "13s", "grace": "5s"}'
  use_released_modules
  isolated 1; says 'write of the key . still fails'
}

# A shard whose writes hang or are refused fails the run, although the other shard takes writes.
case_one_shard_stuck() { # slow cpu=60
  . ./setup.sh
  gateways writes_hang Sharded keys=2 7001 7002
  isolated 1; says 'write of the key 0 still fails'
  gateways refuses Sharded keys=2 7001 7002
  isolated 1; says 'write of the key 0 still fails.*from left .-ERR unavailable'
}

# One server's lasting refusal passes, and is quoted. Refused probes do not lower the availability.
case_refusal_is_quoted() { # slow cpu=60
  . ./setup.sh
  gateways refuses RespStore '' 7001 7002
  isolated 0; says 'left still refuses write: .*ERR unavailable; it served'
  isolated 0 --format json
  holds '[(x["server"], x["f"]) for x in r["refusals"]] == [("left", "write")]'
  isolated 0 --runs 2; says 'left refuses write'
  gateways standby RespStore '' 7002 7001
  tested 0 --concurrency 1 --availability 1; says 'left still refuses read'
  exits 0 "$ORDAIN" check store/latest/history.edn
}

# The clients' final probes write one key at once. The loser of that conflict completes last.
case_conflict_is_no_refusal() { # cpu=60
  . ./setup.sh
  printf '%s\n' 'db: ./server 7000 conflicts' \
    "client: /usr/bin/python3 -S workload.py RespStore keys=1,failover=False 7000" >Procfile
  tested 0 --concurrency 2 --time-limit 1 --nemesis none --format json
  grep -q unavailable store/latest/history.edn
  holds '"refusals" not in r'
}

# The client finds a follower's stale values, unless its user has kept it from that server.
case_follower_is_read() { # slow cpu=60
  . ./setup.sh
  gateways follower RespStore '' 7000 7001
  tested 1 --concurrency 1
  gateways follower RespStore 'final_servers=SERVERS[:1]' 7000 7001
  tested 0 --concurrency 1
  gateways follower RespStore 'final_servers=SERVERS[:1],failover=False' 7000 7001
  tested 0 --concurrency 1
}

# A class with its own final() makes no probes at the end, and no client waits for a property that
# is off.
case_no_rounds() { # slow cpu=60
  . ./setup.sh
  gateways correct OwnFinal '' 7001 7002
  killed 0
  gateways correct RespStore '' 7001 7002
  killed 0 --set '/properties=["-recovers"]'
}

# A server passes if each write takes 1.2 s, or if its writes resume after 330 s.
case_slow_server() { # slow cpu=60
  . ./setup.sh
  gateways slow RespStore '' 7001
  isolated 0
  gateways 330 RespStore '' 7001
  isolated 0; says 'late: recovered within 3[3-6]'
}

# The client finds a missing sync of the folder in at least half of the runs with power losses.
case_overwrite_hides_lost_write() { # slow cpu=60
  server=disk
  . ./setup.sh
  printf '%s\n' 'db: ./server no_folder_sync' \
    "client: /usr/bin/python3 -S workload.py RespStore '' 7000" >Procfile
  tested 1 --nemesis power-loss --runs 20 --format json
  holds 'sum(x["count"] for x in r["failures"]) >= 10'
}

# Clients that do not fail over still write to every server.
case_more_servers_than_clients() { # slow cpu=60
  . ./setup.sh
  gateways locks_writes RespStore failover=False 7002 7001
  killed 1 --concurrency 1; says 'write at left still fails'
}

# A slow server's response to an earlier probe does not count for the current one.
case_late_response_is_no_refusal() { # cpu=60
  . ./setup.sh
  gateways crawls RespStore '' 7002 7001
  killed 0 --concurrency 1 --format json
  holds '"refusals" not in r'
}

# The name of a server's program decides a verdict only in a run of 0.11.
case_names_of_files() { # slow cpu=60
  . ./setup.sh
  gateways refuses RespStore '' 7001
  sed -i /^right/d Procfile
  isolated 1
  isolated 4 --set fault_semantics=0.11; says 'db may be the leader'
  cp server other
  sed -i '/^db/s/server/other/' Procfile
  isolated 1 --set fault_semantics=0.11
}

# An operation is a poll if it says so. In a repro of 0.11, its name still decides.
case_polls() { # slow cpu=60
  . ./setup.sh
  cp -r "$released/quirks/recovery_by_function" old
  cd old
  replayed() { exits "$1" "$ORDAIN" replay repro.json --cluster cluster.json --lenient "${@:2}"; }
  replayed 0; says REPRODUCED
  replayed 1,4 --set fault_semantics=0.12; says 'did not reproduce'
  sed -i 's/"f": "await"/"f": "ping", "poll": true/' client.py
  exits 1 "$ORDAIN" test --cluster cluster.json --no-shrink \
    --set '/faults=[{"at": "1s", "kill": "db1", "for": "100ms"}]'
  says 'ping still fails'
}
