#include "tools/explorer/answer_play.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/story_reader.h"
#include "sim/world/story_director.h"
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

void replace_argument(Value& value, const std::string& text, const std::string& mark) {
  if (value.text == text) value = Value::string(mark);
  for (Key& key : value.keys) {
    if (key.name == text) key.name = mark;
  }
  for (Value& item : value.items) replace_argument(item, text, mark);
}

class Writer {
 public:
  explicit Writer(Play& play)
      : play_(play),
        world_(play.world()),
        director_(play.world()),
        story_(*play.scenario().story),
        events_(play.scenario().tree.find("events")->items),
        names_(play.run().names()),
        actions_(all_actions(play.run().protocol(0))) {}

  Value state(size_t first_entry) const {
    Value out = Value::object()
                    .with("entries", entries(first_entry))
                    .with("controls", controls())
                    .with("messages", messages())
                    .with("why_not", obstacles())
                    .with("chosen", chosen());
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
    bool has_jobs = false;
    for (size_t i = 0; i < story_.offered.size(); ++i) {
      actions.items.push_back(action(i));
      has_jobs = has_jobs || spec_of(i).is_prepared;
    }
    for (const Setting& setting : play_.controls().settings) {
      settings.items.push_back(Value::object()
                                   .with("name", Value::string(setting.name))
                                   .with("choices", choices(setting)));
    }
    for (const MutantEntry* mutant : play_.controls().mutants) {
      bugs.items.push_back(
          Value::object()
              .with("name", Value::string(mutant->name))
              .with("about", Value::string(mutant->about))
              .with("violates", Value::string(mutant->violates))
              .with("setting", Value::string("/mutants=[\"" + mutant->name + "\"]")));
    }
    out.set("properties", properties());
    out.set("speed", Value::number(play_.controls().speed.ns));
    out.set("can_slow", Value::boolean(has_jobs));
    out.set("actions", std::move(actions));
    out.set("settings", std::move(settings));
    out.set("bugs", std::move(bugs));
  }

 private:
  const ActionSpec& spec_of(size_t offered) const {
    return *action_in(play_.controls().offered.items[offered], actions_);
  }

  bool is_offered(Performer performer) const {
    return std::any_of(story_.offered.begin(), story_.offered.end(),
                       [&](const StoryEntry& entry) { return entry.performer == performer; });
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
    const ScenarioGroup& group = play_.scenario().group();
    Value out = Value::array();
    for (const PropertyEntry& one : all_properties(play_.run().protocol(0), group.plan)) {
      if (one.kind != PropertyKind::always || !is_listed(one.name, group.properties)) continue;
      out.items.push_back(Value::object()
                              .with("name", Value::string(one.name))
                              .with("about", Value::string(one.about)));
    }
    return out;
  }

