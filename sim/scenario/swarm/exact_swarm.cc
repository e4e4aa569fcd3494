#include "sim/scenario/swarm/exact_swarm.h"

#include <algorithm>

#include "sim/scenario/codec.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "sim/scenario/faults/common_tolerance.h"
#include "sim/scenario/faults/fault_key.h"
#include "sim/scenario/json_reader.h"
#include "sim/story/story.h"

namespace ordain::default_swarm {
namespace {

struct ExactRule {
  NemesisKind kind;
  const char* action;
  Range<int64_t> lasts{};  // in milliseconds, as in a RuleRow
  Range<int64_t> every{};  // 0: it is a first fault
};

constexpr Range<int64_t> kFirstFault{50, 600};
constexpr const char* kStalledDisks =
    R"({"disk": {"target": "all", "stall": "50%", "stall_for": "100ms"}})";

// The first faults come in this order, because the later ones may cut the work short.
constexpr ExactRule kExactRules[] = {
    {NemesisKind::clock, R"({"clock": {"target": "reporter", "jump": ["-2s", "2s"]}})"},
    {NemesisKind::slow, R"({"slow": {"target": "reporter", "service_time": "10ms"}})", kFirstFault},
    {NemesisKind::disk, kStalledDisks, kFirstFault},
    {NemesisKind::link,
     R"({"link": {"from": "all", "to": "all", "delay": {"uniform": ["20ms", "200ms"]}}})",
     kFirstFault},
    {NemesisKind::duplicate, R"({"duplicate": {"first": 1}})", kFirstFault},
    {NemesisKind::delay, R"({"delay": {"first": 1, "by": ["50ms", "500ms"]}})", kFirstFault},
    {NemesisKind::corrupt, R"({"link": {"from": "all", "to": "all", "corrupt": "50%"}})",
     kFirstFault},
    {NemesisKind::hold, R"({"hold": {"from": "reporter", "to": "all"}})", kFirstFault},
    {NemesisKind::loss, R"({"drop": {"first": 1}})", kFirstFault},
    {NemesisKind::partition, R"({"partition": {"isolate": "reporter"}})", kFirstFault},
    {NemesisKind::pause, R"({"pause": "reporter"})", kFirstFault},
    {NemesisKind::process_kill, R"({"kill": "reporter"})", kFirstFault},
    {NemesisKind::power_loss, R"({"crash": "reporter"})", kFirstFault},
    // The default swarm has no recurring rule for these.
    {NemesisKind::delay,
     R"({"delay": {"chance": "10%", "by": ["20ms", "1500ms"]}})",
     {300, 2000},
     {1000, 3000}},
    {NemesisKind::wipe, R"({"wipe": "crashed"})", {}, {20, 100}},
};

struct ExactRange {
  const char* key;
  NemesisKind kind;
  const char* range;  // null: the usual one
};

// These ranges belong to another kind than their tolerance's, or need other values in every run.
constexpr ExactRange kExactRanges[] = {{"delay", NemesisKind::link, nullptr},
                                       {"stall", NemesisKind::disk, nullptr},
                                       {"loss", NemesisKind::loss, R"(["1%", "10%"])"},
                                       {"torn", NemesisKind::truncate, R"(["100%", "100%"])"},
                                       {"bit_rot", NemesisKind::bitflip, R"(["20%", "50%"])"}};

FaultSelection read_only_key(const At& only, Reading& reading) {
  std::vector<std::string> words;
  Codec<std::vector<std::string>>::read(only, words, {}, reading);
  try {
    return {words, TestSubject::protocol, {}, FaultOption::faults};
  } catch (const InputError& error) {
    const Problem& problem = error.problems().front();
    reading.problem(only, problem.message, problem.allowed, problem.suggestion);
    return {{}, TestSubject::protocol};
  }
}

// Each run samples one of the first `nth` matches. Other seeds may send less than the measured one.
Value first_fault_trigger(const FaultSelection& named, SendingSteps sends) {
  const bool needs_peer =
      sends.to_servers > 0 && named.has_any({NemesisKind::partition, NemesisKind::hold});
  Value out = Value::object().with("sent", Value::string("*")).with("from", Value::string("any"));
  if (needs_peer) out.set("to", Value::string("any"));
  const int64_t steps = needs_peer ? sends.to_servers : sends.all;
  out.set("nth", Value::number(std::max<int64_t>(steps * 3 / 4 - std::ssize(named.all()), 1)));
  return out;
}

}  // namespace

ExactSwarm::ExactSwarm(const At& only, const Scenario& scenario, const Registry& registry,
                       Reading& reading)
    : selection_(read_only_key(only, reading)),
      delay_(longest_usual_delay(scenario.network.all.delay)) {
  // Without a story, sampled sizes and workloads may leave a run few messages.
  constexpr uint32_t kOfStory = 1000, kOtherwise = 16;
  const bool has_requests = scenario.story && scenario.story->awaits_clients;  // of real servers
  if (scenario.nodes.subject() == TestSubject::protocol || has_requests)
    sends_ = count_sending_steps(scenario, registry, scenario.story ? kOfStory : kOtherwise);
}

bool ExactSwarm::has(NemesisKind kind) const {
  const std::vector<SelectedFault>& named = selection_.all();
  return std::any_of(named.begin(), named.end(), [&](const SelectedFault& fault) {
    return fault.row->kind == kind || needed_stop(fault.row->kind, TestSubject::protocol) == kind;
  });
}

void ExactSwarm::select(Tolerance& kinds) const {
  const Tolerance declared = kinds;
  for (const Kind& kind : kKinds) {
    bool& is_on = kinds.*kind.tolerated;
    is_on &= has(NemesisKind::automatic);
    for (const SelectedFault& fault : selection_.all()) {
      is_on |= fault.row->swarm.required == kind.name;
      is_on |= fault.row->swarm.companion == kind.name && declared.*kind.tolerated;
    }
  }
  kinds.crashes |= has(NemesisKind::power_loss);
  for (const auto other :
       {&Tolerance::reordering, &Tolerance::partial_broadcasts, &Tolerance::workloads,
        &Tolerance::cluster_sizes, &Tolerance::settings, &Tolerance::long_runs})
    kinds.*other = declared.*other;
}

void ExactSwarm::edit_ranges(Value& swarm) const {
  for (const ExactRange& row : kExactRanges) {
    if (!keeps(row.kind)) swarm.erase(row.key);
    if (has(row.kind) && row.range != nullptr && swarm.find(row.key) != nullptr)
      swarm.set(row.key, read_json(row.range, "the default swarm"));
  }
}

// A protocol that tolerates no Byzantine server gets one.
void ExactSwarm::edit_byzantine_rules(std::vector<Value>& rules) const {
  const auto lies = [](const Value& rule) { return rule.find("byzantine") != nullptr; };
  for (const SelectedFault& fault : selection_.all()) {
    if (fault.row->kind != NemesisKind::byzantine) continue;
    const bool is_tolerated = std::erase_if(rules, lies) > 0;
    rules.push_back(byzantine_rule(fault.argument.value_or(is_tolerated ? "up_to_f" : "1")));
  }
}

void ExactSwarm::edit_rules(std::vector<Value>& rules, TimeScale scale, const Times& times) const {
  std::erase_if(rules, [&](const Value& rule) {
    const FaultSelection own({std::string(fault_row_in(rule)->text.name)}, TestSubject::protocol,
                             {}, FaultOption::faults);
    return !keeps(own.all().front().row->kind);
  });
  edit_byzantine_rules(rules);
  if (has(NemesisKind::truncate)) {  // each run has the first rule of a kind
    std::stable_partition(rules.begin(), rules.end(), [](const Value& rule) {
      return rule.find("crash") != nullptr && rule.find("crash")->text == "writing";
    });
  }
  for (const ExactRule& row : kExactRules) {
    if (!has(row.kind)) continue;
    Value& rule = rules.emplace_back(scale.of(read_json(row.action, "the default swarm")));
    if (row.every.high > 0) {
      rule.set("every", times(row.every, milliseconds(1)));
    } else {
      rule.set("when", first_fault_trigger(selection_, sends_));
    }
    if (row.lasts.high > 0) rule.set("for", times(row.lasts, std::min(delay_ * 2, kMaxDuration)));
  }
}

bool tolerates_named_fault(const std::vector<Scenario>& samples, const NamedFault& fault,
                           const Registry& registry) {
  CommonTolerance common;
  bool has_liars = false;
  for (const Scenario& sample : samples) {
    common.restrict_to(sample, registry);
    for (const ScenarioGroup& group : sample.groups)
      has_liars |= registry.find(group.protocol)->tolerated_byzantine(group.plan) > 0;
  }
  for (const Kind& kind : kKinds) {
    if (fault.swarm.required == kind.name && !(common.kinds.*kind.tolerated)) return false;
  }
  const FaultRow* row = find_fault_row(fault.name);
  if (row != nullptr && row->tolerance == ToleratedWith::never) return false;
  return has_liars || fault.kind != NemesisKind::byzantine;
}

}  // namespace ordain::default_swarm
