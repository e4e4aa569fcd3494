#include "sim/scenario/story/story_action.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/base/user_code.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/server_names.h"
#include "sim/scenario/story/program_actions.h"

namespace ordain {
namespace {

class StoryActionReader final : public ActionReader {
 public:
  StoryActionReader(const StorySource& source, const ClusterPlan& cluster, const ActionSpec& action,
                    StorySpec& story, NumberedKeys& numbered_keys, Reading& problems)
      : source_(source),
        plan_(cluster),
        action_(action),
        index_(story.entries.size() - 1),
        entry_(story.entries.back()),
        words_(story.words),
        story_(story),
        numbered_keys_(numbered_keys),
        reading_(problems),
        at_(entry_at(source.events, story, index_)),
        argument_{*at_.value.find(action.name), &at_, pointer_step(action.name)} {}

  void read() {
    entry_.text = action_.name + " " + plain_json(argument_.value);
    for (const NamedEntry& further : action_.options) {
      const auto given = option(further.name);
      if (given) entry_.text += " " + further.name + " " + plain_json(given->value);
    }
    entry_.call.name = action_.name;
    entry_.performer = action_.performer;
    entry_.interrupts = action_.interrupts;
    entry_.shows_effect = action_.shows_effect;
    entry_.without_effect = action_.without_effect;
    entry_.returns = action_.returns;
    entry_.success = action_.statuses.front();
    if (action_.read) {
      const detail::UserCode running("an action's reader");
      entry_.call.argument = action_.read(*this);
    }
    if (const auto to = option("to"); to && action_.performer == Performer::client) {
      entry_.call.to = late_server(*to, entry_.to);
    }
    if (const auto result = written_option("expect")) read_expected(*result);
  }

  const At& argument() const override { return argument_; }
  std::optional<At> option(std::string_view name) const override {
    std::optional<At> out = written_option(name);
    // An action's reader would take "any" for a key of the result.
    if (out && name == "expect" && is_misplaced_choice(out->value)) return std::nullopt;
    return out;
  }
  const ClusterPlan& plan() const override { return plan_; }
  Reading& reading() override { return reading_; }
  void expected(const At& at, const std::string& what) override {
    reading_.problem(at, "expected " + what + ", got " + describe(at.value),
                     "for example " + action_.example);
  }
  void set_text(std::string text) override { entry_.text = std::move(text); }
  void set_performer(Performer performer) override { entry_.performer = performer; }
  void expect_lists() { expects_lists_ = true; }

  uint64_t key(const At& at) override {
    const std::string& text = at.value.text;
    if (!is_word(at.value) && !parse_u64(text)) {
      expected(at, "a key (a word of at most 40 bytes, or a whole number)");
      return 0;
    }
    entry_.arguments.push_back({"key", text});
    std::optional<uint64_t> number = words_.find_key(text);
    if (!number) number = spelled_number(text);
    if (!number) {
      number = unused_number();
      words_.keys[*number] = text;
    }
    entry_.keys.insert(*number);
    return *number;
  }

  uint64_t member_key(const At& object, size_t index) override {
    Value name = Value::string(object.value.keys[index].name);
    name.place = object.value.keys[index].place;
    return key({name, &object, ""});
  }

  int64_t value(const At& at) override {
    const std::string& text = at.value.text;
    const bool is_negative = text.starts_with('-');
    const std::string digits = text.substr(is_negative ? 1 : 0);
    std::optional<uint64_t> size = parse_u64(digits);
    if (digits.starts_with('0') && text != "0") size.reset();  // "007" must not come back as 7
    if (size ? *size > uint64_t{StoryWords::kLargestNumber} : !is_word(at.value)) {
      expected(at, "a value (a word of at most 40 bytes, or a whole number up to 10^12)");
      return 1;
    }
    entry_.arguments.push_back({"value", text});
    if (size) return static_cast<int64_t>(*size) * (is_negative ? -1 : 1);
    if (!words_.find_value(text)) words_.values.push_back(text);
    return words_.find_value(text).value_or(0);
  }

  int64_t compared_value(const At& at) override {
    entry_.compared.push_back(at.value.text);
    return value(at);
  }

