// What a protocol tells the scenario layer about itself: how its configuration is read, who its
// nodes are, what it reports, keeps and can be made to break. Built-in protocols are registered by
// an explicit function (protocols/builtin.h); there are no static initialisers.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/rule_versions.h"
#include "sim/check/property.h"
#include "sim/check/review.h"
#include "sim/check/statements.h"
#include "sim/check/summary.h"
#include "sim/core/node_table.h"
#include "sim/core/state_layout.h"
#include "sim/fault/declared_facts.h"
#include "sim/scenario/field_table.h"
#include "sim/scenario/inputs.h"
#include "sim/scenario/tolerance.h"

namespace ordain {

struct ActionSpec;  // actions.h
struct MaintenanceCatalog;
struct StorySpec;

using ActionList = std::vector<std::shared_ptr<const ActionSpec>>;

class ProgramLauncher;

namespace detail {
class RunPolicy;  // sim/run/policy.h
}

// What the loader knows when a protocol builds its nodes.
struct ClusterPlan {
  uint32_t servers = 0;
  uint32_t clients = 0;
  uint64_t operations = 0;             // that all clients together issue in the safety phase
  std::string workload;                // one of the protocol's
  std::shared_ptr<const void> config;  // the parsed Config of the protocol's table
  template <class Config>
  const Config& config_as() const {
    return *static_cast<const Config*>(config.get());
  }
  std::shared_ptr<const void> workload_config;  // likewise of the workload's table, if it has one
  std::vector<std::string> mutants;             // switched on, each known and armed
  Inputs inputs;                                // of the scenario, by their names there

  // Of a group that plays a role: the plan of the whole, whose servers are groups, and which of
  // them this one is.
  std::shared_ptr<const ClusterPlan> whole;
  uint16_t party = 0;
  bool cold_start = false;  // start a new process, instead of copying a started one
  EngineRules stored_rules{};
  EngineRules rules() const { return stored_rules; }
  bool checks_assertions = true;             // of programs; false if "properties" leaves them out
  std::shared_ptr<const StorySpec> story{};  // null without "events"
  uint32_t story_clients = 0;  // the last of `clients`, which issue only the story's operations
  // The mutants that were bugs of a saved run's engine (migration.h). They are planted too, but
  // the user has not enabled them, so reports omit them and a run without mutants keeps them.
  std::vector<std::string> old_bugs{};

