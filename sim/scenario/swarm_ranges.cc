#include "sim/scenario/swarm_ranges.h"

#include <algorithm>
#include <variant>

#include "sim/base/text.h"
#include "sim/fault/targets.h"
#include "sim/scenario/codec.h"
#include "sim/scenario/has_mutants.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/prepare_groups.h"
#include "sim/scenario/request/requested_mutants.h"
#include "sim/scenario/settings.h"
#include "sim/scenario/swarm/drawn_nodes.h"
#include "sim/scenario/swarm/drawn_reader.h"
#include "sim/scenario/swarm/sampled_overrides.h"

namespace ordain {
namespace {

constexpr const char* kPlace = "/swarm/config";
constexpr uint32_t kFirstRange = 1000;  // ranges are named after the kinds of fault
constexpr uint64_t kDrawAttempts = 20;
constexpr uint64_t kArmingAttempts = 500;  // if only a draw can trigger the mutants
constexpr size_t kMostSwarmRanges = 100;
constexpr size_t kMostValues = 50;  // of one `any`: each is tried when the file is read
constexpr int64_t kRatioSteps = 10'000;

// The values that a range stands for, numbered from 0.
class RangeValues {
 public:
  // Nothing if it is no range. The range must outlive the result.
  static std::optional<RangeValues> of(const Value& range) {
    RangeValues out;
    if (const Value* any = range.find("any")) {
      const size_t members = range.find("chance") != nullptr ? 2 : 1;
      if (range.items.size() != members || !any->is(Value::Kind::array) || any->items.empty() ||
          any->items.size() > kMostValues) {
        return {};
      }
      out.any_ = any;
      out.high_ = static_cast<int64_t>(any->items.size()) - 1;
      return out;
    }
    if (!range.is(Value::Kind::array) || range.items.size() != 2) return {};
    for (const Unit unit : {Unit::number, Unit::duration, Unit::ratio}) {
      const auto low = read(range.items[0], unit), high = read(range.items[1], unit);
      if (!low || !high || *low > *high) continue;
      // [0.0, 1.0] is a range of ratios, although both ends are whole numbers.
      const std::string ends = range.items[0].text + range.items[1].text;
      if (unit == Unit::number && *low >= 0 && *high <= 1 && ends.find('.') != ends.npos) continue;
      out.unit_ = unit;
      out.low_ = *low;
      out.high_ = *high;
      return out;
    }
    return {};
  }

  int64_t low() const { return low_; }
  int64_t high() const { return high_; }
  // Its ends; each of `any`.
  std::vector<int64_t> places() const {
    std::vector<int64_t> out{low_};
    if (unit_ == Unit::any) {
      while (out.back() < high_) out.push_back(out.back() + 1);
    } else if (high_ > low_) {
      out.push_back(high_);
    }
    return out;
  }
  Value at(int64_t place) const {
    switch (unit_) {
      case Unit::any:
        return any_->items[static_cast<size_t>(place)];
      case Unit::number:
        return Value::number(place);
      case Unit::duration:
        return Value::string(format_duration({place}));
      case Unit::ratio:
        break;
    }
    return Value::string(
        format_ratio({static_cast<uint32_t>(place), static_cast<uint32_t>(kRatioSteps)}));
  }

 private:
  enum class Unit : uint8_t { any, number, duration, ratio };

  static std::optional<int64_t> read(const Value& value, Unit unit) {
    Reading reading;
    const At at{value};
    int64_t number = 0;
    Duration duration;
    Ratio ratio;
    if (unit == Unit::number && value.is(Value::Kind::number)) {
      Codec<int64_t>::read(at, number, {}, reading);
    } else if (unit == Unit::duration && value.is(Value::Kind::string)) {
      Codec<Duration>::read(at, duration, {}, reading);
      number = duration.ns;
    } else if (unit == Unit::ratio) {
      Codec<Ratio>::read(at, ratio, {}, reading);
      if (reading.clean()) number = int64_t{ratio.num} * kRatioSteps / ratio.den;
    } else {
      return std::nullopt;
    }
    return reading.clean() ? std::optional(number) : std::nullopt;
  }