  NodeId server(const At& at) override {
    entry_.arguments.push_back({"server", at.value.text});
    return named_server(at, {});
  }
  NodeId subject(const At& at) override {
    entry_.arguments.push_back({"server", at.value.text});
    entry_.call.subject = late_server(at, entry_.subject);
    return entry_.call.subject;
  }
  void subjects(const At& at) override {
    const bool is_list = at.value.is(Value::Kind::array);
    if (is_list && at.value.items.empty()) expected(at, "at least one server");
    for (size_t i = 0; i < (is_list ? at.value.items.size() : 1); ++i) {
      const At item = is_list ? at.element(i) : at;
      if (item.value.text == "followers" && source_.protocol->has_leader()) {
        entry_.subject = ServerRef{item.value.text, {}, {TargetKind::followers, {}}};
      } else if (kind_named(item.value.text).size() > 1) {
        entry_.subject = in_kind(TargetKind::all, item.value.text, item.value.text);
      } else {
        subject(item);
      }
      const std::optional<ServerRef>& late = entry_.subject;
      const bool may_be_several =
          late && (late->entry || selection_of(late->role.kind) == Selects::every);
      if (!is_list && (!may_be_several || source_.rules.has(quirk::entries_act_in_part))) return;
      if (late) {
        entry_.subjects.refs.push_back(*late);
      } else {
        entry_.call.subjects.push_back(entry_.call.subject);
      }
      entry_.subject.reset();
      entry_.call.subject = kNoNode;
    }
    entry_.subjects.written = entry_.call.subjects;
  }

 private:
  static constexpr uint64_t kMostKeys = 1'000'000;

  std::optional<At> written_option(std::string_view name) const {
    const Value* found = at_.value.find(name);
    if (found == nullptr) return std::nullopt;
    return At{*found, &at_, pointer_step(name)};
  }

  static bool has_only_any(const Value& expected) {
    return expected.keys.size() == 1 && expected.keys.front().name == "any";
  }

  // A story may also call one of its own keys "any".
  bool is_misplaced_choice(const Value& expected) const {
    return action_.returns != ActionReturns::values && has_only_any(expected) &&
           expected.items.front().is(Value::Kind::array) && !words_.find_key("any");
  }

  // Of several texts that spell a number, "k7" gets it, or else the first. The others are words.
  std::optional<uint64_t> spelled_number(const std::string& text) {
    const std::optional<uint64_t> number = parse_u64(text.substr(text.starts_with('k') ? 1 : 0));
    // In a playground, an earlier word may have that number.
    if (!number || *number >= kMostKeys || story_.is_playground) return std::nullopt;
    if (entry_.is_added)
      return words_.keys.contains(*number) ? std::nullopt : plain_key_number(text);
    std::vector<std::string>& texts = numbered_keys_[*number];
    if (!is_listed(text, texts)) texts.push_back(text);
    if (source_.rules.has(quirk::keys_compared_as_numbers)) return number;
    const std::string printed = 'k' + std::to_string(*number);
    if (text != (is_listed(printed, texts) ? printed : texts.front())) return std::nullopt;
    // A word has the number only in the first reading, whose numbers are not used.
    if (text != printed || texts.size() > 1) words_.keys.emplace(*number, text);
    return number;
  }

  uint64_t unused_number() const {
    auto last = words_.keys.rbegin();
    while (last != words_.keys.rend() && numbered_keys_.contains(last->first)) ++last;
    uint64_t out = last == words_.keys.rend() ? 0 : last->first + 1;
    while (numbered_keys_.contains(out)) ++out;
    // Nothing would tell a program's wrong result from a background client's write.
    const bool needs_own_keys = source_.protocol->runs_programs && plan_.operations > 0 &&
                                source_.clients != nullptr &&
                                source_.clients->find("operations") != nullptr;
    if (!entry_.is_added) return needs_own_keys ? std::max(out, kMostKeys) : out;
    // The word must not rename a key of the run so far.
    for (const StoryEntry& entry : story_.entries) {
      if (!entry.keys.empty()) out = std::max(out, *entry.keys.rbegin() + 1);
    }
    return plan_.clients > plan_.story_clients ? std::max(out, kMostKeys) : out;
  }

  static bool is_word(const Value& word) {
    return word.is(Value::Kind::string) && !word.text.empty() && word.text.size() <= 40 &&
           single_line(word.text) == word.text;
  }

