// The known bugs that can be planted in a ring, each at exactly one line: a question to
// `config.broken(Mutant::...)` there. mutants.cc says of each what it breaks.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/describe.h"
#include "sim/core/mutant.h"

namespace ordain::placement {

BOOST_DEFINE_FIXED_ENUM_CLASS(Mutant, uint8_t, mod_n, index_in_hash, small_weight_zero, one_vnode,
                              same_host_twice)

struct Config;
using MutantInfo = ordain::MutantInfo<Mutant, Config>;

const std::vector<MutantInfo>& mutants();

}  // namespace ordain::placement
