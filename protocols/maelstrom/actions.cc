#include "protocols/maelstrom/actions.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/story/story.h"

namespace ordain::maelstrom {
namespace actions {
namespace {

using check::NamedCall;
using enum ActionReturns;

Datum key_at(ActionReader& in, const At& at) { return static_cast<int64_t>(in.key(at)); }

Datum part(const char* f, const Datum& key, const Datum& value = {}) {
  return Datum::vector({Datum::keyword(f), key, value});
}

// Reads {"x": 1}. The result's `f` is the action's name.
NamedCall read_pair(ActionReader& in, const std::string& action) {
  const At& at = in.argument();
  if (at.value.keys.size() != 1) {
    in.expected(at, "one key with its value");
    return {};
  }
  const std::string &key = at.value.keys[0].name, &value = at.value.items[0].text;
  in.set_text(action + " " + (action == "put" ? key + " = " + value : value + " to " + key));
  return {action, static_cast<int64_t>(in.member_key(at, 0)), in.value(at.key(0))};
}

NamedCall read_cas(ActionReader& in) {
  const At& at = in.argument();
  if (at.value.keys.size() != 1 || !at.value.items[0].is(Value::Kind::array) ||
      at.value.items[0].items.size() != 2) {
    in.expected(at, "one key with its old and new value");
    return {};
  }
  const At both = at.key(0);
  in.set_text("cas " + at.value.keys[0].name + " from " + both.value.items[0].text + " to " +
              both.value.items[1].text);
  return {"cas", static_cast<int64_t>(in.member_key(at, 0)),
          Datum::vector({in.compared_value(both.element(0)), in.value(both.element(1))})};
}

NamedCall read_transaction(ActionReader& in, bool has_lists) {
  const At& at = in.argument();
  const std::string update = has_lists ? "append" : "write";
  std::vector<Datum> parts;
  std::vector<std::string> read_keys;
  for (size_t i = 0; i < at.value.keys.size(); ++i) {
    const At list = at.key(i);
    const std::string& verb = at.value.keys[i].name;
    const bool reads = verb == "read" && list.value.is(Value::Kind::array);
    if (!reads && (verb != update || !list.value.is(Value::Kind::object))) {
      parts.clear();
      break;
    }
    for (size_t k = 0; k < list.value.items.size(); ++k) {
      if (reads) {
        read_keys.push_back(list.value.items[k].text);
        parts.push_back(part("r", key_at(in, list.element(k))));
      } else {
        const auto key = static_cast<int64_t>(in.member_key(list, k));
        parts.push_back(part(has_lists ? "append" : "w", key, in.value(list.key(k))));
      }
    }
  }
  if (parts.empty()) {
    in.expected(at, R"("read" with a list of keys, or ")" + update +
                        "\" with keys and values, for the workload " + in.plan().workload);
  }
  const std::optional<At> expected = in.option("expect");
  for (size_t i = 0; expected && i < expected->value.keys.size(); ++i) {
    if (is_listed(expected->value.keys[i].name, read_keys)) continue;
    in.reading().problem(expected->key(i), "the transaction does not read this key", "",
                         R"(add it to "read")");
  }
  if (has_lists) expect_ordered_lists(in);
  return {"txn", {}, Datum::vector(std::move(parts))};
}

NamedCall read_delta(ActionReader& in, bool may_shrink) {
  const int64_t delta = in.value(in.argument());
  if (delta >= StoryWords::kFirstValue || (delta < 0 && !may_shrink))
    in.expected(in.argument(), may_shrink ? "a whole number" : "a whole number from 0");
  return {"add", {}, delta};
}

class ListBuilder {
 public:
  using Read = std::function<std::any(ActionReader&)>;

  // `argument` is the example's, with any further keys.
  void add(const std::string& name, const char* about, const char* argument, ActionReturns returns,
           Read read) {
    ActionSpec spec{name, about, "{\"" + name + "\": " + argument + "}", std::move(read), returns};
    spec.statuses = {returns == named ? "committed" : "ok",
                     returns == named ? "aborted" : "failed"};
    spec.interrupts = true;
    add_action(list, std::move(spec));
  }
  void add_with_value(const char* name, const char* about, ActionReturns returns) {
    add(name, about, "1", returns, [name](ActionReader& in) {
      return NamedCall{name, {}, in.value(in.argument())};
    });
  }
  void add_query(const char* name, const char* about, const char* argument) {
    add(name, about, argument, values, [name](ActionReader& in) {
      if (!in.argument().value.flag) in.expected(in.argument(), "true");
      in.set_text(name);
      return NamedCall{name};
    });
  }

