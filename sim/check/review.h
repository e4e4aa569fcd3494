// Finds the mistakes in a user's protocol that would let a run pass without checking what its
// author meant: a wrong registration, a malformed history, and a property without input.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <typeinfo>
#include <vector>

#include "sim/check/property.h"

namespace ordain {
struct Protocol;
}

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
  std::string first_name{};  // that make_protocol() got, with which its mutants' names begin
  const std::type_info* build_with_clients = nullptr;  // the type of `build` after add_clients()
  // Each has the fact without which it checks nothing, or null if any of its inputs will do.
  std::map<std::string, const FactType*, std::less<>> own_properties{};
  std::set<std::string> mistakes{};
  std::set<std::string> wrong_entries{};  // mistakes that each Registry::add() finds anew
  Unregistered unregistered{};
  void (*add_implied_checks)(Protocol&) = nullptr;  // Registry::add() calls it
  std::vector<std::string> optional_facts{};        // no property needs them as its input
  bool refuses_misuse = false;  // of a context; only a run's copy has it, unless its rules are old

  bool has_own_clients() const { return is_reviewed && !has_bundled_clients; }
  std::vector<std::string> all_mistakes() const;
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
  // The runs in which a property had its input, by the sentence that applies if there are none.
  std::map<std::string, uint64_t> inputs{};
  bool is_exhaustive = false;  // the run stands for all paths of a search
  // For each type in a node's Records, the runs in which it was seen inside a message or a record.
  std::map<std::string, uint64_t> carried_records{};
  // These count the runs with the like-named flags of RunResult.
  uint64_t runs_without_liveness_property = 0, runs_ending_in_recovery = 0;
  TypeCounts by_type{};

  void add(const Findings& more);
  std::map<std::string, uint64_t> records() const;  // how often each was written or carried
};

// Returns the objection to the properties that had no input, with its remedy, or "".
std::string missing_inputs_text(const std::map<std::string, uint64_t>& inputs, TestSubject subject);

// Follows the inputs of one group's properties. It is copied with the run, and the findings are
// not.
class Reviewer {
 public:
  void watch(const Property& property, const Registration& registration, Findings& out);

  std::vector<const FactType*> facts() const;
  void on_input(const FactType* fact, Findings& out);  // null stands for an operation

 private:
  std::vector<std::pair<const FactType*, std::string>> awaited_;  // with a key of Findings::inputs
};

// The rules for the history of a user's own clients, on which every other check of it relies.
inline constexpr std::string_view kWellFormed = "well_formed";
std::unique_ptr<Property> well_formed_history(uint32_t servers);

}  // namespace ordain::detail
