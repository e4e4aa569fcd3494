#include "sim/scenario/late_text.h"

#include <algorithm>

#include "sim/base/strings.h"

namespace ordain {
namespace {

At child_of(const At& at, size_t i) { return at.value.keys.empty() ? at.element(i) : at.key(i); }

void visit_words(const At& at, const std::function<void(const At&)>& visit) {
  if (at.value.is(Value::Kind::string)) visit(at);
  for (size_t i = 0; i < at.value.items.size(); ++i) visit_words(child_of(at, i), visit);
}

}  // namespace

LateText::LateText(const At& part, const Groups& nodes, const FindRef& find_ref, const Read& read)
    : text_(part.value), example_(part.value), root_(part.pointer()) {
  constexpr size_t kMostCandidates = 100, kMostTrials = 32;
  struct Candidate {
    ServerRef ref;
    std::string pointer, list;  // a reader may refuse a list as a whole
  };
  std::vector<Candidate> candidates;
  visit_words({text_, nullptr, root_}, [&](const At& word) {
    if (const std::optional<NodeId> node = nodes.find(word.value.text))
      return refs_.written.push_back(*node);
    if (candidates.size() == kMostCandidates) return;
    const bool is_item = word.parent != nullptr && word.parent->value.keys.empty();
    if (std::optional<ServerRef> ref = find_ref(word.value))
      candidates.push_back({*ref, word.pointer(), (is_item ? *word.parent : word).pointer()});
  });
  if (candidates.empty() || nodes.servers().empty()) return;
  // One error may hide another, and a stand-in may be of the wrong kind, such as a master.
  size_t first = 0;
  std::set<std::string> accepted;  // the pointers at which the reader has taken a stand-in
  for (size_t trials = 0;; ++trials) {
    Reading trial;
    trial.set_nodes(nodes);
    read({example_, nullptr, root_}, trial);
    if (trial.clean()) return;
    for (const std::string& pointer : pointers_) {
      if (!trial.has_problem_at(pointer)) accepted.insert(pointer);
    }
    if (trials == kMostTrials) break;
    const size_t refused = std::erase_if(candidates, [&](const Candidate& one) {
      if (!trial.has_problem_at(one.pointer) && !trial.has_problem_at(one.list)) return false;
      refs_.refs.push_back(one.ref);
      pointers_.push_back(one.pointer);
      return true;
    });
    if (refused == 0 && (pointers_.empty() || first + 1 == nodes.servers().size())) break;
    if (refused == 0) ++first;
    example_ = with(stand_ins(nodes, first), nodes);
  }
  keep_refs_at(accepted);
  example_ = with(stand_ins(nodes, first), nodes);
}

void LateText::keep_refs_at(const std::set<std::string>& pointers) {
  for (auto i = std::ssize(pointers_); i-- > 0;) {
    if (pointers.contains(pointers_[i])) continue;
    pointers_.erase(pointers_.begin() + i);
    refs_.refs.erase(refs_.refs.begin() + i);
  }
}

ServerSets LateText::stand_ins(const Groups& nodes, size_t first) const {
  std::vector<NodeId> servers = nodes.servers();
  std::stable_partition(servers.begin(), servers.end(),
                        [&](NodeId node) { return !is_listed(node, refs_.written); });
  ServerSets out(pointers_.size());
  for (size_t i = 0; i < out.size(); ++i) out[i] = {servers[(first + i) % servers.size()]};
  return out;
}

Value LateText::with(const ServerSets& servers, const Groups& nodes) const {
  return replaced({text_, nullptr, root_}, servers, nodes);
}

// In a list, a word gives way to those of its servers that the list lacks.
Value LateText::replaced(const At& at, const ServerSets& servers, const Groups& nodes) const {
  Value out = at.value;
  const auto ref = std::find(pointers_.begin(), pointers_.end(), at.pointer());
  if (ref != pointers_.end()) {
    Value names = Value::array();
    for (const NodeId server : servers.at(ref - pointers_.begin()))
      names.items.emplace_back(out).text = nodes.name(server);
    return names.items.size() == 1 ? names.items.front() : names;
  }
  out.items.clear();
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    const At child = child_of(at, i);
    Value item = replaced(child, servers, nodes);
    if (!out.keys.empty() || !is_listed(child.pointer(), pointers_)) {
      out.items.push_back(std::move(item));
      continue;
    }
    for (const Value& name : item.items.empty() ? std::vector{item} : item.items) {
      const auto is_same = [&](const Value& other) { return other.text == name.text; };
      if (std::none_of(at.value.items.begin(), at.value.items.end(), is_same) &&
          std::none_of(out.items.begin(), out.items.end(), is_same))
        out.items.push_back(name);
    }
  }
  return out;
}

}  // namespace ordain