  std::vector<ServerKind> kinds{};  // the protocol's, with their nodes
  // Returns what ctx.servers<N>() does.
  template <class N>
  const std::vector<NodeId>& servers_of() const {
    return servers_of_type(kinds, kNodeType<N>);
  }
};

struct NamedEntry {
  std::string name;
  std::string about;
};

struct WorkloadEntry {
  std::string name;
  std::string about;
  std::shared_ptr<const AnyTable> options;  // its further keys in "clients"; null: none
  ActionList actions{};
};

struct PropertyEntry {
  std::string name;
  std::string about;
  PropertyKind kind = PropertyKind::always;
  std::function<std::unique_ptr<Property>(const ClusterPlan&)> make;
  // It relies on knowing each lost disk, or on the facts of every write that survives a crash, so
  // a live run checks it only if the scenario names it.
  bool needs_simulator = false;
  // It is checked only if "properties" or "expect" names it, or an enabled mutant violates it.
  bool on_request = false;
  // It overrides core_suffices(), which healing asks even if the property is switched off.
  bool advises_healing = false;
  // It relies on the facts of every server, so it is switched off once one is Byzantine.
  bool needs_honest_servers = false;
  bool is_implied = false;  // the protocol has it without asking for it
  // If this returns false, such as for another workload, no report lists it as checked.
  std::function<bool(const ClusterPlan&)> applies{};
};

// A part that a protocol gives to some of a scenario's groups: a group of this name, with or
// without a number behind it, runs the protocol named here.
struct RoleEntry {
  std::string name;  // "shard"
  std::string protocol;
  uint32_t groups = 0;  // that play it: exactly so many; 0: any number
  bool played_by(std::string_view group) const {
    return group.substr(0, name.size()) == name &&
           group.find_first_not_of("0123456789", name.size()) == group.npos;
  }
};

struct MutantEntry {
  std::string name;      // "rf.vote_volatile"
  std::string about;     // what the mutated code does wrong
  std::string violates;  // the property it breaks
  std::string source;    // paper or issue
  std::string armed_by;  // what a scenario must set, in words; empty: nothing
  std::string scenario;  // the file in scenarios/mutants/ that shows it; empty: none yet
  // Why this plan does not arm it, or "" if it does.
  std::function<std::string(const ClusterPlan&)> refuse;
  Slip slip = nullptr;  // of one that the protocol's code does not plant itself
};

// A step that a protocol's configuration schedules, such as an operator's request.
struct ScriptedStep {
  std::string pointer;  // below "/config"
  std::string kind;
  Time earliest;
  std::string why_idle;  // empty if it has acted
};

struct ScriptedSteps {
  std::vector<const FactType*> facts{};
  // Returns each step, as it has fared in a run that reported these of `facts`.
  std::function<std::vector<ScriptedStep>(const ClusterPlan&, const std::vector<FactEvent>&)>
      judge{};
};

// A setting that the shrinker may reduce: a number that it lowers, or a list of objects from which
// it removes elements. Correct code must stay safe with every smaller value.
struct ShrinkableSetting {
  std::string pointer;     // below "config": "/snapshot/every"
  bool less_work = false;  // a smaller value never slows the protocol down, so liveness holds too
};

// How much of a limited resource a group needs. The loader adds up the demands of all groups that
// have the same `what`, and refuses a scenario whose sum is above `most` (size_limits.h).
struct Demand {
  std::string what;  // a plural: "shuffle pieces"
  uint64_t amount = 0;
  uint64_t most = 0;
  std::string product;  // how the amount comes about: "20 map tasks x 3 reduce tasks"
  std::string pointer;  // the setting to blame, below the group: "/config/reduces"
  std::string suggestion;
};

// The nodes that can report a fact. Every node that is not a server counts as a client.
enum class ReportedBy : uint8_t { servers, first_server, other_servers, clients };

// What an unsigned field holds: a story's key or value, or a hash.
enum class FieldMeaning : uint8_t { key, value, hash };

// The names of what need not occur in a protocol's whole campaign.
struct CoverageExceptions {
  std::vector<std::string> messages{};
  std::vector<std::string> timers{};
  std::vector<std::string> facts{};
  std::vector<std::string> probes{};
  std::vector<std::string> records{};
};

// A bool that is true by default. A saved run may need to know whether it was set.
class Strictness {
 public:
  Strictness& operator=(bool is_on) {
    choice_ = is_on;
    return *this;
  }
  operator bool() const { return under({}); }  // NOLINT(google-explicit-constructor)
  bool under(EngineRules rules) const;

 private:
  std::optional<bool> choice_;
};

struct Protocol {
  std::string name;
  std::string about;
  std::string paper;
  std::shared_ptr<const AnyTable> config;
  std::vector<WorkloadEntry> workloads;  // the first is the default; empty: it takes no clients
  std::optional<int64_t> initial;        // what a register holds before its first write; none: nil
  std::vector<PropertyEntry> properties;
  std::vector<MutantEntry> mutants;
  std::vector<const FactType*> facts;
  // With roles its servers may be groups: then it is these that play them, in the order of the
  // roles, and of what `build` makes only the clients are there, who see all groups.
  std::vector<RoleEntry> roles;

  uint32_t min_servers = 1;
  uint32_t max_servers = 1000;
  // Why servers are not interchangeable in this cluster; "" where they are: renaming them among
  // each other in the whole of it (states, disks, messages, ledgers) gives a cluster that behaves
  // alike. Their encodings must then follow Encoder::renaming(), where a node's number hides in an
  // order or a mask. Null: they never are.
  std::function<std::string(const ClusterPlan&)> servers_differ;
  // How many sound servers it takes to make progress; null: a majority, or all but the tolerated
  // Byzantine ones.
  std::function<uint32_t(const ClusterPlan&)> core;
  uint32_t quorum(const ClusterPlan& plan) const;
  uint32_t tolerated_byzantine(const ClusterPlan& plan) const;

