# shellcheck shell=bash
. "$CASES/prelude.sh"

# A resume file and shard reports of engine 0.5, made with its default strategy, still open.
case_campaign_files() {
  cp -r "$SCENARIOS/../tests/released/0.5/." .
  exits 1 "$ORDAIN" fuzz campaign.json --runs 50 --resume campaign.resume --no-shrink --format json
  holds "r['strategy'] == 'portfolio' and r['runs'] == 50"
  exits 1 "$ORDAIN" merge shards --no-shrink --format json
  holds "r['runs'] == 40 and r['failures'][0]['count'] == 14"
}
