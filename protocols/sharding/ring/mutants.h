// The known bugs that are planted in the store's code, each at exactly one line: a question to
// `config.broken(Mutant::...)` there. mutants.cc has one more, which needs no line of the code, and
// says of each what it breaks.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/describe.h"
#include "sim/core/mutant.h"

namespace ordain::ring_store {

BOOST_DEFINE_FIXED_ENUM_CLASS(Mutant, uint8_t, iter_order, pull_from_wrong_replica,
                              delete_before_ack, last_write_wins, clock_by_server, context_ignored,
                              tree_of_keys, duplicate_answers, no_shedding, same_host_twice)

struct Config;
using MutantInfo = ordain::MutantInfo<Mutant, Config>;

const std::vector<MutantInfo>& mutants();

}  // namespace ordain::ring_store