  // The node tables in the order of node ids: servers first, then clients.
  std::function<std::vector<std::unique_ptr<NodeTable>>(const ClusterPlan&)> build;
  // Further checks of a parsed configuration ("heartbeat must be below the election timeout"): a
  // problem for each, its place below "/config".
  std::function<std::vector<Problem>(const ClusterPlan&)> check_config;
  // A sentence for a fact in a story, "" for one that is told only with --verbose.
  std::function<std::string(const FactEvent&)> tell;
  // Why it is so, or what it is good for, in a sentence of its own; "" where that is plain.
  std::function<std::string(const FactEvent&)> explain;
  // The milestones; set by declare_milestones().
  std::vector<const FactType*> turns;
  // What a run came to, told behind its story; null: there is nothing to add.
  std::function<std::unique_ptr<Summary>()> summary;
  ScriptedSteps scripted_steps{};
  // Returns the doubts about a prepared job and its data, with their places below "/config".
  std::vector<Problem> (*job_warnings)(const ClusterPlan&) = nullptr;
  // The keys of its configuration that describe the whole cluster, which "servers" must not set.
  std::vector<std::string> cluster_settings{};
  // The shrinker leaves all other settings as the scenario has them.
  std::vector<ShrinkableSetting> shrinkable{};
  // Limits on products of settings, for a plan that check_config has accepted.
  std::function<std::vector<Demand>(const ClusterPlan&)> demands{};
  // Does the costly work that all runs share, such as evaluating a job for reference, which
  // check_config must not do. It is called before every run, and keeps its result in the plan's
  // configuration. Returns problems as check_config does.
  std::function<std::vector<Problem>(const ClusterPlan&)> prepare{};

  // Returns whether these healthy servers, in increasing order, can make progress by themselves.
  // The liveness phase tries sets of at least quorum() servers, and is undecided if none will do.
  // Null: any quorum() servers can, if they have a majority of each kind.
  std::function<bool(const ClusterPlan&, const std::vector<NodeId>&)> can_progress{};
  // The faults that the default swarm injects.
  Tolerance tolerates{};
  // Changes a copy of `tolerates` for a configuration: leases, for example, rule out clock drift.
  std::function<void(const ClusterPlan&, Tolerance&)> adjust_tolerance{};
  bool role_only = false;              // it runs only as a role of another protocol
  bool partitions_data = false;        // its servers are sites with different data, not replicas
  bool eventually_consistent = false;  // its histories need not be linearizable

  // Returns whether this configuration is safe only if messages and timers keep their timing, as
  // in three-phase commit. The shrinker then does not reorder steps. Null: it never is.
  std::function<bool(const ClusterPlan&)> assumes_synchrony{};
  NodeNaming naming{};
  // Its servers are unmodified programs (sim/core/program.h). A run takes a thousand times longer,
  // and there is no model checking, live mode or simulation in a browser.
  bool runs_programs = false;
  std::shared_ptr<ProgramLauncher> launcher{};  // null until the user names the program

  // The functions below set these. Registry::add() adds declared facts to `facts`.
  LeaderFact leader{};
  BlockedFacts blocked{};
  const FactType* recovered = nullptr;

