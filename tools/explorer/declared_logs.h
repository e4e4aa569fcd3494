// Reads the logs that protocols declare (sim/scenario/declared_log.h).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/declared_log.h"
#include "sim/scenario/scenario.h"
#include "sim/world/world.h"

namespace ordain::explorer {

class DeclaredLogs final : public Statements, public detail::LogReaders {
 public:
  DeclaredLogs(const Registry& registry, const Scenario& scenario);

  bool has_log(uint16_t group) const { return !readers_[group].empty(); }
  // Returns the slots in the order of their indexes, with a story's words. Returns nothing if the
  // node has no declared log.
  std::optional<std::vector<LogSlot>> of(const World& world, NodeId node) const;
  // Writes the member "log" of a node that has one.
  void write(const World& world, NodeId node, JsonWriter& out) const;

 private:
  void insert(const Fact& /*said*/, NodeId /*node*/, Lifetime /*lifetime*/) override {}
  void erase(const Fact& /*said*/, NodeId /*node*/) override {}
  void add_log_reader(detail::LogReader reader) override;

  std::vector<std::vector<detail::LogReader>> readers_;  // by group
};

// Remembers the labels of entries by their ids, for the sentences of facts.
class EntryLabels {
 public:
  void learn(const DeclaredLogs& logs, const World& world, NodeId node);
  // Replaces each word that is an id by its label, in quotes.
  std::string apply(const std::string& text) const;

 private:
  std::map<std::string, std::string> labels_;
};

}  // namespace ordain::explorer
