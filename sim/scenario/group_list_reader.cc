#include "sim/scenario/group_list_reader.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/group_reader.h"
#include "sim/scenario/size_limits.h"

namespace ordain {
namespace {

class GroupListReader {
 public:
  GroupListReader(const scenario_text::Top& top, const Registry& registry, Reading& reading,
                  Scenario& out)
      : top_(top), registry_(registry), reading_(reading), out_(out) {}

  std::vector<const Value*> read(const At& root);

 private:
  void read_alike_groups(const At& at, const std::string& name);
  void read_whole(const At& root);
  void check_roles();
  const RoleEntry* role_of(const std::string& group) const;
  void place_on_hosts(const At& at, const std::string& on, ScenarioGroup& group);

  const scenario_text::Top& top_;
  const Registry& registry_;
  Reading& reading_;
  Scenario& out_;
  SizeLimits sizes_{out_, registry_, reading_};
  std::vector<const Value*> configs_;
  uint32_t players_ = 0, others_ = 0;  // the entries of "groups" with a role, and without one
};

std::vector<const Value*> GroupListReader::read(const At& root) {
  out_.groups.clear();
  out_.protocol = top_.group.protocol;
  sizes_.add_hosts(top_.hosts.count);
  if (top_.groups.value == nullptr) {
    out_.groups.push_back(read_group(root, top_.group, "", registry_, reading_));
    sizes_.add(root, out_.group());
    configs_.push_back(top_.group.config.value);
  } else {
    const At groups = top_.groups.at();
    if (!groups.value.is(Value::Kind::object) || groups.value.keys.empty()) {
      reading_.problem(groups,
                       "expected an object with at least one group, got " + describe(groups.value),
                       R"(a group is a cluster with its own "protocol" and "nodes")",
                       R"(for single servers, use "nodes" instead, and count any controller too)");
      return configs_;
    }
    for (size_t i = 0; i < groups.value.items.size(); ++i) {
      read_alike_groups(groups.key(i), groups.value.keys[i].name);
    }
    read_whole(root);
  }
  return configs_;
}

// Reads an entry of "groups": one group, or several that differ only in their number.
void GroupListReader::read_alike_groups(const At& at, const std::string& name) {
  const bool word = !name.empty() && std::all_of(name.begin(), name.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
  });
  const std::vector<std::string> taken = target_words();
  if (!word || name == "servers" || name == "clients" || name.substr(0, 4) == "host" ||
      std::find(taken.begin(), taken.end(), name) != taken.end()) {
    reading_.problem(
        at, describe(Value::string(name)) + " is not a valid name for a group",
        "lower-case letters, digits and _, and not a word that faults use as a target");
  }
  scenario_text::AlikeGroups text;
  text.group.protocol = out_.protocol;
  text.group.inputs = top_.group.inputs;
  text.group.has_ranges = top_.group.has_ranges;
  const RoleEntry* role = role_of(name);
  if (role != nullptr) text.group.protocol = role->protocol;
  scenario_text::groups_table()->read(at, &text, reading_);
  ScenarioGroup group = read_group(at, text.group, name, registry_, reading_);
  sizes_.add(at, group, text.count);
  if (!text.on.empty()) place_on_hosts(At{*at.value.find("on"), &at, "/on"}, text.on, group);
  for (uint32_t i = 1; i <= text.count; ++i) {
    out_.groups.push_back(group);
    configs_.push_back(text.group.config.value);
    if (text.count > 1) out_.groups.back().name += std::to_string(i);
  }
  role != nullptr ? ++players_ : ++others_;
}

const RoleEntry* GroupListReader::role_of(const std::string& group) const {
  const Protocol* whole = registry_.find(out_.protocol);
  if (whole == nullptr) return nullptr;
  for (const RoleEntry& role : whole->roles) {
    if (role.played_by(group)) return &role;
  }
  return nullptr;
}

// Places the group's servers on consecutive hosts.
void GroupListReader::place_on_hosts(const At& at, const std::string& on, ScenarioGroup& group) {
  if (on != "hosts" || top_.hosts.count == 0) {
    return reading_.problem(at, "the servers are placed on \"hosts\", but the scenario has none",
                            "\"hosts\" here, and \"hosts\": {\"count\": 3} at the top level");
  }
  if (group.plan.servers > top_.hosts.count) {
    return reading_.problem(at, "a group has at most one server on each host",
                            std::to_string(top_.hosts.count) + " nodes at most");
  }
  for (uint32_t i = 0; i < group.plan.servers; ++i) group.hosts.push_back(i);
}

// If groups play the roles of the scenario's protocol, they are its servers, and the top-level
// settings apply to that protocol. Otherwise the groups are independent.
void GroupListReader::read_whole(const At& root) {
  if (players_ > 0 && others_ > 0) {
    std::vector<std::string> names = names_of(registry_.find(out_.protocol)->roles);
    reading_.problem(top_.groups.at(),
                     "some groups play a role of " + out_.protocol + ", and others have no role",
                     "one of: " + join(names, ", ") + ", with or without a number");
  }
  for (const char* key : {"nodes", "config", "clients", "mutants"}) {
    const Value* given = out_.tree.find(key);
    if (given == nullptr || (players_ > 0 && key != std::string("nodes"))) continue;
    reading_.problem(
        At{*given, &root, pointer_step(key)},
        std::string("\"") + key + "\" belongs in each group if the scenario has \"groups\"");
  }
  if (players_ == 0) return;
  if (others_ == 0) check_roles();
  const auto parties = static_cast<uint32_t>(out_.groups.size());
  scenario_text::GroupText text = top_.group;
  text.parties = names_of(out_.groups);
  out_.groups.push_back(read_group(root, text, "", registry_, reading_, parties));
  sizes_.add(root, out_.groups.back());
  const auto whole = std::make_shared<const ClusterPlan>(out_.groups.back().plan);
  for (uint32_t i = 0; i < parties; ++i) {
    out_.groups[i].plan.whole = whole;
    out_.groups[i].plan.party = static_cast<uint16_t>(i);
  }
}

// A protocol numbers its servers in the order of its roles, and some roles have a fixed count.
void GroupListReader::check_roles() {
  const std::vector<RoleEntry>& roles = registry_.find(out_.protocol)->roles;
  const auto earlier = [&](const ScenarioGroup& a, const ScenarioGroup& b) {
    return role_of(a.name) < role_of(b.name);  // places in one table
  };
  if (!std::is_sorted(out_.groups.begin(), out_.groups.end(), earlier)) {
    reading_.problem(top_.groups.at(), "the groups of " + out_.protocol + " are in the wrong order",
                     join(names_of(roles), ", "));
  }
  for (const RoleEntry& role : roles) {
    const auto players = static_cast<uint32_t>(
        std::count_if(out_.groups.begin(), out_.groups.end(),
                      [&](const ScenarioGroup& group) { return role_of(group.name) == &role; }));
    if (role.groups == 0 || players == role.groups) continue;
    reading_.problem(top_.groups.at(), out_.protocol + " takes " + std::to_string(role.groups) +
                                           " \"" + role.name + "\", but the scenario has " +
                                           std::to_string(players));
  }
}

}  // namespace

std::vector<const Value*> read_group_list(const At& root, const scenario_text::Top& top,
                                          const Registry& registry, Reading& reading,
                                          Scenario& out) {
  return GroupListReader(top, registry, reading, out).read(root);
}

}  // namespace ordain
