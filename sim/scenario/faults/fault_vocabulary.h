// The facts, roles and messages that the faults of a scenario can name.
#pragma once

#include "sim/scenario/fault_reader.h"
#include "sim/scenario/story/message_pattern.h"

namespace ordain {

class FaultVocabulary {
 public:
  // Both must outlive this object. It skips groups of unknown protocols.
  FaultVocabulary(const Scenario& scenario, const Registry& registry);

  // The result refers to this object.
  FaultContext context();

 private:
  MessageCatalog messages_;
  std::vector<const FactType*> facts_;
  bool has_leader_ = false, runs_programs_ = false;
  const MaintenanceCatalog* maintenance_ = nullptr;
};

}  // namespace ordain
