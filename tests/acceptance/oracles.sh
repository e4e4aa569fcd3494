#!/usr/bin/env bash
# The test suite's comparisons with independent references, with all of their generated inputs.
# Those of stories and of clusters are in stories.sh and recovery.sh.
# A part has fewer histories, and fewer seeds for the definitions of properties and for the explorer.
# shellcheck source=tests/acceptance/lines.sh
. "$(dirname "${BASH_SOURCE[0]}")/lines.sh"

export ORDAIN_THOROUGH=1 ORDAIN_PART=$part
line 'properties agree with their definitions, and checkers with brute force' \
  env "ORDAIN_GENERATED_HISTORIES=$(share 1000)" ./dev test property
line 'the properties of the ring and of the sharded store agree with their definitions' \
  ./dev test slow -R Definitions
line "timed runs are paths of the model checker, and lies agree with the nodes' records" \
  ./dev test engines
line 'the placements of faults agree with a naive enumeration' ./dev test variations
line 'a variation agrees with a run from the start' ./dev test explore -R VariationRunner
line 'expected states agree with their reference' ./dev test scenario -R StatePattern
line 'the disk model agrees with Linux' ./dev test kernel
line 'no view reads the future, and its statements and logical clocks are true' \
  env "ORDAIN_PROGRAM=$(realpath "$ordain")" tests/page.sh unit views/future model/truth model/logical