  Value action(size_t index) const {
    const ActionSpec& spec = spec_of(index);
    Value entry = play_.controls().offered.items[index], arguments = Value::array();
    if (spec.is_prepared) entry = Value::object().with(spec.name, *entry.find(spec.name));
    std::vector<std::string> seen;
    for (const auto& [type, text] : story_.offered[index].arguments) {
      if (spec.is_prepared || is_listed(text, seen)) continue;
      for (Value& item : entry.items)
        replace_argument(item, text, "$" + std::to_string(seen.size()));
      seen.push_back(text);
      arguments.items.push_back(Value::object()
                                    .with("type", Value::string(std::string(type)))
                                    .with("example", Value::string(text)));
    }
    return Value::object()
        .with("name", Value::string(spec.name))
        .with("text", Value::string(story_.offered[index].text))
        .with("about", Value::string(spec.about))
        .with("takes_to", Value::boolean(spec.performer == Performer::client))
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
    for (const Setting& setting : play_.controls().settings) {
      const Value* current = play_.scenario().tree.at_pointer(setting.pointer);
      const std::string key = link_key(setting);
      for (size_t i = 0; !key.empty() && i < events_.size(); ++i) {
        const Value* link = events_[i].find("link");
        if (link != nullptr && link->find(key) != nullptr) current = link->find(key);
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

  Value entries(size_t first) const {
    Value out = Value::array();
    for (size_t i = first; i < events_.size(); ++i) {
      Value& one = out.items.emplace_back(Value::object());
      const Value* at = events_[i].find("at");
      if (at != nullptr)
        one.set("at_ns", Value::number(parse_duration(at->text).value_or(Duration{}).ns));
      one.set("text", Value::string(story_.entries[i].text));
      one.set("entry", events_[i]);
    }
    return out;
  }

  Value timers(NodeId node) const {
    Value out = Value::array();
    for (const TimerSlot& timer : world_.timers(node).slots()) {
      if (timer.state != TimerSlot::State::armed || world_.is_paused(node)) continue;
      const Value name = Value::string(names_.timer(node, timer.name));
      Value entry =
          Value::object().with("fire", name).with("node", Value::string(names_.node(node)));
      if (timer.key != 0) entry.set("key", Value::number(std::to_string(timer.key)));
      out.items.push_back(Value::object()
                              .with("timer", name)
                              .with("set_ns", Value::number(timer.set.ns))
                              .with("due_ns", Value::number(timer.deadline.ns))
                              .with("entry", std::move(entry)));
    }
    return out;
  }

  Value controls() const {
    Value out = Value::array();
    for (NodeId node(0); node.value < world_.size(); ++node.value) {
      Value& one = out.items.emplace_back(Value::object());
      one.set("node", Value::string(names_.node(node)));
      one.set("slow", Value::boolean(director_.is_slow(node)));
      if (const StoryEntry* entry = director_.action_of(node))
        one.set("busy_with", Value::string(entry->text));
      one.set("timers", timers(node));
    }
    if (is_offered(Performer::client) && is_offered(Performer::last_node))
      out.items.back().set("operator", Value::boolean(true));
    return out;
  }

  Value messages() const {
    Value out = Value::array();
    for (const MessageInFlight& message : director_.messages()) {
      const auto found = play_.flights().find({message.from, message.to, message.number});
      if (found == play_.flights().end()) continue;  // a copy of it has arrived
      const Play::Flight& flight = found->second;
      const std::string from = names_.node(message.from), to = names_.node(message.to);
      Value& one = out.items.emplace_back(Value::object());
      one.set("id", Value::string(from + ">" + to + "#" + std::to_string(message.number)));
      one.set("type", Value::string(std::string(message.payload.name())));
      one.set("from", Value::string(from));
      one.set("to", Value::string(to));
      one.set("event", Value::number(std::to_string(flight.event)));
      one.set("sent_ns", Value::number(flight.sent.ns));
      one.set("due_ns", Value::number(message.due.ns));
      one.set("held", Value::boolean(message.is_held));
      if (flight.held) one.set("held_ns", Value::number(flight.held->ns));
    }
    return out;
  }

  Value obstacles() const {
    Value out = Value::array();
    std::map<std::string, size_t> positions;
    for (size_t i = 0; i < story_.offered.size(); ++i) {
      const ActionSpec& spec = spec_of(i);
      const bool is_chosen_later = spec.performer == Performer::subject && !spec.is_prepared;
      std::string reason = is_chosen_later ? "" : director_.obstacle(story_.offered[i]);
      if (spec.is_prepared) {
        const size_t done = count_actions(story_.entries, spec.name);
        const size_t position = positions[spec.name]++;
        if (position < done) reason = "it can be submitted only once";
        if (position > done) reason = "submit the one before it first";
      }
      if (!play_.why_stopped().empty()) reason = play_.why_stopped();
      out.items.push_back(reason.empty() ? Value() : Value::string(reason));
    }
    return out;
  }

  Play& play_;
  const World& world_;
  StoryDirector director_;
  const StorySpec& story_;
  const std::vector<Value>& events_;
  const Names& names_;
  ActionList actions_;
};

}  // namespace
}  // namespace answer_play

void write_played(Play& play, bool with_offer, std::string& out) {
  const Play::News news = play.take_news();
  OpenedRun& run = play.run();
  write_opened(run, out += "{\"opened\":");
  write_at(run, play.world(), run.timeline().steps(), out += ",\"state\":", &news.nodes);
  JsonWriter members(out += ',');
  members.field("first_event", uint64_t{news.first_event});
  write_moments(run.names(), {news.moments.begin(), news.moments.end()}, members);
  const answer_play::Writer writer(play);
  Value rest = writer.state(news.first_entry);
  if (with_offer) writer.add_offer(rest);
  out += "," + write_value_inline(rest).substr(1);
}

void write_saved(Play& play, std::string& out) {
  const Value tree = play.saved();
  JsonWriter writer(out);
  writer.begin_object();
  writer.field("scenario", write_scenario(tree));
  writer.field("settings", std::vector{"/events=" + write_value_inline(*tree.find("events")),
                                       "/duration=" + tree.find("duration")->text});
  writer.field("digest", play.run().result().digest.hex());
  writer.end_object();
}

}  // namespace ordain::explorer
