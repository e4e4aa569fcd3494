#include "tools/explorer/answer_play.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/message_fault.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/faults/fault_key.h"
#include "sim/scenario/story/story_action.h"
#include "sim/scenario/story/story_reader.h"
#include "sim/story/account.h"
#include "sim/story/story_director.h"
#include "tools/api/cancelled_checks.h"
#include "tools/explorer/answers.h"

namespace ordain::explorer {
namespace answer_play {
namespace {

using Setting = PlaygroundText::Setting;

// Returns "loss" for "/network/loss", and "" for a setting that needs a new run.
std::string link_key(const Setting& setting) {
  const std::vector<std::string> steps = pointer_steps(setting.pointer);
  return steps.size() == 2 && steps[0] == "network" ? steps[1] : "";
}

// Returns "drop Vote from n3 to n2" for a fault on one message, and otherwise the entry's own text.
std::string listed_text(const Value& entry, const StoryEntry& read) {
  const FaultRow* row = fault_row_in(entry);
  if (row == nullptr || !row->selects) return read.text;
  const std::string verb(row->text.name);
  const Value* selector = entry.find(verb);
  if (selector->find("message") == nullptr || selector->find("nth") == nullptr) return read.text;
  const std::string& nth = selector->find("nth")->text;
  std::string out =
      verb + ((entry.find("lie") != nullptr ? " in " : " ") + selector->find("message")->text);
  size_t used = 2;
  for (const std::string end : {"from", "to", "by"}) {
    const Value* node = selector->find(end);
    if (node == nullptr) continue;
    out += " " + end + " " + plain_json(*node);
    ++used;
  }
  if (const Value* set = selector->find("set")) {
    out += ": " + plain_json(*set);
    ++used;
  }
  if (used < selector->keys.size()) return read.text;
  return nth == "1" ? out : out + " (number " + nth + " in flight)";
}

class Writer {
 public:
  // `world` is that of the run at any moment.
  Writer(Play& play, World& world)
      : play_(play),
        world_(world),
        director_(world),
        story_(*play.scenario().story),
        events_(play.story().entries()),
        first_(play.story().written().size()),
        names_(play.run().names()),
        offered_(play.offer().actions) {}

  Value situation() const {
    return Value::object()
        .with("controls", controls())
        .with("messages", play_.messages().list(world_, play_.run(), play_.story()))
        .with("why_not", obstacles())
        .with("chosen", chosen());
  }

  Value state(size_t first_entry) const {
    Value out = situation()
                    .with("entries", lines(events_.subspan(first_entry), first_ + first_entry))
                    .with("not_acted", not_acted());
    if (play_.is_at_end()) out.set("at_end", Value::boolean(true));
    const auto cancelled = api::cancelled_checks(play_.scenario(), play_.run().result());
    if (!cancelled.empty()) out.set("cancelled_checks", Value::strings(cancelled));
    if (const auto& others = play_.others()) out.set("other_violations", violations(*others));
    if (play_.why_stopped().empty()) return out;
    const char* cause = play_.run().result().violations.empty() ? "limit" : "violation";
    out.set("stopped", Value::object()
                           .with("cause", Value::string(cause))
                           .with("text", Value::string(play_.why_stopped())));
    return out;
  }

  void add_offer(Value& out) const {
    Value actions = Value::array(), settings = Value::array(), bugs = Value::array();
    for (const OfferedAction& offered : offered_) actions.items.push_back(action(offered));
    const ActionList all = all_actions(play_.run().protocol(0));
    const bool has_jobs =
        std::any_of(all.begin(), all.end(), [](const auto& one) { return one->is_prepared; });
    for (const Setting& setting : play_.offer().controls.settings) {
      settings.items.push_back(Value::object()
                                   .with("name", Value::string(setting.name))
                                   .with("choices", choices(setting)));
    }
    for (const MutantEntry* mutant : play_.offer().controls.mutants) {
      bugs.items.push_back(
          Value::object()
              .with("name", Value::string(mutant->name))
              .with("about", Value::string(mutant->about))
              .with("violates", Value::string(mutant->violates))
              .with("setting", Value::string("/mutants=[\"" + mutant->name + "\"]")));
    }
    out.set("is_playground", Value::boolean(!story_.first_added));
    out.set("written", lines(play_.story().written(), 0));
    out.set("properties", properties());
    out.set("speed", Value::number(play_.offer().controls.speed.ns));
    if (play_.run().protocol(0).runs_programs || play_.others())
      out.set("keeps_honest", Value::boolean(true));
    if (play_.run().protocol(0).tolerates.byzantine.most > 0)
      out.set("tolerates_byzantine", Value::boolean(true));
    out.set("can_slow", Value::boolean(has_jobs));
    out.set("actions", std::move(actions));
    out.set("settings", std::move(settings));
    out.set("bugs", std::move(bugs));
  }

 private:
  bool is_offered(Performer performer) const {
    return std::any_of(offered_.begin(), offered_.end(),
                       [&](const OfferedAction& one) { return one.read.performer == performer; });
  }

