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

// A large cluster has only its first and last stand-ins tried. The written servers come last.
size_t next_stand_in(size_t index, size_t servers) {
  constexpr size_t kAtEachEnd = 32;
  return ++index == kAtEachEnd ? std::max(index, servers - kAtEachEnd) : index;
}

bool quotes(const Reading& trial, const std::string& word) {
  const std::vector<Problem> problems = trial.problems();
  return std::any_of(problems.begin(), problems.end(), [&](const Problem& problem) {
    return problem.message.find('"' + word + '"') != std::string::npos;
  });
}

}  // namespace

LateText::LateText(const At& part, const Groups& nodes, const FindRef& find_ref, const Read& read)
    : text_(part.value), example_(part.value), root_(part.pointer()) {
  constexpr size_t kMostCandidates = 100;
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
  size_t best = 0, fewest_errors = SIZE_MAX;
  for (size_t first = 0; first < nodes.servers().size();) {
    const Reading trial = try_example(stand_ins(nodes, first), nodes, read);
    if (trial.clean()) return;
    const size_t refused = std::erase_if(candidates, [&](const Candidate& one) {
      if (!trial.has_problem_at(one.pointer) && !trial.has_problem_at(one.list)) return false;
      refs_.refs.push_back(one.ref);
      pointers_.push_back(one.pointer);
      return true;
    });
    if (pointers_.empty()) return;
    if (refused > 0) continue;
    if (trial.count() < fewest_errors) {
      best = first;
      fewest_errors = trial.count();
    }
    first = next_stand_in(first, nodes.servers().size());
  }
  set_refused_example(stand_ins(nodes, best), nodes, read);
}

Reading LateText::try_example(const ServerSets& servers, const Groups& nodes, const Read& read) {
  example_ = with(servers, nodes);
  Reading trial;
  trial.set_nodes(nodes);
  read({example_, nullptr, root_}, trial);
  return trial;
}

// A word stays as it was written if its error would quote the stand-in.
void LateText::set_refused_example(ServerSets servers, const Groups& nodes, const Read& read) {
  const Reading trial = try_example(servers, nodes, read);
  for (auto i = std::ssize(servers); i-- > 0;) {
    if (!trial.has_problem_at(pointers_[i]) || !quotes(trial, nodes.name(servers[i].front())))
      continue;
    servers.erase(servers.begin() + i);
    pointers_.erase(pointers_.begin() + i);
    refs_.refs.erase(refs_.refs.begin() + i);
  }
  example_ = with(servers, nodes);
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
