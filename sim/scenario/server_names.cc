#include "sim/scenario/server_names.h"

#include <algorithm>
#include <set>

#include "sim/base/text.h"
#include "sim/core/declared_numbers.h"
#include "sim/fault/action.h"
#include "sim/scenario/protocol.h"
#include "sim/story/story.h"
#include "sim/world/driver_node.h"

namespace ordain {

NodeNaming naming_of(const Protocol& protocol, const ClusterPlan& plan) {
  NodeNaming out = protocol.naming;
  out.kinds = plan.kinds;
  if (!protocol.field_meanings.empty()) {
    DeclaredNumbers numbers = out.numbers ? *out.numbers : DeclaredNumbers{};
    for (const auto& [name, meaning] : protocol.field_meanings) {
      if (meaning == FieldMeaning::key) numbers.keys.push_back(name);
      if (meaning == FieldMeaning::hash) numbers.hashes.push_back(name);
    }
    out.numbers = std::make_shared<const DeclaredNumbers>(std::move(numbers));
  }
  if (plan.story) {
    out.words = {plan.story, &plan.story->words};
    out.first_story_client = plan.story->first_client;
    out.story_clients = plan.story->clients;
  }
  if (!protocol.runs_programs || !protocol.config || !plan.config) return out;
  const auto setting = [&](std::string_view key) {
    const Field* field = protocol.config->find(key);
    return field != nullptr ? field->write(plan.config.get()) : Value{};
  };
  if (setting("driver").is(Value::Kind::object)) out.services.emplace_back(kDriverName);
  const Value names = setting("node_names");
  if (names.items.empty()) return out;
  out.from_zero = false;
  bool are_numbered = true;
  for (const Value& name : names.items) {
    out.servers.push_back(name.text);
    are_numbered = are_numbered && name.text == 'n' + std::to_string(out.servers.size());
  }
  out.servers.resize(are_numbered ? 0 : plan.servers);
  return out;
}

std::string problem_with_names(const std::vector<std::string>& names,
                               const std::vector<std::string>& services) {
  std::set<std::string> reserved(services.begin(), services.end()), seen;
  reserved.insert({"clients", "servers"});
  for (int kind = 0; kind <= static_cast<int>(TargetKind::any_client); ++kind) {
    reserved.emplace(enum_name(static_cast<TargetKind>(kind)));
  }
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-';
  };
  for (const std::string& name : names) {
    const std::string subject = "the name " + to_json(shortened(name, 40));
    if (name.empty() || name.size() > 63 || !std::all_of(name.begin(), name.end(), is_plain)) {
      return subject + " must have 1 to 63 letters, digits, hyphens or underscores";
    }
    if (reserved.contains(name) || (name[0] == 'c' && parse_u64(name.substr(1)))) {
      return subject + " is that of a client, a service or a fault's target";
    }
    if (!seen.insert(name).second) return subject + " appears twice";
  }
  return "";
}

}  // namespace ordain