  Unit unit_ = Unit::any;
  const Value* any_ = nullptr;
  int64_t low_ = 0;
  int64_t high_ = 0;
};

Value without_ranges(const Scenario& scenario) {
  Value tree = scenario.tree;
  tree.find("swarm")->erase("config");
  if (samples_before_overrides(tree)) tree.set("overrides", Value::object());
  return tree;
}

bool is_set_of_settings(const std::string& key, const Value& value) {
  return !key.starts_with('/') && value.is(Value::Kind::object);
}

void add_drawn(const std::string& key, const Value& value, std::vector<std::string>& settings) {
  if (!is_set_of_settings(key, value)) {
    return settings.push_back(key + "=" + write_value_inline(value));
  }
  for (size_t i = 0; i < value.keys.size(); ++i) {
    settings.push_back(value.keys[i].name + "=" + write_value_inline(value.items[i]));
  }
}

// A swarm whose chance is 0 draws nothing.
Ratio chance_of(const Scenario& scenario, const Value& range) {
  Ratio chance = scenario.swarm.chance;
  if (const Value* own = range.find("chance"); own != nullptr && !chance.zero()) {
    Reading reading;
    Codec<Ratio>::read(At{*own}, chance, {}, reading);
  }
  return chance;
}

struct Drawn {
  std::vector<std::string> settings;
  std::vector<std::string> told;  // "nodes 7"
  std::vector<detail::SampledRange> ranges;
};

// Leaves out the settings of the clients that a drawn workload only repeats.
void add_told(const Scenario& scenario, const std::string& pointer, Value value, Drawn& out) {
  if (is_set_of_settings(pointer, value)) {  // its first setting stands for all
    const std::string& first = value.keys[0].name;
    out.told.push_back(pointer + " (" + first + " " + write_value_inline(value.items[0]) + ")");
    const std::string path = first.substr(first.starts_with('/') ? 1 : 0);
    return out.ranges.push_back({pointer, Value::object().with(path, std::move(value.items[0]))});
  }
  const Value* own = pointer == "/clients" ? scenario.tree.find("clients") : nullptr;
  for (size_t i = 0; own != nullptr && i < own->keys.size(); ++i) {
    const Value* drawn = value.find(own->keys[i].name);
    if (drawn != nullptr && write_value_inline(*drawn) == write_value_inline(own->items[i])) {
      value.erase(own->keys[i].name);
    }
  }
  out.told.push_back(pointer.substr(1) + " " + write_value_inline(value));
  out.ranges.push_back({pointer.substr(1), std::move(value)});
}

// Returns nothing if this attempt leaves the setting as the scenario has it.
std::optional<Value> draw_range(const Scenario& scenario, const Value& ranges, uint32_t place,
                                const Choices& choices, uint64_t attempt) {
  const StrikeId id{kSwarmRule, kFirstRange + place};
  const Site on{Stream::fault, static_cast<uint8_t>(FaultAspect::swarm), id.rule, id.strike,
                attempt};
  const uint64_t bits = choices.bits(on.stream, on.a, on.b, attempt);
  const Ratio chance = chance_of(scenario, ranges.items[place]);
  if (!choices.strikes(on, Choices::aspect_bits(bits, on.aspect), chance)) return {};
  const std::optional<RangeValues> values = RangeValues::of(ranges.items[place]);
  if (!values) return {};
  return values->at(
      choose_between(FaultAspect::amount, values->low(), values->high(), id, choices, attempt));
}

// Each attempt draws everything anew, also which ranges are drawn at all: what comes out are the
// combinations that go together, each as likely as before.
Drawn draw_settings(const Scenario& scenario, const Value& ranges, const Choices& choices,
                    uint64_t attempt) {
  Drawn out;
  for (uint32_t i = 0; i < ranges.items.size(); ++i) {
    std::optional<Value> value = draw_range(scenario, ranges, i, choices, attempt);
    if (!value) continue;
    const std::string& pointer = ranges.keys[i].name;
    if (is_set_of_settings(pointer, *value) && value->keys.empty()) continue;
    add_drawn(pointer, *value, out.settings);
    add_told(scenario, pointer, std::move(*value), out);
  }
  return out;
}

// Returns a valid draw that has this value, with others if it needs them ("reads" through the log,
// where "follower_reads" is off too). If there is none, returns the problem of the value alone.
std::variant<Scenario, Problem> draw_with(const Scenario& scenario, const DrawnReader& reader,
                                          const Value& ranges, size_t place, const Value& value) {
  Problem first;
  for (uint64_t attempt = 0; attempt <= kDrawAttempts; ++attempt) {
    std::vector<std::string> settings;
    if (attempt > 0) {
      settings = draw_settings(scenario, ranges, Choices(0), attempt).settings;
    }
    add_drawn(ranges.keys[place].name, value, settings);
    try {
      return reader.read(settings);
    } catch (const InputError& error) {
      if (attempt == 0) first = error.problems().front();
    }
  }
  return first;
}

// A value that hides a mutant is never drawn, and is no mistake.
Scenario with_correct_tree(Scenario scenario) {
  scenario.tree.erase("mutants");
  if (Value* groups = scenario.tree.find("groups")) {
    for (Value& group : groups->items) group.erase("mutants");
  }
  return scenario;
}

// Returns the place of the first range that sets the ranges. Every draw of them might recurse.
std::optional<size_t> recursive_range(const Value& ranges) {
  for (size_t i = 0; i < ranges.keys.size(); ++i) {
    for (const std::string& pointer : range_pointers(ranges.keys[i].name, ranges.items[i])) {
      if (pointer == "/swarm" || pointer.starts_with(kPlace)) return i;
    }
  }
  return std::nullopt;
}

// The first valid draw among the attempts from `first` to before `end`.
std::optional<Scenario> valid_draw(const Scenario& scenario, const Registry& registry,
                                   const Choices& choices, uint64_t first, uint64_t end,
                                   bool must_arm = true) {
  const Value& ranges = *scenario.tree.at_pointer(kPlace);
  const DrawnReader reader(scenario, registry);
  for (uint64_t attempt = first; attempt < end; ++attempt) {
    Drawn drawn = draw_settings(scenario, ranges, choices, attempt);
    try {
      Scenario out = reader.read(drawn.settings);
      if (must_arm) require_armed_story(out, registry);
      prepare_groups(out, registry);
      out.drawn = std::move(drawn.told);
      out.sampled_ranges = std::move(drawn.ranges);
      return out;
    } catch (const InputError&) {  // these do not go together: others
    }
  }
  return std::nullopt;
}

// A draw that does not depend on the seed. If reading a scenario finds it, every seed has a run.
std::optional<Scenario> spare_draw(const Scenario& scenario, const Registry& registry) {
  return valid_draw(scenario, registry, Choices(0), 0, kArmingAttempts);
}

// An override can name the choice of a range itself.
Choices range_choices(const Scenario& scenario, uint64_t seed) {
  Choices choices(seed);
  if (!scenario.overrides.empty()) {
    choices.set_overrides(std::make_shared<const Overrides>(scenario.overrides));
  }
  return choices;
}

std::optional<Scenario> first_valid_draw(const Scenario& scenario, const Registry& registry,
                                         const Choices& choices) {
  if (auto out = valid_draw(scenario, registry, choices, 0, kDrawAttempts)) return out;
  try {
    Scenario out = read_scenario(without_ranges(scenario), scenario.source, registry);
    require_armed_story(out, registry);
    return out;
  } catch (const InputError&) {  // a mutant needs a setting that only a draw provides
    if (auto out = valid_draw(scenario, registry, choices, kDrawAttempts, kArmingAttempts))
      return out;
    if (auto out = spare_draw(scenario, registry)) return out;
    if (!scenario.story) throw;
  }
  if (auto out = valid_draw(scenario, registry, choices, 0, kDrawAttempts, false)) return out;
  return read_scenario(without_ranges(scenario), scenario.source, registry);
}

}  // namespace

bool has_ranges(const Value& tree) {
  const Value* ranges = tree.at_pointer(kPlace);
  return ranges != nullptr && ranges->is(Value::Kind::object);
}

std::vector<std::string> range_pointers(const std::string& key, const Value& range) {
  const Value* sets = range.find("any");
  if (key.starts_with('/') || sets == nullptr) return {key};
  std::vector<std::string> out;
  for (const Value& set : sets->items) {
    for (const Key& pointer : set.keys) out.push_back(pointer.name);
  }
  return out;
}

std::optional<Scenario> draw_ranges(const Scenario& scenario, const Registry& registry,
                                    uint64_t seed) {
  if (!has_ranges(scenario.tree)) return std::nullopt;
  std::optional<Scenario> out = first_valid_draw(scenario, registry, range_choices(scenario, seed));
  override_sample(*out, scenario, registry);
  return out;
}

std::optional<uint64_t> drawn_nodes(const Scenario& scenario, uint64_t seed) {
  if (!has_ranges(scenario.tree) || overrides_limit_sampling(scenario)) return {};
  const Value& ranges = *scenario.tree.at_pointer(kPlace);
  for (uint32_t place = 0; place < ranges.items.size(); ++place) {
    if (ranges.keys[place].name != "/nodes") continue;
    if (ranges.items[place].find("chance") != nullptr) return {};
    const std::optional<Value> value =
        draw_range(scenario, ranges, place, range_choices(scenario, seed), 0);
    return value ? parse_u64(value->text) : scenario.groups.front().plan.servers;
  }
  return {};
}

void require_armed_sample(const Scenario& scenario, const Registry& registry,
                          const SettingList& settings) {
  if (!has_ranges(scenario.tree) || !has_mutants(scenario)) {
    return;
  }
  try {
    decode_scenario(without_ranges(scenario), scenario.source, registry, settings, nullptr);
  } catch (const InputError&) {
    if (!spare_draw(scenario, registry)) throw;
  }
}

std::vector<Scenario> sample_ranges(const Scenario& scenario, const Registry& registry) {
  if (!has_ranges(scenario.tree)) return {};
  const Value& ranges = *scenario.tree.at_pointer(kPlace);
  if (ranges.items.size() > kMostSwarmRanges || recursive_range(ranges)) return {};
  const Scenario correct = with_correct_tree(scenario);
  const DrawnReader reader(correct, registry);
  std::vector<Scenario> out;
  for (size_t i = 0; i < ranges.items.size(); ++i) {
    const std::optional<RangeValues> values = RangeValues::of(ranges.items[i]);
    if (!values) continue;
    for (const int64_t end : values->places()) {
      auto drawn = draw_with(scenario, reader, ranges, i, values->at(end));
      if (auto* valid = std::get_if<Scenario>(&drawn)) out.push_back(std::move(*valid));
    }
  }
  for (uint64_t attempt = 0; ranges.items.size() > 1 && attempt < 2 * kDrawAttempts; ++attempt) {
    try {
      out.push_back(reader.read(draw_settings(scenario, ranges, Choices(1), attempt).settings));
    } catch (const InputError&) {  // no run has this combination
    }
  }
  return out;
}

void check_ranges(const Scenario& scenario, const Registry& registry, Reading& reading) {
  if (!has_ranges(scenario.tree)) return;
  const Value* ranges = scenario.tree.at_pointer(kPlace);
  const At at{*ranges, nullptr, kPlace};
  if (ranges->items.size() > kMostSwarmRanges) {
    return reading.problem(at, "too many ranges", "at most " + std::to_string(kMostSwarmRanges));
  }
  if (const std::optional<size_t> place = recursive_range(*ranges)) {
    return reading.problem(at.key(*place), "a range must not set the swarm's own ranges",
                           "a setting such as \"/nodes\" or \"/config/heartbeat\"");
  }
  const Scenario correct = with_correct_tree(scenario);
  const DrawnReader reader(correct, registry);
  for (size_t i = 0; i < ranges->items.size(); ++i) {
    const std::optional<RangeValues> values = RangeValues::of(ranges->items[i]);
    if (!values) {
      reading.expected(at.key(i), "[lowest, highest] or {\"any\": [...]} of at most " +
                                      std::to_string(kMostValues) + " values");
      continue;
    }
    if (const Value* own = ranges->items[i].find("chance")) {
      const At range = at.key(i);
      Ratio chance;
      Codec<Ratio>::read({*own, &range, "/chance"}, chance, {}, reading);
    }
    for (const int64_t end : values->places()) {
      const Value value = values->at(end);
      const auto drawn = draw_with(scenario, reader, *ranges, i, value);
      const Problem* wrong = std::get_if<Problem>(&drawn);
      if (!wrong) continue;
      reading.problem(at.key(i),
                      write_value_inline(value) + " makes the scenario invalid: " + wrong->message,
                      wrong->allowed, wrong->suggestion);
      break;
    }
  }
}

}  // namespace ordain
