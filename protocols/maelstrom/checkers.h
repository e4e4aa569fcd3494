// Applies the rules of sim/check/verdict/history_verdict.h to a test. properties.h makes properties
// of these functions.
#pragma once

#include "protocols/maelstrom/config.h"
#include "sim/check/verdict/check_isolation.h"
#include "sim/check/verdict/recording.h"

namespace ordain::maelstrom {

using check::verdict::Recording;

using Judgement = check::verdict::Ruling;
using check::verdict::consistency_model_names;

check::verdict::TestPlan test_plan(const Settings& settings);

Judgement check_progress(const Recording& recording, const Settings& settings);
Judgement check_availability(const Recording& recording, const Settings& settings);
Judgement check_consistency(const Recording& recording, const Settings& settings);

// These two check the history as that of kafka or pn-counter, whatever the settings' workload.
Judgement check_ids(const Recording& recording, const Settings& settings);
Judgement check_logs(const Recording& recording, const Settings& settings);
Judgement check_final_counts(const Recording& recording, const Settings& settings);
// Finds only the violations of a running test that no later event can undo.
Judgement check_prefix(const Recording& recording, const Settings& settings);

}  // namespace ordain::maelstrom
