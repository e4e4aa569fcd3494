#include "sim/scenario/story/server_words.h"

#include <algorithm>
#include <map>

#include "sim/base/strings.h"

namespace ordain {
namespace server_words {
namespace {

using Word = detail::ServerWords::Word;

At child_of(const At& at, size_t i) { return at.value.keys.empty() ? at.element(i) : at.key(i); }

void visit_words(const At& at, const std::function<void(const At&)>& visit) {
  if (at.value.is(Value::Kind::string)) visit(at);
  for (size_t i = 0; i < at.value.items.size(); ++i) visit_words(child_of(at, i), visit);
}

const Word* word_at(const std::vector<Word>& words, const At& at) {
  if (words.empty()) return nullptr;
  const std::string pointer = at.pointer();
  const auto found = std::find_if(words.begin(), words.end(),
                                  [&](const Word& word) { return word.pointer == pointer; });
  return found == words.end() ? nullptr : &*found;
}

// A large cluster has only its first and last stand-ins tried.
size_t next_stand_in(size_t index, size_t servers) {
  constexpr size_t kAtEachEnd = 32;
  return ++index == kAtEachEnd ? std::max(index, servers - kAtEachEnd) : index;
}

void report(const At& part, const Problem& problem, Reading& reading) {
  const std::string root = part.pointer();
  const Value* refused = problem.place.starts_with(root)
                             ? part.value.at_pointer(problem.place.substr(root.size()))
                             : nullptr;
  reading.problem(refused != nullptr ? At{*refused, nullptr, problem.place} : part, problem.message,
                  problem.allowed, problem.suggestion);
}

Value with_servers(const At& at, const std::vector<Word>& words, const Binding& binding) {
  if (const Word* word = word_at(words, at)) {
    Value names = Value::array();
    for (const NodeId server : binding.servers(word->ref.placeholder))
      names.items.push_back(Value::string(binding.nodes().name(server)));
    return names.items.size() == 1 ? names.items.front() : names;
  }
  Value out = at.value;
  out.items.clear();
  for (size_t i = 0; i < at.value.items.size(); ++i) {
    const Word* word = out.keys.empty() ? word_at(words, at.element(i)) : nullptr;
    if (word == nullptr) {
      out.items.push_back(with_servers(child_of(at, i), words, binding));
      continue;
    }
    for (const NodeId server : binding.servers(word->ref.placeholder)) {
      const std::string name = binding.nodes().name(server);
      const auto is_same = [&](const Value& other) { return other.text == name; };
      if (std::none_of(at.value.items.begin(), at.value.items.end(), is_same) &&
          std::none_of(out.items.begin(), out.items.end(), is_same))
        out.items.push_back(Value::string(name));
    }
  }
  return out;
}

}  // namespace
}  // namespace server_words

std::optional<NodeId> read_server_ref(const At& word, Reading& reading, uint32_t rank) {
  constexpr size_t kMostRefs = 100;
  detail::ServerWords* part = detail::ServerWords::of(reading).get();
  if (part == nullptr || !word.value.is(Value::Kind::string) ||
      reading.nodes().find(word.value.text))
    return std::nullopt;
  if (const auto* known = server_words::word_at(part->words, word)) return known->ref.placeholder;
  if (part->words.size() == kMostRefs) return std::nullopt;
  std::optional<ServerRef> ref = part->find_ref(word.value);
  if (!ref || reading.nodes().servers().empty()) return std::nullopt;
  ref->placeholder = NodeId(kFirstPlaceholder + static_cast<uint32_t>(part->words.size()));
  part->words.push_back({*ref, word.pointer(), rank});
  return ref->placeholder;
}

Reading trial_reading(const Reading& reading) {
  using detail::ServerWords;
  Reading out;
  out.set_nodes(reading.nodes());
  if (const ServerWords* part = ServerWords::in(reading))
    ServerWords::of(out) = std::make_shared<ServerWords>(ServerWords{part->find_ref, part->words});
  return out;
}

void check_servers(const At& at, const std::vector<NodeId>& nodes, Reading& reading,
                   ServerCheck check) {
  if (std::none_of(nodes.begin(), nodes.end(), is_placeholder)) {
    return detail::bind_example(
        at, {}, [&](Binding& binding) { check(nodes, binding); }, reading);
  }
  detail::ServerWords::of(reading)->checks.emplace_back(
      [nodes, check = std::move(check), pointer = at.pointer()](Binding& binding) {
        std::vector<NodeId> servers = nodes;
        binding.splice(servers);
        Binding own = binding;
        check(servers, own);
        std::optional<Problem> problem = own.problem();
        if (!problem) return;
        if (problem->place.empty()) problem->place = pointer;
        binding.refuse(*problem);
      });
}

std::function<std::string(const Binding&)> bound_text(const At& at, const Reading& reading,
                                                      std::string (*write)(const Value&)) {
  const detail::ServerWords* part = detail::ServerWords::in(reading);
  if (part == nullptr) return nullptr;
  std::vector<server_words::Word> words;
  server_words::visit_words(at, [&](const At& text) {
    if (const auto* word = server_words::word_at(part->words, text)) words.push_back(*word);
  });
  if (words.empty()) return nullptr;
  return [value = at.value, root = at.pointer(), words, write](const Binding& binding) {
    return write(server_words::with_servers({value, nullptr, root}, words, binding));
  };
}

namespace detail {

ServerRefs ServerWords::refs_of(const At& part, const Groups& nodes) const {
  ServerRefs out;
  std::multimap<uint32_t, ServerRef> by_rank;
  server_words::visit_words(part, [&](const At& text) {
    if (const std::optional<NodeId> node = nodes.find(text.value.text)) {
      out.written.push_back(*node);
    } else if (const Word* word = server_words::word_at(words, text)) {
      by_rank.emplace(word->rank, word->ref);
    }
  });
  out.refs.reserve(by_rank.size());
  for (const auto& [rank, ref] : by_rank) out.refs.push_back(ref);
  return out;
}

// A stand-in may be of the wrong kind, such as a master. The written servers are tried last.
void bind_example(const At& part, const ServerRefs& refs, const Unbound<void>& bind,
                  Reading& reading) {
  std::vector<NodeId> servers;
  if (!refs.refs.empty()) servers = reading.nodes().servers();
  std::stable_partition(servers.begin(), servers.end(),
                        [&](NodeId node) { return !is_listed(node, refs.written); });
  Problem refusal;
  for (size_t first = 0; first == 0 || first < servers.size();
       first = server_words::next_stand_in(first, servers.size())) {
    ServerSets stand_ins(refs.refs.size());
    for (size_t i = 0; i < stand_ins.size(); ++i)
      stand_ins[i] = {servers[(first + i) % servers.size()]};
    Binding binding(refs.refs, stand_ins, reading.nodes());
    bind(binding);
    const std::optional<Problem>& problem = binding.problem();
    if (!problem) return;
    if (first == 0) refusal = *problem;
  }
  server_words::report(part, refusal, reading);
}

}  // namespace detail
}  // namespace ordain