  uint32_t first_number() const { return naming_.from_zero ? 0 : 1; }

  std::vector<NodeId> kind_named(std::string_view name) const {
    for (const ServerKind& kind : plan_.kinds) {
      if (kind.name == name && !name.empty()) return kind.nodes;
    }
    return {};
  }

  ServerRef in_kind(TargetKind role, const std::string& kind, const std::string& text) const {
    return {text, {}, {role, {}, kAnyGroup, kind, kind_named(kind)}};
  }

  NodeId find_server(const std::string& name) const {
    if (const std::vector<NodeId> kind = kind_named(name); kind.size() == 1) return kind.front();
    for (uint32_t i = 0; i < source_.parties.size(); ++i) {
      if (source_.parties[i] == name) return NodeId(i);
    }
    for (uint32_t i = 0; i < naming_.servers.size(); ++i) {
      if (naming_.servers[i] == name) return NodeId(i);
    }
    if (!source_.parties.empty() || !naming_.servers.empty() || !name.starts_with('n'))
      return kNoNode;
    const uint64_t number = parse_u64(name.substr(1)).value_or(UINT32_MAX) - first_number();
    return number < plan_.servers ? NodeId(static_cast<uint32_t>(number)) : kNoNode;
  }

  NodeId named_server(const At& at, std::vector<std::string> others) {
    if (const NodeId found = find_server(at.value.text); found.valid()) return found;
    others.insert(others.begin(), source_.parties.begin(), source_.parties.end());
    others.insert(others.begin(), naming_.servers.begin(), naming_.servers.end());
    for (const ServerKind& kind : plan_.kinds) {
      if (!kind.name.empty() && kind.nodes.size() == 1) others.push_back(kind.name);
    }
    std::string suggestion = reading_.suggest(at.value.text, others);
    if (source_.parties.empty() && naming_.servers.empty()) {
      if (at.value.text == "n" + std::to_string(first_number() + plan_.servers) &&
          plan_.servers < source_.protocol->max_servers) {
        suggestion = R"(write "nodes": )" + std::to_string(plan_.servers + 1) +
                     ", which also counts the servers that join later";
      }
      Group servers{"", 0, plan_.servers, 0, Group::kEverybody};
      servers.naming = naming_;
      others.insert(others.begin(), allowed_nodes(Groups({servers})));
    }
    reading_.problem(at, "expected a server, got " + describe(at.value),
                     "one of: " + join(others, ", "), suggestion);
    return NodeId(0);
  }

  NodeId late_server(const At& at, std::optional<ServerRef>& late) {
    if (const NodeId found = find_server(at.value.text); found.valid()) return found;
    std::vector<TargetKind> roles;
    if (source_.protocol->has_leader()) roles = {TargetKind::leader, TargetKind::follower};
    roles.insert(roles.end(), {TargetKind::any, TargetKind::crashed, TargetKind::paused});
    if (!source_.parties.empty()) roles.clear();
    if (option("when")) roles.push_back(TargetKind::reporter);
    std::vector<std::string> names;
    for (const TargetKind role : roles) {
      if (names.emplace_back(enum_name(role)) == at.value.text)
        late = ServerRef{at.value.text, {}, {role, {}}};
      for (const ServerKind& kind : plan_.kinds) {
        if (kind.name.empty()) continue;
        const std::string text = std::string(enum_name(role)) + " of " + kind.name;
        if (text == at.value.text) late = in_kind(role, kind.name, text);
        if (role == TargetKind::any && kind.nodes.size() > 1) names.push_back(text);
      }
    }
    const std::optional<uint32_t> named = entry_named(source_.events.value, index_, at.value.text);
    if (!late && named) late = ServerRef{at.value.text, named};
    names.emplace_back(R"(an earlier entry's "name")");
    return late ? kNoNode : named_server(at, names);
  }

  void read_list(const At& at, ActionResult& out) {
    if (!at.value.is(Value::Kind::array) && !at.value.is(Value::Kind::null))
      return expected(at, "a list");
    for (size_t i = 0; i < at.value.items.size(); ++i)
      out.named.push_back({"", value(at.element(i))});
  }

