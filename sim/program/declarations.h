// The keys "facts", "invariants" and "driver" of a configuration or a lab (tools/docs/facts.md).
// They do not depend on how a program reports its facts.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/fault/fault_spec.h"
#include "sim/program/declared_fact.h"
#include "sim/scenario/reading.h"

namespace ordain::hosting {

// The index of the field `node`, which follows a fact's words.
inline constexpr uint32_t kReporterField = kFactWords;
const DeclaredField& field_at(const DeclaredFact& fact, uint32_t index);

// In the order of Comparison.
inline constexpr std::array<const char*, 6> kComparisonSigns{"=", "!=", "<", "<=", ">", ">="};

// The reports of one fact that meet some conditions.
struct FactFilter {
  const DeclaredFact* type = nullptr;
  std::vector<FactCondition> where{};
  bool is_from_driver = false;
};

// Compares a field of an earlier fact with a field of the checked fact plus an offset.
struct FieldRelation {
  uint32_t earlier = 0;
  Comparison comparison = Comparison::equal;
  uint32_t checked = 0;
  int64_t offset = 0;
};

struct EarlierFact : FactFilter {
  enum class From : uint8_t { majority, all, count };
  std::vector<FieldRelation> relations{};
  From from = From::count;
  uint32_t count = 1;
  bool delivered = false;
};

struct Invariant : FactFilter {
  enum class Kind : uint8_t {
    one,
    never_decreases,
    increases,
    needs,
    forbids,
    eventually,
    at_most,
    at_least
  };
  std::string name{}, about{};
  Kind kind = Kind::one;
  bool forget_at_crash = false;
  // The first three kinds compare these fields with one earlier fact, whose relations are "per".
  std::vector<uint32_t> compared{};
  std::vector<EarlierFact> earlier{};  // for `eventually`, they may also come later

  std::optional<Duration> within{};
  bool during_faults = false;

  uint32_t limit = 0;  // of a count
  std::vector<uint32_t> per{}, distinct{};

  std::string amount_text(size_t amount) const;  // "3 values of key"
  bool is_count() const { return kind >= Kind::at_most; }
  bool is_goal() const { return kind == Kind::eventually || kind == Kind::at_least; }
};

// What only a lab's driver may report, and the rules that it may fail.
struct DeclaredDriver {
  std::vector<std::string> facts{}, rules{};
};

struct Declarations {
  std::vector<const DeclaredFact*> facts{};
  std::vector<Invariant> invariants{};
  std::optional<DeclaredDriver> driver{};

  const DeclaredFact* find(std::string_view name) const;
  std::vector<std::string> fact_names() const;
  bool is_from_driver(const std::string& fact) const;
  bool needs_messages() const;
};

// Whether the protocol reports the deliveries that an invariant's "delivered" needs.
enum class Messages : uint8_t { tracked, unknown };

// Reads the three keys of this object. The result must not be run if there are problems.
std::shared_ptr<const Declarations> read_declarations(const At& object, Reading& reading,
                                                      Messages messages = Messages::tracked);

}  // namespace ordain::hosting
