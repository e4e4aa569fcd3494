#include "sim/program/declared_matches.h"

#include <algorithm>
#include <bit>

#include "sim/fault/comparison.h"

namespace ordain::hosting {
namespace {

// A result below 0 wraps around, and so equals no integer field.
uint64_t bound_of(const FieldRelation& relation, const FactEvent& checked) {
  return word_at(checked, relation.checked) + static_cast<uint64_t>(relation.offset);
}

bool is_related(const FieldRelation& relation, uint64_t earlier, const FactEvent& checked) {
  const auto shift = static_cast<uint64_t>(std::max<int64_t>(-relation.offset, 0));
  return holds(earlier + shift, relation.comparison, bound_of(relation, checked) + shift);
}

// Returns a bit for each field that does not match. The reporter and the first fields have the
// highest bits, because they usually say what a fact is about.
uint32_t mismatched_fields(const EarlierFact& wanted, const FactEvent& report,
                           const FactEvent& checked) {
  uint32_t out = 0;
  const auto add = [&](uint32_t field) {
    out |= 1U << (field == kReporterField ? field : kReporterField - 1 - field);
  };
  for (const FactCondition& each : wanted.where) {
    if (!holds(word_at(report, each.field), each.comparison, each.value)) add(each.field);
  }
  for (const FieldRelation& each : wanted.relations) {
    if (!is_related(each, word_at(report, each.earlier), checked)) add(each.earlier);
  }
  return out;
}

}  // namespace

void ReportIndex::add(const KeptReport& report, const Relations& relations) {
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

const KeptReport* ReportIndex::first_match(const Relations& relations,
                                           const FactEvent& checked) const {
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

bool ReportIndex::may_match(size_t end, const Relations& relations,
                            const FactEvent& checked) const {
  for (size_t i = 0; i < relations.size(); ++i) {
    const auto [least, greatest] = extremes_[(end - 1) * relations.size() + i];
    if (!is_related(relations[i], least, checked) && !is_related(relations[i], greatest, checked))
      return false;
  }
  return true;
}

FactWords offered_key(const EarlierFact& wanted, const FactEvent& report) {
  FactWords key;
  for (const FieldRelation& relation : wanted.relations) {
    if (relation.comparison == Comparison::equal) key.push_back(word_at(report, relation.earlier));
  }
  return key;
}

FactWords sought_key(const EarlierFact& wanted, const FactEvent& checked) {
  FactWords key;
  for (const FieldRelation& relation : wanted.relations) {
    if (relation.comparison == Comparison::equal) key.push_back(bound_of(relation, checked));
  }
  return key;
}

DeclaredMatches::DeclaredMatches(std::shared_ptr<const DeclaredRule> rule)
    : rule_(std::move(rule)),
      causality_(static_cast<uint32_t>(rule_->servers.size())),
      kept_(rule_->earlier.size()) {}

std::vector<const FactType*> DeclaredMatches::facts() const {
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

void DeclaredMatches::take(const FactEvent& event) {
  if (event.fact.is<CausalStep>()) return causality_.take(event.fact.as<CausalStep>(), event.node);
  for (size_t i = 0; i < kept_.size(); ++i) {
    if (passes(rule_->earlier[i], event)) keep(i, event);
  }
  if (rule_->kind == Invariant::Kind::needs || rule_->kind == Invariant::Kind::eventually) {
    history_.push_back(event);
  }
}

void DeclaredMatches::crash(NodeId node, uint64_t event) {
  causality_.crash(node);
  last_crash_[node] = event;
  if (!rule_->forget_at_crash) return;
  for (auto& by_key : kept_) {
    for (auto& entry : by_key) entry.second.erase(node);
  }
}

bool DeclaredMatches::has_match(const FactEvent& checked) const {
  for (size_t i = 0; i < kept_.size(); ++i) {
    if (find_matches(i, checked).counted.size() == servers_needed(rule_->earlier[i])) return true;
  }
  return false;
}

DeclaredMatches::Explanation DeclaredMatches::explain_match(const FactEvent& checked) const {
  Explanation out;
  for (size_t i = 0; i < kept_.size() && out.text.empty(); ++i) {
    const Matches found = find_matches(i, checked);
    if (found.counted.size() != servers_needed(rule_->earlier[i])) continue;
    for (const auto& [node, report] : found.counted) {
      out.witnesses.push_back(report->event);
      out.text += (out.text.empty() ? "" : ", and ") + conflict_text(*report, checked);
    }
  }
  std::sort(out.witnesses.begin(), out.witnesses.end());
  return out;
}

DeclaredMatches::Explanation DeclaredMatches::explain_lack(const FactEvent& checked) const {
  Explanation out;
  const FactEvent* closest = nullptr;
  for (size_t i = 0; i < kept_.size(); ++i) {
    const Matches found = find_matches(i, checked);
    out.text += (i == 0 ? "" : ", and ") + shortfall_text(rule_->earlier[i], found, checked);
    for (const auto& [node, report] : found.undelivered) out.witnesses.push_back(report->event);
    for (const auto& [node, report] : found.counted) out.witnesses.push_back(report->event);
    if (closest == nullptr) closest = closest_miss(rule_->earlier[i], found, checked);
  }
  if (closest != nullptr) {
    out.text += "; the closest match is that " + rule_->report_text(*closest);
    out.witnesses.push_back(closest->event);
  }
  std::sort(out.witnesses.begin(), out.witnesses.end());
  return out;
}

// Returns null if there is none, or if only a message is missing.
const FactEvent* DeclaredMatches::closest_miss(const EarlierFact& wanted, const Matches& found,
                                               const FactEvent& checked) const {
  if (!found.undelivered.empty()) return nullptr;
  const FactEvent* out = nullptr;
  uint32_t least = UINT32_MAX;
  for (const FactEvent& report : history_) {
    if (report.fact.type != wanted.type || report.event == checked.event) continue;
    const uint32_t distance = mismatched_fields(wanted, report, checked);
    if (distance == 0 || distance > least || found.counted.contains(report.node)) continue;
    least = distance;
    out = &report;
  }
  return out;
}

void DeclaredMatches::keep(size_t index, const FactEvent& event) {
  ReportIndex& reports = kept_[index][offered_key(rule_->earlier[index], event)][event.node];
  if (reports.ends_with(event)) return;
  if (!rule_->compared.empty()) reports = {};
  reports.add({event, causality_.now(event.node), reports_++}, rule_->earlier[index].relations);
}

size_t DeclaredMatches::servers_needed(const EarlierFact& wanted) const {
  if (wanted.from == EarlierFact::From::count) return wanted.count;
  return wanted.from == EarlierFact::From::all ? rule_->members : rule_->members / 2 + 1;
}

bool DeclaredMatches::contradicts(const FactEvent& earlier, const FactEvent& checked) const {
  for (const uint32_t field : rule_->compared) {
    const uint64_t before = word_at(earlier, field), now = word_at(checked, field);
    if (before != now) return rule_->kind == Invariant::Kind::one || now < before;
  }
  return rule_->kind == Invariant::Kind::increases;
}

DeclaredMatches::Matches DeclaredMatches::find_matches(size_t index,
                                                       const FactEvent& checked) const {
  const EarlierFact& wanted = rule_->earlier[index];
  Matches out;
  const auto reports = kept_[index].find(sought_key(wanted, checked));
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
    if (wanted.from != EarlierFact::From::count && kept.node.value >= rule_->members) continue;
    const bool counts = !wanted.delivered || causality_.has_reached(kept.turn, checked.node);
    (counts ? out.counted : out.undelivered).try_emplace(kept.node, &kept);
    if (out.counted.size() == servers_needed(wanted)) break;
  }
  return out;
}

std::string DeclaredMatches::conflict_text(const Kept& earlier, const FactEvent& checked) const {
  const bool is_own = earlier.node == checked.node;
  const auto crash = last_crash_.find(earlier.node);
  const bool restarted = is_own && crash != last_crash_.end() && crash->second > earlier.event;
  return (is_own ? "it" : rule_->servers[earlier.node.value]) + " had reported " +
         rule_->fact_text(earlier) + (restarted ? ", before it crashed" : "");
}

std::string DeclaredMatches::server_list(const std::map<NodeId, const Kept*>& reports) const {
  std::string out;
  for (const auto& entry : reports)
    out += (out.empty() ? "" : ", ") + rule_->servers[entry.first.value];
  return out;
}

std::string DeclaredMatches::shortfall_text(const EarlierFact& wanted, const Matches& found,
                                            const FactEvent& checked) const {
  FactFilter sought{wanted.type, wanted.where};
  std::string subject = wanted.is_from_driver ? "the driver had not" : "no server had";
  for (const FieldRelation& relation : wanted.relations) {
    const uint64_t bound = bound_of(relation, checked);
    if (relation.earlier == kReporterField && relation.comparison == Comparison::equal) {
      subject = (bound == checked.node.value ? "it" : rule_->servers[bound]) + " had not";
    } else {
      sought.where.push_back({relation.earlier, relation.comparison, bound});
    }
  }
  const size_t needed = servers_needed(wanted);
  const std::string quorum =
      needed > 1 ? "; " + std::to_string(needed) + " servers are needed" : "";
  if (!found.undelivered.empty()) {
    return "no message can have shown it that " + server_list(found.undelivered) +
           " had reported " + rule_->filter_text(sought) + quorum +
           (found.counted.empty() ? "" : ", and it can know only of " + server_list(found.counted));
  }
  if (!found.counted.empty()) subject = "only " + server_list(found.counted) + " had";
  const bool forgot = rule_->forget_at_crash && !last_crash_.empty();
  return subject + " reported " + rule_->filter_text(sought) + (forgot ? " since starting" : "") +
         quorum;
}

}  // namespace ordain::hosting
