// Reads the names and roles in a part of a story's entry (sim/story/late_servers.h).
#pragma once

#include <utility>

#include "sim/scenario/reading.h"
#include "sim/story/late_servers.h"

namespace ordain {

// Returns the placeholder for a name or role, which the run must then find. Returns none for any
// other value, and outside a story. A reader asks only when it would otherwise refuse the word. So
// nodes, the story's keys and values, and a state's "role": "leader" take precedence.
// A part's refs are ordered by `rank`, and then as written. That order names their random choices.
std::optional<NodeId> read_server_ref(const At& word, Reading& reading, uint32_t rank = 0);

// Returns a reading in which words mean the same. Its problems, placeholders and checks are
// discarded, so read the chosen alternative again.
Reading trial_reading(const Reading& reading);

// Runs a check of `nodes` now, or at each binding if one of them is a placeholder. The check must
// own what it uses, and reports to `Binding::refuse`.
using ServerCheck = std::function<void(const std::vector<NodeId>&, Binding&)>;
void check_servers(const At& at, const std::vector<NodeId>& nodes, Reading& reading,
                   ServerCheck check);

// Returns a function that writes a value, with servers for the names and roles that
// have been read in it. Returns null if it has none.
std::function<std::string(const Binding&)> bound_text(
    const At& at, const Reading& reading, std::string (*write)(const Value&) = write_value_inline);

// A part that has been read. Given its servers, it returns a value without placeholders.
template <class Part>
using Unbound = std::function<Part(Binding&)>;

namespace detail {

// What the readers of one part have registered.
class ServerWords {
 public:
  struct Word {
    ServerRef ref;
    std::string pointer;
    uint32_t rank = 0;
  };
  using FindRef = std::function<std::optional<ServerRef>(const Value& word)>;

  static std::shared_ptr<ServerWords>& of(Reading& reading) { return reading.server_words_; }
  static const ServerWords* in(const Reading& reading) { return reading.server_words_.get(); }

  ServerRefs refs_of(const At& part, const Groups& nodes) const;

  FindRef find_ref{};
  std::vector<Word> words{};
  std::vector<Unbound<void>> checks{};
};

// Calls `bind` with arbitrary servers until they fit. Reports the first refusal if none do.
void bind_example(const At& part, const ServerRefs& refs, const Unbound<void>& bind,
                  Reading& reading);

}  // namespace detail

// Calls `read`, whose readers then accept the words that `find_ref` knows. The result keeps
// `nodes`.
template <class Part>
LatePart<Part> read_late_part(const At& at, const detail::ServerWords::FindRef& find_ref,
                              const std::shared_ptr<const Groups>& nodes, Reading& reading,
                              const std::function<Unbound<Part>()>& read) {
  using detail::ServerWords;
  const size_t before = reading.count();
  ServerWords::of(reading) = std::make_shared<ServerWords>(ServerWords{find_ref});
  Unbound<Part> part = read();
  const std::shared_ptr<ServerWords> found = std::exchange(ServerWords::of(reading), nullptr);
  const auto make = [part = std::move(part), checks = std::move(found->checks)](Binding& binding) {
    for (const Unbound<void>& check : checks) check(binding);
    return std::make_shared<const Part>(part(binding));
  };
  LatePart<Part> out{found->refs_of(at, reading.nodes())};
  // A refusal of a part with errors may only be their consequence.
  std::optional<Reading> ignored;
  if (reading.count() > before) ignored = trial_reading(reading);
  detail::bind_example(
      at, out, [&](Binding& binding) { out.example = make(binding); },
      ignored ? *ignored : reading);
  if (out.refs.empty()) return out;
  out.bind = [make, nodes, refs = out.refs](const ServerSets& servers) -> BoundPart<Part> {
    Binding binding(refs, servers, *nodes);
    const std::shared_ptr<const Part> bound = make(binding);
    return {binding.problem() ? nullptr : bound, binding.explanation(), servers};
  };
  return out;
}

}  // namespace ordain
