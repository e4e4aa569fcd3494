// The shipped swarms leave no setting of their protocols untested, and all have very late messages.
// The list of settings comes from the protocols' field tables, so a new one fails here until a
// swarm draws it.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "protocols/builtin.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/samples.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

constexpr Duration kVeryLate = seconds(2);
constexpr const char* kFileFormat = "it describes an input file, not the protocol";

// Settings that no swarm may draw, and swarms without very late messages, each with its reason.
const std::map<std::string, std::string> kExceptions{
    {"ring_store/swarm_placement", "the protocol sends no messages"},
    {R"(mapreduce /config/header=false)", kFileFormat},
    {R"(mapreduce /config/header=true)", kFileFormat},
    {R"(mapreduce /config/total=false)", kFileFormat},
    {R"(mapreduce /config/total=true)", kFileFormat},
    {R"(mapreduce /config/decimal="point")", kFileFormat},
    {R"(mapreduce /config/decimal="comma")", kFileFormat},
    {R"(rdd /config/header=false)", kFileFormat},
    {R"(rdd /config/header=true)", kFileFormat},
    {R"(rdd /config/total=false)", kFileFormat},
    {R"(rdd /config/total=true)", kFileFormat},
    {R"(rdd /config/decimal="point")", kFileFormat},
    {R"(rdd /config/decimal="comma")", kFileFormat}};

std::vector<std::string> swarm_files() {
  std::vector<std::string> out = test::scenario_files("", test::Deep::yes);
  std::erase_if(out, [](const std::string& file) {
    return !std::filesystem::path(file).filename().string().starts_with("swarm");
  });
  return out;
}

// A key of a protocol's configuration with a closed set of values.
struct Choice {
  std::string pointer;
  std::string fallback;
  std::vector<std::string> values;
};

void collect_choices(const AnyTable& table, const std::string& pointer, std::vector<Choice>& out) {
  for (const Field& field : table.fields()) {
    Choice choice{pointer + "/" + field.key, write_value_inline(field.fallback), {}};
    if (field.nested && field.nested_as == NestedAs::object) {
      collect_choices(*field.nested, choice.pointer, out);
    }
    if (!field.schema) continue;
    const Value schema = field.schema(field.limits);
    if (const Value* values = schema.find("enum")) {
      for (const Value& value : values->items) choice.values.push_back(write_value_inline(value));
    } else if (const Value* type = schema.find("type"); type && type->text == "boolean") {
      choice.values = {"false", "true"};
    }
    if (!choice.values.empty()) out.push_back(std::move(choice));
  }
}

std::vector<Choice> choices_of(const Protocol& protocol) {
  std::vector<Choice> out;
  if (protocol.config) collect_choices(*protocol.config, "/config", out);
  return out;
}

std::string setting(const Protocol& protocol, const Choice& choice, const std::string& value) {
  return protocol.name + " " + choice.pointer + "=" + value;
}

// The protocol of a role is Raft with another state machine, and has Raft's settings.
bool is_role(const Protocol& protocol) {
  for (const Protocol& whole : builtin_registry().protocols()) {
    for (const RoleEntry& role : whole.roles) {
      if (role.protocol == protocol.name) return true;
    }
  }
  return false;
}

TEST(Swarms, DrawEveryEnumValueAndSwitchOfTheirProtocol) {
  std::set<std::string> drawn;
  for (const std::string& file : swarm_files()) {
    const Scenario swarm = test::load(file);
    const Protocol& protocol = *builtin_registry().find(swarm.protocol);
    const std::vector<Choice> choices = choices_of(protocol);
    for (uint64_t seed = 1; seed <= test::sample(30U, 100U); ++seed) {
      const Value tree = prepare_run(swarm, builtin_registry(), seed).scenario.tree;
      for (const Choice& choice : choices) {
        const Value* value = tree.at_pointer(choice.pointer);
        drawn.insert(
            setting(protocol, choice, value ? write_value_inline(*value) : choice.fallback));
      }
    }
  }
  EXPECT_TRUE(drawn.contains(R"(raft /config/reads="read_index")"));
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (is_role(protocol) || protocol.runs_programs) continue;
    if (protocol.name == "libraft") continue;  // its swarm is in tools/examples
    for (const Choice& choice : choices_of(protocol)) {
      for (const std::string& value : choice.values) {
        const std::string wanted = setting(protocol, choice, value);
        EXPECT_NE(drawn.contains(wanted), kExceptions.contains(wanted)) << wanted;
      }
    }
  }
}

bool delays_very_long(const FaultRule& rule) {
  const auto* link = rule.action.as<faults::Link>();
  return link != nullptr &&
         std::max(link->config.delay.high, link->config.delay.slow_high) >= kVeryLate;
}

TEST(Swarms, HaveVeryLateMessages) {
  const std::vector<std::string> files = swarm_files();
  EXPECT_GE(files.size(), 32u);
  for (const std::string& file : files) {
    const Scenario swarm = test::load(file);
    // The default swarm has the delays that its protocol tolerates (swarm_pairs_slow_test.cc).
    if (swarm.unexpanded && swarm.unexpanded->at_pointer("/swarm/faults") == nullptr) continue;
    const std::vector<FaultRule>& rules = swarm.swarm.rules;
    const std::filesystem::path path(file);
    const std::string name = (path.parent_path().filename() / path.stem()).string();
    EXPECT_NE(std::any_of(rules.begin(), rules.end(), delays_very_long), kExceptions.contains(name))
        << name;
  }
}

}  // namespace
}  // namespace ordain
