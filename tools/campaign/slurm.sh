#!/usr/bin/env bash
# A campaign as an array of Slurm's: each task finds its part, `ordain merge reports` tells of all.
#
#   job=$(sbatch --parsable --array=0-7 tools/campaign/slurm.sh raft --runs 1000000)
#   sbatch --dependency=afterany:$job --wrap 'ordain merge reports'
#
# A task that finds a violation fails, so `merge` must wait with afterany, and not with afterok.
# SHARDS=8 sbatch --array=5 ... runs task 5 of eight again. REPORTS is the folder, on a disk that all
# machines share; ORDAIN is the program.
#SBATCH --job-name=ordain
set -euo pipefail
exec "${ORDAIN:-ordain}" fuzz "$@" --quiet --report "${REPORTS:-reports}/" ${SHARDS:+--shard "/$SHARDS"}
