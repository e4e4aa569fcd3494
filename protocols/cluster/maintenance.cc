#include "protocols/cluster/maintenance.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/scenario/protocol.h"

namespace ordain::cluster {
namespace {

// A command may be wrong and a server may be slow, so this goal is never violated.
class MaintenanceFinishes final : public PropertyOf<MaintenanceFinishes> {
 public:
  static constexpr std::string_view kName = "maintenance_finishes";

  MaintenanceFinishes(std::vector<Procedure> procedures, std::vector<std::string> servers)
      : procedures_(std::move(procedures)), servers_(std::move(servers)) {}
  std::string_view name() const override { return kName; }
  PropertyKind kind() const override { return PropertyKind::eventually; }
  std::vector<const FactType*> facts() const override { return fact_types<MaintenanceStatus>(); }
  void on_fact(const FactEvent& event, Report& /*report*/) override {
    status_ = event.fact.as<MaintenanceStatus>();
  }
  std::string pending() const override { return status_.busy ? "maintenance is in progress" : ""; }
  std::string progress(Time /*now*/) const override { return pending(); }
  void finish(Report& report) override {
    if (status_.problem == MaintenanceProblem::none || !report.violations().empty()) return;
    report.undecided(kName, procedures_[status_.procedure].label() + predicate());
  }

 private:
  std::string predicate() const {
    if (status_.problem == MaintenanceProblem::never_began) {
      return " never began: its target matched no server, or the start-up or other maintenance "
             "lasted until the faults ended; change the target, or raise --time-limit";
    }
    if (status_.problem == MaintenanceProblem::no_change) {
      return " changed nothing, because its targets already had that version; upgrade them first";
    }
    const std::string log = "; read the log of the host setup";
    if (status_.problem == MaintenanceProblem::never_succeeded) return " never succeeded" + log;
    const std::string& server = servers_[status_.server.value];
    if (status_.problem == MaintenanceProblem::unfinished)
      return " never finished for " + server + log;
    return " never finished: " + server +
           R"( did not meet its role's "ready" after the restart; read its log)";
  }

  std::vector<Procedure> procedures_;
  std::vector<std::string> servers_;
  MaintenanceStatus status_;
};

}  // namespace

bool StopPolicy::allows(const ProgramOutput& output) const {
  constexpr int kStatusOfSignals = 128;  // as shells and the JVM report them
  if (!output.exit_status) return output.signal == signal;
  const int status = *output.exit_status;
  return status == 0 || status == kStatusOfSignals + signal ||
         std::find(statuses.begin(), statuses.end(), static_cast<uint32_t>(status)) !=
             statuses.end();
}

std::string Procedure::label() const {
  if (kind == MaintenanceKind::rolling_restart) return "a rolling restart";
  return (kind == MaintenanceKind::upgrade ? "the change to version " : "the admin task ") + name;
}

std::string Procedure::command_id(size_t step, const std::string& target) const {
  return "admin " + name + " " + std::to_string(step + 1) + " " + target;
}

MaintenanceCatalog catalog_of(const std::vector<Procedure>& procedures) {
  MaintenanceCatalog out{!procedures.empty()};
  for (const Procedure& each : procedures) {
    if (each.kind == MaintenanceKind::upgrade) out.versions[each.name] = each.servers;
    if (each.kind == MaintenanceKind::admin) out.tasks[each.name] = each.servers;
  }
  return out;
}

PropertyEntry maintenance_property(const std::vector<Procedure>& procedures,
                                   const std::vector<std::string>& servers) {
  return {std::string(MaintenanceFinishes::kName),
          "rolling restarts, upgrades and admin tasks must succeed; otherwise the run is undecided",
          PropertyKind::eventually, [procedures, servers](const ClusterPlan&) {
            return std::make_unique<MaintenanceFinishes>(procedures, servers);
          }};
}

}  // namespace ordain::cluster