  // `index` counts the user's entries.
  bool has_begun(size_t index) const {
    const std::vector<StoryProgress::Entry>& progress = world_.story()->entries;
    return first_ + index < progress.size() && progress[first_ + index].begun > 0;
  }

  static Value violations(const OtherProperties& others) {
    Value out = Value::array();
    for (const Violation& violation : others.violations()) {
      out.items.push_back(Value::object()
                              .with("property", Value::string(violation.property))
                              .with("reason", Value::string(violation.reason)));
    }
    return out;
  }

  Value properties() const {
    Value out = Value::array();
    std::set<std::string> seen;
    for (const ScenarioGroup& group : play_.scenario().groups) {
      const Protocol& protocol = *play_.run().registry().find(group.protocol);
      for (const PropertyEntry& one : all_properties(protocol, group.plan)) {
        if (one.kind != PropertyKind::always || !is_listed(one.name, group.properties)) continue;
        if (!seen.insert(one.name).second) continue;
        out.items.push_back(Value::object()
                                .with("name", Value::string(one.name))
                                .with("about", Value::string(one.about)));
      }
    }
    return out;
  }

  Value action(const OfferedAction& offered) const {
    const ActionSpec& spec = *offered.spec;
    Value entry = offered.entry, arguments = Value::array(), performers = Value::array();
    std::vector<std::string> seen;
    const auto add_argument = [&](std::string_view type, const std::string& example) {
      seen.push_back(example);
      arguments.items.push_back(Value::object()
                                    .with("type", Value::string(std::string(type)))
                                    .with("example", Value::string(example)));
      return "$" + std::to_string(seen.size() - 1);
    };
    if (spec.is_prepared) entry = Value::object().with(spec.name, *entry.find(spec.name));
    for (const auto& [type, text] : offered.read.arguments) {
      if (!spec.is_prepared && !is_listed(text, seen))
        replace_argument(entry, text, add_argument(type, text));
    }
    if (offered.entry.find(spec.input) != nullptr) {
      const std::string text =
          join(input_lines(play_.scenario().tree, play_.run().protocol(0)), "\n");
      entry.set(spec.input, Value::string(add_argument("text", text)));
    }
    for (const NodeId node : director_.performers(offered.read))
      performers.items.push_back(Value::string(names_.node(node)));
    return Value::object()
        .with("name", Value::string(spec.name))
        .with("text", Value::string(offered.read.text))
        .with("about", Value::string(spec.about))
        .with("takes_to", Value::boolean(spec.performer == Performer::client))
        .with("performers", std::move(performers))
        .with("entry", std::move(entry))
        .with("arguments", std::move(arguments));
  }

  static Value choices(const Setting& setting) {
    const Value& all = *setting.choices.value;
    Value out = Value::array();
    for (size_t i = 0; i < all.keys.size(); ++i) {
      Value& choice = out.items.emplace_back(Value::object());
      choice.set("text", Value::string(all.keys[i].name));
      if (const std::string key = link_key(setting); !key.empty()) {
        choice.set("entry", Value::object().with("link", Value::object().with(key, all.items[i])));
      } else {
        choice.set("setting",
                   Value::string(setting.pointer + "=" + write_value_inline(all.items[i])));
      }
    }
    return out;
  }

  Value chosen() const {
    Value out = Value::array();
    for (const Setting& setting : play_.offer().controls.settings) {
      const Value* current = play_.scenario().tree.at_pointer(setting.pointer);
      const std::string key = link_key(setting);
      for (size_t i = 0; !key.empty() && i < events_.size(); ++i) {
        const Value* link = events_[i].find("link");
        if (link != nullptr && link->find(key) != nullptr && has_begun(i))
          current = link->find(key);
      }
      const std::vector<Value>& all = setting.choices.value->items;
      const std::string text = current != nullptr ? write_value_inline(*current) : "";
      const auto found = std::find_if(all.begin(), all.end(), [&](const Value& one) {
        return write_value_inline(one) == text;
      });
      out.items.push_back(Value::number(found == all.end() ? -1 : found - all.begin()));
    }
    return out;
  }

  Value lines(std::span<const Value> entries, size_t index) const {
    Value out = Value::array();
    for (const Value& entry : entries) {
      Value& one = out.items.emplace_back(Value::object());
      if (const Value* at = entry.find("at"))
        one.set("at_ns", Value::number(parse_duration(at->text).value_or(Duration{}).ns));
      one.set("text", Value::string(listed_text(entry, story_.entries[index++])));
      one.set("entry", entry);
    }
    return out;
  }