  void read_expected(const At& at) {
    if (is_misplaced_choice(at.value)) {
      return reading_.problem(
          at, R"("any" needs an action that returns one value, but )" + action_.name + " does not",
          "", R"(write "expect": )" + to_json(kAnyResponse) + " to accept every outcome");
    }
    if (action_.returns != ActionReturns::values || !has_only_any(at.value)) {
      entry_.expected = expectation(at);
      return;
    }
    const auto refuse = [&](const At& given, const std::string& what) {
      reading_.problem(given, "expected " + what + ", got " + describe(given.value),
                       R"(for example {"any": [1, 2, null]})");
    };
    const At list = at.key(0);
    if (!list.value.is(Value::Kind::array) || list.value.items.empty())
      return refuse(list, "a list of at least one value");
    for (size_t i = 0; i < list.value.items.size(); ++i) {
      entry_.expects_data = false;
      (i == 0 ? entry_.expected.emplace() : entry_.alternatives.emplace_back()) =
          expectation(list.element(i));
      if (!entry_.expects_data) refuse(list.element(i), "a value and not a status");
    }
  }

  ActionResult expectation(const At& at) {
    const Value& given = at.value;
    std::vector<std::string> statuses = action_.statuses;
    statuses.insert(statuses.end(), {kNoResponse, kAnyResponse});
    const bool takes_values = action_.returns == ActionReturns::values;
    if (is_listed(given.text, statuses) && !(takes_values && words_.find_value(given.text))) {
      return {given.text};
    }
    ActionResult out{entry_.success};
    entry_.expects_data = true;
    if (takes_values && expects_lists_) {
      read_list(at, out);
    } else if (takes_values && given.is(Value::Kind::array)) {
      for (size_t i = 0; i < given.items.size(); ++i) out.values.push_back(value(at.element(i)));
    } else if (takes_values) {
      if (!given.is(Value::Kind::null)) out.values.push_back(value(at));
    } else if (action_.returns == ActionReturns::named && !given.keys.empty()) {
      for (size_t i = 0; i < given.items.size(); ++i) {
        out.named.push_back({given.keys[i].name});
        if (expects_lists_) {
          read_list(at.key(i), out);
        } else if (!given.items[i].is(Value::Kind::null)) {
          out.named.back().value = value(at.key(i));
        }
      }
    } else {
      const std::string more = action_.returns == ActionReturns::named
                                   ? R"(, or {"KEY": VALUE}; for example )" + action_.example
                                   : "";
      reading_.problem(at, action_.name + " cannot end with " + describe(given),
                       "one of: \"" + join(statuses, "\", \"") + "\"" + more,
                       reading_.suggest(given.text, statuses));
    }
    return out;
  }

  const StorySource& source_;
  const ClusterPlan& plan_;
  const ActionSpec& action_;
  size_t index_;
  StoryEntry& entry_;
  StoryWords& words_;
  const StorySpec& story_;
  NumberedKeys& numbered_keys_;
  Reading& reading_;
  At at_, argument_;
  NodeNaming naming_ =
      source_.protocol->runs_programs ? naming_of(*source_.protocol, plan_) : NodeNaming{};
  bool expects_lists_ = false;
};

}  // namespace

void read_story_action(const StorySource& source, const ClusterPlan& plan, const ActionSpec& action,
                       StorySpec& story, NumberedKeys& numbered_keys, Reading& reading) {
  StoryActionReader(source, plan, action, story, numbered_keys, reading).read();
}

void expect_ordered_lists(ActionReader& in) { dynamic_cast<StoryActionReader&>(in).expect_lists(); }

std::string plain_json(const Value& value) {
  constexpr size_t kLongest = 80;
  if (value.is(Value::Kind::string)) return shortened(single_line(value.text), kLongest);
  if (value.items.empty()) return write_value_inline(value);
  std::vector<std::string> parts;
  parts.reserve(value.items.size());
  for (size_t i = 0; i < value.items.size(); ++i) {
    const std::string key = value.keys.empty() ? "" : single_line(value.keys[i].name) + " ";
    parts.push_back(key + plain_json(value.items[i]));
  }
  const std::string text = shortened(join(parts, ", "), kLongest);
  return value.keys.empty() ? "[" + text + "]" : text;
}

}  // namespace ordain
