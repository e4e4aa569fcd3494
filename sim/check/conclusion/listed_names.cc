#include "sim/check/conclusion/listed_names.h"

#include "sim/base/json_writer.h"

namespace ordain {

CountsByName listed_faults(CountsByName faults, const CountsByName& damage) {
  for (const auto& [pattern, times] : damage) faults["damage:" + pattern] = times;
  return faults;
}

CountsByName listed_probes(CountsByName probes, const CountsByName& known_failures,
                           uint64_t runs_without_model) {
  for (const auto& [text, times] : known_failures) probes["known failure " + to_json(text)] = times;
  if (runs_without_model > 0) probes["checked without a model"] = runs_without_model;
  return probes;
}

}  // namespace ordain
