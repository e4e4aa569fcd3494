#include "protocols/adapter/registration.h"

#include "protocols/adapter/nodes.h"
#include "protocols/adapter/raft_instance.h"
#include "protocols/kv/client.h"
#include "protocols/kv/registration.h"
#include "protocols/raft/facts.h"
#include "protocols/raft/properties/all.h"
#include "protocols/raft/properties/progress_goals.h"
#include "protocols/raft/tell.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/properties.h"

namespace ordain::adapter {
namespace {

struct NoSettings {};

// Lists a property that nodes violate by throwing NodeError.
class NodeProperty final : public PropertyOf<NodeProperty> {
 public:
  explicit NodeProperty(std::string_view name) : name_(name) {}
  std::string_view name() const override { return name_; }
  std::vector<const FactType*> facts() const override { return {}; }
  void on_fact(const FactEvent& /*event*/, Report& /*report*/) override {}

 private:
  std::string_view name_;
};

PropertyEntry node_property(std::string_view name, const char* about) {
  return {std::string(name), about, PropertyKind::always,
          [name](const ClusterPlan&) { return std::make_unique<NodeProperty>(name); }};
}

// Only live mode asks for the types of a node's messages.
void refuse_live_mode(Catalogue& /*types*/) {
  throw InputError("", Problem{"",
                               "the servers are instances of a library, which runs only in virtual "
                               "time",
                               "", "use `run` or `fuzz`"});
}

// The other properties of protocols/raft concern membership changes, reads outside the log, or
// bookkeeping in which correct libraries differ.
constexpr auto kRaftProperties = std::to_array<std::string_view>(
    {"election_safety", "vote_once", "leader_append_only", "log_matching", "leader_completeness",
     "state_machine_safety", "term_monotonic", "commit_monotonic", "commit_own_term",
     "commit_truth", "committed_kept", "match_monotonic", "next_gt_match", "match_truth",
     "leader_elected_in_core"});

// A library may apply later entries before the snapshot that it has installed is durable, so only
// SnapshotLoaded says how far its state machine is.
class LibraryConverges final : public PropertyOf<LibraryConverges, raft::CoreConverges> {
 public:
  explicit LibraryConverges(const raft::Setting& setting) : PropertyOf(setting) {}
  std::vector<const FactType*> facts() const override {
    return fact_types<raft::Applied, raft::Recovered, raft::SnapshotLoaded, raft::BackedOff>();
  }
};

raft::Setting raft_setting(const ClusterPlan& plan) {
  return {plan.servers, nullptr, plan.rules()};
}

// A library does not say who voted for it, or why it changes its role.
std::string tell_raft_fact(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<raft::Elected>())
    return "is elected leader of term " + std::to_string(fact.as<raft::Elected>().term);
  if (fact.is<raft::SteppedDown>() && fact.as<raft::SteppedDown>().led)
    return "steps down as leader of term " + std::to_string(fact.as<raft::SteppedDown>().term);
  return raft::tell(event);
}

}  // namespace

Protocol library_protocol(const Library& library, Factory factory) {
  static const NotedPayloads no_wire_format{typeid(detail::LibraryNodes), refuse_live_mode};
  Protocol out;
  out.name = library.name;
  out.about = library.about;
  out.config = library.settings ? library.settings : Table<NoSettings>(library.name).share();
  out.properties = {
      node_property(detail::kNoCrash, "the library fails no assertion and gets no fatal signal"),
      node_property(detail::kNoLibraryError,
                    "the library reports no fatal error and uses its callbacks correctly")};
  out.build = [factory = std::move(factory)](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables;
    tables.push_back(std::make_unique<detail::LibraryNodes>(
        detail::NodeSetup{factory, plan.config, plan.servers + plan.clients}, plan.servers));
    return tables;
  };
  if (library.missing) {
    out.prepare = [missing = library.missing](const ClusterPlan&) -> std::vector<Problem> {
      if (std::optional<Problem> problem = missing()) throw InputError("", std::move(*problem));
      return {};
    };
  }
  return out;
}

Protocol raft_protocol(const Library& library, Factory factory) {
  Protocol out = library_protocol(library, std::move(factory));
  out.build = [servers = out.build](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables = servers(plan);
    add_nodes<kv::Client>(kv::client_config(plan), plan.clients, tables);
    return tables;
  };
  std::vector<PropertyRow<raft::Setting>> rows = raft::properties();
  std::erase_if(rows, [](const PropertyRow<raft::Setting>& row) {
    return std::find(kRaftProperties.begin(), kRaftProperties.end(), row.text.name) ==
           kRaftProperties.end();
  });
  add_properties(rows, raft_setting, out.properties);
  add_properties(property_rows<raft::Setting, LibraryConverges>(), raft_setting, out.properties);
  for (PropertyEntry& entry : kv::properties()) out.properties.push_back(std::move(entry));
  out.workloads = kv::workloads();
  out.facts = fact_types<RaftLibraryStarted, raft::TermAdvanced, raft::AskedForPreVotes,
                         raft::BecameCandidate, raft::Voted, raft::Elected, raft::SteppedDown,
                         raft::Appended, raft::Truncated, raft::BackedOff, raft::Matched,
                         raft::Committed, raft::Applied, raft::Recovered, raft::SnapshotTaken,
                         raft::SnapshotInstalled, raft::SnapshotLoaded>();
  out.declare_reporters(ReportedBy::servers, out.facts);
  out.leading_roles = {"leader"};
  out.tell = tell_raft_fact;
  out.explain = raft::explain;
  out.declare_milestones<raft::Elected>();
  out.declare_leader(&raft::Elected::term);
  out.max_servers = NodeBits::kMost;
  out.tolerates.slow_nodes = out.tolerates.torn_writes = true;
  out.tolerates.clock_skew = out.tolerates.clock_drift = true;
  out.tolerates.max_down = MaxDown::kUnlimited;
  // A library whose leaders append no no-op needs a request to commit entries of earlier terms.
  out.adjust_tolerance = [](const ClusterPlan& plan, Tolerance& tolerance) {
    if (!kv::client_config(plan).checks_liveness) tolerance.workloads = false;
  };
  return out;
}

}  // namespace ordain::adapter