  ActionList list;
};

void add_register_actions(ListBuilder& out) {
  out.add("put", "writes a key", R"({"x": 1})", nothing, [](ActionReader& in) {
    const NamedCall pair = read_pair(in, "put");
    return NamedCall{"write", pair.key, pair.value};
  });
  out.add("get", "returns a key's value, or null", R"("x", "expect": 1)", values,
          [](ActionReader& in) {
            return NamedCall{"read", key_at(in, in.argument())};
          });
  out.add("cas", "writes the second value if the key has the first",
          R"({"x": [1, 2]}, "expect": "ok")", nothing, read_cas);
}

void add_transaction_actions(ListBuilder& out, bool has_lists) {
  const char* update = has_lists ? "append" : "put";
  out.add(update, has_lists ? "appends a new value to a key's list" : "writes a new value to a key",
          R"({"x": 1})", nothing, [=](ActionReader& in) {
            const NamedCall pair = read_pair(in, update);
            const Datum only = part(has_lists ? "append" : "w", pair.key, pair.value);
            return NamedCall{"txn", {}, Datum::vector({only})};
          });
  out.add("get", has_lists ? "returns a key's list" : "returns a key's value, or null",
          has_lists ? R"("x", "expect": [1, 2])" : R"("x", "expect": 1)", values,
          [=](ActionReader& in) {
            if (has_lists) expect_ordered_lists(in);
            return NamedCall{"txn", {}, Datum::vector({part("r", key_at(in, in.argument()))})};
          });
  out.add("transaction", "does its parts atomically in their order, and returns what it read",
          has_lists ? R"({"read": ["x"], "append": {"x": 2, "y": 3}}, "expect": {"x": [1]})"
                    : R"({"read": ["x"], "write": {"x": 2, "y": 3}}, "expect": {"x": 1})",
          named, [=](ActionReader& in) { return read_transaction(in, has_lists); });
}

// The keys of logs are strings, so they keep their words.
void add_log_actions(ListBuilder& out) {
  out.add("send", "appends a new message to a log, and returns its offset", R"({"x": 1})", values,
          [](ActionReader& in) {
            NamedCall pair = read_pair(in, "send");
            if (pair.f.empty()) return pair;
            const Datum log{std::string_view(in.argument().value.keys[0].name)};
            return NamedCall{"send", {}, Datum::vector({part("send", log, pair.value)})};
          });
  out.add("poll", "returns the messages of one poll from offset 0", R"("x", "expect": [1, 2])",
          values, [](ActionReader& in) {
            in.key(in.argument());
            expect_ordered_lists(in);
            return NamedCall{"poll", std::string_view(in.argument().value.text),
                             Datum::vector({Datum::vector({Datum::keyword("poll")})})};
          });
}

// Returns the writes that the checkers identify by their values, each as [f, key, value].
std::vector<Datum> unique_writes(const NamedCall& call) {
  if (call.f == "broadcast") return {part("broadcast", {}, call.value)};
  if (call.f != "txn" && call.f != "send") return {};
  std::vector<Datum> out = call.value.items();
  std::erase_if(out, [](const Datum& each) { return each.items()[2].is_nil(); });
  return out;
}

// The generated operations use only numbers as keys.
bool has_private_keys(const StoryEntry& entry, const StoryWords& words) {
  const auto is_word = [&](uint64_t key) {
    const std::string* word = words.key_word(key);
    return word != nullptr && !parse_u64(word->substr(word->starts_with('k') ? 1 : 0));
  };
  return !entry.keys.empty() && std::all_of(entry.keys.begin(), entry.keys.end(), is_word);
}

}  // namespace
}  // namespace actions

ActionList workload_actions(Workload workload) {
  using enum ActionReturns;
  actions::ListBuilder out;
  if (workload == Workload::lin_kv) {
    add_register_actions(out);
  } else if (is_transactional(workload)) {
    add_transaction_actions(out, workload == Workload::txn_list_append);
  } else if (workload == Workload::kafka) {
    add_log_actions(out);
  } else if (workload == Workload::echo) {
    out.add("echo", "returns its text", R"("hello", "expect": "hello")", values,
            [](ActionReader& in) {
              in.value(in.argument());
              return check::NamedCall{"echo", {}, std::string_view(in.argument().value.text)};
            });
  } else if (workload == Workload::unique_ids) {
    out.add_query("generate", "returns a new id", "true");
  } else if (is_set(workload)) {
    if (workload == Workload::g_set) out.add_with_value("add", "adds an element", nothing);
    if (workload == Workload::broadcast)
      out.add_with_value("broadcast", "broadcasts a new message", nothing);
    out.add_query("read", "returns all that a server has, in any order",
                  R"(true, "to": "n1", "expect": [1, 2])");
  } else {
    out.add("add", "adds a number to the counter", "1", nothing, [workload](ActionReader& in) {
      return actions::read_delta(in, workload == Workload::pn_counter);
    });
    out.add_query("read", "returns the counter's value", R"(true, "to": "n1", "expect": 1)");
  }
  return std::move(out.list);
}

std::vector<Problem> check_story(const ClusterPlan& plan, Workload workload) {
  std::vector<Problem> out;
  std::set<Datum> written;
  for (size_t i = 0; plan.story && i < plan.story->entries.size(); ++i) {
    const StoryEntry& entry = plan.story->entries[i];
    const auto* call = std::any_cast<check::NamedCall>(&entry.call.argument);
    if (call == nullptr) continue;
    const std::string place = plan.story->pointer(i);
    const bool is_shared = plan.operations > 0 && workload != Workload::echo &&
                           !actions::has_private_keys(entry, plan.story->words);
    if (call->f == "txn" && call->value.items().size() > 1 &&
        plan.config_as<Config>().max_txn_length == 1) {
      out.push_back({place,
                     "a transaction may have only one part, since /config/max_txn_length is 1", "",
                     "write one entry for each part"});
    }
    if (is_shared && (entry.expects_data || (entry.expected && call->f == "cas"))) {
      out.push_back({place, "the other clients' operations may change this result", "",
                     R"(remove "expect" or /clients/operations)"});
    }
    for (const Datum& write : actions::unique_writes(*call)) {
      const bool is_number = write.items()[2].number() < StoryWords::kFirstValue;
      if (written.insert(write).second && !(is_shared && is_number)) continue;
      out.push_back({place, "this run may already use that value, which must identify one write",
                     "", is_shared ? "choose a new word" : "choose another value"});
    }
  }
  return out;
}

}  // namespace ordain::maelstrom
