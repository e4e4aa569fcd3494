#include "sim/program/declared_invariant.h"

#include <algorithm>
#include <bit>
#include <map>

#include "sim/fault/comparison.h"
#include "sim/program/causality.h"

namespace ordain::hosting {
namespace {

using Words = std::vector<uint64_t>;

uint64_t word_at(const FactEvent& event, uint32_t field) {
  return field == kReporterField ? event.node.value : event.fact.words[field];
}

bool passes(const FactFilter& filter, const FactEvent& event) {
  return event.fact.type == filter.type &&
         std::all_of(filter.where.begin(), filter.where.end(), [&](const FactCondition& condition) {
           return holds(word_at(event, condition.field), condition.comparison, condition.value);
         });
}

// A result below 0 wraps around, and so equals no integer field.
uint64_t bound_of(const FieldRelation& relation, const FactEvent& checked) {
  return word_at(checked, relation.checked) + static_cast<uint64_t>(relation.offset);
}

bool is_related(const FieldRelation& relation, uint64_t earlier, const FactEvent& checked) {
  const auto shift = static_cast<uint64_t>(std::max<int64_t>(-relation.offset, 0));
  return holds(earlier + shift, relation.comparison, bound_of(relation, checked) + shift);
}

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

  void add(const KeptReport& report, const Relations& relations) {
    reports_.push_back(report);
    const size_t end = reports_.size();
    for (size_t i = 0; i < relations.size(); ++i) {
      uint64_t least = word_at(report, relations[i].earlier), greatest = least;
      for (size_t width = 1; (end & width) == 0; width *= 2) {
        const Extremes& part = extremes_[(end - width - 1) * relations.size() + i];
        least = std::min(least, part.least);
        greatest = std::max(greatest, part.greatest);
      }
      extremes_.push_back({least, greatest});
    }
  }

  // Returns null if there is none. All reports must agree in the fields that have to be equal.
  const KeptReport* first_match(const Relations& relations, const FactEvent& checked) const {
    for (size_t at = 0; at < reports_.size();) {
      size_t width = std::bit_floor(reports_.size() - at);
      while (at % (2 * width) != 0 && width > 1) width /= 2;  // the widest block that begins here
      while (width > 1 && may_match(at + width, relations, checked)) width /= 2;
      const auto fits = [&](const FieldRelation& relation) {
        return is_related(relation, word_at(reports_[at], relation.earlier), checked);
      };
      if (width == 1 && std::all_of(relations.begin(), relations.end(), fits)) return &reports_[at];
      at += width;
    }
    return nullptr;
  }

 private:
  struct Extremes {
    uint64_t least = 0, greatest = 0;
  };

  bool may_match(size_t end, const Relations& relations, const FactEvent& checked) const {
    for (size_t i = 0; i < relations.size(); ++i) {
      const auto [least, greatest] = extremes_[(end - 1) * relations.size() + i];
      if (!is_related(relations[i], least, checked) && !is_related(relations[i], greatest, checked))
        return false;
    }
    return true;
  }

  std::vector<KeptReport> reports_;
  std::vector<Extremes> extremes_;  // for each report and relation, of the block that ends there
};

class DeclaredInvariant final : public PropertyOf<DeclaredInvariant> {
 public:
  DeclaredInvariant(std::shared_ptr<const Invariant> rule, std::vector<std::string> servers,
                    size_t members)
      : rule_(std::move(rule)),
        servers_(std::move(servers)),
        members_(members),
        causality_(static_cast<uint32_t>(servers_.size())),
        kept_(rule_->earlier.size()) {}

  std::string_view name() const override { return rule_->name; }

  std::vector<const FactType*> facts() const override {
    std::vector<const FactType*> out{rule_->type};
    const auto add = [&](const FactType* type) {
      if (std::find(out.begin(), out.end(), type) == out.end()) out.push_back(type);
    };
    for (const EarlierFact& earlier : rule_->earlier) {
      add(earlier.type);
      if (earlier.delivered) add(&kFactType<CausalStep>);
    }
    return out;
  }

