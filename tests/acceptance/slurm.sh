#!/usr/bin/env bash
# slurm.sh FOLDER ARGUMENTS...: tools/campaign/slurm.sh as an array of eight on a Slurm of this one
# machine's, that is there for as long as it takes. The fourth task is killed and run again alone.
set -euo pipefail
dir=$(mktemp -d "$1/slurm.XXXX")
shift
host=$(hostname -s)
mkdir "$dir"/{state,spool}
dd if=/dev/urandom of="$dir/key" bs=1 count=1024 2>/dev/null
chmod 400 "$dir/key"
export SLURM_CONF=$dir/slurm.conf
cat >"$SLURM_CONF" <<C
ClusterName=one
SlurmctldHost=$host(127.0.0.1)
SlurmUser=root
SlurmdUser=root
AuthType=auth/munge
AuthInfo=socket=$dir/munge
StateSaveLocation=$dir/state
SlurmdSpoolDir=$dir/spool
SlurmctldPidFile=$dir/ctld.pid
SlurmdPidFile=$dir/d.pid
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
JobAcctGatherType=jobacct_gather/none
SelectType=select/cons_tres
SelectTypeParameters=CR_Core
MpiDefault=none
ReturnToService=2
SlurmctldPort=16817
SlurmdPort=16818
NodeName=$host NodeAddr=127.0.0.1 CPUs=2 State=UNKNOWN
PartitionName=all Nodes=ALL Default=YES MaxTime=INFINITE State=UP
C
echo CgroupPlugin=cgroup/v1 >"$dir/cgroup.conf" # detection needs /sys, and version 2 needs systemd

# The fourth task pauses until it is killed, because a short one would end before that.
cat >"$dir/pausing" <<'SCRIPT'
#!/bin/sh
[ "$SLURM_ARRAY_TASK_ID" = 3 ] || exec "$PROGRAM" "$@"
"$PROGRAM" "$@" &
sleep 0.05
kill -STOP $!
touch "$0.ready"
exec sleep 60
SCRIPT
chmod +x "$dir/pausing"

started=()
trap 'kill "${started[@]}" 2>/dev/null; wait' EXIT
munged --foreground --force --key-file="$dir/key" --socket="$dir/munge" --pid-file="$dir/munge.pid" \
  --log-file="$dir/munge.log" --seed-file="$dir/munge.seed" 2>"$dir/munged.err" & started+=($!)
sleep 1
slurmctld -D >"$dir/ctld.log" 2>&1 & started+=($!)
sleep 2
slurmd -D >"$dir/d.log" 2>&1 & started+=($!)
until_true() { # until_true SECONDS COMMAND...
  local left=$(($1 * 5))
  shift
  until "$@"; do ((left-- > 0)) || { tail -n 5 "$dir"/*.log >&2; return 1; }; sleep 0.2; done
}
idle() { sinfo -h -o %T | grep -q idle; }
empty() { [ -z "$(squeue -h)" ]; }

until_true 30 idle
job=$(env PROGRAM="${ORDAIN:-ordain}" ORDAIN="$dir/pausing" \
  sbatch --parsable --output="$dir/%a.out" --array=0-7%2 tools/campaign/slurm.sh "$@")
until_true 600 test -e "$dir/pausing.ready"
scancel --signal=KILL --full "${job}_3"
until_true 3600 empty
echo "task 3 of $job was killed"
SHARDS=8 sbatch --parsable --output="$dir/again.out" --array=3 tools/campaign/slurm.sh "$@" >/dev/null
until_true 3600 empty
cat "$dir"/[0-7].out "$dir/again.out"
