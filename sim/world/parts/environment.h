// What every part of a world may use.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "sim/base/rule_versions.h"
#include "sim/core/choice.h"
#include "sim/core/group.h"
#include "sim/core/trace.h"
#include "sim/world/parts/scheduler.h"

namespace ordain::detail {

struct Environment {
  Environment(Groups nodes, uint64_t seed, EngineRules engine)
      : groups(std::make_shared<const Groups>(std::move(nodes))), choices(seed), rules(engine) {}

  Time now() const { return queue.now(); }
  void count_fault(std::string_view kind) { ++fault_counts[std::string(kind)]; }

  std::shared_ptr<const Groups> groups;  // shared, because the handlers' contexts point to them
  Choices choices;
  EngineRules rules;
  Scheduler queue;
  Trace trace;
  std::map<std::string, uint64_t> fault_counts;
};

// Copies of a world share the parts that few runs have, until one of them changes such a part.
template <class Part>
Part& unshared(std::shared_ptr<Part>& part) {
  if (part.use_count() > 1) part = std::make_shared<Part>(*part);
  return *part;
}

}  // namespace ordain::detail