  void on_fact(const FactEvent& event, Report& report) override {
    if (event.fact.is<CausalStep>())
      return causality_.take(event.fact.as<CausalStep>(), event.node);
    if (passes(*rule_, event)) check(event, report);
    for (size_t i = 0; i < kept_.size(); ++i) {
      if (passes(rule_->earlier[i], event)) keep(i, event);
    }
  }

  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& place,
                    Report& /*report*/) override {
    if (change != Lifecycle::crashed) return;
    causality_.crash(node);
    last_crash_[node] = place.event;
    if (!rule_->forget_at_crash) return;
    for (auto& by_key : kept_) {
      for (auto& entry : by_key) entry.second.erase(node);
    }
  }

 private:
  using Kept = KeptReport;
  // The first matching report of each server.
  struct Matches {
    std::map<NodeId, const Kept*> counted, undelivered;
  };

  void keep(size_t index, const FactEvent& event) {
    Words key;
    for (const FieldRelation& relation : rule_->earlier[index].relations) {
      if (relation.comparison == Comparison::equal) key.push_back(word_at(event, relation.earlier));
    }
    ReportIndex& reports = kept_[index][key][event.node];
    if (reports.ends_with(event)) return;
    if (!rule_->compared.empty()) reports = {};
    reports.add({event, causality_.now(event.node), reports_++}, rule_->earlier[index].relations);
  }

  size_t servers_needed(const EarlierFact& wanted) const {
    if (wanted.from == EarlierFact::From::count) return wanted.count;
    return wanted.from == EarlierFact::From::all ? members_ : members_ / 2 + 1;
  }

  bool contradicts(const FactEvent& earlier, const FactEvent& checked) const {
    for (const uint32_t field : rule_->compared) {
      const uint64_t before = word_at(earlier, field), now = word_at(checked, field);
      if (before != now) return rule_->kind == Invariant::Kind::one || now < before;
    }
    return rule_->kind == Invariant::Kind::increases;
  }

  Matches find_matches(size_t index, const FactEvent& checked) const {
    const EarlierFact& wanted = rule_->earlier[index];
    Words key;
    for (const FieldRelation& relation : wanted.relations) {
      if (relation.comparison == Comparison::equal) key.push_back(bound_of(relation, checked));
    }
    Matches out;
    const auto reports = kept_[index].find(key);
    if (reports == kept_[index].end()) return out;
    // If a server's first match is undelivered, so are its later ones.
    std::map<uint64_t, const Kept*> firsts;
    for (const auto& [node, own] : reports->second) {
      if (const Kept* first = own.first_match(wanted.relations, checked))
        firsts[first->number] = first;
    }
    for (const auto& [number, first] : firsts) {
      const Kept& kept = *first;
      if (!rule_->compared.empty() && !contradicts(kept, checked)) continue;
      if (wanted.from != EarlierFact::From::count && kept.node.value >= members_) continue;
      const bool counts = !wanted.delivered || causality_.has_reached(kept.turn, checked.node);
      (counts ? out.counted : out.undelivered).try_emplace(kept.node, &kept);
      if (out.counted.size() == servers_needed(wanted)) break;
    }
    return out;
  }

  // Every kind but `needs` is violated by a match.
  void check(const FactEvent& event, Report& report) const {
    const bool needs = rule_->kind == Invariant::Kind::needs;
    std::map<size_t, Matches> evidence;
    for (size_t i = 0; i < kept_.size() && (needs || evidence.empty()); ++i) {
      Matches found = find_matches(i, event);
      const bool suffices = found.counted.size() == servers_needed(rule_->earlier[i]);
      if (needs && suffices) return;
      if (needs || suffices) evidence.emplace(i, std::move(found));
    }
    if (evidence.empty()) return;
    Violation out{rule_->name, "", event.event, event.time, event.node};
    std::vector<std::string> clauses;
    for (const auto& [index, found] : evidence) {
      if (needs) clauses.push_back(shortfall_text(rule_->earlier[index], found, event));
      for (const auto& entry : found.undelivered) out.witnesses.push_back(entry.second->event);
      for (const auto& entry : found.counted) {
        out.witnesses.push_back(entry.second->event);
        if (!needs) clauses.push_back(conflict_text(*entry.second, event));
      }
    }
    std::sort(out.witnesses.begin(), out.witnesses.end());
    out.reason = servers_[event.node.value] + " reported " + fact_text(event) + ", but " +
                 join(clauses, ", and ");
    report.add(std::move(out));
  }

