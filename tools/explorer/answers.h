// What each question about an opened run is answered with: one JSON object, as
// web/src/core/protocol.ts describes it.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/cause/why.h"
#include "tools/explorer/opened_run.h"
#include "tools/explorer/shown_timers.h"

namespace ordain::explorer {

// As the world numbers nodes, and no group.
class EverybodysNames final : public NodeNames {
 public:
  explicit EverybodysNames(const Names& names) : names_(names) {}  // not owned
  std::string name(NodeId node) const override { return names_.node(node); }

 private:
  const Names& names_;
};

void write_opened(OpenedRun& run, std::string& out);
void write_opened(OpenedRun& run, const std::string& seed_token, std::string& out);
void write_story(OpenedRun& run, std::string& out, uint32_t first_step = 0);
// One event, as they all are answered; `pair`: the other end of a message, or MessageFates::kNone.
void write_event(const TraceEvent& event, const Names& names, uint32_t step, uint32_t pair,
                 std::string& out);
// Only events of these kinds; none named: all.
void write_events(OpenedRun& run, uint64_t first, uint64_t last,
                  const std::vector<std::string>& kinds, std::string& out);
// These require such steps, first <= last.
void write_at(OpenedRun& run, uint32_t step, std::string& out, JsonUse use = JsonUse::data);
void write_changes(OpenedRun& run, uint32_t first, uint32_t last,
                   const std::vector<std::string>& only, std::string& out);
// With `only`, the other nodes are null.
void write_at(OpenedRun& run, const World& world, uint32_t step, std::string& out,
              const std::set<NodeId>* only, JsonUse use = JsonUse::data);
// Appends one item of write_at's "nodes".
void write_node(const World& world, NodeId node, const OpenedRun& run, std::string& out,
                JsonUse use = JsonUse::data, ProgramDetail detail = ProgramDetail::shown);
// Writes write_at's member "requests", if the world has a story.
void write_requests(const World& world, JsonWriter& out);
// Leaves out the operations that completed before `first_event`.
void write_history(const OpenedRun& run, std::string& out, uint64_t first_event = 0);
// Goes on for a moment with the search, which is about this run, and says how far it is.
void write_why(const OpenedRun& run, WhySearch& search, std::string& out);

}  // namespace ordain::explorer
