#!/usr/bin/env bash
# Shards run under Slurm, Open MPI and GNU parallel, which this script installs, and the package
# works on a clean Debian 12.
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"
ordain=$(realpath "$ordain")
campaign=(scenarios/mutants/raft/no_uptodate.json scenarios/ping/corrupted.json
  --runs "$(share 100000)" --set /duration=1s)

installed() { # installed PACKAGE:COMMAND...
  local missing=() each
  for each in "$@"; do command -v "${each#*:}" >/dev/null || missing+=("${each%%:*}"); done
  [ ${#missing[@]} = 0 ] ||
    { apt-get update && DEBIAN_FRONTEND=noninteractive \
      apt-get install -y --no-install-recommends "${missing[@]}"; } >"$work/apt" 2>&1
}

# The report of one machine and that of the shards in FOLDER: alike but for their times.
same_report() { # same_report FOLDER
  local told=(--format json --shrink-replays 200 --shrink-time 1h --out "$work/found")
  [ -e "$work/whole" ] || "$ordain" fuzz "${campaign[@]}" "${told[@]}" >"$work/whole" 2>/dev/null
  "$ordain" merge "$1" "${told[@]}" >"$work/merged" || return 1
  diff <(timeless "$work/whole") <(timeless "$work/merged") &&
    echo "$(ls "$1" | wc -l) shards, $(grep -o '"runs":[0-9]*' "$work/merged" | head -1), the same report"
}
timeless() { sed -E 's/"(runs_per_second|wall_ms)":[0-9]+//g' "$1"; }

# Slurm and Open MPI listen on every interface, so they get a network of their own. Name lookups
# need an address other than 127.0.0.1.
isolated() {
  installed iproute2:ip &&
    unshare --net sh -c 'ip link set lo up && ip address add 127.0.0.2/8 dev lo && exec "$@"' sh "$@"
}

by_slurm() {
  installed slurmctld:slurmctld slurmd:slurmd slurm-client:sbatch munge:munged || return 1
  ORDAIN=$ordain REPORTS=$work/slurm isolated tests/acceptance/slurm.sh "$work" "${campaign[@]}" &&
    same_report "$work/slurm"
}
by_mpi() {
  installed openmpi-bin:mpirun || return 1
  # By default, Open MPI ignores a loopback interface that has a second address.
  isolated mpirun --mca oob_tcp_if_include lo --allow-run-as-root --oversubscribe -n 3 \
    "$ordain" fuzz "${campaign[@]}" --quiet --report "$work/mpi/" && same_report "$work/mpi"
}
by_parallel() {
  installed parallel:parallel || return 1
  parallel -j 2 "$ordain" fuzz "${campaign[@]}" --quiet --shard '{}/5' --report "$work/parallel/" \
    ::: 0 1 2 3 4 && same_report "$work/parallel"
}

# Of a protocol with a property, a planted bug and its registration, beside its messages: what its
# project's own test file and the rest of its source have, without comments and empty lines.
own_protocol() {
  local lines
  lines=$(sed -E '/^struct (Counts|Own|Visited|Learned) /,/^};/d; /^BOOST_DESCRIBE_STRUCT/d' \
    tests/consumer/visits.cc tests/consumer/visits.h tests/consumer/main.cc |
    grep -cvE '^ *(//.*)?$')
  echo "$lines lines beside its messages"
  [ "$lines" -le 150 ]
}

# From what the build has cached where only a part is tried, else as it is given to people.
packed() {
  local preset=package
  [ "$part" = 1 ] || preset=release
  ORDAIN_PRESET=$preset nice -n 19 ./dev package >"$work/deb" &&
    tests/acceptance/clean_debian.sh "$(tail -n 1 "$work/deb")"
}

line 'a protocol of its own project, in lines' own_protocol
root_line 'eight shards under Slurm, one killed and run again' by_slurm
root_line 'shards by mpirun' by_mpi
root_line 'shards by GNU parallel' by_parallel
root_line 'the package on a clean Debian 12, and a project that uses it' packed
