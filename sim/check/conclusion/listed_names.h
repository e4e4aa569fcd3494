// Reports list damage among the faults, and JSON lists known failures and a missing model among the
// probes. No rule reads these names.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace ordain {

using CountsByName = std::map<std::string, uint64_t>;

CountsByName listed_faults(CountsByName faults, const CountsByName& damage);
CountsByName listed_probes(CountsByName probes, const CountsByName& known_failures,
                           uint64_t runs_without_model);

}  // namespace ordain