  // A partition, a Byzantine server and an expectation are in force while they wait for traffic.
  Value not_acted() const {
    const StoryAccount account = account_of(world_, world_.struck(), {.has_ended = false});
    Value out = Value::array();
    for (uint32_t i = 0; i < events_.size(); ++i) {
      const EntryRuns* idle = account.entries[first_ + i].find(EntryOutcome::not_exercised);
      const FaultRule* rule = story_.entries[first_ + i].fault.example.get();
      const bool may_wait = rule == nullptr || rule->action.as<faults::Byzantine>() != nullptr;
      if (idle == nullptr || (has_begun(i) && may_wait)) continue;
      const std::string& reason = idle->example.reason;
      out.items.push_back(
          Value::object().with("index", Value::number(i)).with("reason", Value::string(reason)));
    }
    return out;
  }

  Value timers(NodeId node) const {
    Value out = Value::array();
    for (const ShownTimer& timer : shown_timers(world_, node, names_)) {
      if (!timer.can_fire || world_.is_paused(node)) continue;
      const Value name = Value::string(timer.name);
      Value entry =
          Value::object().with("fire", name).with("node", Value::string(names_.node(node)));
      if (timer.key != 0) entry.set("key", Value::number(std::to_string(timer.key)));
      out.items.push_back(Value::object()
                              .with("timer", name)
                              .with("set_ns", Value::number(timer.set.ns))
                              .with("due_ns", Value::number(timer.due.ns))
                              .with("entry", std::move(entry)));
    }
    return out;
  }

  Value controls() const {
    Value out = Value::array();
    for (NodeId node(0); node.value < world_.size(); ++node.value) {
      Value& one = out.items.emplace_back(Value::object());
      one.set("node", Value::string(names_.node(node)));
      one.set("slow", Value::boolean(world_.condition(node).is_slow));
      if (const StoryEntry* entry = director_.action_of(node))
        one.set("busy_with", Value::string(entry->text));
      one.set("timers", timers(node));
    }
    if (is_offered(Performer::client) && is_offered(Performer::last_node))
      out.items.back().set("operator", Value::boolean(true));
    return out;
  }

  Value obstacles() const {
    Value out = Value::array();
    std::map<std::string, size_t> positions;
    for (const OfferedAction& offered : offered_) {
      const ActionSpec& spec = *offered.spec;
      const bool is_chosen_later = spec.performer == Performer::subject && !spec.is_prepared;
      std::string reason = is_chosen_later ? "" : director_.obstacle(offered.read);
      if (spec.is_prepared) {
        size_t done = 0;
        for (size_t i = 0; i < events_.size(); ++i)
          done += has_begun(i) && story_.entries[first_ + i].call.name == spec.name ? 1 : 0;
        const size_t position = positions[spec.name]++;
        if (position < done) reason = "it can be submitted only once";
        if (position > done) reason = "submit the one before it first";
      }
      if (&world_ == &play_.world() && !play_.why_stopped().empty()) reason = play_.why_stopped();
      out.items.push_back(reason.empty() ? Value() : Value::string(reason));
    }
    return out;
  }

  Play& play_;
  World& world_;
  StoryDirector director_;
  const StorySpec& story_;
  std::span<const Value> events_;  // the user's
  size_t first_;                   // of those, among the story's entries
  const Names& names_;
  const std::vector<OfferedAction>& offered_;
};

}  // namespace
}  // namespace answer_play

void write_played(Play& play, const PlayedParts& parts, std::string& out) {
  const Play::News news = play.take_news();
  OpenedRun& run = play.run();
  write_opened(run, parts.seed_token, out += "{\"opened\":");
  write_at(run, play.world(), run.timeline().steps(), out += ",\"state\":", &news.nodes);
  JsonWriter members(out += ',');
  members.field("first_event", uint64_t{news.first_event});
  write_moments(run.names(), {news.moments.begin(), news.moments.end()}, members);
  const answer_play::Writer writer(play, play.world());
  Value rest = writer.state(news.first_entry);
  if (parts.has_offer) writer.add_offer(rest);
  if (parts.is_idle) rest.set("idle_ns", Value::number(Play::kLongestWait.ns));
  out += "," + write_value_inline(rest).substr(1);
}

void write_situation(Play& play, Time time, std::string& out) {
  std::optional<Play::Past> past;
  if (time < play.now()) past = play.at(time);
  World& world = past ? past->run.world() : play.world();
  write_at(play.run(), world, past ? past->step : play.run().timeline().steps(),
           out += "{\"state\":", nullptr);
  out += "," + write_value_inline(answer_play::Writer(play, world).situation()).substr(1);
}

void write_saved(Play& play, std::string& out) {
  const Value tree = play.saved();
  JsonWriter writer(out);
  writer.begin_object();
  writer.field("scenario", write_scenario(tree));
  std::vector<std::string> settings;
  if (const Value* added = tree.find("continuation")) {
    settings = {"/continuation=" + write_value_inline(*added)};
  } else if (grows_in_place(play.scenario())) {
    settings = {"/events=" + write_value_inline(*tree.find("events")),
                "/duration=" + tree.find("duration")->text};
  }
  writer.field("settings", settings);
  writer.field("digest", play.run().result().digest.hex());
  writer.end_object();
}

}  // namespace ordain::explorer
