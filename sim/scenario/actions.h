// Registers the actions that the entries of a story ("events") can ask of a protocol:
//
//   add_action(protocol.actions,
//              {.name = "propose",
//               .about = "proposes a value, and returns the chosen one",
//               .example = R"({"propose": "red", "to": "n1", "expect": "red"})",
//               .read = [](ActionReader& in) { return in.value(in.argument()); },
//               .returns = ActionReturns::values});
//
// sim/core/action_call.h describes the node's part.
#pragma once

#include <array>

#include "sim/core/action_call.h"
#include "sim/scenario/protocol.h"

namespace ordain {

// Reads one entry. Each function reports bad input, and then returns a harmless value.
class ActionReader {
 public:
  virtual ~ActionReader() = default;

  virtual const At& argument() const = 0;                            // under the action's name
  virtual std::optional<At> option(std::string_view key) const = 0;  // one of ActionSpec::options
  virtual const ClusterPlan& plan() const = 0;                       // without `config` so far
  virtual Reading& reading() = 0;
  // Reports "expected WHAT, got ...", with the action's example.
  virtual void expected(const At& at, const std::string& what) = 0;

  // Different texts are different keys. "k3" is key 3, and so is 3 in a story without "k3". Other
  // words get the unused keys from 0, in the order of their first use.
  virtual uint64_t key(const At& at) = 0;
  virtual uint64_t member_key(const At& object, size_t index) = 0;
  // A word gets a large number. Ordain prints the words for such numbers, and for "k0".
  virtual int64_t value(const At& at) = 0;
  // Reads a value that the action compares and does not write. Only those repeat in drawn stories.
  virtual int64_t compared_value(const At& at) = 0;
  // Reads a server's name, or a group's if the servers are groups.
  virtual NodeId server(const At& at) = 0;
  // Also accepts a role or an earlier entry's name, and sets ActionCall::subject. Returns that,
  // which is invalid until the run for a role or name.
  virtual NodeId subject(const At& at) = 0;
  // The same for one server or a list of them. It sets ActionCall::subject or ActionCall::subjects.
  virtual void subjects(const At& at) = 0;
  // Replaces the entry's text in timelines, which by default is made from its JSON.
  virtual void set_text(std::string text) = 0;
  // Replaces ActionSpec::performer for this entry.
  virtual void set_performer(Performer /*performer*/) {}

  // Returns the elements of a list.
  std::vector<At> list(const At& at);
  // Returns the members of an object such as {"x": 1, "y": 2}, whose names it reads with key().
  std::vector<std::pair<uint64_t, At>> members(const At& at);
  // Returns those members of an object that have these names, and refuses any other.
  template <class... Name>
  std::array<std::optional<At>, sizeof...(Name)> fields(const At& at, const Name&... names) {
    check_fields(at, {names...});
    return {field(at, names)...};
  }

 private:
  void check_fields(const At& at, const std::vector<std::string>& names);
  static std::optional<At> field(const At& at, std::string_view name);
};

struct ActionSpec {
  std::string name;
  std::string about;
  std::string example;                            // a whole entry
  std::function<std::any(ActionReader&)> read{};  // the result must not hold a Payload
  ActionReturns returns = ActionReturns::nothing;
  std::vector<std::string> statuses{"ok"};  // the first is success
  Performer performer = Performer::client;
  std::vector<NamedEntry> options{};  // further keys; a client's action also has "to" and "client"
  Duration timeout = kStoryTimeout;
  // The cluster is built for its argument, so a playground takes only the offered ones, in order.
  bool is_prepared = false;
  // Returns an object with the settings that the plan's story gets unless "config" has them.
  Value (*defaults)(const ClusterPlan&) = nullptr;
  // A continuation may also give it to a client with a workload. That client's on_action() must end
  // its operation in progress as indeterminate, and postpone its next one.
  bool interrupts = false;
  bool needs_new_value = false;  // in a continuation, because the checkers identify a write by it
  std::string
      input{};  // the option with a prepared action's text, which a playground's user may edit
  // A campaign draws stories from the examples, with other keys, values and servers. These further
  // ones show what it cannot draw, such as the names of jobs.
  std::vector<std::string> more_examples{};
  // Returns why correct code never responds to this one of entry_calls(), even without faults, or
  // "". Drawn stories leave such a call out. Null: every call gets a response.
  std::string (*why_unanswered)(const ClusterPlan&, size_t call) = nullptr;
  // For an action that only changes what its performer does later: returns whether this fact of the
  // performer shows the change. Without such a fact, the entry is not exercised.
  bool (*shows_effect)(const Fact&) = nullptr;
  std::string without_effect{};  // the reason for that, after the performer's name: "never voted"
  // For an action that adds its subjects to the cluster: returns whether this server starts outside
  // it. An entry that addresses the server before it is added gets a warning.
  bool (*starts_outside)(const ClusterPlan&, NodeId server) = nullptr;
};

// The list is a protocol's, or a workload's if the action needs that workload.
void add_action(ActionList& list, ActionSpec action);

// Returns the protocol's actions and those of its workloads, each name once.
ActionList all_actions(const Protocol& protocol);

// Returns the actions of the plan's story, in the file's order. A node given by role is invalid.
// For a playground, it returns the offered actions instead, on which alone the cluster may depend.
std::vector<ActionCall> story_calls(const ClusterPlan& plan);
// Returns the actions of the entries, also for a playground. Use it only to check them.
std::vector<ActionCall> entry_calls(const ClusterPlan& plan);
bool is_playground(const ClusterPlan& plan);
// Returns one more than the highest key of the plan's story, or 0.
uint64_t story_key_count(const ClusterPlan& plan);

}  // namespace ordain