  // Its clients are programs too. They choose their own operations, so the shrinker cannot remove
  // any, and all messages are packets, which timelines leave out.
  bool clients_are_programs = false;
  TestSubject subject() const {
    if (!runs_programs) return TestSubject::protocol;
    return clients_are_programs ? TestSubject::cluster : TestSubject::workload;
  }
  // Returns how its properties check the history, as an EDN map. Saved histories carry the map in
  // the field :ordain/check, so that `ordain check` gives the run's verdict. Null: they have none.
  std::function<std::string(const ClusterPlan&)> history_check{};
  // Null unless its last node is an administrator (sim/fault/maintenance.h).
  std::shared_ptr<const MaintenanceCatalog> maintenance{};
  ActionList actions{};  // for stories, in addition to those of its workloads
  // Returns the plan's configuration with what its story implies, such as spare servers.
  std::shared_ptr<const void> (*config_for_story)(const ClusterPlan&) = nullptr;
  // Returns a running server's role for charts, such as "leader"; "" if it has none. Null: the role
  // is the state's field `role`, or else follows from the facts.
  std::string_view (*role_of)(const NodeTable& table, uint32_t slot) = nullptr;
  // The facts that a run's summary prefers, the most important first. The first is the outcome,
  // such as a chosen value, which is always shown. Empty: the milestones.
  std::vector<const FactType*> key_facts{};
  // Returns the shell commands that start its programs without Ordain, for a failure's start.sh.
  // `versions` has each server's name and installed version. Null: there is no such script.
  std::function<std::string(const std::map<std::string, std::string>& versions)> start_script{};
  // Adds the keys that a story may leave to the cluster file. Null: there are none.
  std::function<void(Value& tree)> complete_story{};
  // The unsigned fields of its facts, messages and states that are not plain numbers, by name.
  // Empty: a condition may compare any of them with a story's words.
  std::vector<std::pair<std::string, FieldMeaning>> field_meanings{};
  std::vector<std::pair<const FactType*, ReportedBy>> reporters{};
  // Adds the statements that are true at the start, and returns the rule for one run. May be null.
  std::function<TruthRule(const ClusterPlan&, Statements&)> truth{};
  // The roles in which a server leads others: {"coordinator"}. Empty: undeclared::kLeadingRoles.
  std::vector<std::string> leading_roles{};
  bool role_leads(std::string_view role) const;
  // Returns a fact's phrase if one of these mutants makes that of `tell` false; otherwise "".
  std::string (*tell_with_mutants)(const FactEvent&, const std::vector<std::string>&) = nullptr;
  std::vector<StateLayout> state_layouts{};  // for each kind of server with a large state
  std::shared_ptr<const detail::RunPolicy> run_policy{};  // internal: see RunSpec::policy
  detail::Registration registration{};
  // A campaign must show that the system works: actions get responses, and all features occur.
  Strictness strict_campaigns{};
  // The faults that may stop its progress, but under which it stays safe: {&Tolerance::bit_rot}.
  // Some runs of the default swarm have them, and check only safety.
  std::vector<bool Tolerance::*> stays_safe_under{};
  // Each other message, timer, fact, probe and record must occur in some run.
  CoverageExceptions coverage_exceptions{};
  // Its name stands for its files in the project's folder `scenarios`: swarm.json is the main
  // swarm, and a campaign also has the other swarms, and runs each remaining scenario once.
  bool uses_project_scenarios = false;
  Duration handler_time = kHandlerTime;  // the default of /limits/handler_time

  // Declares who reports these facts, so that a story cannot wait for them at another node. A later
  // declaration replaces an earlier one.
  void declare_reporters(ReportedBy nodes, const std::vector<const FactType*>& types);

  // Declares that a server reports F when it becomes the leader. The report with the highest
  // `term` wins, and of equal terms the higher node's: declare_leader(&ViewStarted::view).
  template <class F, class Term>
  void declare_leader(Term F::*term) {
    leader = {&kFactType<F>, kFactType<F>.tag, fact_word(term)};
  }
  // Declares the same for a protocol without terms: the latest report wins.
  template <class F>
  void declare_leader() {
    leader = {&kFactType<F>, kFactType<F>.tag, kNoFactWord};
  }
  // Returns whether faults can target the leader.
  bool has_leader() const;

  // Declares that a node is blocked from reporting Begin until it reports End with the same
  // subject, such as a transaction. With `length`, End itself says how long the period was.
  template <class Begin, class End, class Subject>
  void declare_blocked(Subject Begin::*begins, Subject End::*ends,
                       Duration End::*length = nullptr) {
    blocked = {{&kFactType<Begin>, kFactType<Begin>.tag, fact_word(begins)},
               {&kFactType<End>, kFactType<End>.tag, fact_word(ends)},
               length != nullptr ? fact_word(length) : kNoFactWord};
  }

  // Declares that a restarted server is not healthy until it reports F: it counts against
  // `max_down`, and not towards progress. A protocol that recovers from its peers needs this.
  template <class F>
  void declare_recovered() {
    recovered = &kFactType<F>;
  }

  // Declares the facts that timelines highlight: an election won, a decision reached.
  template <class... F>
  void declare_milestones() {
    turns = fact_types<F...>();
  }
};

// Throws InputError for the mistakes in a user's registration.
void check_registration(const Protocol& protocol);

// Of workloads, properties, mutants.
template <class Entry>
std::vector<std::string> names_of(const std::vector<Entry>& entries) {
  std::vector<std::string> out;
  for (const Entry& entry : entries) out.push_back(entry.name);
  return out;
}

class Registry {
 public:
  void add(Protocol protocol);
  void replace(Protocol protocol);  // the one of the same name, if there is one
  const Protocol* find(std::string_view name) const;
  std::vector<std::string> names() const;  // sorted
  const std::vector<Protocol>& protocols() const { return protocols_; }

 private:
  std::vector<Protocol> protocols_;
};

}  // namespace ordain
