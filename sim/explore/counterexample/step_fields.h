// Chooses the key fields of messages, facts and states by their values alone, so that a protocol
// needs no declarations for a short counterexample.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/trace.h"
#include "sim/explore/counterexample/shown_changes.h"
#include "sim/run/export/names.h"

namespace ordain {

class KeyFields {
 public:
  // `names` must outlive this object. The numbers of programs may mean anything, so they are
  // `verbatim`: none is taken for a hash or a time.
  KeyFields(const Names& names, bool verbatim) : names_(names), verbatim_(verbatim) {}

  // Notes the fields of a delivery or a fact, to find those that differ within its type.
  void learn(const TraceEvent& event);
  // Notes the fields of a fact that is evidence of the violation.
  void learn_evidence(const TraceEvent& fact);
  // Notes the values in a message, which then replace their hashes in facts.
  void learn_values(const TraceEvent& message);
  // Returns ": put k1 = 5" for a fact with the hash of such a value, and otherwise "".
  std::string hashed_value_of(const TraceEvent& fact) const;
  // Returns the protocol's own summary of a delivery or a fact, or "".
  std::string summary_of(const TraceEvent& event) const;
  // Returns the fields of a delivery or a fact, with their values shortened for `room` bytes. Only
  // fields that are blank in every event of the type are omitted to fit.
  std::string of(const TraceEvent& event, size_t room) const;
  // The same, but with each nested field that has the name or the value of one in the evidence.
  std::string with_evidence(const TraceEvent& event, size_t room) const;
  // The same, but it omits the fields that bear least on the failure until the rest fits.
  std::string within(const TraceEvent& event, size_t room) const;

 private:
  struct Evidence {
    std::set<std::string, std::less<>> names, values;

    int likeness(ValueRef field) const;  // 0 if nothing in it resembles the evidence
  };

  ValueTree tree_of(const TraceEvent& event) const;
  bool varies(const std::string& type, const std::string& path) const;
  std::string text_of(const TraceEvent& event, size_t room, const Evidence& evidence,
                      bool must_fit) const;
  std::string value_text(const std::string& type, ValueRef field, size_t room,
                         const Evidence& evidence) const;

  const Names& names_;
  bool verbatim_;
  Evidence evidence_;
  std::map<uint64_t, Payload> by_hash_;
  std::map<std::pair<std::string, std::string>, std::set<std::string>> values_;  // by type and path
};

// Returns the simplest changes that fit into `room` bytes, and names the other changed fields:
// "role: follower -> leader; term: 1 -> 2; also log, votes".
std::string key_changes(const std::vector<ShownChange>& changes, size_t room);
// Returns the `most` simplest changes in their order, and those of hashes only if no other exists.
std::vector<ShownChange> simplest_changes(const std::vector<ShownChange>& changes, size_t most);

struct NodeSnapshot {
  std::string node;
  ValueTree state, initial;
};
// Returns a text for each node: "role=leader term=2". A state that fits into `whole` bytes is shown
// whole. Otherwise `room` bytes have the fields in which nodes of its kind differ, and then those
// that have changed. report/pages/state.js applies the same rule to the moment that a page shows.
std::vector<std::string> state_excerpts(const std::vector<NodeSnapshot>& nodes, size_t whole,
                                        size_t room);

}  // namespace ordain
