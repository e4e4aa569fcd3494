#include "sim/scenario/faults/maintenance_check.h"

#include "sim/base/json_writer.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/story/server_words.h"

namespace ordain {
namespace {

void restrict_to_name(const At& at, const std::string& noun, const MaintenanceCatalog::Names& names,
                      Action& action, Reading& reading) {
  const std::string& name = action.as<faults::Maintenance>()->name;
  const std::string subject = noun + " " + to_json(shortened(name, 60));
  const auto found = names.find(name);
  if (found == names.end()) {
    std::vector<std::string> known;
    for (const auto& entry : names) known.push_back(entry.first);
    return reading.problem(
        at, "the cluster file has no " + subject,
        known.empty() ? "" : "one of: " + join(known, ", "),
        known.empty() ? R"(define it under "admin")" : did_you_mean(name, known));
  }
  const std::vector<NodeId>& servers = found->second;
  Target& target = *action.target();
  const auto check = [servers, subject](const std::vector<NodeId>& nodes, Binding& binding) {
    for (const NodeId node : nodes) {
      if (is_listed(node, servers)) continue;
      binding.refuse({"", "the " + subject + " does not apply to " + binding.nodes().name(node), "",
                      R"(name a server of its role, or use "any")"});
    }
  };
  for (const NodeId node : target.nodes) check_servers(at, {node}, reading, check);
  if (target.kind != TargetKind::nodes && target.within.empty()) target.within = servers;
}

}  // namespace

void check_maintenance(const At& at, const MaintenanceCatalog* catalog, Action& action,
                       Reading& reading) {
  const auto* work = action.as<faults::Maintenance>();
  if (work == nullptr || catalog == nullptr || !catalog->is_known) return;
  if (work->kind == MaintenanceKind::upgrade) {
    restrict_to_name(at, "version", catalog->versions, action, reading);
  } else if (work->kind == MaintenanceKind::admin) {
    restrict_to_name(at, "admin task", catalog->tasks, action, reading);
  }
}

}  // namespace ordain