  // "ballot 3", or "ballot > 3".
  std::string condition_text(const DeclaredFact& type, const FactCondition& condition) const {
    const DeclaredField& field = field_at(type, condition.field);
    std::string out = field.name + ' ';
    if (condition.comparison != Comparison::equal) {
      out.append(kComparisonSigns[static_cast<size_t>(condition.comparison)]).append(" ");
    }
    if (field.type == DeclaredField::Type::server) return out + servers_[condition.value];
    if (field.type == DeclaredField::Type::integer) {
      return out + std::to_string(static_cast<int64_t>(condition.value));
    }
    JsonWriter writer(out);
    write_word(writer, field, condition.value);
    return out;
  }

  std::string filter_text(const FactFilter& filter) const {
    std::string fields;
    for (const FactCondition& condition : filter.where) {
      fields += (fields.empty() ? "" : ", ") + condition_text(*filter.type, condition);
    }
    return filter.type->own_name + (fields.empty() ? "" : " (" + fields + ')');
  }

  std::string fact_text(const FactEvent& event) const {
    FactFilter exact{static_cast<const DeclaredFact*>(event.fact.type)};
    for (uint32_t i = 0; i < exact.type->fields; ++i) {
      exact.where.push_back({i, Comparison::equal, event.fact.words[i]});
    }
    return filter_text(exact);
  }

  std::string conflict_text(const Kept& earlier, const FactEvent& checked) const {
    const bool is_own = earlier.node == checked.node;
    const auto crash = last_crash_.find(earlier.node);
    const bool restarted = is_own && crash != last_crash_.end() && crash->second > earlier.event;
    return (is_own ? "it" : servers_[earlier.node.value]) + " had reported " + fact_text(earlier) +
           (restarted ? " before it crashed" : "");
  }

  std::string server_list(const std::map<NodeId, const Kept*>& reports) const {
    std::string out;
    for (const auto& entry : reports)
      out += (out.empty() ? "" : ", ") + servers_[entry.first.value];
    return out;
  }

  std::string shortfall_text(const EarlierFact& wanted, const Matches& found,
                             const FactEvent& checked) const {
    FactFilter sought{wanted.type, wanted.where};
    std::string subject = "no server had";
    for (const FieldRelation& relation : wanted.relations) {
      const uint64_t bound = bound_of(relation, checked);
      if (relation.earlier == kReporterField && relation.comparison == Comparison::equal) {
        subject = (bound == checked.node.value ? "it" : servers_[bound]) + " had not";
      } else {
        sought.where.push_back({relation.earlier, relation.comparison, bound});
      }
    }
    const size_t needed = servers_needed(wanted);
    const std::string quorum =
        needed > 1 ? "; " + std::to_string(needed) + " servers are needed" : "";
    if (!found.undelivered.empty()) {
      return "no message can have shown it that " + server_list(found.undelivered) +
             " had reported " + filter_text(sought) + quorum +
             (found.counted.empty() ? ""
                                    : ", and it can know only of " + server_list(found.counted));
    }
    if (!found.counted.empty()) subject = "only " + server_list(found.counted) + " had";
    const bool forgot = rule_->forget_at_crash && !last_crash_.empty();
    return subject + " reported " + filter_text(sought) + (forgot ? " since starting" : "") +
           quorum;
  }

  std::shared_ptr<const Invariant> rule_;
  std::vector<std::string> servers_;
  size_t members_;  // the first so many form majorities
  Causality causality_;
  // For each of the rule's earlier facts: its reports, by the fields that must be equal.
  std::vector<std::map<Words, std::map<NodeId, ReportIndex>>> kept_;
  uint64_t reports_ = 0;
  std::map<NodeId, uint64_t> last_crash_;  // the number of its event
};

}  // namespace

Additions declared_additions(const std::shared_ptr<const Declarations>& declarations,
                             const std::vector<std::string>& servers,
                             const std::vector<std::string>& others) {
  std::vector<std::string> names = servers;
  names.insert(names.end(), others.begin(), others.end());
  const size_t members = servers.size();
  Additions out{{declarations->facts.begin(), declarations->facts.end()}};
  for (const Invariant& invariant : declarations->invariants) {
    const std::shared_ptr<const Invariant> rule(declarations, &invariant);
    out.properties.push_back(
        {rule->name, rule->about, PropertyKind::always, [rule, names, members](const ClusterPlan&) {
           return std::make_unique<DeclaredInvariant>(rule, names, members);
         }});
  }
  return out;
}

}  // namespace ordain::hosting
