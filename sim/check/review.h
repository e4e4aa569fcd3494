// Finds the mistakes in a user's protocol that would let a run pass without checking what its
// author meant. They become remarks on a pass, and change no status and no digest.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <typeinfo>
#include <vector>

#include "sim/check/property.h"

namespace ordain::detail {

// The properties and mutants that were added to any copy of a protocol since one was last
// registered. It has no move operations, so that a protocol still shares it after std::move().
struct Unregistered {
  Unregistered() = default;
  Unregistered(const Unregistered&) = default;
  Unregistered& operator=(const Unregistered&) = default;

  std::shared_ptr<std::set<std::string>> names{};  // null unless the protocol is reviewed
};

// What the functions of <ordain/protocol.h> note about a protocol.
struct Registration {
  bool is_reviewed = false;  // it comes from make_protocol(), and is not bundled
  bool has_bundled_clients = false;
  const std::type_info* build_with_clients = nullptr;  // the type of `build` after add_clients()
  // Each has the fact without which it checks nothing, or null if any of its inputs will do.
  std::map<std::string, const FactType*, std::less<>> own_properties{};
  std::set<std::string> mistakes{};
  std::set<std::string> wrong_entries{};  // mistakes that each Registry::add() finds anew
  Unregistered unregistered{};

  void begin_review();
  void note_entry(std::string_view name) const;  // of a property or a mutant
  void note_own_property(std::string_view name);
};

// How often the nodes reported each type of fact, handled each message and timer, and wrote each
// type of record.
struct TypeCounts {
  uint64_t runs = 0;  // that it covers: programs, lost runs and files before engine 0.14 have none
  std::map<std::string, uint64_t> facts{}, messages{}, timers{}, writes{};
};

// In the order of saved files.
inline constexpr std::array kTypeCounts{&TypeCounts::facts, &TypeCounts::messages,
                                        &TypeCounts::timers, &TypeCounts::writes};

struct Findings {
  // Both maps count runs, by the text of a remark.
  std::map<std::string, uint64_t> mistakes{};
  std::map<std::string, uint64_t> inputs{};  // of a property; the remark applies if it had none
  // These count the runs with the like-named flags of RunNotes.
  uint64_t runs_without_liveness_property = 0, runs_ending_in_recovery = 0;
  TypeCounts by_type{};

  void add(const Findings& more);
};

// Follows one group of one run. It is copied with the run, and the findings are not.
class Reviewer {
 public:
  Reviewer(const Registration& registration, Findings& out);
  void watch(const Property& property, const Registration& registration, Findings& out);

  std::vector<const FactType*> facts() const;
  void on_input(const FactType* fact, Findings& out);  // null stands for an operation
  void on_operation(const OpRecord& record, Findings& out);
  // A crash loses the events that wait for the client's disk, and may reset its numbers.
  void on_crash(NodeId node) { crashed_.insert(node); }

 private:
  bool checks_history_;
  std::vector<std::pair<const FactType*, std::string>> awaited_;  // with a key of Findings::inputs
  std::map<std::pair<NodeId, uint64_t>, bool> is_in_flight_;      // by client and number
  std::set<NodeId> crashed_;
};

}  // namespace ordain::detail
