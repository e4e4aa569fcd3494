// Keeps the reports to which a declared invariant refers, and finds those that match a checked one.
#pragma once

#include <map>

#include "sim/program/causality.h"
#include "sim/program/declared_rule.h"

namespace ordain::hosting {

struct KeptReport : FactEvent {
  Turn turn;
  uint64_t number = 0;  // orders the reports of all servers
};

// One server's reports, in a Fenwick tree of each related field's least and greatest value. A
// search skips every block whose extremes rule out a match.
class ReportIndex {
 public:
  using Relations = std::vector<FieldRelation>;

  bool ends_with(const FactEvent& event) const {
    return !reports_.empty() && reports_.back().fact.words == event.fact.words;
  }

  void add(const KeptReport& report, const Relations& relations);
  // Returns null if there is none. All reports must agree in the fields that have to be equal.
  const KeptReport* first_match(const Relations& relations, const FactEvent& checked) const;

 private:
  struct Extremes {
    uint64_t least = 0, greatest = 0;
  };

  bool may_match(size_t end, const Relations& relations, const FactEvent& checked) const;

  std::vector<KeptReport> reports_;
  std::vector<Extremes> extremes_;  // for each report and relation, of the block that ends there
};

// These return the values of the fields that must be equal, in a report and for a checked fact.
FactWords offered_key(const EarlierFact& wanted, const FactEvent& report);
FactWords sought_key(const EarlierFact& wanted, const FactEvent& checked);

class DeclaredMatches {
 public:
  struct Explanation {
    std::string text{};                 // a clause
    std::vector<uint64_t> witnesses{};  // the events of the reports that it cites, in order
  };

  explicit DeclaredMatches(std::shared_ptr<const DeclaredRule> rule);

  std::vector<const FactType*> facts() const;  // of the rule, which take() needs
  void take(const FactEvent& event);
  void crash(NodeId node, uint64_t event);

  // Returns whether enough servers have reported one of the rule's other facts.
  bool has_match(const FactEvent& checked) const;
  Explanation explain_match(const FactEvent& checked) const;
  Explanation explain_lack(const FactEvent& checked) const;

 private:
  using Kept = KeptReport;
  // The first matching report of each server.
  struct Matches {
    std::map<NodeId, const Kept*> counted, undelivered;
  };

  void keep(size_t index, const FactEvent& event);
  size_t servers_needed(const EarlierFact& wanted) const;
  bool contradicts(const FactEvent& earlier, const FactEvent& checked) const;
  Matches find_matches(size_t index, const FactEvent& checked) const;
  const FactEvent* closest_miss(const EarlierFact& wanted, const Matches& found,
                                const FactEvent& checked) const;
  std::string conflict_text(const Kept& earlier, const FactEvent& checked) const;
  std::string server_list(const std::map<NodeId, const Kept*>& reports) const;
  std::string shortfall_text(const EarlierFact& wanted, const Matches& found,
                             const FactEvent& checked) const;

  std::shared_ptr<const DeclaredRule> rule_;
  Causality causality_;
  // For each of the rule's earlier facts: its reports, by the fields that must be equal.
  std::vector<std::map<FactWords, std::map<NodeId, ReportIndex>>> kept_;
  uint64_t reports_ = 0;
  std::map<NodeId, uint64_t> last_crash_;  // the number of its event
  std::vector<FactEvent> history_;         // for closest_miss()
};

}  // namespace ordain::hosting
